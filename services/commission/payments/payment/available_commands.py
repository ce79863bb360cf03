"""The commands that are available on a provider's payments as a whole."""

from collections.abc import Iterator

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.payer import PayingProvider
from services.commission.benefits.grant_budget.available_commands import offer_budget_commands
from services.commission.benefits.stop import api as circumstances
from services.commission.benefits.stop.handlers import (
    cancel_stop_reason_or_queue_for_confirmation,
    record_reason_to_stop_benefits,
)
from services.commission.payments.payment import api
from services.commission.payments.payment.commands import MAX_PAY_LIST_LINES
from services.commission.payments.payment.schemas import PayerTotalsResponse
from shared.texts.languages import Language
from shared.web import table_uploads
from shared.web.available_commands.fields import spreadsheet_field
from shared.web.available_commands.offer import CandidateCommand


def offer_provider_payment_commands(
    payer: PayingProvider, summary: PayerTotalsResponse, warnings: dict[str, tuple[str, ...]], language: Language
) -> Iterator[CandidateCommand]:
    path_params = {"provider": payer.code}
    left_off = {reason: summary.counts[reason] for reason in ("unbanked", "returned")}
    due = {"recipients": summary.counts["payable"], **left_off, "total": summary.payable}
    yield CandidateCommand(
        "draw-pay-list",
        api.create_pay_list,
        path_params,
        preset_fields={"most": MAX_PAY_LIST_LINES},
        example={"most": 1},
        summary_values=due | warnings,
    )
    if payer.stop_grounds:
        yield from _offer_commands_that_stop_benefits(payer, language)
    yield from offer_budget_commands(payer.code, payer.budget_years)


def _offer_commands_that_stop_benefits(payer: PayingProvider, language: Language) -> Iterator[CandidateCommand]:
    path_params = {"provider": payer.code}
    grounds = {"ground": {code: getattr(title, language) for code, title in payer.stop_grounds.items()}}
    template_url = f"{COMMISSION_API_PREFIX}/payments/{payer.code}/circumstances/template.xlsx"
    table = {
        "table": spreadsheet_field(template_url),
        "same_people": table_uploads.CONFIRMED_IINS_FIELD_SCHEMA,
    }
    yield CandidateCommand("tell-circumstance", record_reason_to_stop_benefits, path_params, choices=grounds)
    yield CandidateCommand(
        "send-registry", circumstances.import_benefit_stop_reason_table, path_params, choices=grounds, schema=table
    )
    yield CandidateCommand(
        "lift-circumstance", cancel_stop_reason_or_queue_for_confirmation, path_params, choices=grounds
    )
