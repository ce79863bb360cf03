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
from shared.kernel.trial import Tried
from shared.refusal import Refused
from shared.texts.languages import choose_locale
from shared.web.offers.form import as_signed_here, form_of
from shared.web.offers.offer import Offer
from shared.web.offers.shown import CommandShown, shown
from shared.web.offers.trying import outcome

HIDDEN = frozenset({401, 403, 404})
"""It isn't this caller's to do, whenever."""
WRONG = 422
"""The example was, not the moment."""


async def possible(
    request: Request, offers: Iterable[Offer], *cases: Case, zone: ZoneInfo | None = None
) -> list[CommandShown]:
    """Those that would change something now, and those that wait for somebody or something else. `cases`: whose steps they
    do; where there is none yet, `zone` is the act's."""
    language = choose_locale(request.headers.get("accept-language"))
    zone = cases[0].calendar.zone if cases else zone
    routes = {r.endpoint: r for r in iter_route_contexts(request.app.routes) if r.endpoint}
    found = []
    for offer in offers:
        route, form = routes[offer.endpoint], form_of(offer, language)
        came = await outcome(request, offer, route, form)
        told = isinstance(came, Refused) and (came.waits or offer.explained) and came.status not in HIDDEN
        waits = came if isinstance(came, Refused) and told else None
        if waits or (came.changes if isinstance(came, Tried) else came.status == WRONG):
            form = as_signed_here(form, request.app.state.notary.trust.signatures)
            found.append(shown(offer, route, form, waits, language, zone, cases))
    return found
