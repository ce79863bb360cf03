"""Builds the XLSX spreadsheet of payees and sums that a provider sends to its bank.

The first sheet holds only what the bank pays, because programs that import it treat every row as a payment. The totals and the
payment codes are on the second sheet. A third lists the payments in cash, if there are any, with room for signatures.
"""

from collections import Counter, defaultdict
from collections.abc import AsyncIterable, AsyncIterator, Iterable, Iterator, Mapping
from contextlib import closing
from decimal import Decimal
from functools import cached_property
from typing import Literal, NamedTuple

from openpyxl.comments import Comment
from openpyxl.worksheet.header_footer import HeaderFooter, HeaderFooterItem
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet
from starlette.responses import StreamingResponse

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_paid_in_cash_label
from services.commission.benefits.entitlement.skipped_payments import is_bound_for_replaced_account
from shared.case.money.banks import (
    Bank,
    BeneficiaryCode,
    PaymentPurposeCode,
    load_bank_directory,
)
from shared.identity.number import is_bin
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import give_way
from shared.tables.xlsx import XLSX_MEDIA_TYPE, new_workbook, set_column_widths, write_row
from shared.tables.xlsx_stream import AMOUNT_FORMAT, StreamedCellValue, StreamingXlsxWriter
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

COLUMN_WIDTHS = {
    "position": 8,
    "number": 18,
    "name": 40,
    "bank-account": 31,
    "sum": 20,
    "address": 50,
    "bic": 22,
    "kbe": 7,
    "warning": 54,
}
MARKED_SUM_COLUMN_WIDTH = {"sum-not-to-pay": 26}
CASH_COLUMN_WIDTHS = {
    **{column: COLUMN_WIDTHS[column] for column in ("position", "number", "name", "address", "sum")},
    "signature": 28,
    "warning": COLUMN_WIDTHS["warning"],
    **MARKED_SUM_COLUMN_WIDTH,
}
CASH_ROW_HEIGHT_POINTS = 26
TOTALS_SHEET_COLUMN_WIDTHS = (70, 16, 22)
GROUPS_OUTSIDE_BANK_TOTALS = ("unknown-bank", "cash", "no-account", "erased", "not-to-pay")
ReasonNotToPay = Literal["stopped", "sent-back", "account-replaced", "taken-by-treasury", "copy-for-trials"]
SheetRow = tuple[StreamedCellValue, ...]


class BankSpreadsheetRow(NamedTuple):
    """One payment in the spreadsheet for the bank. A field is empty if its value is unknown or was erased."""

    number: str
    name: str
    account: str
    cash: bool
    sum: str
    address: str
    warning: ReasonNotToPay | None = None

    def leave_to_treasury(self) -> BankSpreadsheetRow:
        """The office still hands out cash, and needs that sheet for the signatures."""
        return self if self.warning or self.cash or not self.number else self._replace(warning="taken-by-treasury")


async def find_reason_not_to_pay(work: UnitOfWork, entitlement: Entitlement, ordinal: int) -> ReasonNotToPay | None:
    """Return why the bank must no longer make this payment, in whole or in part."""
    if entitlement.is_payment_claimed_back(ordinal):
        return "stopped"
    if await is_bound_for_replaced_account(work, entitlement, ordinal):
        return "account-replaced"
    return "sent-back" if entitlement.list_returned_parts_of_payment(ordinal) else None


def build_bank_spreadsheet_response(
    batches: AsyncIterable[Iterable[BankSpreadsheetRow]], language: Language, file_name: str, *, is_copy: bool
) -> StreamingResponse:
    """Return a response that streams the spreadsheet for the bank while it is built, so that proxies do not time out."""
    headers = {"Content-Disposition": f"attachment; filename={file_name}"}
    if is_copy:
        batches = ([row._replace(warning="copy-for-trials") for row in rows] async for rows in batches)
    content = stream_bank_spreadsheet(batches, language)
    return StreamingResponse(content, media_type=XLSX_MEDIA_TYPE, headers=headers)


async def stream_bank_spreadsheet(
    batches: AsyncIterable[Iterable[BankSpreadsheetRow]], language: Language
) -> AsyncIterator[bytes]:
    """Yield the bytes of the XLSX spreadsheet for the bank. The event loop can serve other requests between batches."""
    table = _BankWorkbookBuilder(language)
    with closing(StreamingXlsxWriter(table.book)) as stream:
        async for lines in batches:
            rows, cash_rows = table.add_payments(lines)
            if cash_rows:
                stream.hold_rows(table.cash_sheet, cash_rows)
            yield stream.append_rows(rows)
            await give_way()
        table.write_totals_per_bank_sheet()
        if cash_totals := table.list_cash_total_rows():
            stream.hold_rows(table.cash_sheet, cash_totals)
        for chunk in stream.iter_last_bytes():
            yield chunk
            await give_way()


