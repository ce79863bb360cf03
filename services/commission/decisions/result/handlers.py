"""Command handlers for result documents. Each requires its step to be open and the caller to hold the step's role."""

from datetime import datetime
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.contract.account import find_account_in_requisites
from services.commission.contract.requisites import (
    merge_party_details,
    require_complete_party_details,
    require_may_enter_applicant_bank_account,
)
from services.commission.decisions.result import documents
from services.commission.decisions.result.access import (
    ROLES_THAT_HANDLE_RESULT_DOCUMENTS,
    get_latest_case_event_or_raise,
    load_result_documents,
    require_secretary_of_deciding_body,
)
from services.commission.decisions.result.commands import (
    IssueResultDocuments,
    PrepareResultDocuments,
    RegisterResultDocuments,
    SignResultDocuments,
)
from services.commission.decisions.result.domain import ResultDocuments, result_stream_id
from services.commission.decisions.result.numbers import allocate_document_number
from services.commission.decisions.result.refusals import AccountNeedsSecondOfficial
from services.commission.decisions.result.signed_texts import (
    ResultDocumentData,
    build_result_texts_to_sign,
    hash_document_texts,
)
from shared.case.case import Case
from shared.case.disputes.hearing_guard import require_no_open_hearing_on_decision
from shared.case.loading import load_case
from shared.case.successors import get_contract_sum
from shared.contracts.commission import ApplicationDecided, ProtocolDrawn
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext, BackdatableCommand

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/results/{application}", tags=["results"])


@router.command(
    "",
    "Prepare the result documents from the protocol",
    roles=ROLES_THAT_HANDLE_RESULT_DOCUMENTS,
    status_code=201,
    name="prepare",
)
async def prepare_result_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: PrepareResultDocuments, issuer: DocumentIssuer
) -> str:
    """Prepare an application's result documents from the current protocol (minutes) of the sitting that decided it."""
    at, case = await _begin_result_document_step(work, acting, application, "prepare-result", command)
    result = await work.find_aggregate(ResultDocuments, result_stream_id(application))
    decided, reasons = _get_decision_data_and_reasons(case)
    version_number = len(result.prepared_at) + 1 if result else 1
    await require_may_enter_applicant_bank_account(work, case, acting.account, command.requisites)
    entered = merge_party_details({}, command.requisites, documents.CONTRACT_PARTIES)
    requisites = await documents.load_contract_party_details(work, case, entered, is_specimen=issuer.specimens)
    await require_complete_party_details(work, case, requisites.list_parties_with_missing_details())
    stored = await documents.store_result_documents(
        work, issuer, requisites, decided, reasons.text, at, version_number, command.signature
    )
    codes = {kind: document.code for kind, document in stored.items()}
    files = {kind: document.digest for kind, document in stored.items()}
    is_explained = await documents.does_result_explain_how_to_complain(
        work, issuer, requisites, decided, reasons.text, at
    )
    terms = decided.model_copy(update={"files": files, "explains_complaint": is_explained})
    text_digests = hash_document_texts(build_result_texts_to_sign(terms, None))
    if result is None:
        result = ResultDocuments(terms, reasons, text_digests, at, codes)
    else:
        acting.require_current_version(result)
        result.prepare_documents_again(terms, reasons, text_digests, at, codes)
    if (typed := find_account_in_requisites(case, entered)) and typed.iban:
        result.enter_account(typed.iban, acting.account)
    if not case.get_steps_of_kind("sign-result"):
        await issuer.verify_and_record_signature(
            work, case, command.signature, *build_result_texts_to_sign(terms, None).values()
        )
    return _save_result_documents(work, result)


