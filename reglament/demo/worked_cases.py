"""Worked cases: what happens in a case and what must come of it, worked by hand from the text, beside the procedure's data.

Why: docs/decisions/0008-use-worked-cases-for-demo-and-tests.md
"""

from functools import partial
from pathlib import Path

from reglament.demo.case_checks import faults
from reglament.demo.worked_case import WorkedCase
from shared.procedure.act import Edition, InForce
from shared.procedure.editions import (
    FileFault,
    InvalidRegulation,
    Published,
    code_of,
    every,
    folders,
    load_all,
    read_file,
    wrong_at,
)
from shared.procedure.format import Procedure


class UnknownCase(Exception):
    """There is no such procedure, or it has no worked case of that name."""


def cases_of(code: str) -> dict[str, Path]:
    """The worked cases of a procedure, by name."""
    act, _, procedure = code.partition("/")
    return {p.stem: p for folder in folders() if code_of(folder) == act for p in files(folder, procedure)}


def files(folder: Path, procedure: str) -> list[Path]:
    """The worked cases of a procedure of the act in this folder."""
    return sorted((folder / "cases" / procedure).glob("*.yaml"))


def load(code: str, name: str, channel: str = "paper") -> tuple[Published, WorkedCase]:
    """A procedure with one of its worked cases: of that name, rather with the channel before it (portal-granted), or the first
    that ends with that result (contract, extract, refused). Raises UnknownCase, naming what there is, InvalidRegulation."""
    published = load_all()
    if code not in published:
        raise UnknownCase(f"no procedure {code}; there are: {', '.join(sorted(published))}")
    cases, procedure = cases_of(code), published[code].edition.procedure
    if named := cases.get(f"{channel}-{name}") or cases.get(name):
        return published[code], read(named, procedure)
    ending = [worked for path in cases.values() if (worked := read(path, procedure)).expect.outcome == name]
    if not ending:
        raise UnknownCase(f"{code} has no worked case {name}; there are: {', '.join(cases) or 'none'}")
    return published[code], min(ending, key=lambda worked: worked.channel != channel)


def read(path: Path, procedure: Procedure, in_force: InForce | None = None) -> WorkedCase:
    """The worked case in this file. Raises InvalidRegulation, also where the procedure has nothing of the kind, or the act isn't
    in force yet or any more."""
    worked = read_file(path, WorkedCase)
    text = path.read_text()
    if wrong := [wrong_at(path, text, fault.loc, fault.what) for fault in faults(worked, procedure, in_force)]:
        raise InvalidRegulation(wrong)
    return worked


def check(folder: Path, editions: list[Edition]) -> None:
    """Reads every worked case of the act in this folder. Raises InvalidRegulation with all that is wrong in them."""
    known = {e.procedure.code for e in editions}
    homeless = [below for below in sorted(folder.glob("cases/*")) if below.name not in known]
    what = f"the act has no procedure of this name; there are: {', '.join(sorted(known))}"
    if homeless:
        raise InvalidRegulation([FileFault(below, None, "", what) for below in homeless])
    every(
        partial(read, path, e.procedure, e.act.in_force) for e in editions for path in files(folder, e.procedure.code)
    )
