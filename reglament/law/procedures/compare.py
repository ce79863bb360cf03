"""Describe in English what changed between two editions of a procedure, and who is affected.

Each description names the place, from the outside in, and then the change: "act, time zone: changed from A to B".
"""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from pydantic import BaseModel

from reglament.law.procedures.wording import (
    AFFECTED_PARTY_BY_CHANGED_FIELD,
    format_value,
    get_field_label,
    get_list_item_name,
    is_compared_field_by_field,
)
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.format import PrescribedAction, Procedure


class RegulationEditionChange(NamedTuple):
    """One difference between two editions of a regulation.

    `affects` says who is affected: a role in the procedure, the applicant or everybody.
    """

    affects: str
    description: str


def compare_regulation_editions(old: RegulationEdition, new: RegulationEdition) -> list[RegulationEditionChange]:
    """Return the differences between two editions of a regulation: first in the legal act's details, then in the
    procedure.

    They are listed in the order of the fields in the file format.
    """
    return [
        *(RegulationEditionChange("everybody", description) for description in _diff_models("act", old.act, new.act)),
        *(
            change
            for name in Procedure.model_fields
            for change in _diff_procedure_field(name, old.procedure, new.procedure)
        ),
    ]


def _diff_procedure_field(name: str, old: Procedure, new: Procedure) -> Iterator[RegulationEditionChange]:
    old_value, new_value = getattr(old, name), getattr(new, name)
    if name == "actions":
        actors = {a.code: str(a.actor) for a in (*old_value, *new_value)}
        yield from (
            RegulationEditionChange(actors.get(code, "everybody"), description)
            for code, description in _diff_list("action", old_value, new_value)
        )
    else:
        yield from (
            RegulationEditionChange(AFFECTED_PARTY_BY_CHANGED_FIELD.get(name, "everybody"), description)
            for description in _diff_values(f"procedure, {get_field_label(Procedure, name)}", old_value, new_value)
        )


def _diff_models(place: str, old: BaseModel, new: BaseModel) -> Iterator[str]:
    model = type(new)
    for name in model.model_fields:
        old_value, new_value = getattr(old, name), getattr(new, name)
        if model is TrilingualName:
            old_value, new_value = f'"{old_value}"', f'"{new_value}"'
        yield from _diff_values(f"{place}, {get_field_label(model, name)}", old_value, new_value)


def _diff_values(place: str, old: Any, new: Any) -> Iterator[str]:
    if old == new:
        return
    if is_compared_field_by_field(old) and is_compared_field_by_field(new):
        yield from _diff_models(place, old, new)
    elif isinstance(old, tuple) and isinstance(new, tuple) and all(map(is_compared_field_by_field, (*old, *new))):
        yield from (description for _, description in _diff_list(place, old, new))
    elif isinstance(old, dict) and isinstance(new, dict):
        for key in old | new:
            yield from _diff_values(f"{place} {key}", old.get(key), new.get(key))
    elif old in (None, ()):
        yield f"{place}: {'added' if is_compared_field_by_field(new) else 'set to'} {format_value(new)}"
    elif new in (None, ()):
        yield f"{place}: removed" + ("" if is_compared_field_by_field(old) else f" (was {format_value(old)})")
    else:
        yield f"{place}: changed from {format_value(old)} to {format_value(new)}"


def _diff_list(place: str, old: Sequence[BaseModel], new: Sequence[BaseModel]) -> Iterator[tuple[str, str]]:
    """Yield (name, description) for each list item that was removed, added or changed, and report a changed order."""
    before, after = {get_list_item_name(i): i for i in old}, {get_list_item_name(i): i for i in new}
    for name, item in (before | after).items():
        for description in _diff_values(f"{place} {_format_item_label(item)}", before.get(name), after.get(name)):
            yield name, description
    if before.keys() == after.keys() and list(before) != list(after):
        yield "", f"{place} order: changed from {', '.join(before)} to {', '.join(after)}"


def _format_item_label(item: BaseModel) -> str:
    """Return the label of a list element in a procedure's data.

    An action's label includes its legal paragraph, such as `check (§5.2)`.
    """
    name = get_list_item_name(item)
    return f"{name} ({item.paragraph})" if isinstance(item, PrescribedAction) and item.paragraph else name
