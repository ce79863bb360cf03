"""Request bodies of the commands on an approved list of people."""

from services.commission.entitlement.commands import IinOrBin
from shared.contracts.schema_names import published_as
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText


@published_as("PayList")
class PayListedRecipients(BackdatableCommand):
    """Pays everybody on an approved list of benefit recipients, except people whose payment was stopped."""


@published_as("RecordShareSentBack")
class RecordRecipientPaymentReturned(Command):
    """Records that the bank sent back the payment to the person with this `number` (IIN)."""

    number: IinOrBin
    reason: NonEmptyInputText
