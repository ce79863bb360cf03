"""The public route that estimates a service's result. It stores and logs no answers."""

import asyncio
from datetime import date
from functools import partial

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account.attempt_limiter import limit_requests_from_address
from services.intake.identity.account.login import get_installation_secret
from services.intake.regulations.edition.editions import load_edition_in_force
from services.intake.regulations.estimate.questions import list_fields_of_estimate
from services.intake.regulations.estimate.refusals import EstimateLacksFigure
from services.intake.regulations.estimate.schemas import EstimateRequest, EstimateResponse, build_estimate_response
from shared.case.entered_answers import AnswersNotValid
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.calculation import Calculation
from shared.procedure.act import RegulationEdition
from shared.procedure.answers import AnswerFault, check_answers
from shared.procedure.calculation import calculate_grant
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts, ReferenceAmountNotSet
from shared.refusal import NotFound
from shared.web.access import allow_anyone
from shared.web.body_limit import OPENAPI_MAX_BODY_BYTES_KEY
from shared.web.command_execution import get_service_node
from shared.web.documents_by_code import READ_ONLY_POST
from shared.web.language import RequestLanguage

MAX_REQUEST_BYTES = 200_000

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/procedures", tags=["procedures"], dependencies=[Depends(allow_anyone)])


@router.post(
    "/{act}/{procedure}/estimates",
    summary="Estimate whether a person may get the service, and how much",
    dependencies=READ_ONLY_POST,
    openapi_extra={OPENAPI_MAX_BODY_BYTES_KEY: MAX_REQUEST_BYTES},
)
async def estimate_service(
    request: Request, act: str, procedure: str, asked: EstimateRequest, language: RequestLanguage
) -> EstimateResponse:
    """The answers are neither stored nor logged. One address may ask 30 times in five minutes, and 150 times in an hour."""
    work = await get_service_node(request).begin_unit_of_work()
    edition = (await load_edition_in_force(work.store, f"{act}/{procedure}", work.now)).edition
    if not list_fields_of_estimate(edition.procedure):
        raise NotFound
    await limit_requests_from_address(work.store.pool, get_installation_secret(request), "estimates")
    today, figures = edition.provider_calendar.to_local_date(work.now), await load_entered_reference_amounts(work, act)
    calculation = await asyncio.to_thread(_calculate, edition, asked, today, figures)
    return build_estimate_response(edition.procedure, calculation, language)


def _calculate(
    edition: RegulationEdition, asked: EstimateRequest, today: date, figures: OperatorEnteredReferenceAmounts
) -> Calculation:
    procedure, create_calculator = edition.procedure, partial(Calculator, edition, received=today, entered=figures)
    if asked.what is not None and not (procedure.gives and procedure.gives.find_benefit(asked.what)):
        raise AnswersNotValid.from_faults("", [AnswerFault("what", "literal_error")])
    steps = {None, *procedure.steps}
    checked = check_answers(procedure, asked.answers, create_calculator, steps=steps, may_be_missing=True)
    if checked.faults:
        raise AnswersNotValid.from_faults("/answers", checked.faults)
    try:
        return calculate_grant(create_calculator(checked.answers), asked.what)
    except ReferenceAmountNotSet as error:
        raise EstimateLacksFigure(figure=error.params["figure"]) from None
