"""Plays each procedure's hand-calculated example cases through the API and compares the results.

The cases assume an installation in which no other test has changed the figures or budgets.
"""

import re
from collections.abc import Iterator
from contextlib import nullcontext
from decimal import Decimal
from functools import cache
from itertools import cycle, repeat
from pathlib import Path
from random import Random
from typing import Any

import pytest

from reglament.client.client import Answered
from reglament.client.papers import SERVICES
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import DEMO_OFFICIALS
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case, read_example_case
from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.documents.compiler_processes import compile_in_subprocess
from shared.procedure.editions import to_published_edition
from tests.documents.pdf_text import extract_pdf_text, extract_typst_text
from tests.intake.archives import TOBYL_ACT_DIR, copy_act, zip_act
from tests.journeys.available_commands import CommandCheckingDriver
from tests.journeys.case_pages import compare_pages_after_each_action
from tests.journeys.correspondence import Correspondence
from tests.journeys.example_cases import (
    ALL_EXAMPLE_CASES,
    BUNDLED_CASES,
    CASES_OF_TODAY,
    PORTAL_CASES,
    play_and_compare,
)
from tests.journeys.installation import Installation
from tests.journeys.paper_faults import list_faults
from tests.journeys.paper_sittings import hold_sittings_on_paper
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.variations import exhaustive_case, variations

