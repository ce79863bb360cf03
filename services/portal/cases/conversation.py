"""Gathers three sections of a case's page: messages with the applicant, internal notes, and commands that correct mistakes."""

import asyncio
from collections.abc import Mapping, Sequence
from operator import itemgetter
from uuid import uuid4

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import AvailableCommandResponse, PathValue
from services.portal.forms import build_form_fields
from services.portal.visit import PortalRequestContext

ALWAYS_SHOWN_ENTRIES = 2


async def fetch_conversation(visit: PortalRequestContext, application: PathValue) -> dict[str, object] | None:
    """Return the messages between applicant and office, and the officials' notes, or None if the user may not read them."""
    is_insider = visit.handles_cases or "auditor" in visit.roles
    if not (is_insider or visit.is_applicant or visit.works_at_institute):
        return None
    reading = visit.api.read("/api/intake/v1/applications/{application}/messages", application=application)
    messages, notes = await asyncio.gather(
        none_if_forbidden_or_not_found(reading), _fetch_notes(visit, application, is_wanted=is_insider)
    )
    if messages is None:
        return None
    thread: list[Mapping[str, object]] = [*messages["items"], *messages["changes"]]
    thread.sort(key=itemgetter("position"))
    with_expert = [message for message in messages["items"] if message["with_expert"]]
    return {
        **messages,
        "thread": thread,
        "earlier_count": count_earlier_entries([entry.get("from") for entry in thread]),
        "is_expert_waiting": bool(with_expert) and with_expert[-1]["from"] == "office",
        "notes": notes,
    }


async def _fetch_notes(visit: PortalRequestContext, application: PathValue, *, is_wanted: bool) -> object:
    if not is_wanted:
        return None
    notes = await none_if_forbidden_or_not_found(
        visit.api.read("/api/intake/v1/applications/{application}/notes", application=application)
    )
    return notes and notes["items"]


def count_earlier_entries(senders: Sequence[object]) -> int:
    """Return how many entries the applicant's page folds. Whatever came after their last entry always shows."""
    last_own = max((index for index, sender in enumerate(senders) if sender == "applicant"), default=0)
    return max(0, min(last_own, len(senders) - ALWAYS_SHOWN_ENTRIES))


async def prepare_inline_forms(
    visit: PortalRequestContext, commands: Sequence[AvailableCommandResponse]
) -> dict[str, object]:
    """Return the commands whose forms appear directly on the case page, by name, each with its form fields."""
    return {
        command["name"]: {
            **command,
            "fields": await build_form_fields(command["form"], visit.api.read_supplied_url),
            "sealed": visit.signer.sign(visit.account_id, command),
            "key": uuid4().hex,
        }
        for command in commands
    }
