"""Command handlers that draft, sign, decline and close a grant contract."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from uuid import UUID, uuid4

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.handlers import (
    close_duplicate_confirmation_requests,
    queue_for_confirmation,
)
from services.commission.benefits.confirmation.unconfirmed_grants import require_grant_confirmed
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.contract.access import SIGN_CONTRACT_STEP, is_contract_visible, should_case_get_contract
from services.commission.contract.account import (
    build_request_to_confirm_account,
    find_account_in_requisites,
    load_latest_account,
    load_replaced_account,
    put_account_into_requisites,
    record_account_change,
)
from services.commission.contract.commands import (
    CloseCase,
    CompleteContract,
    DeclineContract,
    RecordPaperSignature,
    SignContract,
)
from services.commission.contract.documents import build_contract_document
from services.commission.contract.domain import GrantContract, GrantContractTerms, contract_stream_id
from services.commission.contract.refusals import (
    CannotSignForAnotherParty,
    ContractContested,
    NotAContractParty,
    SignatoryNotNamed,
)
from services.commission.contract.requisites import (
    ContractDetailsByParty,
    ContractPartyDetails,
    lacks_signatory,
    merge_party_details,
    require_complete_party_details,
    require_may_enter_applicant_bank_account,
)
from services.commission.contract.standard_terms.joining import find_terms_digest, join_standard_terms
from shared.case.case import Case
from shared.case.delivery.guard import require_time_from_delivery_over
from shared.case.delivery.requests import find_invitation_to_sign
from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.hearing_guard import require_no_open_hearing_on_decision
from shared.case.loading import load_case
from shared.case.people.representation import (
    can_act_for_applicant,
    get_representative,
    require_can_act_for_applicant,
    require_case_within_login_scope,
)
from shared.case.successors import find_pending_decision_cancellation, get_contract_sum
from shared.contracts.canonical import canonical, digest_of
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer, DocumentToStore, StoredDocument, build_document_location
from shared.documents.published import load_act_document_settings
from shared.documents.scans import check_and_hash_scans
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/contracts/{application}", tags=["contracts"])


async def draft_contracts_if_granted(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    cases: Iterable[Case],
    protocol_number: str,
    protocol_digest: str,
    at: datetime,
) -> None:
    """Draft a grant contract for each case that a sitting's final protocol (minutes) grants, if it needs one and has none yet."""
    granted = [case for case in cases if not case.progress.ended and should_case_get_contract(case)]
    await work.prefetch_events((), [contract_stream_id(case.application) for case in granted])
    drafts = [
        ContractPartyDetails(
            case,
            await load_act_document_settings(work, case.edition.act.code),
            case.get_current_step(SIGN_CONTRACT_STEP).parts,
            put_account_into_requisites({}, await load_replaced_account(work, case)),
            issuer.specimens,
        )
        for case in granted
        if not await work.find_aggregate(GrantContract, contract_stream_id(case.application))
    ]
    documents = [
        await _prepare_contract_document(work, issuer, d, get_contract_sum(d.case), protocol_number, at, version=1)
        for d in drafts
    ]
    for requisites, stored in zip(drafts, await issuer.store_documents(work, documents), strict=True):
        case = requisites.case
        terms = GrantContractTerms(
            application=case.application,
            number=case.registered.number,
            parties=requisites.parties,
            amount=get_contract_sum(case),
            protocol_number=protocol_number,
            protocol_digest=protocol_digest,
            edition=case.digest,
            file=stored.digest,
        )
        standard_terms = await find_terms_digest(work, case.edition)
        work.save_aggregate(_create_contract(terms, requisites, stored, standard_terms, at))


def _create_contract(
    terms: GrantContractTerms,
    requisites: ContractPartyDetails,
    stored: StoredDocument,
    standard_terms: str | None,
    at: datetime,
) -> GrantContract:
    channel, applicant = requisites.case.registered.channel, requisites.case.registered.applicant.account
    text, incomplete = terms.text_to_sign, requisites.list_parties_with_missing_details()
    return GrantContract(terms, text, digest_of(text), channel, applicant, at, stored.code, incomplete, standard_terms)


