"""Check that every signed document and every filed scan has its files, unless their owner was erased."""

from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault

SELECT_ISSUED_DOCUMENT_FILES_SQL = """select data::jsonb ->> 'place' as place, data::jsonb ->> 'file' as file,
    (data::jsonb ->> 'owner')::uuid as owner from events where type = 'paper.issued'"""
SELECT_APPLICATION_SCANS_SQL = """select filed.stream, file #>> '{}',
    (first.data::jsonb #>> '{registration,applicant,person}')::uuid
  from events filed join events first on first.stream = filed.stream and first.type = 'application.registered',
    unnest(array['$.registration.documents[*].digest', '$.registration.documents[*].more_digests[*]',
      '$.documents[*].digest', '$.documents[*].more_digests[*]', '$.digests[*]']::jsonpath[]) path,
    jsonb_path_query(filed.data::jsonb, path) file
  where filed.type in ('application.registered', 'application.package-corrected', 'application.brought',
    'application.representative-named', 'application.sent')
    and not exists(select from events removed
      where removed.stream = filed.stream and removed.version > filed.version
        and removed.type = 'application.scan-removed' and removed.data::jsonb ->> 'digest' = file #>> '{}')"""
"""Selects the filed scans, except those that an official removed afterwards, because their files are deleted."""
SELECT_CONTRACT_SCANS_SQL = f"""select signed.stream, scan #>> '{{}}', issued.owner
  from events signed join ({SELECT_ISSUED_DOCUMENT_FILES_SQL}) issued on issued.place = replace(signed.stream, ':', '/'),
    unnest(array['$.signature.scan', '$.signature.more_scans[*]']::jsonpath[]) path,
    jsonb_path_query(signed.data::jsonb, path) scan
  where signed.type = 'contract.signed'"""
"""Selects the scans of contracts that were signed on paper. They have the same owner as the contract's document."""
SELECT_CONVERSATION_SCANS_SQL = """select sent.stream, file #>> '{}',
    (first.data::jsonb #>> '{registration,applicant,person}')::uuid
  from events sent join events first
      on first.stream = 'application:' || split_part(sent.stream, ':', 2) and first.type = 'application.registered',
    unnest(array['$.scans[*]', '$.documents[*].digest', '$.documents[*].more_digests[*]']::jsonpath[]) path,
    jsonb_path_query(sent.data::jsonb, path) file
  where sent.type in ('conversation.message-added', 'conversation.documents-received', 'ObligationReported')
    and not exists(select from events removed
      where removed.stream = first.stream and removed.position > sent.position
        and removed.type = 'application.scan-removed' and removed.data::jsonb ->> 'digest' = file #>> '{}')"""
"""Selects the files of messages and of a recipient's reports. Only intake has the application's stream, and the files."""
SELECT_STANDARD_TERMS_SQL = """select stream, data::jsonb ->> 'digest', (data::jsonb ->> 'owner')::uuid
  from events uploaded where type = 'standard-terms.uploaded'
    and not exists(select from events later where later.stream = uploaded.stream and later.version > uploaded.version)"""
"""Selects the terms that new contracts need. An existing contract has its own copy."""
SELECT_OBJECTION_SCANS_SQL = """select filed.stream, file #>> '{}', split_part(filed.stream, ':', 2)::uuid
  from events filed, jsonb_path_query(filed.data::jsonb, '$.objection.scans[*]') file
  where filed.type = 'evaluation.objected' and not exists(select from events removed
    where removed.stream = filed.stream and removed.version > filed.version
      and removed.type = 'evaluation.scan-removed' and removed.data::jsonb ->> 'digest' = file #>> '{}')"""
"""Selects the files of objections to an evaluation. Their owner is the evaluation, which is never erased."""
SELECT_MISSING_FILES_SQL = f"""select distinct place, owner
  from ({SELECT_ISSUED_DOCUMENT_FILES_SQL} union all {SELECT_APPLICATION_SCANS_SQL} union all {SELECT_CONTRACT_SCANS_SQL}
    union all {SELECT_CONVERSATION_SCANS_SQL} union all {SELECT_OBJECTION_SCANS_SQL}
    union all {SELECT_STANDARD_TERMS_SQL}) files
  where file is not null and not exists(select from documents where person = owner and digest = file)
  and place > $1 order by place limit $2"""


async def find_documents_with_missing_file(
    store: EventStore, vault: KeyVault, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Report the next page of documents whose file is missing.

    Also return the next cursor, or None after the last page.
    """
    async with store.pool.acquire() as connection:
        rows = await connection.fetch(SELECT_MISSING_FILES_SQL, after, limit, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS)
    owner_keys = await vault.load_keys(row["owner"] for row in rows)
    problems = [
        ConsistencyProblem("paper", row["place"], "its file is missing")
        for row in rows
        if owner_keys.has_key(row["owner"]) or row["place"].startswith("evaluation:")
    ]
    return problems, rows[-1]["place"] if len(rows) == limit else None
