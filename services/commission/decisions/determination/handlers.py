"""Command handlers with which an official grants or refuses an application, alone or on the advice of a commission.

The procedure names the role that does this step.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.commission.benefits.entitlement.calculation import (
    calculate_benefit_as_voted,
    require_unit_of_benefit,
    validate_benefit_proposal,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import claim_coverage
from services.commission.benefits.entitlement.grant_coverage import load_coverage_in_force
from services.commission.benefits.entitlement.handlers import grant_benefit, revoke_benefit
from services.commission.benefits.entitlement.indexation_queue import load_indexation_queue, queue_for_indexation
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    BenefitAmountFixedByLaw,
    CommissionFoundNoNeedForAssistance,
    GoodsInsteadOfMoneyNotAllowed,
    SuccessorBenefitAlreadyGranted,
    UnknownBenefit,
)
from services.commission.benefits.entitlement.renewal import RenewableNonCashBenefit, find_renewable_non_cash_benefits
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from services.commission.benefits.entitlement.updates import notify_recipient_if_payment_is_on_hold
from services.commission.benefits.grant_budget.budget import (
    record_grants_in_budgets,
    release_money_if_no_longer_granted,
)
from services.commission.benefits.recipient_list.granting import grant_benefit_to_recipient_list
from services.commission.contract.access import should_case_get_contract
from services.commission.contract.handlers import draft_contracts_if_granted
from services.commission.decisions.determination.commands import (
    GrantApplication,
    RefuseApplication,
    ReplaceDecisionWithGrant,
    ReplaceDecisionWithRefusal,
)
from services.commission.decisions.determination.corrections import (
    copy_case_without_official_decisions,
    get_correctable_official_decision,
    list_official_decisions,
)
from services.commission.decisions.determination.departure import (
    accept_grant_or_departure,
    queue_departure,
    require_head_if_departing,
    require_lower_sum_heard,
    withdraw_departure,
)
from services.commission.decisions.determination.domain import OfficialDecision
from services.commission.decisions.determination.refusals import (
    BenefitAmountChanged,
    BenefitToRenewNotSpecified,
    SumDiffersFromVote,
)
from services.commission.duties import require_not_barred_from_deciding_case
from services.commission.sitting.access import load_sitting
from shared.case.case import Case
from shared.case.disputes.hearing_guard import require_applicant_heard
from shared.case.disputes.refusal_grounds import require_applicable_refusal_ground
from shared.case.eligibility import accept_ground_or_departure, calculate_for_refusal
from shared.case.loading import load_case
from shared.case.money.carry_out import should_escalate_late_payment
from shared.case.money.held_grant import can_be_refused, forbid_refusal_if_granted_before_complaint
from shared.case.people.imported_household import require_income_of_whole_family
from shared.case.people.officials import load_official_name
from shared.case.takeover import was_step_passed_before_takeover
from shared.contracts.calculation import Calculation
from shared.contracts.commission import ApplicationDecided, Giving, Proposed
from shared.contracts.personal import Personal
from shared.documents.calculations import add_calculation, add_calculation_to_refusal
from shared.documents.decisions import build_grant_decision_document, build_refusal_document
from shared.documents.hearing import add_objection_answers_to_refusal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitRules
from shared.web.commands import ActorContext

OFFICIAL_DECISION_STEP_KIND = "determine"
NOT_A_RENEWAL_CHOICE = "separate"
"""The value of the `renews` field that grants a new non-cash benefit instead of renewing an earlier one."""
DecisionCorrectionCommand = ReplaceDecisionWithGrant | ReplaceDecisionWithRefusal


async def grant_application(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: GrantApplication, issuer: DocumentIssuer
) -> str:
    """Grant an application and store the signed decision.

    Raises CommissionFoundNoNeedForAssistance, GoodsInsteadOfMoneyNotAllowed, BenefitToRenewNotSpecified,
    GroundApplies, AnswersMissing, or an error from granting the benefit.
    """
    at, case, official = await _begin_official_decision(work, acting, application, command)
    indexation = await load_indexation_queue(work, case.edition.act.code) if case.procedure.is_calculated else None
    late_payment_escalates = should_escalate_late_payment(case, at)
    proposal = _choose_benefit_to_grant(case, case.procedure.gives, command) if case.procedure.gives else None
    with _adapt_advice_to_successor(case):
        calculation, departure = await accept_grant_or_departure(work, case, command, proposal, at)
        gives = await _grant_benefit(work, case, command, proposal, calculation, at)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND).code
    answers = require_lower_sum_heard(case, step, command, calculation, at)
    await _require_sum_as_expected(work, case, command, gives)
    if departure:
        await queue_departure(work, acting, case, gives)
    document = build_grant_decision_document(
        case, command.reasons, gives, command.in_kind, calculation, official, at, issuer.specimens
    )
    document = add_objection_answers_to_refusal(document, case, answers)
    document = add_calculation(document, case.procedure, calculation, departure)
    fields = await _store_signed_decision_document(work, case, command, document, issuer)
    fields |= {
        "gives": gives,
        "in_kind": _as_personal_data(case, command.in_kind),
        "late_payment_escalates": late_payment_escalates,
    }
    fields |= {"answers": answers, "calculation": calculation, "departure": departure}
    work.save_aggregate(OfficialDecision(application, "granted", None, by=acting.account, at=at, **fields))
    if gives and not case.procedure.people:
        entitlement = await work.load_aggregate(Entitlement, Entitlement.create_id(application))
        await notify_recipient_if_payment_is_on_hold(work, case, entitlement)
    if indexation and gives and calculation and not command.departure_sum:
        queue_for_indexation(work, indexation, case, gives, calculation)
    await record_grants_in_budgets(work, [case])
    await _draft_contract(work, issuer, case, at)
    return case.subject


@contextmanager
def _adapt_advice_to_successor(case: Case) -> Iterator[None]:
    """The usual error about a benefit that was already granted advises a refusal."""
    try:
        yield
    except BenefitAlreadyGrantedThisYear as error:
        if can_be_refused(case):
            raise
        number, what = error.params["number"], error.params["what"]
        raise SuccessorBenefitAlreadyGranted(number=number, what=what, paragraph=error.paragraph) from None


async def _require_sum_as_expected(
    work: UnitOfWork, case: Case, command: GrantApplication, gives: Giving | None
) -> None:
    """Raise SumDiffersFromVote, or BenefitAmountChanged if the total differs from the one shown to the official.

    The official was shown today's total, so a command that states its own time (`at`) can rightly have another. A
    sum that the official states is meant to differ from the vote.
    """
    total = gives.total if gives else case.standing_vote and case.standing_vote.sum
    if total and command.at is None and command.total not in (None, Decimal(total)):
        raise BenefitAmountChanged(total=total)
    if gives and not (command.difference_confirmed or command.departure_sum):
        voted = await calculate_benefit_as_voted(work, case, gives)
        if voted and voted.total != gives.total:
            raise SumDiffersFromVote(voted=voted.total, total=gives.total)


async def _draft_contract(work: UnitOfWork, issuer: DocumentIssuer, case: Case, at: datetime) -> None:
    """Draft the case's contract after the official's decision to grant, if the procedure has a contract."""
    if should_case_get_contract(case) and (decided := case.get_latest_event(ApplicationDecided)):
        protocol = (await load_sitting(work, decided.sitting)).drafted_protocol
        if protocol.is_final:  # otherwise its approval drafts the contract
            await draft_contracts_if_granted(work, issuer, [case], protocol.number, protocol.digest, at)


async def refuse_application(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: RefuseApplication, issuer: DocumentIssuer
) -> str:
    """Refuse an application and store the signed refusal. Raises UnknownRefusalGround."""
    at, case, official = await _begin_official_decision(work, acting, application, command)
    forbid_refusal_if_granted_before_complaint(case)
    require_applicable_refusal_ground(case, command.ground, at)
    departure = await accept_ground_or_departure(work, case, command.ground, at, command.departure)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    answers = require_applicant_heard(case, step.code, command.ground, at, command.answers)
    calculation = await calculate_for_refusal(work, case, at)
    document = build_refusal_document(
        case, OFFICIAL_DECISION_STEP_KIND, command.ground, command.reasons, official, at, issuer.specimens
    )
    document = add_objection_answers_to_refusal(document, case, answers)
    document = add_calculation_to_refusal(document, case.procedure, command.ground, calculation, departure)
    common_fields = await _store_signed_decision_document(work, case, command, document, issuer)
    work.save_aggregate(
        OfficialDecision(
            application,
            "refused",
            command.ground,
            by=acting.account,
            at=at,
            answers=answers,
            calculation=calculation,
            departure=departure,
            **common_fields,
        )
    )
    await release_money_if_no_longer_granted(work, case)
    return case.subject


async def _begin_official_decision(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: GrantApplication | RefuseApplication
) -> tuple[datetime, Case, str | None]:
    """Check that the caller may decide the application now. Return the decision's time, the case and the official's
    name.

    A correction first revokes the benefit that was granted. Raises StepAlreadyCompleted, StepNotOpenYet, CaseEnded,
    CallerLacksRoleInGovernmentOffice, CaseAssignedToAnotherExecutor, NoDecisionToCorrect or DecisionNoLongerCorrectable.
    """
    at, case = command.resolve_action_time(work), await load_case(work, application)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    require_head_if_departing(acting, case, step, command.departure)
    mistaken = get_correctable_official_decision(case, step) if isinstance(command, DecisionCorrectionCommand) else None
    (copy_case_without_official_decisions(case) if mistaken else case).require_open_step(
        step.code, acting.caller, at, work.now
    )
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    require_income_of_whole_family(case)
    if mistaken:
        case.require_step_time_not_too_early(mistaken.happened_at, at, case.get_step_action(step.code))
        await withdraw_departure(work, acting, case)
        if mistaken.gives and case.procedure.gives:
            before = await load_coverage_in_force(work, case)
            await revoke_benefit(work, case)
            if restored := await find_earlier_entitlement(work, case):
                await claim_coverage(work, *restored, before)
    return at, case, await load_official_name(work, acting.account)


async def _store_signed_decision_document(
    work: UnitOfWork,
    case: Case,
    command: GrantApplication | RefuseApplication,
    document: PdfDocument,
    issuer: DocumentIssuer,
) -> dict[str, Any]:
    """Store an official's signed grant or refusal, and return the `OfficialDecision` arguments that both have in common."""
    version_number = len(list_official_decisions(case)) + 1
    location = build_document_location("determination", case.application, version=version_number)
    stored = await issuer.store_and_sign_document(work, case, document, location, command.signature)
    correction = _as_personal_data(case, command.correction) if isinstance(command, DecisionCorrectionCommand) else None
    return {
        "reasons": _as_personal_data(case, command.reasons),
        "code": stored.code,
        "drawing": version_number,
        "correction": correction,
        "explains_complaint": await issuer.explains_complaint(work, document),
    }


