"""A pay run's shortcuts are taken, change no event, and are caught when they are wrong."""

import pytest

from tests.simulation.history import load_history, replay
from tests.simulation.office import Office
from tests.simulation.test_simulation import assert_invariants_held

pytestmark = pytest.mark.server

MONTHS = load_history("benefit-is-paid-month-after-month")


async def test_every_shortcut_is_taken(office: Office) -> None:
    history = await replay(office, MONTHS, "moves")
    assert_invariants_held(history)
    assert history.moves == MONTHS
    assert +office.system.shortcuts == {}
