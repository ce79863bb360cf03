"""Errors for commands that grant, pay or stop a benefit, or set a budget."""

from shared.refusal import Refused


class UnknownBenefit(Refused, code="unknown-help"):
    """The benefit cannot be proposed or granted, because the procedure does not offer it."""

    status = 422
    field = "/what"


class BenefitAmountMissing(Refused, code="amount-missing"):
    """The benefit cannot be proposed or granted without an amount, because the legal act sets only its maximum."""

    status = 422
    field = "/count"
    param_names = ("most",)


class BenefitAmountAboveMaximum(Refused, code="more-than-allowed"):
    """The benefit cannot be proposed or granted in this amount, because it exceeds the maximum that the legal act allows."""

    status = 422
    field = "/count"
    param_names = ("most",)


class BenefitAmountFixedByLaw(Refused, code="amount-printed"):
    """The act fixes the amount of this benefit, so no other amount can be granted."""

    status = 422
    field = "/count"
    param_names = ("count",)


class AnswersMissing(Refused):
    """The application `number` cannot be granted, because its calculation needs the answers to `fields`."""

    param_names = ("fields", "number")
    is_temporary = True


class GroundApplies(Refused):
    """The application `number` cannot be granted, because the answers make these `grounds` of refusal hold."""

    is_temporary = True
    param_names = ("grounds", "number")


class BenefitDoesNotApply(Refused):
    """The benefit `what` cannot be proposed or granted, because the answers make its condition false."""

    param_names = ("what",)


class NothingToPay(Refused):
    """The benefit cannot be granted, because the act's formula gives no payment above zero."""


class ValueAlreadyPaidFor(Refused):
    """The application `number` was already granted this benefit for the animal, child or other subject in `answer`."""

    param_names = ("number", "answer")


class NoBenefitProposed(Refused, code="nothing-proposed"):
    """The commission cannot vote on the application until a benefit and its amount have been proposed."""


class BenefitProposalAlreadyVotedOn(Refused, code="proposed-before"):
    """The proposed benefit cannot be changed because members of the commission have already voted on it."""


class CommissionFoundNoNeedForAssistance(Refused, code="found-unneeded"):
    """The commission concluded that the applicant needs no assistance, so the application can only be refused."""


class BenefitAlreadyGrantedThisYear(Refused, code="given-already"):
    """The benefit cannot be granted, because a beneficiary already has it for that period, in the application `number`."""

    param_names = ("number", "what")


class SuccessorBenefitAlreadyGranted(BenefitAlreadyGrantedThisYear, code="given-already"):
    """The benefit was already granted in the application `number`, and this successor of a grant cannot be refused."""

    @classmethod
    def text_key(cls) -> str:
        return "successor-benefit-already-granted"


class MonthsAlreadyCoveredByLaterGrant(Refused, code="months-given-anew"):
    """Payments cannot be resumed: the stopped months have since been granted again, by the later application
    `number`.
    """

    param_names = ("number",)


class GoodsInsteadOfMoneyNotAllowed(Refused, code="not-in-kind"):
    """The act does not allow goods instead of money for this benefit."""

    status = 422
    field = "/in_kind"


class NoBudgetForYear(Refused, code="no-budget"):
    """Money cannot be granted, because the service provider has not set its budget for the year yet."""

    param_names = ("year",)
    is_temporary = True


class InsufficientBudget(Refused, code="budget-spent"):
    """The sum cannot be reserved, because too little remains in the provider's yearly budget. `left` is in tenge."""

    param_names = ("year", "left", "needed")
    is_temporary = True


class BudgetBelowReservedAmount(Refused, code="less-than-reserved"):
    """A budget cannot be set below the amount already granted from it."""

    status = 422
    field = "/amount"
    param_names = ("reserved",)


class NoPaymentDue(Refused, code="nothing-due"):
    """No payment can be recorded, because everything due has been paid or the benefit was stopped."""


class ApplicantNotNotifiedYet(Refused, code="not-told-yet"):
    """No money of a benefit moves until this service has learnt that the applicant was notified of the decision."""

    default_retry_after = 1


class ReturnAlreadyRecorded(Refused):
    """The bank's return of the payment sent on the day `sent` is already recorded, so it cannot be recorded again."""

    param_names = ("sent",)


class ReturnedPaymentUnclear(Refused):
    """The return could mean several payments. Add `sent_on`, or `payment` if that day could mean several too."""

    status = 422
    field = "/sent_on"


class NoReturnToCancel(Refused):
    """No return is recorded for this payment and month."""

    status = 422
    field = "/payment"


class ReturnNotContradicted(Refused):
    """The return needs no confirmation, because the treasury does not report this payment as paid."""

    status = 422
    field = "/payment"


class PaymentAwaitsCheckOfReturn(Refused):
    """The benefit cannot be paid until the return in the case `number`, which the treasury contradicts, is settled."""

    param_names = ("number",)
    is_temporary = True


class RepaymentAlreadyRecorded(Refused):
    """The recipient has a repayment with the same sum, day and reference. For a surplus, the day may differ."""

    status = 422
    field = "/reference"


class BankDateInFuture(Refused):
    """The day on which the money came cannot be in the future."""

    status = 422
    field = "/on"


class BankDateBeforePayment(Refused):
    """The money cannot have come back before it was sent, on the day `earliest`."""

    status = 422
    field = "/on"
    param_names = ("earliest",)


