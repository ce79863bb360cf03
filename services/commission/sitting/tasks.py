"""Works out each participant's pending tasks at a sitting."""

from collections.abc import Container, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.projections import SittingSummary
from shared.identity.roles import Role


@dataclass(frozen=True, slots=True)
class SittingTask:
    """A task that a participant of a sitting must do for some applications, such as voting or signing.

    - `kind`: the kind of procedure step that the task belongs to.
    - `part`: which part of that step the task is, if several people each do a part.
    - `command`: the command that does the task; None if the participant only has to attend.
    - `at`: the fixed time of the task, if there is one.
    """

    kind: str
    role: Role
    applications: tuple[UUID, ...]
    part: str | None = None
    command: str | None = None
    at: datetime | None = None


class OwnTasksAtSitting(NamedTuple):
    sitting: SittingSummary
    is_secretary: bool
    tasks: list[SittingTask]


def iter_tasks_outside_meeting(
    sitting: SittingSummary, account: UUID, is_secretary: bool, without_account: Container[UUID]
) -> Iterator[SittingTask]:
    """Yield the account's task before the roll call, or after the protocol was drafted.

    `without_account` lists the members who have no account. Recording their signatures is the secretary's task.
    """
    applications, own_part = tuple(sitting.agenda), str(account)
    if sitting.state == "scheduled":
        if is_secretary:
            yield SittingTask("sit", Role.SECRETARY, applications, at=sitting.starts_at)
        elif account in sitting.members:
            yield SittingTask("sit", Role.MEMBER, applications, own_part, at=sitting.starts_at)
    elif account in sitting.pending_signers:
        yield SittingTask("sign-protocol", Role.MEMBER, applications, own_part, "sign-protocol")
    elif account == sitting.awaited_approver:
        yield SittingTask("approve-protocol", Role.CHAIR, applications, command="approve-protocol")
    elif is_secretary and any(signer in without_account for signer in sitting.pending_signers):
        yield SittingTask("sign-protocol", Role.SECRETARY, applications, command="record-paper-signatures")
    elif is_secretary and sitting.awaited_approver in without_account:
        yield SittingTask("approve-protocol", Role.SECRETARY, applications, command="record-paper-approval")


def iter_tasks_during_meeting(sitting: Sitting, account: UUID, is_secretary: bool) -> Iterator[SittingTask]:
    """Yield the account's tasks between the roll call and the drafting of the protocol."""
    items, own_part = sitting.active_agenda_items, str(account)
    if sitting.terms.competition and not sitting.is_ranking_closed:
        if unscored := tuple(
            item.application for item in items if account in sitting.list_members_yet_to_give_points(item)
        ):
            yield SittingTask("decide", Role.MEMBER, unscored, own_part, "score")
        if is_secretary:
            applications = tuple(item.application for item in items)
            yield SittingTask("decide", Role.SECRETARY, applications, command="close-ranking")
    else:
        for item in items:
            if sitting.is_awaiting_vote(item, account):
                yield SittingTask("decide", Role.MEMBER, (item.application,), own_part, "vote")
        if is_secretary:
            yield _get_next_secretary_task(sitting)


def _get_next_secretary_task(sitting: Sitting) -> SittingTask:
    """Return the secretary's next task: record the remaining discussions, close the votes, or draft the protocol."""
    undecided = [item for item in sitting.active_agenda_items if item.vote_count is None]
    if undiscussed := [item for item in undecided if item.note is None]:
        kind, command, items = "sit", "discuss", undiscussed
    elif undecided:
        kind, command, items = "decide", "close-vote", undecided
    else:
        kind, command, items = "draw-protocol", "draw-protocol", sitting.active_agenda_items
    return SittingTask(kind, Role.SECRETARY, tuple(item.application for item in items), command=command)
