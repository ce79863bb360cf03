"""The checklist: the yes-or-no questions that an official answers when checking an application."""

from functools import cache
from pathlib import Path
from typing import Any

from shared.procedure.act import RegulationEdition
from shared.procedure.format import ChecklistQuestion
from shared.texts.bundled_yaml import load_bundled_yaml

BUNDLED_CHECKLISTS_FILE = Path(__file__).parents[1] / "regulations/checklists.yaml"


def list_checklist_questions(edition: RegulationEdition) -> tuple[ChecklistQuestion, ...]:
    """Return the yes-or-no questions that an official answers when checking an application under this procedure.

    If its file has no key `checklist`, return the built-in one for this procedure, if any.
    """
    if "checklist" in edition.procedure.model_fields_set:
        return edition.procedure.checklist
    return tuple(map(ChecklistQuestion.model_validate, load_bundled_checklists().get(edition.code, ())))


@cache
def load_bundled_checklists() -> dict[str, list[dict[str, Any]]]:
    """Return the built-in checklists as raw YAML data, by `act/procedure`.

    They are in a separate file because a released edition of an act must not change.
    """
    return dict(load_bundled_yaml(BUNDLED_CHECKLISTS_FILE))
