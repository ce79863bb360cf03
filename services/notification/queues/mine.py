"""What waits for somebody in all of their roles: one page of it, counted as a whole."""

from datetime import datetime
from typing import Literal

from pydantic import AwareDatetime

from services.notification.deputies.views import absent
from services.notification.queues.access import desk_of, of_colleagues
from services.notification.queues.shown import Counted, MyWork, place_of, work_shown
from services.notification.queues.views import BEGINNING, NEVER, count_work, open_work
from shared.calendar.today import end_of_day
from shared.identity.tokens import Caller
from shared.kernel.work import UnitOfWork
from shared.pagination import decode_cursor
from shared.texts.languages import Language

Part = Literal["all", "overdue", "today", "colleagues"]
AFTER_ALL = datetime.max.replace(tzinfo=NEVER.tzinfo)


async def my_work(
    work: UnitOfWork, caller: Caller, language: Language, part: Part = "all", cursor: str | None = None, limit: int = 50
) -> MyWork:
    """What is done at sittings isn't in it: the commission tells of that. Raises BadCursor."""
    now, day_ends = work.now, end_of_day(work.now)
    colleagues = await absent(work.log, caller.account, now)
    desk = desk_of(caller.account, caller.grants, colleagues, sittings=False)
    theirs = of_colleagues(caller.grants, colleagues)
    asked = theirs if part == "colleagues" else desk
    after = decode_cursor(cursor, tuple[AwareDatetime, str, str, str]) if cursor else None
    first = (now, "", "", "") if part == "today" else BEGINNING
    until = {"overdue": now, "today": day_ends}.get(part, AFTER_ALL)
    async with work.log.pool.acquire() as store, store.transaction(isolation="repeatable_read", readonly=True):
        counts = await count_work(store, desk, now, day_ends)
        for_them = (await count_work(store, theirs, now, day_ends)).every if colleagues else 0
        rows = await open_work(store, asked, after or first, until, limit + 1)
    return MyWork(
        items=await work_shown(work, rows[:limit], language),
        next=place_of(rows[limit - 1]) if len(rows) > limit else None,
        counts=Counted(all=counts.every, overdue=counts.overdue, today=counts.today, colleagues=for_them),
    )
