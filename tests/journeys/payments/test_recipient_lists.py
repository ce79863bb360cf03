"""Assistance for a list of people: importing the table, striking out duplicates and the dead, paying, and their
cabinets.
"""

from dataclasses import replace
from typing import Any

import pytest

from reglament.client.client import Answered, Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant
from reglament.demo.people import DEMO_PASSWORD
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from services.intake.cases.recipient_list import handlers
from services.intake.cases.recipient_list.refusals import RecipientAlreadyExcluded
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.households import HARDSHIP, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import prepare_example_case
from tests.journeys.social_assistance import MEMORIAL_DAYS_PROCEDURE, approve_list, pay_list, propose_list
from tests.support.confirming import send_confirmed

INTAKE = "/api/intake/v1"
COMMISSION = "/api/commission/v1"


def build_table_upload(*people: tuple[str, str]) -> dict[str, Any]:
    rows = [f"{place};{number};{name}" for place, (number, name) in enumerate(people, 1)]
    return {"table": ("list.csv", "\n".join(["№;ЖСН;Аты-жөні", *rows]).encode(), "text/csv")}


async def test_person_on_two_lists_is_paid_once_and_the_dead_are_not_paid(installation: Installation) -> None:
    """Each person gets 5 MCI of 2016, which is 5 × 2 121 = 10 605.

    One of the first list's three people has died, so two are paid. One of the second list's two is on the first, so one
    is paid.
    """
    aigul, bekzat, dana, erlan = [(installation.new_iin(), name) for name in ("Айгүл", "Бекзат", "Дана", "Ерлан")]
    first, second = (
        await propose_list(installation, aigul, bekzat, dana),
        await propose_list(installation, bekzat, erlan),
    )
    executor = await first.stage.get_client("executor")
    dead = {"number": dana[0], "ground": "death"}
    struck = f"{INTAKE}/applications/{first.application}/people/struck"
    await installation.send_refused(executor, struck, dead | {"ground": "rude"}, code="unknown-ground", status=422)
    await executor.command(struck, dead)
    for case in (first, second):
        await approve_list(case)
    people = [(await pay_list(installation, case))["people"] for case in (first, second)]
    assert [(p["proposed"], p["struck"], p["paid"], p["sum"]) for p in people] == [
        (3, 1, 2, "21210.00"),
        (2, 1, 1, "10605.00"),
    ]
    await installation.wait_until_consistent(second.application)
    sums = {row["id"]: row["sum"] for row in (await executor.get(f"{INTAKE}/register?limit=100"))["items"]}
    assert [sums[case.application] for case in (first, second)] == ["21210.00", "10605.00"]
    lines = (await executor.get(f"{INTAKE}/applications/{second.application}/people"))["lines"]
    number = (await first.fetch_case_state(""))["number"]
    assert [(line["name"], line["elsewhere"]) for line in lines] == [("Бекзат", number), ("Ерлан", None)]
    search_result = await executor.command(f"{INTAKE}/applications/searches", {"sought": aigul[0]})
    assert [line["number"] for line in search_result["items"]] == [number]


@pytest.mark.typesets
async def test_person_listed_twice_is_paid_once_and_shown_as_a_duplicate(installation: Installation) -> None:
    """Four rows, three people: 3 × 10 605 = 31 815."""
    aigul, bekzat, dana = [(installation.new_iin(), name) for name in ("Айгүл", "Бекзат", "Дана")]
    case = await propose_list(installation, aigul, bekzat, (bekzat[0], "БЕКЗАТ"), dana)
    executor = await case.stage.get_client("executor")
    details = await executor.get(f"{INTAKE}/applications/{case.application}/people/repeated")
    assert (details["people"], details["repeated"], [line["name"] for line in details["lines"]]) == (3, 1, ["Бекзат"])
    await approve_list(case)
    assert (await pay_list(installation, case))["people"]["sum"] == "31815.00"
    decision, *_ = await executor.get(f"{COMMISSION}/applications/{case.application}/papers")
    pdf_text = extract_pdf_text((await executor.file(decision["href"]))[1])
    assert [phrase in pdf_text for phrase in ("об утверждении списка", "Человек в списке 3", "31 815 ₸")] == [True] * 3


