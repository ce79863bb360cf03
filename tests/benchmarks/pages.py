"""An official's pages against the interface calls that they are made of."""

import time
from typing import Any

import httpx

from reglament.demo.people import OFFICIALS, PASSWORD
from services.portal import main as portal
from tests.benchmarks.frame import Goal, Line, Report, Scale, note
from tests.benchmarks.postgres import home
from tests.browser.scene import Place, places
from tests.journeys.conftest import installed

MEASURED = {
    "work": "the work queue",
    "case": "a case",
    "command": "a command's form",
    "sitting": "a sitting",
    "sitting-vote": "a vote",
}
NUMBERS = {person.handle: person.number for person in OFFICIALS}


class Watched(httpx.AsyncClient):
    """What pages ask the interfaces by. `busy`: seconds in which at least one answer was awaited."""

    busy, _awaited, _since = 0.0, 0, 0.0

    async def request(self, *asked: Any, **options: Any) -> httpx.Response:
        self._since = self._since if self._awaited else time.perf_counter()
        self._awaited += 1
        try:
            return await super().request(*asked, **options)
        finally:
            self._awaited -= 1
            self.busy += 0 if self._awaited else time.perf_counter() - self._since


async def measure(scale: Scale) -> Report:
    lines = {name: Line(title, "ms", Goal(2, 1.3, fewer=True)) for name, title in MEASURED.items()}
    slowest = Line("the slowest page", "ms", Goal(300, 150, fewer=True))
    with home() as folder:
        async with installed("embedded", None, folder) as town, Watched(base_url=town.url, timeout=60) as interface:
            there = await places(town, {})
            transport = httpx.ASGITransport(portal.app(interface, b"a secret of the benchmarks"))
            for number in range(-1, scale.rounds):
                took = {name: await visited(there[name], transport, interface, scale) for name in MEASURED}
                if number < 0:
                    continue  # what is made at the first visit alone
                for name, (under, whole) in took.items():
                    note([lines[name]], {lines[name].name: under}, on_floor=True)
                    note([lines[name]], {lines[name].name: whole}, on_floor=False)
                slowest.subject.append(max(whole for _, whole in took.values()))
    return Report(
        "Portal pages for an official",
        "The time that the portal spends waiting for the API during the same requests.",
        "A logged-in user requests the page. The time includes the API calls, building the form fields and "
        "rendering the template.",
        [*lines.values(), slowest],
        ["The portal and the APIs run in one process, as with `make run`."],
    )


async def visited(
    place: Place, transport: httpx.ASGITransport, interface: Watched, scale: Scale
) -> tuple[float, float]:
    """Milliseconds of one visit, on average: those under it, and all."""
    times = scale.count(20, 3)
    async with httpx.AsyncClient(base_url="http://pages", transport=transport, timeout=60) as browser:
        entered = await browser.post("/login", data={"number": NUMBERS[place.who], "password": PASSWORD})
        assert entered.status_code == 303, entered.text
        begun, busy = time.perf_counter(), interface.busy
        for _ in range(times):
            (await browser.get(place.address)).raise_for_status()
        return (interface.busy - busy) * 1000 / times, (time.perf_counter() - begun) * 1000 / times
