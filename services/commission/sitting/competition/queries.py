"""Builds the API responses for a competition: a member's own points, the ranking, the call's budget and its waiting list."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE
from services.commission.benefits.grant_budget.call_budget import CallBudget
from services.commission.benefits.grant_budget.calls import LatestCallDefinition, calculate_remaining_call_budget
from services.commission.body.domain import DecidingBody
from services.commission.body.rules import get_competition_rules
from services.commission.sitting.access import load_cases
from services.commission.sitting.competition import schemas
from services.commission.sitting.competition.contest import (
    CompetitionEntry,
    Contest,
    load_competition_ranked_at_sitting,
    load_competition_with_entries,
)
from services.commission.sitting.competition.handlers import (
    find_obstacles_to_closing_ranking,
    find_results_against_answers,
)
from services.commission.sitting.competition.ranking import CompetitorResult
from services.commission.sitting.hearings.rules import is_protocol_final_once_drafted
from services.commission.sitting.merits import MeritsResponse, calculate_merits
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem, Standing
from shared.case.award import is_money_grant_in_force
from shared.case.case import Case
from shared.case.competition import CompetitionLossReason, find_competition_lot
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.loading import load_case
from shared.case.successors import calculate_increase_over_earlier_grants
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names
from shared.refusal import Refused
from shared.texts.languages import Language
from shared.texts.texts import render_problem_text

WAITING_LIST_REFUSAL_GROUNDS = (None, CompetitionLossReason.MONEY_RAN_OUT, CompetitionLossReason.LOT_WON_BY_ANOTHER)
ItemRankingResult = tuple[Standing, str | None, str | None]
"""An agenda item's ranking result: its points and place, its refusal ground if it loses, and its new sum if that changes."""


async def load_points_given_by_caller(
    work: UnitOfWork, sitting: Sitting, member: UUID, language: Language
) -> schemas.OwnPointsResponse:
    competition, items = await _describe_competition(work, sitting, language), sitting.active_agenda_items
    is_present = bool(sitting.roll and member in sitting.roll.present)
    cases = await load_cases(work, [item.application for item in items])
    merits = await calculate_merits(work, cases, language)
    responses = []
    for item, case in zip(items, cases, strict=True):
        described = _describe_competing_agenda_item(case, item, item.sum or case.requested_amount)
        is_open = is_present and not item.standing and member not in item.recused
        responses.append(
            schemas.OwnPointsItemResponse(
                **described,
                merits=merits[case.application],
                points=item.sheets.get(member),
                is_recused=member in item.recused,
                can_score=is_open and described["is_scored_here"],
                is_awaited=member in sitting.list_members_yet_to_give_points(item),
            )
        )
    return schemas.OwnPointsResponse(**competition, items=responses)


