"""`reglament act new`: a region's own act in a folder."""

from pathlib import Path
from typing import Any

from pydantic import ValidationError

from reglament.law.input import Unknown, valid
from reglament.law.procedures.find import edition
from services.intake.act.commands import TakeOver
from services.intake.act.taking_over import take_over
from shared.papers.templates import folder_of
from shared.procedure.errors_in_words import told
from shared.texts.yaml_places import Loc


def write(folder: Path, source: str, **given: Any) -> None:
    """`source`: the code of a procedure at hand; `given`: what the region answered. What can't be says so, and the command
    ends with 2."""
    valid(lambda: _write(folder, source, given), as_json=False)


def _write(folder: Path, source: str, given: dict[str, Any]) -> None:
    if folder.exists():
        raise Unknown(f"{folder} is there already; name a new one")
    act, _, procedure = edition(source).code.partition("/")
    home = folder_of(act)
    assert home
    try:
        own = TakeOver(code=folder.resolve().name, **given)
    except ValidationError as error:
        raise Unknown("\n".join(f"{_called(loc)}: {what}" for loc, what in told(error))) from None
    for other in own.also:
        edition(f"{act}/{other}")  # says which there are
    if own.units and not edition(source).act.units:
        raise Unknown(f"{source} knows no settlements; leave --unit out")
    try:
        take_over(home, procedure, own, folder)
    except OSError as error:
        raise Unknown(f"{folder} can't be written: {error.strerror}") from None


def _called(loc: Loc) -> str:
    return "the folder's name, which is the act's code" if tuple(loc) == ("code",) else ".".join(map(str, loc))
