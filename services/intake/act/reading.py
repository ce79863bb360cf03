"""An act as it came, read in a process of its own: its data and templates may do without end what they never should.

What can't run is all that is wrong with it; what lint says beside that is still to be decided, and hinders nothing.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from services.intake.act.archive import ACT, unpack
from services.intake.act.refusals import ActTakesTooMuch, WrongAct
from services.intake.act.remark import Remark
from services.intake.lint.notes import notes
from services.intake.lint.report import texts
from shared.kernel.apart import Most, Tell, TookTooMuch, apart
from shared.papers.published import BY_PARTY
from shared.papers.requisites import OWN, read_own
from shared.papers.templates import PAPERS
from shared.procedure import wording
from shared.procedure.editions import (
    FileFault,
    InvalidRegulation,
    Published,
    must_be_distinct,
    procedure_files,
    publish,
    read,
    wording_in,
)
from shared.texts import yaml_places
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import say, told_in

MOST = Most(1 << 30, 10)
"""The largest act at hand takes a second, with templates of its own two."""


class PlacedEdition(NamedTuple):
    """A procedure as it will run; `file`, `line`: where it says how its provider's numbers begin."""

    published: Published
    file: str
    line: int


@dataclass
class ReadAct:
    """`line`, `offices_line`: where act.yaml says its code, and its offices; `templates`: by their place; `requisites`: by
    provider, as JSON; `undecided`: what lint says."""

    line: int = 1
    offices_line: int = 1
    editions: list[PlacedEdition] = field(default_factory=list)
    templates: dict[str, str] = field(default_factory=dict)
    requisites: dict[str, str] = field(default_factory=dict)
    undecided: list[Remark] = field(default_factory=list)

    @property
    def code(self) -> str:
        return self.editions[0].published.edition.act.code


async def read_act(archive: bytes) -> ReadAct:
    """Raises WrongAct with all that is wrong in its files, ActTakesTooMuch, and what is wrong with the archive."""
    found, wrong = ReadAct(), list[Remark]()

    async def hear(said: list[Any]) -> None:
        match said:
            case ["wrong", remark]:
                wrong.append(Remark(**remark))
            case ["undecided", remark]:
                found.undecided.append(Remark(**remark))
            case ["edition", text, file, line]:
                found.editions.append(PlacedEdition(read(text), file, line))
            case ["act", line, offices_line, templates, requisites]:
                found.line, found.offices_line = line, offices_line
                found.templates, found.requisites = templates, requisites

    with TemporaryDirectory(prefix="reglament-act-") as folder:
        packed, act = Path(folder) / "act.zip", Path(folder) / "act"
        packed.write_bytes(archive)
        unpack(packed, act)
        try:
            await apart(partial(_read, act), hear, MOST)
        except TookTooMuch:
            raise ActTakesTooMuch from None
    if wrong:
        refused = WrongAct(problems=len(wrong))
        refused.also = [remark.refused for remark in wrong]
        raise refused
    return found


# -- in that process


def _read(act: Path, tell: Tell) -> None:
    def told(fault: FileFault) -> dict[str, object]:
        within = f"{fault.where}: " if fault.where else ""
        says = {language: within + told_in(language, fault.what) for language in LANGUAGES}
        file = ACT if fault.path == act else str(fault.path.relative_to(act))
        return {"file": file, "line": fault.line, "says": says}

    try:
        found = texts(act)
        if not found:
            what = say("there is no procedure beside act.yaml; add its file")
            raise InvalidRegulation([FileFault(act / ACT, None, "", what)])
        must_be_distinct((act, text.edition) for text in found)
        if unread := list(_unread(act, {text.procedure.code for text in found})):
            raise InvalidRegulation(unread)
    except InvalidRegulation as bad:
        for fault in bad.errors:
            tell("wrong", told(fault))
        return
    for note in notes(act, found):
        tell("undecided", told(note))
    said = wording_in(act)
    for path, text in zip(procedure_files(act), found, strict=True):
        own = wording.of_procedure(said, text.procedure)
        edition = text.edition.model_copy(update={"words": own}) if own.model_fields_set else text.edition
        tell("edition", publish(edition).text, path.name, _line(path, "provider", "number_prefix"))
    templates = {str(path.relative_to(act)): path.read_text(encoding="utf-8") for path in (act / PAPERS).rglob("*.typ")}
    said_of = read_own(act).providers.items()
    requisites = {code: BY_PARTY.dump_json(parties, exclude_none=True).decode() for code, parties in said_of}
    tell("act", _line(act / ACT, "code"), _line(act / ACT, "offices") or 1, templates, requisites)


def _line(path: Path, *loc: str) -> int | None:
    return yaml_places.line_of(path.read_text(encoding="utf-8-sig"), loc)


def _unread(act: Path, procedures: set[str]) -> Iterator[FileFault]:
    """Files in a place where nobody looks for them: whoever wrote one would take it for published."""
    for path in sorted(path for path in act.rglob("*") if path.is_file()):
        place = path.relative_to(act)
        is_template = path.suffix == ".typ" and place.parent in (PAPERS, *(PAPERS / code for code in procedures))
        is_read = (place.parent == Path() and path.suffix == ".yaml") or str(place) in (
            ACT,
            wording.FILE,
            OWN,
        )
        if place.parent == Path() and path.suffix not in (".yaml", ".typ"):
            yield FileFault(path, None, "", say("the file name must end in .yaml; rename it"))
        elif not (is_template or is_read or place.parts[0] == "cases"):
            what = (
                "files here are not read; wording belongs in {words}, requisites in {requisites}, templates in papers/"
            )
            yield FileFault(path, None, "", say(what, words=wording.FILE, requisites=OWN))
