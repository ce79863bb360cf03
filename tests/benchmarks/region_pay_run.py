"""Part of the `region` benchmark: a pay run, from the list to the treasury's report."""

import asyncio
import time
from dataclasses import dataclass
from itertools import islice

from reglament.client.client import Client
from reglament.client.moving_in import import_table
from reglament.demo.step_requests import COMMISSION_PATH
from shared.contracts.payment_orders import ORDERS_PATH
from shared.identity.roles import Role
from shared.progress import show_progress
from tests.benchmarks.people import generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.recipients_table import write_recipients_table
from tests.benchmarks.region_casework import Casework
from tests.support.agencies import AddedAgency


@dataclass
class PayRun:
    casework: Casework
    treasury: AddedAgency
    lines: int
    imported: int = 0

    async def import_recipients(self) -> None:
        """Add people to whom one month is due."""
        numbers = islice(generate_iins(self.imported + self.lines), self.imported, None)
        head = self.casework.pick_official(Role.HEAD).api
        with temporary_folder() as folder, show_progress():
            file = folder / "recipients.xlsx"
            write_recipients_table(file, numbers, paid_through="03.2016")
            result = await import_table(head, self.casework.office.provider, file, {})
        assert not result["problems"], result["problems"][0]
        self.imported += self.lines

    async def pay_after(self, delay_seconds: float) -> float:
        """Return how many seconds the run took."""
        await asyncio.sleep(delay_seconds)
        started_at = time.perf_counter()
        provider = self.casework.office.provider
        executor = self.casework.pick_official(Role.EXECUTOR)
        drawn = await executor.api.command(f"{COMMISSION_PATH}/payments/{provider}/pay-lists", {"most": self.lines})
        await executor.open_page(f"/payments/{provider}/pay-lists/{drawn['id']}.xlsx")
        await self._report_as_paid(await self.treasury.log_in(), f"{ORDERS_PATH}/pay-lists/{provider}/{drawn['id']}")
        return time.perf_counter() - started_at

    async def _report_as_paid(self, treasury: Client, order: str) -> None:
        today = self.casework.office.last_day.isoformat()
        lines = [line async for page in treasury.pages(order) for line in page["items"]]
        assert len(lines) == self.lines, len(lines)
        outcomes = [{"line": line["line"], "outcome": "paid", "on": today} for line in lines]
        await treasury.command(f"{order}/outcomes", {"lines": outcomes})
