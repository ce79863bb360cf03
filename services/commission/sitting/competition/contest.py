"""Collects all applications of a call, so that one sitting's agenda items are ranked against all of them.

A call can have several sittings, for example when a cancelled decision is made again. Winners of earlier sittings keep
their money. Earlier losers keep their position, so no application is granted while a better one still waits for money.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.grant_budget.call_budget import CallBudget
from services.commission.benefits.grant_budget.calls import (
    CallForApplicationsKey,
    LatestCallDefinition,
    calculate_remaining_call_budget,
    load_call_budget,
    load_cases_of_call_for_applications,
    load_latest_call_definition,
)
from services.commission.body.rules import CompetitionRules, get_sitting_rules
from services.commission.sitting.access import load_cases, load_sittings
from services.commission.sitting.competition.ranking import (
    Competitor,
    CompetitorResult,
    CompetitorStatus,
    rank_competitors,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem, KeptScore, Score
from shared.case.award import is_decision_to_grant_in_force
from shared.case.case import Case
from shared.case.competition import find_competition_lot
from shared.case.successors import (
    calculate_guaranteed_increase,
    calculate_increase_over_earlier_grants,
    get_original_application_id,
    is_closed_after_successful_complaint,
)
from shared.kernel.commands.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class CompetitionEntry:
    """One application in a competition.

    An application has several cases if a decision on it was cancelled and made again. `case` is the latest of them.
    `ranked` is the agenda item at which any of them was last ranked.
    """

    case: Case
    ranked: AgendaItem | None

    @property
    def is_undecided(self) -> bool:
        """Whether the application's latest case is still open, and has been neither refused nor decided by the commission."""
        progress = self.case.progress
        is_refused = any(done.outcome == "refused" and done.step.kind != "sign-protocol" for done in progress.done)
        vote = progress.get_step_completion_or_skip(self.case.get_current_step("decide").code)
        return not (progress.ended or is_refused or vote)

    @property
    def is_admitted(self) -> bool:
        convene = self.case.get_current_step("convene").code
        return bool(self.case.progress.get_open_step(convene) or self.case.progress.get_step_completion(convene))

    @property
    def claim(self) -> CompetitorStatus:
        """The application's status in the ranking: it has won, can still win (`open`), or cannot (`given-up`)."""
        vote, ended = self.case.standing_vote, self.case.progress.ended
        held = self.case.registered.held
        if (
            is_decision_to_grant_in_force(self.case)
            or is_closed_after_successful_complaint(self.case)
            or (held and (held.is_in_force or not ended))
        ):
            return "won"
        has_lost = vote and vote.step and vote.step.outcome == "refused" and (not ended or ended.outcome == "refused")
        return "open" if (has_lost or self.is_undecided) and not self.case.is_erased else "given-up"

    @property
    def guaranteed_sum_from_earlier_grant(self) -> Decimal:
        """The sum in tenge that is guaranteed to an applicant who complained about an earlier grant.

        It is the earlier grant minus the part that a signed contract already covers. For other applicants it is 0.
        """
        return calculate_guaranteed_increase(self.case)

    def get_sum_if_winning(self, item: AgendaItem | None = None) -> str:
        """Return the sum in tenge that the application gets if it wins, or an empty string if the procedure grants no
        money.

        If a sitting lowered the sum in an earlier case on the application, the lower sum applies, unless a complaint
        led to this case.
        """
        if not self.case.procedure.awards_sum:
            return ""
        is_open_again = self.case.registered.after_complaint and not self.case.standing_vote
        earlier = self.ranked.sum if self.ranked and not is_open_again else None
        return (item and item.sum) or earlier or self.case.requested_amount

    def get_sum_competed_for(self, item: AgendaItem | None) -> str:
        """Return the sum in tenge that the application competes for.

        A complainant who holds an earlier grant competes for the proposed or requested sum, even if a ranking has since
        lowered it.
        """
        if item and self.case.registered.held and self.case.procedure.awards_sum:
            proposed = item.sum_before_ranking if item.standing else item.sum
            return proposed or self.case.requested_amount
        return self.get_sum_if_winning(item)

    def get_refusal_ground(self, placing: CompetitorResult) -> str | None:
        """Return the code of the reason for refusing the application, or None.

        An applicant who complained about a grant is never refused.
        """
        return placing.ground.value if placing.ground and not self.case.registered.held else None

    def find_sum_to_grant_if_changed(self, item: AgendaItem, placing: CompetitorResult) -> str | None:
        """Return the sum that the ranking grants to the application, or None if the agenda item already has that sum.

        A complainant gets at least the sum of their earlier grant.
        """
        amount, held = self.get_sum_competed_for(item), self.case.registered.held
        if amount and held and held.sum:
            amount = held.sum if placing.ground else max(amount, held.sum, key=Decimal)
        return amount if amount and Decimal(amount) != Decimal(item.sum or self.case.requested_amount) else None

    def build_competitor(self, score: Score, claim: CompetitorStatus, item: AgendaItem | None = None) -> Competitor:
        case, amount = self.case, self.get_sum_competed_for(item)
        first_number = next((earlier.number for earlier in case.registered.predecessors), case.registered.number)
        needs = max(
            Decimal(calculate_increase_over_earlier_grants(case, amount) if amount else 0)
            - self.guaranteed_sum_from_earlier_grant,
            Decimal(0),
        )
        lot = " ".join((find_competition_lot(case) or "").casefold().split())
        return Competitor(case.application, first_number, case.applied_at, score, needs, lot, claim)


