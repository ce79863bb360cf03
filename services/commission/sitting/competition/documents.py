"""Builds the template values with which a sitting's protocol and its annexes print a competition's points and places."""

from collections.abc import Callable, Sequence
from typing import Any
from uuid import UUID

from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem, Score
from shared.case.case import Case
from shared.case.competition import find_competition_lot
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.documents.values import to_bilingual_text
from shared.texts.amounts import format_money


def build_ranking_table_for_protocol(sitting: Sitting, cases: Sequence[Case]) -> dict[str, Any] | None:
    """Return the ranking table for the sitting's protocol, sorted by lot and place, or None if the sitting decided by
    vote.
    """
    if sitting.terms.competition is None:
        return None
    case_by_id = {case.application: case for case in cases}
    rows = [
        _describe_ranking_row(case_by_id[item.application], item) | {"annex": annex}
        for annex, item in enumerate(sitting.active_agenda_items, start=1)
    ]
    return {
        "at_least": _format_points(f"{sitting.competition.at_least.normalize():f}"),
        "rows": sorted(
            rows, key=lambda row: ("is_excluded" in row, " ".join((row["lot"] or "").casefold().split()), row["place"])
        ),
    }


def build_member_points_table_for_annex(
    sitting: Sitting, case: Case, get_name: Callable[[UUID], str]
) -> dict[str, Any] | None:
    """Return the table of each member's points for one application's annex, or None if the sitting decided by vote."""
    item, scores = sitting.items[case.application], case.procedure.scores
    if item.is_excluded:
        unscored: dict[str, Any] = {"criteria": [], "sheets": [], "abstained": [], "kept_from": None, "added": 0}
        return {**_describe_ranking_row(case, item), **unscored, "recused": [get_name(m) for m in item.recused]}
    if item.standing is None or scores is None:
        return None
    sheets, score = sitting.get_counted_points_by_member(item), item.standing.score
    return {
        **_describe_ranking_row(case, item),
        "criteria": [{"title": to_bilingual_text(c.title), "most": c.most} for c in scores.criteria],
        "sheets": [
            {"name": get_name(member), "points": [points[c.code] for c in scores.criteria]}
            for member, points in sheets.items()
        ],
        "abstained": [get_name(m) for m in sitting.list_voters(item) if sheets and m not in sheets],
        "recused": [get_name(member) for member in item.recused],
        "kept_from": item.kept.number if item.kept and item.kept.score.mean == score.mean else None,
        "mean": _format_points(Score(mean=score.mean).rounded),
        "added": score.added,
        "added_reason": item.added.reason.text if item.added else None,
    }


def _describe_ranking_row(case: Case, item: AgendaItem) -> dict[str, Any]:
    """Return one application's row in the protocol's ranking table.

    A private person's sum and ground of exclusion are left out, because the protocol outlives an erasure.
    """
    ground = find_refusal_ground(case.procedure, item.ground) if item.ground else None
    amount = item.sum or case.requested_amount
    is_ground_private = item.is_excluded and case.data_owner.is_private
    return {
        "number": case.registered.number,
        "lot": find_competition_lot(case),
        "points": _format_points(item.standing.score.rounded) if item.standing else "–",
        "place": item.standing.place if item.standing else "–",
        **({"is_excluded": True} if item.is_excluded else {}),
        "decision": "refused" if ground or item.is_excluded else "granted",
        "ground": to_bilingual_text(ground.title) if ground and not is_ground_private else None,
        "sum": format_money(amount) if amount and not ground and not case.data_owner.is_private else None,
    }


def _format_points(points: str) -> str:
    return points.replace(".", ",")
