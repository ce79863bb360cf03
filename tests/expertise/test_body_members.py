"""The members of the deciding body, as the expertise service learns them from integration events."""

import json
from types import SimpleNamespace
from typing import Any

import pytest

from services.expertise.projections import build_invited_members_read_model_row
from shared.contracts.schema import EXAMPLES

SITTING = "5f0c7c1e-2d4a-4b57-9a60-0000000000e1"
LETTER_EVENTS = ("ConvocationDelivered", "ConvocationNotDelivered")


def build_event_row(event_name: str, version: int, **overrides: object) -> Any:
    data = json.loads((EXAMPLES / f"{event_name}.v1.json").read_text()) | overrides
    return SimpleNamespace(type=event_name, version=version, data=json.dumps(data))


@pytest.mark.parametrize("letter", LETTER_EVENTS)
def test_letter_events_do_not_change_a_sittings_members(letter: str) -> None:
    """Each service numbers its own events, so the letters' versions can be higher than the sitting's."""
    scheduled = [
        build_event_row("SittingScheduled", 1, place="first"),
        build_event_row("SittingScheduled", 2, members=[SITTING]),
    ]
    [seats] = build_invited_members_read_model_row(
        SITTING, [*scheduled, *(build_event_row(letter, n) for n in (1, 2, 3))], None
    )
    assert [str(member) for member in seats["members"]] == [SITTING]