@router.command(
    "/requisites",
    "Fill the blank requisites of a contract that nobody has signed yet",
    roles=[Role.HEAD, Role.CHANCELLERY, Role.APPLICANT],
    method="PUT",
)
async def complete_contract(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: CompleteContract, issuer: DocumentIssuer
) -> str:
    """Add or correct the parties' details (such as a bank account) in an unsigned contract, and draft the contract again.

    The applicant's account waits for a second official, unless the applicant entered it after a login that no clerk can make.
    """
    contract, case = await _load_contract_and_case(work, acting, application)
    _authorize_entering_party_details(work, acting, case, contract, set(command.requisites))
    case.require_case_not_ended()
    contract.require_unsigned()
    await require_may_enter_applicant_bank_account(work, case, acting.account, command.requisites)
    typed = merge_party_details({}, command.requisites, contract.terms.parties)
    if account := find_account_in_requisites(case, typed):
        await _change_account_or_queue_for_confirmation(work, acting, case, account, issuer)
    entered = merge_party_details(contract.entered_requisites, command.requisites, contract.terms.parties)
    await _redraft_contract(work, case, contract, entered, issuer)
    return str(application)


async def _change_account_or_queue_for_confirmation(
    work: UnitOfWork, acting: ActorContext, case: Case, account: PaymentDetails, issuer: DocumentIssuer
) -> None:
    if account == await load_latest_account(work, case):
        return
    change = PaymentDetailsChange(payment=account, by=acting.account, happened_at=work.now)
    is_applicant = work.actor.role == Role.APPLICANT
    may_be_from_clerk = is_applicant and acting.caller.counter_scope is not None
    request = build_request_to_confirm_account(work, case, change, uuid4(), may_be_from_clerk=may_be_from_clerk)
    if may_be_from_clerk or not is_applicant:
        await queue_for_confirmation(work, request)
        return
    for other in await record_account_change(work, case, change):
        if other is not case:
            await print_latest_account_if_unsigned(work, other, issuer)
    await close_duplicate_confirmation_requests(work, request)


async def print_latest_account_if_unsigned(work: UnitOfWork, case: Case, issuer: DocumentIssuer) -> None:
    contract = await work.find_aggregate(GrantContract, contract_stream_id(case.application))
    if contract and not (contract.signatures or contract.end_state or case.progress.ended):
        await _redraft_contract(work, case, contract, contract.entered_requisites, issuer)


async def _redraft_contract(
    work: UnitOfWork, case: Case, contract: GrantContract, entered: ContractDetailsByParty, issuer: DocumentIssuer
) -> None:
    """Draft the contract again if its details or the standard terms change. It has the latest account that took effect."""
    terms, settings = contract.terms, await load_act_document_settings(work, case.edition.act.code)
    entered = put_account_into_requisites(entered, await load_replaced_account(work, case))
    requisites = ContractPartyDetails(case, settings, terms.parties, entered, issuer.specimens)
    incomplete, version = requisites.list_parties_with_missing_details(), len(contract.drafted_at) + 1
    standard_terms = await find_terms_digest(work, case.edition)
    if (entered, incomplete, standard_terms) != (
        contract.entered_requisites,
        contract.incomplete,
        contract.standard_terms,
    ):
        document = await _prepare_contract_document(
            work, issuer, requisites, terms.amount, terms.protocol_number, work.now, version
        )
        stored = await issuer.store_document(work, *document)
        typed = Personal(person=case.person, text=canonical(entered))
        contract.redraft_contract(stored.digest, stored.code, typed, incomplete, work.now, standard_terms)
        work.save_aggregate(contract)


def _authorize_entering_party_details(
    work: UnitOfWork, acting: ActorContext, case: Case, contract: GrantContract, parties: set[str]
) -> None:
    """Check that the caller may enter the contract details of these parties.

    The head may enter any party's details. The applicant and the chancellery may enter only the applicant's.
    """
    provider, is_applicant = case.registered.provider, can_act_for_applicant(case, acting.caller, work.now)
    is_head = not is_applicant and acting.caller.has_role(Role.HEAD, provider=provider)
    if is_head:
        acting.set_actor_role(work, Role.HEAD, provider=provider)
    elif is_applicant:
        work.actor = replace(work.actor, role=Role.APPLICANT, provider=None)
        _is_acting_as_representative(work, acting, case)
    else:
        _attribute_events_to_chancellery(work, acting, case)
    if not is_contract_visible(case, contract, to_applicant=is_applicant):
        raise NotFound
    if not is_head and parties - {APPLICANT_PARTY_CODE}:
        raise CannotSignForAnotherParty


async def _prepare_contract_document(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    requisites: ContractPartyDetails,
    amount: str,
    protocol_number: str,
    at: datetime,
    version: int,
) -> DocumentToStore:
    case, signers, additions = (
        requisites.case,
        dict.fromkeys(requisites.parties),
        requisites.build_party_details_not_in_settings(),
    )
    document = build_contract_document(
        case, requisites.settings, signers, amount, protocol_number, at, (), issuer.specimens, additions=additions
    )
    location = build_document_location("contract", case.application, version=version)
    return DocumentToStore(case.person, await join_standard_terms(work, document), location)


