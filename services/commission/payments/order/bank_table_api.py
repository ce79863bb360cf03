"""The route that downloads a pay list as a table for the bank."""

from collections.abc import AsyncIterator, Collection, Mapping

from fastapi import APIRouter, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.entitlement.payee import get_personal_text_or_empty
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.recipient_list.bank_table import (
    BankSpreadsheetRow,
    ReasonNotToPay,
    build_bank_spreadsheet_response,
    find_reason_not_to_pay,
)
from services.commission.benefits.recipient_list.takers import has_treasury_taken_lines
from services.commission.payments.order.pay_lists import PayListOrderLineSource
from services.commission.payments.payment.domain import IssuedPayList
from shared.case.people.read_access import (
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import is_copy_for_trials
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

PAY_LIST_TABLE_PATH = "/payments/{provider}/pay-lists/{number}"

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get(
    PAY_LIST_TABLE_PATH,
    name="drawn_list",
    summary="A pay list as a table for the bank",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_pay_list(
    provider: str,
    number: int,
    request: Request,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
) -> Response:
    require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    payer = (await load_payer(work, provider)).code
    pay_list = await work.load_aggregate(IssuedPayList, IssuedPayList.create_id(payer, number))
    await log_data_access(request, caller, {line.application for line in pay_list.lines}, resource=pay_list.id)
    source = PayListOrderLineSource(work, pay_list)
    warnings: dict[int, ReasonNotToPay | None] = {}
    procedures: dict[int, str] = {}
    async for numbers in iter_releasing_chunks(work, range(1, len(pay_list.lines) + 1)):
        lines = await source.load_lines(numbers)
        procedures |= {line.line: line.case.registered.procedure for line in lines}
        benefits = await source.load_benefits(lines)
        warnings |= {line: await find_reason_not_to_pay(work, *benefit) for line, benefit in benefits.items()}
    order = build_pay_list_order_path(payer, number)
    taken = {one for one in set(procedures.values()) if await has_treasury_taken_lines(work, order, one)}
    taken_lines = {line for line, procedure in procedures.items() if procedure in taken}
    return build_bank_spreadsheet_response(
        _iter_rows_for_bank_spreadsheet(pay_list, warnings, taken_lines),
        language,
        f"pay-list-{number}.xlsx",
        is_copy=is_copy_for_trials(request),
    )


async def _iter_rows_for_bank_spreadsheet(
    pay_list: IssuedPayList, warnings: Mapping[int, ReasonNotToPay | None], taken_lines: Collection[int]
) -> AsyncIterator[list[BankSpreadsheetRow]]:
    """Yield the pay list's rows for the bank's spreadsheet. One batch is enough, because a pay list's length is limited."""
    rows = [
        BankSpreadsheetRow(
            get_personal_text_or_empty(line.number),
            get_personal_text_or_empty(line.name),
            get_personal_text_or_empty(line.account),
            line.cash,
            line.sum if line.number.text else "",
            "" if line.account.text else get_personal_text_or_empty(line.address),
            warnings[number],
        )
        for number, line in enumerate(pay_list.lines, 1)
    ]
    yield [row.leave_to_treasury() if number in taken_lines else row for number, row in enumerate(rows, 1)]
