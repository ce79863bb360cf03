"""Errors of the commands on a contract's money."""

from shared.refusal import Refused


class UnknownContractOrder(Refused):
    """The contract has no payment order with this number."""

    status = 422
    field = "/order"


class UnknownContractEntry(Refused):
    """The contract has no entry with this number, or the entry is already reversed."""

    status = 422
    field = "/entry"


class ContractEntryRepeated(Refused):
    """This payment, return or repayment is already recorded."""


class ContractOrderReplaced(Refused):
    """A returned order cannot be recorded as paid, because its money was ordered again or is no longer due."""


class ContractEntryDateImpossible(Refused):
    """The day must lie between `earliest` and today."""

    status = 422
    field = "/on"
    param_names = ("earliest",)


class ContractRepaymentExceedsDebt(Refused):
    """The repayment is larger than the payee's debt of `owed` tenge. With `surplus_confirmed`, `surplus` is paid back."""

    status = 422
    field = "/sum"
    param_names = ("owed", "surplus")


class ContractPaysNothingMore(Refused):
    """The account cannot be set, because the contract has nothing more to pay."""


class ContractNotAwaitingRestoration(Refused):
    """The grant cannot be restored, because it is not revoked or no complaint about the revocation was satisfied."""
