"""Lists the actions available at a competition's sitting: give points, correct them and close the ranking."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from uuid import UUID

from services.commission.benefits.entitlement.refusals import AnswersMissing, InsufficientBudget
from services.commission.sitting.competition import exclusion, handlers
from services.commission.sitting.grounds import list_grounds_open_to_body
from services.commission.sitting.model.competition_refusals import ExclusionRefuted, WinnerIsIneligible
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from shared.case.loading import load_case
from shared.case.money.sum_ceiling import SumAboveCeiling
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.fields import group_field, integer_field
from shared.web.available_commands.offer import CandidateCommand

OBSTACLES_TO_EXCLUSION = (WinnerIsIneligible, ExclusionRefuted, AnswersMissing, InsufficientBudget, SumAboveCeiling)
"""What can stop the next application from winning instead. The form stays open, so that its error names the cause."""


async def offer_scoring_commands(
    work: UnitOfWork, sitting: Sitting, items: Iterable[AgendaItem], account: UUID, language: Language
) -> list[CandidateCommand]:
    """Return a command to give points to each agenda item that this member may score. A sitting that votes has none."""
    if not (sitting.terms.competition and sitting.roll):
        return []
    return [
        CandidateCommand(
            "score",
            handlers.give_points,
            {"sitting": sitting.sitting, "application": item.application},
            step_kind=None if account in item.sheets else "decide",
            item=str(item.application),
            schema=await _build_points_form_schema(work, item, language),
            present_values={"points": item.sheets[account]} if account in item.sheets else {},
            example={"points": _build_example_points_for_dry_run(sitting, item.sheets.get(account))},
        )
        for item in items
        if not (item.standing or item.is_excluded) and account in sitting.list_voters(item)
    ]


async def offer_ranking_commands(
    work: UnitOfWork, sitting: Sitting, item: AgendaItem | None, names: Mapping[UUID, str], language: Language
) -> list[CandidateCommand]:
    """Return the secretary's commands in a competition: close the ranking, and rescore or exclude a selected item."""
    if not (sitting.terms.competition and sitting.roll):
        return []
    if item:
        schema = await _build_points_form_schema(work, item, language)
        return [
            *_offer_commands_that_change_points(sitting, item, names, schema),
            *await _offer_to_exclude_or_reinstate(work, sitting, item, language),
        ]
    awaited = {
        str(m): names[m] for i in sitting.active_agenda_items for m in sitting.list_members_yet_to_give_points(i)
    }
    asks_for_silent = bool(awaited) and sitting.terms.rules.abstention
    return [
        CandidateCommand(
            "close-ranking",
            handlers.close_ranking,
            {"sitting": sitting.sitting},
            preset_fields={} if asks_for_silent else {"silent": []},
            choices={"silent": awaited} if asks_for_silent else {},
            example={"silent": list(awaited)} if asks_for_silent else {},
            step_kind=None if awaited or sitting.is_ranking_closed else "decide",
        )
    ]


async def _offer_to_exclude_or_reinstate(
    work: UnitOfWork, sitting: Sitting, item: AgendaItem, language: Language
) -> list[CandidateCommand]:
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    if item.is_excluded:
        return [CandidateCommand("reinstate-application", exclusion.reinstate_application, path_params, item=item_id)]
    grounds = await list_grounds_open_to_body(work, await load_case(work, item.application), language)
    offer = CandidateCommand(
        "exclude-application",
        exclusion.exclude_application,
        path_params,
        choices={"ground": grounds},
        item=item_id,
        example_refusals=OBSTACLES_TO_EXCLUSION,
    )
    return [offer] if grounds else []


def _offer_commands_that_change_points(
    sitting: Sitting, item: AgendaItem, names: Mapping[UUID, str], schema: Mapping[str, Any]
) -> Iterator[CandidateCommand]:
    path_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
    yield CandidateCommand(
        "add-points",
        handlers.add_prescribed_points,
        path_params,
        item=item_id,
        example={"points": 0 if item.added else 1},
        present_values={"points": item.added.points, "reason": item.added.reason.text} if item.added else {},
    )
    if members := sitting.list_voters(item):
        yield CandidateCommand(
            "correct-points",
            handlers.correct_points,
            path_params,
            choices={"member": {str(member): names[member] for member in members}},
            item=item_id,
            schema=schema,
            example={
                "member": str(members[0]),
                "points": _build_example_points_for_dry_run(sitting, item.sheets.get(members[0])),
            },
        )


async def _build_points_form_schema(work: UnitOfWork, item: AgendaItem, language: Language) -> dict[str, Any]:
    scores = (await load_case(work, item.application)).procedure.scores
    fields = {
        criterion.code: integer_field(
            0, criterion.most, title=f"{getattr(criterion.title, language)} (0–{criterion.most})"
        )
        for criterion in (scores.criteria if scores else ())
    }
    return {"points": group_field(fields, required=list(fields))}


def _build_example_points_for_dry_run(sitting: Sitting, recorded: Mapping[str, int] | None) -> dict[str, int]:
    """Return example points for a dry run. They differ from `recorded`, because a command that changes nothing is not
    offered.
    """
    return dict.fromkeys(sitting.competition.criteria, 0 if recorded and any(recorded.values()) else 1)
