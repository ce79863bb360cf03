"""The third layer of the `Sitting` aggregate: drafting, signing and approving the protocol."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Container, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import Field

from services.commission.sitting.model.meeting import SittingMeeting
from services.commission.sitting.model.protocol_text import LATEST_PROTOCOL_FORMAT_VERSION, build_protocol_json_to_sign
from services.commission.sitting.model.refusals import (
    AgendaItemsStillUndecided,
    DecidingBodyHasNoChair,
    DissentAfterSignature,
    MemberAlreadySignedProtocol,
    NoAgendaItemDecided,
    NotAProtocolSigner,
    NotThePresidingMember,
    ProtocolAlreadyApproved,
    ProtocolTextChanged,
    SignaturesMissing,
    SittingDidNotTakePlace,
    SittingProtocolNotDrafted,
)
from services.commission.sitting.model.state import (
    NO_EXCLUSIONS,
    ProtocolExclusions,
    ProtocolSignatureOrRefusal,
    RollCall,
    ScanAddition,
    SittingProtocol,
)
from shared.contracts.canonical import digest_of
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate

CorrectionKind = Literal["roll-call", "note", "vote", "reasons"]


class ProtocolSigning(SittingMeeting):
    """The base class of `Sitting` that drafts, signs and approves its protocol (Karaganda 2019 act, §5.5 and §5.6)."""

    class ProtocolDrafted(Aggregate.Event):
        number: str
        digest: str
        signers: tuple[UUID, ...]
        approver: UUID | None
        at: datetime
        form: int = 1
        files: dict[str, str] = Field(default_factory=dict)

    class ProtocolReopened(Aggregate.Event, SensitiveModel):
        """A correction reopened the protocol, which voids all its signatures."""

        corrected: CorrectionKind
        reason: FreeText
        at: datetime

    class ProtocolSigned(Aggregate.Event):
        member: UUID
        digest: str
        dissent: Personal | None
        at: datetime
        scans: tuple[str, ...] = ()
        entered_by: UUID | None = None

    class MemberDidNotSignProtocol(Aggregate.Event):
        member: UUID
        reason: Personal
        at: datetime

    class ProtocolApproved(Aggregate.Event):
        by: UUID
        at: datetime
        scans: tuple[str, ...] = ()
        entered_by: UUID | None = None

    class ProtocolScanAdded(Aggregate.Event):
        scans: tuple[str, ...]
        by: UUID
        at: datetime

    # -- rules

    def prepare_protocol(self, number: str, excluded: ProtocolExclusions = NO_EXCLUSIONS) -> SittingProtocol:
        """Return the protocol to be drafted, still without its digest. Every item must be decided or off the agenda.

        Raises SittingDidNotTakePlace, AgendaItemsStillUndecided, NoAgendaItemDecided or DecidingBodyHasNoChair.
        """
        self._require_sitting_was_held()
        if undecided := [i for i in self.active_agenda_items if not i.vote_count]:
            raise AgendaItemsStillUndecided(undecided=len(undecided))
        if not self.active_agenda_items:
            raise NoAgendaItemDecided
        approver = self._get_approver(excluded.from_approving)
        signers = self._list_signers({approver, *excluded.from_signing})
        return SittingProtocol(number, "", signers, approver, LATEST_PROTOCOL_FORMAT_VERSION)

    def draft_protocol(
        self, number: str, files: Mapping[str, str], at: datetime, excluded: ProtocolExclusions = NO_EXCLUSIONS
    ) -> None:
        """Draft the sitting's protocol and freeze its text, which refers to its documents by digest.

        Does nothing if it is already drafted.
        """
        protocol = self.prepare_protocol(number, excluded)
        if self.protocol is None:
            digest = digest_of(build_protocol_json_to_sign(self, replace(protocol, files=files)))
            self._record_protocol_drafted(
                number, digest, protocol.signers, protocol.approver, at, LATEST_PROTOCOL_FORMAT_VERSION, dict(files)
            )

    def sign_protocol(
        self,
        member: UUID,
        digest: str,
        at: datetime,
        dissent: Personal | None = None,
        scans: tuple[str, ...] = (),
        entered_by: UUID | None = None,
    ) -> None:
        """Record a member's signature of the text with this digest, optionally with a dissenting opinion.

        For a signature on paper, `scans` holds the digests of the files that show it. The secretary records such a
        signature, so the member may still sign again to add a dissenting opinion, until the protocol is final.
        """
        protocol = self._get_protocol_for_signer(member)
        self._require_current_protocol_digest(digest)
        answer = protocol.answers.get(member)
        if answer and answer.signed:
            if dissent and dissent != answer.dissent and not (scans or answer.scans):
                raise DissentAfterSignature
            adds_dissent = answer.scans and dissent and not (scans and answer.dissent)
            if not adds_dissent:
                return
        if protocol.is_approved or (dissent and protocol.is_final):
            raise ProtocolAlreadyApproved
        self._record_protocol_signed(member, digest, dissent, at, scans, entered_by)

    def record_member_did_not_sign(self, member: UUID, reason: Personal, at: datetime) -> None:
        """Record, with a reason, that a member refuses or is unable to sign the protocol."""
        protocol = self._get_protocol_for_signer(member)
        answer = protocol.answers.get(member)
        if answer and answer.signed:
            raise MemberAlreadySignedProtocol
        if answer is None:
            self._record_protocol_not_signed(member, reason, at)

    def approve_protocol(
        self, by: UUID, digest: str, at: datetime, scans: tuple[str, ...] = (), entered_by: UUID | None = None
    ) -> None:
        """Approve the protocol as the presiding member, once every signer has signed or been recorded as not
        signing. An approval on paper has `scans`, and is `entered_by` the secretary.
        """
        protocol = self.drafted_protocol
        if by != protocol.approver:
            raise NotThePresidingMember
        self._require_current_protocol_digest(digest)
        if protocol.pending_signers:
            raise SignaturesMissing(missing=len(protocol.pending_signers))
        if not protocol.is_approved:
            self._record_protocol_approved(by, at, scans, entered_by)

    def add_protocol_scans(self, digest: str, scans: Iterable[str], by: UUID, at: datetime) -> None:
        """Add files to the protocol's scan, even if the protocol is final. The earlier files stay, as they are proof."""
        protocol = self.drafted_protocol
        self._require_current_protocol_digest(digest)
        if new_scans := tuple(scan for scan in scans if scan not in protocol.scans):
            self._record_protocol_scan_added(new_scans, by, at)

    # -- reading

    @property
    def drafted_protocol(self) -> SittingProtocol:
        """The sitting's current protocol. Raises SittingProtocolNotDrafted if none is drafted."""
        if self.protocol is None:
            raise SittingProtocolNotDrafted
        return self.protocol

    # -- helpers

    def _require_sitting_was_held(self) -> RollCall:
        if self.end_reason:
            raise SittingDidNotTakePlace
        return self.roll_call

    def _require_sitting_correctable(self) -> None:
        self._require_sitting_was_held()
        if self.protocol and self.protocol.is_final:
            raise ProtocolAlreadyApproved

    def _reopen_protocol(self, corrected: CorrectionKind, reason: str, at: datetime) -> None:
        if self.protocol:
            self._record_protocol_reopened(corrected, reason, at)

    def _list_signers(self, excluded: Container[UUID | None]) -> tuple[UUID, ...]:
        """Return the protocol's signers: all members or only those present, plus the secretary, as the rules say."""
        roll = self.roll_call
        members = roll.composition.members if self.terms.signers == "all" else roll.present
        secretary = roll.composition.secretary if self.terms.secretary_signs else None
        return tuple(m for m in dict.fromkeys((*members, secretary)) if m and m not in excluded)

    def _get_approver(self, excluded: Container[UUID]) -> UUID | None:
        """Return the member who must approve the protocol, or None if no approval is needed.

        The approver is the member who presided or, if nobody did, the chair. A member in `excluded` is skipped in
        favour of the chair, then the deputy, then the first other member who was present.
        """
        if not self.terms.approved:
            return None
        roll = self.roll_call
        candidates = (self.get_presiding_member(), roll.composition.chair, roll.composition.deputy, *roll.present)
        approver = next((member for member in candidates if member and member not in excluded), None)
        if approver is None:
            raise DecidingBodyHasNoChair
        return approver

    def _get_protocol_for_signer(self, member: UUID) -> SittingProtocol:
        protocol = self.drafted_protocol
        if member not in protocol.signers:
            raise NotAProtocolSigner
        return protocol

    def _require_current_protocol_digest(self, digest: str) -> None:
        if digest != self.drafted_protocol.digest:
            raise ProtocolTextChanged

    # -- state

    @event(ProtocolDrafted)
    def _record_protocol_drafted(
        self,
        number: str,
        digest: str,
        signers: tuple[UUID, ...],
        approver: UUID | None,
        at: datetime,
        form: int,
        files: dict[str, str],
    ) -> None:
        self.protocol = SittingProtocol(number, digest, signers, approver, form, files)
        self.protocol_drafted_at.append(at)

    @event(ProtocolReopened)
    def _record_protocol_reopened(self, corrected: CorrectionKind, reason: str, at: datetime) -> None:
        self.protocol = None

    @event(ProtocolSigned)
    def _record_protocol_signed(
        self,
        member: UUID,
        digest: str,
        dissent: Personal | None,
        at: datetime,
        scans: tuple[str, ...],
        entered_by: UUID | None,
    ) -> None:
        self.drafted_protocol.answers[member] = ProtocolSignatureOrRefusal(True, at, dissent, None, scans, entered_by)
        self._attach_scans_to_protocol(scans)

    @event(MemberDidNotSignProtocol)
    def _record_protocol_not_signed(self, member: UUID, reason: Personal, at: datetime) -> None:
        self.drafted_protocol.answers[member] = ProtocolSignatureOrRefusal(False, at, reason=reason)

    @event(ProtocolApproved)
    def _record_protocol_approved(
        self, by: UUID, at: datetime, scans: tuple[str, ...], entered_by: UUID | None
    ) -> None:
        self.drafted_protocol.approval = ProtocolSignatureOrRefusal(True, at, scans=scans, entered_by=entered_by)
        self._attach_scans_to_protocol(scans)

    @event(ProtocolScanAdded)
    def _record_protocol_scan_added(self, scans: tuple[str, ...], by: UUID, at: datetime) -> None:
        self._attach_scans_to_protocol(scans, ScanAddition(by, at))

    def _attach_scans_to_protocol(self, scans: tuple[str, ...], addition: ScanAddition | None = None) -> None:
        for scan in scans:
            self.drafted_protocol.scans.setdefault(scan, addition)
