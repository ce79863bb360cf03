"""An office's table of monthly benefits, for the benchmarks that import one."""

from collections.abc import Iterable
from pathlib import Path

from openpyxl import Workbook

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
