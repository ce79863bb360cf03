"""Builds the XLSX table of payees and sums for the bank."""

from decimal import Decimal
from io import BytesIO

from openpyxl import Workbook
from openpyxl.cell import Cell, WriteOnlyCell
from openpyxl.worksheet.worksheet import Worksheet

from services.commission.entitlement.payee import get_personal_text_or_empty
from services.commission.people.refusals import RecipientListNotPaidYet
from services.commission.people.shares import load_recipient_list_payment
from services.commission.people.unbanked import load_payable_people
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.people import PeopleProposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names

PAY_LIST_COLUMNS = ("position", "number", "name", "bank-account", "sum", "address")
COLUMN_WIDTHS = {"A": 6, "B": 15, "C": 40, "D": 24, "E": 14, "F": 50}
PayListRow = tuple[int, str, str, str, str, str]


async def load_pay_list_rows(work: UnitOfWork, case: Case, language: Language) -> list[PayListRow]:
    """Return a row for each paid person, in list order, with erased data left empty. Raises RecipientListNotPaidYet."""
    listed, payment = case.get_latest_event(PeopleProposed), await load_recipient_list_payment(work, case)
    determined = case.get_latest_event(ApplicationDetermined)
    if listed is None or payment.paid_at is None or determined is None or determined.gives is None:
        raise RecipientListNotPaidYet
    no_account = get_cash_label(language) if payment.unbanked == "cash" else ""
    pay_rows: list[PayListRow] = []
    for part in range(1, listed.parts + 1):
        for person in await load_payable_people(work, case, part):
            if not payment.is_held(person):
                number, name, address = map(get_personal_text_or_empty, (person.number, person.name, person.address))
                account = get_personal_text_or_empty(person.account) if person.account else no_account
                pay_rows.append((len(pay_rows) + 1, number, name, account, determined.gives.sum, address))
    return pay_rows


def get_cash_label(language: Language) -> str:
    """Return the text that stands in place of the account of a person who is paid in cash."""
    return get_display_name_for_code("pay-list", "cash", language)


def render_pay_list(pay_rows: list[PayListRow], language: Language) -> bytes:
    """Render the rows as an XLSX file. A long list takes seconds, so do not call this on the event loop."""
    book = Workbook(write_only=True)
    sheet = book.create_sheet(getattr(load_display_names("pay-list")["title"], language))
    for column, width in COLUMN_WIDTHS.items():
        sheet.column_dimensions[column].width = width
    sheet.append([getattr(load_display_names("pay-list")[column], language) for column in PAY_LIST_COLUMNS])
    for position, number, name, account, amount, address in pay_rows:
        sheet.append(
            [
                _make_spreadsheet_cell(sheet, value)
                for value in (position, number, name, account, amount and Decimal(amount), address)
            ]
        )
    buffer = BytesIO()
    book.save(buffer)
    return buffer.getvalue()


def _make_spreadsheet_cell(sheet: Worksheet, value: str | int | Decimal) -> Cell:
    """Make a cell in which text stays text, even if it starts like a formula, and sums are numbers."""
    cell = WriteOnlyCell(sheet)
    cell.value = value
    cell.data_type = "s" if isinstance(value, str) else "n"
    if isinstance(value, Decimal):
        cell.number_format = "0.00"
    return cell
