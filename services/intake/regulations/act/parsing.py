"""Parse an uploaded act in a subprocess with memory and time limits, because its data and templates are untrusted.

Only errors that would stop the act from running are fatal. Other lint findings are reported as open questions and do
not block publishing.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from services.intake.regulations.act.archive import ACT_FILE_NAME, unpack_act_bytes
from services.intake.regulations.act.refusals import ActParsingExceededResourceLimits, InvalidLegalActFiles
from services.intake.regulations.act.remark import LegalActFileProblem
from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.notes import collect_lint_warnings, list_findings_about_steps
from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.documents.published import PARTY_DETAILS_TYPE_ADAPTER
from shared.documents.requisites import LEGAL_ACT_PARTY_DETAILS_FILE, read_party_details_from_act_folder
from shared.documents.templates import LEGAL_ACT_TEMPLATES_DIR
from shared.kernel.runtime.limited_subprocess import (
    ResourceLimitExceeded,
    ResourceLimits,
    SubprocessMessageSender,
    run_in_subprocess,
)
from shared.procedure import wording
from shared.procedure.editions import (
    InvalidRegulation,
    PublishedEdition,
    RegulationFileFault,
    check_codes_and_number_prefixes_unique,
    list_procedure_files,
    load_legal_act_display_names,
    parse_edition,
    to_published_edition,
)
from shared.texts import strict_yaml
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import message_in_language, translate_message

ACT_PARSING_RESOURCE_LIMITS = ResourceLimits(1 << 30, 10)
"""Memory and time limits for parsing. The largest known act takes one second, or two with its own templates."""


class EditionWithSourceLocation(NamedTuple):
    """An edition of a regulation that is ready to publish, with the file and line that define its application number
    prefix.
    """

    published: PublishedEdition
    file: str
    line: int


@dataclass
class ParsedLegalAct:
    """The result of parsing a legal act's ZIP archive.

    - `line`: the line of act.yaml that defines the act's code.
    - `offices_line`: the line of act.yaml that defines the offices.
    - `templates`: the document templates, keyed by relative path.
    - `requisites`: each service provider's official details (address, bank) as JSON.
    - `undecided`: the linter's warnings. `notes_on_steps` are those of them that concern no value.
    - `added_calls`: by procedure, the code of a call that its edition has and its file has not.
    """

    line: int = 1
    offices_line: int = 1
    editions: list[EditionWithSourceLocation] = field(default_factory=list)
    templates: dict[str, str] = field(default_factory=dict)
    requisites: dict[str, str] = field(default_factory=dict)
    undecided: list[LegalActFileProblem] = field(default_factory=list)
    added_calls: dict[str, str] = field(default_factory=dict)
    notes_on_steps: list[LegalActFileProblem] = field(default_factory=list)

    @property
    def code(self) -> str:
        return self.editions[0].published.edition.act.code

    def drop_notes_on_steps(self, kept: Sequence[LegalActFileProblem] = ()) -> None:
        """Use it when a form has written the files. Its user did not write the steps, and cannot change them there."""
        known = [note.says for note in kept]
        self.undecided = [note for note in self.undecided if note not in self.notes_on_steps or note.says in known]


async def parse_act_archive(archive: bytes) -> ParsedLegalAct:
    """Unpack and parse an act's archive.

    Raise InvalidLegalActFiles with all errors in its files, ActParsingExceededResourceLimits if a limit is exceeded, or
    a refusal about the archive itself.
    """
    parsed, errors = ParsedLegalAct(), list[LegalActFileProblem]()

    async def handle_subprocess_message(message: list[Any]) -> None:
        match message:
            case ["wrong", remark]:
                errors.append(LegalActFileProblem(**remark))
            case ["undecided", remark, is_about_steps]:
                parsed.undecided.append(LegalActFileProblem(**remark))
                if is_about_steps:
                    parsed.notes_on_steps.append(parsed.undecided[-1])
            case ["edition", text, file, line]:
                parsed.editions.append(EditionWithSourceLocation(parse_edition(text), file, line))
            case ["act", line, offices_line, templates, requisites]:
                parsed.line, parsed.offices_line = line, offices_line
                parsed.templates, parsed.requisites = templates, requisites

    with TemporaryDirectory(prefix="reglament-act-") as folder:
        act = unpack_act_bytes(archive, Path(folder))
        try:
            await run_in_subprocess(
                partial(_parse_legal_act_in_subprocess, act), handle_subprocess_message, ACT_PARSING_RESOURCE_LIMITS
            )
        except ResourceLimitExceeded:
            raise ActParsingExceededResourceLimits from None
    if errors:
        refused = InvalidLegalActFiles(problems=len(errors))
        refused.other_refusals = [remark.as_refusal for remark in errors]
        raise refused
    return parsed


# -- runs in the subprocess


def _parse_legal_act_in_subprocess(act: Path, send: SubprocessMessageSender) -> None:
    try:
        procedure_texts = _load_valid_procedures(act)
    except InvalidRegulation as error:
        for fault in error.errors:
            send("wrong", _file_error_to_dict(act, fault))
        return
    about_steps = list_findings_about_steps(procedure_texts)
    for note in collect_lint_warnings(act, procedure_texts):
        send("undecided", _file_error_to_dict(act, note), note.message in about_steps)
    act_wording = load_legal_act_display_names(act)
    for path, text in zip(list_procedure_files(act), procedure_texts, strict=True):
        procedure_wording = wording.select_used_display_names(act_wording, text.procedure)
        edition = (
            text.edition.model_copy(update={"words": procedure_wording})
            if procedure_wording.model_fields_set
            else text.edition
        )
        send(
            "edition",
            to_published_edition(edition).text,
            path.name,
            _find_yaml_line_number(path, "provider", "number_prefix"),
        )
    templates = {
        str(path.relative_to(act)): path.read_text(encoding="utf-8")
        for path in (act / LEGAL_ACT_TEMPLATES_DIR).rglob("*.typ")
    }
    requisites_by_provider = read_party_details_from_act_folder(act).providers.items()
    requisites = {
        code: PARTY_DETAILS_TYPE_ADAPTER.dump_json(parties, exclude_none=True).decode()
        for code, parties in requisites_by_provider
    }
    send(
        "act",
        _find_yaml_line_number(act / ACT_FILE_NAME, "code"),
        _find_yaml_line_number(act / ACT_FILE_NAME, "offices") or 1,
        templates,
        requisites,
    )


def _load_valid_procedures(act: Path) -> Sequence[ProcedureLintInput]:
    """Load the procedures in a legal act's folder. Raise InvalidRegulation if its files have a fatal error."""
    procedure_texts = load_procedures_for_lint(act)
    if not procedure_texts:
        message = translate_message("there is no procedure beside act.yaml; add its file")
        raise InvalidRegulation([RegulationFileFault(act / ACT_FILE_NAME, None, "", message)])
    check_codes_and_number_prefixes_unique((act, text.edition) for text in procedure_texts)
    if misplaced := list(_find_misplaced_files(act, {text.procedure.code for text in procedure_texts})):
        raise InvalidRegulation(misplaced)
    return procedure_texts


