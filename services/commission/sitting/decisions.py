"""What follows whenever a body's decision on an agenda item is recorded or corrected."""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from services.commission.award.budget import account_for_grants
from services.commission.sitting.access import load_cases
from services.commission.sitting.domain import Sitting
from services.commission.sitting.grounds import is_ground_missing
from services.commission.sitting.hearing import announce_refusals
from services.commission.sitting.refusals import RefusalGroundRequired
from shared.case.case import Case
from shared.case.refusal_grounds import require_applicable_refusal_ground
from shared.documents.issuing import DocumentIssuer
from shared.kernel.commands.unit_of_work import UnitOfWork


async def follow_up_decisions(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    sitting: Sitting,
    applications: Collection[UUID],
    at: datetime,
    *,
    takes_grounds: bool = True,
) -> None:
    """Check these items' decisions, and announce the refusals that need a hearing. Repeating it changes nothing.

    Every command that decides items calls this after it has saved the sitting, because a ground may depend on the
    vote itself. `at` is the time of the command. A refusal that results from a command without `takes_grounds` waits
    for its ground, and holds the protocol back.
    """
    cases = await load_cases(work, applications)
    await check_grounds_and_budget(work, sitting, cases, at, takes_grounds=takes_grounds)
    await announce_refusals(work, issuer, sitting, cases, at)


async def check_grounds_and_budget(
    work: UnitOfWork, sitting: Sitting, cases: Sequence[Case], at: datetime, *, takes_grounds: bool = True
) -> None:
    """Check the grounds of the refusals, and bring the budget up to date with the grants. It issues no document."""
    for case in cases:
        item = sitting.items[case.application]
        if item.ground:
            require_applicable_refusal_ground(case, item.ground, at)
        elif takes_grounds and await is_ground_missing(work, item, case, at):
            raise RefusalGroundRequired
    await account_for_grants(work, cases)