class _BankWorkbookBuilder:
    """Builds the workbook for the bank: one row per payment on the first sheet, and totals per bank on the second."""

    def __init__(self, language: Language) -> None:
        self._language, self._directory, self._last_position = language, load_bank_directory(), 0
        self._counts = Counter[str]()
        self._sums = defaultdict[str, Decimal](Decimal)
        self._banks_by_bic: dict[str, Bank] = {}
        self.book = new_workbook()
        payments = self._create_payment_sheet("title", COLUMN_WIDTHS | MARKED_SUM_COLUMN_WIDTH)
        where_totals_are = self._translate_label("totals-note")
        payments.cell(1, list(COLUMN_WIDTHS).index("sum") + 1).comment = Comment(where_totals_are, "", width=260)
        footer = HeaderFooterItem()
        footer.left.text = where_totals_are
        payments.HeaderFooter = HeaderFooter(oddFooter=footer)
        self._summary = self.book.create_sheet(self._translate_label("summary"))
        set_column_widths(self._summary, *TOTALS_SHEET_COLUMN_WIDTHS)

    def _create_payment_sheet(self, title: str, widths: Mapping[str, int]) -> Worksheet:
        sheet: Worksheet = self.book.create_sheet(self._translate_label(title))
        set_column_widths(sheet, *widths.values())
        write_row(sheet, 1, [self._translate_label(column) for column in widths], bold=True)
        sheet.freeze_panes = "A2"
        sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
        sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
        return sheet

    @cached_property
    def cash_sheet(self) -> Worksheet:
        sheet = self._create_payment_sheet("cash", CASH_COLUMN_WIDTHS)
        sheet.sheet_format.defaultRowHeight, sheet.sheet_format.customHeight = CASH_ROW_HEIGHT_POINTS, True
        sheet.print_title_rows, sheet.print_options.gridLines = "1:1", True
        return sheet

    def add_payments(self, lines: Iterable[BankSpreadsheetRow]) -> tuple[list[SheetRow], list[SheetRow]]:
        """Return the rows of the first sheet and of the sheet for cash. Both share one numbering."""
        rows: list[SheetRow] = []
        cash_rows: list[SheetRow] = []
        for line in lines:
            row, is_cash = self._add_payment(line), line.cash and bool(line.number)
            position, number, name, account, amount, address, bic, kbe, warning = row
            to_pay, not_to_pay = ("", amount) if warning else (amount, "")
            if is_cash:
                cash_rows.append((position, number, name, address, to_pay, "", warning, not_to_pay))
            else:
                rows.append((position, number, name, account, to_pay, address, bic, kbe, warning, not_to_pay))
        return rows, cash_rows

    def list_cash_total_rows(self) -> list[SheetRow]:
        total = self._sums["cash"]
        return [("", "", self._translate_label("total"), "", total, "", "", "")] if total else []

    def _add_payment(self, line: BankSpreadsheetRow) -> SheetRow:
        """Add a payment to the totals per bank, and return the cells of its row in the spreadsheet."""
        account, bic, kbe = line.account, "", ""
        if not line.number:
            group = "erased"
        elif line.cash:
            group, account = "cash", get_paid_in_cash_label(self._language)
        elif not account:
            group = "no-account"
        elif bank := self._directory.find_bank(account):
            group = bic = bank.bic
            self._banks_by_bic[bic] = bank
        else:
            group, bic = "unknown-bank", self._translate_label("unknown-bank")
        if bic and not is_bin(line.number):  # An organisation's code depends on its sector.
            kbe = self._directory.kbe.code
        amount, group = Decimal(line.sum or 0), "not-to-pay" if line.warning else group
        self._last_position += 1
        self._counts[group] += 1
        self._sums[group] += amount
        warning = self._translate_label(line.warning) if line.warning else ""
        return self._last_position, line.number, line.name, account, amount or "", line.address, bic, kbe, warning

    def write_totals_per_bank_sheet(self) -> None:
        sheet, totals = self._summary, list(self._iter_totals_per_bank())
        write_row(sheet, 1, [self._translate_label(code) for code in ("recipient-bank", "count", "sum")], bold=True)
        for row, (title, count, total) in enumerate(totals, 2):
            write_row(sheet, row, [title, count, 0], bold=title == self._translate_label("total"))
            sheet.cell(row, 3, total).number_format = AMOUNT_FORMAT
        notes = [
            self._build_payment_code_row("knp-title", self._directory.knp),
            self._build_payment_code_row("kbe-title", self._directory.kbe),
            *([[self._translate_label("unknown-bank-note")]] if self._counts["unknown-bank"] else []),
            [self._translate_label("carry-over-note")],
        ]
        for row, note in enumerate(notes, len(totals) + 3):
            write_row(sheet, row, note)

    def _iter_totals_per_bank(self) -> Iterator[tuple[str, int, Decimal]]:
        for bic, bank in sorted(self._banks_by_bic.items()):
            if self._counts[bic]:
                yield f"{bic}, {bank.name}", self._counts[bic], self._sums[bic]
        for group in GROUPS_OUTSIDE_BANK_TOTALS:
            if self._counts[group]:
                yield self._translate_label(group), self._counts[group], self._sums[group]
        yield self._translate_label("total"), self._last_position, sum(self._sums.values(), Decimal(0))
        left_out = ("not-to-pay", "cash")
        if any(self._counts[group] for group in left_out):
            paid = [group for group in self._counts if group not in left_out]
            count, total = sum(self._counts[one] for one in paid), sum((self._sums[one] for one in paid), Decimal(0))
            yield self._translate_label("on-first-sheet"), count, total

    def _build_payment_code_row(self, title: str, code: BeneficiaryCode | PaymentPurposeCode) -> list[str]:
        return [self._translate_label(title), code.code, *([self._translate_label("assumed")] if code.assumed else [])]

    def _translate_label(self, code: str) -> str:
        return get_display_name_for_code("pay-list", code, self._language)
