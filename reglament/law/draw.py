"""Draw a procedure's diagram as SVG, BPMN or PDF."""

import asyncio
import os
import re
import shutil
import sys
from contextlib import suppress
from pathlib import Path

from reglament.law.input import InvalidArgument, parse_language
from reglament.law.procedures.find import find_procedure_edition
from shared.diagrams.build import list_diagram_kinds
from shared.diagrams.formats import MEDIA_TYPE_BY_FORMAT, DiagramFormat, render_diagram_file
from shared.diagrams.model import DiagramKind
from shared.paths import is_present
from shared.procedure.act import RegulationEdition
from shared.procedure.act_checks import check_actors_are_known, check_step_offices
from shared.procedure.editions import InvalidRegulation, add_line_number_to_fault, load_legal_act_display_names
from shared.progress import track_progress
from shared.texts.languages import Language

PROCEDURE_CODE_PATTERN = re.compile(r"[a-z0-9-]+/[a-z0-9-]+")
NO_PORTAL_STEPS_MESSAGE = "{code} has no portal steps, so it has no interaction diagram; use --kind directory"
CUSTOM_PROCEDURE_HINT_MESSAGE = "To draw your own procedure, give the path of its YAML file, or publish its act first."


def write_diagram(
    code: str,
    kind: DiagramKind,
    file_format: DiagramFormat | None,
    language: str,
    output: Path | None,
    with_contradictions: bool,
) -> None:
    """Write the diagram to the file, or else to standard output. Raises InvalidArgument or InvalidRegulation.

    Without a format, the file's extension decides. Standard output gets SVG.
    """
    output = None if output == Path("-") else output
    if output is None and sys.stdout is None:
        raise InvalidArgument("standard output is closed; add -o FILE")
    extension = file_format or (_infer_format(output) if output else "svg")
    if extension == "pdf" and output is None and sys.stdout.isatty():
        raise InvalidArgument("a terminal cannot show a PDF; add -o FILE, or redirect the output")
    content = _render_diagram(code, kind, extension, parse_language(language), with_contradictions)
    try:
        if output is None:
            _print_bytes(content)
        else:
            _write_file_atomically(output, content)
    except BrokenPipeError:
        raise  # The reader, such as `head`, has closed the pipe. Typer then exits quietly.
    except OSError as error:
        raise InvalidArgument(f"{output or 'standard output'}: cannot write the file: {error.strerror}") from None


def _infer_format(output: Path) -> DiagramFormat:
    for file_format in MEDIA_TYPE_BY_FORMAT:
        if output.suffix.lower() == f".{file_format}":
            return file_format
    raise InvalidArgument(f"{output}: cannot tell the format from this name; add --format svg, bpmn or pdf")


def _print_bytes(content: bytes) -> None:
    try:
        sys.stdout.buffer.write(content)
        sys.stdout.buffer.flush()
    except OSError:
        with suppress(OSError):
            sys.stdout.close()  # Otherwise Python would fail on the buffered rest again when it exits.
        raise


def _write_file_atomically(path: Path, content: bytes) -> None:
    """Write a file atomically, so that a failed write, as on a full disk, keeps the previous content."""
    if is_present(path) and not (path.is_file() and os.access(path, os.W_OK)):
        path.write_bytes(content)  # A device or a pipe takes the bytes. A folder or a read-only file raises its error.
        return
    target = Path(os.path.realpath(path))
    temporary = target.with_name(f".reglament-draw-{os.urandom(8).hex()}")
    try:
        temporary.write_bytes(content)
        if is_present(target):
            shutil.copymode(target, temporary)
        temporary.replace(target)
    finally:
        temporary.unlink(missing_ok=True)


def _load_edition(code: str) -> RegulationEdition:
    """Load the procedure named by a code or a YAML file's path. For a path, its folder's display names are loaded too."""
    try:
        edition, path = find_procedure_edition(code), Path(code)
    except OSError as error:
        raise InvalidArgument(f"{code}: {error.strerror}") from None
    if path.suffix != ".yaml":
        return edition
    act, procedure = edition.act, edition.procedure
    if faults := [*check_actors_are_known(act, procedure), *check_step_offices(act, procedure)]:
        raise InvalidRegulation([add_line_number_to_fault(path, fault) for fault in faults])
    return edition.model_copy(update={"words": load_legal_act_display_names(path.parent)})


@track_progress("Drawing the diagram")
def _render_diagram(
    code: str, kind: DiagramKind, extension: DiagramFormat, language: Language, with_contradictions: bool
) -> bytes:
    """Render a procedure's diagram from its YAML files. If there are none locally, download it from the running installation."""
    try:
        edition = _load_edition(code)
    except InvalidArgument as unknown:
        is_code = PROCEDURE_CODE_PATTERN.fullmatch(code)
        if is_code and (
            content := asyncio.run(_download_diagram(code, kind, extension, language, with_contradictions))
        ):
            return content
        raise InvalidArgument(f"{unknown}\n{CUSTOM_PROCEDURE_HINT_MESSAGE}") from None
    if kind not in list_diagram_kinds(edition):
        raise InvalidArgument(NO_PORTAL_STEPS_MESSAGE.format(code=edition.code))
    return render_diagram_file(edition, kind, extension, language, with_contradictions)


async def _download_diagram(
    code: str, kind: DiagramKind, extension: str, language: Language, with_contradictions: bool
) -> bytes | None:
    """Download a procedure's diagram from the running installation. Raises InvalidArgument.

    Return None if no installation is running, or if it does not have the procedure.
    """
    import httpx  # These imports are slow, and most runs do not need them.

    from reglament.client.client import Answered
    from reglament.client.connection import NotServing, connected, known
    from reglament.storage.home_folder import InstallationHomeUnusable

    try:
        known()
    except NotServing, InstallationHomeUnusable, OSError:
        return None
    path = f"/api/intake/v1/procedures/{code}/diagrams"
    try:
        async with connected() as client:
            if all(diagram["kind"] != kind for diagram in (await client.get(path))["diagrams"]):
                raise InvalidArgument(NO_PORTAL_STEPS_MESSAGE.format(code=code))
            query = f"format={extension}&lang={language}&contradictions={with_contradictions}"
            return (await client.file(f"{path}/{kind}?{query}"))[1]
    except (Answered, NotServing, httpx.HTTPError) as error:
        if isinstance(error, Answered) and error.status == 404:
            return None
        raise InvalidArgument(f"{code} is in no folder of acts, and the installation cannot draw it: {error}") from None