async def load_ranking(
    work: UnitOfWork, sitting: Sitting, body: DecidingBody, language: Language, *, is_secretary: bool
) -> schemas.RankingResponse:
    contest, items = await load_competition_ranked_at_sitting(work, sitting), sitting.active_agenda_items
    is_final, is_closed = bool(sitting.protocol and sitting.protocol.is_final), sitting.is_ranking_closed
    recorded = {item.application: (item.standing, item.ground, None) for item in items if item.standing}
    calculated = recorded if is_final else _calculate_ranking_results(contest, sitting)
    results, is_shown = recorded if is_closed else calculated, is_closed or is_secretary
    on_agenda = await load_cases(work, [item.application for item in items])
    cases = on_agenda if is_shown else []
    merits = await calculate_merits(work, cases, language)
    rows = [
        _build_ranking_row(contest, sitting, case, merits[case.application], results.get(case.application), language)
        for case in cases
    ]
    granted = sum(
        Decimal(calculate_increase_over_earlier_grants(case, row.sum))
        for case, row in zip(cases, rows, strict=True)
        if row.outcome == "granted"
        and row.sum
        and (not is_final or is_money_grant_in_force(case) or _is_money_reserved_for_case(contest, case))
    )
    order = {application: (-standing.score.points, standing.place) for application, (standing, *_) in results.items()}
    available, is_pending = contest.calculate_available_money(items), bool(items and sitting.roll and not is_closed)
    obstacles: list[Refused] = []
    if is_pending:
        undecided = [case for case in cases if not case.standing_vote]
        winners = {row.application for row in rows if row.outcome == "granted"}
        obstacles += find_obstacles_to_closing_ranking(contest, sitting, work.now, ())
        obstacles += await find_results_against_answers(work, sitting, undecided, winners, work.now)
    missing = [] if is_final else contest.list_applications_missing_from_agenda(sitting)
    present = sitting.roll.present if sitting.roll else ()
    return schemas.RankingResponse(
        **await _describe_competition(work, sitting, language),
        closes=contest.current.closes,
        is_final=is_final,
        needs_signatures=not any(map(is_protocol_final_once_drafted, on_agenda)),
        is_outdated=is_closed and not is_final and (calculated != recorded or not all(c.standing_vote for c in cases)),
        members={m: body.names[m].text if m in body.names else None for m in present},
        abstention=sitting.terms.rules.abstention,
        money=_format_tenge(contest.current.call.tenge),
        available=_format_tenge(available),
        granted=f"{granted:.2f}" if any(row.sum for row in rows) else None,
        left=_format_tenge(available - granted) if is_shown and available is not None else None,
        rows=sorted(rows, key=lambda row: order.get(row.application, (1, 0))),
        missing=[_describe_application_not_on_agenda(entry) for entry in missing],
        obstacles=[
            schemas.ObstacleResponse(code=o.code(), **render_problem_text(o.text_key(), language, o.params)._asdict())
            for o in obstacles
        ],
    )


def build_call_for_applications_budget_response(
    current: LatestCallDefinition, budget: CallBudget, language: Language
) -> schemas.CallMoneyResponse:
    return schemas.CallMoneyResponse(
        procedure=current.key.procedure,
        title=getattr(get_display_names(current.edition).short, language),
        provider=current.edition.procedure.provider.code,
        call=current.key.code,
        opens=current.opens,
        closes=current.closes,
        money=_format_tenge(current.call.tenge),
        reserved=f"{budget.calculate_total_granted(is_final=True):.2f}",
        earmarked=f"{budget.calculate_total_granted(is_final=False):.2f}",
        free=_format_tenge(calculate_remaining_call_budget(current, budget)),
    )


async def load_competition_budget_and_waiting_list(
    work: UnitOfWork, current: LatestCallDefinition, language: Language
) -> schemas.CallLineResponse:
    contest = await load_competition_with_entries(work, current)
    ranked = [entry.case for entry in contest.entries.values() if entry.ranked]
    rules = get_competition_rules(ranked[0]) if ranked else None
    line = [
        _describe_waiting_list_entry(contest.entries[placing.competitor.application], placing)
        for placing in (contest.rank_waiting_list(rules) if rules else ())
        if placing.ground in WAITING_LIST_REFUSAL_GROUNDS
    ]
    return schemas.CallLineResponse(
        **dict(build_call_for_applications_budget_response(current, contest.budget, language)), line=line
    )


def _is_money_reserved_for_case(contest: Contest, case: Case) -> bool:
    """Return whether money is still reserved for this case in the budget of the call for applications.

    It stays reserved while the case is decided again after a cancelled decision.
    """
    return bool(contest.budget.shares.get(case.application, ZERO_GRANT_SHARE).sum)


def _calculate_ranking_results(contest: Contest, sitting: Sitting) -> Mapping[UUID, ItemRankingResult]:
    results = {}
    for application, placing in contest.rank_agenda_items(sitting, sitting.active_agenda_items).items():
        entry, item = contest.entries[application], sitting.items[application]
        results[application] = (
            placing.standing,
            entry.get_refusal_ground(placing),
            entry.find_sum_to_grant_if_changed(item, placing),
        )
    return results


