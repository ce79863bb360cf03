"""Keeps a form that was opened earlier from undoing a newer change.

A prefilled form carries the values that it was opened with, under the portal's signature. When it is sent, they are
compared with the present ones. If they differ, nothing is saved: the form comes back with the present values in the
inputs that the user left alone, and says what has changed.

Why: docs/decisions/0044-compare-a-sent-form-with-what-it-showed.md
"""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import NamedTuple

from services.portal.form_types import SubmittedForm
from services.portal.visit import FormChange, PortalRequestContext

HTTP_STATUS_OF_STALE_FORM = 409
InputTexts = Mapping[str, Sequence[str]]


class ChangedInput(NamedTuple):
    """An input whose stored value has changed since its form was opened. `merged` is what the form should hold now."""

    name: str
    shown: list[str]
    present: list[str]
    typed: list[str]
    merged: list[str]
    is_set: bool


def find_changed_inputs(
    shown: InputTexts, present: InputTexts, typed: SubmittedForm, sets: Collection[str] = ()
) -> list[ChangedInput]:
    """Return the inputs that would undo a newer change. Those in `sets`, such as checkboxes, merge value by value."""
    changed = []
    for name in {**shown, **present}:
        before, now, own = (_list_texts(inputs.get(name, ())) for inputs in (shown, present, typed))
        if name in sets:
            merged = [
                text for text in dict.fromkeys(now + own) if text in (now if _is_as_shown(text, before, own) else own)
            ]
            is_stale = set(merged) != set(own)
        else:
            merged = now if are_alike(own, before) else own
            is_stale = not (are_alike(now, before) or are_alike(now, own))
        if is_stale:
            changed.append(ChangedInput(name, before, now, own, merged, name in sets))
    return changed


def _list_texts(values: Sequence[object]) -> list[str]:
    return [value for value in values if isinstance(value, str) and value.strip()]


def _is_as_shown(box: str, shown: Sequence[str], typed: Sequence[str]) -> bool:
    return (box in shown) == (box in typed)


def are_alike(first: Sequence[str], second: Sequence[str]) -> bool:
    """Ignore white space, because a browser changes line breaks. Ignore the grouping of a sum's digits too."""
    return [*map(_list_words, first)] == [*map(_list_words, second)]


def _list_words(text: str) -> list[str]:
    words = text.split()
    return ["".join(words)] if re.fullmatch(r"[\d\s.]+", text) and words else words


def find_changed_texts(
    shown: Mapping[str, str], present: Mapping[str, str], typed: Mapping[str, str]
) -> list[ChangedInput]:
    """Compare a form that has one text for each name."""
    return find_changed_inputs(*({name: [text] for name, text in texts.items()} for texts in (shown, present, typed)))


def merge_texts(typed: Mapping[str, str], changed: Sequence[ChangedInput]) -> dict[str, str]:
    names = {change.name for change in changed}
    kept = {name: text for name, text in typed.items() if name not in names}
    return kept | {change.name: change.merged[0] for change in changed if change.merged}


def describe_change(
    visit: PortalRequestContext, change: ChangedInput, title: str, name_value: Callable[[str], str] = str
) -> FormChange:
    """Say what an input held and holds now. `name_value` turns an option's value into its label."""

    def format_sentence(word: str, values: Sequence[str]) -> str:
        quoted = (visit.translate("stale-value").format(name_value(value)) for value in values)
        return visit.translate(word).format(", ".join(quoted) or visit.translate("stale-empty"))

    if change.is_set:
        added = [value for value in change.present if value not in change.shown]
        removed = [value for value in change.shown if value not in change.present]
        parts = [(word, values) for word, values in (("stale-added", added), ("stale-removed", removed)) if values]
    else:
        parts = [("stale-was", change.shown), ("stale-now", change.present)]
        parts += [] if change.merged == change.present else [("stale-yours", change.typed)]
    return FormChange(change.name, title, " ".join(format_sentence(*part) for part in parts))
