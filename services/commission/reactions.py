"""The commission service's handlers (reactions) for incoming integration events."""

from services.commission.benefits.entitlement.corrections import when_payment_details_are_corrected_then_change_them
from services.commission.benefits.entitlement.handlers import revoke_benefit
from services.commission.benefits.entitlement.indexation import (
    when_benefit_is_indexed_then_index_next,
    when_figure_is_entered_then_index_benefits,
)
from services.commission.benefits.entitlement.spending import when_spending_is_taken_over_then_count_it
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.benefits.recipient_list.granting import (
    when_recipient_batch_is_granted_then_grant_next,
    when_recipient_list_is_approved_then_grant_first_batch,
)
from services.commission.benefits.recipient_list.recalculation import (
    when_paid_list_is_recalculated_then_update_next_batch,
)
from services.commission.benefits.recipient_list.unbanked import when_list_is_paid_then_hold_next_batch
from services.commission.benefits.stop.cancelled_stops import when_stop_is_cancelled_then_resume_benefit
from services.commission.chain_updates import (
    when_case_changes_then_update_its_chain,
    when_payment_changes_then_update_later_obligations,
)
from services.commission.contract.handlers import close_contract_if_decision_was_cancelled
from services.commission.decisions.review.raises import when_benefit_is_raised_then_raise_next
from services.commission.payments.contract.account import (
    when_account_changes_then_update_contract_money,
    when_payment_details_are_corrected_then_change_contract_account,
)
from services.commission.payments.demand.reactions import (
    when_demand_is_cancelled_then_lift_it,
    when_repayment_is_demanded_then_apply_it,
)
from services.commission.revocations import (
    when_grant_is_revoked_then_stop_paying,
    when_revocation_is_quashed_then_restore_grant,
)
from services.commission.sitting.withdrawal import take_case_off_agenda
from services.commission.takeover import reverse_taken_over_grant, take_over_grant
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.erasure import when_a_person_is_erased_then_remove_their_documents
from shared.case.loading import load_case
from shared.case.takeover import has_taken_over_grant
from shared.case.withdrawal import answer_withdrawal_requests, get_events_that_trigger_withdrawal_check
from shared.contracts.commission import (
    ApplicationDetermined,
    ContractSigned,
    GrantStopped,
    PaymentMade,
    PaymentSentBack,
)
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.demands import DemandApplied, DemandWithdrawn, RepaymentDemanded
from shared.contracts.intake import ApplicantErased, FigureSet
from shared.contracts.money import GrantResumed, PaymentReturnCancelled, PaymentWithheld, StandingChanged
from shared.contracts.obligations import ObligationsInherited
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetailsChanged
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.people import ListPaid, ListRecalculated, PeopleGranted, PeopleHeld, PeopleRecalculated
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.revocations import GrantRevoked
from shared.contracts.successors import RevocationEffectChanged
from shared.contracts.takeover import SpendingTakenOver
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_case_changes_then_answer_withdrawal_request(work: UnitOfWork, row: EventRow) -> None:
    """React to a change in a case: answer pending requests to withdraw it, and clean up if its grant no longer applies.

    If a complaint has cancelled the decision, close the unsigned contract. If the case has ended without a grant, in
    this service or another, release its sum in the budgets.
    """
    case = await load_case(work, row.subject or "")
    await take_over_grant(work, case)
    await answer_withdrawal_requests(work, case, _undo_work_on_withdrawn_case)
    await close_contract_if_decision_was_cancelled(work, case)
    if case.progress.ended:
        await release_money_if_no_longer_granted(work, case)


async def when_complaint_is_decided_then_carry_it_out(work: UnitOfWork, row: EventRow) -> None:
    await when_stop_is_cancelled_then_resume_benefit(work, row)
    await when_revocation_is_quashed_then_restore_grant(work, row)
    await when_demand_is_cancelled_then_lift_it(work, row)
    await close_contract_if_decision_was_cancelled(work, await load_case(work, row.subject or ""))


async def _undo_work_on_withdrawn_case(work: UnitOfWork, case: Case) -> None:
    """Take a withdrawn case off its sitting's agenda. If the case was annulled after a grant, revoke that benefit too."""
    await take_case_off_agenda(work, case)
    determined = case.get_latest_event(ApplicationDetermined)
    if has_taken_over_grant(case):
        await reverse_taken_over_grant(work, case)
    elif determined and determined.gives and case.procedure.gives and is_annulment_pending_or_done(case):
        await revoke_benefit(work, case)


def _combine(*reactions: Reaction) -> Reaction:
    """Return a reaction about a case that runs these in order, and then updates the other cases of its application."""

    async def react(work: UnitOfWork, row: EventRow) -> None:
        for reaction in (*reactions, when_case_changes_then_update_its_chain):
            await reaction(work, row)

    return react


REACTIONS_BY_EVENT_NAME: dict[str, Reaction] = {
    **dict.fromkeys(
        get_events_that_trigger_withdrawal_check("commission"),
        _combine(when_case_changes_then_answer_withdrawal_request),
    ),
    **dict.fromkeys(
        (e.name() for e in (GrantStopped, GrantResumed, StandingChanged, ContractSigned, ContractBalanceChanged)),
        when_case_changes_then_update_its_chain,
    ),
    **dict.fromkeys(
        (
            e.name()
            for e in (PaymentMade, PaymentWithheld, PaymentSentBack, PaymentReturnCancelled, ObligationsInherited)
        ),
        when_payment_changes_then_update_later_obligations,
    ),
    ApplicationDetermined.name(): _combine(when_recipient_list_is_approved_then_grant_first_batch),
    ApplicantDetailsGiven.name(): _combine(
        when_payment_details_are_corrected_then_change_them,
        when_payment_details_are_corrected_then_change_contract_account,
    ),
    PaymentDetailsChanged.name(): _combine(when_account_changes_then_update_contract_money),
    GrantRevoked.name(): _combine(when_grant_is_revoked_then_stop_paying),
    RepaymentDemanded.name(): _combine(when_repayment_is_demanded_then_apply_it),
    DemandWithdrawn.name(): _combine(when_demand_is_cancelled_then_lift_it),
    **dict.fromkeys((DemandApplied.name(), RevocationEffectChanged.name()), when_case_changes_then_update_its_chain),
    ComplaintDecided.name(): _combine(when_complaint_is_decided_then_carry_it_out),
    FigureSet.name(): when_figure_is_entered_then_index_benefits,
    BenefitRecalculated.name(): _combine(
        when_benefit_is_indexed_then_index_next, when_benefit_is_raised_then_raise_next
    ),
    SpendingTakenOver.name(): when_spending_is_taken_over_then_count_it,
    PeopleGranted.name(): when_recipient_batch_is_granted_then_grant_next,
    **dict.fromkeys((ListPaid.name(), PeopleHeld.name()), when_list_is_paid_then_hold_next_batch),
    **dict.fromkeys(
        (ListRecalculated.name(), PeopleRecalculated.name()), when_paid_list_is_recalculated_then_update_next_batch
    ),
    ApplicantErased.name(): when_a_person_is_erased_then_remove_their_documents,
}
