"""Command handlers for a registered application. Each loads the case, applies the rules and saves the aggregate."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.answer_corrections import correct_typed_answers, select_answers_fixed_at_handover
from services.intake.cases.application.checklist import record_checklist_answers, require_whole_checklist
from services.intake.cases.application.commands import (
    AdmitApplication,
    AssignApplicationExecutor,
    CorrectRegistration,
    RefuseApplicationAtIntake,
    RequestApplicationWithdrawal,
    SendDocumentsForExpertReview,
)
from services.intake.cases.application.details import check_payment_details, emit_address_and_payment_details_event
from services.intake.cases.application.domain import ApplicantRequestChannel, Application
from services.intake.cases.application.project import (
    build_stored_form_answers,
    check_form_answers,
    check_life_event_date,
)
from services.intake.cases.application.refusals import AssigneeIsParty, RegistrationFieldNotFound
from services.intake.cases.application.scan_files import (
    list_scan_digests_of_all_documents,
    wrap_single_digests_in_tuples,
)
from services.intake.cases.application.sum_ceiling import require_requested_sum_within_ceiling
from services.intake.cases.recipient_list.handlers import count_remaining_recipients
from services.intake.identity.account.accounts import find_account_holder_name, load_account_by_id
from services.intake.identity.account.counter import copy_corrected_name_to_account
from shared.case import corrections
from shared.case.case import Case
from shared.case.delivery.guard import require_time_from_delivery_over
from shared.case.delivery.requests import find_request_for_corrections
from shared.case.disputes.hearing_guard import require_applicant_heard
from shared.case.disputes.refusal_grounds import require_applicable_refusal_ground
from shared.case.eligibility import calculate_for_refusal, require_ground_not_excluded
from shared.case.entered_answers import accept_answers_of_step
from shared.case.loading import load_case, require_no_gaps
from shared.case.money.granted_sum import has_ended_with_grant
from shared.case.money.held_grant import forbid_refusal_if_granted_before_complaint
from shared.case.people.address import get_applicant_address
from shared.case.people.assignees import resolve_executor_replaced_by_deputy
from shared.case.people.parties import select_officials_who_are_parties
from shared.case.people.representation import can_act_for_applicant, get_representative, require_can_act_for_applicant
from shared.case.refusals import (
    ApplicantCorrectionsStillAwaited,
    CaseHandledByAnotherService,
    StepTimeBeforePrerequisite,
)
from shared.case.withdrawal import answer_withdrawal_requests, list_unanswered_withdrawal_requests
from shared.contracts.answers import pack_answers
from shared.contracts.intake import ExecutorAssigned
from shared.documents.calculations import add_calculation_to_refusal
from shared.documents.decisions import build_refusal_document
from shared.documents.hearing import add_objection_answers_to_refusal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.refusal import raise_combined_request_errors
from shared.web.case_version import require_expected_case_version
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

APPLICANT_NAME_FIELD = "applicant.name"

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/admission", "Admit the application after checking its documents", roles=OFFICIAL_ROLES, name="admit"
)
async def admit_application(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: AdmitApplication
) -> str:
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    step, at, application = await authorize_procedure_step(work, caller, case, "check", command.at)
    answers = await accept_answers_of_step(work, case, step, command.answers, may_be_missing=False)
    record_checklist_answers(work, case, command, at)
    require_whole_checklist(case, command)
    people = await count_remaining_recipients(work, case)
    application.admit_application(step, at, people, pack_answers(case.person, answers))
    return save_application(work, application)


@router.command("/{application}/refusal", "Refuse on a ground of the procedure", roles=OFFICIAL_ROLES, name="refuse")
async def refuse_application(
    work: UnitOfWork,
    acting: ActorContext,
    application_id: UUID,
    command: RefuseApplicationAtIntake,
    press: DocumentIssuer,
) -> str:
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    step, at, application = await authorize_procedure_step(work, caller, case, "check", command.at)
    require_time_from_delivery_over(find_request_for_corrections(case), at)
    forbid_refusal_if_granted_before_complaint(case)
    require_applicable_refusal_ground(case, command.ground, at)
    answers = require_applicant_heard(case, step, command.ground, at, command.answers)
    typed = await accept_answers_of_step(
        work, case, step, command.field_answers, may_be_missing=True, pointer="/field_answers"
    )
    await require_ground_not_excluded(work, case, command.ground, at, typed)
    calculation = await calculate_for_refusal(work, case, at, typed)
    official = await find_account_holder_name(work, acting.account)
    document = build_refusal_document(case, "check", command.ground, command.reasons, official, at, press.specimens)
    document = add_objection_answers_to_refusal(document, case, answers)
    document = add_calculation_to_refusal(document, case.procedure, command.ground, calculation)
    stored_document = await press.store_and_sign_document(
        work, case, document, build_document_location("refusal", case.application), command.signature
    )
    explains_complaint = await press.explains_complaint(work, document)
    record_checklist_answers(work, case, command, at)
    application.refuse_application(
        step,
        command.ground,
        command.reasons,
        at,
        stored_document.code,
        explains_complaint,
        answers,
        pack_answers(case.person, typed),
        calculation,
    )
    return save_application(work, application)


@router.command(
    "/{application}/materials",
    "Send the materials to the national institute",
    roles=OFFICIAL_ROLES,
    name="send_materials",
)
async def send_documents_to_institute(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: SendDocumentsForExpertReview
) -> str:
    """Send the digests of all of the application's documents to the national institute.

    The command supplies scans of the documents that were submitted only on paper.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    step, at, application = await authorize_procedure_step(work, caller, case, "send", command.at)
    package, scans = corrections.get_current_application_documents(case), wrap_single_digests_in_tuples(command.scans)
    stored_scans = await documents.find_document_metadata_by_digest(
        work.store.pool, case.person, list_scan_digests_of_all_documents(scans)
    )
    digests = submission.collect_document_scan_digests(package, scans, stored_scans, case.edition)
    application.send_documents_to_institute(step, digests, {d.code: scans[d.code] for d in package if not d.digest}, at)
    return save_application(work, application)


