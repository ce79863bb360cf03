"""Typed answers through the API: registration, checks, reports, corrections, drafts and the estimate."""

from typing import Any

import pytest
from jsonschema import Draft202012Validator

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.online_filing import fill_draft_application
from reglament.demo.step_requests import upload_case_scan
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.case.answers import collect_case_answers
from tests.documents.pdf_text import extract_pdf_text as words_on
from tests.journeys.available_commands import FormFiller, fetch_available_commands
from tests.journeys.downloads import download
from tests.journeys.installation import Installation, Json
from tests.journeys.other_procedures import StepwiseDriver
from tests.journeys.plain_pages import open_page
from tests.support.law_today import prepare_case, prepare_stage
from tests.support.typed_acts import DAY, build_assistance, build_hives, enter_poverty_line

APPLICATIONS = "/api/intake/v1/applications"
LOCAL_HIVE = {"hives.1.tag": "A-1", "hives.1.price": "50 000,5", "rented": "false"}
IMPORTED_HIVE = LOCAL_HIVE | {"hives.1.origin": "abroad", "hives.1.arrived": "05.01.2026"}
FAMILY = [{"born": "1990-01-01"}, {"born": "1970-02-02", "away": "custody"}, {"born": "2022-03-03"}]
INCOMES = {"conditional": "false", "household.1.income": "90000", "household.3.income": "0"}


@pytest.fixture
async def hives(installation: Installation) -> DemoEnvironment:
    return await prepare_stage(installation, build_hives(), f"{DAY} 10:00")


def build_request(installation: Installation, project: Json, *documents: str) -> Json:
    applicant = {"kind": "citizen", "number": installation.new_iin(), "name": "Асан Үсенов", "language": "en"}
    return {
        "procedure": build_hives().edition.code,
        "applicant": applicant | {"phone": "+77015550123"},
        "project": project,
        "consent": True,
        "documents": [{"code": code, "sheets": 1} for code in ("identity", *documents)],
    }


async def register(installation: Installation, stage: DemoEnvironment, project: Json, *documents: str) -> str:
    clerk = await stage.get_client("clerk")
    return str((await clerk.command(APPLICATIONS, build_request(installation, project, *documents)))["id"])


async def read_answers(installation: Installation, application: str) -> dict[str, str]:
    """Commission decides, so its copy of the case counts."""
    await installation.wait_until_consistent(application)
    return collect_case_answers(await installation.load_case("commission", application), {})


def list_pointers(problem: Json) -> set[str]:
    return {error["pointer"] for error in problem["errors"]}


async def prepare_family(installation: Installation, until: str = "inquire") -> StepwiseDriver:
    """Play a case, by default until its incomes are to be reported."""
    acts: list[dict[str, Any]] = [
        {"do": "register", "answers": {"household": FAMILY}},
        {"do": "pass-on", "step": "send"},
        {"do": "report", "step": "inspection", "outcome": "positive"},
        {"do": "inquire", "outcome": "complete"},
    ]
    case = await prepare_case(
        installation, build_assistance(), [a | {"at": f"{DAY} 1{i}:00"} for i, a in enumerate(acts)]
    )
    await case.play_until(until)
    return case


async def test_each_mistake_is_reported_at_its_answer(installation: Installation, hives: DemoEnvironment) -> None:
    wrong = {"hives.1.tag": "A", "hives.1.price": "much", "hives.1.arrived": "2026-01-05", "rented": "true"}
    clerk, body = await hives.get_client("clerk"), build_request(installation, wrong)
    problem = await installation.send_refused(clerk, APPLICATIONS, body, code="answers-not-valid", status=422)
    assert list_pointers(problem) == {"/project/hives.1.price", "/project/hives.1.arrived", "/project/address"}
    body = build_request(installation, IMPORTED_HIVE)
    await installation.send_refused(clerk, APPLICATIONS, body, code="missing-documents", status=422)


async def test_skipped_step_stays_skipped(installation: Installation, hives: DemoEnvironment) -> None:
    application, clerk = await register(installation, hives, LOCAL_HIVE), await hives.get_client("clerk")
    assert await read_answers(installation, application) == LOCAL_HIVE | {"hives": "1", "hives.1.price": "50000.50"}
    case = await installation.load_case("commission", application)
    assert (case.progress.custodian, [o.step.code for o in case.progress.open_steps]) == ("commission", ["determine"])
    assert case.registered.project.title == case.procedure.title.en
    path, body = f"{APPLICATIONS}/{application}/corrections", {"reason": "Mistyped", "project": IMPORTED_HIVE}
    await installation.send_refused(clerk, path, body, code="correction-changes-steps", status=422)


