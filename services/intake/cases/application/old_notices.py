"""An ended case keeps the last day to complain that an earlier release counted from the sending of its notice."""

from uuid import UUID

from shared.case.case import Case
from shared.case.disputes.grievances import list_contestable_decisions
from shared.kernel.commands.unit_of_work import UnitOfWork

OLD_NOTICES_SQL = """select id from events
  where id = any($1::uuid[]) and at < (select until from old_notices where provider = $2)"""


async def load_old_notices(work: UnitOfWork, case: Case) -> set[UUID]:
    """Return the undelivered notices of an ended case that were sent before the time ran from a delivery."""
    grievances = list_contestable_decisions(case) if case.progress.ended else []
    if not (notices := [notice for one in grievances if one.complain_by is None for notice in one.notices]):
        return set()
    return {row["id"] for row in await work.store.pool.fetch(OLD_NOTICES_SQL, notices, case.registered.provider)}
