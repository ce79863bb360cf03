"""What commands on an approved list bring."""

from services.commission.entitlement.commands import IinOrBin
from shared.web.commands import BackdatableCommand, Command, Text


class PayList(BackdatableCommand):
    """Everybody on the list is paid, but those whose share was stopped."""


class RecordShareSentBack(Command):
    """The bank sent back what was paid to the person with this `number`."""

    number: IinOrBin
    reason: Text