@router.command(
    "/{application}/executor", "Assign or reassign the executor", roles=OFFICIAL_ROLES, name="name_executor"
)
async def assign_executor(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: AssignApplicationExecutor
) -> str:
    """Assign or change the executor (the official who handles the case).

    This works for any case in progress, even if another service is currently responsible for it. If the procedure has
    no assignment step, the provider's head assigns the executor.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    step, at = case.get_current_step("assign") if case.get_steps_of_kind("assign") else None, command.at or work.now
    step_is_open = step is not None and case.progress.get_step_completion(step.code) is None
    if step and step_is_open:
        case.require_open_step(step.code, caller, at, work.now)
    work.actor = build_event_actor(caller, step.role if step else Role.HEAD, provider=case.registered.provider)
    require_running_case(case, at, work.now)
    if (last := case.get_latest_event(ExecutorAssigned)) and at < last.happened_at:
        raise StepTimeBeforePrerequisite(
            stated=case.format_local_time(at),
            ground=case.format_local_time(last.happened_at),
            paragraph=case.get_step_action(step.code).paragraph if step else None,
        )
    (await load_account_by_id(work, command.executor)).require_executor_role(case.registered.provider)
    if await select_officials_who_are_parties(work, case, [command.executor]):
        raise AssigneeIsParty
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.assign_executor(command.executor, at, step_is_open=step_is_open)
    return save_application(work, application)


@router.command(
    "/{application}/corrections",
    "Correct a data-entry error in the registration",
    roles=[Role.CHANCELLERY],
    name="correct",
)
async def correct_registration(
    work: UnitOfWork, acting: ActorContext, secret: bytes, application_id: UUID, command: CorrectRegistration
) -> str:
    """Correct data-entry errors in the registration.

    Names, contacts and payment details can be corrected until the case ends. The application form's answers can be
    corrected only until intake hands the case over, because other services base decisions on them. Answers to typed
    fields and the household can be corrected until the application is decided. The telephone can be corrected later too,
    because a benefit's notices keep going to it.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    at = command.at or work.now
    work.actor = build_event_actor(caller, Role.CHANCELLERY, provider=case.registered.provider)
    fixed = select_answers_fixed_at_handover(case, command.project or {})
    if command.changes_only_phone and keeps_contact_after_end(case):
        _require_time_since_receipt(case, at, work.now)
    elif fixed:
        _require_intake_responsible_for_case(case, at, work.now)
    else:
        require_running_case(case, at, work.now)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    if command.representative_name and get_representative(case) != case.registered.representative:
        raise RegistrationFieldNotFound
    _correct_address_and_payment(work, case, application, command, at, caller.account)
    await require_requested_sum_within_ceiling(work, case.edition, command.project or {}, case.applied_at)
    await correct_typed_answers(work, secret, case, application, command, at)
    old_name = application.fields[APPLICANT_NAME_FIELD]
    for field, new_value in (
        *command.changed_fields(),
        *_iter_changed_form_answers(case, application, fixed),
    ):
        application.correct_registration_field(field, new_value, command.reason, at)
    if application.fields[APPLICANT_NAME_FIELD] != old_name:
        await copy_corrected_name_to_account(work, acting, case, application.fields[APPLICANT_NAME_FIELD] or "")
    return save_application(work, application)


