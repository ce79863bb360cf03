"""Command handlers that ask outside agencies a question about an applicant, and record their answers.

Questions have no aggregate: the case's own events hold their state. An agency's answer and an official's command append
to the same stream. If they run concurrently, one gets a version conflict and is retried with the other's result.
"""

from dataclasses import replace
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import list_agencies
from services.intake.agencies.question import refusals, rules
from services.intake.agencies.question.commands import AnswerQuestion, AskQuestion
from services.intake.cases.application.domain import Application
from services.intake.cases.application.fee import build_event_asking_if_fee_is_paid
from services.intake.cases.application.handlers import authorize_official, load_current_case
from services.intake.disputes.hearing.handlers import announce_refusal_by_system
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.disputes.hearing_guard import is_hearing_required
from shared.case.loading import load_case
from shared.case.questions import QuestionToAgency, accepts_agency_answers, list_questions_to_agencies
from shared.case.refusals import UnknownApplication
from shared.contracts.questions import FEE_QUESTION, QuestionAnswered, QuestionAsked
from shared.documents.complaint_notes import does_document_say_how_to_complain
from shared.documents.decisions import build_refusal_document
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, EventActor, UnitOfWork
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.texts.amounts import format_money
from shared.texts.languages import choose_locale
from shared.texts.texts import load_display_names
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["questions"])


@router.command(
    "/{application}/questions",
    "Ask a state register or the payment gateway about the applicant",
    roles=[Role.EXECUTOR],
    description="Ask outside agencies a question about the applicant.\n\nThe answer arrives later and appears in the "
    "application's `questions`. The case's deadlines keep running meanwhile.",
)
async def ask_question(work: UnitOfWork, acting: ActorContext, application: UUID, command: AskQuestion) -> str:
    """Ask outside agencies a question about the applicant. Do nothing if the same question is still unanswered in this case."""
    case, code = await load_current_case(work, acting, application), command.question
    await authorize_official(work, acting.caller, case, Role.EXECUTOR, work.now)
    case.require_case_not_ended()
    require_no_annulment_request(case)
    if code not in rules.list_applicable_questions_for_agencies(case):
        raise refusals.QuestionDoesNotApply
    if not rules.select_agencies_that_answer_question(await list_agencies(work), case, code):
        raise refusals.NoAgencyAnswersQuestion
    if not rules.is_question_waiting_for_answer(case, code):
        about_fee = await build_event_asking_if_fee_is_paid(work, case) if code == FEE_QUESTION else None
        work.record_integration_event(case.subject, about_fee or QuestionAsked(happened_at=work.now, question=code))
    return case.subject


async def answer_question(
    work: UnitOfWork, agency: Agency, application: UUID, asked: UUID, command: AnswerQuestion, issuer: DocumentIssuer
) -> str:
    """Record an agency's answer. If the answer shows that the application's fee is unpaid, start refusing the application."""
    case = await _load_case_readable_by_agency(work, agency, application)
    answered = record_agency_answer(work, agency, case, asked, command)
    if answered and (answered.question, answered.answer) == (FEE_QUESTION, "no"):
        await _refuse_application_if_fee_is_unpaid(work, case, answered, issuer)
    return case.subject


def record_agency_answer(
    work: UnitOfWork, agency: Agency, case: Case, asked: UUID, command: AnswerQuestion
) -> QuestionAnswered | None:
    """Record an agency's answer to a question, and return the new event.

    Return None if the agency has already given the same answer, even if the case has ended since.
    """
    question = _get_question(case, asked)
    if question.asked.question not in agency.settings.questions:
        raise refusals.QuestionIsForOtherAgencies
    earlier = question.get_answer_of_agency(agency.name)
    if earlier and earlier.answer == command.answer:
        return None
    if not accepts_agency_answers(case):
        raise refusals.QuestionClosed
    if earlier and earlier.answer != "unknown":
        raise refusals.QuestionAlreadyAnswered
    answered = QuestionAnswered(
        happened_at=work.now,
        asked=asked,
        question=question.asked.question,
        agency=agency.name,
        agency_title=agency.settings.title,
        answer=command.answer,
        as_of=command.as_of,
        reference=command.reference or "",
    )
    work.actor = EventActor(agency.account, Role.AGENCY)
    work.record_integration_event(case.subject, answered)
    return answered


async def _load_case_readable_by_agency(work: UnitOfWork, agency: Agency, application: UUID) -> Case:
    """Load a case that belongs to one of the agency's procedures.

    Raise UnknownQuestion both for an unknown id and for another procedure's case, so the agency cannot tell which cases
    exist.
    """
    try:
        case = await load_case(work, application)
    except UnknownApplication, EventDependencyMissing:
        raise refusals.UnknownQuestion from None
    if not agency.covers_procedure(case.registered.procedure):
        raise refusals.UnknownQuestion
    return case


def _get_question(case: Case, asked: UUID) -> QuestionToAgency:
    question = next((question for question in list_questions_to_agencies(case) if question.id == asked), None)
    if question is None:
        raise refusals.UnknownQuestion
    return question


async def _refuse_application_if_fee_is_unpaid(
    work: UnitOfWork, case: Case, answered: QuestionAnswered, issuer: DocumentIssuer
) -> None:
    """Refuse the application if the payment gateways' answers show that its fee is unpaid.

    If the applicant has the right to a hearing first, only announce the intended refusal. The official who checks the
    application then decides.
    """
    fee, question = case.procedure.fee, _get_question(case, answered.asked)
    gateways = rules.select_agencies_that_answer_question(await list_agencies(work), case, FEE_QUESTION)
    if not (fee and question.asked.amount and rules.must_refuse_for_unpaid_fee(case, question, gateways)):
        return
    day = answered.as_of or case.calendar.to_local_date(work.now)
    values = {"source": answered.agency_title, "day": f"{day:%d.%m.%Y}", "amount": format_money(question.asked.amount)}
    language = choose_locale(case.corrected_fields.get("applicant.language") or case.registered.applicant.language)
    reasons = load_display_names("answers")["fee-refusal"].render(language, values)
    work.actor = replace(SYSTEM_ACTOR, provider=case.registered.provider)
    if is_hearing_required(case, work.now):
        await announce_refusal_by_system(work, issuer, case, fee.ground, reasons)
        return
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    document = build_refusal_document(case, "check", fee.ground, reasons, None, work.now, specimen=False)
    application.refuse_for_unpaid_fee(
        fee.ground, reasons, work.now, await does_document_say_how_to_complain(work, document)
    )
    work.save_aggregate(application)