async def _grant_benefit(
    work: UnitOfWork,
    case: Case,
    command: GrantApplication,
    benefit: Proposed | None,
    advice: Calculation | None,
    at: datetime,
) -> Giving | None:
    gives = case.procedure.gives
    if command.in_kind and not (gives and benefit and gives.in_kind and not gives.get_benefit(benefit.what).valid):
        raise GoodsInsteadOfMoneyNotAllowed
    if gives is None or benefit is None:
        return None
    if case.procedure.people:
        return await grant_benefit_to_recipient_list(work, case, gives, benefit)
    renewed = await _find_non_cash_benefit_to_renew(work, case, benefit, command.renews)
    return await grant_benefit(work, case, gives, benefit, at, renewed, command.departure_sum, advice)


async def _find_non_cash_benefit_to_renew(
    work: UnitOfWork, case: Case, benefit: Proposed, number: str | None
) -> RenewableNonCashBenefit | None:
    """Return the applicant's earlier non-cash benefit (right) that this grant renews, if any.

    Raises BenefitToRenewNotSpecified if the command does not identify it.
    """
    rights = {
        right.number: right
        for right in await find_renewable_non_cash_benefits(work, case)
        if right.benefit_code == benefit.what
    }
    if (rights or number) and number not in (*rights, NOT_A_RENEWAL_CHOICE):
        raise BenefitToRenewNotSpecified(numbers=list(rights))
    return rights.get(number or NOT_A_RENEWAL_CHOICE)


