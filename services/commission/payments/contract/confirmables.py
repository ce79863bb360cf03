"""The commands on a contract that wait for a second official."""

from services.commission.benefits.confirmation.confirmable import Confirmable, rely_on_handler, rely_on_replacement
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.payments.contract import commands, handlers
from services.commission.payments.contract.account import apply_confirmed_account
from services.commission.payments.contract.confirmation_values import (
    describe_contract_account,
    describe_contract_command,
)
from services.commission.payments.contract.four_eyes import require_order_unchanged, run_on_contract

ACCOUNT = Confirmable(
    kind="contract-account",
    command=SetBankAccount,
    offered_as=("set-contract-account",),
    run=apply_confirmed_account,
    require_current=rely_on_replacement,
    describe=describe_contract_account,
)
CASH = Confirmable(
    kind="contract-cash",
    command=ChooseCashPayment,
    offered_as=(),
    run=apply_confirmed_account,
    require_current=rely_on_replacement,
    describe=describe_contract_account,
)
PAYMENT = Confirmable(
    kind="contract-payment",
    command=commands.RecordContractPayment,
    offered_as=("record-contract-payment",),
    run=run_on_contract(handlers.record_payment),
    require_current=require_order_unchanged,
    describe=describe_contract_command,
)
RETURN = Confirmable(
    kind="contract-return",
    command=commands.RecordContractReturn,
    offered_as=("record-contract-return",),
    run=run_on_contract(handlers.record_return),
    require_current=require_order_unchanged,
    describe=describe_contract_command,
)
REPAYMENT = Confirmable(
    kind="contract-repayment",
    command=commands.RecordContractRepayment,
    offered_as=("record-contract-repayment", "record-contract-surplus", "record-voluntary-contract-return"),
    run=run_on_contract(handlers.record_repayment),
    require_current=rely_on_handler,
    describe=describe_contract_command,
)
WRITE_OFF = Confirmable(
    kind="contract-write-off",
    command=commands.WriteOffContractDebt,
    offered_as=("write-off-contract-debt",),
    run=run_on_contract(handlers.write_off_debt),
    require_current=require_order_unchanged,
    describe=describe_contract_command,
)
REVERSAL = Confirmable(
    kind="contract-reversal",
    command=commands.ReverseContractEntry,
    offered_as=("reverse-contract-entry",),
    run=run_on_contract(handlers.reverse_entry),
    require_current=require_order_unchanged,
    describe=describe_contract_command,
)
RESTORATION = Confirmable(
    kind="contract-restoration",
    command=commands.RestoreContract,
    offered_as=("restore-grant",),
    run=run_on_contract(handlers.restore_grant),
    require_current=rely_on_handler,
    describe=describe_contract_command,
)
CONFIRMABLES = (ACCOUNT, CASH, PAYMENT, RETURN, REPAYMENT, WRITE_OFF, REVERSAL, RESTORATION)
