"""Load worked cases: example cases whose results were worked out by hand, stored next to each procedure's data.

Why: docs/decisions/0008-use-worked-cases-for-demo-and-tests.md
"""

from functools import partial
from pathlib import Path

from reglament.demo.case_checks import find_faults
from reglament.demo.worked_case import WorkedCase
from shared.procedure.act import Edition, InForce
from shared.procedure.editions import (
    FileFault,
    InvalidRegulation,
    PublishedEdition,
    build_file_fault,
    find_all_act_folders,
    load_all_editions,
    load_collecting_errors,
    read_act_code,
    read_file,
)
from shared.procedure.format import Procedure


class UnknownCase(Exception):
    """There is no such procedure, or it has no worked case of that name."""


def find_case_files(code: str) -> dict[str, Path]:
    """Return the files of a procedure's worked cases, by case name."""
    act, _, procedure = code.partition("/")
    return {
        p.stem: p
        for folder in find_all_act_folders()
        if read_act_code(folder) == act
        for p in list_case_files_in(folder, procedure)
    }


def list_case_files_in(folder: Path, procedure: str) -> list[Path]:
    """Return the worked case files of one procedure in this act folder."""
    return sorted((folder / "cases" / procedure).glob("*.yaml"))


def load_worked_case(code: str, name: str, channel: str = "paper") -> tuple[PublishedEdition, WorkedCase]:
    """Return a procedure and one of its worked cases.

    Look for the name with the channel as a prefix (portal-granted), then for the plain name, then for the first case
    with that outcome (contract, extract, refused). Raises UnknownCase, which lists the choices, or InvalidRegulation.
    """
    published = load_all_editions()
    if code not in published:
        raise UnknownCase(f"no procedure {code}; there are: {', '.join(sorted(published))}")
    cases, procedure = find_case_files(code), published[code].edition.procedure
    if named := cases.get(f"{channel}-{name}") or cases.get(name):
        return published[code], read_worked_case(named, procedure)
    matching = [
        worked_case
        for path in cases.values()
        if (worked_case := read_worked_case(path, procedure)).expect.outcome == name
    ]
    if not matching:
        raise UnknownCase(f"{code} has no worked case {name}; there are: {', '.join(cases) or 'none'}")
    return published[code], min(matching, key=lambda worked_case: worked_case.channel != channel)


def read_worked_case(path: Path, procedure: Procedure, in_force: InForce | None = None) -> WorkedCase:
    """Read and validate a worked case file.

    Raises InvalidRegulation if the file is invalid, does not fit the procedure, or is dated when the act is not in
    force.
    """
    worked_case = read_file(path, WorkedCase)
    text = path.read_text()
    if file_faults := [
        build_file_fault(path, text, fault.loc, fault.message)
        for fault in find_faults(worked_case, procedure, in_force)
    ]:
        raise InvalidRegulation(file_faults)
    return worked_case


def validate_worked_cases(folder: Path, editions: list[Edition]) -> None:
    """Validate every worked case in this act folder. Raises InvalidRegulation with all faults found."""
    procedure_codes = {e.procedure.code for e in editions}
    orphans = [case_folder for case_folder in sorted(folder.glob("cases/*")) if case_folder.name not in procedure_codes]
    message = f"the act has no procedure of this name; there are: {', '.join(sorted(procedure_codes))}"
    if orphans:
        raise InvalidRegulation([FileFault(case_folder, None, "", message) for case_folder in orphans])
    load_collecting_errors(
        partial(read_worked_case, path, e.procedure, e.act.in_force)
        for e in editions
        for path in list_case_files_in(folder, e.procedure.code)
    )
