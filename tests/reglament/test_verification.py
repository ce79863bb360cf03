"""Test for how `reglament verify` waits for events in transit."""

from typing import Any

import pytest

from reglament.client import verify
from reglament.client.client import Client
from reglament.client.verify import Verification

CLEAN_CHECK_PAGE: dict[str, Any] = {"differences": [], "next": None}
LOST_EVENT = ["intake:a", 1, "id-a", "aa"]
DELAYED_EVENT = ["intake:b", 1, "id-b", "bb"]


class FakeServices(Client):
    """Fake API in which intake has two events in separate ranges.

    Commission never gets the first and gets the second late.
    """

    def __init__(self) -> None:
        self.polls = 0

    async def get(self, path: str, **params: Any) -> Any:
        if not path.endswith("/facts"):
            return CLEAN_CHECK_PAGE
        service, first = path.split("/")[2], "after" not in params
        events = self._list_events(service, first) if params["of"] == "intake" else []
        until = "middle" if first and params["of"] == "intake" else None
        return {"count": len(events), "digest": str(events), "until": until, "facts": events}

    def _list_events(self, service: str, first: bool) -> list[list[Any]]:
        if service != "commission":
            return [LOST_EVENT if first else DELAYED_EVENT]
        self.polls += not first
        # Absent for the digest comparison and the first listing.
        return [DELAYED_EVENT] if not first and self.polls > 2 else []


class TestEventsInTransit:
    async def test_verify_reports_a_lost_event_but_not_a_delayed_one(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(verify, "AGAIN", 0.01)
        report = await Verification(FakeServices(), lambda _: None, patience=0.05).run()
        expected = {
            "service": "commission",
            "check": "copy",
            "subject": "intake:a@1",
            "what": "the event has not arrived",
        }
        assert report["differences"] == [expected]
