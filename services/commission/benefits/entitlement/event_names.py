"""The names under which the domain events of this package's aggregates are stored."""

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.claim import YearlyBenefitClaim
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from shared.kernel.commands.aggregate import DomainEvent

EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "claim.taken": YearlyBenefitClaim.BenefitClaimed,
    "claim.released": YearlyBenefitClaim.BenefitClaimReleased,
    "claim.taken-again": YearlyBenefitClaim.BenefitClaimedAgain,
    "recipient.met": BenefitRecipient.RecipientRegistered,
    "recipient.entitled": BenefitRecipient.EntitlementAdded,
    "recipient.included": BenefitRecipient.IncludedInHousehold,
    "recipient.listed": BenefitRecipient.AddedToRecipientList,
    "recipient.missed": BenefitRecipient.PaymentMissed,
    "recipient.told": BenefitRecipient.BenefitStopReasonRecorded,
    "recipient.lifted": BenefitRecipient.BenefitStopReasonCancelled,
    "budget.opened": YearlyBudget.BudgetOpened,
    "budget.changed": YearlyBudget.BudgetAmountChanged,
    "budget.reserved": YearlyBudget.MoneyReserved,
    "budget.freed": YearlyBudget.ReservedMoneyReleased,
    "budget.grant-set": YearlyBudget.GrantShareSet,
    "entitlement.given": Entitlement.BenefitGranted,
    "entitlement.annulled": Entitlement.GrantAnnulled,
    "entitlement.given-anew": Entitlement.BenefitGrantedAgain,
    "entitlement.recalculated": Entitlement.BenefitRecalculated,
    "entitlement.taken-over": Entitlement.EarlierBenefitTakenOver,
    "entitlement.earlier-payments-counted": Entitlement.EarlierPaymentsCounted,
    "entitlement.excess-credited": Entitlement.ExcessCredited,
    "entitlement.handed-over": Entitlement.BenefitHandedOver,
    "entitlement.reinstated": Entitlement.BenefitReinstated,
    "entitlement.paid": Entitlement.BenefitPaid,
    "entitlement.paid-before-takeover": Entitlement.PaymentsBeforeTakeoverCounted,
    "entitlement.takeover-reversed": Entitlement.TakeoverReversed,
    "entitlement.sent-back": Entitlement.PaymentReturnedByBank,
    "entitlement.sent-back-contradicted": Entitlement.ReturnContradicted,
    "entitlement.sent-back-confirmed": Entitlement.ReturnConfirmed,
    "entitlement.sent-back-undone": Entitlement.ReturnCancelled,
    "entitlement.spared-payment-claimed": Entitlement.SparedPaymentClaimed,
    "entitlement.hold-lifted": Entitlement.HoldLifted,
    "entitlement.stopped": Entitlement.BenefitStopped,
    "entitlement.resumed": Entitlement.BenefitResumed,
    "entitlement.account-named": Entitlement.BankAccountSet,
    "entitlement.details-set": Entitlement.PaymentDetailsSet,
    "entitlement.held": Entitlement.RecipientToldOfHold,
    "entitlement.account-held": Entitlement.HeldForReturnedAccount,
    "entitlement.returned": Entitlement.OverpaymentRepaid,
    "entitlement.return-undone": Entitlement.RepaymentCancelled,
}
