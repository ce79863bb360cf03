"""Find facts that are well-formed but impossible for the reporting period or the organisation."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Literal, NamedTuple

from services.scoring.sheet.facts import Audits, Fact, Facts, NetResult, Organisation, Plans, Reports, Transfer
from shared.procedure.checks import RegulationFault

FactPeriodErrorReason = Literal["other-year", "without-result", "outside-period", "after-its-date"]
MESSAGE_BY_REASON: dict[FactPeriodErrorReason, str] = {
    "other-year": "a net result must be for the reporting year or the year before; correct `year`, or remove the fact",
    "without-result": "give the amount, or remove the organisation if it didn't exist in the period",
    "outside-period": "audit dates and deadlines must be in the period; correct the date, or remove the entry",
    "after-its-date": "this date must not be later than the fact's own date; correct one of them",
}


class FactPeriodError(NamedTuple):
    """The reason why a reported fact does not fit the evaluated year, and the field that is wrong."""

    reason: FactPeriodErrorReason
    field: str


def find_fact_period_error(fact: Fact, period: int) -> FactPeriodError | None:
    """Return the reason why a fact cannot belong to this period, or None if it can."""
    if isinstance(fact, NetResult) and fact.year not in (period, period - 1):
        return FactPeriodError("other-year", "year")
    if isinstance(fact, NetResult) and fact.year == period and fact.amount is None:
        return FactPeriodError("without-result", "amount")
    for field, days in _list_dates_required_within_period(fact):
        if any(day.year != period for day in days):
            return FactPeriodError("outside-period", field)
    for field, days in _list_dates_of_completed_actions(fact):
        if any(day > fact.date for day in days):
            return FactPeriodError("after-its-date", field)
    return None


def validate_facts(facts: Facts) -> Iterator[RegulationFault]:
    """Yield an error for each fact outside the evaluated year, and for each organisation listed twice with different
    details.
    """
    first: dict[str, Organisation] = {}
    for i, organisation in enumerate(facts.organisations):
        earlier = first.setdefault(organisation.bin, organisation)
        for field in ("name", "kind", "region"):
            if getattr(earlier, field) != getattr(organisation, field):
                message = f"{organisation.bin} is already listed with another {field}; use the same in both entries"
                yield RegulationFault(("organisations", i, field), message)
        for j, fact in enumerate(organisation.facts):
            yield from validate_fact(fact, facts.period, "organisations", i, "facts", j)


def validate_fact(fact: Fact, period: int, *location: str | int) -> Iterator[RegulationFault]:
    misplacement = find_fact_period_error(fact, period)
    if misplacement is not None:
        yield RegulationFault((*location, misplacement.field), MESSAGE_BY_REASON[misplacement.reason])


def _list_dates_required_within_period(fact: Fact) -> Iterable[tuple[str, list[date]]]:
    """Yield, by field, the dates that must lie within the period: audit dates and deadlines."""
    match fact:
        case Audits():
            yield "audits", [audit.on for audit in fact.audits]
        case Transfer() if fact.due_by:
            yield "due_by", [fact.due_by]
        case Plans() | Reports():
            yield "submissions", [submission.due_by for submission in fact.submissions]


def _list_dates_of_completed_actions(fact: Fact) -> Iterable[tuple[str, list[date]]]:
    """Yield, by field, the dates of completed actions in a fact, such as a payment.

    None of them may be later than the date as of which the fact is reported.
    """
    match fact:
        case Audits():
            yield "audits", [audit.on for audit in fact.audits]
        case Transfer():
            yield "payments", [payment.on for payment in fact.payments]
        case Plans() | Reports():
            yield "submissions", [submission.given_on for submission in fact.submissions if submission.given_on]
