"""Builds the texts that describe a granted benefit to people.

The texts give the benefit's name. They also give the amount and calculation of a money benefit, or the validity period
of a non-cash benefit.
"""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from itertools import groupby

from babel.dates import format_date

from shared.calendar.reason import BABEL_LOCALES, format_day
from shared.case.money.payment_status import find_last_covered_day
from shared.contracts.commission import Giving, Proposed
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS, BenefitDefinition
from shared.procedure.format import Procedure
from shared.procedure.shorthands import calculate_payment_of_count
from shared.texts.amounts import format_money
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_month_run, load_display_names, split_into_month_runs

TextByLanguage = dict[str, str]


def get_benefit_definition(procedure: Procedure, proposed: Proposed) -> BenefitDefinition:
    assert procedure.gives, f"{procedure.code} gives nothing"
    return procedure.gives.get_benefit(proposed.what)


def describe_benefit(procedure: Procedure, benefit: Giving) -> dict[str, TextByLanguage]:
    """Return the texts that describe a granted benefit, by key and then by language.

    - `what`: the benefit's name (always present).
    - `sum`: the amount of a money benefit.
    - `limit`: why that amount is not higher.
    - `reckoning`: the calculation, if the act states the amount in units of a yearly reference amount.
    - `months`: the months paid for, if the payment recurs.
    - `last`: the last valid day of a non-cash benefit.
    - `renew`: the first day on which the holder of a non-cash benefit can apply again.
    """
    definition = get_benefit_definition(procedure, benefit)
    title = {"what": definition.title.text_by_language}
    if benefit.renews:
        title["what"] = _describe_renewed_benefit(title["what"], benefit)
    if benefit.last:
        days = {"last": benefit.last, "renew": benefit.renew}
        return {**title, **{name: _format_day_by_language(on) for name, on in days.items() if on}}
    figures = {"count": benefit.count.replace(".", ","), "figure": format_money(benefit.figure or "0")}
    calculation: TextByLanguage = {
        language: _append_legal_paragraph_to_text(
            _format_benefit_text("counted", language, **figures), definition, language
        )
        for language in LANGUAGES
    }
    sums: TextByLanguage = {language: _describe_payments(benefit, language) for language in LANGUAGES}
    return {
        **title,
        "sum": _add_earlier_payments_to_sum_text(sums, benefit),
        **({"reckoning": calculation} if benefit.figure else {}),
        **({"months": _describe_paid_months(benefit)} if benefit.every and benefit.payments else {}),
        "limit": _describe_benefit_amount_limit(definition, benefit),
    }


def _describe_payments(benefit: Giving, language: Language) -> str:
    """Payments that differ are listed in runs of consecutive months with the same sum."""
    if benefit.schedule == ():
        return _format_benefit_text("no-payment", language)
    if benefit.every is None:
        return _format_benefit_text("once", language, sum=format_money(benefit.sum))
    every, step = _format_benefit_text(benefit.every, language), PAYMENT_INTERVAL_MONTHS[benefit.every]
    if not benefit.schedule:
        return _format_benefit_text(
            "again", language, every=every, sum=format_money(benefit.sum), payments=benefit.payments
        )
    texts = []
    for (each, is_provisional), alike in groupby(benefit.schedule, key=lambda p: (p.sum, p.provisional)):
        for run in split_into_month_runs((payment.month for payment in alike), step):
            code, period = "scheduled-again" if run[1:] else "scheduled", format_month_run(run, language)
            text = _format_benefit_text(code, language, months=period, sum=format_money(each), every=every)
            texts.append(_format_benefit_text("provisional", language, payment=text) if is_provisional else text)
    if len(benefit.schedule) == 1:
        return texts[0]
    return _format_benefit_text("schedule", language, payments="; ".join(texts), total=format_money(benefit.total))


def _add_earlier_payments_to_sum_text(sums: TextByLanguage, benefit: Giving) -> TextByLanguage:
    """Extend the text of a benefit's amount with the part that was already paid and the part that remains.

    This applies only if money was paid under an earlier decision that was later cancelled.
    """
    if not benefit.paid_before:
        return sums
    rest = Decimal(benefit.total) - Decimal(benefit.paid_before)
    values = {"paid": format_money(benefit.paid_before), "rest": format_money(f"{abs(rest):.2f}")}
    code = "paid-more-before" if rest < 0 else "paid-before"
    return {language: _format_benefit_text(code, language, sum=sums[language], **values) for language in LANGUAGES}


