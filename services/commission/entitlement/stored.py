"""The names under which the facts of this folder's aggregates are kept."""

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.claim import Claim
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.recipient import Recipient
from shared.kernel.events import DomainEvent

STORED: dict[str, type[DomainEvent]] = {
    "claim.taken": Claim.Taken,
    "claim.released": Claim.Released,
    "claim.taken-again": Claim.TakenAgain,
    "recipient.met": Recipient.Met,
    "recipient.entitled": Recipient.Entitled,
    "recipient.included": Recipient.Included,
    "recipient.listed": Recipient.Listed,
    "recipient.missed": Recipient.Missed,
    "recipient.told": Recipient.Told,
    "recipient.lifted": Recipient.Lifted,
    "budget.opened": Budget.Opened,
    "budget.changed": Budget.Changed,
    "budget.reserved": Budget.Reserved,
    "budget.freed": Budget.Freed,
    "entitlement.given": Entitlement.Given,
    "entitlement.annulled": Entitlement.Annulled,
    "entitlement.given-anew": Entitlement.GivenAnew,
    "entitlement.paid": Entitlement.Paid,
    "entitlement.sent-back": Entitlement.SentBack,
    "entitlement.stopped": Entitlement.Stopped,
    "entitlement.resumed": Entitlement.Resumed,
    "entitlement.account-named": Entitlement.AccountNamed,
    "entitlement.returned": Entitlement.Returned,
    "entitlement.return-undone": Entitlement.ReturnUndone,
}
