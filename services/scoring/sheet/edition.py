"""Editions (versions) of the scoring rules, each stored as canonical JSON and identified by its SHA-256 digest.

An edition holds the legal act, the scoring scale and the parts of the evaluation sheet. Folders are only the source for
importing an edition. An evaluation sheet refers to the digest of the edition that scored it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property, lru_cache
from pathlib import Path

from services.scoring.sheet.checks import validate_scoring_scale, validate_sheet_part
from services.scoring.sheet.scale import (
    EvaluationScope,
    EvaluationScoringScale,
    EvaluationSheetLineDefinition,
    EvaluationSheetPartDefinition,
    ScoringCriterion,
)
from shared.contracts.canonical import canonical, digest_of
from shared.procedure.act import LegalAct
from shared.procedure.basics import RegulationModel, TrilingualName
from shared.procedure.checks import RegulationFault
from shared.procedure.editions import (
    InvalidRegulation,
    RegulationFileFault,
    find_all_legal_act_folders,
    read_regulation_file,
)
from shared.texts import strict_yaml


class ScoringRulesEditionNotFound(LookupError):
    """No installed edition of the scoring rules was in force at the end of the period."""


class SheetPartNotFound(LookupError):
    """The evaluation sheet has no part with this code."""


class EvaluationRules(RegulationModel):
    """The published rules for scoring an evaluation: the legal act, its scoring scale and the evaluation sheet's
    parts.
    """

    act: LegalAct
    scale: EvaluationScoringScale
    parts: tuple[EvaluationSheetPartDefinition, ...]


@dataclass(frozen=True)
class ScoredRowDefinition:
    """The definition of an evaluation sheet row that awards points.

    - `criterion`: the criterion by which the row is scored.
    - `choices`: how the scoring rules interpret each unclear point of the legal act.
    - `scope_questions`: the keys of the facts that can take an organisation out of the count.
    """

    line: EvaluationSheetLineDefinition
    criterion: ScoringCriterion
    choices: Mapping[str, str]
    scope_questions: tuple[str, ...] = ()

    @property
    def number(self) -> str:
        return self.line.number

    @property
    def title(self) -> TrilingualName:
        return self.line.title


@dataclass(frozen=True)
class ScoringRulesEdition:
    """One edition of the scoring rules, with its canonical text and the digest that identifies it."""

    digest: str
    text: str
    evaluation: EvaluationRules

    def get_sheet_part(self, code: str) -> EvaluationSheetPartDefinition:
        """Return the part of the evaluation sheet with this code. Raises SheetPartNotFound."""
        found = next((part for part in self.evaluation.parts if part.code == code), None)
        if found is None:
            raise SheetPartNotFound(
                f"there is no part {code}; there are: {', '.join(p.code for p in self.evaluation.parts)}"
            )
        return found

    def get_scored_rows(self, code: str) -> tuple[ScoredRowDefinition, ...]:
        """Return, in order, the rows that award points in one part of the evaluation sheet. Raises SheetPartNotFound."""
        return self._scored_rows_by_part[self.get_sheet_part(code).code]

    @cached_property
    def _scored_rows_by_part(self) -> dict[str, tuple[ScoredRowDefinition, ...]]:
        scale = self.evaluation.scale
        return {
            part.code: tuple(
                ScoredRowDefinition(
                    line,
                    scale.get_criterion(line.scored_by),
                    scale.selected_interpretations,
                    tuple(scale.get_scope_questions(part.kind)),
                )
                for line in part.rows
                if line.scored_by
            )
            for part in self.evaluation.parts
        }


def create_scoring_rules_edition(evaluation: EvaluationRules) -> ScoringRulesEdition:
    """Create an edition (version) of the scoring rules, identified by the hash of their canonical JSON.

    The JSON has sorted keys and omits the fields that were not set explicitly.
    """
    data = evaluation.model_dump(mode="json", exclude_unset=True)
    return parse_scoring_rules_edition(canonical(data))


@lru_cache(maxsize=16)
def parse_scoring_rules_edition(text: str) -> ScoringRulesEdition:
    """Parse an edition of the scoring rules from its canonical JSON.

    The edition's digest is the hash of the given text. The parsed model is not serialised again for hashing.
    """
    return ScoringRulesEdition(digest_of(text), text, EvaluationRules.model_validate_json(text))


def load_installed_scoring_rules_editions() -> list[ScoringRulesEdition]:
    """Load the scoring rules of every installed legal act that defines an evaluation. Raises InvalidRegulation."""
    return [
        load_scoring_rules_from_folder(folder)
        for folder in find_all_legal_act_folders()
        if get_scoring_scale_path(folder).is_file()
    ]


def find_scoring_rules_for_period(
    period: int, candidates: Iterable[ScoringRulesEdition] | None = None
) -> ScoringRulesEdition:
    """Return the edition of the scoring rules that is in force on the last day of the evaluated year.

    This is an assumption: no legal act says which edition applies to a year. Raises ScoringRulesEditionNotFound or
    InvalidRegulation.
    """
    last = date(period, 12, 31)
    found = [
        e
        for e in (load_installed_scoring_rules_editions() if candidates is None else candidates)
        if e.evaluation.act.in_force.includes_day(last)
    ]
    if not found:
        raise ScoringRulesEditionNotFound(f"no installed evaluation act was in force on {last}")
    return max(found, key=lambda e: e.evaluation.act.in_force.since)


def get_scoring_scale_path(folder: Path) -> Path:
    """Return the path of scale.yaml in a legal act's folder. Only acts that define an evaluation have this file."""
    return folder / "evaluation" / "scale.yaml"


def load_scoring_rules_from_folder(folder: Path) -> ScoringRulesEdition:
    """Load and validate the scoring rules in an act's folder. Raises InvalidRegulation."""
    scale = read_regulation_file(get_scoring_scale_path(folder), EvaluationScoringScale)
    if (scope_path := get_scoring_scale_path(folder).with_name("scope.yaml")).is_file():
        scale = scale.with_scope(read_regulation_file(scope_path, EvaluationScope))
    files = {code: get_scoring_scale_path(folder).parent / "parts" / f"{code}.yaml" for code in scale.parts}
    parts = {code: read_regulation_file(path, EvaluationSheetPartDefinition) for code, path in files.items()}
    _raise_on_validation_errors(get_scoring_scale_path(folder), list(validate_scoring_scale(scale, parts.values())))
    for code, part in parts.items():
        name_faults = (
            [] if part.code == code else [RegulationFault(("code",), f"the code must match the file name, {code}.yaml")]
        )
        _raise_on_validation_errors(files[code], [*name_faults, *validate_sheet_part(part, scale)])
    return create_scoring_rules_edition(
        EvaluationRules(
            act=read_regulation_file(folder / "act.yaml", LegalAct), scale=scale, parts=tuple(parts.values())
        )
    )


def _raise_on_validation_errors(path: Path, faults: list[RegulationFault]) -> None:
    if faults:
        text = path.read_text()
        found = [
            RegulationFileFault(
                path, strict_yaml.find_line_of_key_path(text, f.loc), ".".join(map(str, f.loc)), f.message
            )
            for f in faults
        ]
        raise InvalidRegulation(found)
