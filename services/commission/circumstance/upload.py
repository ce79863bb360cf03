"""A registry's table is checked as a whole, then told in parts. What breaks off is gone on with by sending it again."""

import asyncio
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from fastapi import UploadFile

from services.commission.circumstance import handlers
from services.commission.circumstance.registry import Entry, against, check
from shared.kernel.answers import answered
from shared.kernel.trial import Tried
from shared.tables.check import WrongTable, in_parts, kept
from shared.tables.check_process import check_apart
from shared.web.performing import Accepted, node_of
from shared.web.sent import By
from shared.web.tables import received

PART = 100


async def take(by: By, provider: str, ground: str, sent: UploadFile) -> Accepted:
    """Each part once under the sending's key. Raises KeyReused, WrongTable, CheckFailed, and what telling refuses with."""
    node = node_of(by.request)
    payer = await handlers.open_for(await node.work(by.who), by.acting, provider, ground)
    if by.key_if_earnest is None:
        raise Tried(changes=True)
    tell = partial(handlers.tell, secret=by.request.app.state.secret, provider=provider, ground=ground)
    if await answered(node.log, by.key):
        return await by.perform(tell, entries=[])
    with TemporaryDirectory(prefix="reglament-registry-") as folder:
        file, rows = Path(folder) / "table.xlsx", Path(folder) / "rows"
        await asyncio.to_thread(received, sent.file, file)
        checked = await check_apart(partial(check, file, payer.today, against(payer, ground), rows))
        if checked.problems:
            raise WrongTable(checked)
        parts = in_parts(kept(rows, Entry), PART)
        last = next(parts)
        for number, following in enumerate(parts):
            key = replace(by.key, key=f"{by.key.key}:{number}")
            await node.perform(partial(tell, acting=by.acting, entries=last), by.who, key)
            last = following
    return await by.perform(tell, entries=last)