async def test_interrupted_list_import_is_offered_again_until_complete(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail_import(*_: object) -> str:
        raise RecipientAlreadyExcluded

    async def is_import_offered() -> bool:
        offered = await clerk.get(f"{INTAKE}/applications/{case.application}/commands")
        return "propose-people" in [command["name"] for command in offered]

    published, example_case = load_example_case(MEMORIAL_DAYS_PROCEDURE, "granted")
    case = ExampleCaseDriver(
        await installation.get_stage(
            MEMORIAL_DAYS_PROCEDURE, parse_local_time(example_case.acts[0].at, published.edition.act.zone)
        ),
        example_case,
    )
    case.applicant, clerk = (
        replace(case.applicant, people=((installation.new_iin(), "Айгүл"),)),
        await case.stage.get_client("clerk"),
    )
    with monkeypatch.context() as patch:
        patch.setattr(handlers, "import_recipient_batch", fail_import)
        with pytest.raises(Answered):
            await case.perform_action(example_case.acts[0])
    assert await is_import_offered()
    file = {"table": ("list.csv", case.applicant.build_beneficiary_csv(), "text/csv")}
    await clerk.command(f"{INTAKE}/applications/{case.application}/people", files=file)
    assert not await is_import_offered()


@pytest.mark.real_subprocess
@pytest.mark.typesets
async def test_only_granted_people_get_a_letter(installation: Installation) -> None:
    """5 MCI of 2016 are 5 × 2 121 = 10 605."""
    aigul, bekzat = (installation.new_iin(), "Айгүл Омарова"), (installation.new_iin(), "Бекзат Әлімов")
    case = await propose_list(installation, aigul, bekzat)
    clerk, at = await case.stage.get_client("clerk"), f"{INTAKE}/applications/{case.application}/people"
    with pytest.raises(Answered) as refused:
        await clerk.file(f"{at}/letters")
    assert refused.value.status == 404
    await clerk.command(f"{at}/struck", {"number": bekzat[0], "ground": "moved-away"})
    await approve_list(case)
    await pay_list(installation, case)
    assert (await clerk.get(at))["letters"] == 1
    _, letters = await clerk.file(f"{at}/letters")
    pdf_text = extract_pdf_text(letters)
    assert "Айгүл Омарова" in pdf_text
    assert "5 МРП × 2 121 тенге" in pdf_text
    assert "9 мая 2016 года" in pdf_text
    assert "Бекзат" not in pdf_text


async def test_table_with_an_invalid_cell_is_refused_and_the_cell_is_named(installation: Installation) -> None:
    case = await propose_list(installation, (installation.new_iin(), "Айгүл"))
    clerk = await case.stage.get_client("clerk")
    wrong = build_table_upload((installation.new_iin(), "Бекзат"), ("900101300018", "Дана"))
    with pytest.raises(Answered) as refused:
        await clerk.command(f"{INTAKE}/applications/{case.application}/people", files=wrong)
    assert refused.value.problem["code"] == "wrong-list"
    assert [error["pointer"] for error in refused.value.problem["errors"]] == ["/file/B3"]


async def test_list_is_compared_with_known_names_and_the_acts_sum(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    """5 MCI of 2016 are 5 × 2 121 = 10 605."""
    number = installation.new_iin()
    first = await propose_list(installation, (number, "Үлгіова Гүлнар"))
    clerk, second = await first.stage.get_client("clerk"), ExampleCaseDriver(first.stage, first.example_case)
    table = f"ИИН;ФИО;Сумма;Банк\n{number};Образцов Пётр;10605;Halyk"
    monkeypatch.setattr(FictionalApplicant, "build_beneficiary_csv", lambda _: table.encode())
    with pytest.raises(Answered) as refused:
        await second.perform_action(first.example_case.acts[0])
    assert [(e["pointer"], e["code"]) for e in refused.value.problem["errors"]] == [("/file/B2", "name-differs")]
    path, files = f"{INTAKE}/applications/{second.application}/people", {"table": ("list.csv", table.encode())}
    [remark] = (await clerk.command(path, files=files, data={"same_people": number}))["remarks"]
    assert "«Банк»" in remark or "“Банк”" in remark


@pytest.fixture(scope="module")
async def paid_list(installation: Installation) -> ExampleCaseDriver:
    """A list of two people that was paid on 5 May 2016. Each test has a person of its own."""
    case = await propose_list(installation, *[(installation.new_iin(), "Айгүл Серікқызы") for _ in range(2)])
    await approve_list(case)
    await pay_list(installation, case)
    return case


async def test_help_through_a_list_is_earlier_help(installation: Installation, paid_list: ExampleCaseDriver) -> None:
    stage, (number, name) = (await prepare_example_case(installation, HARDSHIP)).stage, paid_list.applicant.people[1]
    await stage.move_demo_clock(paid_list.parse_local_time("2016-05-06 10:00"))
    application = await register_household(installation, "shu", name, "Шу, 14", number)
    [item] = (await (await stage.get_client("head")).get(f"{INTAKE}/applications/{application}/history"))["items"]
    assert (item["id"], item["outcome"]) == (paid_list.application, "granted")
    assert (item["by_list"], item["this_year"]) == (True, True)


async def test_listed_person_sees_the_benefit_without_having_applied(paid_list: ExampleCaseDriver) -> None:
    operator, (number, _) = paid_list.stage.operator, paid_list.applicant.people[0]
    account_request = {"number": number, "name": "Айгүл Серікқызы", "grants": [], "password": DEMO_PASSWORD}
    await operator.command(f"{INTAKE}/accounts", account_request | {"same_person": True})
    caller: Client = await operator.log_in(number, DEMO_PASSWORD)
    [received] = await caller.get("/api/cabinet/v1/received")
    assert (received["sum"], received["day"]) == ("10\N{NO-BREAK SPACE}605 tenge", "2016-05-09")
    assert received["paid_at"].startswith("2016-05-05")


async def test_stopped_person_is_shown_as_struck_and_not_erased_while_in_debt(installation: Installation) -> None:
    """The person was paid 10 605 on 5 May but had moved away on 17 April. Her erasure leaves the rest of the list."""
    kept, left = installation.new_iin(), installation.new_iin()
    case = await propose_list(installation, (kept, "Бекзат"), (left, "Айгүл"))
    await approve_list(case)
    await pay_list(installation, case)
    executor, request = (
        await case.stage.get_client("executor"),
        {"number": left, "ground": "moved-away", "since": "2016-04-17"},
    )
    after = (await executor.command(f"{COMMISSION}/payments/sozak-social/circumstances", request))["after"]
    await installation.wait_until_consistent(f"{case.application}:1")
    at = f"{INTAKE}/applications/{case.application}/people"
    [line] = (await (await case.get_applicant_client()).get(f"{at}/struck"))["lines"]
    assert (line["name"], line["struck"], (await executor.get(at))["letters"]) == ("Айгүл", "Moved away for good", 1)
    herself = installation.make_applicant_client(line["person"])
    assert (await installation.send(herself, at, method="GET")).status_code == 404
    [received] = await herself.get("/api/cabinet/v1/received", after=after)
    assert (received["stopped"], received["owed"]) == (line["struck"], "10605.00")
    await case.stage.move_demo_clock(parse_local_time("2021-05-06 10:00", "Asia/Almaty"))
    erasure = f"{INTAKE}/persons/{line['person']}/erasure"
    await installation.send_refused(installation.operator, erasure, code="grant-runs", status=409)
    owing = await executor.get(f"{COMMISSION}/payments/sozak-social/entitlements", part="owing", after=after)
    [share] = [entry["id"] for entry in owing["items"] if entry["iin"] == left]
    await send_confirmed(
        case.stage, f"{COMMISSION}/entitlements/{share}/returns", {"sum": "10605.00", "reference": "PP-21"}
    )
    await installation.wait_until_consistent(f"{case.application}:1")
    await installation.send_ok(installation.operator, erasure)
    assert (await executor.get(f"{COMMISSION}/entitlements/{share}"))["name"] == ""
    lines = (await executor.get(at))["lines"]
    assert [(line["name"], line["number"]) for line in lines] == [("Бекзат", kept), (None, None)]


@pytest.mark.typesets
async def test_list_pages_and_letters_can_be_filtered_by_rural_district(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Sozak's 99 people come first, so Taukent's two fall into different parts of the list."""
    people = [("Айгүл", "Таукент"), *[("Бекзат", "Созақ")] * 99, ("Дана", "Таукент")]
    rows = ["ЖСН;Аты-жөні;Ауылдық округ", *(f"{installation.new_iin()};{name};{unit}" for name, unit in people)]
    monkeypatch.setattr(FictionalApplicant, "build_beneficiary_csv", lambda _: "\n".join(rows).encode())
    case = await propose_list(installation, ("", ""))
    await approve_list(case)
    await pay_list(installation, case)
    await installation.wait_until_consistent(f"{case.application}:2")
    clerk, at = await case.stage.get_client("clerk"), f"{INTAKE}/applications/{case.application}/people"
    last = await clerk.get(at, unit=1, page=2)
    assert (last["units"], last["pages"], len(last["lines"])) == ([["Созақ", 99], ["Таукент", 2]], 2, 49)
    stored_rows = await installation.system.nodes["intake"].store.read_streams(
        [f"people:{case.application}", f"people:{case.application}:2"]
    )
    assert ["Таукент" in row.data for row in stored_rows] == [False, False]
    pdf_text = extract_pdf_text((await clerk.file(f"{at}/letters?unit=2"))[1])
    assert [name in pdf_text for name in ("Айгүл", "Бекзат", "Дана")] == [True, False, True]


async def test_successor_takes_the_list_over_and_pays_who_was_struck_by_mistake(installation: Installation) -> None:
    people = [(installation.new_iin(), "Айгүл") for _ in range(101)]
    case = await propose_list(installation, *people)
    executor, old = await case.stage.get_client("executor"), f"{INTAKE}/applications/{case.application}"
    await installation.send_refused(executor, f"{old}/people/copy", {}, code="no-earlier-recipient-list", status=409)
    await executor.command(f"{old}/people/struck", {"number": people[-1][0], "ground": "death"})
    await approve_list(case)
    await pay_list(installation, case)
    await case.stage.move_demo_clock(parse_local_time("2021-07-05 10:00", case.stage.time_zone))
    for do in ("complain", "decide-complaint"):
        await case.perform_action(ScriptedCaseAction(do=do, at="2021-07-05 10:00"))

    executor, new = await case.stage.get_client("executor"), f"{INTAKE}/applications/{case.application}"
    assert "copy-people" in [command["name"] for command in await executor.get(f"{new}/commands")]
    for _ in range(2):
        await executor.command(f"{new}/people/copy", {})
    assert "copy-people" not in [command["name"] for command in await executor.get(f"{new}/commands")]
    for act in case.example_case.acts[1:4]:
        for subject in (case.application, f"{case.application}:1", f"{case.application}:2"):
            await installation.wait_until_consistent(subject)
        state = await case.perform_action(act.model_copy(update={"at": "2021-07-05 11:00"}))
    assert (state["people"]["proposed"], state["people"]["paid"], state["people"]["sum"]) == (101, 1, "10605.00")
