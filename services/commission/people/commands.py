"""Request bodies of the commands on an approved list of people."""

from services.commission.entitlement.commands import IinOrBin
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText


class PayList(BackdatableCommand):
    """Pays everybody on an approved list of benefit recipients, except people whose payment was stopped."""


class RecordShareSentBack(Command):
    """Records that the bank sent back the payment to the person with this `number` (IIN)."""

    number: IinOrBin
    reason: NonEmptyInputText