BASIC_CASES = [(code, name) for code, name in ALL_EXAMPLE_CASES if name in ("granted", "refused")]
PAPERS_SAMPLE = [
    ("karaganda-2019/infrastructure", "granted"),
    ("karaganda-2019/new-business-ideas", "late-sitting-and-protocol"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("sozak-2015/hardship", "by-akim"),
    ("sozak-2015/memorial-days", "granted"),
]
"""Together these cases produce every kind of document."""
ENDINGS_SAMPLE = [
    ("example-2026/competition", "granted"),
    ("example-2026/hardship", "complaint"),
    ("example-grants-2026/innovation", "ineligible-winner"),
    ("example-grants-2026/innovation", "misused"),
    ("shymkent-2019/innovation-projects", "granted"),
    ("social-code-2026/targeted-assistance", "granted"),
    ("sozak-2015/memorial-days", "withdrawn"),
]
"""`make test` also plays these cases, whose steps or endings no other journey has."""

CASES_WITH_PAPER_SITTINGS = [
    ("example-2026/hardship", "complaint"),
    ("shymkent-2019/innovation-projects", "granted"),
    ("sozak-2015/hardship", "by-akim"),
]
"""`make test` shortens their sittings. In the other cases, the members vote and sign for themselves."""


ALL_HANDLES = ("applicant", *(person.handle for person in DEMO_OFFICIALS))
CASE_HANDLERS = ("clerk", "executor", "head")
CASES_WITH_COMPARED_PAGES = [
    ("example-2026/hardship", "complaint"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("sozak-2015/hardship", "papers-asked"),
]


COMMAND_CHECKED_CASE = ("karaganda-2019/new-business-ideas", "refused")
FULLY_CHECKED_CASES = [
    ("karaganda-2019/infrastructure", "granted"),
    ("karaganda-2019/innovation-projects", "granted"),
    ("karaganda-2019/new-business-ideas", "granted"),
    ("karaganda-2019/new-business-ideas", "refused"),
    ("sozak-2015/hardship", "granted"),
    ("sozak-2015/memorial-days", "granted"),
]
"""A case of each kind of procedure. It takes over a minute per case to let everybody try every command after each act."""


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

REPAID_DEMAND_CASE = ("example-grants-2026/innovation", "misused")
MAX_EMAILS_TO_A_WINNER = 10
EMAILS_UNTIL_A_REPAID_DEMAND = [
    "registered",
    "approve-protocol-granted",
    "contract-drawn",
    "grant-paid",
    "return-asked",
    "report-breached",
    "demand-intended",
    "repayment-demanded",
    "money-returned",
]
"""A timer may add the request for the report."""
DUTY_TO_REPORT = "в течение десяти рабочих дней сообщите"
SOCIAL_CONTRACT = "заключить и выполнять социальный контракт"
PHRASES_BY_CASE = {
    REPAID_DEMAND_CASE: [("message", "report-breached", "Если вы сами вернёте 600 000 тенге")],
    ("social-code-2026/targeted-assistance", "granted"): [
        ("message", "registered", "решение примем не позднее 3 марта 2026"),
        ("paper", "receipt", "3 марта 2026"),
        ("paper", "decision", DUTY_TO_REPORT),
        ("paper", "decision", SOCIAL_CONTRACT),
        ("paper", "notice", SOCIAL_CONTRACT),
        ("paper", "notice", "224-VII"),
        ("message", "determine-granted", DUTY_TO_REPORT),
    ],
    ("social-code-2026/targeted-assistance", "refused"): [
        ("paper", "notice", "37 060"),
        ("message", "determine-refused", "37 060"),
    ],
}
"""What a paper or an e-mail must say, by the case's hand calculation and its act."""


def list_runs() -> Iterator[Any]:
    """Yield each case once per transport. `make test-system` plays one case over Kafka in tests/stack."""
    embedded = [("embedded", *case) for case in BUNDLED_CASES if case not in PORTAL_CASES]
    yield from variations(embedded, always=[("embedded", *case) for case in (*PAPERS_SAMPLE, *ENDINGS_SAMPLE)])
    yield from (exhaustive_case("kafka", *case) for case in BUNDLED_CASES)


def choose_people_who_try_commands(case: tuple[str, str], exhaustive: bool) -> Iterator[tuple[str, ...]] | None:
    """Return who tries the available commands after each act, or None if nobody does.

    In `make test`, one person does so in `COMMAND_CHECKED_CASE`. In `make test-all`, one person does so in every case of
    a real act, and everybody in `FULLY_CHECKED_CASES`.
    """
    if not exhaustive:
        return cycle(zip(ALL_HANDLES)) if case == COMMAND_CHECKED_CASE else None
    if case in FULLY_CHECKED_CASES:
        return repeat(ALL_HANDLES)
    return None if case in CASES_OF_TODAY else cycle(zip(Random(str(case)).sample(ALL_HANDLES, len(ALL_HANDLES))))


def choose_readers_of_pages(case: tuple[str, str], exhaustive: bool) -> Iterator[tuple[str, ...]]:
    """In `make test-all`, everybody opens every case after each act. In `make test`, two people open a few."""
    if exhaustive:
        return repeat(ALL_HANDLES)
    return zip(repeat("applicant"), cycle(CASE_HANDLERS)) if case in CASES_WITH_COMPARED_PAGES else repeat(())


async def check_documents(installation: Installation, driver: ExampleCaseDriver, name: str) -> None:
    """Check that the ended case has exactly the documents of its act, and that each one's code finds it."""
    stage, example_case, code = driver.stage, driver.example_case, driver.stage.published.edition.code
    documents = dict[str, bytes]()
    for handle in ("clerk", "secretary", "executor"):
        client = await stage.get_client(handle)
        for service in SERVICES:
            for paper in await client.get(f"/api/{service}/v1/applications/{driver.application}/papers"):
                documents[paper["kind"]] = (await client.file(paper["href"]))[1]
    tables = {kind: documents.pop(kind) for kind in TABLE_DOCUMENTS & documents.keys()}
    assert tables.keys() == (TABLE_DOCUMENTS if (code, name) == ("sozak-2015/memorial-days", "granted") else set())
    for text in map(extract_typst_text, documents.values()):
        assert text[:13] == "ҮЛГІ · ОБРАЗЕЦ"[:13]
        [printed_code] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", text))
        urls = [f"/api/{service}/v1/papers/codes/downloads" for service in SERVICES]
        answers = [await installation.http.post(url, json={"code": printed_code}) for url in urls]
        assert sorted(answer.status_code for answer in answers) == [200, 404, 404, 404]
    sitting_documents = {"protocol", "protocol-annex"} if any(act.do == "sit" for act in example_case.acts) else set()
    report_documents = {
        REPORT_DOCUMENTS_BY_ACT[act.do] for act in example_case.acts if act.do in REPORT_DOCUMENTS_BY_ACT
    }
    assert documents.keys() == {
        "receipt",
        *sitting_documents,
        *report_documents,
        *({"conclusion", "conclusion-copy"} if any(act.do == "examine" for act in example_case.acts) else ()),
        *({"refusal", "notice"} if name == "refused" else RESULT_DOCUMENTS[code]),
    }


def check_correspondence(correspondence: Correspondence, case: tuple[str, str]) -> None:
    driver, sent = correspondence.driver, correspondence.sent.values()
    is_filed_on_paper = driver.example_case.channel == "paper"
    assert list_faults(sent, is_filed_on_paper=is_filed_on_paper, has_total_limit=bool(driver.procedure.total)) == []
    texts: dict[tuple[str, str], str] = {(one.way, one.kind): " ".join(one.text.split()) for one in sent}
    for way, kind, phrase in PHRASES_BY_CASE.get(case, ()):
        assert phrase in texts[way, kind]
    if case == REPAID_DEMAND_CASE:
        emails = correspondence.list_received_templates()
        assert len(emails) <= MAX_EMAILS_TO_A_WINNER
        assert [kind for kind in emails if kind != "report-asked"] == EMAILS_UNTIL_A_REPAID_DEMAND


@pytest.mark.parametrize(("mode", "code", "name"), list(list_runs()), indirect=["mode"])
@pytest.mark.typesets
async def test_case_matches_its_example_case(
    installation: Installation, code: str, name: str, exhaustive: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Along the way, every offered command must be accepted, and other commands must be refused or change nothing."""
    published, example_case = load_example_case(code, name)
    if any(act.do == "overdue" for act in example_case.acts):
        monkeypatch.setattr("services.notification.queues.sweep.POLL_SECONDS", 0.1)
    first, is_embedded = example_case.acts[0], installation.mode == "embedded"
    stage = await installation.get_stage(code, parse_local_time(first.receipt or first.at, published.edition.act.zone))
    if (code, name) in CASES_OF_TODAY:
        await stage.prepare_for_case(example_case)
    problems: list[str] = []
    if is_embedded and (people := choose_people_who_try_commands((code, name), exhaustive)):
        driver = CommandCheckingDriver(stage, example_case, installation=installation, people=people, problems=problems)
    else:
        driver = ExampleCaseDriver(stage, example_case)
    if not exhaustive and (code, name) in CASES_WITH_PAPER_SITTINGS:
        hold_sittings_on_paper(driver)
    if is_embedded:
        compare_pages_after_each_action(
            installation, driver, choose_readers_of_pages((code, name), exhaustive), problems
        )
    monkeypatch.setattr("shared.documents.rendering.compile_in_subprocess", cache(compile_in_subprocess))

    async with FakeSmtpServer().open() if (code, name) == REPAID_DEMAND_CASE else nullcontext() as smtp:
        correspondence = Correspondence(installation, driver, monkeypatch, smtp)
        await play_and_compare(published, example_case, driver)

    check_correspondence(correspondence, (code, name))
    assert not problems, "\n".join(dict.fromkeys(problem[:400] for problem in problems))
    if is_embedded and (code, name) in (*PAPERS_SAMPLE, *(BASIC_CASES if exhaustive else ())):
        await check_documents(installation, driver, name)


async def test_unexpected_refusal_names_its_code_and_its_action(installation: Installation) -> None:
    published, example_case = load_example_case("example-2026/competition", "granted")
    acts = (ScriptedCaseAction(do="register", at="2026-03-02 10:00", amount=Decimal(2_000_000)),)
    stage = await installation.get_stage(published.edition.code, parse_local_time(acts[0].at, "Asia/Almaty"))
    with pytest.raises(Answered, match="sum-above-ceiling") as refused:
        await ExampleCaseDriver(stage, example_case.model_copy(update={"acts": acts, "rivals": ()})).play_all_actions()
    assert refused.value.__notes__ == ["The script stopped at register, 2026-03-02 10:00."]


async def test_script_waits_for_a_convened_sitting_before_it_moves_the_clock(installation: Installation) -> None:
    """Otherwise notification, which has not heard of the sitting, escalates the step that convenes it."""
    published, example_case = load_example_case("shymkent-2019/new-business-ideas", "late-contract")
    start = parse_local_time(example_case.acts[0].receipt, published.edition.act.zone)
    driver = ExampleCaseDriver(await installation.get_stage(published.edition.code, start), example_case)
    for act in example_case.acts[:4]:
        await driver.perform_action(act)
    assert act.do == "convene"
    assert driver.after.startswith(f"commission:{driver.application}@")


@pytest.mark.exhaustive
@pytest.mark.typesets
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