async def refuse_after_hearing(hives: DemoEnvironment, application: str, **fields: object) -> None:
    executor, path = await hives.get_client("executor"), f"{APPLICATIONS}/{application}"
    refusal = {"ground": "unhealthy", "reasons": "The hives are ill."}
    await executor.command(f"{path}/hearing/announcements", refusal)
    clerk = await hives.get_client("clerk")
    await clerk.command(f"{path}/hearing/waiver", {"scans": [await upload_case_scan(clerk, application, "Waiver")]})
    await executor.command(f"{path}/refusal", refusal | fields)


async def test_check_needs_its_answers_unless_it_refuses(installation: Installation, hives: DemoEnvironment) -> None:
    admitted, refused = [await register(installation, hives, IMPORTED_HIVE, "certificate") for _ in range(2)]
    executor, path = await hives.get_client("executor"), f"{APPLICATIONS}/{admitted}/admission"
    problem = await installation.send_refused(executor, path, {}, code="answers-not-valid", status=422)
    assert list_pointers(problem) == {"/answers/hives.1.healthy"}
    await executor.command(path, {"answers": {"hives.1.healthy": "true"}})
    assert (await read_answers(installation, admitted))["hives.1.healthy"] == "true"
    await refuse_after_hearing(hives, refused)


async def test_five_hundred_rows_fit_an_event(installation: Installation, hives: DemoEnvironment) -> None:
    cells = {"tag": "KZ000000001", "origin": "abroad", "arrived": "2026-01-05", "price": "1300000", "unit": "12"}
    project = {f"hives.{row}.{column}": text for row in range(1, 501) for column, text in cells.items()}
    application = await register(installation, hives, project | {"rented": "false"}, "certificate")
    assert (await read_answers(installation, application))["hives"] == "500"
    long_tags = {f"hives.{row}.tag": "x" * 300 for row in range(1, 501)}
    body = build_request(installation, project | long_tags | {"rented": "false"}, "certificate")
    await installation.send_refused(
        await hives.get_client("clerk"), APPLICATIONS, body, code="answers-too-large", status=422
    )


async def test_correction_drops_answers_that_are_not_asked_any_more(
    installation: Installation, hives: DemoEnvironment
) -> None:
    second = {"hives.2.tag": "B-2", "hives.2.price": "1", "rented": "true", "address": "The hill"}
    application, clerk = await register(installation, hives, LOCAL_HIVE | second), await hives.get_client("clerk")
    changes = {"hives": "1", "rented": "false", "hives.1.unit": "3", "hives.1.price": "200000"}
    await clerk.command(f"{APPLICATIONS}/{application}/corrections", {"reason": "Mistyped", "project": changes})
    assert await read_answers(installation, application) == LOCAL_HIVE | changes | {"hives.1.price": "200000.00"}


async def test_accepted_body_is_valid_by_its_schema(installation: Installation, hives: DemoEnvironment) -> None:
    commands = await (await hives.get_client("clerk")).get(
        f"/api/intake/v1/procedures/{build_hives().edition.code}/commands"
    )
    schema = next(command["body_schema"] for command in commands if command["name"] == "register")
    Draft202012Validator(schema).validate(build_request(installation, LOCAL_HIVE | {"address": ""}))
    assert not Draft202012Validator(schema).is_valid(build_request(installation, {"hives.1.tag": "A"}))


async def test_answers_follow_a_member_of_a_corrected_household(installation: Installation) -> None:
    case = await prepare_family(installation)
    clerk, path = await case.stage.get_client("clerk"), f"{APPLICATIONS}/{case.application}/corrections"
    child = case.applicant.list_household(case.procedure)[1]
    await clerk.command(path, {"reason": "Lives elsewhere", "household": [child]})
    expected = {"household": "2", "household.1.born": "1990-01-01", "household.2.born": "2022-03-03"}
    assert await read_answers(installation, case.application) == expected
    members = (await installation.load_case("commission", case.application)).household
    assert [member.number.text for member in members] == [child["number"]]
    body = {"reason": "Forgotten", "household": [child, {"number": installation.new_iin(), "name": "Ата"}]}
    problem = await installation.send_refused(clerk, path, body, code="answers-not-valid", status=422)
    assert list_pointers(problem) == {"/project/household.3.born"}


