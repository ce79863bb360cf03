"""Errors for commands that grant or pay a list of people."""

from shared.refusal import Refused


class RecipientListStillBeingProcessed(Refused, code="still-giving"):
    """The list of benefit recipients cannot be paid yet, because it is still being processed after its approval.

    The system is checking it for people who already have the benefit from another list.
    """

    default_retry_after = 1
    is_temporary = True


class NobodyLeftOnRecipientList(Refused, code="nobody-left"):
    """Every person was removed from the list of benefit recipients, so nobody can be granted the benefit."""


class RecipientListNotPaidYet(Refused, code="not-paid-yet"):
    """The table of payees for the bank exists only after the list of recipients is paid.

    Until then, the payment to any person on the list may still be stopped.
    """


class PersonNotPaidThroughRecipientList(Refused, code="not-paid-by-list"):
    """The person with this IIN (individual identification number) was not paid through this list of benefit
    recipients.
    """

    status = 422
    field = "/number"


class PaidListNotLowered(Refused):
    """Money has been sent to people on the list, and the office's own mistake is not claimed from them. This is assumed."""


class UnbankedRuleRequired(Refused):
    """Some `people` on the list have no bank account, so `unbanked` must say what happens to their money."""

    status = 422
    field = "/unbanked"
    param_names = ("people",)
