"""Loads each bundled act once. `load_all_editions` would check all of them again for a tenth of a second per call."""

import os
from functools import cache
from pathlib import Path

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, PublishedEdition, load_editions_from_act_folder

OPERATOR_FILE_VARIABLES = {"REGLAMENT_FIGURES", "REGLAMENT_CALENDAR"}

_load_once = cache(load_editions_from_act_folder)


def load_editions_with_cache(folder: Path) -> list[PublishedEdition]:
    """Replaces `load_editions_from_act_folder`. Other acts and an operator's files are read each time."""
    if folder.parent == BUILT_IN_LEGAL_ACTS_DIR and OPERATOR_FILE_VARIABLES.isdisjoint(os.environ):
        return list(_load_once(folder))
    return load_editions_from_act_folder(folder)
