"""Lets another service check that intake has a file, which intake announces with `FileUploaded`."""

import asyncio
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid5

from shared.case.case import Case
from shared.case.corrections import iter_document_versions
from shared.contracts.intake import MaterialsSent
from shared.contracts.watermark import WATERMARK_INTERVAL_SECONDS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import FileNotUploaded

MAX_WAIT_SECONDS = WATERMARK_INTERVAL_SECONDS + 3
POLL_INTERVAL_SECONDS = 0.05
MAX_WATERMARK_AGE = timedelta(seconds=3 * WATERMARK_INTERVAL_SECONDS)
SELECT_UPLOADS_SQL = """select (select count(distinct subject) from events where subject = any($1::text[])) as known,
  (select at from watermarks where source = 'intake') as watermark"""


def build_upload_subject(person: UUID, digest: str) -> str:
    return f"upload:{uuid5(person, digest)}"


async def require_uploaded_files(work: UnitOfWork, case: Case, digests: Iterable[str], field: str) -> None:
    """Raise FileNotUploaded once intake's watermark proves that one of the files was not uploaded before the command.

    While intake's events do not arrive, nothing can be proved. The digests are then accepted, so that work goes on.
    """
    subjects = [build_upload_subject(case.person, digest) for digest in set(digests) - _collect_filed_digests(case)]
    began = datetime.now(UTC)
    while subjects and (datetime.now(UTC) - began).total_seconds() < MAX_WAIT_SECONDS:
        [row] = await work.store.pool.fetch(SELECT_UPLOADS_SQL, subjects)
        if row["known"] == len(subjects) or row["watermark"] is None or row["watermark"] < began - MAX_WATERMARK_AGE:
            return
        if row["watermark"] >= began:
            raise FileNotUploaded().attach_to_field(field)
        await asyncio.sleep(POLL_INTERVAL_SECONDS)


def _collect_filed_digests(case: Case) -> set[str]:
    """Return the files of the application's documents, which intake has checked itself."""
    sent = case.get_latest_event(MaterialsSent)
    documents = (document for _, _, after in iter_document_versions(case) for document in after.values())
    return {digest for document in documents for digest in document.digests}.union(sent.digests if sent else ())
