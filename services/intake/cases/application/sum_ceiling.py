"""Enforces the maximum sum that an applicant may request (`asks` in the procedure), and shows it in the form.

The maximum may depend on the year's monthly calculation index (MCI). If the operator has not entered that index yet,
any sum is accepted, so that people can still apply. The maximum is checked again when the commission votes.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from decimal import Decimal

from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.sum_ceiling import require_sum_within_ceiling
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.asks import RequestedSumCeiling
from shared.procedure.calculator import Calculator
from shared.procedure.figures import ReferenceAmountNotSet
from shared.procedure.stated_amounts import find_amount_in_tenge
from shared.rules.evaluation import CalculationFailed
from shared.texts.amounts import InvalidAmount, format_money, parse_tenge
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.available_commands.offer import CandidateCommand


async def require_requested_sum_within_ceiling(
    work: UnitOfWork, edition: RegulationEdition, answers: Mapping[str, str], receipt: datetime
) -> None:
    """Raise SumAboveCeiling if the application requests more money than the procedure allows.

    An unreadable amount is left to the form's own check.
    """
    if edition.procedure.asks and answers.get("amount"):
        calculator = await _create_calculator(work, edition, answers, receipt)
        with suppress(InvalidAmount, ReferenceAmountNotSet, CalculationFailed):
            require_sum_within_ceiling(calculator, parse_tenge(answers["amount"]), "/project/amount")


async def _create_calculator(
    work: UnitOfWork, edition: RegulationEdition, answers: Mapping[str, str], at: datetime
) -> Calculator:
    is_fixed = edition.procedure.asks and edition.procedure.asks.tenge
    entered = {} if is_fixed else await load_entered_reference_amounts(work, edition.act.code)
    return Calculator(edition, answers, edition.provider_calendar.to_local_date(at), entered=entered)


async def add_maximum_sum_hint_to_forms(
    work: UnitOfWork, edition: RegulationEdition, at: datetime, offers: Iterable[CandidateCommand], language: Language
) -> list[CandidateCommand]:
    """Return the commands, with the maximum allowed sum added to the hint of each form's field for the requested sum."""
    if (asks := edition.procedure.asks) is None:
        return list(offers)
    most = find_amount_in_tenge(await _create_calculator(work, edition, {}, at), asks)
    hint = _describe_maximum_requested_sum(asks, most, language)
    return [_add_hint_to_amount_field(offer, hint) if _asks_for_amount(offer) else offer for offer in offers]


def _asks_for_amount(offer: CandidateCommand) -> bool:
    return "amount" in offer.schema.get("project", {}).get("properties", {})


def _describe_maximum_requested_sum(asks: RequestedSumCeiling, most: Decimal | None, language: Language) -> str:
    if most is None and not asks.mci:  # It depends on the answers.
        return load_display_names("giving")["ceiling-calculated"].render(language, {})
    code = "ceiling-mci" if most is None else "ceiling-both" if asks.mci else "ceiling-tenge"
    params = {"count": f"{(asks.mci or Decimal()).normalize():f}", "most": format_money(str(most or 0))}
    if language != "en":
        params["count"] = params["count"].replace(".", ",")
    return load_display_names("giving")[code].render(language, params)


def _add_hint_to_amount_field(offer: CandidateCommand, hint: str) -> CandidateCommand:
    project = offer.schema["project"]
    amount = project["properties"]["amount"]
    description = f"{hint} {amount.get('description', '')}".strip()
    properties = {**project["properties"], "amount": {**amount, "description": description}}
    return replace(offer, schema={**offer.schema, "project": {**project, "properties": properties}})