def _choose_benefit_to_grant(case: Case, gives: BenefitRules, command: GrantApplication) -> Proposed:
    """Return the benefit to grant: the official's choice, the commission's proposal, or the one named for a list of people.

    A list of recipients or a commission's conclusion may already fix it. Otherwise the official's choice applies.
    Raises CommissionFoundNoNeedForAssistance, UnknownBenefit, BenefitAmountFixedByLaw, or an error from validating the choice.
    """
    if is_benefit_chosen_by_official(case):
        return validate_benefit_proposal(gives, command.what, command.count)
    benefit = (
        validate_benefit_proposal(gives, case.registered.what, None)
        if case.procedure.people
        else get_benefit_proposed_by_commission(case)
    )
    if benefit is None:
        raise CommissionFoundNoNeedForAssistance
    if command.what not in (None, benefit.what):
        raise UnknownBenefit
    require_unit_of_benefit(gives.get_benefit(benefit.what), command.count)
    if command.count not in (None, Decimal(benefit.count)):
        raise BenefitAmountFixedByLaw(count=benefit.count)
    return benefit


def is_benefit_chosen_by_official(case: Case) -> bool:
    """The official also enters the benefit if the commission concluded on paper, before the case was taken over."""
    return not case.procedure.people and (not case.procedure.body or was_step_passed_before_takeover(case, "decide"))


def get_benefit_proposed_by_commission(case: Case) -> Proposed | None:
    """Return the benefit that the commission recommended, or None if it concluded that the applicant needs no
    assistance.
    """
    vote = case.standing_vote
    return vote.gives if vote else None


def _as_personal_data(case: Case, text: str | None) -> Personal | None:
    return Personal(person=case.person, text=text) if text else None
