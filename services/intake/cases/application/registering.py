"""Register an application.

The steps are: find the edition of the regulation, validate the application, reject duplicates, assign a number and open
the applicant's account.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.commands import RegisterApplication
from services.intake.cases.application.counter import find_office_where_caller_may_register
from services.intake.cases.application.details import emit_address_and_payment_details_event
from services.intake.cases.application.domain import Application, SignedApplication
from services.intake.cases.application.fee import ask_payment_gateway_if_fee_is_paid
from services.intake.cases.application.household import add_household_to_registration
from services.intake.cases.application.package import DocumentPackage, compute_document_package_digest
from services.intake.cases.application.publish import registration_to_integration_event
from services.intake.cases.application.refusals import SameDocumentsAlreadyFiled
from services.intake.cases.application.registration import (
    APPLICATION_FORM_DOCUMENT_CODE,
    StoredApplicationRegistration,
    StoredFiledDocument,
)
from services.intake.cases.application.representatives import (
    link_representative_account,
    resolve_representative_account,
    validate_representative,
)
from services.intake.cases.application.sum_ceiling import require_requested_sum_within_ceiling
from services.intake.cases.application.typed_answers import ApplicantAnswers
from services.intake.identity.account import accounts
from services.intake.identity.account.counter import get_office_that_registered_case, set_account_name_from_application
from services.intake.identity.account.domain import Account
from services.intake.identity.account.known_names import require_names_match_those_stored_for_iins
from services.intake.identity.account.notices import save_account
from services.intake.numbers import issue_next_application_number
from services.intake.regulations.edition import editions
from shared.case.case import Case
from shared.case.date_plausibility import require_plausible_date
from shared.case.entered_answers import load_figures_for_answers
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case
from shared.case.refusals import StatedTimeInFuture
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.intake import AnyRegistered
from shared.contracts.personal import Personal
from shared.identity.roles import OFFICIAL_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.store import documents
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command("", "Receive and register a package", roles=OFFICIAL_ROLES, status_code=201, name="register")
async def register_application(
    work: UnitOfWork, acting: ActorContext, secret: bytes, command: RegisterApplication
) -> str:
    """Register an application at the counter and return its id."""
    case, draft = await prepare_registration(work, secret, command, acting.caller)
    await require_caller_not_party_to_case(work, acting.identity, case)  # before a number is used up
    if not command.same_person:
        people = {"applicant": command.applicant, "representative": command.representative}
        relatives = {f"household/{index}": relative for index, relative in enumerate(command.household)}
        named = [(f"/{place}/name", p.number, p.name) for place, p in (*people.items(), *relatives.items()) if p]
        await require_names_match_those_stored_for_iins(work, secret, named)
    return await complete_registration(work, secret, command, case, draft)


async def complete_registration(
    work: UnitOfWork,
    secret: bytes,
    command: RegisterApplication,
    case: Case,
    draft: StoredApplicationRegistration,
    signed: SignedApplication | None = None,
) -> str:
    """Give a prepared registration its number, save it and return the application's id.

    All checks that can refuse run before a number, an encryption key or an account is created.
    """
    package_key = _hash_documents_to_detect_repeat_filing(secret, command)
    package_aggregate = await _load_ended_filing_of_same_documents(work, package_key)
    day = draft.happened_at.astimezone(case.calendar.zone).date()
    number = await issue_next_application_number(work.store.pool, case.procedure.provider, day)
    filed_documents = _replace_form_with_rendered_pdf(draft.documents, signed.file) if signed else draft.documents
    registration = draft.model_copy(update={"number": number, "documents": filed_documents})
    case.registered = registration_to_integration_event(registration)
    account = await accounts.get_or_open_account(work, secret, command.applicant.number, case.person)
    office = None if signed else get_office_that_registered_case(case)
    await _set_applicant_account_name(work, account, command, office)
    account.record_filed_application(case.application)
    if package_aggregate:
        package_aggregate.assign_to_application(case.application, number)
    else:
        package_aggregate = DocumentPackage(package=package_key, application=case.application, number=number)
    work.actor = replace(work.actor, on_behalf=case.person)
    work.loaded_subjects[case.subject] = case
    if command.representative and registration.representative:
        await link_representative_account(
            work, secret, case.application, command.representative, registration.representative, office
        )
    await save_account(work, account)
    for aggregate in (package_aggregate, Application(case.application, registration, command.consent, signed)):
        work.save_aggregate(aggregate)
    emit_address_and_payment_details_event(work, case, command.address, command.payment, registration.happened_at)
    await ask_payment_gateway_if_fee_is_paid(work, case)
    return case.subject


async def _set_applicant_account_name(
    work: UnitOfWork, account: Account, command: RegisterApplication, office: str | None
) -> None:
    """Copy the applicant's name from the application to their account.

    `office` is the office at whose counter the application was filed, or None if the applicant filed it online.
    """
    name, language, scope = command.applicant.name, command.applicant.language, account.counter_scope
    if office:
        await set_account_name_from_application(work, account, name, language, office)
    elif scope:  # a clerk may have set this account's password, so treat the name as entered by that office
        await set_account_name_from_application(work, account, name, language, next(iter(scope.offices), None))
    elif not account.official_roles:
        account.set_name(Personal(person=account.account, text=name), language)


def _replace_form_with_rendered_pdf(
    package: Iterable[StoredFiledDocument], form_digest: str
) -> tuple[StoredFiledDocument, ...]:
    """Return the application's documents, with the application form replaced by the PDF rendered from the applicant's
    answers.
    """
    form = StoredFiledDocument(code=APPLICATION_FORM_DOCUMENT_CODE, digest=form_digest, media_type="application/pdf")
    return tuple(form if document.code == APPLICATION_FORM_DOCUMENT_CODE else document for document in package)


async def prepare_registration(
    work: UnitOfWork,
    secret: bytes,
    command: RegisterApplication,
    caller: Caller | None,
    application: UUID | None = None,
    signed_edition: PublishedEdition | None = None,
) -> tuple[Case, StoredApplicationRegistration]:
    """Validate an application against its procedure, and return the case and a registration that has no number yet.

    - `caller`: the clerk, or None when the system registers an online application.
    - `application`: the application's id, if it is already chosen.
    - `signed_edition`: the edition of the regulation under which the applicant signed, if any.
    """
    at = command.at or work.now
    receipt = command.receipt or at.replace(microsecond=0)
    published = signed_edition or await editions.load_edition_in_force(work.store, command.procedure, at)
    procedure, number = published.edition.procedure, command.applicant.number
    channel = submission.PAPER_CHANNEL if caller else submission.PORTAL_CHANNEL
    office = _act_as_registering_office(work, caller, published.edition, command)
    figures = await load_figures_for_answers(work, published.edition)
    answers = ApplicantAnswers(published.edition, command.project, len(command.household), receipt, figures)
    submission.validate_submission(command, answers, channel)
    await require_requested_sum_within_ceiling(work, published.edition, command.project, receipt)
    package_stream = DocumentPackage.create_id(_hash_documents_to_detect_repeat_filing(secret, command))
    await work.prefetch_events((), [accounts.account_stream_id(secret, number), package_stream])
    person = await accounts.find_or_generate_person_id(work, secret, number)
    digests = [digest for d in command.documents for digest in d.digests]
    scans = await documents.find_document_metadata_by_digest(work.store.pool, person, digests)
    representative = command.representative
    represented_by = await resolve_representative_account(work, secret, representative) if representative else None
    draft = submission.build_registration(command, published, person, at, answers, scans, represented_by, channel)
    draft = draft.model_copy(update={"received_by": None if office == procedure.provider.code else office})
    draft = add_household_to_registration(draft, secret, command, procedure)
    case = build_provisional_case(work, application or uuid4(), registration_to_integration_event(draft), published)
    _validate_time_application_was_received(case, receipt, work.now)
    validate_representative(command.representative, number, case.calendar.to_local_date(at))
    case.require_open_step(procedure.registration_step.code, caller, at, work.now)
    return case, draft


def _act_as_registering_office(
    work: UnitOfWork, caller: Caller | None, edition: RegulationEdition, command: RegisterApplication
) -> str:
    """Make the clerk, or the system for an online application, the author of the events. Return the office."""
    role, provider = edition.procedure.registration_step.role, edition.procedure.provider.code
    if caller is None:
        work.actor = replace(SYSTEM_ACTOR, provider=provider, via=work.actor.via)
        return provider
    office = find_office_where_caller_may_register(caller, edition, role, command.counter, command.unit)
    work.actor = build_event_actor(caller, role, provider=office)
    return office


def _validate_time_application_was_received(case: Case, receipt: datetime, now: datetime) -> None:
    """Refuse a time of receipt that is in the future or implausible."""
    if receipt > now:
        raise StatedTimeInFuture(
            stated=case.format_local_time(receipt), now=case.format_local_time(now)
        ).attach_to_field("/receipt")
    require_plausible_date(receipt, now, "/receipt")


def _hash_documents_to_detect_repeat_filing(secret: bytes, command: RegisterApplication) -> str:
    return compute_document_package_digest(
        secret, command.applicant.number, command.procedure, command.documents, command.what
    )


async def _load_ended_filing_of_same_documents(work: UnitOfWork, package_key: str) -> DocumentPackage | None:
    """Return the stored record of this set of documents, or None if the set was never filed before.

    Raise SameDocumentsAlreadyFiled if the case that last used these documents is still open. The same applies to a new
    case that replaced it after its decision was cancelled.
    """
    aggregate = await work.find_aggregate(DocumentPackage, DocumentPackage.create_id(package_key))
    if aggregate:
        earlier = await load_case(work, aggregate.application)
        aggregate.require_previous_case_ended(ended=earlier.progress.ended is not None)
        while cancellation := find_decision_cancelled_event(earlier):
            earlier = await load_case(work, cancellation.successor)
        if earlier.progress.ended is None:
            raise SameDocumentsAlreadyFiled(number=earlier.registered.number)
    return aggregate


def build_provisional_case(
    work: UnitOfWork, application: UUID, draft: AnyRegistered, published: PublishedEdition
) -> Case:
    """Build a temporary case from the draft registration, before the registration event exists."""
    receipt = CaseEvent(UUID(int=0), work.service.name, 0, draft.name(), draft)
    return Case(work.service.name, str(application), [receipt], draft, published)
