"""Load example cases. Their results were calculated by hand, and they are stored next to each
procedure's data.

Why: docs/decisions/0008-use-example-cases-for-demo-and-tests.md
"""

from functools import partial
from pathlib import Path

from reglament.examples.checks import find_example_case_errors
from reglament.examples.format import ExampleCase
from shared.operator_files import build_regulation_file_fault
from shared.procedure.act import LegalActValidityPeriod, RegulationEdition
from shared.procedure.editions import (
    InvalidRegulation,
    PublishedEdition,
    RegulationFileFault,
    find_all_legal_act_folders,
    load_all_editions,
    read_legal_act_code,
    read_regulation_file,
    run_loaders_and_collect_errors,
)
from shared.procedure.format import Procedure


class UnknownExampleCase(Exception):
    """There is no such procedure, or it has no example case of that name."""


def find_example_case_files(code: str) -> dict[str, Path]:
    """Return the files of a procedure's example cases, by case name."""
    act, _, procedure = code.partition("/")
    return {
        p.stem: p
        for folder in find_all_legal_act_folders()
        if read_legal_act_code(folder) == act
        for p in list_example_case_files_in_folder(folder, procedure)
    }


def list_example_case_files_in_folder(folder: Path, procedure: str) -> list[Path]:
    """Return the example case files of one procedure from the folder of a legal act."""
    return sorted((folder / "cases" / procedure).glob("*.yaml"))


def load_example_case(code: str, name: str, channel: str = "paper") -> tuple[PublishedEdition, ExampleCase]:
    """Return the procedure with this code and its example case called `name`.

    The case is looked up in this order:

    1. The name with the filing channel as a prefix, such as `portal-granted`.
    2. The plain name.
    3. The first case whose outcome equals the name, such as `contract`, `extract` or `refused`.

    Raises UnknownExampleCase, which lists the available names, or InvalidRegulation.
    """
    published = load_all_editions()
    if code not in published:
        raise UnknownExampleCase(f"no procedure {code}; there are: {', '.join(sorted(published))}")
    cases, procedure = find_example_case_files(code), published[code].edition.procedure
    if named := cases.get(f"{channel}-{name}") or cases.get(name):
        return published[code], read_example_case(named, procedure)
    matching = [
        example_case
        for path in cases.values()
        if (example_case := read_example_case(path, procedure)).expect.outcome == name
    ]
    if not matching:
        raise UnknownExampleCase(f"{code} has no example case {name}; there are: {', '.join(cases) or 'none'}")
    return published[code], min(matching, key=lambda example_case: example_case.channel != channel)


def read_example_case(path: Path, procedure: Procedure, in_force: LegalActValidityPeriod | None = None) -> ExampleCase:
    """Read and validate an example case file.

    Raises InvalidRegulation if the file is invalid, does not fit the procedure, or has dates on which the legal act is
    not in force.
    """
    example_case = read_regulation_file(path, ExampleCase)
    text = path.read_text()
    if file_faults := [
        build_regulation_file_fault(path, text, fault.loc, fault.message)
        for fault in find_example_case_errors(example_case, procedure, in_force)
    ]:
        raise InvalidRegulation(file_faults)
    return example_case


def validate_example_cases(folder: Path, editions: list[RegulationEdition]) -> None:
    """Validate every example case in the folder of a legal act. Raises InvalidRegulation with all errors found."""
    procedure_codes = {e.procedure.code for e in editions}
    orphans = [case_folder for case_folder in sorted(folder.glob("cases/*")) if case_folder.name not in procedure_codes]
    message = f"the act has no procedure of this name; there are: {', '.join(sorted(procedure_codes))}"
    if orphans:
        raise InvalidRegulation([RegulationFileFault(case_folder, None, "", message) for case_folder in orphans])
    run_loaders_and_collect_errors(
        partial(read_example_case, path, e.procedure, e.act.in_force)
        for e in editions
        for path in list_example_case_files_in_folder(folder, e.procedure.code)
    )
