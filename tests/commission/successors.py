"""Cancels decisions in the test district, as intake would, and applies again."""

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


async def load_current_case(district: District, application: UUID) -> Case:
    return await load_case(await district.office.node.begin_unit_of_work(), application)


async def create_successor(district: District, application: UUID) -> UUID:
    """Register and admit the successor of a case, now and after the applicant's complaint."""
    office, successor, at = district.office, uuid4(), district.office.clock.at
    case = await load_current_case(district, application)
    registration = build_successor_registration(case, f"SZK/2016/{successor.hex[:6]}", at, after_complaint=True)
    draft = registration_to_integration_event(registration)
    provisional = Case("intake", str(successor), [CaseEvent(uuid4(), "intake", 0, "", draft)], draft, case.published)
    registered = build_application_registered_event(registration, provisional)
    for event in (registered, ApplicantDetailsGiven(happened_at=at, payment=get_payment_details(case))):
        await office.deliver_event("intake", str(successor), event, case.person)
    step = (await load_current_case(district, successor)).build_step_completion_data("check", outcome="admitted", at=at)
    await office.deliver_event("intake", str(successor), ApplicationAdmitted(happened_at=at, step=step), case.person)
    return successor