async def sign_contract(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SignContract, issuer: DocumentIssuer
) -> str:
    at = command.resolve_action_time(work)
    contract, case = await _load_contract_and_case(work, acting, application)
    if command.party not in contract.terms.parties:
        raise NotAContractParty
    role, provider = SIGNER_ROLE_BY_CONTRACT_PARTY[command.party], case.registered.provider
    if command.party == APPLICANT_PARTY_CODE:  # an official may be the applicant, and the role selects the signing key
        work.actor = replace(work.actor, role=role, provider=None)
    else:
        acting.caller.require_service_provider_role(role, provider=provider)
        acting.set_actor_role(work, role, provider=provider)
        await require_grant_confirmed(work, case)
    represents = command.party == APPLICANT_PARTY_CODE and _is_acting_as_representative(work, acting, case)
    await _require_complete_before_first_signature(work, case, contract, issuer)
    require_no_open_hearing_on_decision(case, case.get_current_step(SIGN_CONTRACT_STEP).code, work.now)
    contract.sign_contract_as_party(command.party, acting.account, command.digest, at, represents=represents)
    is_new = bool(contract.pending_events)
    await _order_payment_if_just_signed(work, case, contract)
    _save_contract(work, contract, case, at)
    if is_new:
        await issuer.verify_and_record_signature(work, case, command.signature, contract.text)
    return str(application)


async def record_paper_signature(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    command: RecordPaperSignature,
    files: list[bytes],
    issuer: DocumentIssuer,
) -> str:
    at = command.resolve_action_time(work)
    contract, case = await _load_contract_and_case(work, acting, application)
    _attribute_events_to_chancellery(work, acting, case)
    await _require_complete_before_first_signature(work, case, contract, issuer)
    require_no_open_hearing_on_decision(case, case.get_current_step(SIGN_CONTRACT_STEP).code, work.now)
    files_by_digest = await check_and_hash_scans(files, "/scan")
    first, *more = files_by_digest
    contract.record_paper_signature(acting.account, first, command.digest, at, tuple(more))
    for file in files_by_digest.values() if contract.pending_events else ():
        work.add_document(case.person, file)
    await _order_payment_if_just_signed(work, case, contract)
    _save_contract(work, contract, case, at)
    return str(application)


async def replace_scan(work: UnitOfWork, acting: ActorContext, application: UUID, files: list[bytes]) -> str:
    """The earlier files stay stored, so that one clerk cannot destroy the evidence on which a grant was paid."""
    contract, case = await _load_contract_and_case(work, acting, application)
    acting.caller.require_service_provider_role(Role.CHANCELLERY, provider=case.registered.provider)
    acting.set_actor_role(work, Role.CHANCELLERY, provider=case.registered.provider)
    case.require_not_erased()
    files_by_digest = await check_and_hash_scans(files, "/scan")
    contract.replace_scan(tuple(files_by_digest), acting.account, work.now)
    if contract.pending_events:
        for file in files_by_digest.values():
            work.add_document(case.person, file)
    work.save_aggregate(contract)
    return str(application)


async def _order_payment_if_just_signed(work: UnitOfWork, case: Case, contract: GrantContract) -> None:
    """Fix the account of the first payment order, so that no later correction changes what a treasury has read."""
    if contract.pending_events and (order := contract.orders.get(1)):
        await require_grant_confirmed(work, case)
        provider, to = case.registered.provider, await load_latest_account(work, case)
        await work.load_person_keys([derive_provider_encryption_key_id(provider)])
        contract.order_payment(1, provider, f"{order.sum:.2f}", to, work.actor.account, order.at)


@router.command(
    "/decline",
    "Decline the contract, as the applicant or at the counter for one who filed on paper",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
    name="decline",
)
async def decline_contract(work: UnitOfWork, acting: ActorContext, application: UUID, command: DeclineContract) -> str:
    """Decline a contract, either as the applicant or as the chancellery for an applicant who filed on paper."""
    at = command.resolve_action_time(work)
    contract, case = await _load_contract_and_case(work, acting, application)
    reason = Personal(person=case.person, text=command.reason) if command.reason else None
    if acting.caller.has_role(Role.CHANCELLERY) and not can_act_for_applicant(case, acting.caller, work.now):
        _attribute_events_to_chancellery(work, acting, case)
        contract.record_contract_declined_in_person(reason, at)
    else:
        work.actor = replace(work.actor, role=Role.APPLICANT, provider=None)
        contract.decline_contract_as_applicant(
            acting.account, reason, at, represents=_is_acting_as_representative(work, acting, case)
        )
    _save_contract(work, contract, case, at)
    await release_money_if_no_longer_granted(work, case)
    return str(application)


