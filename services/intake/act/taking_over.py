"""A region's own act, written from one that there is. Who provides the service, its numbers, dates, zone and places are its own;
all else is kept, and marked wherever it has to be compared with the region's text."""

# ruff: noqa: ARG002 (PyYAML asks its dumper more than this one looks at)

import json
import re
import shutil
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import yaml

from services.intake.act.archive import ACT
from services.intake.act.commands import TakeOver
from services.intake.act.units import units_in
from services.intake.lint.notes import TAKEN_OVER
from shared.calendar.calendar import calendar
from shared.papers.templates import PAPERS
from shared.procedure import wording
from shared.procedure.editions import procedure_files, read_file, wording_in
from shared.procedure.figures import figures
from shared.procedure.format import Procedure
from shared.refusal import NotFound
from shared.texts import yaml_places
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import say, told_in

WIDTH, SHORT = 130, 115
"""Characters of a line, and of what is written on one, in braces."""
OF_THE_ACT = ("code", "number", "adopted", "registered", "in_force", "zone", "calendar", "unnamed_part")
OF_THE_PROCEDURE = ("code", "provider", "demonstration")
"""What needn't be compared: it was asked, or is the house's."""
REGISTERED_AT = "register."
KEY, ACTION = re.compile(r"(\w+):"), "  - code: "


class _Dumper(yaml.SafeDumper):
    """As people write these files: on one line what is short, lists indented, nothing by reference."""

    def represent_mapping(self, tag: str, mapping: Any, flow_style: bool | None = None) -> yaml.MappingNode:
        return super().represent_mapping(tag, mapping, _is_short(mapping))

    def represent_sequence(self, tag: str, sequence: Any, flow_style: bool | None = None) -> yaml.SequenceNode:
        return super().represent_sequence(tag, sequence, _is_short(sequence))

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True


def _is_short(value: Any) -> bool:
    return len(json.dumps(value, ensure_ascii=False, default=str)) < SHORT


def take_over(source: Path, procedure: str, own: TakeOver, into: Path) -> None:
    """`source`: the folder of the act that has this procedure. Raises NotFound, InvalidRegulation."""
    known = {read.code: (path, read) for path in procedure_files(source) for read in [read_file(path, Procedure)]}
    codes = list(dict.fromkeys([procedure, *own.also]))
    if not known.keys() >= set(codes):
        raise NotFound
    act, taken = _loaded(source / ACT), [known[code][1] for code in codes]
    offices = {c: _own(c, taken[0], own) for c, o in act.get("offices", {}).items() if not o.get("per_unit")}
    _write(into / ACT, _act(act, taken, own, offices), (*OF_THE_ACT, "units") if own.units else OF_THE_ACT)
    for code in codes:
        said = _at(offices, _loaded(known[code][0]))
        _write(into / f"{code}.yaml", _procedure(said, act["calendar"], own), OF_THE_PROCEDURE)
    words = wording.of_procedure(wording_in(source), *taken)
    if named := words.model_dump(mode="json", exclude_unset=True, exclude={"providers"}):
        _write(into / wording.FILE, named, ())
    for place in (PAPERS, *(PAPERS / code for code in codes)):
        for template in (source / place).glob("*.typ"):
            (into / place).mkdir(parents=True, exist_ok=True)
            shutil.copy(template, into / place)


def _own(code: str, taken: Procedure, own: TakeOver) -> str:
    """Roles are held by the codes of offices and settlements, so another provider's begin with its own: else two districts would
    have one akimat, which decides the cases of both."""
    before = taken.provider.code
    return code if before == own.provider else f"{own.provider}-{code.removeprefix(f'{before}-')}"


def _loaded(path: Path) -> Any:
    return yaml_places.load(path.read_text("utf-8-sig"))


def _act(act: dict[str, Any], taken: Sequence[Procedure], own: TakeOver, offices: Mapping[str, str]) -> dict[str, Any]:
    """`offices`: the new codes of the single ones."""
    title = say("Act no. {number}, {day}", number=own.number, day=own.adopted)
    places = {code: offices.get(code, code) for code in act.get("offices", {})} | {taken[0].provider.code: own.provider}
    units = {f"{own.provider}-{code}": names.model_dump() for code, names in units_in(own.units or "").items()}
    kept = {_own(code, taken[0], own): names for code, names in act.get("units", {}).items()}
    called = {code: {"title": names.model_dump()} for code, names in own.offices.items() if code in offices}
    asked = {
        "code": own.code,
        "title": {language: told_in(language, title) for language in LANGUAGES},
        "number": own.number,
        "adopted": own.adopted,
        "registered": {"day": own.registered, "number": own.registered_as},
        "in_force": {"since": own.since},
        "zone": own.zone,
        "sections": [s for s in act.get("sections", ()) if s["procedure"] in {procedure.code for procedure in taken}],
        "working_time": {places[code]: hours for code, hours in act.get("working_time", {}).items() if code in places},
        "offices": {places[code]: office | called.get(code, {}) for code, office in act.get("offices", {}).items()},
        "units": kept and (units or kept),
    }
    return {name: value for name, value in (act | asked).items() if name != "repealed_by" and value}


def _at(offices: Mapping[str, str], said: Any, key: str = "") -> Any:
    """A procedure's data with the new codes of offices: where one acts, and where a way depends on its having registered."""
    if isinstance(said, dict):
        return {name: _at(offices, value, name) for name, value in said.items()}
    if isinstance(said, list):
        return [_at(offices, value, key) for value in said]
    if isinstance(said, str) and said.startswith(REGISTERED_AT):
        return REGISTERED_AT + _at(offices, said.removeprefix(REGISTERED_AT), "office")
    return offices.get(said, said) if key in ("office", "actor") else said


def _procedure(procedure: dict[str, Any], days: str, own: TakeOver) -> dict[str, Any]:
    """Calls are announced by and by, and the region's own figures entered."""
    procedure["provider"] |= {"code": own.provider, "title": own.name.model_dump(), "number_prefix": own.prefix}
    if "calls" in procedure:
        procedure["calls"]["announced"] = []
    if limit := procedure.get("means", {}).get("at_most"):
        limit["of"] = figures()[limit["of"]].elsewhere or limit["of"]
    first = next(day for day in _days(own.since) if calendar(own.zone, days).is_working_day(day))
    return procedure | {"demonstration": {"starts_on": first}}


def _days(since: date) -> Iterator[date]:
    while True:
        yield since
        since += timedelta(days=1)


def _write(path: Path, data: Mapping[str, Any], own: Collection[str]) -> None:
    """`own`: what isn't marked. Of actions each is marked by itself."""
    path.parent.mkdir(parents=True, exist_ok=True)
    text = yaml.dump(dict(data), Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=WIDTH)
    part, lines = "", list[str]()
    for line in text.splitlines():
        begins = KEY.match(line)
        part = begins[1] if begins else part
        if begins and line.endswith(":") and lines:
            lines.append("")
        marked = (begins and part != "actions") or (part == "actions" and line.startswith(ACTION))
        lines.append(f"{line} {TAKEN_OVER}" if marked and part not in own else line)
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