@dataclass(frozen=True, slots=True)
class Contest:
    """A competition: a call for applications that are ranked by points, with its budget and all its applications.

    `entries` is keyed by the id of each application's latest case.
    """

    current: LatestCallDefinition
    budget: CallBudget
    entries: Mapping[UUID, CompetitionEntry]

    def list_applications_missing_from_agenda(self, sitting: Sitting) -> list[CompetitionEntry]:
        """Return the call's undecided applications that are not on this sitting's agenda, sorted by case number.

        Applications with different sitting rules are left out. They cannot share the agenda, and are ranked at another
        sitting.
        """
        agenda = {item.application for item in sitting.active_agenda_items}
        missing = (
            entry
            for application, entry in self.entries.items()
            if application not in agenda and entry.is_undecided and get_sitting_rules(entry.case) == sitting.terms
        )
        return sorted(missing, key=lambda entry: entry.case.registered.number)

    def calculate_available_money(self, items: Iterable[AgendaItem]) -> Decimal | None:
        """Return the call's money that is available to these agenda items, or None if the call has no money limit.

        It includes the sums that these items, or earlier cases on the same applications, already hold.
        """
        applications = [item.application for item in items]
        entries = (self.entries[application] for application in applications if application in self.entries)
        keeping = [
            earlier
            for entry in entries
            if entry.guaranteed_sum_from_earlier_grant and (earlier := entry.case.registered.anew_of)
        ]
        return calculate_remaining_call_budget(self.current, self.budget, [*applications, *keeping])

    def rank_agenda_items(self, sitting: Sitting, items: list[AgendaItem]) -> dict[UUID, CompetitorResult]:
        """Rank these agenda items against the whole call, and return their results, best first. Items without points
        are skipped.
        """
        scored = {item.application: (item, score) for item in items if (score := sitting.calculate_score(item))}
        own = [
            self.entries[a].build_competitor(score, "held" if self.entries[a].case.registered.held else "open", item)
            for a, (item, score) in scored.items()
        ]
        others = self._list_ranked_competitors(without={item.application for item in items})
        if (free := self.calculate_available_money(items)) is not None:
            free = max(
                free - sum(self.entries[application].guaranteed_sum_from_earlier_grant for application in scored),
                Decimal(0),
            )
        placings = rank_competitors(sitting.competition, [*own, *others], free)
        return {p.competitor.application: p for p in placings if p.competitor.application in scored}

    def rank_waiting_list(self, rules: CompetitionRules) -> list[CompetitorResult]:
        """Return the waiting list: the applications that lost but could still win, each with the result it would get now."""
        free = calculate_remaining_call_budget(self.current, self.budget)
        placings = rank_competitors(rules, self._list_ranked_competitors(without=set()), free)
        return [placing for placing in placings if placing.competitor.claim == "open"]

    def _list_ranked_competitors(self, without: set[UUID]) -> list[Competitor]:
        return [
            entry.build_competitor(entry.ranked.standing.score, entry.claim)
            for application, entry in self.entries.items()
            if application not in without and entry.ranked and entry.ranked.standing
        ]


async def load_competition_with_entries(work: UnitOfWork, current: LatestCallDefinition) -> Contest:
    budget = await load_call_budget(work, current)  # first, so that a later grant makes this command run again
    chains: dict[UUID, list[Case]] = {}
    for case in sorted(
        await load_cases_of_call_for_applications(work, current), key=lambda case: len(case.registered.predecessors)
    ):
        if case.procedure.scores:
            chains.setdefault(get_original_application_id(case), []).append(case)
    entries = [
        CompetitionEntry(chain[-1], (await _find_last_decided_case_number_and_item(work, chain))[1])
        for chain in chains.values()
    ]
    return Contest(current, budget, {entry.case.application: entry for entry in entries})


async def load_competition_ranked_at_sitting(work: UnitOfWork, sitting: Sitting) -> Contest:
    """Load the call that this sitting ranks, with its budget and all its applications. Raises NotACompetition."""
    rules = sitting.competition
    return await load_competition_with_entries(
        work, await load_latest_call_definition(work, CallForApplicationsKey(rules.procedure, rules.call))
    )


async def find_score_inherited_from_earlier_case(work: UnitOfWork, case: Case) -> KeptScore | None:
    """Return the points that the case inherits from an earlier case on the same application, or None if none was ranked."""
    if not (case.procedure.scores and case.registered.predecessors):
        return None
    earlier = await load_cases(work, [predecessor.application for predecessor in case.registered.predecessors])
    number, item = await _find_last_decided_case_number_and_item(work, earlier)
    if item is None or item.standing is None:
        return None
    return KeptScore(score=item.standing.score, number=number, may_change=case.registered.after_complaint)


async def _find_last_decided_case_number_and_item(work: UnitOfWork, chain: list[Case]) -> tuple[str, AgendaItem | None]:
    """Find the latest of these cases with a commission's decision in force; return its number and agenda item."""
    for case in reversed(chain):
        if vote := case.standing_vote:
            (sitting,) = await load_sittings(work, [vote.sitting])
            return case.registered.number, sitting.items[case.application]
    return "", None
