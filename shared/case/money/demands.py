"""The head's demands in a case, and what the recipient has returned without one."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from uuid import UUID

from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.money.payment_status import is_own_month_due
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.complaints import ComplaintDecided, ComplaintRegistered
from shared.contracts.demands import DemandApplied, DemandIntended, DemandWithdrawn, RepaymentDemanded
from shared.contracts.money import BenefitEvent, Standing
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.texts.languages import Language
from shared.texts.texts import load_display_names

DEMAND_DOCUMENT_KIND = "demand"


@dataclass(frozen=True, slots=True)
class Demand:
    """`applied` is commission's latest word on it. `cancellation` is its withdrawal, or a satisfied complaint."""

    event: CaseEvent
    decision: RepaymentDemanded
    intent: DemandIntended
    applied: DemandApplied | None
    cancellation: CaseEvent | None

    @property
    def id(self) -> UUID:
        return self.event.id

    @property
    def sum(self) -> Decimal:
        return Decimal((self.applied or self.decision).sum or 0)

    @property
    def is_in_balance(self) -> bool:
        return self.applied is not None and not self.applied.is_lifted

    @property
    def awaits_lifting(self) -> bool:
        return self.cancellation is not None and self.is_in_balance

    def describe(self, case: Case, language: Language) -> str:
        values = {"day": f"{case.calendar.to_local_date(self.event.at):%d.%m.%Y}", "total": f"{self.sum:.2f}"}
        return load_display_names("complaints")["demand" if self.sum else "demand-without-sum"].render(language, values)


def list_demands(case: Case) -> list[Demand]:
    """Return the case's demands, oldest first. One whose announcement has not arrived is left out."""
    demands = []
    for event in case.events.values():
        if not isinstance(event.body, RepaymentDemanded):
            continue
        announcement = case.events.get(event.body.announcement)
        if announcement and isinstance(announcement.body, DemandIntended):
            applied = _find_latest_application(case, event.id)
            demands.append(Demand(event, event.body, announcement.body, applied, _find_cancellation(case, event.id)))
    return sorted(demands, key=lambda demand: demand.event.version)


def list_standing_demands(case: Case) -> list[Demand]:
    return [demand for demand in list_demands(case) if demand.cancellation is None]


def list_demands_to_lift(case: Case) -> list[Demand]:
    return [demand for demand in list_demands(case) if demand.awaits_lifting]


def find_demand(case: Case, demand: UUID | None) -> Demand | None:
    return next((one for one in list_demands(case) if one.id == demand), None)


def find_first_stopped_day(case: Case, intent: DemandIntended) -> date | None:
    """A right stops from the day of the breach, and payments from its month or, if the ground says so, the next."""
    gives = get_current_benefit(case) or case.registered.held
    since = intent.stop_since
    if since is None or (gives and gives.last):
        return since
    benefit = get_current_benefit(case)
    is_one_time = benefit is not None and not benefit.every
    keeps_month = not is_one_time and is_own_month_due(case, intent.ground, since)
    return add_months(since.replace(day=1), 1 if keeps_month else 0)


def build_demand_paper_path(case: Case, demand: UUID) -> str:
    return f"/api/intake/v1/applications/{case.subject}/demands/{demand}/paper"


def get_sum_given_back(case: Case) -> Decimal:
    """Return what the recipient has returned voluntarily in this case."""
    if balance := case.get_latest_event(ContractBalanceChanged):
        return Decimal(balance.given_back or 0)
    latest = case.get_latest_event(BenefitEvent)
    return Decimal(latest.standing.given_back or 0) if latest and latest.standing else Decimal(0)


def find_latest_voluntary_return(case: Case) -> CaseEvent | None:
    """Return the event that last changed the sum which the recipient has returned voluntarily."""
    latest, total = None, Decimal(0)
    for event in sorted(case.events.values(), key=lambda event: event.version):
        balance = event.body.standing if isinstance(event.body, BenefitEvent) else event.body
        if isinstance(balance, Standing | ContractBalanceChanged) and Decimal(balance.given_back or 0) != total:
            latest, total = event, Decimal(balance.given_back or 0)
    return latest


def _find_latest_application(case: Case, demand: UUID) -> DemandApplied | None:
    bodies = (event.body for event in case.events.values())
    applied = (body for body in bodies if isinstance(body, DemandApplied) and body.demand == demand)
    return max(applied, key=lambda body: body.is_lifted, default=None)


def _find_cancellation(case: Case, demand: UUID) -> CaseEvent | None:
    """A complaint's satisfaction cannot be retracted, so the first one counts."""
    complaints = set()
    for event in sorted(case.events.values(), key=lambda event: event.version):
        match body := event.body:
            case ComplaintRegistered() if body.contested == demand:
                complaints.add(body.complaint)
            case ComplaintDecided(outcome="cancelled") if body.complaint in complaints:
                return event
            case DemandWithdrawn() if body.demand == demand:
                return event
    return None
