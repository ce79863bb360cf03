"""Copies the list of benefit recipients from a case whose decision was cancelled to the new case that replaces it.

This saves uploading the list again. People whose data was erased are left out. Exclusions from the list are not copied,
because the complaint may be about one of those exclusions.
"""

from bisect import bisect_left
from collections.abc import AsyncIterator
from itertools import accumulate, pairwise

from services.intake.cases.recipient_list import handlers
from services.intake.cases.recipient_list.domain import RECIPIENTS_PER_BATCH, BenefitRecipientList, RecipientListBatch
from services.intake.cases.recipient_list.refusals import ListNamesUploader, NoEarlierRecipientList
from services.intake.cases.recipient_list.rows import ImportedPersonRow
from services.intake.cases.recipient_list.upload import RecipientListImport
from shared.contracts.canonical import canonical, digest_of
from shared.web.command_execution import CommandAcceptedResponse


class RecipientListCopier(RecipientListImport):
    async def copy_recipients_from_earlier_case(self) -> CommandAcceptedResponse:
        """Import the recipients of the earlier case's list. Calling this again resumes an interrupted copy.

        Raise NoEarlierRecipientList, ListNamesUploader, or a refusal from the import commands.
        """
        work = await self.by.begin_unit_of_work()
        loading = handlers.load_earlier_recipient_list(work, self.by.actor_context, self.application)
        earlier = await self.by.own_case_guard.run_handler(work, loading)
        positions = await self._list_recipient_positions_to_copy(earlier)
        bounds = [bisect_left(positions, end) for end in (0, *accumulate(earlier.units))]
        units = tuple(end - start for start, end in pairwise(bounds) if end > start)
        list_args = digest_of(canonical({"copy_of": earlier.file, "people": len(positions)})), len(positions), units, ()
        await self._run_handler(handlers.create_recipient_list, self.application, *list_args)
        part, batch, copied = 1, [], 0
        async for _, row in self._iter_people(earlier):
            batch.append(row)
            copied += 1
            if len(batch) == RECIPIENTS_PER_BATCH or copied == len(positions):
                await self._run_handler(handlers.import_recipient_batch, self.secret, self.application, part, batch)
                part, batch = part + 1, []
        return await self.by.execute(handlers.create_recipient_list, self.application, *list_args)

    async def _list_recipient_positions_to_copy(self, earlier: BenefitRecipientList) -> list[int]:
        positions = []
        async for position, row in self._iter_people(earlier):
            if self.by.actor_context.identity.has_iin(row.number):
                raise ListNamesUploader
            positions.append(position)
        if not positions:
            raise NoEarlierRecipientList
        return positions

    async def _iter_people(self, earlier: BenefitRecipientList) -> AsyncIterator[tuple[int, ImportedPersonRow]]:
        """Yield each person who was not erased, with their position in the list. One batch is in memory at a time."""
        for index in range(earlier.parts):
            stream = RecipientListBatch.create_id(earlier.application, index + 1)
            batch = await (await self.by.begin_unit_of_work()).load_aggregate(RecipientListBatch, stream)
            for position, entry in enumerate(batch.people, index * RECIPIENTS_PER_BATCH):
                if entry.number.text:
                    fields = {name: getattr(entry, name) for name in ("number", "name", "address", "account", "unit")}
                    texts = {name: (value and value.text) or "" for name, value in fields.items()}
                    yield position, ImportedPersonRow.model_validate(texts)
