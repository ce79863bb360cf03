"""What the caller may do now: commands that were tried and would be taken, each with what a page needs to ask for it.

A service says which commands there are about something and what there is to choose (`Offer`). Whether one is possible now,
for this caller, only the command itself says: it is sent to its own route with `Reglament-Trial`, decided, and not written.

Why: docs/decisions/0025-find-available-commands-by-dry-run.md
"""

from collections.abc import Iterable
from zoneinfo import ZoneInfo

from fastapi import Request
from fastapi.routing import iter_route_contexts

from shared.case.case import Case
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.refusal import Refused
from shared.texts.languages import choose_locale
from shared.web.available_commands.dry_run import dry_run_command
from shared.web.available_commands.form import apply_signature_policy, build_form
from shared.web.available_commands.offer import Offer
from shared.web.available_commands.schemas import CommandShown, build_command_response

HIDDEN_STATUSES = frozenset({401, 403, 404})
"""It isn't this caller's to do, whenever."""
INVALID_EXAMPLE_STATUS = 422
"""The example was, not the moment."""


async def filter_available_commands(
    request: Request, offers: Iterable[Offer], *cases: Case, zone: ZoneInfo | None = None
) -> list[CommandShown]:
    """Those that would change something now, and those that wait for somebody or something else. `cases`: whose steps they
    do; where there is none yet, `zone` is the act's."""
    language = choose_locale(request.headers.get("accept-language"))
    zone = cases[0].calendar.zone if cases else zone
    routes = {r.endpoint: r for r in iter_route_contexts(request.app.routes) if r.endpoint}
    commands = []
    for offer in offers:
        route, form = routes[offer.endpoint], build_form(offer, language)
        result = await dry_run_command(request, offer, route, form)
        is_shown_as_blocked = (
            isinstance(result, Refused)
            and (result.is_temporary or offer.explain_any_refusal)
            and result.status not in HIDDEN_STATUSES
        )
        blocker = result if isinstance(result, Refused) and is_shown_as_blocked else None
        if blocker or (
            result.would_write if isinstance(result, DryRunSucceeded) else result.status == INVALID_EXAMPLE_STATUS
        ):
            form = apply_signature_policy(form, request.app.state.notary.trust.signatures)
            commands.append(build_command_response(offer, route, form, blocker, language, zone, cases))
    return commands
