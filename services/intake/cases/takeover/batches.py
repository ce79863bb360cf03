"""Takes an import's rows over, one batch per commit. Each batch's event starts the next, also after a crash."""

from collections.abc import Sequence
from uuid import UUID, uuid4

from pydantic import TypeAdapter

from services.intake.cases.application.details import emit_address_and_payment_details_event
from services.intake.cases.application.domain import Application
from services.intake.cases.application.publish import registration_to_integration_event
from services.intake.cases.application.registering import build_provisional_case
from services.intake.cases.takeover.checking import CheckedRow, RowChecker
from services.intake.cases.takeover.commands import ImportedFile
from services.intake.cases.takeover.domain import Import, ImportBatch, RowKey, RowResult, Spending
from services.intake.cases.takeover.drafts import CaseDraft, ImportOrigin, get_payment_input
from services.intake.cases.takeover.editions import ProviderEditions
from services.intake.cases.takeover.keys import KeyedRow
from services.intake.cases.takeover.rows import SpendingRow
from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.notices import save_account
from services.intake.numbers import issue_next_application_number
from shared.case.takeover import get_subject_of_imports
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.contracts.takeover import ImportChanged, SpendingTakenOver
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.editions import PublishedEdition
from shared.web.commands import STORED_INPUT_VALIDATION_CONTEXT

STORED_ROWS = TypeAdapter(list[KeyedRow])


def read_stored_rows(batch: ImportBatch) -> list[KeyedRow]:
    """Return nothing once the import has ended, because its key is gone."""
    return STORED_ROWS.validate_json(batch.rows.text or "[]", context=STORED_INPUT_VALIDATION_CONTEXT)


async def save_import(work: UnitOfWork, running: Import) -> None:
    provider = running.summary.provider
    await work.load_person_keys([derive_provider_encryption_key_id(provider)])
    await work.load_stream_version_before_append(get_subject_of_imports(provider))
    work.save_aggregate(running)


async def when_import_changes_then_take_over_next_batch(work: UnitOfWork, row: EventRow) -> None:
    changed = ImportChanged.model_validate_json(row.data)
    if changed.state in ("finished", "rejected"):
        await work.vault.delete_key(changed.id)
    elif changed.state == "running":
        running = await work.load_aggregate(Import, Import.create_id(changed.id))
        if running.done == changed.done:
            await _take_over_batch(work, running)


async def _take_over_batch(work: UnitOfWork, running: Import) -> None:
    """Check the rows again, because another import or a clerk may have recorded them since the confirmation."""
    summary = running.summary
    origin = ImportOrigin(running.key, ImportedFile(name=summary.file, digest=summary.digest), running.by)
    batch = await work.load_aggregate(ImportBatch, ImportBatch.create_id(running.key, running.next_part))
    checked = await RowChecker(work, ProviderEditions(summary.provider), origin).check_batch(read_stored_rows(batch))
    drafts = [one.draft for one in checked if one.draft and one.is_new]
    people = await accounts.get_or_open_accounts_by_holder(work, {d.keyed.holders[0]: d.row.number for d in drafts})
    results, key_id = [], derive_provider_encryption_key_id(summary.provider)
    for one in checked:
        row, record = one.keyed.row, await _take_over_row(work, origin, one, people) if one.is_new else None
        results.append(
            RowResult(row=row.row, sheet=Personal(person=key_id, text=row.sheet), kind=row.kind, record=record)
        )
    batch.record_results(tuple(results))
    work.save_aggregate(batch)

    running.finish_batch(sum(result.record is not None for result in results))
    await save_import(work, running)


async def _take_over_row(
    work: UnitOfWork, origin: ImportOrigin, checked: CheckedRow, people: dict[str, Account]
) -> UUID:
    keyed, record = checked.keyed, uuid4()
    if isinstance(keyed.row, SpendingRow):
        assert checked.published
        work.save_aggregate(Spending(record, _describe_spending(work, origin, keyed.row, checked.published)))
        await _take_keys(work, keyed.family_keys, keyed.content, record)
    else:
        assert checked.draft
        await _register_case(work, origin, record, checked.draft, people[keyed.holders[0]])
        await _take_keys(work, checked.draft.family_keys, keyed.content, record)
    await _take_keys(work, keyed.keys, keyed.content, record)
    return record


def _describe_spending(
    work: UnitOfWork, origin: ImportOrigin, row: SpendingRow, published: PublishedEdition
) -> SpendingTakenOver:
    return SpendingTakenOver(
        happened_at=work.now,
        provider=published.edition.procedure.provider.code,
        source=origin.id,
        by=origin.by,
        procedure=published.edition.code,
        edition=published.digest,
        benefit=row.benefit or "",
        on=row.spent_on,
        sum=f"{row.sum:.2f}",
        reference=" · ".join(filter(None, (origin.file.name, row.reference))),
    )


async def _register_case(
    work: UnitOfWork, origin: ImportOrigin, application: UUID, draft: CaseDraft, account: Account
) -> None:
    row, edition = draft.row, draft.published.edition
    registration = draft.build_registration(origin, account.account, work.now)
    day = edition.act.get_local_date(registration.happened_at)
    number = await issue_next_application_number(work.store.pool, edition.procedure.provider, day)
    registration = registration.model_copy(update={"number": number})
    case = build_provisional_case(work, application, registration_to_integration_event(registration), draft.published)
    work.loaded_subjects[case.subject] = case
    if account.name is None:
        account.set_name(Personal(person=account.account, text=row.name), row.language)
    account.record_filed_application(application)
    await save_account(work, account, registration.provider)
    work.save_aggregate(Application(application, registration, consent=False))
    emit_address_and_payment_details_event(work, case, row.address, get_payment_input(row), work.now)


async def _take_keys(work: UnitOfWork, keys: Sequence[str], content: str, record: UUID) -> None:
    for key in keys:
        if taken := await work.find_aggregate(RowKey, RowKey.create_id(key)):
            taken.take_again(content, record)
        work.save_aggregate(taken or RowKey(key, content, record))
