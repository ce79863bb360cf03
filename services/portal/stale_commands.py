"""Applies the check for stale forms to every command's form. Its prefilled values are the defaults of its schema."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from services.portal.form_types import FormValue, SubmittedForm
from services.portal.forms import FormField, encode_default_value, list_all_fields, parse_people_field
from services.portal.stale_forms import ChangedInput, describe_change, find_changed_inputs
from services.portal.visit import FormChange, PortalRequestContext


def find_changed_fields(
    shown: list[FormField], present: list[FormField], submitted: SubmittedForm
) -> list[ChangedInput]:
    fields = list_all_fields([*shown, *present])
    sets = {f.name for f in fields if f.kind in ("several", "people")}
    rows = {f.name: _format_rows(parse_people_field(f, submitted)) for f in fields if f.kind == "people"}
    before, now = dict(_iter_prefilled_inputs(shown)), dict(_iter_prefilled_inputs(present))
    sets |= {name for name in before | now if name.endswith(".kept")}
    days = {f.name for f in list_all_fields(present) if f.schema.get("default_is_today")}
    changed = find_changed_inputs(before, now, {**submitted, **rows}, sets)
    return [change for change in changed if change.name not in days or change.merged == change.present]


def merge_changed_fields(
    submitted: SubmittedForm, changed: Sequence[ChangedInput], fields: list[FormField]
) -> SubmittedForm:
    """Return the input that the form comes back with."""
    merged = {**submitted, **{change.name: change.merged for change in changed}}
    for name in {f.name for f in list_all_fields(fields) if f.kind == "people"} & {change.name for change in changed}:
        merged = {other: values for other, values in merged.items() if not other.startswith(f"{name}.")}
        for position, row in enumerate(merged.pop(name)):
            number, _, person = row.partition(" ")
            merged |= {f"{name}.{position}.number": [number], f"{name}.{position}.name": [person]}
    return {name: values for name, values in merged.items() if values}


def _format_rows(people: Iterable[Mapping[str, str]]) -> list[str]:
    """People merge as whole rows. Rows move, so merging cells would give one person's name to another's IIN."""
    return [f"{person['number']} {person['name']}" for person in people]


def _iter_prefilled_inputs(fields: list[FormField]) -> Iterator[tuple[str, list[str]]]:
    """Leave out a default that is no stored value: a suggestion, or the present time."""
    for field in list_all_fields(fields):
        if field.kind == "group" or field.schema.get("suggested") or field.defaults_to_now:
            continue
        default = field.schema.get("default")
        value = _format_rows(default or ()) if field.kind == "people" else encode_default_value(field.schema)
        parts = {f"{field.name}.{part}": text for part, text in value.items()} if isinstance(value, dict) else None
        yield from ((name, _list_input_texts(text)) for name, text in (parts or {field.name: value}).items())


def _list_input_texts(value: FormValue) -> list[str]:
    """A ticked checkbox is True among the parts of a document."""
    values = value if isinstance(value, list) else [value]
    return ["yes" if one is True else str(one) for one in values if one]


def describe_changed_fields(
    visit: PortalRequestContext, changed: Sequence[ChangedInput], present: list[FormField], shown: list[FormField]
) -> list[FormChange]:
    """Build the fields with their options, because a change is described by the options' labels."""
    offered, notes = {field.name for field in list_all_fields(present)}, []
    for change in changed:
        note = _describe_changed_field(visit, change, [*present, *shown])
        if note.anchor not in offered:
            own = [] if change.merged == change.present else [visit.translate("stale-yours").format(*change.typed, "")]
            note = note._replace(text=" ".join([visit.translate("stale-fixed"), *own]))
        notes.append(note)
    return notes


def _describe_changed_field(visit: PortalRequestContext, change: ChangedInput, fields: list[FormField]) -> FormChange:
    owners = [f for f in list_all_fields(fields) if f"{change.name}.".startswith(f"{f.name}.")]
    name = max((owner.name for owner in owners), key=len)
    labels = {
        str(option["const"]): ", ".join(filter(None, (option.get("title"), option.get("group"))))
        for owner in owners
        for option in owner.options
    }
    title = ". ".join(dict.fromkeys(owner.title for owner in owners))
    if any(owner.kind == "documents" for owner in owners):
        document = labels.get(change.name.removeprefix(f"{name}.").rpartition(".")[0], title)
        return FormChange(name, document, visit.translate("stale-files"))
    labels |= {"yes": visit.translate("stale-ticked")} if any(owner.kind == "yes" for owner in owners) else {}
    return describe_change(visit, change, title, lambda value: labels.get(value, value))._replace(anchor=name)
