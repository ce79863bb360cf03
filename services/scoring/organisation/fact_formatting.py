"""Format reported facts as translated text."""

from datetime import date
from decimal import Decimal
from typing import Any

from babel.numbers import format_decimal
from pydantic import BaseModel

from services.scoring.sheet.facts import KeyPerformanceIndicator, PlanOrReportSubmission, ReportedFact
from services.scoring.table.columns import ReportedFactColumns, load_table_format
from shared.calendar.reason import BABEL_LOCALES
from shared.texts.languages import Language
from shared.texts.texts import load_display_names


def format_reported_fact(fact: ReportedFact, fact_columns: ReportedFactColumns, language: Language) -> str:
    """Format a fact's value. If the fact spans several columns, each value follows its column heading."""
    texts = format_reported_fact_columns(fact, fact_columns, language)
    if len(fact_columns.columns) == 1:
        return next(iter(texts.values()))
    headings = {column.code: getattr(column.heading, language) for column in fact_columns.columns}
    return "; ".join(f"{headings[code]}: {value}" for code, value in texts.items())


def format_reported_fact_columns(
    fact: ReportedFact, fact_columns: ReportedFactColumns, language: Language
) -> dict[str, str]:
    """Return the formatted value of each column of a fact, by column code."""
    values = [(column, getattr(fact, column.field)) for column in fact_columns.columns]
    present = [(column, value) for column, value in values if value is not None or not column.optional]
    return {column.code: _format_fact_value(column.field, value, language) for column, value in present}


def format_reported_fact_source(fact: ReportedFact, language: Language) -> str:
    """Format the source of a reported fact. For a fact that was assumed instead of reported, format the reason."""
    if fact.source is None:
        return _translate_fact_label("assumed", language, reason=str(fact.assumed))
    return f"{load_table_format().get_preferred_spellings(fact.source.kind)[language]}: {fact.source.reference}"


def _format_fact_value(field: str, value: Any, language: Language) -> str:
    if value is None or value == ():
        return _translate_fact_label(f"no-{field}", language)
    if isinstance(value, tuple):
        return "; ".join(_format_list_item(item, language) for item in value)
    if isinstance(value, bool):
        return _translate_fact_label("yes" if value else "no", language)
    return str(_format_scalar(value, language))


def _format_list_item(item: BaseModel, language: Language) -> str:
    """Format one item of a list value, such as an audit or a payment."""
    if isinstance(item, PlanOrReportSubmission):
        code = "given" if item.given_on else "not-given"
    else:
        code = item.better if isinstance(item, KeyPerformanceIndicator) else type(item).__name__.lower()
    return _translate_fact_label(code, language, **{name: _format_scalar(value, language) for name, value in item})


def _format_scalar(value: Any, language: Language) -> str | date:
    """Format a number or string. A date is returned unchanged, because the message template formats it."""
    if isinstance(value, int | Decimal):
        pattern = "#,##0" if value == int(value) else "#,##0.00####"
        return format_decimal(value, pattern, locale=BABEL_LOCALES[language])
    return value if isinstance(value, date) else str(value)


def _translate_fact_label(code: str, language: Language, **params: object) -> str:
    return load_display_names("reported")[code].render(language, params)
