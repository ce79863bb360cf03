"""Decides which tasks are in an official's work queue.

These are the tasks of the official's roles, tasks assigned to them, and tasks of absent colleagues for whom they act as
deputy. The tasks of a case to which the official is a party are left out.
"""

from collections.abc import Iterable, Sequence
from uuid import UUID

from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.projections import OfficeRoleTaskSelector, WorkQueueFilter
from services.notification.queues.tasks import UNASSIGNED_ACCOUNT_ID
from shared.identity.roles import AccountRoleGrant, Role

ROLES_WITH_WORK_QUEUE = (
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


def build_work_queue_filter(
    account: UUID,
    grants: Iterable[AccountRoleGrant],
    colleagues: Iterable[UUID],
    party_keys: Sequence[str],
    roles: Sequence[Role] = ROLES_WITH_WORK_QUEUE,
    *,
    at_sitting: Sequence[bool] = (False, True),
) -> WorkQueueFilter:
    """Return the filter that selects an official's tasks in these roles.

    `colleagues` are the absent officials for whom they act as deputy now. An official whose role receives escalations
    also sees other people's escalated tasks.
    """
    office_roles = [(g.provider, g.role) for g in grants if g.provider and g.role in roles]
    holders = (UNASSIGNED_ACCOUNT_ID, account, *colleagues)
    lanes = [OfficeRoleTaskSelector(office, role, holder) for office, role in office_roles for holder in holders]
    return WorkQueueFilter(
        lanes,
        [office for office, role in office_roles if role == load_escalation_rules().to],
        at_sitting,
        party_keys,
    )


def build_deputy_task_filter(
    grants: Iterable[AccountRoleGrant], colleagues: Iterable[UUID], party_keys: Sequence[str]
) -> WorkQueueFilter:
    """Return a work queue filter that selects only the tasks assigned to these absent colleagues."""
    offices = [g.provider for g in grants if g.provider and g.role == Role.EXECUTOR]
    return WorkQueueFilter(
        [OfficeRoleTaskSelector(office, Role.EXECUTOR, colleague) for office in offices for colleague in colleagues],
        [],
        party_keys=party_keys,
    )
