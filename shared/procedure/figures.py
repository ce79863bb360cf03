"""Sums that are set for a year, such as the monthly calculation index, and what is counted by them: exact tenge, never floats.

A fact keeps the figure that it was counted by, so another one changes nothing that was decided.
"""

import os
from collections.abc import Mapping
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from functools import cache
from pathlib import Path
from typing import Annotated

from pydantic import BeforeValidator, Field, TypeAdapter, ValidationError

from shared.procedure.basics import Names, RegulationModel
from shared.refusal import Refused
from shared.texts import strict_yaml
from shared.texts.languages import LANGUAGES

BUILT_IN_FIGURES_FILE = Path(__file__).parents[1] / "regulations/figures.yaml"
TIYN = Decimal("0.01")


def _expand_to_all_languages(value: object) -> object:
    """An operator may write it in one language."""
    return dict.fromkeys(LANGUAGES, value) if isinstance(value, str) else value


class Figure(RegulationModel):
    """In tenge, with what says so."""

    tenge: Decimal = Field(gt=0, decimal_places=2)
    source: Annotated[Names, BeforeValidator(_expand_to_all_languages)]
    assumed: bool = False


class FigureHistory(RegulationModel):
    """One figure as it was set, by the first day of each. `yearly`: none holds beyond its year. `elsewhere`: of one region's,
    which stands for it where another takes an act over."""

    title: Names
    since: dict[date, Figure] = Field(default_factory=dict)
    yearly: bool = False
    elsewhere: str | None = None


EnteredFigures = Mapping[str, Mapping[date, Figure]]
"""What the operator has entered for an act, by code and first day."""


class MissingFigure(Refused):
    """Nobody has said yet how much that is at that time."""

    is_temporary = True
    param_names = ("figure", "day")


class InvalidFigures(ValueError):
    """The operator's file can't be read; says which and what is wrong."""


def get_figure(code: str, day: date, entered: EnteredFigures | None = None) -> Figure:
    """As it was on that day. Raises MissingFigure."""
    if (history := load_figures().get(code)) is None:
        raise MissingFigure(figure=code, day=day)
    values = {**history.since, **(entered or {}).get(code, {})}
    since = max((first for first in values if first <= day), default=None)
    if since is None or (history.yearly and since.year < day.year):
        raise MissingFigure(figure=history.title, day=day)
    return values[since]


def figure_title(code: str) -> Names:
    """Its code, where the operator's file that had it is gone."""
    return load_figures()[code].title if code in load_figures() else Names(kk=code, ru=code, en=code)


def translate_figure_source(code: str, english_source: str) -> Names:
    """What a fact keeps of a source, which is its English name, as people read it."""
    values = load_figures()[code].since.values() if code in load_figures() else ()
    return next(
        (value.source for value in values if value.source.en == english_source),
        Names(kk=english_source, ru=english_source, en=english_source),
    )


def load_figures() -> dict[str, FigureHistory]:
    """All of them by code, with the operator's. Raises InvalidFigures."""
    return _load_merged_figures(os.environ.get("REGLAMENT_FIGURES", ""))


@cache
def _load_merged_figures(operator_file: str) -> dict[str, FigureHistory]:
    merged = _read_figures_file(BUILT_IN_FIGURES_FILE)
    for code, override in (_read_figures_file(Path(operator_file)) if operator_file else {}).items():
        base = merged.get(code, override)
        merged[code] = base.model_copy(update={"title": override.title, "since": base.since | override.since})
    return merged


def _read_figures_file(path: Path) -> dict[str, FigureHistory]:
    try:
        return TypeAdapter(dict[str, FigureHistory]).validate_python(strict_yaml.load_unique(path.read_text("utf-8")))
    except ValidationError as error:
        problems = "; ".join(f"{'.'.join(map(str, e['loc']))}: {e['msg']}" for e in error.errors())
        raise InvalidFigures(f"{path}: {problems}") from None
    except (ValueError, OSError) as error:
        raise InvalidFigures(f"{path}: {error}") from None


def round_to_tiyn(amount: Decimal) -> Decimal:
    """Half a tiyn counts as one."""
    return amount.quantize(TIYN, ROUND_HALF_UP)
