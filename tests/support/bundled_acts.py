"""Loads each bundled act once. `load_all_editions` would check all of them again for a tenth of a second per call."""

from functools import cache
from pathlib import Path

import pytest

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, PublishedEdition, load_editions_from_act_folder

_load_once = cache(load_editions_from_act_folder)


@pytest.fixture(autouse=True)
def cached_bundled_acts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Applies to the folder whose `conftest.py` imports it. Other acts are read each time, because tests edit them."""
    monkeypatch.setattr("shared.procedure.editions.load_editions_from_act_folder", _load_editions)


def _load_editions(folder: Path) -> list[PublishedEdition]:
    if folder.parent == BUILT_IN_LEGAL_ACTS_DIR:
        return list(_load_once(folder))
    return load_editions_from_act_folder(folder)
