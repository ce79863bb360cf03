"""Writes the yearly statement as a workbook: every entry, and their totals by benefit and by month."""

from collections import defaultdict
from collections.abc import AsyncIterable, AsyncIterator, Iterable, Sequence
from contextlib import closing
from decimal import Decimal
from functools import partial
from typing import Any

from openpyxl.worksheet.worksheet import Worksheet

from services.commission.payments.journal.entries import Entry, Total
from services.commission.payments.journal.schemas import JournalEntry, StatementFigures, YearlyStatement
from services.commission.payments.journal.statement import COLUMN_FIGURES, StatementScope, build_statement
from shared.kernel.runtime.priority import give_way
from shared.tables.xlsx import new_workbook, set_column_widths, write_row
from shared.tables.xlsx_stream import AMOUNT_FORMAT, StreamedCellValue, StreamingXlsxWriter
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names

ENTRY_COLUMN_WIDTHS = {
    "day": 12,
    "kind": 24,
    "sum": 18,
    "from-account": 22,
    "to-account": 22,
    "benefit": 45,
    "case": 22,
    "payee": 36,
    "author": 30,
    "order": 30,
    "reference": 22,
    "reason": 36,
    "id": 38,
}
FIGURE_COLUMN_WIDTH = 18
TITLE_COLUMN_WIDTH = 60


async def stream_workbook(
    scope: StatementScope, pages: AsyncIterable[tuple[list[Entry], list[JournalEntry]]], language: Language
) -> AsyncIterator[bytes]:
    """The totals are added up from the written entries, so they agree with them even if the journal moves meanwhile."""
    name, book = partial(get_display_name_for_code, "statement", language=language), new_workbook()
    entries, benefits, months = (book.create_sheet(name(title)) for title in ("entries", "by-benefit", "by-month"))
    set_column_widths(entries, *ENTRY_COLUMN_WIDTHS.values())
    write_row(entries, 1, [*map(name, ENTRY_COLUMN_WIDTHS)], bold=True)
    entries.freeze_panes, book.active = "A2", 1
    entries.sheet_view.tabSelected = False
    sums = defaultdict[tuple[Any, ...], Decimal](Decimal)
    with closing(StreamingXlsxWriter(book)) as stream:
        async for stored, described in pages:
            for one in stored:
                month = one.day.replace(day=1)
                sums[one.year, one.is_budgeted, month, one.procedure, one.edition, one.benefit, one.kind] += one.sum
            await give_way()
            yield stream.append_rows(_list_cells(entry, language) for entry in described)
        totals = [Total._make((*key, amount)) for key, amount in sums.items() if amount]
        statement = await build_statement(scope, totals, language)
        _write_figures(benefits, statement, "benefit", [(line.title, line) for line in statement.benefits], language)
        _write_figures(months, statement, "month", [(f"{m.month:%m.%Y}", m) for m in statement.months], language)
        _write_commitments(months, statement, language)
        yield stream.finish()


def _list_cells(entry: JournalEntry, language: Language) -> tuple[StreamedCellValue, ...]:
    name = partial(get_display_name_for_code, "statement", language=language)
    texts = (entry.title, entry.number, entry.payee, entry.author, entry.order_title, entry.reference, entry.reason)
    return (
        entry.day or f"{entry.month:%m.%Y}",
        name(entry.kind),
        Decimal(entry.sum),
        name(entry.from_account),
        name(entry.to_account),
        *(text or "" for text in texts),
        str(entry.id),
    )


def _write_figures(
    sheet: Worksheet,
    statement: YearlyStatement,
    heading: str,
    lines: Sequence[tuple[str, StatementFigures]],
    language: Language,
) -> None:
    name = partial(get_display_name_for_code, "statement", language=language)
    set_column_widths(sheet, TITLE_COLUMN_WIDTH, *[FIGURE_COLUMN_WIDTH] * len(COLUMN_FIGURES))
    write_row(sheet, 1, [f"{name('title')}, {statement.year}: {statement.title}"], bold=True)
    if statement.is_behind:
        write_row(sheet, 2, [name("behind")])
    changing = ("earmarked", "due", "owed") if heading == "month" else ()
    columns = (name(f"{figure}-change" if figure in changing else figure) for figure in COLUMN_FIGURES)
    write_row(sheet, 3, [name(heading), *columns], bold=True)
    for row, (title, figures) in enumerate([*lines, (name("total"), statement.total)], 4):
        amounts = [getattr(figures, figure) for figure in COLUMN_FIGURES]
        _write_sums(sheet, row, title, amounts, bold=figures is statement.total)
    of_budget = [
        (code, amount) for code in ("budget", "available", "unbudgeted") if (amount := getattr(statement, code))
    ]
    for row, (code, amount) in enumerate(of_budget, len(lines) + 6):
        _write_sums(sheet, row, name(code), [amount], bold=False)
    write_row(sheet, len(lines) + len(of_budget) + 7, [name("change-how" if changing else "due-how")])


def _write_commitments(sheet: Worksheet, statement: YearlyStatement, language: Language) -> None:
    if all(one.budget_year == one.payment_year for one in statement.commitments):
        return
    first = sheet.max_row + 2
    write_row(sheet, first, [get_display_name_for_code("statement", "by-payment-year", language)], bold=True)
    for row, one in enumerate(statement.commitments, first + 1):
        years = {"payment": str(one.payment_year), "budget": str(one.budget_year)}
        _write_sums(
            sheet, row, load_display_names("statement")["commitment"].render(language, years), [one.sum], bold=False
        )


def _write_sums(sheet: Worksheet, row: int, title: str, amounts: Iterable[str], *, bold: bool) -> None:
    sums = [*map(Decimal, amounts)]
    write_row(sheet, row, [title, *[0] * len(sums)], bold=bold)
    for column, amount in enumerate(sums, 2):
        sheet.cell(row, column, amount).number_format = AMOUNT_FORMAT
