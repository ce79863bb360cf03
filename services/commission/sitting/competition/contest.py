"""Brings together all applications of a call, so that one sitting's items are ranked against the whole call.

A later sitting, such as one for successors, must respect the earlier ones. Their winners keep their money, and their
losers stay in line: nobody further down is granted while a better application still waits.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from uuid import UUID

from services.commission.award.call_budget import CallBudget
from services.commission.award.calls import (
    CallKey,
    CurrentCall,
    calculate_free_money,
    load_call_budget,
    load_cases_of_call,
    load_current_call,
)
from services.commission.body.rules import CompetitionRules, get_sitting_rules
from services.commission.sitting.access import load_cases, load_sittings
from services.commission.sitting.competition.ranking import Claim, Competitor, Placing, rank_competitors
from services.commission.sitting.domain import Sitting
from services.commission.sitting.state import AgendaItem, KeptScore, Score
from shared.case.award import is_grant_standing
from shared.case.case import Case
from shared.case.competition import find_lot
from shared.case.successors import calculate_added_sum, get_first_application, is_closed_for_successor
from shared.kernel.commands.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class Entry:
    """One application in its call: its latest case, and the agenda item that last ranked it or a predecessor."""

    case: Case
    ranked: AgendaItem | None

    @property
    def is_undecided(self) -> bool:
        """Whether the latest case may still come before the body."""
        progress = self.case.progress
        is_refused = any(done.outcome == "refused" and done.step.kind != "sign-protocol" for done in progress.done)
        vote = progress.get_step_completion_or_skip(self.case.get_current_step("decide").code)
        return not (progress.ended or is_refused or vote)

    @property
    def is_admitted(self) -> bool:
        convene = self.case.get_current_step("convene").code
        return bool(self.case.progress.get_open_step(convene) or self.case.progress.get_step_completion(convene))

    @property
    def claim(self) -> Claim:
        vote, ended = self.case.standing_vote, self.case.progress.ended
        held = self.case.registered.held
        if (
            is_grant_standing(self.case)
            or is_closed_for_successor(self.case)
            or (held and (held.is_in_force or not ended))
        ):
            return "won"
        has_lost = vote and vote.step and vote.step.outcome == "refused" and (not ended or ended.outcome == "refused")
        return "open" if (has_lost or self.is_undecided) and not self.case.is_erased else "given-up"

    @property
    def assured_sum(self) -> Decimal:
        """What a complainant's successor takes from the call's money in any event: a grant that no contract covers."""
        held = self.case.registered.held
        return Decimal(calculate_added_sum(self.case, held.sum) if held and held.sum else 0)

    def get_sum(self, item: AgendaItem | None = None) -> str:
        """Return the sum in tenge that a win grants. It is empty if the procedure grants no money.

        A successor keeps a lowered sum, unless it follows a complaint.
        """
        if not self.case.procedure.awards_sum:
            return ""
        is_open_again = self.case.registered.after_complaint and not self.case.standing_vote
        earlier = self.ranked.sum if self.ranked and not is_open_again else None
        return (item and item.sum) or earlier or self.case.requested_amount

    def get_wanted_sum(self, item: AgendaItem | None) -> str:
        """Return the sum that the application competes for. A complainant's is not what an earlier ranking cut it to."""
        if item and self.case.registered.held and self.case.procedure.awards_sum:
            return item.sum_before_ranking or self.case.requested_amount
        return self.get_sum(item)

    def get_ground(self, placing: Placing) -> str | None:
        """Return the ground of this application's refusal. A complainant who holds a grant is never refused."""
        return placing.ground.value if placing.ground and not self.case.registered.held else None

    def find_new_sum(self, item: AgendaItem, placing: Placing) -> str | None:
        """Return the sum that this placing grants, if it is not the item's. A complainant keeps at least their own."""
        amount, held = self.get_wanted_sum(item), self.case.registered.held
        if amount and held and held.sum:
            amount = held.sum if placing.ground else max(amount, held.sum, key=Decimal)
        return amount if amount and Decimal(amount) != Decimal(item.sum or self.case.requested_amount) else None

    def build_competitor(self, score: Score, claim: Claim, item: AgendaItem | None = None) -> Competitor:
        case, amount = self.case, self.get_wanted_sum(item)
        first_number = next((earlier.number for earlier in case.registered.predecessors), case.registered.number)
        needs = max(Decimal(calculate_added_sum(case, amount) if amount else 0) - self.assured_sum, Decimal(0))
        lot = " ".join((find_lot(case) or "").casefold().split())
        return Competitor(case.application, first_number, case.applied_at, score, needs, lot, claim)


