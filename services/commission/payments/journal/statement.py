"""Builds the yearly statement from the journal's totals, so its cost does not depend on the number of cases."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from services.commission.payments.journal.entries import FIGURES, UNKNOWN_BENEFIT, Entry, FigureName, Total
from services.commission.payments.journal.projections import CARRIED_SUMS_SQL, UNSETTLED_SQL, YEARS_SQL
from services.commission.payments.journal.schemas import (
    Commitment,
    StatementBenefit,
    StatementFigures,
    StatementMonth,
    UnsettledChain,
    YearlyStatement,
)
from shared.case.loading import load_regulation_editions
from shared.kernel.store.event_store import EventStore
from shared.procedure.basics import TrilingualName
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

COLUMN_FIGURES: tuple[FigureName, ...] = (
    "earmarked",
    "committed",
    "sent",
    "paid",
    "returned",
    "due",
    "owed",
    "repaid",
    "written_off",
)


class StatementScope(NamedTuple):
    store: EventStore
    provider: str
    title: TrilingualName
    year: int
    current_year: int
    is_behind: bool


async def build_statement(scope: StatementScope, totals: Sequence[Total], language: Language) -> YearlyStatement:
    store, provider = scope.store, scope.provider
    years = {scope.year, scope.current_year, *(row["year"] for row in await store.pool.fetch(YEARS_SQL, provider))}
    has_budget, of_cases = any(total.is_budgeted for total in totals), [total for total in totals if total.procedure]
    by_month = defaultdict[date, list[Total]](list)
    for total in of_cases:
        by_month[total.month].append(total)
    return YearlyStatement(
        provider=provider,
        title=getattr(scope.title, language),
        year=scope.year,
        years=sorted(years),
        budget=format_figure("budget", totals) if has_budget else None,
        available=format_figure("available", totals) if has_budget else None,
        unbudgeted=format_figure("unbudgeted", totals),
        total=StatementFigures(**_format_columns(totals)),
        benefits=_build_benefit_lines(of_cases, await load_procedures(store, of_cases), language),
        months=[StatementMonth(month=month, **_format_columns(own)) for month, own in sorted(by_month.items())],
        commitments=await _list_commitments(scope, totals),
        unsettled=[UnsettledChain(**row) for row in await store.pool.fetch(UNSETTLED_SQL, provider)],
        is_behind=scope.is_behind,
    )


async def _list_commitments(scope: StatementScope, totals: Sequence[Total]) -> list[Commitment]:
    rows = await scope.store.pool.fetch(CARRIED_SUMS_SQL, scope.provider, scope.year)
    sums = {(row["year"], row["payment_year"]): row["sum"] for row in rows}
    carried_out = sum(amount for (year, _), amount in sums.items() if year == scope.year)
    sums[scope.year, scope.year] = FIGURES["committed"].add_up(totals) - carried_out
    return [
        Commitment(budget_year=year, payment_year=payment_year, sum=f"{amount:.2f}")
        for (year, payment_year), amount in sorted(sums.items())
        if amount
    ]


def _build_benefit_lines(
    totals: Iterable[Total], procedures: Mapping[str, Procedure], language: Language
) -> list[StatementBenefit]:
    by_benefit = defaultdict[tuple[str, str], list[Total]](list)
    for total in sorted(totals, key=lambda total: (total.month, total.edition)):
        by_benefit[total.procedure, total.benefit].append(total)
    return [
        StatementBenefit(
            procedure=procedure,
            benefit=benefit,
            title=get_benefit_title(procedures[own[-1].edition], benefit, language),
            procedure_title=getattr(procedures[own[-1].edition].title, language),
            **_format_columns(own),
        )
        for (procedure, benefit), own in sorted(by_benefit.items())
    ]


async def load_procedures(store: EventStore, rows: Iterable[Total | Entry]) -> dict[str, Procedure]:
    """Return the procedures by the digests of their editions."""
    editions = await load_regulation_editions(store, {row.edition for row in rows if row.edition})
    return {digest: published.edition.procedure for digest, published in editions.items()}


def get_benefit_title(procedure: Procedure, benefit: str, language: Language) -> str:
    if benefit == UNKNOWN_BENEFIT:
        return get_display_name_for_code("statement", "unknown-benefit", language)
    definition = procedure.gives.find_benefit(benefit) if procedure.gives else None
    return str(getattr((definition or procedure).title, language))


def format_figure(name: FigureName, totals: Iterable[Total]) -> str:
    return f"{FIGURES[name].add_up(totals):.2f}"


def _format_columns(totals: Sequence[Total]) -> dict[str, str]:
    return {name: format_figure(name, totals) for name in COLUMN_FIGURES}
