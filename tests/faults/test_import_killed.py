"""A stack's workers are killed while an import runs that a second official has approved. Each row counts once."""

from decimal import Decimal
from pathlib import Path

import httpx
import pytest

from reglament.client.client import Client
from reglament.client.moving_in import import_table
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import make_valid_iin_or_bin
from reglament.storage.home import InstallationHome
from shared.procedure.editions import load_all_editions
from tests.faults.stack import StackProcess
from tests.support.law_today import local_time
from tests.support.waiting import eventually

pytestmark = [pytest.mark.server, pytest.mark.exhaustive]  # CI crashes an import in the simulated office

PROVIDER = "/api/intake/v1/providers/sozak-social"
IINS = sorted({make_valid_iin_or_bin(f"900101{serial}") for serial in range(30_000, 30_400)})[:300]


async def test_import_outlasts_killed_workers(tmp_path: Path) -> None:
    """Each of 300 people has got 2,000 tenge for November, and has as much due for December."""
    rows = (f"{number};Ким Ян;Таукент;taught-at-home;10.11.2016;2000;11.2016" for number in IINS)
    (file := tmp_path / "old.csv").write_text("\n".join(("ИИН;ФИО;Село;Вид помощи;Решение;Сумма;Выплачено по", *rows)))
    with StackProcess(tmp_path / "home", replicas=1) as stack:
        await stack.wait_until_ready()
        async with httpx.AsyncClient(base_url=stack.url, timeout=60) as http:
            operator = Client(http, InstallationHome.open(stack.home).issue_operator_token())
            stage = DemoEnvironment(http, operator, load_all_editions()["sozak-2015/hardship"])
            await stage.prepare_demo_data(local_time("2016-12-01 10:00"))
            head = await stage.get_client("head")
            started = (await import_table(head, "sozak-social", file, {}))["import"]
            assert started["state"] == "awaiting-approval"
            workers = [
                one
                for one in stack.list_processes()
                if one.role == "worker" and one.service in ("intake", "commission")
            ]
            assert len(workers) == 2
            await (await stage.get_client("executor")).command(f"{PROVIDER}/imports/{started['id']}/approval", {})

            async def count_done() -> int:
                return (await head.get(f"{PROVIDER}/imports"))[0]["done"]

            async def is_all_in_statement() -> bool:
                total = (await head.get("/api/commission/v1/payments/sozak-social/statement", year=2016))["total"]
                return Decimal(total["sent"]) == Decimal(total["due"]) == 600_000

            await eventually(count_done)
            for worker in workers:
                await stack.kill(worker)
            assert await count_done() < len(IINS)
            await stack.wait_until_ready()
            await eventually(is_all_in_statement)
            [found] = await head.get(f"{PROVIDER}/imports")
            assert (found["state"], found["done"], found["skipped"]) == ("finished", 300, 0)
            assert (await import_table(head, "sozak-social", file, {}))["new"] == 0
            await stack.run_cli("verify")
