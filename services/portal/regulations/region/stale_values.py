"""Applies the check for stale forms to the form of a procedure's values."""

from services.portal.api_types import ProcedureValuesResponse
from services.portal.regulations.region.value_form import (
    COLLAPSED_ROW_MARKER,
    Inputs,
    collapse_rows,
    convert_regional_values_to_form_inputs,
    select_inputs_by_name_prefix,
)
from services.portal.stale_forms import ChangedInput, find_changed_texts, merge_texts
from services.portal.visit import FormChange, PortalRequestContext


def list_shown_values(visit: PortalRequestContext, stored: ProcedureValuesResponse, inputs: Inputs) -> Inputs:
    """Return the stored values as inputs. The rows that are collapsed or missing in `inputs` are collapsed."""
    original = convert_regional_values_to_form_inputs(stored["values"], visit.language)
    opened = {
        name for name in original if inputs.get(f"{_get_row(name)}/row", COLLAPSED_ROW_MARKER) != COLLAPSED_ROW_MARKER
    }
    return collapse_rows(original) | {name: original[name] for name in opened}


def merge_present_values(
    visit: PortalRequestContext, code: str, shown: Inputs, stored: ProcedureValuesResponse, typed: Inputs
) -> Inputs:
    """Return the input with what others have amended since the form was opened, and note those rows for the page."""
    own = select_inputs_by_name_prefix(typed, code)
    changed = find_changed_texts(shown, list_shown_values(visit, stored, own), own)
    for row in dict.fromkeys(_get_row(change.name) for change in changed):
        in_row = [change for change in changed if _get_row(change.name) == row]
        visit.form_changes.append(_describe_row(visit, code, row, stored, in_row))
    return merge_texts(typed, [change._replace(name=f"{code}/{change.name}") for change in changed])


def _get_row(name: str) -> str:
    return name.rpartition("/")[0]


def _describe_row(
    visit: PortalRequestContext, code: str, row: str, stored: ProcedureValuesResponse, changed: list[ChangedInput]
) -> FormChange:
    line = stored["lines"].get(row)
    text = visit.translate("stale-now").format(line["says"] if line else visit.translate("stale-empty"))
    own = [typed for change in changed if change.merged != change.present for typed in change.typed]
    text += f" {visit.translate('stale-yours').format(', '.join(own))}" if own else ""
    return FormChange(f"{code}/{row}", line["title"] if line else row.rpartition("/")[2], text)
