"""Check that an uploaded scan can be opened, so that the sender learns of a problem before an official does."""

import asyncio
import hashlib
from contextlib import suppress
from functools import partial
from typing import Any
from weakref import WeakKeyDictionary

from shared.documents.image_checks import is_complete_jpeg, is_complete_png
from shared.documents.pdf_checks import PdfVerdict, check_pdf_opens_and_report_to_parent, is_pdf_cut_off
from shared.documents.sample_scan import is_sample_scan
from shared.kernel.runtime.limited_subprocess import (
    ResourceLimitExceeded,
    ResourceLimits,
    run_in_subprocess,
)
from shared.kernel.store.documents import (
    UnsupportedDocumentFormat,
    detect_media_type,
    require_allowed_file_count,
)
from shared.refusal import Refused
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES

SCAN_FILE_DESCRIPTION = f"PDF, JPEG or PNG, {MAX_DOCUMENT_MEGABYTES} MB at most"
PDF_CHECK_RESOURCE_LIMITS = ResourceLimits(memory_bytes=1 << 30, cpu_seconds=5)
MAX_CONCURRENT_SCAN_CHECKS = 4

_check_slots_by_loop: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Semaphore] = WeakKeyDictionary()


class ScanDamaged(Refused, code="damaged-file"):
    """The uploaded scan is rejected, because the file is truncated or damaged and cannot be opened."""

    status = 422
    field = "/file"


class ScanNeedsPassword(Refused, code="file-has-password"):
    """The uploaded scan is rejected, because the PDF is protected by a password."""

    status = 422
    field = "/file"


class ScanHasNoPages(Refused, code="file-has-no-pages"):
    """The uploaded scan is rejected, because the PDF has no pages."""

    status = 422
    field = "/file"


ERROR_BY_SCAN_VERDICT: dict[PdfVerdict, type[Refused]] = {
    "damaged": ScanDamaged,
    "needs-password": ScanNeedsPassword,
    "no-pages": ScanHasNoPages,
}


async def require_readable_scan(content: bytes, field: str = "/file") -> None:
    """Check that an uploaded scan can be opened. Errors refer to the form field `field`.

    Raise ScanDamaged, ScanNeedsPassword, ScanHasNoPages or an error of `detect_media_type`.
    """
    try:
        media_type = detect_media_type(content)
    except UnsupportedDocumentFormat as refused:
        raise refused.attach_to_field(field) from None
    loop = asyncio.get_running_loop()
    async with _check_slots_by_loop.setdefault(loop, asyncio.Semaphore(MAX_CONCURRENT_SCAN_CHECKS)):
        verdict = await asyncio.to_thread(
            _check_file_structure, content, media_type
        ) or await _check_pdf_opens_in_subprocess(content)
    if verdict != "opens":
        raise ERROR_BY_SCAN_VERDICT[verdict]().attach_to_field(field)


def _check_file_structure(content: bytes, media_type: str) -> PdfVerdict | None:
    """Check the basic structure of an uploaded scan without parsing it fully.

    Return whether it opens or is damaged, or None for a PDF that needs parsing.
    """
    if media_type != "application/pdf":
        is_whole = is_complete_jpeg if media_type == "image/jpeg" else is_complete_png
        return "opens" if is_whole(content) else "damaged"
    if is_pdf_cut_off(content):
        return "damaged"
    return "opens" if is_sample_scan(content) else None


async def _check_pdf_opens_in_subprocess(content: bytes) -> PdfVerdict:
    """Parse an uploaded PDF in a subprocess, and return a verdict on whether it can be opened.

    A PDF that opens but has too many pages to check within the resource limits is accepted.
    """
    verdicts: list[PdfVerdict] = ["damaged"]

    async def collect_verdict(message: list[Any]) -> None:
        verdicts.extend(message)

    with suppress(ResourceLimitExceeded):
        await run_in_subprocess(
            partial(check_pdf_opens_and_report_to_parent, content), collect_verdict, PDF_CHECK_RESOURCE_LIMITS
        )
    return verdicts[-1]


async def check_and_hash_scans(files: list[bytes], field: str) -> dict[str, bytes]:
    """Check that the uploaded files of one scanned document are readable, and return them in order, keyed by digest.

    Errors refer to the request field `field`.
    """
    require_allowed_file_count(len(files), field)
    for file in files:
        await require_readable_scan(file, field)
    return await asyncio.to_thread(lambda: {hashlib.sha256(file).hexdigest(): file for file in files})
