"""The `GrantContract` aggregate: the grant contract of one application.

It is drafted with the last decision on the application and comes into force when the last party signs (Karaganda 2019 act, §5.8).
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.commission.contract.refusals import (
    ApplicationNotFiledOnPaper,
    CannotSignForAnotherParty,
    ContractAlreadyDeclinedOrClosed,
    ContractAlreadyInForce,
    ContractAlreadySigned,
    ContractNotSignedOnPaper,
    ContractTextChanged,
    NotAContractParty,
    SigningDeadlineNotPassed,
)
from services.commission.contract.values import ContractOrder, EntryKind, MoneyEntry
from shared.contracts.canonical import canonical, digest_of
from shared.contracts.common import Digest
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.contracts.schema_names import published_as
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY


@published_as("Terms")
class GrantContractTerms(SensitiveModel):
    """The content of a grant contract. `amount` is in tenge.

    The sitting's protocol, the edition of the regulation and the contract document (`file`) are identified by digests.
    Old contracts, drafted before the system stored documents, have no `file`.
    """

    model_config = ConfigDict(frozen=True, json_schema_extra=None)  # the API never returns the encrypted form

    application: UUID
    number: str
    parties: tuple[str, ...]
    amount: SensitiveText
    protocol_number: str
    protocol_digest: Digest
    edition: Digest
    file: Digest | None = None

    @property
    def text_to_sign(self) -> str:
        """The contract's terms as canonical JSON. This is the text that the parties sign."""
        return canonical(self.model_dump(mode="json"))

    @property
    def summary_for_signer(self) -> dict[str, object]:
        """The values shown to a party before signing, keyed by the labels of the `sign-contract` command."""
        parties = tuple(SIGNER_ROLE_BY_CONTRACT_PARTY[party] for party in self.parties)
        amount = {"amount": self.amount} if self.amount else {}
        return {"number": self.number, "parties": parties, **amount, "protocol": self.protocol_number}


class ContractSignature(BaseModel):
    """A party's signature. For a signature on paper, `scan` is the scan's digest and `by` is the clerk who recorded
    it. `more_scans` identifies the scan's further files.
    """

    model_config = ConfigDict(frozen=True)

    by: UUID
    scan: Digest | None = None
    more_scans: tuple[Digest, ...] = ()


class ReplacedScan(BaseModel):
    """The SHA-256 of an earlier scan's files, who replaced it, and when."""

    model_config = ConfigDict(frozen=True)

    scans: tuple[Digest, ...]
    by: UUID
    at: datetime


class ContractSum(SensitiveModel):
    """A sum in an event. The provider's key encrypts it, so that totals survive the payee's erasure."""

    provider: str
    sum: SensitiveText

    def get_data_owner(self) -> DataOwner:
        return DataOwner(derive_provider_encryption_key_id(self.provider))


