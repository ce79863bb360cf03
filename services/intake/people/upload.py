"""Import an uploaded table of people. The whole table is validated first, so an invalid table imports no one.

Each part is imported by its own command, so memory use does not depend on the list's size. Sending the same file again
resumes an interrupted import. The application cannot be admitted until the import is complete.
"""

import asyncio
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import UUID

from fastapi import UploadFile

from services.intake.people import handlers
from services.intake.people.check import check_people_table, find_repeated_positions, read_checked_people
from services.intake.people.domain import PEOPLE_PER_PART
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.check import WrongTable, iter_batches
from shared.tables.check_process import check_in_subprocess
from shared.web.command_execution import Accepted, get_node
from shared.web.command_request import CommandRequest
from shared.web.table_uploads import save_upload


@dataclass(frozen=True)
class ListUpload:
    """One upload of a table of people for an application."""

    by: CommandRequest
    secret: bytes
    application: UUID

    async def import_table(self, upload: UploadFile) -> Accepted:
        """Validate the table and import it part by part.

        Raise WrongTable, CheckFailed, or a refusal from the commands.
        """
        node = get_node(self.by.request)
        with TemporaryDirectory(prefix="reglament-people-") as folder:
            file = Path(folder) / "table.xlsx"  # openpyxl requires this file extension
            file_digest, rows_path = await asyncio.to_thread(save_upload, upload.file, file), file.with_name("rows")
            await upload.close()
            work = await node.begin_work(self.by.event_actor)
            today = (await load_case(work, self.application)).calendar.local_date(work.now)
            checked = await check_in_subprocess(partial(check_people_table, file, today, rows_path))
            if checked.problems:
                raise WrongTable(checked)
            list_args = (
                file_digest,
                checked.rows,
                tuple(checked.counts.values()),
                await asyncio.to_thread(find_repeated_positions, rows_path),
            )
            await self._run_handler(handlers.propose_list, self.application, *list_args)
            for number, part in enumerate(iter_batches(read_checked_people(rows_path), PEOPLE_PER_PART), 1):
                await self._run_handler(handlers.import_part, self.secret, self.application, number, part)
        return await self.by.execute(handlers.propose_list, self.application, *list_args)

    async def _run_handler(self, handler: object, *args: object) -> None:
        async def command(work: UnitOfWork) -> str:
            return await handler(work, self.by.actor_context, *args)  # type: ignore[no-any-return,operator]

        await get_node(self.by.request).execute(command, self.by.event_actor)
