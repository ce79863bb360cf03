"""Editions of the scoring rules: act, scale and parts as canonical JSON, identified by its SHA-256 digest.

Folders are only the source for importing an edition. A sheet refers to the digest of the edition that scored it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property, lru_cache
from pathlib import Path

from services.scoring.sheet.checks import validate_scoring_scale, validate_sheet_part
from services.scoring.sheet.scale import Criterion, Part, PartLine, Scale
from shared.contracts.canonical import canonical, digest_of
from shared.procedure.act import Act
from shared.procedure.basics import Names, RegulationModel
from shared.procedure.checks import RegulationFault
from shared.procedure.editions import InvalidRegulation, RegulationFileFault, find_all_act_folders, read_regulation_file
from shared.texts import strict_yaml


class EditionNotFound(LookupError):
    """No installed edition of the scoring rules was in force at the end of the period."""


class PartNotFound(LookupError):
    """The sheet has no such part."""


class EvaluationRules(RegulationModel):
    """The published rules by which a sheet is scored: the act, its scale and the parts of the sheet."""

    act: Act
    scale: Scale
    parts: tuple[Part, ...]


@dataclass(frozen=True)
class ScoredRowDefinition:
    """A scored row of one part of the sheet, with the criterion that awards its points and the interpretations in
    use.
    """

    line: PartLine
    criterion: Criterion
    choices: Mapping[str, str]

    @property
    def number(self) -> str:
        return self.line.number

    @property
    def title(self) -> Names:
        return self.line.title


@dataclass(frozen=True)
class ScoringRulesEdition:
    """One edition of the scoring rules, with its canonical text and the digest that identifies it."""

    digest: str
    text: str
    evaluation: EvaluationRules

    def get_sheet_part(self, code: str) -> Part:
        """Return the part with this code. Raises PartNotFound."""
        found = next((part for part in self.evaluation.parts if part.code == code), None)
        if found is None:
            raise PartNotFound(
                f"there is no part {code}; there are: {', '.join(p.code for p in self.evaluation.parts)}"
            )
        return found

    def get_scored_rows(self, code: str) -> tuple[ScoredRowDefinition, ...]:
        """Return the scored rows of a part, in order. Raises PartNotFound."""
        return self._scored_rows_by_part[self.get_sheet_part(code).code]

    @cached_property
    def _scored_rows_by_part(self) -> dict[str, tuple[ScoredRowDefinition, ...]]:
        scale = self.evaluation.scale
        return {
            part.code: tuple(
                ScoredRowDefinition(line, scale.get_criterion(line.scored_by), scale.selected_interpretations)
                for line in part.rows
                if line.scored_by
            )
            for part in self.evaluation.parts
        }


def create_edition(evaluation: EvaluationRules) -> ScoringRulesEdition:
    """Create an edition from the rules' canonical JSON, with sorted keys and without unset defaults."""
    data = evaluation.model_dump(mode="json", exclude_unset=True)
    return parse_edition(canonical(data))


@lru_cache(maxsize=16)
def parse_edition(text: str) -> ScoringRulesEdition:
    """Parse an edition from its canonical text. The digest is taken of the text, not of the parsed model."""
    return ScoringRulesEdition(digest_of(text), text, EvaluationRules.model_validate_json(text))


def load_installed_editions() -> list[ScoringRulesEdition]:
    """Load the scoring rules of every installed evaluation act. Raises InvalidRegulation."""
    return [load_edition_from_folder(folder) for folder in find_all_act_folders() if get_scale_path(folder).is_file()]


def find_edition_for_period(
    period: int, candidates: Iterable[ScoringRulesEdition] | None = None
) -> ScoringRulesEdition:
    """Return the edition in force on the last day of the year. Raises EditionNotFound or InvalidRegulation.

    This rule is an assumption: no act says which edition applies to a period.
    """
    last = date(period, 12, 31)
    found = [
        e
        for e in (load_installed_editions() if candidates is None else candidates)
        if e.evaluation.act.in_force.includes_day(last)
    ]
    if not found:
        raise EditionNotFound(f"no installed evaluation act was in force on {last}")
    return max(found, key=lambda e: e.evaluation.act.in_force.since)


def get_scale_path(folder: Path) -> Path:
    """Return the path of an act's scale.yaml. An act is an evaluation act if this file exists."""
    return folder / "evaluation" / "scale.yaml"


def load_edition_from_folder(folder: Path) -> ScoringRulesEdition:
    """Load and validate the scoring rules in an act's folder. Raises InvalidRegulation."""
    scale = read_regulation_file(get_scale_path(folder), Scale)
    files = {code: get_scale_path(folder).parent / "parts" / f"{code}.yaml" for code in scale.parts}
    parts = {code: read_regulation_file(path, Part) for code, path in files.items()}
    _raise_on_faults(get_scale_path(folder), list(validate_scoring_scale(scale, parts.values())))
    for code, part in parts.items():
        name_faults = (
            [] if part.code == code else [RegulationFault(("code",), f"the code must match the file name, {code}.yaml")]
        )
        _raise_on_faults(files[code], [*name_faults, *validate_sheet_part(part, scale)])
    return create_edition(
        EvaluationRules(act=read_regulation_file(folder / "act.yaml", Act), scale=scale, parts=tuple(parts.values()))
    )


def _raise_on_faults(path: Path, faults: list[RegulationFault]) -> None:
    if faults:
        text = path.read_text()
        found = [
            RegulationFileFault(
                path, strict_yaml.find_line_of_key_path(text, f.loc), ".".join(map(str, f.loc)), f.message
            )
            for f in faults
        ]
        raise InvalidRegulation(found)