async def _describe_competition(work: UnitOfWork, sitting: Sitting, language: Language) -> dict[str, Any]:
    rules, scores = sitting.competition, (await load_case(work, next(iter(sitting.items)))).procedure.scores
    return {
        "sitting": sitting.sitting,
        "procedure": rules.procedure,
        "call": rules.call,
        "criteria": [
            {"code": criterion.code, "title": getattr(criterion.title, language), "most": criterion.most}
            for criterion in (scores.criteria if scores else ())
        ],
        "at_least": f"{rules.at_least.normalize():f}",
        "tie": rules.tie,
        "has_lots": rules.one_for is not None,
        "is_open": bool(sitting.roll and sitting.active_agenda_items and not sitting.is_ranking_closed),
        "is_closed": sitting.is_ranking_closed,
        "version": sitting.version,
    }


def _describe_competing_case(case: Case, amount: str) -> dict[str, Any]:
    return {
        "application": case.application,
        "number": case.registered.number,
        "applicant": case.corrected_fields.get("applicant.name", case.registered.applicant.name.text),
        "title": case.corrected_fields.get("project.title") or case.registered.project.title,
        "lot": find_competition_lot(case),
        "sum": amount or None,
    }


def _describe_competing_agenda_item(case: Case, item: AgendaItem, amount: str) -> dict[str, Any]:
    return {
        **_describe_competing_case(case, amount),
        "kept_from": item.kept and item.kept.number,
        "is_scored_here": not item.is_excluded and (not item.kept or item.kept.may_change),
        "is_excluded": item.is_excluded,
    }


def _build_ranking_row(
    contest: Contest,
    sitting: Sitting,
    case: Case,
    merits: MeritsResponse,
    result: ItemRankingResult | None,
    language: Language,
) -> schemas.RankingRowResponse:
    item, (standing, ground, new_sum) = sitting.items[case.application], result or (None, None, None)
    ground = item.ground if item.is_excluded else ground
    entry = CompetitionEntry(case, None) if item.vote_count else contest.entries[case.application]
    definition = find_refusal_ground(case.procedure, ground) if ground else None
    is_winner = item.vote_count.outcome == "granted" if item.vote_count and sitting.is_ranking_closed else not ground
    return schemas.RankingRowResponse(
        **_describe_competing_agenda_item(case, item, new_sum or entry.get_sum_if_winning(item)),
        sheets=sitting.get_counted_points_by_member(item),
        awaited=sitting.list_members_yet_to_give_points(item),
        recused=list(item.recused),
        added=standing.score.added if standing else item.added.points if item.added else 0,
        added_reason=item.added.reason.text if item.added else None,
        points=standing.score.rounded if standing else None,
        place=standing.place if standing else None,
        outcome=("granted" if is_winner else "refused") if standing or item.is_excluded else None,
        merits=merits,
        exclusion_reasons=item.reasons.text if item.is_excluded and item.reasons else None,
        may_be_excluded=not case.registered.held,
        position=sitting.get_agenda_position(item),
        ground=ground,
        ground_title=getattr(definition.title, language) if definition else None,
    )


def _describe_application_not_on_agenda(entry: CompetitionEntry) -> schemas.MissingApplicationResponse:
    return schemas.MissingApplicationResponse(
        application=entry.case.application, number=entry.case.registered.number, is_admitted=entry.is_admitted
    )


def _describe_waiting_list_entry(entry: CompetitionEntry, placing: CompetitorResult) -> schemas.NextInLineResponse:
    return schemas.NextInLineResponse(
        **_describe_competing_case(entry.case, entry.get_sum_if_winning()),
        points=placing.competitor.score.rounded,
        place=placing.place,
        fits=placing.ground is None,
        state="cancelled" if entry.is_undecided else "refused" if entry.case.progress.ended else "pending",
    )


def _format_tenge(amount: Decimal | None) -> str | None:
    return None if amount is None else f"{amount:.2f}"
