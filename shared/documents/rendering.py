"""Renders documents as PDF with Typst. Template values are never interpreted as markup.

The output is PDF/A, for archiving. The same document gives the same bytes on every machine.

See docs/decisions/0021-render-with-typst-and-leather.md.
"""

import asyncio
import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, time
from io import BytesIO
from pathlib import Path
from typing import Any

import segno

from shared.address import get_public_base_url
from shared.contracts.offices import OfficeDetailsSet
from shared.documents.compiler_processes import MAX_IDLE_PROCESSES, compile_in_subprocess
from shared.documents.fonts import list_font_folders, replace_unprintable_characters
from shared.documents.letterhead import build_office_template_values
from shared.documents.pdf_merge import append_annex
from shared.documents.templates import (
    CURRENT_TEMPLATE_VERSION,
    DocumentTemplate,
    find_document_template,
    get_built_in_templates_folder,
)
from shared.documents.typst_compiler import CompileError, CompileJob, compile_pdf
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import InvalidRegulation, RegulationFileFault
from shared.telemetry.spans import start_span
from shared.texts.sentences import translate_message

TYPST_PACKAGE_IMPORT_PATTERN = re.compile(r"""["']@""")
"""Matches a Typst package import. Typst would download the package, and has no option to forbid that."""
TYPST_ERROR_POSITION_PATTERN = re.compile(r"┌─ \S+\.typ:(\d+):(\d+)")


@dataclass(frozen=True, slots=True)
class PdfDocument:
    """The data needed to render one document of a case as a PDF.

    - `kind`: selects the template.
    - `values`: the values that fill the template.
    - `issued_on`: the official date of issue.
    - `specimen`: marks every page as a sample.
    - `code`: the printed code for looking the document up online.
    - `signed_text`: the text that people sign, if that text refers to this document.
    - `templates`: the templates published with the legal act, by path.
    - `template_version`: the version of the built-in templates.
    - `office`: the office that issues the document, if it is not the provider.
    - `office_details`: that office's address, hours and telephone.
    - `annex`: a PDF whose pages follow the document's own.
    """

    kind: str
    edition: RegulationEdition
    issued_on: date
    values: dict[str, Any]
    specimen: bool = False
    code: str | None = None
    signed_text: str | None = None
    templates: Mapping[str, str] = field(default_factory=dict)
    template_version: int = CURRENT_TEMPLATE_VERSION
    office: str | None = None
    office_details: OfficeDetailsSet | None = None
    annex: bytes | None = None

    @property
    def number(self) -> str | None:
        """The document's number. An annex to a sitting's protocol (minutes) has the same number as the protocol."""
        number: str | None = self.values["number"]
        return number


def render_pdf(document: PdfDocument) -> bytes:
    """Render a document as PDF with the template that is valid on its date. Do not call it on the event loop.

    A subprocess does the work. Raise DocumentExceededLimits if it needs too much time or memory, and InvalidRegulation,
    with file and line, if the template does not compile.
    """
    return _render_pdf_with_compiler(document, None, compile_in_subprocess)


async def render_pdf_in_thread(document: PdfDocument) -> bytes:
    with start_span("render PDF"):
        return await asyncio.to_thread(render_pdf, document)


async def render_pdfs(documents: Sequence[PdfDocument]) -> list[bytes]:
    """Render several documents as PDF in parallel, using at most as many subprocesses as are kept for reuse."""
    rendered, waiting = dict[int, bytes](), enumerate(documents)

    async def render_waiting_documents() -> None:
        for index, document in waiting:
            rendered[index] = await render_pdf_in_thread(document)

    workers = [asyncio.create_task(render_waiting_documents()) for _ in range(MAX_IDLE_PROCESSES)]
    try:
        await asyncio.gather(*workers)
    finally:
        for worker in workers:
            worker.cancel()
    return [rendered[index] for index in range(len(documents))]


def render_sample_pdf(document: PdfDocument, template: DocumentTemplate | None = None) -> bytes:
    """Render a sample document in this process, without limits, to try out a template. Raises InvalidRegulation."""
    return _render_pdf_with_compiler(document, template, compile_pdf)


def _render_pdf_with_compiler(
    document: PdfDocument, template: DocumentTemplate | None, compiler: Callable[[CompileJob], bytes | CompileError]
) -> bytes:
    path, text = template or find_document_template(
        document.edition, document.kind, document.issued_on, document.templates, document.template_version
    )
    if TYPST_PACKAGE_IMPORT_PATTERN.search(text):
        message = translate_message("a template may import only house.typ: remove the package")
        raise InvalidRegulation([RegulationFileFault(path, None, "", message)])
    timestamp = datetime.combine(document.issued_on, time(), UTC)
    root = str(get_built_in_templates_folder(document.template_version))
    result = compiler(CompileJob(text, _serialize_template_inputs(document), timestamp, root, list_font_folders()))
    if isinstance(result, CompileError):
        raise InvalidRegulation([_convert_typst_error(path, result)])
    return append_annex(result, document.annex) if document.annex else result


def _convert_typst_error(path: Path, error: CompileError) -> RegulationFileFault:
    """Convert a Typst error to a RegulationFileFault. Typst's messages are in English only."""
    position = TYPST_ERROR_POSITION_PATTERN.search(error.diagnostic)
    return RegulationFileFault(
        path,
        int(position[1]) if position else None,
        f"column {int(position[2]) + 1}" if position else "",
        error.message,
    )


def _serialize_template_inputs(document: PdfDocument) -> str:
    provider, issued_on = document.edition.procedure.provider.title, document.issued_on
    common = {
        "provider": provider.text_by_language,
        "drawn": {"year": issued_on.year, "month": issued_on.month, "day": issued_on.day},
        "specimen": document.specimen or document.edition.act.example,
        "signed": (),
        **replace_unprintable_characters(build_office_template_values(document.edition, document.office_details)),
        **_build_template_values_for_online_lookup(document.code),
    }
    return json.dumps({**common, **replace_unprintable_characters(document.values)}, ensure_ascii=False)


def _build_template_values_for_online_lookup(code: str | None) -> dict[str, str | None]:
    """Return the template values for looking the document up online: the address, the code, the link and its QR
    code. The code is the link's fragment, which browsers do not send to the server.
    """
    base_url = get_public_base_url()
    link = base_url and (f"{base_url}/papers#{code}" if code else f"{base_url}/papers")
    return {"address": base_url, "code": code, "link": link, "qr": _render_qr_svg(link) if link and code else None}


def _render_qr_svg(link: str) -> str:
    svg = BytesIO()
    segno.make_qr(link, error="m").save(svg, kind="svg", border=0, xmldecl=False, svgclass=None, lineclass=None)
    return svg.getvalue().decode()