class GrantContract(Aggregate):
    """A grant contract. The parties sign the same text in any order.

    The applicant may decline it, and the head of the office may close it if it stays unsigned. Once it is in force,
    its stream also holds its payment orders and what officials record about its money.
    """

    class ContractDrafted(Aggregate.Created, SensitiveModel):
        terms: GrantContractTerms
        text: SensitiveText
        digest: Digest
        channel: Literal["paper", "portal"]
        applicant: UUID
        at: datetime
        code: Personal | None = None
        incomplete: tuple[str, ...] = ()
        standard_terms: Digest | None = None

    class ContractRedrafted(Aggregate.Event, SensitiveModel):
        """The unsigned contract was drafted again, because a party's details (such as the bank account) changed.

        `requisites` is JSON with all details entered by hand, by party. `incomplete` names the parties whose details
        are still missing. `standard_terms` identifies the office's terms that are joined to the document.
        """

        terms: GrantContractTerms
        text: SensitiveText
        digest: Digest
        requisites: Personal
        incomplete: tuple[str, ...]
        code: Personal
        at: datetime
        standard_terms: Digest | None = None

    class SignedByParty(Aggregate.Event):
        party: str
        signature: ContractSignature
        at: datetime

    class ScanReplaced(Aggregate.Event):
        scans: tuple[Digest, ...]
        by: UUID
        at: datetime

    class ContractCameIntoForce(Aggregate.Event):
        at: datetime

    class DeclinedByApplicant(Aggregate.Event):
        reason: Personal | None
        at: datetime

    class UnsignedContractClosed(Aggregate.Event):
        """`complaint` or `revocation` is set if the contract was closed because it cancelled the grant."""

        reason: Personal
        at: datetime
        complaint: UUID | None = None
        revocation: UUID | None = None

    class PaymentOrdered(Aggregate.Event, ContractSum):
        """Earlier releases did not write this event. Their only order follows from `ContractCameIntoForce`."""

        number: int
        to: PaymentDetails | None
        by: UUID | None
        at: datetime

    class TakenOver(Aggregate.Event, ContractSum):
        """The contract was signed at `at`, before the takeover, and has no text here. `sum` had been paid by `on`."""

        on: date
        by: UUID
        at: datetime

    class TakeoverReversed(Aggregate.Event):
        at: datetime

    class EntryRecorded(Aggregate.Event, ContractSum):
        kind: EntryKind
        order: int | None
        on: date
        reference: Personal
        reason: Personal | None
        reports_seen: int
        by: UUID
        at: datetime

    class EntryReversed(Aggregate.Event):
        entry: int
        reason: Personal
        by: UUID
        at: datetime

    class SumForfeited(Aggregate.Event, ContractSum):
        demand: UUID
        by: UUID
        at: datetime

    class ForfeitLifted(Aggregate.Event):
        demand: UUID
        by: UUID
        at: datetime

    class WriteOffLapsed(Aggregate.Event, ContractSum):
        """`sum` of the write-off has no debt any more, and must not forgive a later one."""

        entry: int
        at: datetime

    class ContractRevoked(Aggregate.Event):
        by: UUID | None
        at: datetime

    class ContractRestored(Aggregate.Event):
        by: UUID
        at: datetime

    @staticmethod
    def create_id(terms: GrantContractTerms) -> str:
        return contract_stream_id(terms.application)

    @event(ContractDrafted)
    def __init__(
        self,
        terms: GrantContractTerms,
        text: str,
        digest: Digest,
        channel: Literal["paper", "portal"],
        applicant: UUID,
        at: datetime,
        code: Personal | None = None,
        incomplete: tuple[str, ...] = (),
        standard_terms: Digest | None = None,
    ) -> None:
        self.application, self.terms, self.text, self.digest = terms.application, terms, text, digest
        self.channel, self.applicant, self.code = channel, applicant, code
        self.incomplete, self.drafted_at = incomplete, [at]
        self.standard_terms = standard_terms
        self.requisites: Personal | None = None
        self.signatures: dict[str, ContractSignature] = {}
        self.signed_at: dict[str, datetime] = {}
        self.replaced_scans: list[ReplacedScan] = []
        self.in_force = False
        self.end_state: Literal["declined", "closed"] | None = None
        self.orders: dict[int, ContractOrder] = {}
        self.entries: dict[int, MoneyEntry] = {}
        self.is_revoked = self.is_taken_over = False
        self.entries_before_revocation = 0
        self.forfeits: dict[UUID, Decimal] = {}
        self.lapsed_write_offs: set[int] = set()

    @property
    def entered_requisites(self) -> Mapping[str, Mapping[str, str]]:
        """The details (such as address and bank account) that were entered by hand for this contract, by party."""
        return dict(json.loads((self.requisites and self.requisites.text) or "{}"))

    @property
    def scans(self) -> tuple[str, ...]:
        """The files of the contract as the applicant signed it on paper."""
        signature = self.signatures.get(APPLICANT_PARTY_CODE)
        return (signature.scan, *signature.more_scans) if signature and signature.scan else ()

    # -- rules

    def require_unsigned(self) -> None:
        self._require_open_for_signing()
        if self.signatures:
            raise ContractAlreadySigned

    def redraft_contract(
        self,
        file: Digest,
        code: Personal,
        requisites: Personal,
        incomplete: tuple[str, ...],
        at: datetime,
        standard_terms: Digest | None = None,
    ) -> None:
        """Replace the contract's document, and with it the text to sign. This is possible until the first signature."""
        self.require_unsigned()
        terms = self.terms.model_copy(update={"file": file})
        text = terms.text_to_sign
        self._record_contract_redrafted(terms, text, digest_of(text), requisites, incomplete, code, at, standard_terms)

    def sign_contract_as_party(
        self, party: str, by: UUID, digest: str, at: datetime, *, represents: bool = False
    ) -> None:
        """Record one party's signature of the text with this digest. Signing again changes nothing.

        The signer must hold the party's role. `represents` means that the signer acts for the applicant under a power
        of attorney.
        """
        if party == APPLICANT_PARTY_CODE and by != self.applicant and not represents:
            raise CannotSignForAnotherParty
        if any(s.by == by and s.scan is None for p, s in self.signatures.items() if p != party):
            raise CannotSignForAnotherParty
        self._add_party_signature(party, ContractSignature(by=by), digest, at)

    def record_paper_signature(
        self, by: UUID, scan: str, digest: str, at: datetime, more_scans: tuple[str, ...] = ()
    ) -> None:
        """Record the applicant's signature on paper. The chancellery does this and attaches a scan."""
        if self.channel != "paper":
            raise ApplicationNotFiledOnPaper
        self._add_party_signature(
            APPLICANT_PARTY_CODE, ContractSignature(by=by, scan=scan, more_scans=more_scans), digest, at
        )

    def replace_scan(self, scans: tuple[str, ...], by: UUID, at: datetime) -> None:
        """Replace the files of the signature on paper. The signature and its time stand."""
        if not self.scans:
            raise ContractNotSignedOnPaper
        if scans != self.scans:
            self._record_scan_replaced(scans, by, at)

    def decline_contract_as_applicant(
        self, by: UUID, reason: Personal | None, at: datetime, *, represents: bool = False
    ) -> None:
        """Decline the contract for the applicant. This is possible only before it comes into force."""
        if by != self.applicant and not represents:
            raise CannotSignForAnotherParty
        self._decline_contract(reason, at)

    def record_contract_declined_in_person(self, reason: Personal | None, at: datetime) -> None:
        """Record that an applicant who filed on paper declined the contract at the chancellery's counter."""
        if self.channel != "paper":
            raise ApplicationNotFiledOnPaper
        self._decline_contract(reason, at)

    def close_unsigned_contract(self, reason: Personal, due: datetime | None, at: datetime) -> None:
        """Close a contract that is still unsigned after the deadline `due`. Without a deadline it cannot be closed."""
        if self.end_state == "closed":
            return
        self._require_open_for_signing()
        if due is None or at <= due:
            raise SigningDeadlineNotPassed(due=due or "-")
        self._record_contract_closed(reason, at, None)

    def close_for_successor(self, complaint: UUID, reason: Personal, at: datetime) -> None:
        """Close the contract because a complaint has cancelled the decision to grant. A contract in force is left unchanged."""
        if not (self.in_force or self.end_state):
            self._record_contract_closed(reason, at, complaint)

    def close_for_revocation(self, revocation: UUID, reason: Personal, at: datetime) -> None:
        if not (self.in_force or self.end_state):
            self._record_contract_closed(reason, at, None, revocation)

    # -- money, whose rules also need the treasury's reports and so are in `payments/contract`

    @event(PaymentOrdered)
    def order_payment(
        self, number: int, provider: str, sum: str, to: PaymentDetails | None, by: UUID | None, at: datetime
    ) -> None:
        self.orders[number] = ContractOrder(number, Decimal(sum), at, to)

    @event(TakenOver)
    def take_over(self, provider: str, sum: str, on: date, by: UUID, at: datetime) -> None:
        """What was paid stands as the first order, which is closed. The rest is due, and needs an order of its own."""
        self.in_force = self.is_taken_over = True
        self.orders[1] = ContractOrder(1, Decimal(sum), at)
        self.entries[1] = MoneyEntry(1, "paid", 1, Decimal(sum), on, "", "", 0)

    @event(TakeoverReversed)
    def reverse_takeover(self, at: datetime) -> None:
        self.in_force, self.orders, self.entries, self.end_state = False, {}, {}, "closed"

    @event(EntryRecorded)
    def record_entry(
        self,
        kind: EntryKind,
        order: int | None,
        provider: str,
        sum: str,
        on: date,
        reference: Personal,
        reason: Personal | None,
        reports_seen: int,
        by: UUID,
        at: datetime,
    ) -> None:
        number, texts = len(self.entries) + 1, (reference.text or "", (reason.text if reason else None) or "")
        self.entries[number] = MoneyEntry(number, kind, order, Decimal(sum), on, *texts, reports_seen)

    @event(EntryReversed)
    def reverse_entry(self, entry: int, reason: Personal, by: UUID, at: datetime) -> None:
        self.entries[entry] = replace(self.entries[entry], reversal=reason.text or "")

    @event(SumForfeited)
    def forfeit(self, demand: UUID, provider: str, sum: str, by: UUID, at: datetime) -> None:
        self.forfeits[demand] = Decimal(sum)

    @event(ForfeitLifted)
    def lift_forfeit(self, demand: UUID, by: UUID, at: datetime) -> None:
        del self.forfeits[demand]

    @event(WriteOffLapsed)
    def let_write_off_lapse(self, entry: int, provider: str, sum: str, at: datetime) -> None:
        self.entries[entry] = replace(self.entries[entry], lapsed=self.entries[entry].lapsed + Decimal(sum))

    @event(ContractRevoked)
    def revoke(self, by: UUID | None, at: datetime) -> None:
        self.is_revoked = True
        self.entries_before_revocation = len(self.entries)

    @event(ContractRestored)
    def restore(self, by: UUID, at: datetime) -> None:
        """What was written off of this revocation's debt must not forgive a later one."""
        self.is_revoked = False
        later = list(self.entries.values())[self.entries_before_revocation :]
        self.lapsed_write_offs |= {entry.number for entry in later if entry.kind == "written-off"}

    # -- helpers

    def _decline_contract(self, reason: Personal | None, at: datetime) -> None:
        if self.end_state != "declined":
            self._require_open_for_signing()
            self._record_contract_declined(reason, at)

    def _add_party_signature(self, party: str, signature: ContractSignature, digest: str, at: datetime) -> None:
        if party not in self.terms.parties:
            raise NotAContractParty
        if digest != self.digest:
            raise ContractTextChanged
        if party in self.signatures:
            return
        self._require_open_for_signing()
        self._record_signed_by_party(party, signature, at)
        if set(self.signatures) == set(self.terms.parties):
            self._record_contract_came_into_force(at)

    def _require_open_for_signing(self) -> None:
        if self.end_state:
            raise ContractAlreadyDeclinedOrClosed
        if self.in_force:
            raise ContractAlreadyInForce

    # -- state

    @event(ContractRedrafted)
    def _record_contract_redrafted(
        self,
        terms: GrantContractTerms,
        text: str,
        digest: Digest,
        requisites: Personal,
        incomplete: tuple[str, ...],
        code: Personal,
        at: datetime,
        standard_terms: Digest | None,
    ) -> None:
        self.terms, self.text, self.digest, self.code = terms, text, digest, code
        self.requisites, self.incomplete = requisites, incomplete
        self.standard_terms = standard_terms
        self.drafted_at.append(at)

    @event(SignedByParty)
    def _record_signed_by_party(self, party: str, signature: ContractSignature, at: datetime) -> None:
        self.signatures[party], self.signed_at[party] = signature, at

    @event(ScanReplaced)
    def _record_scan_replaced(self, scans: tuple[Digest, ...], by: UUID, at: datetime) -> None:
        self.replaced_scans.append(ReplacedScan(scans=self.scans, by=by, at=at))
        recorded_by = self.signatures[APPLICANT_PARTY_CODE].by
        self.signatures[APPLICANT_PARTY_CODE] = ContractSignature(by=recorded_by, scan=scans[0], more_scans=scans[1:])

    @event(ContractCameIntoForce)
    def _record_contract_came_into_force(self, at: datetime) -> None:
        self.in_force = True
        if amount := Decimal(self.terms.amount or 0):
            self.orders[1] = ContractOrder(1, amount, max(self.signed_at.values()))

    @event(DeclinedByApplicant)
    def _record_contract_declined(self, reason: Personal | None, at: datetime) -> None:
        self.end_state = "declined"

    @event(UnsignedContractClosed)
    def _record_contract_closed(
        self, reason: Personal, at: datetime, complaint: UUID | None, revocation: UUID | None = None
    ) -> None:
        self.end_state = "closed"


def contract_stream_id(application: UUID) -> str:
    """Return the stream id of an application's contract."""
    return f"contract:{application}"


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "contract.drawn": GrantContract.ContractDrafted,
    "contract.redrawn": GrantContract.ContractRedrafted,
    "contract.signed": GrantContract.SignedByParty,
    "contract.scan-replaced": GrantContract.ScanReplaced,
    "contract.came-into-force": GrantContract.ContractCameIntoForce,
    "contract.declined": GrantContract.DeclinedByApplicant,
    "contract.closed": GrantContract.UnsignedContractClosed,
    "contract.payment-ordered": GrantContract.PaymentOrdered,
    "contract.taken-over": GrantContract.TakenOver,
    "contract.takeover-reversed": GrantContract.TakeoverReversed,
    "contract.entry-recorded": GrantContract.EntryRecorded,
    "contract.entry-reversed": GrantContract.EntryReversed,
    "contract.sum-forfeited": GrantContract.SumForfeited,
    "contract.forfeit-lifted": GrantContract.ForfeitLifted,
    "contract.write-off-lapsed": GrantContract.WriteOffLapsed,
    "contract.revoked": GrantContract.ContractRevoked,
    "contract.restored": GrantContract.ContractRestored,
}