@pytest.mark.typesets
async def test_report_keeps_or_replaces_its_answers_when_corrected(installation: Installation) -> None:
    case = await prepare_family(installation)
    executor, path = (
        await case.stage.get_client("executor"),
        f"/api/expertise/v1/applications/{case.application}/reports",
    )
    report = {"step": "income", "outcome": "positive", "findings": "By the certificates."}
    await executor.command(path, report | {"answers": INCOMES})
    await executor.command(f"{path}/corrections", report | {"reason": "Wording"})
    assert (await read_answers(installation, case.application))["household.1.income"] == "90000.00"
    await executor.command(
        f"{path}/corrections", report | {"reason": "Sum", "answers": INCOMES | {"household.1.income": "77001"}}
    )
    assert (await read_answers(installation, case.application))["household.1.income"] == "77001.00"
    clerk, corrections = await case.stage.get_client("clerk"), f"{APPLICATIONS}/{case.application}/corrections"
    body = {"reason": "Lives elsewhere", "household": case.applicant.list_household(case.procedure)[1:]}
    await installation.send_refused(clerk, corrections, body, code="rows-already-examined", status=422)
    assert "03.03.2022" in words_on(await download(clerk, f"{APPLICATIONS}/{case.application}/receipt/paper"))
    papers = await executor.get(f"/api/expertise/v1/applications/{case.application}/papers")
    assert "77 001" in " ".join([" ".join(words_on(await download(executor, p["href"])).split()) for p in papers])


async def test_form_of_a_report_is_enough_to_answer_it(installation: Installation) -> None:
    case = await prepare_family(installation)
    executor = await case.stage.get_client("executor")
    [report] = [c for c in await fetch_available_commands(executor, case.application) if c["name"] == "file-report"]
    assert (await FormFiller(executor, f"{DAY}T15:00:00+05:00").submit(report)).is_success


async def test_successor_keeps_only_the_applicants_answers(installation: Installation, hives: DemoEnvironment) -> None:
    refused = await register(installation, hives, IMPORTED_HIVE, "certificate")
    await refuse_after_hearing(hives, refused, field_answers={"hives.1.healthy": "false"})
    before = await read_answers(installation, refused)
    cancelled = await installation.send_ok(
        await hives.get_client("head"), f"{APPLICATIONS}/{refused}/cancellation", {"reason": "Wrong"}
    )
    assert before == await read_answers(installation, cancelled["id"]) | {"hives.1.healthy": "false"}
    assert "hives.1.healthy" not in await read_answers(installation, cancelled["id"])


async def test_erasure_leaves_no_answers(installation: Installation) -> None:
    case = await prepare_family(installation)
    clerk, path = await case.stage.get_client("clerk"), f"{APPLICATIONS}/{case.application}"
    household = case.applicant.list_household(case.procedure)[1:]
    await clerk.command(f"{path}/corrections", {"reason": "Lives elsewhere", "household": household})
    await clerk.command(f"{path}/withdrawal", {})
    await installation.wait_until_consistent(case.application)
    person = str((await installation.load_case("intake", case.application)).person)
    await installation.set_clock("2031-03-03 10:00")
    await installation.send_ok(installation.operator, f"/api/intake/v1/persons/{person}/erasure")
    await installation.wait_until_consistent(person)
    shown = await (await case.stage.get_client("clerk")).get(path)
    assert (shown["typed_answers"], shown["project"]) == (None, {"title": ""})
    assert household[0]["name"] not in str(shown)


async def test_draft_asks_again_after_its_household_changes(installation: Installation) -> None:
    case = await prepare_family(installation, until="register")
    cabinet, drafts = await case.get_applicant_client(), "/api/intake/v1/drafts"
    path = f"{drafts}/{await fill_draft_application(cabinet, case.applicant, case.stage.published.edition)}"
    assert (await cabinet.get(path))["complete"]
    own = {name: value for name, value in case.applicant.to_payload().items() if name != "number"}
    own |= {"unit": next(iter(case.stage.published.edition.act.units))}
    await cabinet.command(f"{path}/own-data", own | {"household": case.applicant.list_household(case.procedure)[1:]})
    assert not (await cabinet.get(path))["complete"]
    form = next(c["form"] for c in await cabinet.get(f"{path}/commands") if c["name"] == "give-project")
    assert form["properties"]["project"]["properties"]["household"]["default"] == {
        "1.born": "1990-01-01",
        "2.born": "2022-03-03",
    }


