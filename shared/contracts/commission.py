"""Integration events of the commission service: sittings, decisions, protocols and contracts.

Members and signers are identified by account id. Their names stay in the commission's own event store.
"""

from datetime import date
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from shared.contracts.calculation import CalculatedPayment, Calculation, Departure
from shared.contracts.common import CaseFact, Contract, Decision, Digest, ExplainsComplaint, Instant, PublicFact
from shared.contracts.hearing import AnswersObjections
from shared.contracts.money import BenefitEvent
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.sensitive import FreeText, Sensitive, SensitiveModel, SensitiveText


class SittingScheduled(PublicFact):
    """A sitting of a commission or council was scheduled or rescheduled. The event's `subject` is the sitting's id.

    `announces_agenda` says whether the members' letters list the agenda. Those of earlier releases did not.
    """

    body: UUID
    starts_at: Instant
    place: str
    agenda: tuple[UUID, ...]
    members: tuple[UUID, ...]
    announces_agenda: bool = False


class SittingCancelled(PublicFact):
    """A scheduled sitting of a commission or council was cancelled. The event's `subject` is the sitting's id."""

    reason: str


class ApplicationScheduled(CaseFact):
    """The application was put on the agenda of a sitting.

    The event is published again when the application is postponed to a new date or moved to another sitting.
    """

    sitting: UUID
    body: UUID
    starts_at: Instant
    place: str


class ApplicationUnscheduled(CaseFact):
    """The application was removed from the agenda of a sitting. This undoes the `convene` step."""

    sitting: UUID
    why: Literal["cancelled", "postponed", "no-quorum", "taken-off"]


class SittingHeld(CaseFact):
    """The commission or council met with a quorum and discussed this application."""

    sitting: UUID
    members: int
    present: int
    recused: int


class Tally(Contract):
    """The vote counts of an open (not secret) vote."""

    in_favour: int
    against: int
    abstained: int
    recused: int
    chair_broke_tie: bool = False


class Proposed(Contract):
    """A benefit that is proposed for an applicant, and its amount.

    - `what`: the benefit's code in the procedure.
    - `count`: the amount in monthly calculation indices (MCI), or in tenge if the act states amounts in tenge. It is
      1 if a formula fixes the amount.
    """

    what: str
    count: str


class Giving(Proposed):
    """The benefit that a decision grants, and how its amount was calculated.

    For money:

    - `sum`: the amount in tenge. It is either fixed, or `count` multiplied by `figure`.
    - `figure`: the reference amount, such as the monthly calculation index, that was valid on the day of the decision.
    - `payments`: the number of payments.
    - `first`: a day in the month of the first payment.
    - `every`: how often the benefit is paid.
    - `people`: for a list of benefit recipients, the number of people who each receive the benefit.
    - `paid_before`: the part of `total` that had been paid under cancelled decisions when this one was made.
    - `schedule`: each payment of a calculated benefit. Its payments may differ and may skip months, so `sum` is then only
      the first payment. Read `total` instead of multiplying `sum` by `payments`.

    For a non-monetary right, which has no payments:

    - `last`: the last day on which the right is valid.
    - `renew`: the first day on which the applicant can apply for the right again.
    - `renews`: the number of the earlier application whose right this one continues.
    """

    figure: str | None = None
    source: str | None = None
    sum: str
    payments: int = 1
    first: date
    every: Literal["month", "quarter", "half-year"] | None = None
    people: int | None = None
    total: str
    last: date | None = None
    renew: date | None = None
    renews: str | None = None
    paid_before: str | None = None
    schedule: tuple[CalculatedPayment, ...] | None = Field(default=None, exclude_if=lambda schedule: schedule is None)


