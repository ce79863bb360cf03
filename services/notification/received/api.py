"""The HTTP route that lists the benefits a person receives."""

from contextlib import suppress

from fastapi import APIRouter, Depends, Request

from services.notification.cabinet.access import ApplicantCaller
from services.notification.received import projections
from services.notification.received.payment_details import build_payment_fields_for_listed_recipient
from services.notification.received.schemas import (
    ReceivedBenefitResponse,
    build_benefit_response_for_applicant,
    build_benefit_response_for_listed_recipient,
)
from shared.case.loading import load_case
from shared.case.money.payment_status import get_granted_benefit
from shared.case.people.representation import is_case_within_login_scope
from shared.case.refusals import UnknownApplication
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix="/api/cabinet/v1", tags=["cabinet"])


@router.get(
    "/received",
    name="received",
    summary="My benefits, from beneficiary lists and my own applications, newest first",
    dependencies=[Depends(ReadYourWrites("received"))],
)
async def list_my_benefits(
    request: Request, caller: ApplicantCaller, language: RequestLanguage
) -> list[ReceivedBenefitResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    rows = await projections.fetch_benefits_of_person(work.store, caller.account)
    await work.prefetch_events({str(row["application"]) for row in rows})
    benefits = []
    for row in rows:
        with suppress(
            UnknownApplication, EventDependencyMissing
        ):  # The application's registration has not arrived yet.
            case = await load_case(work, row["application"])
            if not is_case_within_login_scope(case, caller.counter_scope):
                continue
            if row["gives"]:
                payment = await build_payment_fields_for_listed_recipient(work, case, row)
                benefits.append(build_benefit_response_for_listed_recipient(case, row, payment, language))
            elif gives := get_granted_benefit(case):
                benefits.append(build_benefit_response_for_applicant(case, gives, language))
    return benefits
