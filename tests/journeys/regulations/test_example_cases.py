"""Plays each procedure's hand-calculated example cases through the API and compares the results."""

import re
from collections.abc import AsyncIterator, Callable
from functools import partial
from itertools import cycle, repeat
from pathlib import Path
from random import Random

import pytest
import pytest_asyncio

from reglament.client.client import Answered
from reglament.client.papers import SERVICES
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import DEMO_OFFICIALS
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case, read_example_case
from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.procedure.editions import to_published_edition
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.archives import TOBYL_ACT_DIR, copy_act, zip_act
from tests.journeys.available_commands import CommandCheckingDriver
from tests.journeys.example_cases import (
    ALL_EXAMPLE_CASES,
    CASES_OF_TODAY,
    PORTAL_CASES,
    play_and_compare,
)
from tests.journeys.installation import Installation
from tests.support.variations import variations
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

BASIC_CASES = [(code, name) for code, name in ALL_EXAMPLE_CASES if name in ("granted", "refused")]
AT_THE_COUNTER = [case for case in ALL_EXAMPLE_CASES if case not in PORTAL_CASES]
PAPERS_SAMPLE = [
    ("karaganda-2019/infrastructure", "granted"),
    ("karaganda-2019/new-business-ideas", "granted"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("sozak-2015/hardship", "granted"),
    ("sozak-2015/memorial-days", "granted"),
]
"""Together these cases produce every kind of document."""
EMBEDDED_SAMPLE = [
    ("karaganda-2019/new-business-ideas", "declined"),
    ("karaganda-2019/new-business-ideas", "late-sitting-and-protocol"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("shymkent-2019/innovation-projects", "granted"),
    ("shymkent-2019/new-business-ideas", "refused-by-commission"),
    ("sozak-2015/hardship", "by-akim"),
    ("sozak-2015/memorial-days", "withdrawn"),
]
"""With `PAPERS_SAMPLE`, `make test` plays one case for each way in which a case can end."""


ALL_HANDLES = ("applicant", *(person.handle for person in DEMO_OFFICIALS))


COMMAND_CHECKED_CASES = [
    (code, name) for code, name in BASIC_CASES if code in ("karaganda-2019/new-business-ideas", "atyrau-2019/grants")
]
FULLY_CHECKED_CASES = [*PAPERS_SAMPLE, ("karaganda-2019/innovation-projects", "granted")]
"""A case of each kind of procedure. It takes over a minute per case to let everybody try every command after each act."""


def choose_driver(
    case: tuple[str, str], installation: Installation, problems: list[str], exhaustive: bool
) -> Callable[..., ExampleCaseDriver]:
    """Return the driver class for a case.

    In `make test`, one person after each act tries the available commands in a few cases. In `make test-all`, one person
    does so in every case, and everybody in `FULLY_CHECKED_CASES`.
    """
    if not exhaustive and case not in COMMAND_CHECKED_CASES:
        return ExampleCaseDriver
    handles = Random(str(case)).sample(ALL_HANDLES, len(ALL_HANDLES)) if exhaustive else ALL_HANDLES
    people = (
        repeat(ALL_HANDLES) if exhaustive and case in FULLY_CHECKED_CASES else cycle((handle,) for handle in handles)
    )
    return partial(CommandCheckingDriver, installation=installation, people=people, problems=problems)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    """A fresh installation in which nothing else has happened, as the example cases assume."""
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("cases")) as running:
        yield running


async def check_example_case(
    installation: Installation, code: str, name: str, driver_class: Callable[..., ExampleCaseDriver] = ExampleCaseDriver
) -> None:
    published, example_case = load_example_case(code, name)
    first = example_case.acts[0]
    stage = await installation.get_stage(code, parse_local_time(first.receipt or first.at, published.edition.act.zone))
    await play_and_compare(published, example_case, driver_class(stage, example_case))


class TestEveryExampleCase:
    @pytest.mark.parametrize(("code", "name"), variations(AT_THE_COUNTER, always=EMBEDDED_SAMPLE), ids=str)
    async def test_case_matches_its_example_case(
        self, installation: Installation, code: str, name: str, exhaustive: bool
    ) -> None:
        """Along the way, every offered command must be accepted, and other commands must be refused or change
        nothing.
        """
        problems: list[str] = []
        await check_example_case(
            installation, code, name, choose_driver((code, name), installation, problems, exhaustive)
        )
        assert not problems, "\n".join(dict.fromkeys(problem[:200] for problem in problems))


async def check_case_of_today(installation: Installation, code: str, name: str) -> None:
    published, example_case = load_example_case(code, name)
    stage = await installation.get_stage(code, parse_local_time(example_case.acts[0].at, published.edition.act.zone))
    await play_and_compare(
        published, example_case, ExampleCaseDriver(await stage.prepare_for_case(example_case), example_case)
    )
    policies = await installation.operator.get("/api/intake/v1/policies")
    assert not [policy["name"] for policy in policies if policy["provider"] == stage.provider_code and policy["on"]]


@pytest.mark.parametrize(
    ("code", "name"),
    variations(
        CASES_OF_TODAY, always=[("example-2026/hardship", "complaint"), ("example-2026/competition", "granted")]
    ),
    ids=str,
)
async def test_case_under_todays_law_matches_and_leaves_no_policy_on(
    installation: Installation, code: str, name: str
) -> None:
    await check_case_of_today(installation, code, name)


@pytest.mark.exhaustive
@pytest.mark.parametrize("mode", ["kafka"], indirect=True)
@pytest.mark.parametrize(("code", "name"), CASES_OF_TODAY, ids=str)
async def test_case_under_todays_law_matches_over_kafka(installation: Installation, code: str, name: str) -> None:
    await check_case_of_today(installation, code, name)


@pytest.mark.exhaustive
async def test_unexpected_refusal_names_its_code_and_its_action(installation: Installation) -> None:
    published, example_case = load_example_case("example-2026/hardship", "refused")
    acts = tuple(act.model_copy(update={"refused_with": None}) for act in example_case.acts)
    stage = await installation.get_stage(published.edition.code, parse_local_time(acts[0].at, "Asia/Almaty"))
    with pytest.raises(Answered, match="not-heard-yet") as refused:
        await ExampleCaseDriver(stage, example_case.model_copy(update={"acts": acts})).play_all_actions()
    assert refused.value.__notes__ == ["The script stopped at determine, 2026-03-10 18:00."]


RESULT_DOCUMENTS = {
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
"""The result documents that each act prescribes for a granted case, including the notice if it requires one."""
REPORT_DOCUMENTS_BY_ACT = {"report": "report", "compute-income": "income"}

TABLE_DOCUMENTS = {"pay-list"}


@pytest.mark.parametrize(("code", "name"), variations(BASIC_CASES, always=PAPERS_SAMPLE), ids=str)
async def test_every_document_of_an_ended_case_can_be_rendered(
    installation: Installation, code: str, name: str
) -> None:
    published, example_case = load_example_case(code, name)
    first = example_case.acts[0]
    stage = await installation.get_stage(code, parse_local_time(first.receipt or first.at, published.edition.act.zone))
    driver = ExampleCaseDriver(stage, example_case)
    await play_and_compare(published, example_case, driver)
    documents = dict[str, bytes]()
    for handle in ("clerk", "secretary", "executor"):
        client = await stage.get_client(handle)
        for service in SERVICES:
            for paper in await client.get(f"/api/{service}/v1/applications/{driver.application}/papers"):
                documents[paper["kind"]] = (await client.file(paper["href"]))[1]
    tables = {kind: documents.pop(kind) for kind in TABLE_DOCUMENTS & documents.keys()}
    assert tables.keys() == (TABLE_DOCUMENTS if (code, name) == ("sozak-2015/memorial-days", "granted") else set())
    assert {extract_pdf_text(paper)[:13] for paper in documents.values()} == {"ҮЛГІ · ОБРАЗЕЦ"[:13]}
    for paper in documents.values():
        [printed_code] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", extract_pdf_text(paper)))
        urls = [f"/api/{service}/v1/papers/codes/{printed_code}/file" for service in SERVICES]
        answers = [await installation.http.get(url) for url in urls]
        assert sorted(answer.status_code for answer in answers) == [200, 404, 404, 404]
    sitting_documents = {"protocol", "protocol-annex"} if any(act.do == "sit" for act in example_case.acts) else set()
    report_documents = {
        REPORT_DOCUMENTS_BY_ACT[act.do] for act in example_case.acts if act.do in REPORT_DOCUMENTS_BY_ACT
    }
    assert documents.keys() == {
        "receipt",
        *sitting_documents,
        *report_documents,
        *(RESULT_DOCUMENTS[code] if name == "granted" else {"refusal", "notice"}),
    }


@pytest.mark.exhaustive
@pytest.mark.parametrize("mode", ["kafka"], indirect=True)
class TestExampleCaseOverKafka:
    """`make test` plays one example case over Kafka in tests/stack."""

    @pytest.mark.parametrize(("code", "name"), ALL_EXAMPLE_CASES, ids=str)
    async def test_case_matches_its_example_case_over_kafka(
        self, installation: Installation, code: str, name: str
    ) -> None:
        await check_example_case(installation, code, name)


@pytest.mark.exhaustive
async def test_act_uploaded_as_an_archive_needs_no_local_folder(installation: Installation, tmp_path: Path) -> None:
    """The act's extract is rendered with the template from the archive."""
    folder = copy_act(tmp_path)
    (folder / "papers").mkdir()
    (folder / "papers/extract.typ").write_text(
        '#import "house.typ": *\n#show: paper.with("Үзінді")\n= ТОБЫЛДЫҢ ӨЗ ҮЗІНДІСІ'
    )
    file = {"file": ("tobyl.zip", zip_act(folder), "application/zip")}
    await installation.operator.command("/api/intake/v1/acts", files=file)
    published = to_published_edition(load_procedures_for_lint(folder)[0].edition)
    example_case = read_example_case(TOBYL_ACT_DIR / "cases/startups/granted.yaml", published.edition.procedure)
    stage = DemoEnvironment(installation.http, installation.operator, published)
    case = ExampleCaseDriver(
        await stage.prepare_demo_data(parse_local_time(example_case.acts[0].receipt, published.edition.act.zone)),
        example_case,
    )
    await play_and_compare(published, example_case, case)
    clerk = await stage.get_client("clerk")
    papers = await clerk.get(f"/api/commission/v1/applications/{case.application}/papers")
    [extract] = [paper["href"] for paper in papers if paper["kind"] == "extract"]
    assert "ТОБЫЛДЫҢ ӨЗ ҮЗІНДІСІ" in extract_pdf_text((await clerk.file(extract))[1])
