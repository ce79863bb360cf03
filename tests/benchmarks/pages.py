"""Benchmark: the time of an official's portal pages, compared with the API calls that they make."""

import time
from typing import Any

import httpx

from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD
from services.portal import main as portal
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, record_values
from tests.benchmarks.postgres import temporary_folder
from tests.browser.sample_pages import SamplePage, prepare_sample_pages
from tests.journeys.conftest import run_installation

PAGE_TITLES = {
    "work": "the work queue",
    "case": "a case",
    "command": "a command's form",
    "sitting": "a sitting",
    "sitting-vote": "a vote",
}
IIN_BY_HANDLE = {person.handle: person.number for person in DEMO_OFFICIALS}


class TimedClient(httpx.AsyncClient):
    """The portal's API client, with timing. `busy` sums the seconds during which at least one request was pending."""

    busy = 0.0
    _awaited = 0
    _since = 0.0

    async def request(self, *arguments: Any, **options: Any) -> httpx.Response:
        self._since = self._since if self._awaited else time.perf_counter()
        self._awaited += 1
        try:
            return await super().request(*arguments, **options)
        finally:
            self._awaited -= 1
            self.busy += 0 if self._awaited else time.perf_counter() - self._since


async def measure(scale: RunOptions) -> Report:
    lines = {name: Metric(title, "ms", Goal(2, 1.3, lower_is_better=True)) for name, title in PAGE_TITLES.items()}
    slowest = Metric("the slowest page", "ms", Goal(300, 150, lower_is_better=True))
    with temporary_folder() as folder:
        async with (
            run_installation("embedded", None, folder) as town,
            TimedClient(base_url=town.url, timeout=60) as interface,
        ):
            page_locations = await prepare_sample_pages(town, {})
            transport = httpx.ASGITransport(portal.create_portal_app(interface, b"a secret of the benchmarks"))
            for number in range(-1, scale.rounds):
                timings = {
                    name: await measure_page(page_locations[name], transport, interface, scale) for name in PAGE_TITLES
                }
                if number < 0:
                    continue  # The first round only warms up caches.
                for name, (api_ms, total_ms) in timings.items():
                    record_values([lines[name]], {lines[name].name: api_ms}, is_baseline=True)
                    record_values([lines[name]], {lines[name].name: total_ms}, is_baseline=False)
                slowest.product_values.append(max(total_ms for _, total_ms in timings.values()))
    return Report(
        "Portal pages for an official",
        "The time that the portal spends waiting for the API during the same requests.",
        "A logged-in user requests the page. The time includes the API calls, building the form fields and "
        "rendering the template.",
        [*lines.values(), slowest],
        ["The portal and the APIs run in one process, as with `make run`."],
    )


async def measure_page(
    place: SamplePage, transport: httpx.ASGITransport, interface: TimedClient, scale: RunOptions
) -> tuple[float, float]:
    """Return the average milliseconds of one page visit: the time spent in API calls, and the total."""
    visit_count = scale.pick_int(20, 3)
    async with httpx.AsyncClient(base_url="http://pages", transport=transport, timeout=60) as browser:
        login = await browser.post("/login", data={"number": IIN_BY_HANDLE[place.visitor], "password": DEMO_PASSWORD})
        assert login.status_code == 303, login.text
        started_at, busy = time.perf_counter(), interface.busy
        for _ in range(visit_count):
            (await browser.get(place.address)).raise_for_status()
        return (interface.busy - busy) * 1000 / visit_count, (time.perf_counter() - started_at) * 1000 / visit_count
