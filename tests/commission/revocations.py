"""Revokes grants and decides complaints, as intake would. Their day is one on which the general law is known."""

from datetime import UTC, datetime
from uuid import UUID, uuid4

from shared.case.money.demands import list_demands
from shared.contracts.commission import GrantStopped
from shared.contracts.common import CaseFact
from shared.contracts.complaints import ComplaintDecided, ComplaintOutcome, ComplaintRegistered, ComplaintSubject
from shared.contracts.demands import DemandIntended, DemandWithdrawn, RepaymentDemanded
from shared.contracts.personal import Personal
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.revocations import GrantRevoked
from tests.commission.office import HEAD, CommissionDriver

AT = datetime(2026, 4, 9, 5, tzinfo=UTC)


async def _deliver(office: CommissionDriver, application: UUID, event: CaseFact) -> None:
    person = (await office.load_case(application)).person
    await office.deliver_event("intake", str(application), event, person, author=HEAD)
    await office.wait_until_processed()


async def revoke(office: CommissionDriver, application: UUID) -> None:
    reasons = Personal(person=(await office.load_case(application)).person, text="-")
    await _deliver(office, application, GrantRevoked(happened_at=AT, announcement=uuid4(), reasons=reasons))


async def demand_part(
    office: CommissionDriver, application: UUID, repay_by: datetime = AT, tenge: str = "100.00"
) -> None:
    reasons = Personal(person=(await office.load_case(application)).person, text="-")
    times = dict.fromkeys(("happened_at", "told_at", "object_until", "revoke_from"), AT)
    await _deliver(office, application, DemandIntended(ground="", reasons=reasons, debt=tenge, **times))
    events = (await office.load_case(application)).events.values()
    [announcement] = [event.id for event in events if isinstance(event.body, DemandIntended)]
    decision = RepaymentDemanded(
        happened_at=AT, announcement=announcement, sum=tenge, repay_by=repay_by, reasons=reasons
    )
    await _deliver(office, application, decision)


async def withdraw_demand(office: CommissionDriver, application: UUID) -> None:
    [demand] = list_demands(await office.load_case(application))
    await _deliver(
        office, application, DemandWithdrawn(happened_at=AT, demand=demand.id, reason=demand.decision.reasons)
    )


async def complain(office: CommissionDriver, application: UUID, about: ComplaintSubject) -> ComplaintRegistered:
    """Complain about the case's latest stop, recalculation or revocation."""
    events = (await office.load_case(application)).events.values()
    kind = {"stop": GrantStopped, "reduction": BenefitRecalculated, "revocation": GrantRevoked}[about]
    contested = max((event for event in events if isinstance(event.body, kind)), key=lambda event: event.version)
    times = dict.fromkeys(("happened_at", "received_at", "pass_on_by", "answer_by"), AT)
    fields = {"complaint": uuid4(), "number": "1", "about": about, "contested": contested.id, "covers_chain": True}
    registered = ComplaintRegistered.model_validate({"handed_in_through": "cabinet", **fields, **times})
    await _deliver(office, application, registered)
    return registered


async def decide(
    office: CommissionDriver,
    application: UUID,
    filed: ComplaintRegistered,
    outcome: ComplaintOutcome = "cancelled",
    at: datetime = AT,
) -> None:
    decided = ComplaintDecided(
        happened_at=at, complaint=filed.complaint, about=filed.about, outcome=outcome, decided_by="court"
    )
    await _deliver(office, application, decided)


async def quash_revocation(office: CommissionDriver, application: UUID) -> None:
    await decide(office, application, await complain(office, application, "revocation"))
