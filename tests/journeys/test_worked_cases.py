"""The cases worked by hand beside each procedure's data, played through the interface, come out as worked."""

import re
from collections.abc import AsyncIterator, Callable
from functools import partial
from itertools import cycle, repeat
from pathlib import Path

import pytest
import pytest_asyncio

from reglament.client.papers import SERVICES
from reglament.demo.driver import Driver
from reglament.demo.people import OFFICIALS
from reglament.demo.played_case import differences, told
from reglament.demo.stage import Stage
from reglament.demo.worked_case import WorkedCase, instant
from reglament.demo.worked_cases import cases_of, load, read
from services.intake.lint.report import texts
from shared.procedure.editions import Published, load_all, publish
from tests.intake.archives import TOBYL, copied, packed
from tests.journeys.conftest import installed
from tests.journeys.offering import Watched
from tests.journeys.town import Town
from tests.papers.reading import words
from tests.support.variations import variations

pytestmark = pytest.mark.own_installation

EVERY = [(code, name) for code in sorted(load_all()) for name in sorted(cases_of(code))]
FROM_HOME = [(code, name) for code, name in EVERY if name.startswith("portal-")]
"""In one process test_by_certificate.py plays them."""
ONE_OF_EACH = [(code, name) for code, name in EVERY if name in ("granted", "refused")]
AT_THE_COUNTER = [case for case in EVERY if case not in FROM_HOME]
EMBEDDED_SAMPLE = {
    *((code, name) for code, name in EVERY if name == "granted"),
    *{name: (code, name) for code, name in AT_THE_COUNTER}.values(),
    ("karaganda-2019/new-business-ideas", "refused"),
}
"""`make test` plays the granted case of every procedure, and each other kind of case in one procedure."""
OVER_KAFKA = variations(
    EVERY,
    always=[
        ("karaganda-2019/infrastructure", "refused"),
        ("karaganda-2019/innovation-projects", "granted"),
        ("sozak-2015/hardship", "granted"),
    ],
)
PAPERS_SAMPLE = [
    ("karaganda-2019/infrastructure", "granted"),
    ("karaganda-2019/new-business-ideas", "granted"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("sozak-2015/hardship", "granted"),
    ("sozak-2015/memorial-days", "granted"),
]
"""Together these cases produce every kind of document."""


PEOPLE = ("applicant", *(person.handle for person in OFFICIALS))


WATCHED = [
    (code, name) for code, name in ONE_OF_EACH if code in ("karaganda-2019/new-business-ideas", "atyrau-2019/grants")
]


def watched(case: tuple[str, str], town: Town, wrong: list[str], exhaustive: bool) -> Callable[..., Driver]:
    """Whoever plays the case. In some, after each act, one person tries by turns what is offered; in all of them everybody
    does in `make test-all`."""
    if exhaustive:
        return partial(Watched, town=town, people=repeat(PEOPLE), wrong=wrong)
    return (
        partial(Watched, town=town, people=cycle((who,) for who in PEOPLE), wrong=wrong) if case in WATCHED else Driver
    )


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def town(mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Town]:
    """One in which nothing else has happened, as in the installation that a case is worked out for."""
    async with installed(mode, bootstrap, tmp_path_factory.mktemp("cases")) as town:
        yield town


async def comes_out_as_worked(town: Town, code: str, name: str, driven: Callable[..., Driver] = Driver) -> None:
    published, worked = load(code, name)
    first = worked.acts[0]
    stage = await town.stage_of(code, instant(first.receipt or first.at, published.edition.act.zone))
    await plays(published, worked, driven(stage, worked))


async def plays(published: Published, worked: WorkedCase, driver: Driver) -> None:
    result = told(await driver.play(), published, seconds=0)
    assert differences(result, published, worked) == []
    assert result["cabinet"]["status"] == worked.expect.outcome


@pytest.mark.parametrize("mode", ["embedded"], indirect=True, scope="session")
class TestEveryWorkedCase:
    @pytest.mark.parametrize(("code", "name"), variations(AT_THE_COUNTER, always=EMBEDDED_SAMPLE), ids=str)
    async def test_comes_out_as_worked_by_hand(self, town: Town, code: str, name: str, exhaustive: bool) -> None:
        """On the way whatever is offered is taken, and what isn't offered is refused or changes nothing."""
        wrong: list[str] = []
        await comes_out_as_worked(town, code, name, watched((code, name), town, wrong, exhaustive))
        assert wrong == []


GIVEN = {
    "atyrau-2019/grants": {"contract"},
    "atyrau-2019/infrastructure": {"extract"},
    "karaganda-2019/infrastructure": {"extract", "cover-letter"},
    "karaganda-2019/innovation-projects": {"contract", "notice"},
    "karaganda-2019/new-business-ideas": {"contract", "notice"},
    "shymkent-2019/infrastructure": {"extract"},
    "shymkent-2019/innovation-projects": {"contract", "notice"},
    "shymkent-2019/new-business-ideas": {"contract", "notice"},
    "sozak-2015/hardship": {"decision", "notice"},
    "sozak-2015/memorial-days": {"decision"},
}
"""The result on paper, as each text has it, and the notice where it asks for one."""
FOUND = {"report": "report", "compute-income": "income"}

TABLES = {"pay-list"}


@pytest.mark.parametrize("mode", ["embedded"], indirect=True, scope="session")
@pytest.mark.parametrize(("code", "name"), variations(ONE_OF_EACH, always=PAPERS_SAMPLE), ids=str)
async def test_every_paper_of_a_case_is_drawn_once_it_has_ended(town: Town, code: str, name: str) -> None:
    published, worked = load(code, name)
    first = worked.acts[0]
    stage = await town.stage_of(code, instant(first.receipt or first.at, published.edition.act.zone))
    application = (await Driver(stage, worked).play())["id"]
    found = dict[str, bytes]()
    for who in ("clerk", "secretary"):
        client = await stage.as_(who)
        for service in SERVICES:
            for paper in await client.get(f"/api/{service}/v1/applications/{application}/papers"):
                found[paper["kind"]] = (await client.file(paper["href"]))[1]
    tables = {kind: found.pop(kind) for kind in TABLES & found.keys()}
    assert tables.keys() == (TABLES if (code, name) == ("sozak-2015/memorial-days", "granted") else set())
    assert {words(paper)[:13] for paper in found.values()} == {"ҮЛГІ · ОБРАЗЕЦ"[:13]}
    for paper in found.values():
        [printed] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", words(paper)))
        places = [f"/api/{service}/v1/papers/codes/{printed}/file" for service in SERVICES]
        answers = [await town.http.get(place) for place in places]
        assert sorted(answer.status_code for answer in answers) == [200, 404, 404, 404]
    sat = {"protocol", "protocol-annex"} if any(act.do == "sit" for act in worked.acts) else set()
    looked_into = {FOUND[act.do] for act in worked.acts if act.do in FOUND}
    assert found.keys() == {
        "receipt",
        *sat,
        *looked_into,
        *(GIVEN[code] if name == "granted" else {"refusal", "notice"}),
    }


@pytest.mark.parametrize("mode", ["kafka"], indirect=True, scope="session")
class TestAWorkedCaseOverKafka:
    @pytest.mark.parametrize(("code", "name"), OVER_KAFKA, ids=str)
    async def test_comes_out_so_over_kafka_too(self, town: Town, code: str, name: str) -> None:
        await comes_out_as_worked(town, code, name)


async def test_an_act_that_came_in_an_archive_needs_no_folder_in_any_service(town: Town, tmp_path: Path) -> None:
    """Its extract is drawn by its own template."""
    folder = copied(tmp_path)
    (folder / "papers").mkdir()
    (folder / "papers/extract.typ").write_text(
        '#import "house.typ": *\n#show: paper.with("Үзінді")\n= ТОБЫЛДЫҢ ӨЗ ҮЗІНДІСІ'
    )
    file = {"file": ("tobyl.zip", packed(folder), "application/zip")}
    await town.operator.command("/api/intake/v1/acts", files=file)
    published = publish(texts(folder)[0].edition)
    worked = read(TOBYL / "cases/startups/granted.yaml", published.edition.procedure)
    stage = Stage(town.http, town.operator, published)
    case = Driver(await stage.set(instant(worked.acts[0].receipt, published.edition.act.zone)), worked)
    await plays(published, worked, case)
    clerk = await stage.as_("clerk")
    papers = await clerk.get(f"/api/commission/v1/applications/{case.application}/papers")
    [extract] = [paper["href"] for paper in papers if paper["kind"] == "extract"]
    assert "ТОБЫЛДЫҢ ӨЗ ҮЗІНДІСІ" in words((await clerk.file(extract))[1])
