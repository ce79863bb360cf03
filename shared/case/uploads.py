"""Lets another service check that intake has a file, which intake announces with `FileUploaded`."""

import asyncio
from collections.abc import Iterable
from datetime import UTC, datetime
from uuid import UUID, uuid5

from shared.case.case import Case
from shared.case.corrections import iter_document_versions
from shared.contracts.intake import MaterialsSent
from shared.contracts.watermark import WATERMARK_INTERVAL_SECONDS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import FileNotUploaded
from shared.refusal import Refused

MAX_WAIT_SECONDS = WATERMARK_INTERVAL_SECONDS + 3
POLL_INTERVAL_SECONDS = 0.05
SELECT_UPLOADS_SQL = """select (select count(distinct subject) from events where subject = any($1::text[])) as known,
  (select at from watermarks where source = 'intake') as watermark"""


class FileNotConfirmed(Refused):
    """Intake's events are late, so it is not known yet whether a file of the command was uploaded. Retry."""

    status = 503
    default_retry_after = 10


def build_upload_subject(person: UUID, digest: str) -> str:
    return f"upload:{uuid5(person, digest)}"


async def require_uploaded_files(work: UnitOfWork, case: Case, digests: Iterable[str], field: str) -> None:
    """Raise FileNotUploaded once intake's watermark proves that one of the files was not uploaded before the command.

    While intake's events do not arrive, nothing can be proved, and FileNotConfirmed is raised.
    """
    subjects = [build_upload_subject(case.person, digest) for digest in set(digests) - _collect_filed_digests(case)]
    began = datetime.now(UTC)
    while subjects:
        [row] = await work.store.pool.fetch(SELECT_UPLOADS_SQL, subjects)
        if row["known"] == len(subjects):
            return
        if row["watermark"] and row["watermark"] >= began:
            raise FileNotUploaded().attach_to_field(field)
        if (datetime.now(UTC) - began).total_seconds() >= MAX_WAIT_SECONDS:
            raise FileNotConfirmed
        await asyncio.sleep(POLL_INTERVAL_SECONDS)


def _collect_filed_digests(case: Case) -> set[str]:
    """Return the files of the application's documents, which intake has checked itself."""
    sent = case.get_latest_event(MaterialsSent)
    documents = (document for _, _, after in iter_document_versions(case) for document in after.values())
    return {digest for document in documents for digest in document.digests}.union(sent.digests if sent else ())
