"""`reglament act new`: create the data files for a region's legal act in a new folder, by copying an existing act."""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from reglament.law.input import InvalidArgument, load_input_or_exit
from reglament.law.procedures.find import find_procedure_edition
from services.intake.regulations.act.commands import CopyLegalActForRegion
from services.intake.regulations.act.regional_copy import write_regional_copy_of_act
from shared.documents.templates import find_legal_act_folder
from shared.paths import is_present
from shared.procedure.act import LegalAct
from shared.procedure.validation_messages import describe_regulation_error
from shared.texts.strict_yaml import YamlKeyPath
from shared.validation_messages import describe_validation_errors

COPIED_EXAMPLE_ACT_WARNING = (
    "{act} is invented, and your copy is no longer marked as an example. "
    "Compare every amount, time limit, ground and paragraph number with your own act."
)
COPIED_TEMPLATE_WARNING = (
    "{act} is a law in force. Your copy keeps its title, number and date instead of your answers, and marks nothing for "
    "review. Change them in act.yaml if you are writing another act."
)
SAMPLE_SETTLEMENTS_WARNING = "The copy has the template's sample settlements. Replace `units` in act.yaml."


def create_legal_act_from_existing(folder: Path, source: str, **answers: Any) -> None:
    """Create the data files of a new legal act by copying the procedure `source` and filling in the user's `answers`.

    Exit with code 2 on an error.
    """
    load_input_or_exit(lambda: _copy_legal_act(folder, source, answers), as_json=False)


def _copy_legal_act(folder: Path, source: str, answers: dict[str, Any]) -> None:
    if is_present(folder):
        raise InvalidArgument(f"{folder} already exists; choose a new folder")
    act, _, procedure = find_procedure_edition(source).code.partition("/")
    source_folder = find_legal_act_folder(act)
    assert source_folder
    try:
        takeover = CopyLegalActForRegion(code=folder.resolve().name, **answers)
    except ValidationError as error:
        raise InvalidArgument(
            "\n".join(
                f"{_describe_invalid_field(loc)}: {message}"
                for loc, message in describe_validation_errors(error, describe_regulation_error)
            )
        ) from None
    for other in takeover.also:
        find_procedure_edition(f"{act}/{other}")  # Raises an error that lists the existing procedures.
    if takeover.units and not find_procedure_edition(source).act.units:
        raise InvalidArgument(f"{source} has no settlements; omit --unit")
    try:
        write_regional_copy_of_act(source_folder, procedure, takeover, folder)
    except OSError as error:
        raise InvalidArgument(f"{folder} can't be written: {error.strerror}") from None
    for warning in _iter_warnings(find_procedure_edition(source).act, takeover):
        sys.stderr.write(f"{warning}\n")


def _iter_warnings(source: LegalAct, takeover: CopyLegalActForRegion) -> Iterator[str]:
    if source.example:
        yield COPIED_EXAMPLE_ACT_WARNING.format(act=source.code)
    if source.template:
        yield COPIED_TEMPLATE_WARNING.format(act=source.code)
    if source.template and source.units and not takeover.units:
        yield SAMPLE_SETTLEMENTS_WARNING


def _describe_invalid_field(loc: YamlKeyPath) -> str:
    return "the folder's name, which is the act's code" if tuple(loc) == ("code",) else ".".join(map(str, loc))