class ApplicationDecided(CaseFact, SensitiveModel):
    """The commission or council closed its vote on this application.

    `step.outcome` is `granted` or `refused`. `gives` is the benefit that the members found necessary. `sum` is
    the sum granted in tenge, if the procedure has no benefits. Earlier releases always granted the sum requested.
    `calculated` has a recurring benefit's payments as the members saw them, unless they were unknown or an earlier release
    stored the vote. `calculation` is what the procedure's rules advised, if the vote or an exclusion is a final refusal.

    In a competition nobody votes, so `tally` counts only the recused. `points` is then the application's result,
    rounded to two decimals, and `place` its place in the ranking of the call with the code `call`.
    `ground` is the legal ground of a refusal, if the body named one. An excluded application has no points or place.
    """

    sitting: UUID
    tally: Tally
    reasons: Personal
    ground: Annotated[str | None, Sensitive(None)] = None
    gives: Annotated[Proposed | None, Sensitive(None)] = None
    calculated: Annotated[Giving | None, Sensitive(None)] = None
    calculation: Annotated[Calculation | None, Sensitive(None)] = None
    sum: Annotated[str | None, Sensitive(None)] = None
    call: str | None = None
    points: str | None = None
    place: int | None = None


class VoteReopened(CaseFact, SensitiveModel):
    """The commission or council will vote on this application again at the same sitting. This undoes `decide`.

    In a competition, the body has taken back the application's exclusion, and will rank it.
    """

    sitting: UUID
    reason: FreeText


class ApplicationSentBack(CaseFact):
    """The official who decides the application sent it back to the commission or council. This undoes `convene`.

    The protocol of `sitting` stays as it is, and no deadline moves.
    """

    sitting: UUID
    reason: Personal


class ApplicationDetermined(AnswersObjections, SensitiveModel):
    """A single official, not a commission, decided on this application.

    - `step.outcome`: `granted` or `refused`.
    - `ground`: the legal ground for a refusal.
    - `gives`: the benefit that was granted.
    - `late_payment_escalates`: the deadline of its payment goes into the work queues. It may be false in older events.
    - `in_kind`: the goods that are provided instead of money.
    - `correction`: the reason for the change, if this decision replaces an earlier one.
    - `calculation`: what the procedure's rules advised, if it has any.
    - `departure`: why the head decided otherwise.
    """

    ground: Annotated[str | None, Sensitive(None)] = None
    reasons: Personal | None = None
    gives: Annotated[Giving | None, Sensitive(None)] = None
    late_payment_escalates: bool = False
    in_kind: Personal | None = None
    correction: Personal | None = None
    codes: PaperCodes = Field(default_factory=dict)
    explains_complaint: ExplainsComplaint = False
    calculation: Annotated[Calculation | None, Sensitive(None)] = None
    departure: Departure | None = None


class PaymentMade(BenefitEvent):
    """The provider released the granted benefit for the listed months. Only `PaymentConfirmed` says that it arrived.

    `to` says where the money was sent. It names neither an account nor cash if an official recorded a payment to a
    person without payment details. It is null for goods, and in events of earlier releases.

    `payment` numbers the case's payments from 1. `order` is the path of the pay list, and is null for a payment outside
    the pay lists. Earlier releases left both null.
    """

    months: Annotated[tuple[date, ...], Sensitive(())]
    sum: SensitiveText
    to: PaymentDetails | None = None
    payment: int | None = None
    order: str | None = None


class PaymentSentBack(BenefitEvent):
    """The bank returned the payment for `month`, so the payment is due again.

    `owed` is the overpaid amount that the recipient has not yet repaid. `payment` is the payment's number. Events of
    earlier releases lack it, and mean the month's latest payment. They also lack `on`, the day on which the money came
    back, and the bank's `reference`. `was_skipped` is true if the office had asked not to pay it, so it blocks no account.
    """

    month: date
    sum: SensitiveText
    owed: SensitiveText
    payment: int | None = None
    on: date | None = None
    reference: SensitiveText = ""
    was_skipped: bool = False