def _describe_renewed_benefit(name: TextByLanguage, benefit: Giving) -> TextByLanguage:
    """Return the name of a benefit that renews an earlier one, by language.

    The name includes the number of the earlier application and the first day of the new benefit.
    """
    return {
        language: _format_benefit_text(
            "renews",
            language,
            what=name[language],
            number=benefit.renews,
            first=format_day(benefit.first, language),
        )
        for language in LANGUAGES
    }


def calculate_max_benefit_payment(definition: BenefitDefinition, benefit: Giving) -> str:
    """Return the largest single payment that the act allows, in tenge."""
    return (
        f"{calculate_payment_of_count(definition.max_amount, Decimal(benefit.figure) if benefit.figure else None):.2f}"
    )


def describe_benefit_proposal(title: Mapping[str, str], unit: str, count: str) -> dict[Language, str]:
    """Return, by language, the text of a proposed benefit on which a commission or council votes.

    `unit` is "mci" (monthly calculation index), "tenge", "calculated" (by a formula) or "right" (a non-cash benefit).
    """
    return {
        language: _format_benefit_text(unit, language, what=title[language], count=_format_benefit_amount(count, unit))
        for language in LANGUAGES
    }


def describe_proposed_sum(amount: str, language: Language) -> str:
    return _format_benefit_text("proposed-sum", language, sum=format_money(amount))


def build_benefit_dropdown_label(definition: BenefitDefinition) -> TextByLanguage:
    """Return the label of a benefit in a list of choices: name, amount or limit (in MCI or tenge), and frequency."""
    unit = get_benefit_amount_unit(definition) if definition.amount is None else "calculated"
    form = f"up-to-{unit}" if definition.up_to else unit
    labels = describe_benefit_proposal(definition.title.text_by_language, form, str(definition.max_amount))
    return {
        language: f"{labels[language]}, {_format_benefit_text(definition.every, language)}"
        if definition.every
        else labels[language]
        for language in LANGUAGES
    }


def get_benefit_amount_unit(definition: BenefitDefinition) -> str:
    if definition.amount is not None and not definition.up_to:
        return "calculated"
    return "right" if definition.valid else "mci" if definition.mci else "tenge"


def _format_benefit_amount(count: str, unit: str) -> str:
    """Format a quantity for its unit: «21,9» for MCI (monthly calculation index), «400 000,50» for tenge."""
    return format_money(count) if unit.endswith("tenge") else count.replace(".", ",")


def _describe_benefit_amount_limit(definition: BenefitDefinition, benefit: Giving) -> TextByLanguage:
    if definition.has_schedule:
        is_stated = definition.up_to or any(payment.stated for payment in benefit.schedule or ())
        code = "stated" if is_stated else "by-formula"
        return {language: _format_benefit_text(code, language) for language in LANGUAGES}
    max_payment = calculate_max_benefit_payment(definition, benefit)
    paid, most = Decimal(benefit.sum), Decimal(max_payment)
    if paid == most:
        text_code = "the-most" if definition.up_to else "printed"
    else:  # Only a grant that was taken over can differ from a fixed amount, or exceed a limit.
        text_code = "decided" if definition.up_to and paid < most else "stated"
    return {
        language: _format_benefit_text(text_code, language, most=format_money(max_payment)) for language in LANGUAGES
    }


def _describe_paid_months(benefit: Giving) -> TextByLanguage:
    """Return, in each language, a text that names the first and the last month for which a benefit is paid.

    A quarterly payment covers three months.
    """
    ends = dict.fromkeys((benefit.first.replace(day=1), find_last_covered_day(benefit).replace(day=1)))
    return {
        language: " – ".join(format_date(end, "LLLL y", locale=BABEL_LOCALES[language]) for end in ends)
        for language in LANGUAGES
    }


def _format_day_by_language(on: date) -> TextByLanguage:
    return {language: format_day(on, language) for language in LANGUAGES}


def _format_benefit_text(code: str, language: Language, **values: object) -> str:
    text: str = getattr(load_display_names("giving")[code], language)
    return text.format(**values)


def _append_legal_paragraph_to_text(text: str, definition: BenefitDefinition, language: Language) -> str:
    """Return the text followed by the paragraph of the act that defines the benefit, if the act has such a paragraph."""
    return f"{text}, {format_paragraph_reference(definition.paragraph, language)}" if definition.paragraph else text
