"""Tests the workbook for the bank: its rows, the banks' codes and the totals."""

from collections.abc import AsyncIterator
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook

from services.commission.benefits.recipient_list.bank_table import (
    BankSpreadsheetRow,
    stream_bank_spreadsheet,
)

IIN, BIN = "900101300017", "990140000384"
HALYK, UNKNOWN = "KZ006010000000000001", "KZ000120000000000001"


async def render_table(*batches: list[BankSpreadsheetRow]) -> Workbook:
    async def yield_batches() -> AsyncIterator[list[BankSpreadsheetRow]]:
        for batch in batches:
            yield batch

    chunks = stream_bank_spreadsheet(yield_batches(), "en")
    return load_workbook(BytesIO(b"".join([chunk async for chunk in chunks])))


def make_line(account: str, amount: str = "100.10", number: str = IIN, cash: bool = False) -> BankSpreadsheetRow:
    return BankSpreadsheetRow(number, number and "Әлия", account, cash, amount, "")


async def test_first_sheet_holds_only_payments_and_the_second_adds_them_up() -> None:
    first = [make_line(HALYK), make_line(HALYK, "0.20", BIN), make_line(UNKNOWN)]
    payments, summary, _ = await render_table(
        first, [], [make_line("", cash=True), make_line(""), make_line("", "", "")]
    )
    assert list(payments.values)[1:] == [
        (1, IIN, "Әлия", HALYK, 100.1, None, "HSBKKZKX", "19", None, None),
        (2, BIN, "Әлия", HALYK, 0.2, None, "HSBKKZKX", None, None, None),
        (3, IIN, "Әлия", UNKNOWN, 100.1, None, "Unknown bank", "19", None, None),
        (5, IIN, "Әлия", None, 100.1, None, None, None, None, None),
        (6, None, None, None, None, None, None, None, None, None),
    ]
    assert payments["E2"].number_format == "0.00"
    assert summary.title in payments["E1"].comment.text
    rows = list(summary.values)
    assert [row[1:] for row in rows[1:7]] == [(2, 100.3), (1, 100.1), (1, 100.1), (1, 100.1), (1, 0), (6, 400.6)]
    assert [(code, "Assumed" in remark) for _, code, remark in rows[9:11]] == [("119", True), ("19", True)]
    assert "accountant" in rows[-1][0]


async def test_cash_has_its_own_sheet() -> None:
    in_cash = make_line("", cash=True)._replace(address="=Абай, 1")
    batches = [in_cash, make_line(HALYK)], [in_cash._replace(warning="stopped")]
    payments, summary, cash = await render_table(*batches)
    assert [cell.value for cell in payments["A"][1:]] == [2]
    assert [row[:5] for row in cash.values][1:] == [
        (1, IIN, "Әлия", "=Абай, 1", 100.1),
        (3, IIN, "Әлия", "=Абай, 1", None),
        (None, None, "Total", None, 100.1),
    ]
    assert (cash["D2"].data_type, cash["G3"].value[:10], cash["H3"].value) == ("s", "DO NOT PAY", 100.1)
    assert ("Of these, to pay from the first sheet", 1, 100.1) in summary.values


async def test_sum_that_must_not_be_paid_is_set_apart() -> None:
    payments, summary = await render_table([make_line(HALYK), make_line(HALYK, "0.20")._replace(warning="stopped")])
    assert [(row[4], *row[9:]) for row in payments.values][1:] == [(100.1, None), (None, 0.2)]
    bank, *totals = list(summary.values)[1:5]
    assert bank[1:] == (1, 100.1)
    assert totals == [
        ("Marked “DO NOT PAY”", 1, 0.2),
        ("Total", 2, 100.3),
        ("Of these, to pay from the first sheet", 1, 100.1),
    ]


async def test_operator_adds_a_bank_and_confirms_a_code(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "banks.yaml").write_text("knp: {code: 027}\nbanks:\n  012: {bic: NEWBKZKA, name: New}")
    monkeypatch.setenv("REGLAMENT_BANKS", str(tmp_path / "banks.yaml"))
    payments, summary = await render_table([make_line(UNKNOWN), make_line(HALYK)])
    assert [cell.value for cell in payments["G"][1:]] == ["NEWBKZKA", "HSBKKZKX"]
    assert ("027", None) in [row[1:] for row in summary.values]


async def test_text_stays_text() -> None:
    payments, _ = await render_table([BankSpreadsheetRow(IIN, "=1+1", HALYK, False, "1.00", "</t>&\x01a")])
    cells = payments["C2"], payments["F2"]
    assert [(cell.value, cell.data_type) for cell in cells] == [("=1+1", "s"), ("</t>& a", "s")]
