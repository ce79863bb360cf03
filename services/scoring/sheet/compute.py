"""Compute an evaluation sheet, from organisations in memory or from tallies counted by the database."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Literal

from services.scoring.sheet.edition import PartRow, ScaleEdition
from services.scoring.sheet.fact_resolution import resolve_facts
from services.scoring.sheet.facts import Facts, Organisation
from services.scoring.sheet.questions import judge_effective_facts
from services.scoring.sheet.result import MissingFact, Sheet, SheetRow
from services.scoring.sheet.rules import decide_outcome, needs_last_year
from services.scoring.sheet.scale import FactKind, Scale, ScaleOutcome
from services.scoring.sheet.tally import FactGap, Outcome, StandingCount, Tally, Verdict
from shared.procedure.basics import Names
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import paragraph_text

DecidingBinsLookup = Callable[[PartRow, Outcome], Iterable[str]]
"""Function that returns, in order, the BINs of the organisations that decided a row's outcome."""
MissingFactsLookup = Callable[[PartRow], Iterable[tuple[str, FactGap]]]
"""Function that returns, in order, each missing fact of a row with the organisation's BIN."""
Verdicts = Mapping[str, Mapping[str, Verdict]]
"""Verdicts by row number, then by BIN."""


def score_part(edition: ScaleEdition, part: str, facts: Facts) -> Sheet:
    """Compute one part of the sheet from organisations in memory, ignoring other kinds of organisation.

    Raises PartNotFound.
    """
    verdicts_by_row = judge_organisations(edition, part, facts)

    def list_deciding_bins(row: PartRow, row_outcome: Outcome) -> Iterator[str]:
        return (
            bin_ for bin_, v in verdicts_by_row[row.number].items() if row_outcome.is_decided_by(v.standing, v.before)
        )

    def list_missing_facts(row: PartRow) -> Iterator[tuple[str, FactGap]]:
        return ((bin_, gap) for bin_, v in verdicts_by_row[row.number].items() for gap in v.lacks)

    return build_sheet(
        edition, part, facts.period, tally_verdicts(verdicts_by_row), list_deciding_bins, list_missing_facts
    )


def tally_verdicts(verdicts_by_row: Verdicts) -> dict[str, Tally]:
    """Return the tally of each row's verdicts, by row number."""
    return {number: _tally_row(verdicts.values()) for number, verdicts in verdicts_by_row.items()}


def judge_organisations(edition: ScaleEdition, part: str, facts: Facts) -> Verdicts:
    """Return the verdict of each organisation of the part's kind in each row, in BIN order. Raises PartNotFound."""
    kind, rows = edition.part(part).kind, edition.rows(part)
    verdicts_by_row: dict[str, dict[str, Verdict]] = {row.number: {} for row in rows}
    for organisation in sorted(merge_by_bin(facts.organisations), key=lambda o: o.bin):
        if organisation.kind == kind:
            effective_facts = resolve_facts(organisation.facts)
            for row in rows:
                verdicts_by_row[row.number][organisation.bin] = judge_effective_facts(
                    row, effective_facts, facts.period
                )
    return verdicts_by_row


def merge_by_bin(organisations: Iterable[Organisation]) -> list[Organisation]:
    """Merge entries with the same BIN into one organisation that has all their facts."""
    by_bin: dict[str, Organisation] = {}
    for organisation in organisations:
        earlier = by_bin.get(organisation.bin)
        facts = (*earlier.facts, *organisation.facts) if earlier else organisation.facts
        by_bin[organisation.bin] = organisation.model_copy(update={"facts": facts}) if earlier else organisation
    return list(by_bin.values())


def build_sheet(
    edition: ScaleEdition,
    part: str,
    period: int,
    tallies: Mapping[str, Tally],
    get_deciding_bins: DecidingBinsLookup,
    get_missing_facts: MissingFactsLookup,
) -> Sheet:
    """Build one part of the sheet from the tallies by row number. A missing tally counts as empty.

    Raises PartNotFound.
    """
    scale = edition.evaluation.scale
    rows: list[SheetRow] = []
    missing: list[MissingFact] = []
    for row in edition.rows(part):
        tally = tallies.get(row.number, Tally({}))
        row_outcome = decide_outcome(row, tally)
        if row_outcome is None:
            missing += _list_missing_facts(row, tally, get_missing_facts, scale)
        rows.append(
            _build_row(
                row, tally, row_outcome, tuple(get_deciding_bins(row, row_outcome)) if row_outcome else (), scale
            )
        )
    return Sheet(edition.digest, part, period, tuple(rows), edition.part(part).max, tuple(missing))


def _tally_row(verdicts: Iterable[Verdict]) -> Tally:
    counted = Counter((v.standing, v.before, bool(v.assumed)) for v in verdicts)
    return Tally.from_counts(
        StandingCount(now, before, n, n if assumed else 0) for (now, before, assumed), n in counted.items()
    )


def _build_row(
    row: PartRow, tally: Tally, row_outcome: Outcome | None, organisations: Sequence[str], scale: Scale
) -> SheetRow:
    criterion = row.criterion
    scored = criterion.get_outcome(row_outcome.code) if row_outcome else None
    return SheetRow(
        number=row.number,
        criterion=row.title,
        outcome=None if row_outcome is None else row_outcome.code,
        points=None if scored is None else scored.points,
        max=criterion.max,
        paragraph=criterion.paragraph,
        because=_explain_row(row, tally, scored, scale),
        organisations=row_outcome.count_deciding(tally) if row_outcome else 0,
        named=tuple(organisations),
        assumed=tally.assumed,
    )


def _explain_row(row: PartRow, tally: Tally, scored: ScaleOutcome | None, scale: Scale) -> Names:
    template = scale.reasons[row.criterion.rule if scored else "not-enough-data"]
    numbers = {
        "against": tally.count_this_year("against"),
        "kept": tally.count_this_year("for"),
        "apart": tally.count_this_year("apart"),
        "missing": tally.count_missing(needs_last_year(tally)),
        "before": "–" if tally.count_last_year("missing") else tally.count_last_year("against"),
        "all": tally.organisations,
    }
    outcome_texts = (scored.read_as or scored.says).model_dump() if scored else dict.fromkeys(LANGUAGES, "")

    def format_reason(language: Language) -> str:
        words = {"outcome": outcome_texts[language], "paragraph": paragraph_text(row.criterion.paragraph, language)}
        pattern: str = getattr(template, language)
        return pattern.format(**words, **numbers)

    return Names(**{language: format_reason(language) for language in LANGUAGES})


def _list_missing_facts(
    row: PartRow, tally: Tally, get_missing_facts: MissingFactsLookup, scale: Scale
) -> Iterator[MissingFact]:
    """Yield the facts that an unscored row needs.

    If the part has no organisations, or the row applies to none of them, yield one entry without an organisation.
    """
    asks = row.criterion.question.asks
    if not tally.count_missing(needs_last_year(tally)):
        fact_name: Literal["organisation"] | FactKind = asks if tally.organisations else "organisation"
        wording = scale.facts[fact_name]
        yield MissingFact(row.number, None, fact_name, "not-reported", wording.what, wording.whom)
    wording = scale.facts[asks]
    for organisation, gap in get_missing_facts(row):
        if not gap.before or needs_last_year(tally):
            yield MissingFact(row.number, organisation, gap.fact, gap.why, wording.what, wording.whom)
