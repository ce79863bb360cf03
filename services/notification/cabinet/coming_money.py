"""Tells an applicant how and when granted money comes. Each function returns the message parameter `coming_money`."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from decimal import Decimal

from shared.case.case import Case
from shared.case.money.carry_out import calculate_first_payment_deadline
from shared.case.money.payment_details import find_payment_hold_reason, get_payment_details, pays_by_contract
from shared.case.money.payment_status import withholds_debts
from shared.case.successors import get_contract_sum
from shared.contracts.commission import ApplicationDetermined
from shared.texts.amounts import format_money
from shared.texts.languages import LANGUAGES
from shared.texts.texts import load_display_names

ComingMoneyParams = dict[str, dict[str, str]]


def describe_coming_grant(case: Case) -> ComingMoneyParams:
    """Say who pays a signed contract's sum. No procedure sets a day for that."""
    amount = get_contract_sum(case) if pays_by_contract(case.procedure) else ""
    if not amount or not Decimal(amount):
        return {}
    return _join_sentences(case, ["grant", "payer", "no-date", "will-tell"], {"sum": format_money(amount)})


def describe_coming_benefit(case: Case, decision: ApplicationDetermined, told_at: datetime) -> ComingMoneyParams:
    """Say how and by when a benefit is paid, as it was known at `told_at`, so that a sent notice keeps its text.

    Say nothing if a cancelled decision has paid a part, because the rest may not be due yet.
    """
    gives = decision.gives
    if not gives or gives.last or not gives.payments or gives.paid_before or case.procedure.people:
        return {}
    way = "goods" if decision.in_kind else _find_way_of_payment(case, told_at)
    deadline = calculate_first_payment_deadline(case, decision)
    when = "no-date" if deadline is None else "first-by" if gives.payments > 1 and way != "goods" else "by"
    codes = [*([way] if way else []), "payer", *([] if way == "no-account" else [when])]
    if withholds_debts(case, gives):
        codes.append("withholding")
    return _join_sentences(case, codes, {"day": deadline and case.calendar.to_local_date(deadline)})


def _find_way_of_payment(case: Case, at: datetime) -> str | None:
    known = case.copy_with_events(event for event in case.events.values() if event.at <= at)
    if find_payment_hold_reason(known):
        return "no-account"
    details = get_payment_details(known)
    return ("cash" if details.cash else "account") if details else None


def _join_sentences(case: Case, codes: Sequence[str], values: Mapping[str, object]) -> ComingMoneyParams:
    texts, payer = load_display_names("coming-money"), case.procedure.provider.title.text_by_language
    return {
        "coming_money": {
            language: " ".join(texts[code].render(language, {**values, "payer": payer[language]}) for code in codes)
            for language in LANGUAGES
        }
    }
