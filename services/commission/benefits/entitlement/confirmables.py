"""The commands on one entitlement that wait for a second official."""

from services.commission.benefits.confirmation.confirmable import Confirmable, rely_on_handler, rely_on_replacement
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.entitlement import (
    commands,
    confirmation_values,
    debts,
    payment_handlers,
    repayments,
    returns,
)
from services.commission.benefits.entitlement.corrections import apply_confirmed_correction
from services.commission.benefits.entitlement.four_eyes import (
    require_entitlement_unchanged,
    require_not_reported_paid_since,
    require_same_payment_due,
    run_on_entitlement,
)
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def _change_payment_details(
    work: UnitOfWork,
    acting: ActorContext,
    request: ConfirmationRequest,
    command: commands.SetBankAccount | commands.ChooseCashPayment,
) -> str:
    if request.proposal.is_correction:
        return await apply_confirmed_correction(work, acting, request, getattr(command, "iban", None))
    return await payment_handlers.set_payment_details(work, acting, request.entitlement, command)


ACCOUNT = Confirmable(
    kind="account",
    command=commands.SetBankAccount,
    offered_as=("name-account",),
    run=_change_payment_details,
    require_current=rely_on_replacement,
    describe=confirmation_values.describe_payment_details,
)
CASH = Confirmable(
    kind="cash",
    command=commands.ChooseCashPayment,
    offered_as=("choose-cash",),
    run=_change_payment_details,
    require_current=rely_on_replacement,
    describe=confirmation_values.describe_payment_details,
)
PAYMENT = Confirmable(
    kind="payment",
    command=commands.RecordPayment,
    offered_as=("record-payment", "hand-over"),
    run=run_on_entitlement(payment_handlers.record_payment),
    require_current=require_same_payment_due,
    describe=confirmation_values.describe_payment,
)
RETURN = Confirmable(
    kind="sent-back",
    command=commands.RecordPaymentReturnedByBank,
    offered_as=("record-sent-back", "record-share-sent-back"),
    run=run_on_entitlement(returns.record_payment_returned_by_bank),
    require_current=require_not_reported_paid_since,
    describe=confirmation_values.describe_return,
    needs_bank_reference=True,
)
CANCELLED_RETURN = Confirmable(
    kind="sent-back-undone",
    command=commands.CancelPaymentReturn,
    offered_as=("undo-sent-back",),
    run=run_on_entitlement(returns.cancel_payment_return),
    require_current=require_entitlement_unchanged,
    describe=confirmation_values.describe_return,
)
UPHELD_RETURN = Confirmable(
    kind="sent-back-confirmed",
    command=commands.ConfirmPaymentReturn,
    offered_as=("confirm-sent-back",),
    run=run_on_entitlement(returns.confirm_payment_return),
    require_current=require_entitlement_unchanged,
    describe=confirmation_values.describe_return,
)
REPAYMENT = Confirmable(
    kind="repayment",
    command=commands.QueuedRepayment,
    offered_as=("record-return", "record-surplus", "record-voluntary-return"),
    run=run_on_entitlement(repayments.record_repayment),
    require_current=rely_on_handler,
    describe=confirmation_values.describe_repayment,
)
CANCELLED_REPAYMENT = Confirmable(
    kind="repayment-undone",
    command=commands.CancelLastRepayment,
    offered_as=("take-return-back",),
    run=run_on_entitlement(repayments.undo_repayment),
    require_current=require_entitlement_unchanged,
    describe=confirmation_values.describe_cancelled_repayment,
)
WRITE_OFF = Confirmable(
    kind="write-off",
    command=commands.WriteOffDebt,
    offered_as=("write-off-debt",),
    run=run_on_entitlement(debts.write_off_debt),
    require_current=require_entitlement_unchanged,
    describe=confirmation_values.describe_fields,
)
CANCELLED_WRITE_OFF = Confirmable(
    kind="write-off-undone",
    command=commands.CancelWriteOff,
    offered_as=("undo-write-off",),
    run=run_on_entitlement(debts.cancel_write_off),
    require_current=rely_on_handler,
    describe=confirmation_values.describe_cancelled_write_off,
)
BALANCE_CORRECTION = Confirmable(
    kind="balance-correction",
    command=commands.CorrectBalance,
    offered_as=("correct-balance",),
    run=run_on_entitlement(debts.correct_balance),
    require_current=require_entitlement_unchanged,
    describe=confirmation_values.describe_correction,
)
CONFIRMABLES = (
    ACCOUNT,
    CASH,
    PAYMENT,
    RETURN,
    CANCELLED_RETURN,
    UPHELD_RETURN,
    REPAYMENT,
    CANCELLED_REPAYMENT,
    WRITE_OFF,
    CANCELLED_WRITE_OFF,
    BALANCE_CORRECTION,
)