def _file_error_to_dict(act: Path, fault: RegulationFileFault) -> dict[str, object]:
    location_prefix = f"{fault.key_path}: " if fault.key_path else ""
    says = {language: location_prefix + message_in_language(language, fault.message) for language in LANGUAGES}
    file = ACT_FILE_NAME if fault.path == act else str(fault.path.relative_to(act))
    return {"file": file, "line": fault.line, "says": says}


def _find_yaml_line_number(path: Path, *loc: str) -> int | None:
    return strict_yaml.find_line_of_key_path(path.read_text(encoding="utf-8-sig"), loc)


def _find_misplaced_files(act: Path, procedures: set[str]) -> Iterator[RegulationFileFault]:
    """Yield an error for each file of a legal act that is in a place where the loader never reads it.

    Otherwise the file's author would wrongly assume that it was published.
    """
    for path in sorted(path for path in act.rglob("*") if path.is_file()):
        relative_path = path.relative_to(act)
        is_template = path.suffix == ".typ" and relative_path.parent in (
            LEGAL_ACT_TEMPLATES_DIR,
            *(LEGAL_ACT_TEMPLATES_DIR / code for code in procedures),
        )
        is_known_file = (relative_path.parent == Path() and path.suffix == ".yaml") or str(relative_path) in (
            ACT_FILE_NAME,
            wording.DISPLAY_NAMES_FILE,
            LEGAL_ACT_PARTY_DETAILS_FILE,
        )
        if relative_path.parent == Path() and path.suffix not in (".yaml", ".typ"):
            yield RegulationFileFault(path, None, "", translate_message("the file name must end in .yaml; rename it"))
        elif not (is_template or is_known_file or relative_path.parts[0] == "cases"):
            message = (
                "files here are not read; wording belongs in {words}, requisites in {requisites}, templates in papers/"
            )
            yield RegulationFileFault(
                path,
                None,
                "",
                translate_message(message, words=wording.DISPLAY_NAMES_FILE, requisites=LEGAL_ACT_PARTY_DETAILS_FILE),
            )
