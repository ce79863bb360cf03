"""The `Entitlement` aggregate: a granted benefit with its monthly payments, stops and repayments of overpaid money."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime, tzinfo
from decimal import Decimal
from uuid import UUID, uuid5

from eventsourcing.domain import event

from services.commission.benefits.entitlement.case_balance import ChainShare
from services.commission.benefits.entitlement.events import EntitlementEvents
from services.commission.benefits.entitlement.monthly_sums import (
    ZERO,
    MonthlySums,
    add,
    cap,
    deduct,
    group_by_month,
    take,
    total,
)
from services.commission.benefits.entitlement.refusals import (
    NoDebtToWriteOff,
    NoPaymentDue,
    NoPaymentMadeForMonth,
    NoRepaymentToCancel,
    NoReturnToCancel,
    PaymentCameBackFromAccount,
    ReturnNotContradicted,
    UnknownRepayment,
    WriteOffExceedsDebt,
)
from services.commission.benefits.entitlement.reservations import EntitlementReservations
from services.commission.benefits.entitlement.values import (
    BLANK_BENEFIT,
    BankReport,
    ChangeOfSums,
    PaymentDetailsChange,
    PaymentStop,
    RecipientListPersonEntry,
    Repayment,
    ReturnedAccount,
    SentPayment,
    StopEntry,
    WriteOff,
    make_entitlement_key,
)
from shared.case.disputes.stops import derive_stop_id
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.contracts.commission import Giving
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class Entitlement(EntitlementReservations, EntitlementEvents, Aggregate):
    """A benefit granted to an applicant or to a person on a list of recipients. It continues after the case has ended.

    Payments and repayments are numbered. If the benefit replaces that of a cancelled decision, only the difference
    is paid for each month. If the bank then returns a payment made under the cancelled decision, that sum becomes due
    here as well.
    """

    BenefitGranted = EntitlementEvents.BenefitGranted  # The library looks for the creating event only in this class.

    @staticmethod
    def create_id(application: UUID, share: RecipientListPersonEntry | None = None) -> str:
        return f"entitlement:{make_entitlement_key(application, share)}"

    @event(EntitlementEvents.BenefitGranted)
    def __init__(
        self,
        application: UUID,
        gives: Giving,
        at: datetime,
        budget: str | None = None,
        share: RecipientListPersonEntry | None = None,
        by_payment_year: bool = False,
    ) -> None:
        self.by_payment_year = by_payment_year
        self.application, self.gives, self.budget, self.share = application, gives, budget, share
        self.key, self.granted_sums = make_entitlement_key(application, share), get_granted_sum_by_month(gives)
        self.payment_details = share.payment_details if share else None
        self.details_changes: list[PaymentDetailsChange] = []
        self.has_returned_payment = self.is_recipient_told_of_hold = False
        self.returned_accounts: list[ReturnedAccount] = []
        self.months_paid_before_change: tuple[date, ...] = ()
        self.paid_at = share.paid_at if share else None
        self.sent_payments = [
            SentPayment(month, self.paid_at, self.payment_details, each)
            for month, each in self.granted_sums.items()
            if self.paid_at
        ]
        self.unreturned_payments = list(self.sent_payments)
        self.decided_sums = self.granted_sums
        self.earlier_reservations: dict[str, Decimal] = {}
        self.replaced_by: UUID | None = None
        self.was_handed_over = False
        self.are_successors_entries_pinned = False
        self.annulled = False
        self._start_empty_records()
        self._clear_adjustments()

    def _clear_adjustments(self) -> None:
        self.chain_share = ChainShare()
        self.credited_sums = {}
        self.unclaimed_sums = {}
        self.withheld_sums = {}
        self.withheld_by_budget = {}
        self.recovered_amount = ZERO
        self.repayments_with_surplus: list[Repayment] = []  # also those that were cancelled
        self.write_offs = {}
        self.write_off_count = 0
        self.forfeits = {}
        self.returned_by_budget = {}
        self.moved_repayments = {}
        self.charges_debts_to_later_budgets = False
        self.charges_debts_to_earlier_budgets = False
        self.last_settled_month = None
        self.changes_by_officials: list[ChangeOfSums] = []

    def _start_empty_records(self) -> None:
        self.payment_orders: dict[int, str] = {}
        self.payment_references: dict[int, str] = {}
        self.last_returned_sum = Decimal(0)
        self.return_times: dict[SentPayment, datetime] = {}
        self.stated_sending_days: dict[SentPayment, date | None] = {}
        self.returns_blocking_account: set[SentPayment] = set()
        self.payments_to_replaced_account: set[int] = set()
        self.payments_to_check: set[int] = set()  # those of them whose arrival no executor has confirmed
        self.skipped_payments: set[int] = set()
        self.contradicted_returns: dict[int, BankReport] = {}
        self.last_settled_contradiction: BankReport | None = None
        self.stops: list[PaymentStop] = []
        self.spared_payments: dict[PaymentStop, tuple[int, ...]] = {}
        self.stop_entries: dict[PaymentStop, StopEntry] = {}
        self.revocation_stop: PaymentStop | None = None
        self.undone_stops: dict[tuple[str, date], datetime] = {}
        self.quashed_stops: set[tuple[str, date]] = set()
        self.recorded_repayments: list[Repayment] = []
        self.last_repayment: Repayment | None = None  # the one that was last recorded or cancelled
        self.repayment_count = self.repayment_count_at_hand_over = 0

    # -- personal data

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner | None:
        return DataOwner(self.share.of.person) if self.share else get_applicant(str(self.application))

    def blank_sensitive_fields(self) -> None:
        """Clear the benefit, its payments and its stops in memory, for a recipient whose data was erased. No event is
        written.

        Earlier releases stored these values unencrypted, so deleting the recipient's key does not remove them.
        """
        self.gives, self.granted_sums, self.stops, self.recorded_repayments = BLANK_BENEFIT, {}, [], []
        self.sent_payments, self.unreturned_payments = [], []
        self.decided_sums = {}
        self.contradicted_returns = {}
        self.revocation_stop = None
        self._clear_adjustments()

    # -- rules

    def record_payment(
        self,
        sums: MonthlySums,
        refunds: MonthlySums,
        by: UUID,
        at: datetime,
        to: PaymentDetails | None = None,
        *,
        order: str | None = None,
        reference: Personal | None = None,
    ) -> None:
        """Record that `sums` were sent, including the `refunds`. Raises NoPaymentDue or PaymentCameBackFromAccount."""
        if not sums or deduct(sums, self.balance.due):
            raise NoPaymentDue
        if self.has_returned_payment:
            raise PaymentCameBackFromAccount
        self._record_benefit_paid(tuple(sums), by, at, to, order, reference, dict(sums), dict(refunds))

    def tell_recipient_of_hold(self, at: datetime) -> None:
        """Tell the recipient, once, that money cannot be sent without usable payment details."""
        if self.get_months_due_for_payment(date.max) and not self.is_recipient_told_of_hold:
            self._record_recipient_told_of_hold(at)

    def take_over(
        self,
        reserved: dict[str, Decimal],
        earlier: MonthlySums,
        at: datetime,
        forfeits: dict[UUID, Decimal] | None = None,
    ) -> None:
        """Replace the benefit of a cancelled decision: move its reserved money here, and count its payments as made."""
        self._record_earlier_benefit_taken_over(reserved, dict(forfeits) if forfeits else None)
        self._record_earlier_payments_counted(dict(earlier), at)

    def pin_successors_entries(self) -> None:
        """Call this before any change. Only a benefit that is charged by payment year splits its sums by its state."""
        if self.was_handed_over and self.by_payment_year and not self.are_successors_entries_pinned:
            self._record_successors_entries_pinned()

    def set_chain_share(self, share: ChainShare, at: datetime) -> None:
        if share.earlier != self.chain_share.earlier:
            self._record_earlier_payments_counted(dict(share.earlier), at)
        if share != self.chain_share:
            self._record_debt_share_set(
                dict(share.allowance),
                share.repaid_elsewhere,
                at,
                dict(share.forgiven_elsewhere),
                share.voluntary_elsewhere,
            )

    def charge_debts_to_paying_budgets(self, at: datetime) -> None:
        if self.budget and (self.sent_payments or self.earlier_reservations) and not self.uses_current_debt_rule:
            self._record_debts_charged_to_paying_budgets(at)

    def set_budget_share(self, reserved: dict[str, Decimal], returned: dict[str, Decimal], at: datetime) -> None:
        if (reserved, returned) != (self.earlier_reservations, self.returned_by_budget):
            if self.was_handed_over and not self.are_successors_entries_pinned:
                self._record_successors_entries_pinned()
            self._record_budget_share_set(reserved, returned, at)

    def recalculate(self, gives: Giving, by: UUID | None, at: datetime, *, is_undoing: bool = False) -> None:
        """Replace the payments. What a month lacks becomes due, and what it has got beyond its new sum is owed."""
        self._record_benefit_recalculated(gives, by, at, keeps_earlier_sums=True, is_undoing=is_undoing)

    def write_off_debt(self, amount: Decimal | None, reason: Personal, by: UUID, at: datetime) -> None:
        """Forgive the debt of the latest months, by default all of it. Raises NoDebtToWriteOff or WriteOffExceedsDebt."""
        if not (owed := self.balance.owed):
            raise NoDebtToWriteOff
        if amount and amount > total(owed):
            raise WriteOffExceedsDebt(owed=f"{total(owed):.2f}")
        self._record_debt_written_off(take(owed, amount or total(owed), latest_first=True), reason, by, at)

    def record_payment_returned_by_bank(
        self,
        month: date,
        reason: Personal,
        by: UUID,
        at: datetime,
        ordinal: int | None = None,
        report: BankReport | None = None,
        *,
        was_skipped: bool = False,
    ) -> None:
        """Record that the bank sent back a month's payment: the one with this sequence number, or else the latest.

        Raises NoPaymentMadeForMonth.
        """
        if (sent := self.find_payment_not_returned_by_bank(month, ordinal)) is None:
            raise NoPaymentMadeForMonth
        details_changed = month in self.months_paid_before_change and sent.to != self.payment_details
        self._record_payment_returned_by_bank(month, reason, by, at, details_changed, sent.ordinal, report, was_skipped)

    def cancel_return(self, ordinal: int, month: date | None, reason: Personal, by: UUID, at: datetime) -> None:
        """Cancel the mistaken return of a payment, or of one of its months. Raises NoReturnToCancel."""
        months = tuple(p.month for p in self.list_returned_parts_of_payment(ordinal) if month in (None, p.month))
        if not months:
            raise NoReturnToCancel
        self._record_return_cancelled(ordinal, months, reason, by, at)

    def confirm_return(self, ordinal: int, report: BankReport, by: UUID, at: datetime) -> None:
        """Let a recorded return stand. Raises ReturnNotContradicted if an executor confirms one that nobody doubts."""
        if not (report.order or ordinal in self.contradicted_returns):
            raise ReturnNotContradicted
        self._record_return_confirmed(ordinal, report, by, at)

    def stop_benefit(
        self,
        ground: str,
        arose: date,
        by: UUID,
        at: datetime,
        zone: tzinfo,
        *,
        claims_paid_sum: bool = False,
        counts_as_one_time: bool = False,
        keeps_month: bool = False,
        spares_paid: bool = False,
    ) -> None:
        """Record a stop of this benefit's chain, unless it is already recorded. The chain decides whether it applies."""
        if not self.find_payment_stop(ground, arose):
            spared = self.list_spared_payments(
                arose, zone, claims_paid_sum=claims_paid_sum, counts_as_one_time=counts_as_one_time
            )
            stop = PaymentStop(self.calculate_benefit_stop_date(arose, keeps_month=keeps_month), ground, arose)
            alike = [other for other in self.ordinary_stops if other.ground == ground and other.since == stop.since]
            stop_id = self.stop_entries[alike[0]].id if alike else self._make_stop_id()
            self._record_benefit_stopped(
                stop, by, at, spared, stop_id, claims_paid_sum, is_revocation=False, spares_paid=spares_paid
            )

    def stop_for_revocation(self, ground: str, arose: date, by: UUID, at: datetime) -> None:
        """Record the stop that carries out a revocation, and claims all that was paid. No other stop may have its day."""
        if self.revocation_stop is None:
            stop = PaymentStop(self.calculate_benefit_stop_date(arose), ground, arose)
            self._record_benefit_stopped(
                stop, by, at, (), self._make_stop_id(), claims_paid_sum=True, is_revocation=True, spares_paid=False
            )

    def restate_stop(self, stop: PaymentStop, spared: tuple[int, ...], at: datetime, *, keeps_month: bool) -> None:
        """Fit a report to the present benefit, after the earlier ones. Those of one ground and first day share an id."""
        restated = stop._replace(since=self.calculate_benefit_stop_date(stop.arose, keeps_month=keeps_month))
        earlier = [one for one in self.ordinary_stops if one.ground == stop.ground and one.arose < stop.arose]
        ids = {one.since: self.stop_entries[one].id for one in earlier}
        old_id = self.stop_entries[stop].id
        stop_id = ids.get(restated.since) or (self._make_stop_id() if old_id in ids.values() else old_id)
        if (restated, stop_id, spared) != (stop, old_id, self.spared_payments[stop]):
            self._record_stop_restated(restated, stop_id, spared, at)

    def _make_stop_id(self) -> UUID:
        return uuid5(self.key, f"stop-{self.version}")

    def resume_benefit(self, stop: PaymentStop, reason: Personal, by: UUID, at: datetime, *, quashed: bool) -> None:
        """Undo a stop. What the recipient has repaid because of it becomes due."""
        self._record_benefit_resumed(stop, reason, by, at, quashed)

    def record_repayment(
        self,
        amount: Decimal,
        by: UUID,
        at: datetime,
        on: date | None = None,
        reference: Personal | None = None,
        *,
        is_voluntary: bool = False,
        surplus: Decimal = ZERO,
    ) -> None:
        """Record money from the recipient, of which the chain has to pay `surplus` back."""
        if is_voluntary:
            self.forfeit(self.derive_forfeit_id(self.repayment_count + 1), amount, by, at)
        self._record_overpayment_repaid(f"{amount:.2f}", by, at, on, reference, is_voluntary, surplus or None)

    def undo_repayment(self, reason: Personal, by: UUID, at: datetime, ordinal: int | None = None) -> None:
        """Cancel the repayment with this number, or else the latest. Raises NoRepaymentToCancel or UnknownRepayment."""
        if (repayment := self.find_repayment(ordinal)) is None:
            raise UnknownRepayment if self.recorded_repayments else NoRepaymentToCancel
        self._record_repayment_cancelled(reason, by, at, repayment.ordinal)

    def find_repayment(self, ordinal: int | None) -> Repayment | None:
        return next((found for found in reversed(self.recorded_repayments) if ordinal in (None, found.ordinal)), None)

    # -- state

    @event(EntitlementEvents.GrantAnnulled)
    def annul_grant(self) -> None:
        self.granted_sums, self.annulled = {}, True
        self.earlier_reservations, self.moved_repayments = {}, {}
        self.chain_share = ChainShare()

    @event(EntitlementEvents.PaymentsBeforeTakeoverCounted)
    def count_payments_before_takeover(
        self, months: tuple[date, ...], by: UUID, at: datetime, part: Decimal | None = None
    ) -> None:
        self.sent_payments = [SentPayment(month, at, None, part or Decimal(self.gives.sum), 1) for month in months]
        self.unreturned_payments, self.paid_at = list(self.sent_payments), at

    @event(EntitlementEvents.TakeoverReversed)
    def reverse_takeover(self, at: datetime) -> None:
        self.granted_sums, self.annulled, self.sent_payments, self.unreturned_payments = {}, True, [], []

    @event(EntitlementEvents.EarlierBenefitTakenOver)
    def _record_earlier_benefit_taken_over(
        self, reserved: dict[str, Decimal], forfeits: dict[UUID, Decimal] | None
    ) -> None:
        self.forfeits = dict(forfeits or {})
        self.earlier_reservations = reserved

    @event(EntitlementEvents.EarlierPaymentsCounted)
    def _record_earlier_payments_counted(self, sums: dict[date, Decimal], at: datetime) -> None:
        self.chain_share = self.chain_share._replace(earlier=sums)

    @event(EntitlementEvents.ExcessCredited)
    def _replay_excess_credited(self, sums: dict[date, Decimal], at: datetime) -> None:
        self.credited_sums = sums
        self.chain_share = self.chain_share._replace(allowance=sums)

    @event(EntitlementEvents.DebtShareSet)
    def _record_debt_share_set(
        self,
        allowance: dict[date, Decimal],
        repaid_elsewhere: Decimal,
        at: datetime,
        forgiven_elsewhere: dict[date, Decimal] | None,
        voluntary_elsewhere: Decimal,
    ) -> None:
        self.chain_share = ChainShare(
            self.chain_share.earlier, allowance, repaid_elsewhere, forgiven_elsewhere or {}, voluntary_elsewhere
        )
        self.charges_debts_to_later_budgets = True

    @event(EntitlementEvents.BudgetShareSet)
    def _record_budget_share_set(
        self, reserved: dict[str, Decimal], returned: dict[str, Decimal], at: datetime
    ) -> None:
        self.earlier_reservations, self.returned_by_budget = reserved, returned
        self.charges_debts_to_earlier_budgets = True

    @event(EntitlementEvents.DebtsChargedToPayingBudgets)
    def _record_debts_charged_to_paying_budgets(self, at: datetime) -> None:
        self.charges_debts_to_later_budgets = self.charges_debts_to_earlier_budgets = True

    @event(EntitlementEvents.RepaymentsMoved)
    def move_repayments(self, sums: dict[str, Decimal], at: datetime) -> None:
        self.moved_repayments = sums

    @event(EntitlementEvents.DebtLeftUnclaimed)
    def leave_debt_unclaimed(self, sums: dict[date, Decimal], at: datetime) -> None:
        self.unclaimed_sums = add(self.unclaimed_sums, sums)

    @event(EntitlementEvents.DebtClaimed)
    def claim_debt(self, reason: Personal, by: UUID, at: datetime) -> None:
        self.unclaimed_sums = {}

    @event(EntitlementEvents.PaymentWithheld)
    def withhold_payment(self, sums: dict[date, Decimal], number: str, by: UUID, at: datetime) -> None:
        received = deduct(self.charged_sum_by_month, self.balance.gaps)
        for budget, amount in self.split_months_over_budgets(sums, received).items():
            self.withheld_by_budget[budget] = self.withheld_by_budget.get(budget, ZERO) + amount
        self.withheld_sums = add(self.withheld_sums, sums)

    @event(EntitlementEvents.DebtRecovered)
    def recover_debt(self, sum: Decimal, number: str, by: UUID, at: datetime) -> None:
        self.last_settled_month = max(self.balance.owed, default=None)
        self.recovered_amount += sum

    @event(EntitlementEvents.SumForfeited)
    def forfeit(self, forfeit: UUID, sum: Decimal, by: UUID, at: datetime) -> None:
        self.forfeits[forfeit] = sum
        self.charges_debts_to_later_budgets = True

    @event(EntitlementEvents.ForfeitLifted)
    def lift_forfeit(self, forfeit: UUID, by: UUID, at: datetime) -> None:
        self.forfeits.pop(forfeit, None)  # An erasure blanks the inherited ones.

    @event(EntitlementEvents.DebtWrittenOff)
    def _record_debt_written_off(self, sums: dict[date, Decimal], reason: Personal, by: UUID, at: datetime) -> None:
        balance = self.balance
        covers_refund = bool(cap(sums, deduct(balance.refunded, balance.settled)))
        self.write_off_count += 1
        self.write_offs[self.write_off_count] = WriteOff(self.write_off_count, sums, reason.text, at, covers_refund)

    @event(EntitlementEvents.WriteOffLapsed)
    def let_write_off_lapse(self, ordinal: int, sums: dict[date, Decimal], at: datetime) -> None:
        old = self.write_offs[ordinal]
        self.write_offs[ordinal] = old._replace(sums=deduct(old.sums, sums))
        if sums and sums == old.sums:  # After an erasure, both are empty.
            del self.write_offs[ordinal]

    @event(EntitlementEvents.WriteOffCancelled)
    def cancel_write_off(self, ordinal: int, reason: Personal, by: UUID, at: datetime) -> None:
        del self.write_offs[ordinal]

    @event(EntitlementEvents.BenefitHandedOver)
    def hand_over(self, successor: UUID, number: str, at: datetime) -> None:
        self.replaced_by = successor
        self.was_handed_over = True
        self.repayment_count_at_hand_over = self.repayment_count

    @event(EntitlementEvents.SuccessorsEntriesPinned)
    def _record_successors_entries_pinned(self) -> None:
        self.are_successors_entries_pinned = True

    @event(EntitlementEvents.BenefitReinstated)
    def reinstate(self, at: datetime) -> None:
        self.replaced_by = None
        self.credited_sums = {}
        self.chain_share = self.chain_share._replace(allowance={})

    @event(EntitlementEvents.BenefitGrantedAgain)
    def grant_benefit_again(self, gives: Giving, budget: str | None, by_payment_year: bool = False) -> None:
        self.by_payment_year = by_payment_year
        self.gives = gives
        self.budget = budget
        self.granted_sums = self.decided_sums = get_granted_sum_by_month(gives)
        self.annulled = False

    @event(EntitlementEvents.BenefitRecalculated)
    def _record_benefit_recalculated(
        self, gives: Giving, by: UUID | None, at: datetime, keeps_earlier_sums: bool, is_undoing: bool
    ) -> None:
        granted = get_granted_sum_by_month(gives)
        if by:
            self.changes_by_officials.append(ChangeOfSums(self.version, self.granted_sums, granted, is_undoing))
        self.gives = gives
        self.granted_sums = granted
        self.charges_debts_to_later_budgets = keeps_earlier_sums
        if not keeps_earlier_sums:
            self._replay_offset_of_earlier_release()

    def _replay_offset_of_earlier_release(self) -> None:
        """Lowering `decided_sums` makes the chain's balance keep the offset."""
        earlier, granted = self.chain_share.earlier, self.granted_sums
        moved = deduct(earlier, granted)
        counted = add(cap(earlier, granted), take(deduct(granted, earlier), total(moved)))
        self.chain_share = self.chain_share._replace(earlier=counted)
        self.decided_sums = cap(self.decided_sums, {**self.decided_sums, **{m: granted.get(m, ZERO) for m in moved}})

    @event(EntitlementEvents.BankAccountSet)
    def _replay_bank_account_set(self, account: Personal, by: UUID, at: datetime) -> None:
        self._apply_details_change(PaymentDetailsChange(payment=PaymentDetails(iban=account), by=by, happened_at=at))

    @event(EntitlementEvents.PaymentDetailsSet)
    def set_payment_details(self, change: PaymentDetailsChange) -> None:
        self._apply_details_change(change)

    def _apply_details_change(self, change: PaymentDetailsChange) -> None:
        self.payment_details, self.months_paid_before_change = change.payment, self.paid_months
        self.has_returned_payment = self.is_recipient_told_of_hold = False
        self.details_changes.append(change)
        replaced = {sent.ordinal for sent in self.unreturned_payments if sent.to not in (None, change.payment)}
        self.payments_to_check |= replaced - self.payments_to_replaced_account
        self.payments_to_replaced_account |= replaced
        self.returns_blocking_account.clear()
        self.returned_accounts = [old for old in self.returned_accounts if old.to not in (None, change.payment)]

    @event(EntitlementEvents.ArrivalConfirmed)
    def confirm_arrival(self, by: UUID, at: datetime) -> None:
        self.payments_to_check.clear()

    @event(EntitlementEvents.HeldForReturnedAccount)
    def hold_for_returned_account(self, at: datetime) -> None:
        self.has_returned_payment = True
        self.returned_accounts.append(ReturnedAccount(self.payment_details, at))

    @event(EntitlementEvents.SparedPaymentClaimed)
    def claim_spared_payment(self, ordinal: int) -> None:
        self.spared_payments = {
            stop: tuple(one for one in spared if one != ordinal) for stop, spared in self.spared_payments.items()
        }

    @event(EntitlementEvents.HoldLifted)
    def lift_hold(self, at: datetime) -> None:
        self.has_returned_payment = self.is_recipient_told_of_hold = False
        self.returned_accounts = [old for old in self.returned_accounts if old.to != self.payment_details]

    @event(EntitlementEvents.RecipientToldOfHold)
    def _record_recipient_told_of_hold(self, at: datetime) -> None:
        self.is_recipient_told_of_hold = True

    @event(EntitlementEvents.BenefitPaid)
    def _record_benefit_paid(
        self,
        months: tuple[date, ...],
        by: UUID,
        at: datetime,
        to: PaymentDetails | None,
        order: str | None,
        reference: Personal | None,
        sums: dict[date, Decimal] | None,
        refunds: dict[date, Decimal] | None,
    ) -> None:
        ordinal = self.sent_payments[-1].ordinal + 1 if self.sent_payments else 1
        if sums is None:  # What earlier releases sent. This formula must never change.
            sent = group_by_month((payment.month, payment.sum) for payment in self.unreturned_payments)
            sums = deduct(self.granted_sums, add(sent, self.chain_share.earlier))
        to = to or self.payment_details
        refunds = refunds or {}
        payments = [SentPayment(m, at, to, sums.get(m, ZERO), ordinal, refunds.get(m, ZERO)) for m in months]
        self.sent_payments += payments
        self.unreturned_payments += payments
        self.has_returned_payment = self.is_recipient_told_of_hold = False
        self.returns_blocking_account.clear()
        self.paid_at = at
        if order:
            self.payment_orders[ordinal] = order
        if reference and reference.text:
            self.payment_references[ordinal] = reference.text

    @event(EntitlementEvents.PaymentReturnedByBank)
    def _record_payment_returned_by_bank(
        self,
        month: date,
        reason: Personal,
        by: UUID,
        at: datetime,
        details_changed: bool,
        ordinal: int | None,
        report: BankReport | None,
        was_skipped: bool,
    ) -> None:
        blocks_account = not (details_changed or was_skipped)
        self.has_returned_payment |= blocks_account
        sent = self.find_payment_not_returned_by_bank(month, ordinal)  # None after an erasure
        sent_to, self.last_returned_sum = (sent.to, sent.sum) if sent else (None, Decimal(0))
        if blocks_account or (sent_to and details_changed):
            self.returned_accounts.append(ReturnedAccount(sent_to, at))
        self.months_paid_before_change = tuple(paid for paid in self.months_paid_before_change if paid != month)
        self.unreturned_payments = [payment for payment in self.unreturned_payments if payment is not sent]
        if sent:
            self.return_times[sent] = at
            self.stated_sending_days[sent] = report.sent_on if report else None
            if was_skipped:
                self.skipped_payments.add(sent.ordinal)
            if blocks_account:
                self.returns_blocking_account.add(sent)

    @event(EntitlementEvents.ReturnContradicted)
    def contradict_return(self, ordinal: int, report: BankReport, by: UUID, at: datetime) -> None:
        self.contradicted_returns[ordinal] = report

    @event(EntitlementEvents.ReturnConfirmed)
    def _record_return_confirmed(self, ordinal: int, report: BankReport, by: UUID, at: datetime) -> None:
        self.contradicted_returns.pop(ordinal, None)

    @event(EntitlementEvents.ReturnCancelled)
    def _record_return_cancelled(
        self, ordinal: int, months: tuple[date, ...], reason: Personal, by: UUID, at: datetime
    ) -> None:
        restored = [part for part in self.list_returned_parts_of_payment(ordinal) if part.month in months]
        for part in restored:
            if (account := ReturnedAccount(part.to, self.return_times.pop(part))) in self.returned_accounts:
                self.returned_accounts.remove(account)
            if self.details_changes and part.at <= self.details_changes[-1].happened_at:
                self.months_paid_before_change += (part.month,)
        self.returns_blocking_account.difference_update(restored)
        self.unreturned_payments = [p for p in self.sent_payments if p in restored or p in self.unreturned_payments]
        self.last_settled_contradiction = self.contradicted_returns.pop(ordinal, None)

    @event(EntitlementEvents.BenefitStopped)
    def _record_benefit_stopped(
        self,
        stop: PaymentStop,
        by: UUID,
        at: datetime,
        spared: tuple[int, ...],
        stop_id: UUID | None,
        claims_paid_sum: bool,
        is_revocation: bool,
        spares_paid: bool,
    ) -> None:
        self.stops.append(stop)
        if is_revocation:
            self.revocation_stop = stop
        self.spared_payments[stop] = spared
        stop_id = stop_id or derive_stop_id(stop.ground, stop.since)
        self.stop_entries[stop] = StopEntry(stop_id, by, at, claims_paid_sum, self.replaced_by is not None, spares_paid)

    @event(EntitlementEvents.StopRestated)
    def _record_stop_restated(
        self, stop: PaymentStop, stop_id: UUID | None, spared: tuple[int, ...], at: datetime
    ) -> None:
        if old := self.find_payment_stop(stop.ground, stop.arose):  # An erasure may have blanked only one of them.
            self.stops[self.stops.index(old)] = stop
            self.stop_entries[stop] = self.stop_entries[old]._replace(id=stop_id or self.stop_entries[old].id)
            self.spared_payments[stop] = spared

    @event(EntitlementEvents.BenefitResumed)
    def _record_benefit_resumed(
        self, stop: PaymentStop, reason: Personal, by: UUID, at: datetime, quashed: bool
    ) -> None:
        self.stops = [other for other in self.stops if other != stop]
        self.undone_stops[stop.ground, stop.arose] = at
        if stop == self.revocation_stop:
            self.revocation_stop = None
        if quashed:
            self.quashed_stops.add((stop.ground, stop.arose))

    @event(EntitlementEvents.OverpaymentRepaid)
    def _record_overpayment_repaid(
        self,
        sum: str,
        by: UUID,
        at: datetime,
        on: date | None,
        reference: Personal | None,
        settles_earliest_months: bool,
        surplus: Decimal | None,
    ) -> None:
        self.last_settled_month = max(self.balance.owed, default=None)
        self.repayment_count += 1
        text = reference.text if reference else None
        self.last_repayment = Repayment(
            self.repayment_count, Decimal(sum), on, text, at, settles_earliest_months, surplus, by
        )
        self.recorded_repayments.append(self.last_repayment)
        if surplus:
            self.repayments_with_surplus.append(self.last_repayment)

    @event(EntitlementEvents.RepaymentCancelled)
    def _record_repayment_cancelled(self, reason: Personal, by: UUID, at: datetime, ordinal: int | None) -> None:
        self.last_repayment = self.find_repayment(ordinal)
        self.recorded_repayments = [other for other in self.recorded_repayments if other != self.last_repayment]
