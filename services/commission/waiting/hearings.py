"""Applies the hearings of refused applicants to the tasks at a sitting whose protocol is being signed."""

from collections.abc import Mapping
from uuid import UUID

from services.commission.sitting.access import load_cases, load_sittings
from services.commission.sitting.hearings.rules import (
    HearingObstacle,
    find_obstacle_to_final_refusal,
    find_open_hearing_for_current_vote,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.projections import SittingSummary
from services.commission.sitting.tasks import SittingTask
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork

SECRETARY_COMMAND_BY_OBSTACLE: Mapping[HearingObstacle, str] = {
    "ground": "correct-reasons",
    "announcement": "announce-vote",
    "answer": "answer-objections",
}
"""A delivery is a hand-over's task, and nobody can shorten the period."""


def is_being_signed(sitting: SittingSummary) -> bool:
    return sitting.awaited_approver is not None or bool(sitting.pending_signers)


def awaits_last_signature(sitting: SittingSummary) -> bool:
    return sitting.awaited_approver is not None or len(sitting.pending_signers) == 1


async def apply_hearings_to_tasks(
    work: UnitOfWork, summary: SittingSummary, tasks: list[SittingTask], *, is_secretary: bool
) -> list[SittingTask]:
    """Leave out the signature that a hearing blocks, and give the secretary what would end that hearing."""
    [sitting] = await load_sittings(work, [summary.sitting])
    obstacles = await _find_obstacles(work, sitting)
    protocol = sitting.protocol
    makes_final = (
        awaits_last_signature(summary) and protocol and (protocol.awaits_approval or protocol.approver is None)
    )
    current = [] if obstacles and makes_final else list(tasks)
    for obstacle, command in SECRETARY_COMMAND_BY_OBSTACLE.items() if is_secretary else ():
        if applications := tuple(application for application, found in obstacles.items() if found == obstacle):
            current.append(SittingTask("approve-protocol", Role.SECRETARY, applications, command=command))
    return current


async def _find_obstacles(work: UnitOfWork, sitting: Sitting) -> dict[UUID, HearingObstacle]:
    """An objection can be answered before the period for objections has ended."""
    obstacles: dict[UUID, HearingObstacle] = {}
    for case in await load_cases(work, [item.application for item in sitting.active_agenda_items if item.is_refused]):
        item, hearing = sitting.items[case.application], find_open_hearing_for_current_vote(case)
        if blocking := find_obstacle_to_final_refusal(item, case, work.now):
            is_unanswered = hearing and any(objection.id not in item.answers for objection in hearing.objections)
            obstacles[case.application] = "answer" if is_unanswered else blocking.obstacle
    return obstacles
