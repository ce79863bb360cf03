"""The complete `Sitting` aggregate. It adds corrections, which are possible until the protocol is approved.

The aggregate has one class for each phase, and each extends the previous one: `SittingAgenda` (agenda.py),
`SittingMeeting` (meeting.py), `ProtocolSigning` (signing.py), `SittingScoring` (scoring.py) and `Sitting`. Only
`Sitting` is instantiated.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event

from services.commission.sitting.model.agenda import SittingAgenda
from services.commission.sitting.model.meeting import SittingMeeting
from services.commission.sitting.model.refusals import (
    AgendaItemNotDiscussed,
    AgendaItemsStillUndecided,
    NewDecisionReasonsRequired,
    ProtocolNotFinal,
)
from services.commission.sitting.model.scoring import SittingScoring
from services.commission.sitting.model.signing import ProtocolSigning
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.model.voting import MemberVoteChoice, VoteCountResult
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner, FreeText, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent

ReasonsByApplication = Mapping[UUID, Personal]
"""New reasons, by application, for the decisions that a correction reverses."""


class Sitting(SittingScoring):
    """One sitting (meeting) at which a commission or council decides on several applications (Karaganda 2019 act,
    §5.3-5.6).
    """

    class RollCallCorrected(Aggregate.Event, SensitiveModel):
        present: tuple[UUID, ...]
        quorum: bool
        reason: FreeText
        at: datetime

    class DiscussionNoteCorrected(Aggregate.Event, SensitiveModel):
        application: UUID
        note: Personal
        reason: FreeText

    class VoteCorrected(Aggregate.Event, SensitiveModel):
        application: UUID
        member: UUID
        choice: MemberVoteChoice
        reason: FreeText

    class VoteReopened(Aggregate.Event, SensitiveModel):
        """The votes on an agenda item were cleared. `was_decided` says whether they had already been counted."""

        application: UUID
        was_decided: bool
        reason: FreeText
        at: datetime

    class AgendaItemSentBack(Aggregate.Event):
        """The official who decides the application asked the commission or council to hear it again at another sitting."""

        application: UUID
        reason: Personal
        at: datetime

    class ObjectionAnswered(Aggregate.Event):
        application: UUID
        objection: UUID
        answer: Personal

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner | None:
        """Return the applicant of the event's agenda item.

        A text about the whole sitting, such as the reason for a correction, is encrypted for its first applicant.
        """
        applications = [vars(event)["application"]] if "application" in vars(event) else self.items
        return next(filter(None, (get_applicant(str(application)) for application in applications)), None)

    def list_applications(self) -> Iterable[UUID]:
        return self.items.keys()

    # -- rules: a correction voids all signatures; nothing can be corrected after the approval

    def correct_roll_call(
        self, present: Iterable[UUID], reason: str, at: datetime, reasons: ReasonsByApplication | None = None
    ) -> None:
        """Correct who was present and count each vote again. If the quorum is lost, all decisions are void."""
        self._require_sitting_correctable()
        composition = self.roll_call.composition
        attendees = self._sort_attendees_in_membership_order(composition, present)
        if attendees == self.roll_call.present:
            return
        decided = [i for i in self.active_agenda_items if i.vote_count and not self.terms.competition]
        silent = {i.application: self._treat_missing_votes_as_abstentions(i, attendees) for i in decided}
        counts = {i.application: self._count_votes(i, i.votes | silent[i.application], attendees) for i in decided}
        quorum = self._is_quorum_present(composition, attendees)
        if quorum:
            self._require_reasons_for_reversed_decisions(counts, reasons or {})
        self._reopen_protocol("roll-call", reason, at)
        self._record_roll_call_corrected(attendees, quorum, reason, at)
        if quorum:
            self._record_recounted_decisions(counts, reasons or {}, silent)

    def correct_discussion_note(self, application: UUID, note: Personal, reason: str, at: datetime) -> None:
        self._require_sitting_correctable()
        if self._get_discussed_item(application).note != note:
            self._reopen_protocol("note", reason, at)
            self._record_discussion_note_corrected(application, note, reason)

    def correct_vote(
        self,
        application: UUID,
        member: UUID,
        choice: MemberVoteChoice,
        reason: str,
        at: datetime,
        reasons: Personal | None = None,
        ground: str | None = None,
    ) -> None:
        """Correct a member's recorded vote. If the item is already decided, count the vote again."""
        self._require_sitting_correctable()
        item = self._get_discussed_item(application)
        self._require_may_vote(item, member, choice)
        if item.votes.get(member) == choice:
            return
        new_reasons = {application: reasons} if reasons else {}
        votes = {**item.votes, member: choice}
        counts = {application: self._count_votes(item, votes, self.roll_call.present)} if item.vote_count else {}
        self._require_reasons_for_reversed_decisions(counts, new_reasons)
        self._reopen_protocol("vote", reason, at)
        self._record_vote_corrected(application, member, choice, reason)
        self._record_recounted_decisions(counts, new_reasons, ground=ground)

    def correct_decision_reasons(
        self, application: UUID, reasons: Personal, reason: str, at: datetime, ground: str | None = None
    ) -> None:
        """Correct the reasons of a decision and, if one is given, the ground of a refusal."""
        self._require_sitting_correctable()
        item = self._get_discussed_item(application)
        if item.vote_count is None:
            raise AgendaItemsStillUndecided(undecided=1)
        is_ground_new = item.vote_count.outcome == "refused" and ground not in (None, item.ground)
        if is_ground_new:
            self._require_sitting_decides_by_vote()
        if item.reasons != reasons or is_ground_new:
            self._reopen_protocol("reasons", reason, at)
            self._record_recounted_decisions({application: item.vote_count}, {application: reasons}, ground=ground)

    def repeat_decision(self, application: UUID) -> None:
        """Record an item's decision again, unchanged. Its case needs that after a correction of the roll call."""
        if count := self.get_agenda_item(application).vote_count:
            self._record_recounted_decisions({application: count}, {})

    def reopen_vote(self, application: UUID, reason: str, at: datetime) -> None:
        """Clear an item's votes and decision, so that its proposal can be changed and voted on again."""
        self._require_sitting_decides_by_vote()
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        if item.votes:
            self._reopen_protocol("vote", reason, at)
            self._record_vote_reopened(application, item.vote_count is not None, reason, at)

    def send_item_back(self, application: UUID, reason: Personal, at: datetime) -> None:
        """Mark a decided application as sent back, so that another sitting can decide it again.

        This sitting's final protocol does not change, because other cases rely on it.
        """
        if not (self.protocol and self.protocol.is_final):
            raise ProtocolNotFinal
        if not self.get_agenda_item(application).is_sent_back:
            self._record_agenda_item_sent_back(application, reason, at)

    def answer_objection(self, application: UUID, objection: UUID, answer: Personal) -> None:
        """Record or replace the commission's answer to an applicant's objection.

        Answers are not part of the protocol's signed text, so existing signatures stay valid.
        """
        self._require_sitting_correctable()
        if self.get_agenda_item(application).answers.get(objection) != answer:
            self._record_objection_answered(application, objection, answer)

    # -- helpers

    def _get_discussed_item(self, application: UUID) -> AgendaItem:
        item = self.get_agenda_item(application)
        if item.note is None:
            raise AgendaItemNotDiscussed
        return item

    def _require_reasons_for_reversed_decisions(
        self, counts: Mapping[UUID, VoteCountResult], reasons: ReasonsByApplication
    ) -> None:
        reversed_items = [
            a for a, new in counts.items() if (old := self.items[a].vote_count) and old.outcome != new.outcome
        ]
        if any(a not in reasons for a in reversed_items):
            raise NewDecisionReasonsRequired

    def _treat_missing_votes_as_abstentions(
        self, item: AgendaItem, attendees: tuple[UUID, ...]
    ) -> dict[UUID, MemberVoteChoice]:
        """Return an abstention for each present member without a recorded vote, if the rules allow abstaining."""
        non_voters = [m for m in attendees if m not in item.votes and m not in item.recused]
        return dict.fromkeys(non_voters, MemberVoteChoice.ABSTAIN) if self.terms.rules.abstention else {}

    def _record_recounted_decisions(
        self,
        counts: Mapping[UUID, VoteCountResult],
        reasons: ReasonsByApplication,
        silent: Mapping[UUID, Iterable[UUID]] | None = None,
        ground: str | None = None,
    ) -> None:
        for application, count in counts.items():
            item = self.items[application]
            item_reasons, at = reasons.get(application, item.reasons), item.decided_at
            if item_reasons is not None and at is not None:
                non_voters = tuple((silent or {}).get(application, ()))
                item_ground = ground or item.ground if count.outcome == "refused" else None
                self._record_agenda_item_decided(
                    application, count, item_reasons, non_voters, at, item.conclusion, item_ground, item.calculated
                )

    # -- state

    @event(RollCallCorrected)
    def _record_roll_call_corrected(self, present: tuple[UUID, ...], quorum: bool, reason: str, at: datetime) -> None:
        self.roll = replace(self.roll_call, present=present, quorum=quorum)
        if not quorum:
            self._end_sitting_and_clear_agenda("no-quorum")

    @event(DiscussionNoteCorrected)
    def _record_discussion_note_corrected(self, application: UUID, note: Personal, reason: str) -> None:
        self.items[application].note = note

    @event(VoteCorrected)
    def _record_vote_corrected(self, application: UUID, member: UUID, choice: MemberVoteChoice, reason: str) -> None:
        self.items[application].votes[member] = choice

    @event(VoteReopened)
    def _record_vote_reopened(self, application: UUID, was_decided: bool, reason: str, at: datetime) -> None:
        item = self.items[application]
        item.votes, item.vote_count, item.reasons, item.decided_at = {}, None, None, None
        item.ground, item.answers, item.revote_reason = None, {}, reason

    @event(AgendaItemSentBack)
    def _record_agenda_item_sent_back(self, application: UUID, reason: Personal, at: datetime) -> None:
        self.items[application].is_sent_back = True

    @event(ObjectionAnswered)
    def _record_objection_answered(self, application: UUID, objection: UUID, answer: Personal) -> None:
        self.items[application].answers[objection] = answer


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "sitting.convened": Sitting.SittingConvened,
    "sitting.item-added": SittingAgenda.AgendaItemAdded,
    "sitting.item-taken-off": SittingAgenda.AgendaItemRemoved,
    "sitting.postponed": SittingAgenda.SittingPostponed,
    "sitting.cancelled": SittingAgenda.SittingCancelled,
    "sitting.member-joined": SittingAgenda.MemberJoined,
    "sitting.convocation-shown": SittingAgenda.InvitationDelivered,
    "sitting.convocation-opened": SittingAgenda.InvitationOpened,
    "sitting.roll-called": SittingMeeting.RollCallTaken,
    "sitting.recused": SittingMeeting.MemberRecused,
    "sitting.discussed": SittingMeeting.AgendaItemDiscussed,
    "sitting.help-proposed": SittingMeeting.BenefitProposed,
    "sitting.sum-proposed": SittingMeeting.SumProposed,
    "sitting.calculated": SittingMeeting.AgendaItemCalculated,
    "sitting.voted": SittingMeeting.MemberVoted,
    "sitting.vote-recorded": SittingMeeting.VoteRecorded,
    "sitting.decided": SittingMeeting.AgendaItemDecided,
    "sitting.points-given": SittingScoring.PointsGiven,
    "sitting.points-recorded": SittingScoring.PointsRecorded,
    "sitting.points-corrected": SittingScoring.PointsCorrected,
    "sitting.points-added": SittingScoring.PointsAdded,
    "sitting.ranked": SittingScoring.AgendaItemRanked,
    "sitting.excluded": SittingScoring.ApplicationExcluded,
    "sitting.reinstated": SittingScoring.ApplicationReinstated,
    "sitting.protocol-drawn": ProtocolSigning.ProtocolDrafted,
    "sitting.protocol-reopened": ProtocolSigning.ProtocolReopened,
    "sitting.protocol-signed": ProtocolSigning.ProtocolSigned,
    "sitting.protocol-not-signed": ProtocolSigning.MemberDidNotSignProtocol,
    "sitting.protocol-approved": ProtocolSigning.ProtocolApproved,
    "sitting.protocol-scan-added": ProtocolSigning.ProtocolScanAdded,
    "sitting.roll-call-corrected": Sitting.RollCallCorrected,
    "sitting.note-corrected": Sitting.DiscussionNoteCorrected,
    "sitting.vote-corrected": Sitting.VoteCorrected,
    "sitting.vote-reopened": Sitting.VoteReopened,
    "sitting.item-sent-back": Sitting.AgendaItemSentBack,
    "sitting.objection-answered": Sitting.ObjectionAnswered,
}
