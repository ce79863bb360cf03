"""Prints how the sum of a demand arose, in its announcement and in its decision."""

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from shared.case.case import Case
from shared.contracts.demands import DemandBasis
from shared.contracts.obligations import ObligationReviewed
from shared.documents.rendering import PdfDocument
from shared.documents.values import format_date_in_case_time_zone
from shared.procedure.explanation import render_explanation
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import format_months, load_display_names


def add_demand_basis(document: PdfDocument, case: Case, basis: DemandBasis, amount: str | None) -> PdfDocument:
    """The executor's reason is printed unless the head's reasons repeat it."""
    finding = case.events[basis.finding].body if basis.finding else None
    reason = finding.reason.text if isinstance(finding, ObligationReviewed) and finding.reason else None
    demanded = Decimal(amount or 0)
    printed = {
        "kk": list(_iter_lines(case, basis, demanded, "kk")),
        "ru": list(_iter_lines(case, basis, demanded, "ru")),
        "finding": None if reason == document.values["reasons"] else reason,
    }
    return replace(document, values={**document.values, "demand_basis": printed})


def _iter_lines(case: Case, basis: DemandBasis, demanded: Decimal, language: Language) -> Iterator[str]:
    def say(code: str, **params: object) -> str:
        return load_display_names("repayment")[code].render(language, params)

    if basis.missed_due:
        yield say("report-missed", day=format_date_in_case_time_zone(case, basis.missed_due)[language])
    calculated = basis.calculated
    if calculated:
        for line in render_explanation(case.procedure, calculated, language):
            yield f"{line.title}: {line.value}" + (f" ({line.working})" if line.working else "")
        if not calculated.lines:
            yield say("calculated", sum=format_money(calculated.sum))
        if Decimal(basis.covered):
            yield say("covered", sum=format_money(basis.covered))
    if demanded and (calculated is None or demanded != Decimal(calculated.sum) - Decimal(basis.covered)):
        yield say("stated-by-head", kept=format_money(basis.kept))
    if basis.paid_months:
        yield say("paid-months", months=format_months(basis.paid_months, language))