def keeps_contact_after_end(case: Case) -> bool:
    """Return whether the case has ended with a grant, so that the applicant may get further notices."""
    return has_ended_with_grant(case) and not (case.is_erased or case.procedure.people)


def _correct_address_and_payment(
    work: UnitOfWork, case: Case, application: Application, command: CorrectRegistration, at: datetime, clerk: UUID
) -> None:
    payment = command.payment if command.payment and (command.payment.iban or command.payment.cash) else None
    raise_combined_request_errors(check_payment_details(payment))
    old_address = get_applicant_address(case)
    address = command.address if command.address != old_address else None
    if address:
        application.record_correction("address", old_address or "", address, command.reason, at)
    emit_address_and_payment_details_event(work, case, address, payment, at, corrected_by=clerk)


@router.command(
    "/{application}/withdrawal",
    "Request withdrawal; the service with custody decides",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
    name="ask_to_withdraw",
)
async def request_withdrawal(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: RequestApplicationWithdrawal
) -> str:
    """Record a request to withdraw an application that is in progress.

    The request is answered immediately if the intake service is currently responsible for the case.
    """
    case, caller = await load_current_case(work, acting, application_id), acting.caller
    channel, at = authorize_applicant_request(work, caller, case, command.at)
    require_running_case(case, at, work.now)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.request_withdrawal(channel, at, already_pending=bool(list_unanswered_withdrawal_requests(case)))
    work.save_aggregate(application)
    await answer_withdrawal_requests(work, case)
    return case.subject


