"""The report's sums by benefit. They come from the commission service's journal, and the rest of the report from intake."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from io import BytesIO
from typing import Final

from openpyxl import load_workbook
from openpyxl.styles import Font
from openpyxl.worksheet.worksheet import Worksheet

from services.portal.api_types import BenefitReport
from services.portal.formatting import PageFormatter
from services.portal.outages import none_if_service_down
from services.portal.role_reads import PAYMENT_READER_ROLES, fetch_if_role_allows
from services.portal.visit import PortalRequestContext

BENEFIT_FIGURES: Final = ("committed", "paid_out", "paid", "repaid")
COLUMN_WIDTHS = {"A": 64, **dict.fromkeys("BCDE", 26), "F": 80}


async def fetch_benefit_sums(visit: PortalRequestContext, filters: Mapping[str, str]) -> BenefitReport | None:
    read = visit.api.read("/api/commission/v1/benefit-report", **filters)
    return await none_if_service_down(fetch_if_role_allows(visit, PAYMENT_READER_ROLES, read))


def add_benefit_sheet(workbook: bytes, benefits: BenefitReport, say: PageFormatter) -> bytes:
    """The sheet goes last, because programs read the others by their position."""
    book = load_workbook(BytesIO(workbook))
    sheet = book.create_sheet(say.translate("overview-by-benefit"))
    for column, width in COLUMN_WIDTHS.items():
        sheet.column_dimensions[column].width = width
    sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
    sheet.sheet_properties.pageSetUpPr = book.worksheets[0].sheet_properties.pageSetUpPr
    days = [say.format_numeric_date(day) if day else "…" for day in (benefits["first_day"], benefits["last_day"])]
    _append_row(sheet, [f"{sheet.title}: {' – '.join(days)}"], is_bold=True)
    _append_row(sheet, [say.translate("overview-benefits-how")])
    _append_row(sheet, [say.get_display_name_for_code("statement", "behind") if benefits["is_behind"] else ""])
    headings = ("overview-benefit", *(f"overview-benefit-{name}" for name in BENEFIT_FIGURES), "overview-procedure")
    _append_row(sheet, [say.translate(heading) for heading in headings], is_bold=True)
    for line in benefits["lines"]:
        _append_row(sheet, [line["title"], *(Decimal(line[name]) for name in BENEFIT_FIGURES), line["procedure_title"]])
    totals = (Decimal(benefits["total"][name]) for name in BENEFIT_FIGURES)
    _append_row(sheet, [say.translate("overview-total"), *totals], is_bold=True)
    book.save(content := BytesIO())
    return content.getvalue()


def _append_row(sheet: Worksheet, values: Sequence[str | Decimal], *, is_bold: bool = False) -> None:
    """Text stays text, even if it starts like a formula."""
    sheet.append([*values])
    for cell, value in zip(sheet[sheet.max_row], values, strict=False):
        cell.font = Font(bold=is_bold)
        if isinstance(value, str):
            cell.data_type = "s"
        else:
            cell.number_format = "#,##0.00"
