"""Describe in English what changed between two editions of a procedure, and who is affected."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from pydantic import BaseModel

from reglament.law.procedures.wording import (
    AFFECTED_PARTY_BY_CHANGED_FIELD,
    DIFF_PHRASES_BY_MODEL_AND_FIELD,
    MODELS_COMPARED_AS_ONE_VALUE,
    format_value,
    get_list_item_name,
)
from shared.procedure.act import RegulationEdition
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
        *(
            RegulationEditionChange("everybody", description)
            for description in diff_models("the act", old.act, new.act)
        ),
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
            for code, description in _diff_list("the procedure", "action", old_value, new_value)
        )
    else:
        yield from (
            RegulationEditionChange(AFFECTED_PARTY_BY_CHANGED_FIELD.get(name, "everybody"), description)
            for description in _diff_field("the procedure", Procedure, name, old_value, new_value)
        )


def diff_models(owner: str, old: BaseModel, new: BaseModel) -> Iterator[str]:
    for name in type(new).model_fields:
        yield from _diff_field(owner, type(new), name, getattr(old, name), getattr(new, name))


def _diff_field(owner: str, model: type[BaseModel], name: str, old_value: Any, new_value: Any) -> Iterator[str]:
    phrase = DIFF_PHRASES_BY_MODEL_AND_FIELD[model][name]
    if old_value == new_value:
        return
    if _is_compared_field_by_field(old_value) and _is_compared_field_by_field(new_value):
        yield from diff_models(f"{phrase} of {owner}", old_value, new_value)
    elif _are_all_compared_field_by_field(
        (*old_value, *new_value) if isinstance(old_value, tuple) and isinstance(new_value, tuple) else ()
    ):
        yield from (description for _, description in _diff_list(owner, phrase, old_value, new_value))
    elif isinstance(old_value, dict) and isinstance(new_value, dict):
        yield from _diff_dict(f"{phrase} of {owner}", old_value, new_value)
    elif _is_compared_field_by_field(old_value) or _is_compared_field_by_field(new_value):
        yield f"{owner} {'has' if new_value else 'no longer has'} {phrase}: {format_value(new_value or old_value)}"
    else:
        yield f"{owner} {phrase} {format_value(new_value)}, not {format_value(old_value)}"


def _diff_list(
    owner: str, noun: str, old_value: Sequence[BaseModel], new_value: Sequence[BaseModel]
) -> Iterator[tuple[str, str]]:
    """Yield (name, description) for each list item that was removed, added or changed, and report a changed order."""
    before, after = {get_list_item_name(i): i for i in old_value}, {get_list_item_name(i): i for i in new_value}
    yield from (
        (code, f"{noun} {_format_item_label(i)} of {owner} is gone") for code, i in before.items() if code not in after
    )
    yield from (
        (code, f"{noun} {_format_item_label(i)} of {owner} is new: {format_value(i)}")
        for code, i in after.items()
        if code not in before
    )
    for code in (code for code in after if code in before):
        where = (
            _format_item_label(after[code])
            if isinstance(after[code], PrescribedAction)
            else f"{noun} {_format_item_label(after[code])} of {owner}"
        )
        yield from ((code, description) for description in diff_models(where, before[code], after[code]))
    if before.keys() == after.keys() and list(before) != list(after):
        yield "", f"the order of each {noun} of {owner} is {', '.join(after)}, not {', '.join(before)}"


def _diff_dict(owner: str, old_value: dict[str, Any], new_value: dict[str, Any]) -> Iterator[str]:
    for key in dict.fromkeys((*old_value, *new_value)):
        before, after = old_value.get(key), new_value.get(key)
        if isinstance(before, dict) and isinstance(after, dict):
            yield from _diff_dict(f"{key} of {owner}", before, after)
        elif isinstance(before, BaseModel) and isinstance(after, BaseModel):
            yield from diff_models(f"{key} of {owner}", before, after)
        elif before != after:
            yield f"{key} of {owner} is {format_value(after)}, not {format_value(before)}"


def _format_item_label(item: BaseModel) -> str:
    """Return the label of a list element in a procedure's data.

    An action's label includes its legal paragraph, such as `check (§5.2)`.
    """
    paragraph = getattr(item, "paragraph", None)
    return (
        f"{get_list_item_name(item)} ({paragraph})"
        if paragraph and isinstance(item, PrescribedAction)
        else get_list_item_name(item)
    )


def _is_compared_field_by_field(value: Any) -> bool:
    return isinstance(value, BaseModel) and not isinstance(value, MODELS_COMPARED_AS_ONE_VALUE)


def _are_all_compared_field_by_field(values: Sequence[Any]) -> bool:
    return bool(values) and all(map(_is_compared_field_by_field, values))
