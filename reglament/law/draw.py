"""Draw a procedure's diagram as SVG, BPMN or PDF."""

import asyncio
import re
import sys
from pathlib import Path
from typing import Literal

from reglament.law.input import InvalidArgument, parse_language
from reglament.law.procedures.find import find_procedure_edition
from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram, list_diagram_kinds
from shared.diagrams.model import DiagramKind
from shared.diagrams.pdf import render_annex_pdf
from shared.diagrams.sheet import render_svg_sheet
from shared.texts.languages import Language

PROCEDURE_CODE_PATTERN = re.compile(r"[a-z0-9-]+/[a-z0-9-]+")
NO_PORTAL_STEPS_MESSAGE = "{code} has no portal steps, so it has no interaction diagram; use --kind directory"
OWN_PROCEDURE_HINT = "To draw your own procedure, give the path of its YAML file, or publish its act first."


def write_diagram(
    code: str, kind: DiagramKind, file_format: Literal["svg", "bpmn", "pdf"] | None, language: str, output: Path | None
) -> None:
    """Write the diagram to the file, or else to standard output. Raises InvalidArgument or InvalidRegulation.

    Without a format, the file's extension decides. Standard output gets SVG.
    """
    extension = file_format or (output.suffix.lower().removeprefix(".") if output else "svg")
    if extension not in ("svg", "bpmn", "pdf"):
        raise InvalidArgument(f"{output}: cannot tell the format from this name; add --format svg, bpmn or pdf")
    if extension == "pdf" and output is None and sys.stdout.isatty():
        raise InvalidArgument("a terminal cannot show a PDF; add -o FILE, or redirect the output")
    content = _render_file(code, kind, extension, parse_language(language))
    if output is None:
        sys.stdout.buffer.write(content)
        return
    try:
        output.write_bytes(content)
    except OSError as error:
        raise InvalidArgument(f"{output}: cannot write the file: {error.strerror}") from None


def _render_file(code: str, kind: DiagramKind, extension: str, language: Language) -> bytes:
    """Draw a procedure from its files. One that was only uploaded has none here, so its installation draws it."""
    try:
        edition = find_procedure_edition(code)
    except InvalidArgument as unknown:
        is_code = PROCEDURE_CODE_PATTERN.fullmatch(code)
        if is_code and (content := asyncio.run(_download_file(code, kind, extension, language))):
            return content
        raise InvalidArgument(f"{unknown}\n{OWN_PROCEDURE_HINT}") from None
    if kind not in list_diagram_kinds(edition):
        raise InvalidArgument(NO_PORTAL_STEPS_MESSAGE.format(code=edition.code))
    diagram = build_diagram(edition, kind, language)
    if extension == "pdf":
        return render_annex_pdf(diagram, edition.act.adopted)
    return (render_bpmn if extension == "bpmn" else render_svg_sheet)(diagram).encode()


async def _download_file(code: str, kind: DiagramKind, extension: str, language: Language) -> bytes | None:
    """Return None if no installation is running, or if it does not have the procedure. Raises InvalidArgument."""
    import httpx  # These imports are slow, and most runs do not need them.

    from reglament.client.client import Answered
    from reglament.client.connection import NotServing, connected, known
    from reglament.storage.home_folder import InstallationHomeUnusable

    try:
        known()
    except (NotServing, InstallationHomeUnusable, OSError):
        return None
    path = f"/api/intake/v1/procedures/{code}/diagrams"
    try:
        async with connected() as client:
            if all(diagram["kind"] != kind for diagram in (await client.get(path))["diagrams"]):
                raise InvalidArgument(NO_PORTAL_STEPS_MESSAGE.format(code=code))
            return (await client.file(f"{path}/{kind}?format={extension}&lang={language}"))[1]
    except (Answered, NotServing, httpx.HTTPError) as error:
        if isinstance(error, Answered) and error.status == 404:
            return None
        raise InvalidArgument(f"{code} is in no folder of acts, and the installation cannot draw it: {error}") from None
