"""Builds the progress indicator of an evaluation: its stages in order, each marked as done, current or still to come."""

from datetime import datetime

from services.scoring.evaluation.domain import Evaluation, Stage
from shared.case.deadlines.timeline import Stop, TimelineActionState
from shared.identity.roles import Role
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

RESPONSIBLE_ROLE_BY_STAGE = {
    Stage.OPEN: Role.EVALUATED_BODY,
    Stage.CLOSED: Role.EVALUATOR,
    Stage.COMPUTED: Role.EVALUATOR,
    Stage.SENT: Role.EVALUATED_BODY,
    Stage.APPROVED: Role.EVALUATOR,
}
"""The role that has to act in each stage."""


def build_stage_progress(evaluation: Evaluation, now: datetime, language: Language) -> list[Stop]:
    """The sending is done only once the body knows of its sheet."""
    stages, zone = list(Stage), evaluation.due.tzinfo if evaluation.due else None
    done = evaluation.stage is Stage.APPROVED or (
        evaluation.stage is Stage.SENT and evaluation.is_objection_period_over(now)
    )
    reached = stages.index(Stage.COMPUTED) if evaluation.awaits_delivery else stages.index(evaluation.stage) + done
    return [
        Stop(
            action=stage,
            title=get_display_name_for_code("evaluating", stage, language),
            who=get_display_name_for_code("roles", RESPONSIBLE_ROLE_BY_STAGE[stage], language),
            paragraph=None,
            state=_get_stage_state(index, reached),
            at=evaluation.since.astimezone(zone) if stage is evaluation.stage is Stage.APPROVED else None,
            due=evaluation.due if stage is Stage.SENT and index == reached else None,
            term=None,
        )
        for index, stage in enumerate(stages)
    ]


def _get_stage_state(index: int, reached: int) -> TimelineActionState:
    return "now" if index == reached else "done" if index < reached else "ahead"
