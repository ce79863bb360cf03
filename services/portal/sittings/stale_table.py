"""Applies the check for stale forms to a sitting's table, and names the input for whatever was recorded meanwhile."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import TypedDict

from services.portal.api_types import AgendaItemResponse, SittingResponse, SittingTableResponse
from services.portal.sittings.table_form import SittingResultsInput, get_proposal_form_values, list_undecided_items
from services.portal.stale_forms import ChangedInput, describe_change, find_changed_texts, merge_texts
from services.portal.visit import FormChange, PortalRequestContext

PROPOSAL_FIELDS = ("what", "count", "sum")
VOTE_OPTIONS = ("for", "against", "split", "later")


class ShownTable(TypedDict, total=False):
    """What the table's signed input holds. `proposals` has an entry for each row that was open."""

    sitting: str
    is_roll_open: bool
    proposals: Mapping[str, Mapping[str, str]]


def describe_shown_table(sitting_id: str, sitting: SittingResponse) -> ShownTable:
    proposals = {item["application"]: get_proposal_form_values(item) for item in list_undecided_items(sitting)}
    return {"sitting": sitting_id, "is_roll_open": sitting["present"] is None, "proposals": proposals}


def merge_present_table(
    visit: PortalRequestContext, typed: SittingResultsInput, table: SittingTableResponse
) -> tuple[SittingResultsInput, list[FormChange]]:
    """Return the input with the proposals that have changed since the table was opened, and all changes that matter."""
    shown: ShownTable = visit.signer.verify(visit.account_id, typed.seal)
    sitting, proposals = table["sitting"], shown.get("proposals", {})
    notes, changed = list(_describe_roll_call(visit, shown, typed, sitting)), list[ChangedInput]()
    for place, item in enumerate(sitting["items"], 1):
        if (proposal := proposals.get(application := item["application"])) is None:
            continue
        anchor, title = f"item-{application}", f"№ {place}, {item['applicant'] or item['title'] or item['number']}"
        name_option = partial(_name_option, table, application)
        if item["off"] or item["count"]:
            if lost := ", ".join(map(name_option, _list_own_input(visit, typed, application, proposal))):
                notes.append(FormChange(anchor, title, visit.translate("stale-row").format(lost)))
            continue
        for change in _find_changed_proposal(typed, item, proposal):
            notes.append(describe_change(visit, change, title, name_option)._replace(anchor=anchor))
            changed.append(change._replace(name=f"{change.name}.{application}"))
    return SittingResultsInput(merge_texts(typed.values, changed)), notes


def _find_changed_proposal(
    typed: SittingResultsInput, item: AgendaItemResponse, shown: Mapping[str, str]
) -> list[ChangedInput]:
    own = {field: typed.get(field, item["application"]) for field in PROPOSAL_FIELDS}
    return find_changed_texts(shown, get_proposal_form_values(item), own)


def _name_option(table: SittingTableResponse, application: str, value: str) -> str:
    """Return the title of a benefit or a ground of refusal, or else the value itself."""
    row = table["rows"].get(application)
    titles = {**{option["what"]: option["title"] for option in row["options"]}, **row["grounds"]} if row else {}
    return titles.get(value, value)


def _list_own_input(
    visit: PortalRequestContext, typed: SittingResultsInput, application: str, proposal: Mapping[str, str]
) -> list[str]:
    vote = typed.get_vote(application)
    texts = {field: typed.get(field, application) for field in (*PROPOSAL_FIELDS, "ground", "reasons")}
    own = [text for field, text in texts.items() if text and text != proposal.get(field)]
    return [visit.translate(f"all-vote-{vote}"), *own] if vote in VOTE_OPTIONS else own


def _describe_roll_call(
    visit: PortalRequestContext, shown: ShownTable, typed: SittingResultsInput, sitting: SittingResponse
) -> Iterator[FormChange]:
    members = sitting["composition"]["members"]
    ticked = [member for member in members if typed.get("present", member)]
    if shown.get("is_roll_open") and sitting["present"] is not None and set(ticked) != set(sitting["present"]):
        names = ", ".join(sitting["names"].get(member) or "–" for member in ticked)
        yield FormChange("", visit.translate("who-is-present"), visit.translate("stale-row").format(names))
