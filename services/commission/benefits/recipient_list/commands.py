"""Request bodies of the commands on an approved list of people."""

from pydantic import Field

from services.commission.benefits.entitlement.commands import PaymentSentOn
from shared.contracts.people import UnbankedPeopleRule
from shared.contracts.schema_names import published_as
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText
from shared.web.person_fields import IinOrBin


@published_as("PayList")
class PayListedRecipients(BackdatableCommand):
    """Pays everybody on an approved list of benefit recipients, except people whose payment was stopped."""

    unbanked: UnbankedPeopleRule | None = Field(
        None,
        description="What happens to people without a bank account. It is required if the list has any",
    )


@published_as("RecordShareSentBack")
class RecordRecipientPaymentReturned(Command):
    """Records that the bank sent back the payment to the person with this `number` (IIN)."""

    number: IinOrBin
    reason: NonEmptyInputText
    sent_on: PaymentSentOn = None
