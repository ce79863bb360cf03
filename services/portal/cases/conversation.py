"""Gathers three sections of a case's page: messages with the applicant, internal notes, and commands that correct mistakes."""

import asyncio
from collections.abc import Mapping, Sequence
from operator import itemgetter
from typing import Any
from uuid import uuid4

from services.portal.api_client import INTAKE_API_PATH, none_if_forbidden_or_not_found
from services.portal.forms import build_form_fields
from services.portal.visit import PortalRequestContext

Command = Mapping[str, Any]
COMMANDS_WITH_INLINE_FORM = (
    "write-to-office",
    "write-to-applicant",
    "ask-applicant",
    "answer-expert",
    "request-document",
    "replace-documents",
    "add-note",
)
MISTAKE_CORRECTION_COMMANDS = ("correct-registration", "remove-scan", "annul-registration", "register-again")
COMMANDS_SHOWN_IN_OWN_PAGE_SECTIONS = frozenset(
    (*COMMANDS_WITH_INLINE_FORM, *MISTAKE_CORRECTION_COMMANDS, "keep-draft")
)
"""The commands that the case page shows in sections of their own instead of its general list of commands."""
ALWAYS_SHOWN_ENTRIES = 2


async def fetch_conversation(visit: PortalRequestContext, application: str) -> dict[str, Any] | None:
    """Return the messages between applicant and office, and the officials' notes, or None if the user may not read them."""
    is_insider = visit.handles_cases or "auditor" in visit.roles
    if not (is_insider or visit.is_applicant or visit.works_at_institute):
        return None
    paths = [f"{INTAKE_API_PATH}/applications/{application}/{name}" for name in ("messages", "notes")]
    calls = (none_if_forbidden_or_not_found(visit.api.get(path)) for path in (paths if is_insider else paths[:1]))
    messages, *notes = await asyncio.gather(*calls)
    if messages is None:
        return None
    thread = sorted([*messages["items"], *messages["changes"]], key=itemgetter("position"))
    return {
        **messages,
        "thread": thread,
        "earlier_count": count_earlier_entries([entry.get("from") for entry in thread]),
        "notes": notes[0]["items"] if notes and notes[0] else None,
    }


def count_earlier_entries(senders: Sequence[str | None]) -> int:
    """Return how many entries the applicant's page folds. Whatever came after their last entry always shows."""
    last_own = max((index for index, sender in enumerate(senders) if sender == "applicant"), default=0)
    return max(0, min(last_own, len(senders) - ALWAYS_SHOWN_ENTRIES))


async def prepare_inline_forms(visit: PortalRequestContext, commands: Sequence[Command]) -> dict[str, Any]:
    """Return the commands whose forms appear directly on the case page, by name, each with its form fields."""
    return {
        command["name"]: {
            **command,
            "fields": await build_form_fields(command["form"], visit.api.get),
            "sealed": visit.signer.sign(visit.account_id, command),
            "key": uuid4().hex,
        }
        for command in commands
        if command["name"] in COMMANDS_WITH_INLINE_FORM
    }


def group_mistake_correction_commands(commands: Sequence[Command]) -> dict[str, list[Command]]:
    return {
        name: [c for c in commands if c["name"] == name and not c["blocked"]] for name in MISTAKE_CORRECTION_COMMANDS
    }