async def load_current_case(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    """Load the case and check that it is at the version the caller expects. Raise UnknownApplication or Stale."""
    await work.prefetch_events([str(application)], [Application.create_id(application)])
    case = await load_case(work, application)
    await require_expected_case_version(work, case, acting.expected_versions)
    return case


async def authorize_procedure_step(
    work: UnitOfWork, caller: Caller, case: Case, kind: str, stated_time: datetime | None
) -> tuple[str, datetime, Application]:
    """Check that the caller may do this kind of step now, in person or as the deputy of an absent executor.

    Return the step's code, its legal time and the application.
    """
    step, at = case.get_current_step(kind), stated_time or work.now
    case.require_open_step(step.code, caller, at, work.now)
    _require_no_open_correction_request(case, step.code, at)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    await authorize_official(work, caller, case, step.role, at)
    return step.code, at, application


def _require_no_open_correction_request(case: Case, step: str, at: datetime) -> None:
    """Check that a step is not done while the case is waiting for the applicant's corrected documents.

    Raise ApplicantCorrectionsStillAwaited if the applicant still has time to send the documents. Raise
    StepTimeBeforePrerequisite if the wait is over but the step's time `at` is before the end of the wait.
    """
    resumes_at = corrections.get_end_of_wait_for_corrections(case)
    rules = case.procedure.corrections
    if resumes_at is None or rules is None or rules.during != step:
        return
    if corrections.find_unanswered_correction_request(case) and at < resumes_at:
        raise ApplicantCorrectionsStillAwaited(until=case.format_local_time(resumes_at), paragraph=rules.paragraph)
    case.require_step_time_not_too_early(resumes_at, at, case.get_step_action(step))


async def authorize_official(work: UnitOfWork, caller: Caller, case: Case, role: Role, at: datetime) -> None:
    """Record the calling official as the author of this command's events, acting in the given role.

    For the executor (case handler) role, the caller must be the case's assigned executor or that person's deputy.
    Otherwise raise CaseAssignedToAnotherExecutor.
    """
    on_behalf = await resolve_executor_replaced_by_deputy(work, caller.account, case, role, at)
    work.actor = build_event_actor(caller, role, provider=case.registered.provider, on_behalf=on_behalf)


def save_application(work: UnitOfWork, application: Application) -> str:
    work.save_aggregate(application)
    return str(application.application)


def authorize_applicant_request(
    work: UnitOfWork, caller: Caller, case: Case, stated_time: datetime | None
) -> tuple[ApplicantRequestChannel, datetime]:
    """Authorise a request made for the applicant, and return its channel and its legally effective time.

    The applicant or their representative acts online, at the current time. A clerk records the request at the counter
    and may state an earlier time.
    """
    applicant = case.registered.applicant.account
    if not caller.has_role(Role.CHANCELLERY):
        require_can_act_for_applicant(case, caller, work.now)
    if can_act_for_applicant(case, caller, work.now):
        work.actor = replace(
            build_event_actor(caller, Role.APPLICANT), on_behalf=None if caller.account == applicant else applicant
        )
        return "cabinet", work.now
    work.actor = replace(
        build_event_actor(caller, Role.CHANCELLERY, provider=case.registered.provider), on_behalf=applicant
    )
    return "chancellery", stated_time or work.now


def _iter_changed_form_answers(
    case: Case, application: Application, changes: dict[str, str]
) -> Iterable[tuple[str, str]]:
    """Yield the application form's answers that have changed.

    Raise a refusal if the new answers do not fit the form's schema.
    """
    form = case.procedure.form
    if not (changes := {name: text for name, text in changes.items() if not form.is_typed_path(name)}):
        return
    prefix = "project."
    current = {
        field.removeprefix(prefix): text for field, text in application.fields.items() if field.startswith(prefix)
    }
    project = {**current, **changes}
    raise_combined_request_errors(check_form_answers(case.procedure, form.select_plain_answers(current) | changes))
    raise_combined_request_errors(check_life_event_date(case.edition, changes, case.applied_at))
    normalised = build_stored_form_answers(project).as_flat_form_answers()
    for field in changes:
        yield prefix + field, normalised.get(field, "")


def require_running_case(case: Case, at: datetime, now: datetime) -> None:
    case.require_case_not_ended()
    require_no_gaps(case)
    _require_time_since_receipt(case, at, now)


def _require_time_since_receipt(case: Case, at: datetime, now: datetime) -> None:
    case.require_time_not_in_future(at, now)
    receipt = case.registered.moments["receipt"]
    if at < receipt:
        raise StepTimeBeforePrerequisite(stated=case.format_local_time(at), ground=case.format_local_time(receipt))


def _require_intake_responsible_for_case(case: Case, at: datetime, now: datetime) -> None:
    require_running_case(case, at, now)
    if not case.is_this_service_responsible:
        raise CaseHandledByAnotherService(custodian=case.progress.custodian)
