"""Turns an uploaded PDF into bare pages that can be joined to a signed document: no scripts, links or attachments."""

from collections.abc import Callable
from functools import partial
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from pypdf import PageObject, PdfReader, PdfWriter

from shared.documents.scans import PDF_CHECK_RESOURCE_LIMITS, ScanDamaged, require_readable_scan
from shared.kernel.runtime.limited_subprocess import ResourceLimitExceeded, run_in_subprocess
from shared.kernel.store.documents import UnsupportedDocumentFormat, detect_media_type
from shared.refusal import Refused

MAX_ANNEX_PAGES = 50
KEYS_THAT_DRAW_A_PAGE = {"/Type", "/MediaBox", "/CropBox", "/Rotate", "/UserUnit", "/Resources", "/Contents", "/Group"}


class AnnexIsNotPdf(Refused):
    """Only a PDF can be joined to a document."""

    status = 422
    field = "/file"


class AnnexTooLarge(Refused):
    """The PDF has more than so many `pages` or `megabytes`."""

    status = 422
    field = "/file"
    param_names = ("pages", "megabytes")


class AnnexHasOverlays(Refused):
    """The PDF has form fields, comments, stamps or hidden layers, so its pages would look different in a document."""

    status = 422
    field = "/file"


class Annex(NamedTuple):
    content: bytes
    pages: int


async def prepare_annex(upload: bytes, megabytes: int) -> Annex:
    """Raise one of this module's refusals, or one about a damaged file or a password."""
    too_large = AnnexTooLarge(pages=MAX_ANNEX_PAGES, megabytes=megabytes)
    if len(upload) > megabytes * 1_000_000:
        raise too_large
    if not _is_pdf(upload):
        raise AnnexIsNotPdf
    await require_readable_scan(upload)
    answers: list[Any] = []

    async def collect_answer(message: list[Any]) -> None:
        answers.extend(message)

    with TemporaryDirectory(prefix="reglament-annex-") as folder:
        target = Path(folder) / "annex.pdf"
        try:
            await run_in_subprocess(partial(_report_copy, upload, target), collect_answer, PDF_CHECK_RESOURCE_LIMITS)
        except ResourceLimitExceeded:
            raise too_large from None
        if refusal := {"too-long": too_large, "overlays": AnnexHasOverlays(), "damaged": ScanDamaged()}.get(answers[0]):
            raise refusal
        if target.stat().st_size > megabytes * 1_000_000:  # The copy's objects are not compressed.
            raise too_large
        return Annex(target.read_bytes(), answers[0])


def _is_pdf(content: bytes) -> bool:
    try:
        return detect_media_type(content) == "application/pdf"
    except UnsupportedDocumentFormat:
        return False


# -- runs in the subprocess


def _report_copy(upload: bytes, target: Path, send: Callable[[int | str], None]) -> None:
    try:
        send(_copy_bare_pages(PdfReader(BytesIO(upload)), target))
    except MemoryError:
        raise
    except Exception:  # pypdf raises errors of many classes for a damaged file.
        send("damaged")


def _copy_bare_pages(reader: PdfReader, target: Path) -> int | str:
    """Return the number of pages, or why they cannot be copied."""
    if len(reader.pages) > MAX_ANNEX_PAGES:
        return "too-long"
    if _has_hidden_layers(reader.root_object) or any(map(_has_overlays, reader.pages)):
        return "overlays"
    writer = PdfWriter()
    for page in reader.pages:
        for key in page.keys() - KEYS_THAT_DRAW_A_PAGE:
            del page[key]
        writer.add_page(page)
    writer.write(target)
    return len(writer.pages)


def _has_hidden_layers(root: Any) -> bool:
    return "/OCProperties" in root and bool(root["/OCProperties"]["/D"].get("/OFF"))


def _has_overlays(page: PageObject) -> bool:
    return any(note.get_object().get("/Subtype") != "/Link" for note in page.annotations or ())