class GrantStopped(BenefitEvent):
    """A granted benefit was stopped: from the day `since`, no money is paid and a granted right is no longer valid.

    `ground` is the code of the legal reason for stopping, as defined in the procedure. `owed` is the overpaid amount.
    `entered_at` is before `happened_at` if the stop comes into force because another was undone. Earlier releases lack it,
    and also `stop`, the decision's id, `arose`, the day of the ground, and `entered_by`, the account that entered it. A stop
    that comes into force again keeps its id. With `spares_paid`, the stop ends only what is unpaid, and the head can claim
    the rest after a hearing.
    """

    ground: SensitiveText
    since: date
    owed: SensitiveText
    explains_complaint: ExplainsComplaint = False
    entered_at: Instant | None = None
    stop: Annotated[UUID | None, Sensitive(None)] = None
    spares_paid: Annotated[bool, Sensitive(False)] = False
    arose: Annotated[date | None, Sensitive(None)] = None
    entered_by: UUID | None = None


class MoneyReturned(BenefitEvent):
    """The recipient repaid part of an overpayment. `owed` is the amount that remains to be repaid.

    `repayment` numbers the case's repayments from 1, and `on` is the day on which the money came. Earlier releases left
    both null. `surplus` is the part that was not owed, and is paid back.
    """

    sum: SensitiveText
    owed: SensitiveText
    repayment: int | None = None
    on: date | None = None
    surplus: Annotated[str | None, Sensitive(None)] = None


class ProtocolDrawn(AnswersObjections):
    """The protocol (minutes) of the sitting was drawn up. `step.parts` lists the people who must sign it.

    `answers` is filled only if the procedure has no step in which the protocol is signed.
    """

    sitting: UUID
    number: str
    digest: Digest
    signers: Literal["all", "present"]


class ProtocolReopened(CaseFact, SensitiveModel):
    """The protocol of the sitting was corrected before its approval, so it must be drawn up and signed again."""

    sitting: UUID
    corrected: Literal["roll-call", "note", "vote", "reasons"]
    reason: FreeText


class ProtocolSigned(AnswersObjections):
    """One signer (`step.part`) signed the protocol of the sitting or declined to sign it.

    A signature covers `digest` and may come with a dissenting opinion. A signer who declines gives a `reason`.
    `scans` identifies the files that show a signature on paper, which the secretary has recorded. `answers` is filled
    only if the protocol needs no approval and becomes final with this event.
    """

    sitting: UUID
    digest: Digest
    dissent: bool = False
    reason: Personal | None = None
    scans: tuple[Digest, ...] = ()


class ProtocolApproved(AnswersObjections):
    """The chair approved the protocol (minutes) of the sitting. If the application was refused, `reasons` says why.

    If the chair approved on paper, the secretary has recorded it. `approver` then names the chair, and `scans`
    identifies the files that show the signature.
    """

    sitting: UUID
    number: str
    digest: Digest
    reasons: Personal
    approver: UUID | None = None
    scans: tuple[Digest, ...] = ()


class ContractDrawn(CaseFact):
    """The text of the grant contract was finalised. Each party signs its `digest`."""

    parties: tuple[str, ...]
    digest: Digest


class ContractPartySigned(CaseFact):
    """One party (`step.part`) signed the contract. At least one other party has not signed yet."""

    digest: Digest
    scan: Digest | None = None


class ProviderAccount(Contract):
    """The bank account and the BIN that were typed for the provider on a contract's form."""

    account: str
    bin: str | None = None


class ContractSigned(CaseFact):
    """The last contract party (`step.part`) signed, so the contract is now in force.

    `provider_account` is null if the contract has the account of the act's requisites, and in earlier releases.
    """

    parties: tuple[str, ...]
    digest: Digest
    scan: Digest | None = None
    codes: PaperCodes = Field(default_factory=dict)
    provider_account: ProviderAccount | None = None


class ContractDeclined(Decision):
    """The applicant declined the contract: the case has ended."""

    reason: Personal | None = None


class CaseClosed(Decision):
    """The head of the service provider closed the case because its contract was still unsigned at the deadline.

    If `complaint` is set, the contract was closed instead because that complaint has cancelled the decision. The sum
    then stays reserved for the successor. If `revocation` is set, it was closed because of that `GrantRevoked` event.
    """

    reason: Personal
    complaint: UUID | None = None
    revocation: UUID | None = None
