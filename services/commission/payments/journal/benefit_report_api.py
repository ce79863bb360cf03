"""The route that adds up the journal's totals by benefit, for an office's report on any months."""

from calendar import monthrange
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.payments.journal.api import wait_for_journal
from services.commission.payments.journal.entries import FIGURES, PAID_OUT, Total
from services.commission.payments.journal.projections import load_totals_of_months
from services.commission.payments.journal.schemas import BenefitReport, BenefitReportLine, BenefitSums
from services.commission.payments.journal.statement import get_benefit_title, load_procedures
from shared.case.people.read_access import CasePart, list_offices_where_caller_reads_all_cases
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.web.command_execution import get_service_node
from shared.web.commands import FilterText, InputDate
from shared.web.language import RequestLanguage

REPORTED_FIGURES = {"paid_out": PAID_OUT, **{name: FIGURES[name] for name in ("committed", "paid", "repaid")}}
MAX_JOURNAL_WAIT_SECONDS = 0.2
"""The overview shows this report, and must not wait for a journal that is busy with a long list."""

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/benefit-report", summary="What the caller's offices granted and paid in some months, by benefit")
async def get_benefit_report(
    request: Request,
    response: Response,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
    first: Annotated[InputDate | None, Query(alias="from", description="Any day of the first month")] = None,
    last: Annotated[InputDate | None, Query(alias="to", description="Any day of the last month")] = None,
    provider: Annotated[FilterText | None, Query(description="Only this provider")] = None,
) -> BenefitReport:
    providers = list_offices_where_caller_reads_all_cases(caller, CasePart.PAYMENTS)
    if provider:
        providers = [provider] if providers is None or provider in providers else []
    first = first and first.replace(day=1)
    last = last and last.replace(day=monthrange(last.year, last.month)[1])
    is_behind = await wait_for_journal(request, response, MAX_JOURNAL_WAIT_SECONDS)
    store = get_service_node(request).store
    found = await load_totals_of_months(store.pool, providers, first or date.min, last or date.max)
    totals = [total for _, total in found]
    return BenefitReport(
        first_day=first,
        last_day=last,
        lines=_build_lines(found, await load_procedures(store, totals), language),
        total=BenefitSums(**_format_sums(totals)),
        is_behind=is_behind,
    )


def _build_lines(
    totals: Sequence[tuple[str, Total]], procedures: Mapping[str, Procedure], language: Language
) -> list[BenefitReportLine]:
    """A benefit whose title was amended has a line for each title, so each sum stands under the title of its cases."""
    groups = defaultdict[tuple[str, str, str, str], list[Total]](list)
    for provider, total in totals:
        title = get_benefit_title(procedures[total.edition], total.benefit, language)
        groups[provider, total.procedure, title, total.benefit].append(total)
    return [
        BenefitReportLine(
            provider=provider,
            procedure=procedure,
            title=title,
            procedure_title=getattr(procedures[own[0].edition].title, language),
            **_format_sums(own),
        )
        for (provider, procedure, title, _), own in sorted(groups.items())
        if any(figure.add_up(own) for figure in REPORTED_FIGURES.values())
    ]


def _format_sums(totals: Sequence[Total]) -> dict[str, str]:
    return {name: f"{figure.add_up(totals):.2f}" for name, figure in REPORTED_FIGURES.items()}
