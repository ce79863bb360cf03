"""Decides which tasks are in an official's queue: those of their roles, those assigned to them, and absent
colleagues'.
"""

from collections.abc import Iterable, Sequence
from uuid import UUID

from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.projections import UNASSIGNED, QueueLane, QueueScope
from shared.identity.roles import Grant, Role

QUEUE_ROLES = (
    Role.CHANCELLERY,
    Role.HEAD,
    Role.EXECUTOR,
    Role.SECRETARY,
    Role.MEMBER,
    Role.CHAIR,
    Role.FINANCIAL_AGENCY,
    Role.INSTITUTE_HEAD,
    Role.INSTITUTE_EXPERT,
)


def build_queue_scope(
    account: UUID,
    grants: Iterable[Grant],
    colleagues: Iterable[UUID],
    roles: Sequence[Role] = QUEUE_ROLES,
    *,
    include_sittings: bool = True,
) -> QueueScope:
    """Return the scope of an official's work queue in these roles.

    `colleagues` are the executors for whom they act as deputy now. The role that receives escalations also sees other
    people's escalated tasks.
    """
    office_roles = [(g.provider, g.role) for g in grants if g.provider and g.role in roles]
    holders = (UNASSIGNED, account, *colleagues)
    lanes = [QueueLane(office, role, holder) for office, role in office_roles for holder in holders]
    return QueueScope(
        lanes, [office for office, role in office_roles if role == load_escalation_rules().to], include_sittings
    )


def build_deputy_scope(grants: Iterable[Grant], colleagues: Iterable[UUID]) -> QueueScope:
    """Return a queue scope that holds only the tasks assigned to these absent colleagues."""
    offices = [g.provider for g in grants if g.provider and g.role == Role.EXECUTOR]
    return QueueScope(
        [QueueLane(office, Role.EXECUTOR, colleague) for office in offices for colleague in colleagues], []
    )
