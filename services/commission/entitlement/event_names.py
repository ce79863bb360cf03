"""The names under which the domain events of this package's aggregates are stored."""

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.claim import Claim
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.recipient import Recipient
from shared.kernel.commands.aggregate import DomainEvent

STORED: dict[str, type[DomainEvent]] = {
    "claim.taken": Claim.Taken,
    "claim.released": Claim.Released,
    "claim.taken-again": Claim.TakenAgain,
    "recipient.met": Recipient.Registered,
    "recipient.entitled": Recipient.Entitled,
    "recipient.included": Recipient.IncludedInHousehold,
    "recipient.listed": Recipient.Listed,
    "recipient.missed": Recipient.PaymentMissed,
    "recipient.told": Recipient.CircumstanceRecorded,
    "recipient.lifted": Recipient.CircumstanceLifted,
    "budget.opened": Budget.Opened,
    "budget.changed": Budget.Changed,
    "budget.reserved": Budget.Reserved,
    "budget.freed": Budget.Freed,
    "entitlement.given": Entitlement.Granted,
    "entitlement.annulled": Entitlement.Annulled,
    "entitlement.given-anew": Entitlement.Regranted,
    "entitlement.paid": Entitlement.Paid,
    "entitlement.sent-back": Entitlement.SentBack,
    "entitlement.stopped": Entitlement.Stopped,
    "entitlement.resumed": Entitlement.Resumed,
    "entitlement.account-named": Entitlement.BankAccountSet,
    "entitlement.returned": Entitlement.Returned,
    "entitlement.return-undone": Entitlement.ReturnUndone,
}
