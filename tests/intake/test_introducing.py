"""An operator introduces a service of another region in their own, by a form."""

import io
from pathlib import Path
from typing import Any
from uuid import uuid4
from zipfile import ZipFile

from shared.identity.roles import Role
from tests.intake.archives import changed, packed
from tests.intake.counter import IDEAS, PREFIX, Counter, package
from tests.intake.test_publishing_acts import send

OWN = {
    "code": "abai-2019",
    "name": {"kk": "Абай басқармасы", "ru": "Управление Абая", "en": "Department of Abai"},
    "prefix": "ABA",
    "number": "12/3",
    "adopted": "2019-10-01",
    "registered": "2019-10-08",
    "registered_as": "7001",
    "since": "2019-11-01",
}


async def introduced(counter: Counter, key: str = "", **other: object) -> tuple[int, str]:
    """The status, and what was made or the code of the problem."""
    headers = {"Idempotency-Key": key or str(uuid4())}
    answer = await counter.post(f"/procedures/{IDEAS}/takeover", OWN | other, Role.OPERATOR, provider=None, **headers)
    return answer.status_code, answer.json().get("code") or answer.json()["id"]


class TestAServiceOfAnotherRegion:
    async def test_takes_applications_at_once(self, counter: Counter) -> None:
        assert await introduced(counter) == (200, "abai-2019")
        filed = package(procedure="abai-2019/new-business-ideas")
        taken = await counter.post("/applications", filed, provider="abai")
        assert taken.status_code == 201, taken.text
        shown = await counter.get(f"/applications/{taken.json()['id']}", provider="abai")
        assert shown.json()["number"] == "ABA/2019/000001"

    async def test_leaves_its_files_to_be_compared(self, counter: Counter) -> None:
        await introduced(counter)
        archive = await counter.get("/acts/abai-2019/archive", Role.OPERATOR, provider=None)
        files = ZipFile(io.BytesIO(archive.content))
        assert sorted(files.namelist()) == ["act.yaml", "new-business-ideas.yaml", "words/words.yaml"]
        assert "documents: # taken over" in files.read("new-business-ideas.yaml").decode()

    async def test_can_be_introduced_from_one_that_was_itself(self, counter: Counter) -> None:
        await introduced(counter)
        again = OWN | {"code": "ulytau-2019", "prefix": "ULT"}
        path = "/procedures/abai-2019/new-business-ideas/takeover"
        assert (await counter.post(path, again, Role.OPERATOR, provider=None)).status_code == 200

    async def test_is_introduced_once_however_often_it_is_sent(self, counter: Counter) -> None:
        assert await introduced(counter, "once") == await introduced(counter, "once") == (200, "abai-2019")
        assert await introduced(counter) == (422, "act-there")

    async def test_needs_numbers_of_its_own(self, counter: Counter) -> None:
        assert await introduced(counter, prefix="KRG") == (422, "letters-taken")
        assert (await counter.client.get(f"{PREFIX}/procedures/abai-2019/new-business-ideas")).status_code == 404

    async def test_does_not_become_another_providers_by_a_like_name(self, counter: Counter) -> None:
        await introduced(counter)
        assert await introduced(counter, code="abai-2020", prefix="SOC") == (422, "provider-there")

    async def test_is_offered_to_the_operator_alone(self, counter: Counter) -> None:
        offered = {
            role: await counter.get(f"/procedures/{IDEAS}/commands", role, provider=None)
            for role in (Role.OPERATOR, Role.HEAD)
        }
        names = {role: [command["name"] for command in answer.json()] for role, answer in offered.items()}
        assert names == {Role.OPERATOR: ["take-over-act"], Role.HEAD: []}


async def read(counter: Counter, path: str) -> Any:
    return (await counter.get(path, Role.OPERATOR, provider=None)).json()


async def assistance(counter: Counter) -> None:
    own = {"also": ["memorial-days"], "units": "Ақсуат / Аксуат\r\n\r\nҚызыл кесік", "offices": {"akimat": OWN["name"]}}
    done = await counter.post("/procedures/sozak-2015/hardship/takeover", OWN | own, Role.OPERATOR, provider=None)
    assert done.status_code == 200, done.text


class TestSocialAssistanceOfAnotherDistrict:
    async def test_has_settlements_and_an_akimat_of_its_own(self, counter: Counter) -> None:
        await assistance(counter)
        places = {post["provider"] for post in await read(counter, "/posts") if "akim" in post["provider"]}
        assert places == {"akim/abai-aqsuat", "akim/abai-qyzyl-kesik", "abai-akimat"}

    async def test_cannot_be_published_with_the_akims_of_another(self, counter: Counter, tmp_path: Path) -> None:
        await assistance(counter)
        back = await counter.get("/acts/abai-2019/archive", Role.OPERATOR, provider=None)
        ZipFile(io.BytesIO(back.content)).extractall(tmp_path)
        assert (await send(counter, packed(tmp_path))).status_code == 201
        changed(tmp_path / "act.yaml", "abai-aqsuat:", "taukent:")
        refused = (await send(counter, packed(tmp_path))).json()
        assert (refused["code"], "akim/taukent" in refused["title"]) == ("office-taken", True)

    async def test_lacks_the_regions_minimum_until_it_is_entered_and_that_can_be_put_right(
        self, counter: Counter
    ) -> None:
        async def figures() -> dict[str, tuple[str | None, str | None]]:
            [act] = [act for act in await read(counter, "/acts") if act["code"] == "abai-2019"]
            return {f["code"]: (f["tenge"], f["lacking_from"]) for f in act["figures"]}

        await assistance(counter)
        assert await figures() == {"mci": ("2525.00", None), "regional-minimum": (None, "2019-01-01")}
        for tenge in ("3000", "30000"):
            said = {"figure": "regional-minimum", "since": "2019-01-01", "tenge": tenge, "source": "Статистика"}
            await counter.post("/acts/abai-2019/figures", said, Role.OPERATOR, provider=None)
        assert (await figures())["regional-minimum"] == ("30000.00", None)


async def test_a_figure_needs_a_likely_year_and_a_source(counter: Counter) -> None:
    for since, source, told in (("0026-01-01", " ", "early"), ("2206-01-01", "x" * 301, "late")):
        said = {"figure": "mci", "since": since, "tenge": "4325", "source": source}
        answer = await counter.post("/acts/sozak-2015/figures", said, Role.OPERATOR, provider=None)
        day, text = answer.json()["errors"]
        assert (day["what"], text["pointer"]) == (f"The date is too {told}", "/source")
