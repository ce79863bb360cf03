"""The report's sums by benefit. They come from the commission service's journal, and the rest of the report from intake."""

from collections.abc import Mapping
from decimal import Decimal
from io import BytesIO
from typing import Final

from openpyxl import load_workbook

from services.portal.api_types import BenefitReport
from services.portal.formatting import PageFormatter
from services.portal.outages import none_if_service_down
from services.portal.role_reads import PAYMENT_READER_ROLES, fetch_if_role_allows
from services.portal.visit import PortalRequestContext
from shared.tables.xlsx import set_column_widths, workbook_to_bytes, write_row

BENEFIT_FIGURES: Final = ("committed", "paid_out", "paid", "repaid")
TITLE_COLUMN_WIDTH = 52
MONEY_COLUMN_WIDTH = 22


async def fetch_benefit_sums(visit: PortalRequestContext, filters: Mapping[str, str]) -> BenefitReport | None:
    read = visit.api.read("/api/commission/v1/benefit-report", **filters)
    return await none_if_service_down(fetch_if_role_allows(visit, PAYMENT_READER_ROLES, read))


def add_benefit_sheet(workbook: bytes, benefits: BenefitReport, say: PageFormatter) -> bytes:
    """The sheet goes last, because programs read the others by their position."""
    book = load_workbook(BytesIO(workbook))
    sheet = book.create_sheet(say.translate("overview-by-benefit"))
    set_column_widths(sheet, TITLE_COLUMN_WIDTH, *[MONEY_COLUMN_WIDTH] * len(BENEFIT_FIGURES), TITLE_COLUMN_WIDTH)
    sheet.page_setup.orientation, sheet.page_setup.fitToHeight = "landscape", 0
    sheet.sheet_properties.pageSetUpPr = book.worksheets[0].sheet_properties.pageSetUpPr
    days = [say.format_numeric_date(day) if day else "…" for day in (benefits["first_day"], benefits["last_day"])]
    write_row(sheet, 1, [f"{sheet.title}: {' – '.join(days)}"], bold=True)
    write_row(sheet, 2, [say.translate("overview-benefits-how")])
    if benefits["is_behind"]:
        write_row(sheet, 3, [say.get_display_name_for_code("statement", "behind")], bold=True)
    headings = ("overview-benefit", *(f"overview-benefit-{name}" for name in BENEFIT_FIGURES), "overview-procedure")
    write_row(sheet, 4, [say.translate(heading) for heading in headings], bold=True)
    lines = [
        (line["title"], line["procedure_title"], [line[name] for name in BENEFIT_FIGURES]) for line in benefits["lines"]
    ]
    lines.append((say.translate("overview-total"), "", [benefits["total"][name] for name in BENEFIT_FIGURES]))
    for row, (title, procedure, sums) in enumerate(lines, 5):
        write_row(sheet, row, [title, *[0] * len(sums), procedure], bold=not procedure)
        for column, amount in enumerate(sums, 2):
            sheet.cell(row, column, Decimal(amount)).number_format = "#,##0.00"
    return workbook_to_bytes(book)
