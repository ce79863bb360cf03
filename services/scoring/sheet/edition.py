"""Editions of an evaluation: act, scale and parts as canonical JSON, named by the SHA-256 digest of that text.

Folders are only where an edition is imported from; a sheet names the digest of the text that it was scored by.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property, lru_cache
from pathlib import Path

from services.scoring.sheet.checks import validate_part, validate_scale
from services.scoring.sheet.scale import Criterion, Part, PartLine, Scale
from shared.contracts.canonical import canonical, digest_of
from shared.procedure.act import Act
from shared.procedure.basics import Names, RegulationModel
from shared.procedure.checks import Fault
from shared.procedure.editions import FileFault, InvalidRegulation, find_all_act_folders, read_file
from shared.texts import strict_yaml


class EditionNotFound(LookupError):
    """No evaluation at hand was in force at the end of that period."""


class PartNotFound(LookupError):
    """The sheet has no such part."""


class EvaluationRules(RegulationModel):
    """What a sheet is scored by, as it was published."""

    act: Act
    scale: Scale
    parts: tuple[Part, ...]


@dataclass(frozen=True)
class PartRow:
    """A scored row of a part: its number and title there, the criterion that gives its points, and the choices in use."""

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
class ScaleEdition:
    """An evaluation with the text that is its identity."""

    digest: str
    text: str
    evaluation: EvaluationRules

    def part(self, code: str) -> Part:
        """Raises NoPart."""
        found = next((part for part in self.evaluation.parts if part.code == code), None)
        if found is None:
            raise PartNotFound(
                f"there is no part {code}; there are: {', '.join(p.code for p in self.evaluation.parts)}"
            )
        return found

    def rows(self, code: str) -> tuple[PartRow, ...]:
        """The scored rows of a part, in their order. Raises NoPart."""
        return self._rows[self.part(code).code]

    @cached_property
    def _rows(self) -> dict[str, tuple[PartRow, ...]]:
        scale = self.evaluation.scale
        return {
            part.code: tuple(
                PartRow(line, scale.criterion(line.scored_by), scale.choices_in_use)
                for line in part.rows
                if line.scored_by
            )
            for part in self.evaluation.parts
        }


def create_edition(evaluation: EvaluationRules) -> ScaleEdition:
    """The canonical text (as written: defaults are left out, keys sorted) and its digest."""
    data = evaluation.model_dump(mode="json", exclude_unset=True)
    return parse_edition(canonical(data))


@lru_cache(maxsize=16)
def parse_edition(text: str) -> ScaleEdition:
    """The edition in a canonical text. The text, not the model, is what the digest names."""
    return ScaleEdition(digest_of(text), text, EvaluationRules.model_validate_json(text))


def load_installed_editions() -> list[ScaleEdition]:
    """Every evaluation among the acts at hand. Raises InvalidRegulation."""
    return [load_edition_from_folder(folder) for folder in find_all_act_folders() if get_scale_path(folder).is_file()]


def find_edition_for_period(period: int, candidates: Iterable[ScaleEdition] | None = None) -> ScaleEdition:
    """The edition in force on the last day of a calendar year (assumed: no text says which edition a period has).
    Raises NoEdition, InvalidRegulation."""
    last = date(period, 12, 31)
    found = [
        e
        for e in (load_installed_editions() if candidates is None else candidates)
        if e.evaluation.act.in_force.includes(last)
    ]
    if not found:
        raise EditionNotFound(f"no evaluation at hand was in force on {last}")
    return max(found, key=lambda e: e.evaluation.act.in_force.since)


def get_scale_path(folder: Path) -> Path:
    """The file that makes an act's folder one of an evaluation."""
    return folder / "evaluation" / "scale.yaml"


def load_edition_from_folder(folder: Path) -> ScaleEdition:
    """The evaluation in an act's folder. Raises InvalidRegulation."""
    scale = read_file(get_scale_path(folder), Scale)
    files = {code: get_scale_path(folder).parent / "parts" / f"{code}.yaml" for code in scale.parts}
    parts = {code: read_file(path, Part) for code, path in files.items()}
    _raise_on_faults(get_scale_path(folder), list(validate_scale(scale, parts.values())))
    for code, part in parts.items():
        name_faults = [] if part.code == code else [Fault(("code",), f"the file is {code}.yaml; its code is the same")]
        _raise_on_faults(files[code], [*name_faults, *validate_part(part, scale)])
    return create_edition(
        EvaluationRules(act=read_file(folder / "act.yaml", Act), scale=scale, parts=tuple(parts.values()))
    )


def _raise_on_faults(path: Path, faults: list[Fault]) -> None:
    if faults:
        text = path.read_text()
        found = [
            FileFault(path, strict_yaml.find_line(text, f.loc), ".".join(map(str, f.loc)), f.message) for f in faults
        ]
        raise InvalidRegulation(found)