@router.command("/closure", "Close the case of a contract unsigned after its term", roles=[Role.HEAD], name="close")
async def close_case(work: UnitOfWork, acting: ActorContext, application: UUID, command: CloseCase) -> str:
    """Close the case of a contract that is still unsigned after its deadline. Only the head may do this.

    Raises ContractContested if a complaint about the decision is open or has succeeded, because the complainant must
    keep the grant. Raises CorrectionBeingHeard during a hearing on a correction of the decision, because nobody can
    sign then.
    """
    contract, case = await _load_contract_and_case(work, acting, application)
    acting.caller.require_service_provider_role(Role.HEAD, provider=case.registered.provider)
    acting.set_actor_role(work, Role.HEAD, provider=case.registered.provider)
    contested = [c for c in list_complaints(case) if c.about == "decision" and (c.is_open or c.outcome == "cancelled")]
    if contested and not case.progress.ended:
        raise ContractContested(number=contested[0].number)
    step = case.get_current_step(SIGN_CONTRACT_STEP).code
    require_no_open_hearing_on_decision(case, step, work.now)
    require_time_from_delivery_over(find_invitation_to_sign(case), work.now)
    open_step = case.progress.get_open_step(step)
    deadline = case.calculate_deadline(open_step) if open_step else None
    reason = Personal(person=case.person, text=command.reason)
    contract.close_unsigned_contract(reason, deadline.at.astimezone(case.calendar.zone) if deadline else None, work.now)
    _save_contract(work, contract, case, work.now)
    await release_money_if_no_longer_granted(work, case)
    return str(application)


async def close_contract_if_decision_was_cancelled(work: UnitOfWork, case: Case) -> None:
    """Close the unsigned contract and end the case if a complaint has cancelled the case's decision.

    The intake service then registers a successor case, in which the application is decided again.
    """
    if (
        case.progress.ended
        or not case.is_this_service_responsible
        or not (decided := find_pending_decision_cancellation(case))
    ):
        return
    if contract := await work.find_aggregate(GrantContract, contract_stream_id(case.application)):
        reason = decided.reasons or Personal(person=case.person, text="")
        contract.close_for_successor(decided.complaint, reason, max(work.now, decided.happened_at))
        work.save_aggregate(contract)


async def _require_complete_before_first_signature(
    work: UnitOfWork, case: Case, contract: GrantContract, issuer: DocumentIssuer
) -> None:
    """Raise SignatoryNotNamed, or ContractHasBlanks if a party's details are missing.

    A contract that already has a signature is not checked, because its text can no longer change.
    """
    if contract.signatures or contract.end_state:
        return
    if lacks_signatory(case, contract.entered_requisites) and not issuer.specimens:
        raise SignatoryNotNamed
    await require_complete_party_details(work, case, contract.incomplete)


async def _load_contract_and_case(
    work: UnitOfWork, acting: ActorContext, application: UUID
) -> tuple[GrantContract, Case]:
    case = await load_case(work, application)
    require_case_within_login_scope(case, acting.caller)
    contract = await work.load_aggregate(GrantContract, contract_stream_id(application))
    acting.require_current_version(contract)
    return contract, case


def _is_acting_as_representative(work: UnitOfWork, acting: ActorContext, case: Case) -> bool:
    """Return whether the caller acts for the applicant under a power of attorney.

    If so, also mark the next events of the unit of work as written on the applicant's behalf. Raises
    PowerOfAttorneyExpired or RepresentativeMayNotSignContract.
    """
    applicant, representative = case.registered.applicant.account, get_representative(case)
    if acting.account == applicant or representative is None or representative.account != acting.account:
        return False
    require_can_act_for_applicant(case, acting.caller, work.now, signing=True)
    work.actor = replace(work.actor, on_behalf=applicant)
    return True


def _attribute_events_to_chancellery(work: UnitOfWork, acting: ActorContext, case: Case) -> None:
    """Record the caller as the actor of this command's events: a chancellery clerk who acts for the applicant.

    Raises CallerLacksRoleInGovernmentOffice.
    """
    provider, applicant = case.registered.provider, case.registered.applicant.account
    acting.caller.require_service_provider_role(Role.CHANCELLERY, provider=provider)
    acting.set_actor_role(work, Role.CHANCELLERY, provider=provider, on_behalf=applicant)


def _save_contract(work: UnitOfWork, contract: GrantContract, case: Case, at: datetime) -> None:
    """Save the contract's new events if the case is at the step of signing the contract.

    Raises StepNotOpenYet, CaseEnded or StepTimeBeforePrerequisite.
    """
    if contract.pending_events:
        case.require_open_step(case.get_current_step(SIGN_CONTRACT_STEP).code, None, at, work.now)
    work.save_aggregate(contract)
