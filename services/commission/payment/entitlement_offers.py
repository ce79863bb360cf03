"""What can be done with a grant once the case has ended."""

from collections.abc import Iterator
from datetime import date

from services.commission.circumstance import api as circumstances
from services.commission.entitlement import api
from services.commission.entitlement.domain import Entitlement
from shared.case.case import Case
from shared.case.standing import in_kind, stop_titles
from shared.texts.languages import Language
from shared.web.offers.offer import Offer


def of_entitlement(case: Case, found: Entitlement, today: date, language: Language) -> Iterator[Offer]:
    about, grounds = {"entitlement": found.key}, stop_titles(case, language)
    due = {"total": f"{found.sum_of(found.due(today)):.2f}"}
    if in_kind(case):
        yield Offer("hand-over", api.pay, about, says=due)
    elif found.due(date.max):
        yield Offer("name-account", api.name_account, about)
        yield Offer("record-payment", api.pay, about, says=due)
    if found.paid and not in_kind(case):
        paid = {"month": {month.isoformat(): f"{month:%m.%Y}" for month in sorted(found.paid)}}
        yield Offer("record-sent-back", api.send_back, about, choices=paid)
    first = {"since": min(found.gives.first, today).isoformat()}
    if grounds and found.months:
        yield Offer("stop-payments", circumstances.stop, about, choices={"ground": grounds}, example=first)
    elif grounds:
        yield Offer("stop-right", circumstances.stop, about, choices={"ground": grounds}, example=first)
    if found.stops:
        stopped = {"ground": {stop.ground: grounds[stop.ground] for stop in found.stops}}
        yield Offer("take-stop-back", circumstances.resume, about, choices=stopped, explained=True)
    if found.overpaid:
        yield Offer("record-return", api.give_back, about, example={"sum": "0.01"})
    if found.returns:
        yield Offer(
            "take-return-back", api.undo_return, about, says={"total": f"{found.returns[-1]:.2f}"}, explained=True
        )
