"""`reglament verify`: check over REST that each event store is intact and that all copies of events agree."""

import asyncio
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count, product
from time import monotonic
from typing import Any

from reglament.client.client import Client
from shared.contracts.topics import READERS, SERVICES
from shared.progress import track_progress

CHECKS = ("streams", "effects", "reactions", "views", "papers")
AGAIN = 0.5
"""Seconds between two comparisons while waiting for events in transit."""

Difference = dict[str, str]
Section = dict[str, Any]
Place = tuple[str, int]
"""Position of an event: its stream and version."""
Part = tuple[str, str, str | None, str | None]
"""A range of events to compare: source service, subscribing service, start cursor and end cursor."""
Wrong = dict[Place, tuple[str, str]]
"""The differences found between copies of events.

Maps an event's (stream, version) to (service at fault, description).
"""


@dataclass
class Verification:
    """One run of `reglament verify`, which checks that the stored data of all services is consistent.

    - `seen`: called with each difference as soon as it is found.
    - `patience`: how many seconds to wait, after the first full comparison, for events that are still being delivered.
    - `facts`: the number of compared events, by the service that published them.
    """

    client: Client
    seen: Callable[[Difference], None]
    patience: float
    facts: Counter[str] = field(default_factory=Counter)
    differences: list[Difference] = field(default_factory=list)
    unsettled: dict[Part, Wrong] = field(default_factory=dict)

    async def run(self) -> dict[str, Any]:
        """Run all checks and return the report. Raises Answered or an httpx error if a service cannot be queried."""
        checks, copies = list(product(SERVICES, CHECKS)), [(s, r) for s in SERVICES for r in READERS[s]]
        with track_progress("Checking", len(checks) + len(copies), "checks") as progress:
            for service, check in checks:
                progress.title = f"Checking {service}: {check}"
                next_page_numbers = count(2)
                async for page in self.client.pages(f"/api/{service}/v1/checks/{check}"):
                    progress.title = f"Checking {service}: {check}, page {next(next_page_numbers):,}"
                    for wrong in page["differences"]:
                        self._report_difference(service, **wrong)
                progress.done += 1
            for source, reader in copies:
                progress.title = f"Comparing {reader} with {source}"
                await self._compare_event_copies(source, reader)
                progress.done += 1
        with track_progress("Waiting for events in transit"):
            await self._wait_for_events_in_transit()
        for part in self.unsettled.values():
            for place, (service, what) in part.items():
                self._report_difference(service, "copy", "{}@{}".format(*place), what)
        return {"clean": not self.differences, "differences": self.differences, "facts": dict(self.facts)}

    def _report_difference(self, service: str, check: str, subject: str, what: str) -> None:
        self.differences.append({"service": service, "check": check, "subject": subject, "what": what})
        self.seen(self.differences[-1])

    async def _compare_event_copies(self, source: str, reader: str) -> None:
        """Compare a subscribing service's copies of events with the originals, one range of events at a time.

        A range is skipped if its hash is the same in both services.
        """
        after = None
        while True:
            original = await self._fetch_event_range(source, source, reader, after)
            copy = await self._fetch_event_range(reader, source, reader, after, original["until"])
            if original["until"] is None and copy["until"]:  # The subscriber has more events than the source.
                original = await self._fetch_event_range(source, source, reader, after, copy["until"])
            if original["digest"] != copy["digest"]:
                part = source, reader, after, copy["until"]
                self.unsettled[part] = await self._find_differing_events(*part)
            self.facts[source] += original["count"] if reader == READERS[source][0] else 0
            if (after := copy["until"]) is None:
                return

    async def _wait_for_events_in_transit(self) -> None:
        """Compare the differing event ranges again until the timeout, because events may still be in transit.

        Keep only the differences that remain.
        """
        end = monotonic() + self.patience
        while any(self.unsettled.values()) and monotonic() < end:
            await asyncio.sleep(AGAIN)
            for part in [part for part, wrong in self.unsettled.items() if wrong]:
                now = await self._find_differing_events(*part)
                self.unsettled[part] = {place: now[place] for place in self.unsettled[part] if place in now}

    async def _find_differing_events(self, source: str, reader: str, after: str | None, until: str | None) -> Wrong:
        """Return the events in one range that differ between the publishing service and a subscribing service.

        The subscriber is queried first. In the opposite order, an event written between the two queries could appear
        only at the subscriber. The publisher would then seem to have lost that event.
        """
        copy = _index_events_by_position(
            await self._fetch_event_range(reader, source, reader, after, until, listed=True)
        )
        original = _index_events_by_position(
            await self._fetch_event_range(source, source, reader, after, until, listed=True)
        )
        not_received = dict.fromkeys(original.keys() - copy.keys(), (reader, "the event has not arrived"))
        lost_at_source = dict.fromkeys(
            copy.keys() - original.keys(), (source, f"the event is missing here, but {reader} has it")
        )
        altered = {
            p: (reader, f"the copy differs from the original in {source}")
            for p in original.keys() & copy.keys()
            if original[p] != copy[p]
        }
        return dict(sorted((not_received | lost_at_source | altered).items()))

    async def _fetch_event_range(
        self, service: str, source: str, reader: str, after: str | None, until: str | None = None, listed: bool = False
    ) -> Section:
        params = {"of": source, "reader": reader, "after": after, "until": until, "listed": listed or None}
        path = f"/api/{service}/v1/checks/facts"
        section: Section = await self.client.get(path, **{k: v for k, v in params.items() if v is not None})
        return section


def _index_events_by_position(section: Section) -> dict[Place, tuple[str, str]]:
    return {(stream, version): (id, digest) for stream, version, id, digest in section["facts"]}
