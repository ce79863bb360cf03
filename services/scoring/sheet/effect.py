"""What a change of one fact would change: one organisation's verdicts moved in the tallies, nothing counted again."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from services.scoring.sheet.edition import PartRow, ScaleEdition
from services.scoring.sheet.facts import Fact, Organisation
from services.scoring.sheet.questions import judge_organisation
from services.scoring.sheet.rules import decide_outcome
from services.scoring.sheet.tally import Tally

RowScore = tuple[str | None, int | None]
"""An outcome's code with its points; None for not enough data."""


@dataclass(frozen=True, slots=True)
class RowChange:
    """A row that would come out differently."""

    row: str
    before: RowScore
    after: RowScore


def replace_fact(organisation: Organisation, fact: Fact) -> Organisation:
    """The organisation with this fact in place of every report of the same."""
    other_facts = tuple(existing for existing in organisation.facts if existing.key != fact.key)
    return organisation.model_copy(update={"facts": (*other_facts, fact)})


def find_row_changes(
    edition: ScaleEdition, part: str, period: int, tallies: Mapping[str, Tally], old: Organisation, new: Organisation
) -> tuple[RowChange, ...]:
    """The rows that change if `old`, which the tallies hold, becomes `new`. Raises NoPart."""

    def iter_changes() -> Iterator[RowChange]:
        for row in edition.rows(part):
            tally = tallies[row.number]
            moved = tally.replace_verdict(judge_organisation(row, old, period), judge_organisation(row, new, period))
            change = RowChange(row.number, _score_row(row, tally), _score_row(row, moved))
            if change.before != change.after:
                yield change

    return tuple(iter_changes())


def _score_row(row: PartRow, tally: Tally) -> RowScore:
    row_outcome = decide_outcome(row, tally)
    return (row_outcome.code, row.criterion.get_outcome(row_outcome.code).points) if row_outcome else (None, None)
