"""Check that every signed document and every filed scan has its files, unless their owner was erased."""

from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault

SELECT_ISSUED_DOCUMENT_FILES_SQL = """select data::jsonb ->> 'place' as place, data::jsonb ->> 'file' as file,
    (data::jsonb ->> 'owner')::uuid as owner from page where type = 'paper.issued'"""
SELECT_APPLICATION_SCANS_SQL = """select filed.stream, file #>> '{}',
    (first.data::jsonb #>> '{registration,applicant,person}')::uuid
  from page filed join events first on first.stream = filed.stream and first.type = 'application.registered',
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
  from ({SELECT_ISSUED_DOCUMENT_FILES_SQL}) issued join events signed on signed.stream = replace(issued.place, '/', ':'),
    unnest(array['$.signature.scan', '$.signature.more_scans[*]', '$.scans[*]']::jsonpath[]) path,
    jsonb_path_query(signed.data::jsonb, path) scan
  where signed.type in ('contract.signed', 'contract.scan-replaced')"""
"""Selects the scans of contracts that were signed on paper. They have the same owner as the contract's document."""
SELECT_CONVERSATION_SCANS_SQL = """select sent.stream, file #>> '{}',
    (first.data::jsonb #>> '{registration,applicant,person}')::uuid
  from page sent join events first
      on first.stream = 'application:' || split_part(sent.stream, ':', 2) and first.type = 'application.registered',
    unnest(array['$.scans[*]', '$.documents[*].digest', '$.documents[*].more_digests[*]']::jsonpath[]) path,
    jsonb_path_query(sent.data::jsonb, path) file
  where sent.type in ('conversation.message-added', 'conversation.documents-received', 'ObligationReported',
      'ComplaintRegistered', 'ComplaintDecided', 'ApplicantObjected', 'HearingWaived')
    and not (sent.type = 'ComplaintDecided' and exists(select from events later
      where later.stream = sent.stream and later.version > sent.version and later.type = 'ComplaintDecisionRetracted'
        and later.data::jsonb -> 'complaint' = sent.data::jsonb -> 'complaint'))
    and not exists(select from events removed
      where removed.stream = first.stream and removed.position > sent.position
        and removed.type = 'application.scan-removed' and removed.data::jsonb ->> 'digest' = file #>> '{}')"""
"""Selects the files of messages, reports, complaints and hearings. Only intake has the application's stream, and the files."""
SELECT_STANDARD_TERMS_SQL = """select stream, data::jsonb ->> 'digest', (data::jsonb ->> 'owner')::uuid
  from page uploaded where type = 'standard-terms.uploaded'
    and not exists(select from events later where later.stream = uploaded.stream and later.version > uploaded.version)"""
"""Selects the terms that new contracts need. An existing contract has its own copy."""
SELECT_OBJECTION_SCANS_SQL = """select filed.stream, file #>> '{}', split_part(filed.stream, ':', 2)::uuid
  from page filed, jsonb_path_query(filed.data::jsonb, '$.objection.scans[*]') file
  where filed.type = 'evaluation.objected' and not exists(select from events removed
    where removed.stream = filed.stream and removed.version > filed.version
      and removed.type = 'evaluation.scan-removed' and removed.data::jsonb ->> 'digest' = file #>> '{}')"""
"""Selects the files of objections to an evaluation. Their owner is the evaluation, which is never erased."""
SELECT_PAGE_END_SQL = "select stream from events where stream > $1 order by stream offset $2 - 1 limit 1"
SELECT_MISSING_FILES_SQL = f"""with page as materialized (
    select stream, version, position, type, data from events
    where stream > $1 and stream <= coalesce($2, (select max(stream) from events))
  ) select distinct place, owner
  from ({SELECT_ISSUED_DOCUMENT_FILES_SQL} union all {SELECT_APPLICATION_SCANS_SQL} union all {SELECT_CONTRACT_SCANS_SQL}
    union all {SELECT_CONVERSATION_SCANS_SQL} union all {SELECT_OBJECTION_SCANS_SQL}
    union all {SELECT_STANDARD_TERMS_SQL}) files
  where file is not null and not exists(select from documents where person = owner and digest = file)
  order by place"""


async def find_documents_with_missing_file(
    store: EventStore, vault: KeyVault, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Report the missing files of the streams that hold the next `limit` events.

    Also return the next cursor, or None after the last page.
    """
    async with store.pool.acquire() as connection:
        last = await connection.fetchval(SELECT_PAGE_END_SQL, after, limit)
        rows = await connection.fetch(SELECT_MISSING_FILES_SQL, after, last, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS)
    owner_keys = await vault.load_keys(row["owner"] for row in rows)
    problems = [
        ConsistencyProblem("paper", row["place"], "its file is missing")
        for row in rows
        if owner_keys.has_key(row["owner"]) or row["place"].startswith("evaluation:")
    ]
    return problems, last
