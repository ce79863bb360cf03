"""The first layer of the `Sitting` aggregate: date, place, agenda and invited members."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime
from uuid import UUID

from eventsourcing.domain import event

from services.commission.body.domain import DecidingBodyMembership
from services.commission.body.rules import SittingRules
from services.commission.sitting.model.competition_refusals import CallsDiffer
from services.commission.sitting.model.refusals import (
    AgendaItemAlreadyDecided,
    ApplicationNotOnAgenda,
    DecidingBodyHasNoChair,
    NotADecidingBodyMember,
    SittingAlreadyStarted,
    SittingDidNotTakePlace,
    SittingStartNotInFuture,
    VotingRulesDiffer,
)
from services.commission.sitting.model.state import (
    AgendaEntry,
    AgendaItem,
    AgendaRemovalReason,
    RollCall,
    SittingProtocol,
)
from shared.case.date_plausibility import require_plausible_date
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate


class SittingAgenda(Aggregate):
    """The base class of `Sitting` that handles what is planned in advance: the date, the agenda and the invitations.

    `SittingMeeting` and `ProtocolSigning` extend it.
    """

    is_cached = True

    class SittingConvened(Aggregate.Created):
        sitting: UUID
        body: UUID
        starts_at: datetime
        place: str
        terms: SittingRules
        agenda: tuple[AgendaEntry, ...]
        composition: DecidingBodyMembership
        at: datetime

    class AgendaItemAdded(Aggregate.Event):
        entry: AgendaEntry
        at: datetime

    class AgendaItemRemoved(Aggregate.Event):
        application: UUID
        why: AgendaRemovalReason
        moved_to: UUID | None
        at: datetime

    class SittingPostponed(Aggregate.Event):
        starts_at: datetime | None
        composition: DecidingBodyMembership
        reason: str
        at: datetime

    class SittingCancelled(Aggregate.Event):
        reason: str
        at: datetime

    class MemberJoined(Aggregate.Event):
        member: UUID

    class InvitationDelivered(Aggregate.Event):
        member: UUID

    class InvitationOpened(Aggregate.Event):
        member: UUID

    @staticmethod
    def create_id(sitting: UUID) -> str:
        return f"sitting:{sitting}"

    @event(SittingConvened)
    def __init__(
        self,
        sitting: UUID,
        body: UUID,
        starts_at: datetime,
        place: str,
        terms: SittingRules,
        agenda: tuple[AgendaEntry, ...],
        composition: DecidingBodyMembership,
        at: datetime,
    ) -> None:
        self.sitting, self.body, self.starts_at, self.place = sitting, body, starts_at, place
        self.terms, self.composition = terms, composition
        self.items = {e.application: AgendaItem(e.application, e.person, e.conclusion, e.kept) for e in agenda}
        self.delivered_to: set[UUID] = set()
        self.read_by: set[UUID] = set()
        self.roll: RollCall | None = None
        self.end_reason: AgendaRemovalReason | None = None
        self.protocol: SittingProtocol | None = None
        self.protocol_drafted_at: list[datetime] = []

    # -- rules

    def add_agenda_item(self, entry: AgendaEntry, terms: SittingRules, at: datetime) -> None:
        """Put another application on the agenda, before the sitting begins.

        A sitting that ranks a call by points accepts an application until its protocol is drafted, because the ranking
        must include every application of the call.
        """
        if entry.application in self.items and not self.items[entry.application].removal_reason:
            return
        if not self.accepts_new_agenda_items_after_start:
            self._require_sitting_not_started()
        get_common_sitting_rules([self.terms, terms])
        self._record_agenda_item_added(entry, at)

    def remove_agenda_item(
        self, application: UUID, why: AgendaRemovalReason, at: datetime, moved_to: UUID | None = None
    ) -> None:
        """Remove an undecided application from the agenda, permanently or to move it to another sitting.

        This is allowed even after the sitting has begun.
        """
        if application in self.items and self.items[application].removal_reason == why:
            return
        if self.get_agenda_item(application).vote_count:
            raise AgendaItemAlreadyDecided
        self._record_agenda_item_removed(application, why, moved_to, at)

    def withdraw_agenda_item(self, application: UUID, at: datetime) -> None:
        """Remove the item of a withdrawn case.

        The item may have a result that its case has lost, because an earlier release corrected the roll call.
        """
        self._record_agenda_item_removed(self.get_agenda_item(application).application, "withdrawn", None, at)

    def postpone_sitting(
        self, starts_at: datetime | None, composition: DecidingBodyMembership, reason: str, at: datetime
    ) -> None:
        """Move the sitting to another date, with the members that the commission or council has on that date.

        If no date is given, all items are removed from the agenda.
        """
        if self.end_reason == "postponed" and starts_at is None:
            return
        self._require_sitting_not_started()
        if starts_at is not None:
            validate_sitting_date(self.terms.to_local_time(starts_at), composition, at)
        if starts_at != self.starts_at:
            self._record_sitting_postponed(starts_at, composition, reason, at)

    def cancel_sitting(self, reason: str, at: datetime) -> None:
        if self.end_reason != "cancelled":
            self._require_sitting_not_started()
            self._record_sitting_cancelled(reason, at)

    def invite_new_member(self, member: UUID) -> None:
        """Invite a member who joined the commission or council after the sitting was convened.

        The cases on the agenda are not affected: their completed steps stay complete.
        """
        if member not in self.composition.members and not self.roll and not self.end_reason:
            self._record_member_joined(member)

    def mark_invitation_delivered(self, member: UUID) -> None:
        """Record that the invitation to the sitting was delivered, because it appeared in the member's task list."""
        self._require_member_invited(member)
        if member not in self.delivered_to:
            self._record_invitation_delivered(member)

    def mark_invitation_read(self, member: UUID) -> None:
        """Record that the member has read the invitation to the sitting, which implies that it was delivered."""
        self.mark_invitation_delivered(member)
        if member not in self.read_by:
            self._record_invitation_opened(member)

    # -- reading

    def get_agenda_item(self, application: UUID) -> AgendaItem:
        """Return the application's agenda item. Raises ApplicationNotOnAgenda if it is not, or no longer, on the agenda."""
        if application not in self.items or self.items[application].removal_reason:
            raise ApplicationNotOnAgenda
        return self.items[application]

    def get_agenda_position(self, item: AgendaItem) -> int:
        """Return the item's number on the agenda, which stays the same when an earlier item is deferred."""
        return list(self.items).index(item.application) + 1

    def as_personal_data(self, application: UUID, text: str) -> Personal:
        """Wrap text about an application so that it is encrypted with the applicant's key. Raises ApplicationNotOnAgenda."""
        return Personal(person=self.get_agenda_item(application).person, text=text)

    def get_agenda_item_removal_reason(self, application: UUID) -> AgendaRemovalReason | None:
        """Return why the application was removed from this agenda, or None if it was not."""
        return self.items[application].removal_reason if application in self.items else None

    def to_local_date(self, at: datetime) -> date:
        """Return the date of an instant in the local time zone of the commission or council."""
        return self.terms.to_local_date(at)

    def is_invited(self, member: UUID) -> bool:
        return member in self.composition.members

    @property
    def state(self) -> str:
        if self.end_reason:
            return self.end_reason
        if self.protocol:
            final = "approved" if self.protocol.is_approved else "signed"
            return final if self.protocol.is_final else "recorded"
        return "begun" if self.roll else "scheduled"

    @property
    def active_agenda_items(self) -> list[AgendaItem]:
        return [item for item in self.items.values() if not item.removal_reason]

    @property
    def accepts_new_agenda_items_after_start(self) -> bool:
        return self.terms.competition is not None and not (self.end_reason or self.protocol)

    def _require_sitting_not_started(self) -> None:
        if self.end_reason:
            raise SittingDidNotTakePlace
        if self.roll:
            raise SittingAlreadyStarted

    def _require_member_invited(self, member: UUID) -> None:
        if not self.is_invited(member):
            raise NotADecidingBodyMember

    # -- state

    @event(AgendaItemAdded)
    def _record_agenda_item_added(self, entry: AgendaEntry, at: datetime) -> None:
        self.items[entry.application] = AgendaItem(entry.application, entry.person, entry.conclusion, entry.kept)

    @event(AgendaItemRemoved)
    def _record_agenda_item_removed(
        self, application: UUID, why: AgendaRemovalReason, moved_to: UUID | None, at: datetime
    ) -> None:
        item = self.items[application]
        item.removal_reason = why
        item.vote_count = item.standing = item.reasons = item.ground = item.decided_at = None
        item.is_excluded = False

    @event(SittingPostponed)
    def _record_sitting_postponed(
        self, starts_at: datetime | None, composition: DecidingBodyMembership, reason: str, at: datetime
    ) -> None:
        if starts_at is None:
            self._end_sitting_and_clear_agenda("postponed")
        else:
            self.starts_at, self.composition = starts_at, composition
            self.delivered_to, self.read_by = set(), set()

    @event(SittingCancelled)
    def _record_sitting_cancelled(self, reason: str, at: datetime) -> None:
        self._end_sitting_and_clear_agenda("cancelled")

    @event(MemberJoined)
    def _record_member_joined(self, member: UUID) -> None:
        members = (*self.composition.members, member)
        self.composition = self.composition.model_copy(update={"members": members})

    @event(InvitationDelivered)
    def _record_invitation_delivered(self, member: UUID) -> None:
        self.delivered_to.add(member)

    @event(InvitationOpened)
    def _record_invitation_opened(self, member: UUID) -> None:
        self.read_by.add(member)

    def _end_sitting_and_clear_agenda(self, why: AgendaRemovalReason) -> None:
        self.end_reason = why
        for item in self.active_agenda_items:
            item.removal_reason = why


def validate_sitting_date(starts_at: datetime, composition: DecidingBodyMembership, at: datetime) -> None:
    """Check that a sitting is planned for the near future and that the commission or council has a chair on that day.

    Raises SittingStartNotInFuture, DateTooFarFromToday or DecidingBodyHasNoChair.
    """
    if starts_at <= at:
        raise SittingStartNotInFuture(starts_at=starts_at)
    require_plausible_date(starts_at, at, "/starts_at")
    if composition.chair is None:
        raise DecidingBodyHasNoChair


def get_common_sitting_rules(terms: list[SittingRules]) -> SittingRules:
    """Return the sitting rules (voting, signers) that all applications on one agenda share.

    Raises CallsDiffer or VotingRulesDiffer if they differ.
    """
    if len({(rules.procedure, rules.call) for other in terms if (rules := other.competition)}) > 1:
        raise CallsDiffer
    if any(other != terms[0] for other in terms):
        raise VotingRulesDiffer
    return terms[0]
