"""The part of the `Sitting` aggregate for competitions, in which members give points instead of votes.

The sitting records the points and each agenda item's result. The ranking also depends on the call's money and on its
other applications, so it is calculated in `services.commission.sitting.competition`.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Mapping
from datetime import datetime
from fractions import Fraction
from typing import Annotated
from uuid import UUID

from eventsourcing.domain import event

from services.commission.body.rules import CompetitionRules
from services.commission.sitting.model.competition_refusals import (
    ExcludedFromCompetition,
    NotACompetition,
    PointsAlreadyGiven,
    PointsAreKept,
    PointsDoNotMatchCriteria,
    PointsOutOfRange,
)
from services.commission.sitting.model.refusals import NoQuorum
from services.commission.sitting.model.signing import ProtocolSigning
from services.commission.sitting.model.state import AddedPoints, AgendaItem, Score, Standing
from services.commission.sitting.model.voting import VoteCountResult, has_quorum
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate

PointsByCriterion = Mapping[str, int]


class SittingScoring(ProtocolSigning):
    """The part of the `Sitting` aggregate that records members' points and the ranking in a competition."""

    class PointsGiven(Aggregate.Event):
        """A member gave points to an application. They replace any points that the member gave to it before."""

        application: UUID
        member: UUID
        points: dict[str, int]

    class PointsRecorded(Aggregate.Event):
        """The secretary entered the points that a member gave on paper."""

        application: UUID
        member: UUID
        points: dict[str, int]

    class PointsCorrected(Aggregate.Event, SensitiveModel):
        application: UUID
        member: UUID
        points: dict[str, int]
        reason: FreeText

    class PointsAdded(Aggregate.Event):
        """The secretary set the bonus points that the competition's rules give to an applicant, on top of the members'
        average.
        """

        application: UUID
        points: int
        reason: Personal

    class AgendaItemRanked(Aggregate.Event):
        """An agenda item got its points and its place in the ranking. An `AgendaItemDecided` event follows."""

        application: UUID
        standing: Standing

    class ApplicationExcluded(Aggregate.Event, SensitiveModel):
        """The body took an application out of the competition. It is refused together with the ranking's losers."""

        application: UUID
        ground: Annotated[str | None, Sensitive(None)]
        reasons: Personal

    class ApplicationReinstated(Aggregate.Event, SensitiveModel):
        """The body took an exclusion back. `was_decided` says whether the application had been refused already."""

        application: UUID
        was_decided: bool
        reason: FreeText
        at: datetime

    # -- rules

    def give_points(self, application: UUID, member: UUID, points: PointsByCriterion) -> None:
        """Record a member's own points. The member can change them until the ranking is closed."""
        item = self._get_agenda_item_with_quorum(application)
        self._validate_member_and_points(item, member, points)
        if item.sheets.get(member) != points:
            self._record_points_given(application, member, dict(points))

    def record_points_from_paper(self, application: UUID, member: UUID, points: PointsByCriterion) -> None:
        """Record the points that a member gave on paper. They never replace points that are already recorded."""
        item = self._get_agenda_item_with_quorum(application)
        self._validate_member_and_points(item, member, points)
        if item.sheets.get(member, points) != points:
            raise PointsAlreadyGiven
        if member not in item.sheets:
            self._record_points_from_paper(application, member, dict(points))

    def correct_points(
        self, application: UUID, member: UUID, points: PointsByCriterion, reason: str, at: datetime
    ) -> None:
        """Correct a member's recorded points. If the ranking is closed, the caller must rank the call again."""
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        self._validate_member_and_points(item, member, points)
        if item.sheets.get(member) != points:
            self._reopen_protocol("vote", reason, at)
            self._record_points_corrected(application, member, dict(points), reason)

    def add_points(self, application: UUID, points: int, reason: Personal, at: datetime) -> None:
        """Set an application's bonus points; 0 removes them. If the ranking is closed, the caller must recalculate it."""
        most = sum(self.competition.criteria.values())
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        self._require_points_may_change(item)
        if points > most:
            raise PointsOutOfRange(most=most)
        if item.added != (AddedPoints(points, reason) if points else None):
            self._reopen_protocol("vote", "", at)  # no reason: it concerns one applicant, but would reach every case
            self._record_points_added(application, points, reason)

    def decide_by_ranking(
        self,
        application: UUID,
        standing: Standing,
        ground: str | None,
        reasons: Personal,
        at: datetime,
        new_sum: str | None,
    ) -> bool:
        """Record an item's result: a win, or a refusal on `ground`. Return False if the item already has this result.

        `new_sum` replaces the sum that a win grants. If the item was decided before, it keeps its original decision
        time.
        """
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        if (item.standing, item.ground) == (standing, ground) and new_sum is None:
            return False
        self._reopen_protocol("vote", "", at)
        self._record_agenda_item_ranked(application, standing)
        if new_sum:
            self._record_sum_proposed(application, new_sum)
        self._decide_without_vote(item, ground, reasons, item.decided_at or at)
        return True

    def exclude_application(self, application: UUID, ground: str, reasons: Personal, at: datetime) -> None:
        """Take an application out of the competition. If it was ranked, the caller must rank the others again."""
        if self.terms.competition is None:
            raise NotACompetition
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        voters = len(self.list_voters(item))
        if not self._is_quorum_of_item(item, voters):
            raise NoQuorum(members=len(self.roll_call.composition.members), present=voters)
        if item.is_excluded and (item.ground, item.reasons) == (ground, reasons):
            return
        self._reopen_protocol("vote", "", at)
        self._record_application_excluded(application, ground, reasons)
        if item.vote_count:
            self.refuse_excluded_item(item, at)

    def refuse_excluded_item(self, item: AgendaItem, at: datetime) -> None:
        assert item.ground
        assert item.reasons
        self._decide_without_vote(item, item.ground, item.reasons, at)

    def reinstate_application(self, application: UUID, reason: str, at: datetime) -> None:
        """Take an exclusion back. The application keeps its points, and is undecided until the ranking is closed."""
        self._require_sitting_correctable()
        item = self.get_agenda_item(application)
        if item.is_excluded:
            self._reopen_protocol("vote", "", at)
            self._record_application_reinstated(application, item.vote_count is not None, reason, at)

    # -- reading

    @property
    def competition(self) -> CompetitionRules:
        """The rules of the competition that this sitting decides. Raises NotACompetition if it decides by vote."""
        if self.terms.competition is None:
            raise NotACompetition
        return self.terms.competition

    @property
    def is_ranking_closed(self) -> bool:
        items = self.active_agenda_items
        return bool(self.terms.competition and items) and all(item.vote_count for item in items)

    def get_counted_points_by_member(self, item: AgendaItem) -> dict[UUID, dict[str, int]]:
        """Return the points of the members who are present and not recused, by member."""
        members = self.list_voters(item) if self.roll else ()
        return {member: item.sheets[member] for member in members if member in item.sheets}

    def list_members_yet_to_give_points(self, item: AgendaItem) -> list[UUID]:
        """Return the members who still have to give points to this agenda item.

        If the item inherits points from an earlier case, nobody has to, until one member gives it new points.
        """
        if self.roll is None or item.standing or item.is_excluded or self._has_only_inherited_points(item):
            return []
        return [member for member in self.list_voters(item) if member not in item.sheets]

    def has_quorum_for_agenda_item(self, item: AgendaItem, scorers: int) -> bool:
        """Return whether the agenda item has a quorum if this many members score it.

        An item that has only points inherited from an earlier case needs no quorum. An exclusion needs no points,
        so everybody counts who may decide it.
        """
        if item.is_excluded:
            return self._is_quorum_of_item(item, len(self.list_voters(item)))
        return self._has_only_inherited_points(item) or self._is_quorum_of_item(item, scorers)

    def calculate_score(self, item: AgendaItem) -> Score | None:
        """Return the agenda item's exact score from the points given so far, or None if it has none or is excluded.

        If the item inherits a score from an earlier case, the higher average and the higher bonus points count, because
        a complaint must never leave the complainant worse off.
        """
        totals = {member: sum(points.values()) for member, points in self.get_counted_points_by_member(item).items()}
        scores = [item.kept.score] if item.kept else []
        if totals:
            chair = self.get_presiding_member()
            mean = Fraction(sum(totals.values()), len(totals))
            scores.append(Score(mean=str(mean), chair=totals.get(chair) if chair else None))
        if not scores or item.is_excluded:
            return None
        added = max(scores[0].added, item.added.points if item.added else 0)
        return max(scores, key=lambda score: Fraction(score.mean)).model_copy(update={"added": added})

    # -- helpers

    def _is_quorum_of_item(self, item: AgendaItem, deciding: int) -> bool:
        roll = self.roll_call
        recused = len(set(item.recused) & set(roll.present))
        return deciding > 0 and has_quorum(self.terms.rules, len(roll.composition.members), deciding + recused, recused)

    def _decide_without_vote(self, item: AgendaItem, ground: str | None, reasons: Personal, at: datetime) -> None:
        outcome = "refused" if ground else "granted"
        count = VoteCountResult(outcome=outcome, in_favour=0, against=0, abstained=0, chair_broke_tie=False)
        self._record_agenda_item_decided(item.application, count, reasons, (), at, item.conclusion, ground)

    def _has_only_inherited_points(self, item: AgendaItem) -> bool:
        return item.kept is not None and not self.get_counted_points_by_member(item)

    def _require_points_may_change(self, item: AgendaItem) -> None:
        if item.is_excluded:
            raise ExcludedFromCompetition
        if item.kept and not item.kept.may_change:
            raise PointsAreKept(number=item.kept.number)

    def _validate_member_and_points(self, item: AgendaItem, member: UUID, points: PointsByCriterion) -> None:
        criteria = self.competition.criteria
        self._require_member_present_and_not_recused(item, member)
        self._require_points_may_change(item)
        if points.keys() != criteria.keys():
            raise PointsDoNotMatchCriteria(criteria=list(criteria))
        for code, most in criteria.items():
            if not 0 <= points[code] <= most:
                raise PointsOutOfRange(most=most).attach_to_field(f"/points/{code}")

    # -- state

    @event(PointsGiven)
    def _record_points_given(self, application: UUID, member: UUID, points: dict[str, int]) -> None:
        self.items[application].sheets[member] = points

    @event(PointsRecorded)
    def _record_points_from_paper(self, application: UUID, member: UUID, points: dict[str, int]) -> None:
        self.items[application].sheets[member] = points

    @event(PointsCorrected)
    def _record_points_corrected(self, application: UUID, member: UUID, points: dict[str, int], reason: str) -> None:
        self.items[application].sheets[member] = points

    @event(PointsAdded)
    def _record_points_added(self, application: UUID, points: int, reason: Personal) -> None:
        self.items[application].added = AddedPoints(points, reason) if points else None

    @event(AgendaItemRanked)
    def _record_agenda_item_ranked(self, application: UUID, standing: Standing) -> None:
        item = self.items[application]
        if item.standing is None:
            item.sum_before_ranking = item.sum
        item.standing = standing

    @event(ApplicationExcluded)
    def _record_application_excluded(self, application: UUID, ground: str | None, reasons: Personal) -> None:
        item = self.items[application]
        item.is_excluded = True
        item.standing = None
        item.ground, item.reasons = ground, reasons

    @event(ApplicationReinstated)
    def _record_application_reinstated(self, application: UUID, was_decided: bool, reason: str, at: datetime) -> None:
        item = self.items[application]
        item.is_excluded = False
        item.vote_count = item.ground = item.reasons = item.decided_at = None
        item.answers = {}