@dataclass(frozen=True, slots=True)
class Contest:
    """A call with its budget and its applications, by the ids of their latest cases."""

    current: CurrentCall
    budget: CallBudget
    entries: Mapping[UUID, Entry]

    def list_missing(self, sitting: Sitting) -> list[Entry]:
        """Return the undecided applications that are not on this sitting's agenda, in the order of their numbers.

        One whose edition has other rules for the body cannot share the agenda, and is ranked at another sitting.
        """
        agenda = {item.application for item in sitting.active_agenda_items}
        missing = (
            entry
            for application, entry in self.entries.items()
            if application not in agenda and entry.is_undecided and get_sitting_rules(entry.case) == sitting.terms
        )
        return sorted(missing, key=lambda entry: entry.case.registered.number)

    def calculate_money_for(self, items: Iterable[AgendaItem]) -> Decimal | None:
        """Return the money that these items can share, or None if money sets no limit.

        It includes what their predecessors keep for them.
        """
        applications = [item.application for item in items]
        entries = (self.entries[application] for application in applications if application in self.entries)
        keeping = [earlier for entry in entries if entry.assured_sum and (earlier := entry.case.registered.anew_of)]
        return calculate_free_money(self.current, self.budget, [*applications, *keeping])

    def rank_items(self, sitting: Sitting, items: list[AgendaItem]) -> dict[UUID, Placing]:
        """Return the placing of each of these items that has points, from the best down."""
        scored = {item.application: (item, score) for item in items if (score := sitting.calculate_score(item))}
        own = [
            self.entries[a].build_competitor(score, "held" if self.entries[a].case.registered.held else "open", item)
            for a, (item, score) in scored.items()
        ]
        others = self._list_ranked_competitors(without={item.application for item in items})
        if (free := self.calculate_money_for(items)) is not None:
            free = max(free - sum(self.entries[application].assured_sum for application in scored), Decimal(0))
        placings = rank_competitors(sitting.competition, [*own, *others], free)
        return {p.competitor.application: p for p in placings if p.competitor.application in scored}

    def rank_line(self, rules: CompetitionRules) -> list[Placing]:
        """Return the applications that have lost but could still win, with what a ranking would decide now."""
        free = calculate_free_money(self.current, self.budget)
        placings = rank_competitors(rules, self._list_ranked_competitors(without=set()), free)
        return [placing for placing in placings if placing.competitor.claim == "open"]

    def _list_ranked_competitors(self, without: set[UUID]) -> list[Competitor]:
        return [
            entry.build_competitor(entry.ranked.standing.score, entry.claim)
            for application, entry in self.entries.items()
            if application not in without and entry.ranked and entry.ranked.standing
        ]


async def load_contest(work: UnitOfWork, current: CurrentCall) -> Contest:
    budget = await load_call_budget(work, current)  # first, so that a later grant makes this command run again
    chains: dict[UUID, list[Case]] = {}
    for case in sorted(await load_cases_of_call(work, current), key=lambda case: len(case.registered.predecessors)):
        if case.procedure.scores:
            chains.setdefault(get_first_application(case), []).append(case)
    entries = [Entry(chain[-1], (await _find_last_ranked(work, chain))[1]) for chain in chains.values()]
    return Contest(current, budget, {entry.case.application: entry for entry in entries})


async def load_contest_of_sitting(work: UnitOfWork, sitting: Sitting) -> Contest:
    """Raises NotACompetition."""
    rules = sitting.competition
    return await load_contest(work, await load_current_call(work, CallKey(rules.procedure, rules.call)))


async def find_kept_score(work: UnitOfWork, case: Case) -> KeptScore | None:
    """Return the points that a successor keeps. One whose predecessors were never ranked is scored like any other."""
    if not (case.procedure.scores and case.registered.predecessors):
        return None
    earlier = await load_cases(work, [predecessor.application for predecessor in case.registered.predecessors])
    number, item = await _find_last_ranked(work, earlier)
    if item is None or item.standing is None:
        return None
    return KeptScore(score=item.standing.score, number=number, may_change=case.registered.after_complaint)


async def _find_last_ranked(work: UnitOfWork, chain: list[Case]) -> tuple[str, AgendaItem | None]:
    """Return the number and the agenda item of the latest case of the chain whose ranking stands."""
    for case in reversed(chain):
        if vote := case.standing_vote:
            (sitting,) = await load_sittings(work, [vote.sitting])
            return case.registered.number, sitting.items[case.application]
    return "", None