@router.command(
    "/signature",
    "Sign the result documents, identified by their digests",
    roles=ROLES_THAT_HANDLE_RESULT_DOCUMENTS,
    name="sign",
)
async def sign_result_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SignResultDocuments, issuer: DocumentIssuer
) -> str:
    at, case = await _begin_result_document_step(work, acting, application, "sign-result", command)
    result = await load_result_documents(work, application)
    acting.require_current_version(result)
    _require_second_official(result, acting.account)
    result.sign_documents(acting.account, command.papers, at)
    await issuer.verify_and_record_signature(
        work, case, command.signature, *build_result_texts_to_sign(result.terms, result.reasons.text).values()
    )
    return _save_result_documents(work, result)


@router.command(
    "/registration",
    "Register the result documents; each gets a number",
    roles=ROLES_THAT_HANDLE_RESULT_DOCUMENTS,
    name="register",
)
async def register_result_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RegisterResultDocuments
) -> str:
    """Give each result document the next number in the provider's register of outgoing documents."""
    at, case = await _begin_result_document_step(work, acting, application, "register-result", command)
    result = await load_result_documents(work, application)
    acting.require_current_version(result)
    day = at.astimezone(case.calendar.zone).date()
    provider = case.procedure.provider
    numbers = {kind: await allocate_document_number(work.store.pool, provider, day) for kind in result.digests}
    result.register_documents(numbers, at)
    return _save_result_documents(work, result)


@router.command("/issue", "Give the result to the applicant", roles=ROLES_THAT_HANDLE_RESULT_DOCUMENTS, name="issue")
async def issue_result_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: IssueResultDocuments
) -> str:
    at, _ = await _begin_result_document_step(work, acting, application, "issue", command)
    result = await load_result_documents(work, application)
    acting.require_current_version(result)
    if result.signed_by is None:
        _require_second_official(result, acting.account)
    result.issue_documents(command.channel, at)
    return _save_result_documents(work, result)


def _require_second_official(result: ResultDocuments, official: UUID) -> None:
    """Somebody may pay from the paper, so whoever signs or else issues it confirms a typed account."""
    if result.account_entered_by == official:
        raise AccountNeedsSecondOfficial


async def _begin_result_document_step(
    work: UnitOfWork, acting: ActorContext, application: UUID, kind: str, command: BackdatableCommand
) -> tuple[datetime, Case]:
    """Check that the caller may now do this step on the case's result documents, such as signing or issuing them.

    Return the step's time of legal effect and the case.

    Raises StepNotOpenYet, StepAlreadyCompleted, CaseEnded, CallerLacksRoleInGovernmentOffice,
    CallerLacksRoleInCommissionOrCouncil or CaseAssignedToAnotherExecutor.
    """
    at, case = command.resolve_action_time(work), await load_case(work, application)
    step = case.get_current_step(kind)
    case.require_open_step(step.code, acting.caller, at, work.now)
    require_no_open_hearing_on_decision(case, step.code, work.now)
    if step.role == Role.SECRETARY:
        await require_secretary_of_deciding_body(work, acting.account, case)
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    return at, case


def _get_decision_data_and_reasons(case: Case) -> tuple[ResultDocumentData, Personal]:
    """Return the decision of the commission or council on the application as `ResultDocumentData`, together with its
    reasons.
    """
    decided, drawn = (
        get_latest_case_event_or_raise(case, ApplicationDecided),
        get_latest_case_event_or_raise(case, ProtocolDrawn),
    )
    procedure, project = case.procedure, case.registered.project
    assert decided.step
    terms = ResultDocumentData.model_validate(
        {
            "application": case.application,
            "number": case.registered.number,
            "papers": documents.list_result_document_codes(case, decided.step.outcome),
            "outcome": decided.step.outcome,
            "body": procedure.deciding_body.kind,
            "protocol_number": drawn.number,
            "protocol_digest": drawn.digest,
            "title": case.corrected_fields.get("project.title") or project.title,
            "amount": get_contract_sum(case),
            "edition": case.digest,
            "form": 2,
        }
    )
    return terms, decided.reasons


def _save_result_documents(work: UnitOfWork, result: ResultDocuments) -> str:
    work.save_aggregate(result)
    return str(result.terms.application)
