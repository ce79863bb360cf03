"""Writes a call's two workbooks: all its applications, and the accountant's orders to pay."""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.payee import (
    format_payment_details,
    get_applicant_name,
    get_personal_text_or_empty,
)
from services.commission.payments.grants.queries import CallRow, OrderToPay
from shared.case.money.banks import load_bank_directory
from shared.procedure.answer_tables import format_answer
from shared.procedure.form_fields import FormColumn
from shared.tables.xlsx import new_list_workbook
from shared.tables.xlsx_stream import StreamedCellValue, StreamingXlsxWriter
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names

APPLICATION_COLUMN_WIDTHS = {
    "recipient": 32,
    "bin": 16,
    "number": 19,
    "call": 14,
    "project": 32,
    "activity": 24,
    "requested": 16,
    "verdict": 18,
    "points": 9,
    "stage": 18,
    "granted": 16,
    "signed-on": 13,
    "paid": 16,
    "paid-on": 13,
    "report-by": 13,
    "repaid": 16,
    "debt": 16,
}
ANSWER_COLUMN_WIDTH = 20
ORDER_COLUMN_WIDTHS = {
    "recipient": 36,
    "bin": 16,
    "account": 26,
    "bic": 14,
    "sum": 16,
    "warning": 56,
    "ordered-on": 13,
    "purpose": 50,
}
Cells = Sequence[StreamedCellValue]


def write_applications_workbook(call: str, rows: Sequence[CallRow], language: Language) -> bytes:
    """Each typed answer has a column, and so has the total of each column of money in a table such as the budget."""
    questions = _list_questions(rows, language)
    columns = _name_columns(APPLICATION_COLUMN_WIDTHS, language)
    columns += [(title, ANSWER_COLUMN_WIDTH) for title in questions.values()]
    cells = [
        [
            *_build_application_cells(call, row, language),
            *(_build_answer_cell(row, *key, language) for key in questions),
        ]
        for row in rows
    ]
    return _write_workbook(get_display_name_for_code("grants", "applications", language), columns, cells)


def _build_application_cells(call: str, row: CallRow, language: Language) -> Cells:
    grant, case = row.grant, row.excerpt
    verdict = "recommended" if grant.is_recommended else "not-recommended"
    return (
        grant.recipient,
        get_personal_text_or_empty(case.registered.applicant.number),
        grant.number,
        call,
        grant.project or "",
        case.corrected_fields.get("project.kind_of_activity", case.registered.project.kind_of_activity) or "",
        _parse_number(grant.requested),
        "" if grant.is_recommended is None else get_display_name_for_code("register", verdict, language),
        _parse_number(grant.points),
        get_display_name_for_code("grants", "revoked" if grant.is_revoked else grant.stage, language),
        _parse_number(grant.granted),
        grant.signed_on or "",
        Decimal(grant.paid) or "",
        grant.paid_on or "",
        grant.report_by or "",
        Decimal(grant.repaid) or "",
        Decimal(grant.owed) or "",
    )


def _list_questions(rows: Iterable[CallRow], language: Language) -> dict[tuple[str, str | None], str]:
    """Return the titles by the codes of a field and its column. The cases of one call may have different editions."""
    titles: dict[tuple[str, str | None], str] = {}
    for row in rows:
        for field in (one for one in row.excerpt.procedure.form.fields if one.code in row.answers):
            title = getattr(field.title, language)
            if field.type != "rows":
                titles[field.code, None] = title
            for column in (one for one in field.fields if one.type == "tenge"):
                titles[field.code, column.code] = f"{title}: {getattr(column.title, language)}"
    return titles


def _build_answer_cell(row: CallRow, code: str, column: str | None, language: Language) -> StreamedCellValue:
    form, answers = row.excerpt.procedure.form, row.answers
    if column:
        paths = (path for path in answers if path.startswith(f"{code}.") and path.endswith(f".{column}"))
        sums = [Decimal(answers[path]) for path in paths if (one := form.find_field(path)) and one.type == "tenge"]
        return sum(sums, Decimal(0)) if sums else ""
    field = form.find_field(code)
    return _convert_answer(field, answers[code], language) if field and answers.get(code) else ""


def _convert_answer(field: FormColumn, stored: str, language: Language) -> StreamedCellValue:
    match field.type:
        case "integer":
            return int(stored)
        case "number" | "tenge":
            return Decimal(stored)
        case "date":
            return date.fromisoformat(stored)
    return format_answer(field, stored, language)


def write_orders_workbook(orders: Iterable[OrderToPay], language: Language, *, is_copy: bool) -> bytes:
    cells = [_build_order_cells(one, language) for one in sorted(orders, key=lambda one: bool(one.downloaded_at))]
    if is_copy:
        marked = {"sum": "", "warning": get_display_name_for_code("pay-list", "copy-for-trials", language)}
        cells = [tuple((dict(zip(ORDER_COLUMN_WIDTHS, row, strict=True)) | marked).values()) for row in cells]
    title = get_display_name_for_code("grants", "to-pay", language)
    return _write_workbook(title, _name_columns(ORDER_COLUMN_WIDTHS, language), cells)


def _build_order_cells(to_pay: OrderToPay, language: Language) -> Cells:
    money, order, downloaded_at = to_pay
    case, details = money.case, money.get_account_of_order(order)
    iban = get_personal_text_or_empty(details.iban) if details else ""
    bank = load_bank_directory().find_bank(iban) if iban else None
    texts = load_display_names("grants")
    return (
        get_applicant_name(case),
        get_personal_text_or_empty(case.registered.applicant.number),
        iban or format_payment_details(details, language),
        bank.bic if bank else "",
        order.sum,
        texts["downloaded-before"].render(language, {"day": case.calendar.to_local_date(downloaded_at)})
        if downloaded_at
        else "",
        case.calendar.to_local_date(order.at),
        texts["grant-under-contract"].render(language, {"number": case.registered.number, "order": str(order.number)}),
    )


def _parse_number(text: str | None) -> StreamedCellValue:
    return Decimal(text) if text else ""


def _name_columns(widths: Mapping[str, int], language: Language) -> list[tuple[str, int]]:
    return [(get_display_name_for_code("grants", code, language), width) for code, width in widths.items()]


def _write_workbook(title: str, columns: Sequence[tuple[str, int]], rows: Sequence[Cells]) -> bytes:
    with closing(StreamingXlsxWriter(new_list_workbook(title, columns, len(rows)))) as stream:
        return stream.append_rows(rows) + stream.finish()