async def test_draft_keeps_a_typed_sum_that_equals_the_default(installation: Installation) -> None:
    procedure = "example-grants-2026/innovation"
    published, example = load_example_case(procedure, "granted")
    stage = await installation.get_stage(procedure, parse_local_time(example.acts[0].at, published.edition.act.zone))
    case = ExampleCaseDriver(await stage.prepare_for_case(example), example.model_copy(update={"rivals": ()}))
    await case.perform_action(example.acts[0])
    cabinet = await case.get_applicant_client()
    draft = await cabinet.command("/api/intake/v1/drafts", {"procedure": procedure})
    path = f"/api/intake/v1/drafts/{draft['id']}"
    project = {"title": "Жоба", "kind_of_activity": "Аспап жасау", "project_months": "1", "jobs": "2"}
    project |= {"budget.1.item": "Жабдық", "budget.1.from_grant": "1000000", "budget.1.own_funds": "900000"}
    for typed in ({"amount": "1000000"}, {}):
        await cabinet.command(f"{path}/project", {"project": project | typed})
        form = next(c["form"] for c in await cabinet.get(f"{path}/commands") if c["name"] == "give-project")
        assert form["properties"]["project"]["properties"]["amount"].get("default") == typed.get("amount")


async def test_draft_suggests_the_applicants_answers_of_an_estimate(installation: Installation) -> None:
    case = await prepare_family(installation, until="register")
    edition = case.stage.published.edition
    cabinet = await case.get_applicant_client()
    estimated = {"household.1.born": "1990-01-01", "household.1.income": "90000", "household.2.born": "2022-03-03"}
    draft = await cabinet.command("/api/intake/v1/drafts", {"procedure": edition.code, "estimated": estimated})
    path = f"/api/intake/v1/drafts/{draft['id']}"
    own = {name: value for name, value in case.applicant.to_payload().items() if name != "number"}
    own |= {"unit": next(iter(edition.act.units)), "household": case.applicant.list_household(case.procedure)[1:]}
    await cabinet.command(f"{path}/own-data", own)
    form = next(c["form"] for c in await cabinet.get(f"{path}/commands") if c["name"] == "give-project")
    assert form["properties"]["project"]["properties"]["household"]["default"] == {
        "1.born": "1990-01-01",
        "2.born": "2022-03-03",
    }


async def test_draft_takes_the_household_on_one_page(installation: Installation) -> None:
    case = await prepare_family(installation, until="register")
    edition = case.stage.published.edition
    cabinet = await case.get_applicant_client()
    child = case.applicant.list_household(case.procedure)[-1]
    estimated = {"household.1.born": "1990-01-01", "household.2.born": "2022-03-03"}
    draft = await cabinet.command("/api/intake/v1/drafts", {"procedure": edition.code, "estimated": estimated})
    path = f"/drafts/{draft['id']}"
    page = await open_page(installation, cabinet, f"{path}/give-project")
    await page.submit({f"household.0.{part}": text for part, text in child.items()}, "Save")
    await page.goto(f"{path}/give-own-data")
    assert not page.select("[name*=household]")
    own = {
        "phone": "87015550123",
        "email": "a@example.org",
        "address": "Abai 1",
        "payment.iban": "KZ86125KZT5004100100",
    }
    await page.submit(own | {"unit": next(iter(edition.act.units))})
    details, answers, *_ = (await cabinet.get(f"/api/intake/v1{path}"))["parts"]
    assert (details["state"], answers["state"]) == ("done", "done")
    assert child["name"] in answers["says"][-1]["title"]


async def test_estimate_needs_no_login_and_leaves_no_trace(installation: Installation) -> None:
    await enter_poverty_line(installation)
    path = f"/api/intake/v1/procedures/{build_assistance().edition.code}/estimates"
    body = {"answers": {"household.1.born": "1990-01-01", "household.1.income": "90000"}}
    pool = installation.system.nodes["intake"].store.pool
    keys = await pool.fetchval("select count(*) from answers")
    estimate = (await installation.http.post(path, json=body)).json()
    assert [payment["sum"] for payment in estimate["payments"]] == ["7060.00", "7060.00"]
    assert [ground["code"] for ground in estimate["unjudged_grounds"]] == ["inspection-refused", "no-need"]
    assert await pool.fetchval("select count(*) from answers") <= keys
    await installation.set_clock("2026-04-10 10:00")
    assert (await installation.http.post(path, json=body)).json()["code"] == "estimate-lacks-figure"
    statuses = [(await installation.http.post(path, json={"answers": {}})).status_code for _ in range(29)]
    await pool.execute("delete from failed_attempts")
    assert statuses[-1] == 429
