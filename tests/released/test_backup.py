"""A demonstration as the released program kept it: taken up by today's, whole, and answering everybody what it answered."""

import gzip
import hashlib
import json
import re
import tarfile
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import httpx
import pytest
import pytest_asyncio

from reglament.client.client import Client
from reglament.client.verify import Verification
from reglament.demo import signing
from reglament.storage.home import Home
from reglament.storage.restore import restore_all
from tests.faults.process import System
from tests.released.answers import LOOKED_AT, differences, uncorrected
from tests.released.releases import RELEASES, optional_list
from tests.support.variations import variations
from tests.support.waiting import eventually

pytestmark = pytest.mark.server

PASSWORD = "demonstration-only"
UPLOADED_FILE = re.compile(r"/documents/[0-9a-f]{64}$|/scan$|/archive$")
"""Paths of uploaded files. Releases after d7efafa recorded their SHA-256 digests."""


class Restored:
    """The running installation, and whoever asks it."""

    def __init__(self, http: httpx.AsyncClient, operator: Client, release: Path) -> None:
        self.http, self.people = http, {"operator": operator}
        self.release = release
        self.numbers = json.loads((release / "people.json").read_text())

    async def person(self, who: str) -> Client:
        if who not in self.people and who.startswith("holder"):
            self.people[who] = await signing.log_in(self.http, self.numbers[who])
        if who not in self.people:
            self.people[who] = await self.people["operator"].log_in(self.numbers[who], PASSWORD)
        return self.people[who]

    async def answer(self, who: str | None, path: str, language: str, recorded: Any) -> list[Any]:
        """Status, type and content, once the answer is no older than what is known."""
        headers = {"Accept-Language": language}
        if who is not None:
            headers["Authorization"] = f"Bearer {(await self.person(who)).token}"
        found: list[httpx.Response] = []

        async def is_up_to_date() -> bool:
            found.append(await self.http.get(path, headers=headers))
            return not {"Retry-After", "Reglament-Behind"} & {name.title() for name in found[-1].headers}

        await eventually(is_up_to_date)
        kind = found[-1].headers["Content-Type"].partition(";")[0]
        if recorded and found[-1].is_success and UPLOADED_FILE.search(path):
            return [found[-1].status_code, kind, hashlib.sha256(found[-1].content).hexdigest()]
        if kind.startswith(LOOKED_AT):
            return [found[-1].status_code, kind, recorded]  # rendered files only need to arrive with the same type
        content = found[-1].json() if "json" in kind else found[-1].text
        return [found[-1].status_code, kind, content]


@pytest_asyncio.fixture(
    scope="module",
    loop_scope="session",
    params=variations(RELEASES, always=RELEASES[-1:]),
    ids=lambda release: release.name,
)
async def restored(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Restored]:
    release = request.param
    folder = tmp_path_factory.mktemp("released")
    with tarfile.open(release / "backup.tar") as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)  # added in 3.11.4, expected from 3.12
        packed.extractall(folder / "backup")
    await restore_all(folder / "home", folder / "backup")
    with System(folder / "home") as system:
        await system.ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=30) as http:
            operator = Client(http, Home.open(system.home).operator_token())
            # The legal clock is stopped in the backup, so no deadline passes during startup.
            await operator.put("/api/demonstration/v1/clock", {"now": (release / "clock").read_text().strip()})
            yield Restored(http, operator, release)


async def test_it_is_whole(restored: Restored) -> None:
    assert (await Verification(restored.people["operator"], lambda _: None, patience=20).run())["differences"] == []


async def test_everybody_reads_what_they_read(restored: Restored) -> None:
    found = []
    translated = set(optional_list(restored.release / "translated.json"))
    for line in gzip.decompress((restored.release / "answers.jsonl.gz").read_bytes()).splitlines():
        who, path, language, *was = json.loads(line)
        now = await restored.answer(who, path, language, recorded=was[2])
        found += uncorrected(restored.release, path, list(differences(was, now, translated=translated)))
    assert not found, "\n".join(found)


async def test_a_case_in_the_middle_goes_on(restored: Restored) -> None:
    for step in json.loads((restored.release / "next.json").read_text()):
        if "at" in step:
            await restored.people["operator"].put("/api/demonstration/v1/clock", {"now": step["at"]})
        caller, body = await restored.person(step["who"]), step["said"]
        if step.get("signed"):
            body = await signing.signed(caller, restored.numbers[step["who"]], step["path"], body)
        assert await caller.command(step["path"], body), step["path"]
