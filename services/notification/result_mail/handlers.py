"""Records the applicant's request for the result by e-mail, and orders the files once the case has ended."""

from dataclasses import replace
from uuid import UUID, uuid4

from services.notification.mail.contact import load_applicant_contact
from services.notification.mail.result_rules import (
    find_pending_request_to_email_result,
    find_service_storing_result_documents,
    get_result_mail_state,
    list_case_events_of_type,
)
from services.notification.result_mail import refusals
from services.notification.result_mail.commands import ChooseResultByEmail
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.representation import (
    can_act_for_applicant,
    iter_offices_that_may_read_case,
    require_can_act_for_applicant,
)
from shared.contracts.result_mail import ResultByEmailChosen, ResultCopyOrdered
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.commands import ActorContext

MAX_RESULT_EMAILS_PER_CASE = 3
"""How often one case's result may be e-mailed. It is limited, because each mailing stores the files again as events."""


async def choose_result_by_email(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: ChooseResultByEmail, has_mail_server: bool
) -> str:
    """Record that the applicant asks for the result by e-mail, or withdraws that request. A repeated request changes nothing."""
    case = await load_case(work, application)
    _authorize_applicant_or_clerk(work, acting.caller, case)
    state = get_result_mail_state(case, work.now)
    is_change = state not in ("asked", "sending") if command.wanted else state == "asked"
    if is_change:
        if command.wanted:
            await _require_result_can_be_emailed(work, case, has_mail_server)
        work.record_integration_event(case.subject, ResultByEmailChosen(happened_at=work.now, wanted=command.wanted))
    return case.subject


def _authorize_applicant_or_clerk(work: UnitOfWork, caller: Caller, case: Case) -> None:
    applicant = case.registered.applicant.account
    if can_act_for_applicant(case, caller, work.now) or not caller.has_role(Role.CHANCELLERY):
        require_can_act_for_applicant(case, caller, work.now)
        actor = build_event_actor(caller, Role.APPLICANT)
    else:
        offices = (
            office
            for office in iter_offices_that_may_read_case(case)
            if caller.has_role(Role.CHANCELLERY, provider=office)
        )
        actor = build_event_actor(caller, Role.CHANCELLERY, provider=next(offices, case.registered.provider))
    work.actor = replace(actor, on_behalf=None if caller.account == applicant else applicant)


async def _require_result_can_be_emailed(work: UnitOfWork, case: Case, has_mail_server: bool) -> None:
    if not has_mail_server:
        raise refusals.NoMailServer
    if case.progress.ended and find_service_storing_result_documents(case) is None:
        raise refusals.NoResultToMail
    if len(list_case_events_of_type(case, ResultCopyOrdered)) >= MAX_RESULT_EMAILS_PER_CASE:
        raise refusals.ResultMailedTooOften(times=MAX_RESULT_EMAILS_PER_CASE)
    if not (await load_applicant_contact(work, case)).email:
        raise refusals.ApplicantHasNoEmail


def request_result_files_for_email_if_due(work: UnitOfWork, case: Case) -> None:
    """Ask the service that holds the result for its files, if the case has ended and the applicant wants them by e-mail."""
    if (
        case.progress.ended
        and (request := find_pending_request_to_email_result(case))
        and (issuer := find_service_storing_result_documents(case))
    ):
        order = ResultCopyOrdered(happened_at=work.now, choice=request.id, issuer=issuer, files=uuid4())
        work.record_integration_event(case.subject, order)
