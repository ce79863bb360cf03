"""Cancels decisions in the test district, as intake would, and applies again."""

from typing import Any
from uuid import UUID, uuid4

from services.intake.cases.application.publish import (
    build_application_registered_event,
    registration_to_integration_event,
)
from services.intake.disputes.successor.registration import build_successor_registration
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.money.payment_details import get_payment_details
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.payment_details import ApplicantDetailsGiven
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver

TITLE = {"title": {"kk": "Көмек", "ru": "Помощь", "en": "Help"}, "assumed": True}
BENEFITS = [
    {"code": "once", "tenge": "500000", "up_to": True, **TITLE},
    {"code": "monthly", "tenge": "5000", "up_to": True, "every": "month", **TITLE},
    {"code": "index", "mci": "1", "every": "month", **TITLE},
    {"code": "long-right", "valid": {"months": 12}, **TITLE},
    {"code": "short-right", "valid": {"months": 1}, **TITLE},
]


async def load_current_case(district: District, application: UUID) -> Case:
    return await load_case(await district.office.node.begin_unit_of_work(), application)


async def deliver_successor(office: CommissionDriver, case: Case) -> UUID:
    """Deliver the registration of the case's successor, now and after a complaint."""
    successor, at = uuid4(), office.clock.at
    registration = build_successor_registration(case, f"SZK/{at.year}/{successor.hex[:6]}", at, after_complaint=True)
    draft = registration_to_integration_event(registration)
    provisional = Case("intake", str(successor), [CaseEvent(uuid4(), "intake", 0, "", draft)], draft, case.published)
    registered = build_application_registered_event(registration, provisional)
    for event in (registered, ApplicantDetailsGiven(happened_at=at, payment=get_payment_details(case))):
        await office.deliver_event("intake", str(successor), event, case.person)
    return successor


async def create_successor(district: District, application: UUID, seen: Case | None = None) -> UUID:
    """Register and admit the successor of a case. `seen` is intake's stale copy of the case."""
    office, at = district.office, district.office.clock.at
    case = seen or await load_current_case(district, application)
    successor = await deliver_successor(office, case)
    step = (await load_current_case(district, successor)).build_step_completion_data("check", outcome="admitted", at=at)
    await office.deliver_event("intake", str(successor), ApplicationAdmitted(happened_at=at, step=step), case.person)
    return successor


async def grant(district: District, application: UUID, what: str, **fields: Any) -> str | None:
    """Grant the application, and return the error code if that is refused."""
    response = await district.office.post(HEAD, f"/determinations/{application}/grant", what=what, **fields)
    return None if response.is_success else str(response.json()["code"])


async def replace_grant(district: District, application: UUID, what: str, **fields: Any) -> UUID:
    successor = await create_successor(district, application)
    assert await grant(district, successor, what, **fields) is None
    return successor


async def get_entitlement(district: District, application: UUID) -> Any:
    return await district.office.get_json(EXECUTOR, f"/entitlements/{application}")
