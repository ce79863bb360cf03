"""The second layer of the `Sitting` aggregate: roll call, recusals, discussion and an open vote on each item."""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Annotated
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.refusals import BenefitProposalAlreadyVotedOn
from services.commission.body.domain import DecidingBodyMembership
from services.commission.sitting.model.agenda import SittingAgenda
from services.commission.sitting.model.competition_refusals import DecidedByPoints
from services.commission.sitting.model.refusals import (
    AbstentionNotAllowed,
    AgendaItemAlreadyDecided,
    AgendaItemNotDiscussed,
    AllMembersExcludedFromVote,
    AttendanceNotRecordedYet,
    DecidingBodyHasNoChair,
    ExpertConclusionChanged,
    MemberAbsentFromSitting,
    MemberAlreadyVoted,
    MemberExcludedFromVote,
    NoQuorum,
    NotADecidingBodyMember,
    SittingDidNotTakePlace,
    SittingNotStartedYet,
    StatedTimeBeforeRollCall,
    VotesMissing,
)
from services.commission.sitting.model.state import AgendaItem, RollCall
from services.commission.sitting.model.voting import MemberVoteChoice, VoteCountResult, count_votes, has_quorum
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving, Proposed
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate
from shared.refusal import Refused


class SittingMeeting(SittingAgenda):
    """The base class of `Sitting` for the meeting itself, up to the decision on each agenda item."""

    class RollCallTaken(Aggregate.Event):
        composition: DecidingBodyMembership
        present: tuple[UUID, ...]
        quorum: bool
        at: datetime

    class MemberRecused(Aggregate.Event):
        application: UUID
        member: UUID
        reason: Personal

    class AgendaItemDiscussed(Aggregate.Event):
        """An agenda item was discussed.

        `conclusion` is the digest of the expert conclusion that the members saw and will vote on.
        """

        application: UUID
        note: Personal
        at: datetime
        conclusion: str | None = None

    class BenefitProposed(Aggregate.Event, SensitiveModel):
        """A benefit and its quantity were proposed for the commission to vote on."""

        application: UUID
        gives: Annotated[Proposed, Sensitive(Proposed(what="", count=""))]

    class SumProposed(Aggregate.Event, SensitiveModel):
        """A sum in tenge was proposed for the commission to vote on. It is at most the sum that the applicant requested."""

        application: UUID
        sum: SensitiveText
        reason: Personal | None = None

    class AgendaItemCalculated(Aggregate.Event, SensitiveModel):
        """What the procedure's rules advised when the body refused an item or excluded it."""

        application: UUID
        calculation: Annotated[Calculation | None, Sensitive(None)]

    class MemberVoted(Aggregate.Event):
        application: UUID
        member: UUID
        choice: MemberVoteChoice

    class VoteRecorded(Aggregate.Event):
        """The secretary recorded a vote that a member gave by a show of hands."""

        application: UUID
        member: UUID
        choice: MemberVoteChoice

    class AgendaItemDecided(Aggregate.Event, SensitiveModel):
        """The vote on an agenda item was closed and counted.

        `silent` lists present members who did not vote; they count as abstaining. `conclusion` is the digest of the
        expert conclusion that the members saw. `ground` is the legal ground of a refusal. `calculated` has the
        proposed benefit's payments, whatever the outcome, because a corrected vote may still grant them.
        """

        application: UUID
        count: VoteCountResult
        reasons: Personal
        silent: tuple[UUID, ...]
        at: datetime
        conclusion: str | None = None
        ground: Annotated[str | None, Sensitive(None)] = None
        calculated: Annotated[Giving | None, Sensitive(None)] = None

    # -- rules

    def take_roll_call(self, present: Iterable[UUID], composition: DecidingBodyMembership, at: datetime) -> None:
        """Record which of that day's members are present. Without a quorum, all items leave the agenda."""
        attendees = self._sort_attendees_in_membership_order(composition, present)
        if self.roll and self.roll.present == attendees:
            return
        self._require_sitting_not_started()
        if at < self.starts_at:
            raise SittingNotStartedYet(starts_at=self.terms.to_local_time(self.starts_at))
        if composition.chair is None:
            raise DecidingBodyHasNoChair
        self._record_roll_call_taken(composition, attendees, self._is_quorum_present(composition, attendees), at)

    def recuse_member(self, application: UUID, member: UUID, reason: Personal) -> None:
        """Exclude a member from the vote on an agenda item.

        This must happen before the decision and before the member votes.
        """
        item = self._get_undecided_agenda_item(application)
        self._require_deciding_body_member(member)
        if member in item.votes:
            raise MemberAlreadyVoted
        if member not in item.recused:
            self._record_member_recused(application, member, reason)

    def bar_member(self, application: UUID, member: UUID, reason: Personal) -> None:
        """Recuse a member who may not decide the item. A vote that the member has already cast is not counted."""
        item = self.get_agenda_item(application)
        if item.vote_count is None and member not in item.recused:
            self._record_member_recused(application, member, reason)

    def discuss_agenda_item(
        self, application: UUID, note: Personal, at: datetime, conclusion: str | None = None
    ) -> None:
        """Record the discussion of an item, with a note and the current expert conclusion. Requires a quorum."""
        item = self._get_agenda_item_with_quorum(application)
        if at < self.roll_call.at:
            raise StatedTimeBeforeRollCall(at=self.terms.to_local_time(self.roll_call.at))
        if item.note is None:
            self._record_agenda_item_discussed(application, note, at, conclusion)

    def propose_benefit(self, application: UUID, gives: Proposed) -> None:
        """Set the benefit on which the commission votes. It can be changed until the first vote is cast."""
        item = self._get_undecided_agenda_item(application)
        if item.proposed == gives:
            return
        if item.votes:
            raise BenefitProposalAlreadyVotedOn
        self._record_benefit_proposed(application, gives)

    def propose_sum(self, application: UUID, amount: str, reason: Personal | None = None) -> None:
        """Set the sum on which the commission votes. It can be changed until the first vote is cast."""
        item = self._get_undecided_agenda_item(application)
        if item.sum == amount and reason in (None, item.sum_reason):
            return
        if item.votes:
            raise BenefitProposalAlreadyVotedOn
        self._record_sum_proposed(application, amount, reason)

    def cast_vote(self, application: UUID, member: UUID, choice: MemberVoteChoice) -> None:
        """Record the open vote of a member who is present and not recused. Repeating the same vote changes nothing."""
        if self._check_vote_is_new(application, member, choice):
            self._record_member_voted(application, member, choice)

    def record_raised_hand(self, application: UUID, member: UUID, choice: MemberVoteChoice) -> None:
        """Record a member's vote by a show of hands. It never replaces a vote that the member has already cast."""
        if self._check_vote_is_new(application, member, choice):
            self._record_raised_hand(application, member, choice)

    def close_vote(
        self,
        application: UUID,
        reasons: Personal,
        at: datetime,
        silent: Iterable[UUID] = (),
        latest_conclusion: str | None = None,
        conclusion: str | None = None,
        ground: str | None = None,
        calculated: Giving | None = None,
    ) -> None:
        """Count the votes on an agenda item and record the decision. The `ground` is kept only for a refusal.

        - `silent`: the present members who have not voted. All of them must be listed, and they count as abstaining.
        - `latest_conclusion`: the digest of the newest version of the experts' conclusion on the application.
        - `conclusion`: the digest of the version that the members saw during the discussion. The votes apply to that
          version. It must be given if a newer version has arrived since the discussion.
        """
        self._require_sitting_decides_by_vote()
        item = self._get_agenda_item_with_quorum(application)
        if item.note is None:
            raise AgendaItemNotDiscussed
        if (conclusion or latest_conclusion) != item.conclusion:
            raise ExpertConclusionChanged
        voters = self.list_voters(item)
        if not voters:
            raise AllMembersExcludedFromVote
        non_voters = tuple(m for m in voters if m not in item.votes)
        if missing := [m for m in non_voters if m not in set(silent)]:
            raise VotesMissing(missing=len(missing))
        if non_voters and not self.terms.rules.abstention:
            raise AbstentionNotAllowed
        votes = {**item.votes, **dict.fromkeys(non_voters, MemberVoteChoice.ABSTAIN)}
        count = self._count_votes(item, votes, self.roll_call.present)
        ground = ground if count.outcome == "refused" else None
        self._record_agenda_item_decided(
            application, count, reasons, non_voters, at, item.conclusion, ground, calculated
        )

    # -- reading

    @property
    def roll_call(self) -> RollCall:
        """The result of the roll call. Raises AttendanceNotRecordedYet if it has not been held."""
        if self.roll is None:
            raise AttendanceNotRecordedYet
        return self.roll

    @property
    def current_agenda_items(self) -> list[AgendaItem]:
        """The agenda items with an open vote, followed by the next item to be discussed."""
        undecided = [item for item in self.active_agenda_items if not item.vote_count]
        return [*(i for i in undecided if i.note), *[i for i in undecided if not i.note][:1]]

    def list_voters(self, item: AgendaItem) -> list[UUID]:
        """Return the members who may vote on the item: those present and not recused."""
        return [m for m in self.roll_call.present if m not in item.recused]

    def count_votes_so_far(self, item: AgendaItem) -> VoteCountResult:
        return self._count_votes(item, item.votes, self.roll_call.present)

    def is_awaiting_vote(self, item: AgendaItem, member: UUID) -> bool:
        """Return whether the vote on the item is open and this member still has to vote."""
        try:
            self._require_may_vote(self._get_agenda_item_with_quorum(item.application), member, MemberVoteChoice.FOR)
        except Refused:
            return False
        return member not in item.votes

    def get_presiding_member(self, item: AgendaItem | None = None) -> UUID | None:
        """Return the chair or, if the chair is absent or recused from the item, the deputy.

        Return None if neither can preside.
        """
        return _find_presiding_member(self.roll_call.composition, self.roll_call.present, item)

    # -- helpers

    def _require_deciding_body_member(self, member: UUID) -> None:
        composition = self.roll.composition if self.roll else self.composition
        if member not in composition.members:
            raise NotADecidingBodyMember

    def _sort_attendees_in_membership_order(
        self, composition: DecidingBodyMembership, present: Iterable[UUID]
    ) -> tuple[UUID, ...]:
        """Return the present members in membership order. Raises NotADecidingBodyMember if one of them is not a member."""
        present_set = set(present)
        if not present_set <= set(composition.members):
            raise NotADecidingBodyMember
        return tuple(m for m in composition.members if m in present_set)

    def _is_quorum_present(self, composition: DecidingBodyMembership, present: tuple[UUID, ...]) -> bool:
        return has_quorum(self.terms.rules, len(composition.members), len(present))

    def _get_undecided_agenda_item(self, application: UUID) -> AgendaItem:
        item = self.get_agenda_item(application)
        if item.vote_count:
            raise AgendaItemAlreadyDecided
        return item

    def _get_agenda_item_with_quorum(self, application: UUID) -> AgendaItem:
        """Return the undecided agenda item, or raise NoQuorum if too few members take part in deciding it."""
        if self.end_reason:
            raise SittingDidNotTakePlace
        item, roll = self._get_undecided_agenda_item(application), self.roll_call
        members, present = len(roll.composition.members), len(roll.present)
        recused = len(set(item.recused) & set(roll.present))
        if not (item.kept or has_quorum(self.terms.rules, members, present, recused)):  # kept points had a quorum
            raise NoQuorum(members=members, present=present - recused)
        return item

    def _check_vote_is_new(self, application: UUID, member: UUID, choice: MemberVoteChoice) -> bool:
        """Check that the member may give this vote, and return False if it is already recorded."""
        item = self._get_agenda_item_with_quorum(application)
        self._require_may_vote(item, member, choice)
        if item.votes.get(member, choice) != choice:
            raise MemberAlreadyVoted
        return member not in item.votes

    def _require_may_vote(self, item: AgendaItem, member: UUID, choice: MemberVoteChoice) -> None:
        self._require_sitting_decides_by_vote()
        if item.note is None:
            raise AgendaItemNotDiscussed
        self._require_member_present_and_not_recused(item, member)
        if choice is MemberVoteChoice.ABSTAIN and not self.terms.rules.abstention:
            raise AbstentionNotAllowed

    def _require_sitting_decides_by_vote(self) -> None:
        if self.terms.competition:
            raise DecidedByPoints

    def _require_member_present_and_not_recused(self, item: AgendaItem, member: UUID) -> None:
        if member not in self.roll_call.composition.members:
            raise NotADecidingBodyMember
        if member not in self.roll_call.present:
            raise MemberAbsentFromSitting
        if member in item.recused:
            raise MemberExcludedFromVote

    def _count_votes(
        self, item: AgendaItem, votes: Mapping[UUID, MemberVoteChoice], present: tuple[UUID, ...]
    ) -> VoteCountResult:
        counted = {m: c for m, c in votes.items() if m in present and m not in item.recused}
        return count_votes(self.terms.rules, counted, _find_presiding_member(self.roll_call.composition, present, item))

    # -- state

    @event(RollCallTaken)
    def _record_roll_call_taken(
        self, composition: DecidingBodyMembership, present: tuple[UUID, ...], quorum: bool, at: datetime
    ) -> None:
        self.roll = RollCall(composition, present, quorum, at)
        if not quorum:
            self._end_sitting_and_clear_agenda("no-quorum")

    @event(MemberRecused)
    def _record_member_recused(self, application: UUID, member: UUID, reason: Personal) -> None:
        self.items[application].recused[member] = reason
        self.items[application].votes.pop(member, None)

    @event(AgendaItemDiscussed)
    def _record_agenda_item_discussed(
        self, application: UUID, note: Personal, at: datetime, conclusion: str | None
    ) -> None:
        item = self.items[application]
        item.note, item.discussed_at = note, at
        item.conclusion = conclusion or item.conclusion

    @event(BenefitProposed)
    def _record_benefit_proposed(self, application: UUID, gives: Proposed) -> None:
        self.items[application].proposed = gives

    @event(SumProposed)
    def _record_sum_proposed(self, application: UUID, sum: str, reason: Personal | None = None) -> None:
        self.items[application].sum = sum
        self.items[application].sum_reason = reason

    @event(AgendaItemCalculated)
    def record_calculation(self, application: UUID, calculation: Calculation | None) -> None:
        self.items[application].calculation = calculation

    @event(MemberVoted)
    def _record_member_voted(self, application: UUID, member: UUID, choice: MemberVoteChoice) -> None:
        self.items[application].votes[member] = choice

    @event(VoteRecorded)
    def _record_raised_hand(self, application: UUID, member: UUID, choice: MemberVoteChoice) -> None:
        self.items[application].votes[member] = choice

    @event(AgendaItemDecided)
    def _record_agenda_item_decided(
        self,
        application: UUID,
        count: VoteCountResult,
        reasons: Personal,
        silent: tuple[UUID, ...],
        at: datetime,
        conclusion: str | None,
        ground: str | None = None,
        calculated: Giving | None = None,
    ) -> None:
        item = self.items[application]
        item.vote_count, item.reasons, item.decided_at, item.conclusion = count, reasons, at, conclusion
        item.ground, item.calculated = ground, calculated
        item.votes.update(dict.fromkeys(silent, MemberVoteChoice.ABSTAIN))


def _find_presiding_member(
    composition: DecidingBodyMembership, present: tuple[UUID, ...], item: AgendaItem | None
) -> UUID | None:
    recused = item.recused if item else {}
    return next((m for m in (composition.chair, composition.deputy) if m in present and m not in recused), None)
