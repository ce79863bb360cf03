"""Resuming a benefit and lifting a circumstance wait for a second official."""

from services.commission.benefits.confirmation.confirmable import Confirmable, QueuedCommandDetails
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.refusals import ConfirmationOutdated
from services.commission.benefits.entitlement.commands import ResumePayments
from services.commission.benefits.entitlement.confirmation_values import describe_fields
from services.commission.benefits.entitlement.four_eyes import require_entitlement_unchanged, run_on_entitlement
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.stop.commands import CancelReasonToStopBenefits
from services.commission.benefits.stop.handlers import cancel_reason_to_stop_benefits
from services.commission.benefits.stop.manual_stops import resume_payments
from shared.case.loading import load_case
from shared.contracts.people import PeopleListed, PeopleProposed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.commands import ActorContext

IS_EVENT_BEFORE_REQUEST_SQL = """select position < (select position from events where stream = $3 and version = 1)
  from events where stream = $1 and version = $2"""
BATCH_OF_PERSON_SQL = "select subject from events where subject = any($1) and type = $2 and strpos(data, $3) > 0"


async def _lift_circumstance(
    work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, command: CancelReasonToStopBenefits
) -> str:
    return await cancel_reason_to_stop_benefits(work, acting, acting.secret, request.proposal.provider, command)


async def _require_same_circumstance(
    work: UnitOfWork, request: ConfirmationRequest, command: CancelReasonToStopBenefits
) -> None:
    if not await _list_circumstances_to_lift(work, request, command):
        raise ConfirmationOutdated


async def _describe_lifting(
    work: UnitOfWork, request: ConfirmationRequest, command: CancelReasonToStopBenefits, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    if meant := await _list_circumstances_to_lift(work, request, command):
        values["arose_on"] = tuple(circumstance.since for circumstance in meant)
    return values


async def _list_circumstances_to_lift(
    work: UnitOfWork, request: ConfirmationRequest, command: CancelReasonToStopBenefits
) -> list[ReasonToStopBenefits]:
    """Return what the request means, or nothing if a circumstance with its ground was recorded or lifted after it."""
    mark = await _load_mark(work, request)
    recipient = (await load_benefit_recipients(work, request.proposal.provider, [mark]))[mark]
    version = recipient.ground_versions.get(command.ground)
    if not await work.store.pool.fetchval(IS_EVENT_BEFORE_REQUEST_SQL, recipient.id, version, request.id):
        return []
    recorded = recipient.list_reasons_to_stop_benefits(command.ground)
    return recorded[-1:] if command.why == "mistaken" else recorded


async def _load_mark(work: UnitOfWork, request: ConfirmationRequest) -> str:
    """Return the pseudonym of the request's person, who is the applicant of its case or is on that case's list."""
    case = await load_case(work, request.application)
    if (listed := case.get_latest_event(PeopleProposed)) is None:
        return case.registered.applicant.mark or ""
    assert request.recipient
    person = request.recipient.person
    batches = [part_of(case.application, part) for part in range(1, listed.parts + 1)]
    batch = await work.store.pool.fetchval(BATCH_OF_PERSON_SQL, batches, PeopleListed.name(), str(person))
    row = next(row for row in await work.load_events(batch) if row.type == PeopleListed.name())
    return next(one.mark for one in work.parse_event(PeopleListed, row).people if one.person == person)


LIFTING = Confirmable(
    kind="lifting",
    command=CancelReasonToStopBenefits,
    offered_as=("lift-circumstance",),
    run=_lift_circumstance,
    require_current=_require_same_circumstance,
    describe=_describe_lifting,
    concerns_one_case=False,
)
RESUMPTION = Confirmable(
    kind="resumption",
    command=ResumePayments,
    offered_as=("take-stop-back",),
    run=run_on_entitlement(resume_payments),
    require_current=require_entitlement_unchanged,
    describe=describe_fields,
)
CONFIRMABLES = (LIFTING, RESUMPTION)
