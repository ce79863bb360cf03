"""Find a procedure by its code or by the path of its file."""

from pathlib import Path

from reglament.law.input import InvalidArgument
from services.intake.regulations.lint.finding import ProcedureLintInput
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import (
    find_all_legal_act_folders,
    load_all_editions,
    load_editions_from_act_folder,
    load_procedure_file,
)


def find_procedure_and_others_in_same_act(name: str) -> ProcedureLintInput:
    """Return a procedure together with the other procedures of the same legal act, which the linter also needs.

    Raises InvalidArgument or InvalidRegulation.
    """
    wanted, path = find_procedure_edition(name), Path(name)
    acts = [path.parent] if path.suffix == ".yaml" else find_all_legal_act_folders()
    editions = (p.edition for act in acts for p in load_editions_from_act_folder(act))
    siblings = (e.procedure for e in editions if e.act.code == wanted.act.code and e.code != wanted.code)
    return ProcedureLintInput(wanted.act, wanted.procedure, tuple(siblings))


def find_procedure_edition(name: str) -> RegulationEdition:
    """Return the edition of the regulation that `name` refers to.

    `name` is a code of the form `act/procedure`, or the path of a procedure file that lies next to its act.yaml. Raises
    InvalidArgument or InvalidRegulation.
    """
    path = Path(name)
    if path.suffix == ".yaml":
        if not path.is_file():
            raise InvalidArgument(f"{name}: there is no such file, or its folder cannot be read")
        return load_procedure_file(path).edition
    published = load_all_editions()
    if name not in published:
        raise InvalidArgument(f"no procedure {name}; there are: {', '.join(sorted(published))}")
    return published[name].edition
