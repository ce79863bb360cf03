"""An office's table of monthly benefits, for the benchmarks that import one."""

import asyncio
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from openpyxl import Workbook

from reglament.client.client import Client
from reglament.client.moving_in import POLL_SECONDS, import_table
from reglament.demo.environment import make_fictional_iban


def write_recipients_table(
    file: Path,
    iins: Iterable[str],
    *,
    paid_through: str,
    decided_on: str = "15.01.2016",
    tenge: int = 2121,
    village: str | None = "Таукент",
) -> None:
    """Write a workbook. The defaults fit Sozak's act."""
    common = {
        "ФИО": "Үлгіова Айгүл",
        "Вид помощи": "обучение на дому",
        "Дата решения": decided_on,
        "Сумма": tenge,
        "Выплачено по": paid_through,
    }
    if village:
        common["Село"] = village
    book = Workbook()
    sheet = book.worksheets[0]
    sheet.append(["ИИН", *common, "Счёт"])
    for iin in iins:
        sheet.append([iin, *common.values(), make_fictional_iban(iin)])
    book.save(file)


async def import_with_approval(head: Client, second_official: Client, provider: str, file: Path) -> dict[str, Any]:
    """Return the finished import. An earlier release, which is measured beside this one, asks for no approval."""
    result = await import_table(head, provider, file, {})
    assert result["problems"] == [], result["problems"][0]
    path, found = f"/api/intake/v1/providers/{provider}/imports", result["import"]
    if found["state"] == "awaiting-approval":
        await second_official.command(f"{path}/{found['id']}/approval", {})
    while found["state"] != "finished":
        await asyncio.sleep(POLL_SECONDS)
        [found] = [one for one in await head.get(path) if one["id"] == found["id"]]
    return dict(found)
