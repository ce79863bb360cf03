"""Available commands: what the caller may do now, each with the form that a page needs to submit it.

A service lists the candidate commands for a resource and their choices (`Offer`). Only the command itself knows whether
this caller may run it now. Each candidate is therefore sent to its own route as a dry run (`Reglament-Trial`).

Why: docs/decisions/0025-find-available-commands-by-dry-run.md
"""

import re
from collections.abc import Iterable
from zoneinfo import ZoneInfo

from fastapi import Request

from shared.case.case import Case
from shared.case.refusals import OfficialBarredFromCase
from shared.eds.trust import SignaturePolicy
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.refusal import Refused
from shared.texts.languages import choose_locale
from shared.web.available_commands.body_schema import build_body_schema
from shared.web.available_commands.dry_run import dry_run_candidate_commands
from shared.web.available_commands.form import apply_signature_policy
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse, build_available_command_response
from shared.web.portal_limits import AGENCY_PORTAL_ASGI_SCOPE_KEY

HTTP_STATUSES_THAT_HIDE_COMMAND = frozenset({401, 403, 404})
"""A dry run with one of these statuses hides the command: this caller may never run it."""
HTTP_STATUS_FOR_INVALID_EXAMPLE_INPUT = 422
"""The HTTP status of a dry run that failed only because of its made-up example values.

The command is still available.
"""
MINIMAL_RESPONSE_PATTERN = re.compile(r'\breturn\s*=\s*"?minimal\b', re.IGNORECASE)
"""With `return=minimal` in the Prefer header (RFC 7240), commands are listed without `body_schema`."""


async def filter_available_commands(
    request: Request, offers: Iterable[CandidateCommand], *cases: Case, zone: ZoneInfo | None = None
) -> list[AvailableCommandResponse]:
    """Return the commands to show to the caller: those that would change something now, or are temporarily blocked.

    `cases` are the cases that the commands apply to. They provide the deadlines and the time zone. If there is no case
    yet, pass the regulation's time zone as `zone`.
    """
    language = choose_locale(request.headers.get("accept-language"))
    zone = cases[0].calendar.zone if cases else zone
    wants_body_schemas = not any(map(MINIMAL_RESPONSE_PATTERN.search, request.headers.getlist("prefer")))
    commands: list[AvailableCommandResponse] = []
    for offer, route, form, result in await dry_run_candidate_commands(request, offers, language):
        is_shown_as_blocked = isinstance(result, OfficialBarredFromCase) or (
            isinstance(result, Refused)
            and (result.is_temporary or offer.explain_any_refusal)
            and result.status not in HTTP_STATUSES_THAT_HIDE_COMMAND
        )
        blocker = result if isinstance(result, Refused) and is_shown_as_blocked else None
        if isinstance(blocker, OfficialBarredFromCase) and _is_reason_for_barring_official_shown(commands, offer):
            continue
        if blocker or _is_command_available(offer, result):
            form = apply_signature_policy(form, _get_signature_policy(request))
            command = build_available_command_response(offer, route, form, blocker, language, zone, cases)
            if wants_body_schemas:
                command.body_schema = build_body_schema(offer, route, form)
            commands.append(command)
    return commands


def _is_command_available(offer: CandidateCommand, result: DryRunSucceeded | Refused) -> bool:
    """Return whether the result of a command's dry run means that the user can run the command.

    That is so if the command would have changed something, or failed only because of the example input.
    """
    if isinstance(result, DryRunSucceeded):
        return result.would_write
    return result.status == HTTP_STATUS_FOR_INVALID_EXAMPLE_INPUT or isinstance(result, offer.example_refusals)


def _get_signature_policy(request: Request) -> SignaturePolicy:
    """Return the installation's signature policy.

    A caller from another agency's portal always needs a digital signature ("eds").
    """
    policy: SignaturePolicy = request.app.state.notary.trust.signatures
    return "eds" if request.scope.get(AGENCY_PORTAL_ASGI_SCOPE_KEY) else policy


def _is_reason_for_barring_official_shown(commands: list[AvailableCommandResponse], offer: CandidateCommand) -> bool:
    """Return whether one of these commands already tells the official why they are barred from the case.

    The explanation is then not repeated for another command.
    """
    item = None if offer.shares_dry_run else offer.item
    return any(command.blocked and command.blocked.barred and command.item == item for command in commands)
