"""Describes an import's rows and the reversals that wait, for the import's page."""

from collections.abc import Mapping
from decimal import Decimal
from uuid import UUID

from services.intake.cases.takeover.batches import read_stored_rows
from services.intake.cases.takeover.domain import (
    ROWS_PER_BATCH,
    Import,
    ImportBatch,
    ProposedReversal,
    RowResult,
    Spending,
)
from services.intake.cases.takeover.editions import ProviderEditions
from services.intake.cases.takeover.keys import KeyedRow
from services.intake.cases.takeover.left_out import load_left_out
from services.intake.cases.takeover.rows import RunningCaseRow, SignedContractRow, TakeoverRow
from services.intake.cases.takeover.schemas import ImportedRow, LeftOutOfImport, WaitingReversal
from shared.case.case import Case
from shared.case.excerpts import load_case_excerpts
from shared.case.people.officials import load_official_name
from shared.case.takeover import find_first_act_since_takeover, get_old_grant
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.commission import ApplicationDetermined, GrantStopped, PaymentMade
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_step_title
from shared.texts.languages import Language

USUAL_ACTS = (ApplicationWithdrawn, ApplicationDetermined, PaymentMade, GrantStopped, ContractBalanceChanged)
"""The list reads only these events. After any other act, it is the reversal itself that is refused."""


async def describe_rows(work: UnitOfWork, found: Import, batch: ImportBatch, language: Language) -> list[ImportedRow]:
    if not batch.results:
        editions = ProviderEditions(found.summary.provider)
        return [await _describe_waiting_row(work, editions, one, language) for one in read_stored_rows(batch)]
    applications = (one.record for one in batch.results if one.record and one.kind != "spending")
    cases = await load_case_excerpts(work, applications, USUAL_ACTS)
    return [await _describe_result(work, found, result, cases) for result in batch.results]


async def _describe_waiting_row(
    work: UnitOfWork, editions: ProviderEditions, keyed: KeyedRow, language: Language
) -> ImportedRow:
    row = keyed.row
    values = row.model_dump(mode="json", exclude={"row", "sheet", "kind", "household"}, exclude_defaults=True)
    stated = {name: str(value) for name, value in values.items() if value is not None}
    published = await editions.find_edition(work, row)
    titles = _list_titles(row, published.edition, language) if published else []
    return ImportedRow(
        sheet=row.sheet,
        row=row.row,
        kind=row.kind,
        state="waiting",
        stated=stated,
        titles=titles,
        answers=list(keyed.answers),
    )


def _list_titles(row: TakeoverRow, edition: RegulationEdition, language: Language) -> list[str]:
    """An edition that was published since the confirmation may lack the step or the benefit."""
    procedure, titles = edition.procedure, [get_display_names(edition).short]
    if isinstance(row, RunningCaseRow):
        titles += [get_step_title(procedure, row.step)] if row.step in procedure.steps else []
    elif not isinstance(row, SignedContractRow) and procedure.gives:
        titles += [benefit.title] if (benefit := procedure.gives.find_benefit(row.benefit)) else []
    return [title.text_by_language[language] for title in titles]


async def _describe_result(
    work: UnitOfWork, found: Import, result: RowResult, cases: Mapping[UUID, Case]
) -> ImportedRow:
    item = ImportedRow(sheet=result.sheet.text or "", row=result.row, kind=result.kind, state="skipped")
    if result.record is None:
        return item
    if case := cases.get(result.record):
        withdrawn, item.number = case.get_latest_event(ApplicationWithdrawn), case.registered.number
        is_reversed = withdrawn is not None and withdrawn.mistake
    else:
        is_reversed = (await work.load_aggregate(Spending, Spending.create_id(result.record))).spent.is_reversed
    item.record, item.state = result.record, "reversed" if is_reversed else "imported"
    is_acted_on = case is not None and find_first_act_since_takeover(case) is not None
    item.is_reversible = not (is_reversed or is_acted_on or result.record in found.proposed_reversals)
    return item


async def describe_left_out(work: UnitOfWork, found: Import, page: int) -> LeftOutOfImport | None:
    if found.state != "awaiting-approval":
        return None
    left_out = await load_left_out(work, found.key)
    if not (left_out.sheets or left_out.rows):
        return None
    return LeftOutOfImport(
        sheets=left_out.sheets,
        rows=len(left_out.rows),
        paid=f"{sum(Decimal(one.paid or 0) for one in left_out.rows):.2f}",
        due=f"{sum(Decimal(one.due or 0) for one in left_out.rows):.2f}",
        items=left_out.rows[(page - 1) * ROWS_PER_BATCH : page * ROWS_PER_BATCH],
    )


async def describe_waiting_reversals(work: UnitOfWork, found: Import) -> list[WaitingReversal]:
    return [await _describe_reversal(work, proposal) for proposal in found.proposed_reversals.values()]


async def _describe_reversal(work: UnitOfWork, proposal: ProposedReversal) -> WaitingReversal:
    record, by = proposal.record, await load_official_name(work, proposal.by)
    item = WaitingReversal(record=record, sum=None, reason=proposal.reason.text, by=by)
    if spending := await work.find_aggregate(Spending, Spending.create_id(record)):
        item.spent_on, item.sum = spending.spent.on, spending.spent.sum
        return item
    case = (await load_case_excerpts(work, [record]))[record]
    item.number = case.registered.number
    if grant := get_old_grant(case):
        item.sum = grant.gives.total if grant.gives else case.requested_amount
    return item
