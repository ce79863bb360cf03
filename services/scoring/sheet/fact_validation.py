"""Find facts that are well-formed but impossible for the reporting period or the organisation."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Literal, NamedTuple

from services.scoring.sheet.facts import (
    DevelopmentPlanSubmissions,
    DevelopmentReportSubmissions,
    IncomeTransferToBudget,
    NetFinancialResult,
    OrganisationWithReportedData,
    ReportedFact,
    ResourceLimitAudits,
    StateBodyReportedData,
)
from shared.procedure.checks import RegulationFault

ReportedFactPeriodErrorReason = Literal["other-year", "without-result", "outside-period", "after-its-date"]
MESSAGE_BY_PERIOD_ERROR_REASON: dict[ReportedFactPeriodErrorReason, str] = {
    "other-year": "a net result must be for the reporting year or the year before; correct `year`, or remove the fact",
    "without-result": "give the amount, or remove the organisation if it didn't exist in the period",
    "outside-period": "audit dates and deadlines must be in the period; correct the date, or remove the entry",
    "after-its-date": "this date must not be later than the fact's own date; correct one of them",
}


class ReportedFactPeriodError(NamedTuple):
    """The reason why a reported fact does not fit the evaluated year, and the field that is wrong."""

    reason: ReportedFactPeriodErrorReason
    field: str


def find_reported_fact_period_error(fact: ReportedFact, period: int) -> ReportedFactPeriodError | None:
    """Return the reason why a fact cannot belong to this period, or None if it can."""
    if isinstance(fact, NetFinancialResult) and fact.year not in (period, period - 1):
        return ReportedFactPeriodError("other-year", "year")
    if isinstance(fact, NetFinancialResult) and fact.year == period and fact.amount is None:
        return ReportedFactPeriodError("without-result", "amount")
    for field, days in _list_dates_required_within_period(fact):
        if any(day.year != period for day in days):
            return ReportedFactPeriodError("outside-period", field)
    for field, days in _list_dates_of_completed_actions(fact):
        if any(day > fact.date for day in days):
            return ReportedFactPeriodError("after-its-date", field)
    return None


def validate_reported_facts(facts: StateBodyReportedData) -> Iterator[RegulationFault]:
    """Yield an error for each fact outside the evaluated year, and for each organisation listed twice with different
    details.
    """
    first: dict[str, OrganisationWithReportedData] = {}
    for i, organisation in enumerate(facts.organisations):
        earlier = first.setdefault(organisation.bin, organisation)
        for field in ("name", "kind", "region"):
            if getattr(earlier, field) != getattr(organisation, field):
                message = f"{organisation.bin} is already listed with another {field}; use the same in both entries"
                yield RegulationFault(("organisations", i, field), message)
        for j, fact in enumerate(organisation.facts):
            yield from validate_reported_fact(fact, facts.period, "organisations", i, "facts", j)


def validate_reported_fact(fact: ReportedFact, period: int, *location: str | int) -> Iterator[RegulationFault]:
    misplacement = find_reported_fact_period_error(fact, period)
    if misplacement is not None:
        yield RegulationFault((*location, misplacement.field), MESSAGE_BY_PERIOD_ERROR_REASON[misplacement.reason])


def _list_dates_required_within_period(fact: ReportedFact) -> Iterable[tuple[str, list[date]]]:
    """Yield the audit dates and deadlines that a reported fact contains, as (field name, dates).

    These dates must lie within the evaluated year.
    """
    match fact:
        case ResourceLimitAudits():
            yield "audits", [audit.on for audit in fact.audits]
        case IncomeTransferToBudget() if fact.due_by:
            yield "due_by", [fact.due_by]
        case DevelopmentPlanSubmissions() | DevelopmentReportSubmissions():
            yield "submissions", [submission.due_by for submission in fact.submissions]


def _list_dates_of_completed_actions(fact: ReportedFact) -> Iterable[tuple[str, list[date]]]:
    """Yield the dates of the payments, audits or submissions that a fact reports, as (field name, dates).

    These dates must not be later than the fact's own `date`. For example, a fact dated 1 March cannot report a payment
    made on 5 March.
    """
    match fact:
        case ResourceLimitAudits():
            yield "audits", [audit.on for audit in fact.audits]
        case IncomeTransferToBudget():
            yield "payments", [payment.on for payment in fact.payments]
        case DevelopmentPlanSubmissions() | DevelopmentReportSubmissions():
            yield "submissions", [submission.given_on for submission in fact.submissions if submission.given_on]