class SendingDateTooLate(Refused):
    """The payment cannot have been sent after `latest`, which is today or the day on which it came back."""

    status = 422
    field = "/sent_on"
    param_names = ("latest",)


class SendingDateOfOtherPayment(Refused):
    """`sent_on` means another payment than `payment`, which was sent on the day `sent`."""

    status = 422
    field = "/sent_on"
    param_names = ("sent",)


class UnknownPaymentOfMonth(Refused):
    """No payment with this number was sent for this month."""

    status = 422
    field = "/payment"


class PaymentSentInEarlierCase(Refused):
    """The returned payment was sent under the earlier case with this `number`, so its return must be recorded in that
    case.
    """

    param_names = ("number",)


class NoPaymentMadeForMonth(Refused, code="never-paid"):
    """A payment cannot be recorded as returned by the bank, because nothing was paid for this month."""

    status = 422
    field = "/month"


class MonthAlreadyReturned(NoPaymentMadeForMonth, code="never-paid"):
    """The return of every payment for this month is already recorded."""

    @classmethod
    def text_key(cls) -> str:
        return "month-already-returned"


class BenefitAlreadyStopped(Refused, code="stopped-already"):
    """The benefit cannot be stopped again: it is already stopped for this reason, from this day or earlier."""

    param_names = ("since",)


class BenefitEndsBeforeStopDate(Refused, code="nothing-to-stop"):
    """The benefit cannot be stopped from this date, because its last payment or last valid day is earlier."""

    status = 422
    field = "/since"


class RepaymentExceedsDebt(Refused, code="returned-too-much"):
    """The repayment is more than is `owed`. With `surplus_confirmed`, it is recorded and `surplus` is paid back."""

    status = 422
    field = "/sum"
    param_names = ("owed", "surplus")


class DebtIsInAnotherCase(Refused):
    """Nothing is owed under this application, but the recipient owes money in the case `number`. Record it there."""

    param_names = ("number",)


class DebtWasOpen(Refused):
    """The money is no voluntary return, because `owed` tenge were owed when it came, and were withheld afterwards."""

    status = 422
    field = "/on"
    param_names = ("owed",)


class NothingGrantedToRepay(Refused):
    """The case's grant was annulled, so it can hold no repayment."""


class SurplusNeedsReference(Refused):
    """A repayment of more than is owed sends money out, so it needs the number of the bank's document."""

    status = 422
    field = "/reference"


class PaymentSumChanged(Refused):
    """The stated sum is not the `total` that is to be sent now, after any withholding."""

    param_names = ("total",)


class NoDebtToWriteOff(Refused):
    """The recipient owes nothing in this case."""


class WriteOffExceedsDebt(Refused):
    """The sum to write off is more than the `owed` tenge that the recipient owes in this case."""

    status = 422
    field = "/sum"
    param_names = ("owed",)


class UnknownWriteOff(Refused):
    """The benefit has no write-off with this number, or it was already undone."""

    status = 422
    field = "/write_off"


class BalanceAlreadyCorrect(Refused):
    """No earlier release has left a wrong balance in this application."""


class BenefitStopDateInFuture(Refused, code="not-arisen-yet"):
    """The day on which the reason to stop payments arose cannot be in the future."""

    status = 422
    field = "/since"


class BenefitStopReasonNotRecorded(Refused, code="not-stopped"):
    """This reason to stop payments is not recorded for the benefit or the person, so it cannot be cancelled."""

    status = 422
    field = "/ground"


class PaidSumNotClaimable(Refused):
    """The stop cannot ask for a paid sum back on this ground, because the act decides which grounds claim one."""

    status = 422
    field = "/claims_paid_sum"


class ClaimNeedsHearing(Refused):
    """Only a revocation or a demand claims paid money for false data. Nothing is unpaid."""


class UnknownStop(BenefitStopReasonNotRecorded, code="unknown-stop"):
    """The benefit has no stop with this id and ground, or it was already undone."""

    field = "/stop"


class PaymentCameBackFromAccount(Refused):
    """The benefit cannot be paid until an official confirms the account, because the bank returned a payment from it."""

    is_temporary = True


class NobodyCanBePaid(Refused):
    """Payments are due, but none of the recipients has usable payment details. `people` is the number of those recipients."""

    param_names = ("people",)
    is_temporary = True


class DateTooLongBeforeApplication(Refused, code="before-applying"):
    """The date is more than a year before the application, which suggests a mistyped year."""

    status = 422
    field = "/since"


class NoRepaymentToCancel(Refused, code="nothing-returned"):
    """There is no recorded repayment that could be cancelled."""


class UnknownRepayment(Refused):
    """The benefit has no repayment with this number, or that repayment is already cancelled."""

    status = 422
    field = "/repayment"


class BenefitReplaced(Refused):
    """The payment details cannot be changed, because this benefit was replaced by that of the later case with this `number`."""

    param_names = ("number",)


class StopWasQuashed(Refused):
    """The benefit cannot be stopped on this ground and day, because a complaint has cancelled that very stop."""

    status = 422
    field = "/ground"


class DebtComesFirst(Refused):
    """The recipient owes `owed` tenge, so money that comes back is a repayment and not a voluntary return."""

    param_names = ("owed",)


class ReturnExceedsKeptSum(Refused):
    """A voluntary return is more than the `kept` tenge that the recipient has got in this case and need not repay."""

    param_names = ("kept",)
