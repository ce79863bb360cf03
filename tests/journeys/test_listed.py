"""Assistance for everybody on a list: taken in by its table, doubles and the dead struck, paid, and seen by each of them."""

from dataclasses import replace
from typing import Any

import pytest

from reglament.client.client import Answered, Client
from reglament.demo.driver import Driver
from reglament.demo.people import PASSWORD
from reglament.demo.stage import InventedApplicant
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from services.intake.people import handlers
from services.intake.people.refusals import StruckAlready
from tests.journeys.conftest import WITHIN_ONE_SERVICE
from tests.journeys.town import Town
from tests.papers.reading import words

CODE, INTAKE = "sozak-2015/memorial-days", "/api/intake/v1"
COMMISSION = "/api/commission/v1"


def table(*people: tuple[str, str]) -> dict[str, Any]:
    rows = [f"{place};{number};{name}" for place, (number, name) in enumerate(people, 1)]
    return {"table": ("list.csv", "\n".join(["№;ЖСН;Аты-жөні", *rows]).encode(), "text/csv")}


async def proposed(town: Town, *people: tuple[str, str]) -> Driver:
    published, worked = load(CODE, "granted")
    case = Driver(await town.stage_of(CODE, instant(worked.acts[0].at, published.edition.act.zone)), worked)
    case.applicant = replace(case.applicant, people=people)
    await case.act(worked.acts[0])
    return case


async def approved(case: Driver) -> None:
    for act in case.worked.acts[1:3]:
        await case.act(act)


async def paid(town: Town, case: Driver) -> dict[str, Any]:
    """The cabinet may know it before intake, which shows the list and its first part."""
    state = await case.act(case.worked.acts[3])
    for subject in (case.application, f"{case.application}:1"):
        await town.settled(subject)
    return state


async def test_who_is_on_two_lists_is_paid_once_and_the_dead_arent(town: Town) -> None:
    """5 MCI of 2016 are 5 × 2 121 = 10 605. Of the first list's three one has died: two are paid. Of the second list's two one is
    on the first: one is paid."""
    aigul, bekzat, dana, erlan = [(town.newcomer(), name) for name in ("Айгүл", "Бекзат", "Дана", "Ерлан")]
    first, second = await proposed(town, aigul, bekzat, dana), await proposed(town, bekzat, erlan)
    executor = await first.stage.as_("executor")
    dead = {"number": dana[0], "ground": "death"}
    await executor.command(f"{INTAKE}/applications/{first.application}/people/struck", dead)
    for case in (first, second):
        await approved(case)
    people = [(await paid(town, case))["people"] for case in (first, second)]
    assert [(p["proposed"], p["struck"], p["paid"], p["sum"]) for p in people] == [
        (3, 1, 2, "21210.00"),
        (2, 1, 1, "10605.00"),
    ]
    lines = (await executor.get(f"{INTAKE}/applications/{second.application}/people"))["lines"]
    number = (await first.state(""))["number"]
    assert [(line["name"], line["elsewhere"]) for line in lines] == [("Бекзат", number), ("Ерлан", None)]
    found = await executor.command(f"{INTAKE}/applications/searches", {"sought": aigul[0]})
    assert [line["number"] for line in found["items"]] == [number]


@WITHIN_ONE_SERVICE
async def test_who_stands_in_one_table_twice_is_paid_once_and_shown_as_a_double(town: Town) -> None:
    """Four rows, three people: 3 × 10 605 = 31 815."""
    aigul, bekzat, dana = [(town.newcomer(), name) for name in ("Айгүл", "Бекзат", "Дана")]
    case = await proposed(town, aigul, bekzat, (bekzat[0], "БЕКЗАТ"), dana)
    executor = await case.stage.as_("executor")
    shown = await executor.get(f"{INTAKE}/applications/{case.application}/people/repeated")
    assert (shown["people"], shown["repeated"], [line["name"] for line in shown["lines"]]) == (3, 1, ["Бекзат"])
    await approved(case)
    assert (await paid(town, case))["people"]["sum"] == "31815.00"
    decision, *_ = await executor.get(f"{COMMISSION}/applications/{case.application}/papers")
    told = words((await executor.file(decision["href"]))[1])
    assert [said in told for said in ("об утверждении списка", "Человек в списке 3", "31 815 ₸")] == [True] * 3


@WITHIN_ONE_SERVICE
async def test_a_list_that_broke_off_is_asked_for_again_until_it_is_whole(
    town: Town, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def breaks_off(*_: object) -> str:
        raise StruckAlready

    async def asked_for() -> bool:
        offered = await clerk.get(f"{INTAKE}/applications/{case.application}/commands")
        return "propose-people" in [command["name"] for command in offered]

    published, worked = load(CODE, "granted")
    case = Driver(await town.stage_of(CODE, instant(worked.acts[0].at, published.edition.act.zone)), worked)
    case.applicant, clerk = replace(case.applicant, people=((town.newcomer(), "Айгүл"),)), await case.stage.as_("clerk")
    with monkeypatch.context() as patch:
        patch.setattr(handlers, "take_part", breaks_off)
        with pytest.raises(Answered):
            await case.act(worked.acts[0])
    assert await asked_for()
    file = {"table": ("list.csv", case.applicant.list_of_people(), "text/csv")}
    await clerk.command(f"{INTAKE}/applications/{case.application}/people", files=file)
    assert not await asked_for()


async def test_whoever_is_given_it_has_a_letter_and_nobody_else(town: Town) -> None:
    """5 MCI of 2016 are 5 × 2 121 = 10 605."""
    aigul, bekzat = (town.newcomer(), "Айгүл Омарова"), (town.newcomer(), "Бекзат Әлімов")
    case = await proposed(town, aigul, bekzat)
    clerk, at = await case.stage.as_("clerk"), f"{INTAKE}/applications/{case.application}/people"
    with pytest.raises(Answered) as refused:
        await clerk.file(f"{at}/letters")
    assert refused.value.status == 404
    await clerk.command(f"{at}/struck", {"number": bekzat[0], "ground": "moved-away"})
    await approved(case)
    await paid(town, case)
    assert (await clerk.get(at))["letters"] == 1
    _, letters = await clerk.file(f"{at}/letters")
    told = words(letters)
    assert "Айгүл Омарова" in told
    assert "5 МРП × 2 121 тенге" in told
    assert "9 мая 2016 года" in told
    assert "Бекзат" not in told


async def test_a_table_with_a_wrong_cell_is_refused_whole_and_names_it(town: Town) -> None:
    case = await proposed(town, (town.newcomer(), "Айгүл"))
    clerk = await case.stage.as_("clerk")
    wrong = table((town.newcomer(), "Бекзат"), ("900101300018", "Дана"))
    with pytest.raises(Answered) as refused:
        await clerk.command(f"{INTAKE}/applications/{case.application}/people", files=wrong)
    assert refused.value.problem["code"] == "wrong-list"
    assert [error["pointer"] for error in refused.value.problem["errors"]] == ["/file/B3"]


async def test_who_is_erased_from_a_list_leaves_the_others_readable(town: Town) -> None:
    """Five years after the list was paid, which is how long it is kept."""
    erased, kept = town.newcomer(), town.newcomer()
    case = await proposed(town, (erased, "Айгүл"), (kept, "Бекзат"))
    await approved(case)
    await paid(town, case)
    operator = case.stage.operator
    known = {"number": erased, "name": "Айгүл", "grants": [{"role": "applicant"}], "password": PASSWORD}
    account = (await operator.command(f"{INTAKE}/accounts", known))["id"]
    await case.stage.move_clock(instant("2021-05-06 10:00", "Asia/Almaty"))
    await operator.command(f"{INTAKE}/persons/{account}/erasure")
    executor = await case.stage.as_("executor")
    lines = (await executor.get(f"{INTAKE}/applications/{case.application}/people"))["lines"]
    assert [(line["name"], line["number"]) for line in lines] == [(None, None), ("Бекзат", kept)]


async def test_somebody_on_a_list_sees_what_they_receive_without_having_applied(town: Town) -> None:
    number = town.newcomer()
    case = await proposed(town, (number, "Айгүл Серікқызы"))
    await approved(case)
    await paid(town, case)
    operator = case.stage.operator
    known = {"number": number, "name": "Айгүл Серікқызы", "grants": [], "password": PASSWORD}
    await operator.command(f"{INTAKE}/accounts", known)
    caller: Client = await operator.log_in(number, PASSWORD)
    [received] = await caller.get("/api/cabinet/v1/received")
    assert (received["sum"], received["day"]) == ("10\N{NO-BREAK SPACE}605 tenge", "2016-05-09")
    assert received["paid_at"].startswith("2016-05-05")


async def test_who_was_stopped_is_struck_in_everybodys_sight_and_not_erased_while_they_owe(town: Town) -> None:
    """Paid 10 605 on 5 May, having left on 17 April."""
    left = town.newcomer()
    case = await proposed(town, (town.newcomer(), "Бекзат"), (left, "Айгүл"))
    await approved(case)
    await paid(town, case)
    executor, said = await case.stage.as_("executor"), {"number": left, "ground": "moved-away", "since": "2016-04-17"}
    after = (await executor.command(f"{COMMISSION}/payments/sozak-social/circumstances", said))["after"]
    await town.settled(f"{case.application}:1")
    at = f"{INTAKE}/applications/{case.application}/people"
    [line] = (await (await case.cabinet()).get(f"{at}/struck"))["lines"]
    assert (line["name"], line["struck"], (await executor.get(at))["letters"]) == ("Айгүл", "Moved away for good", 1)
    herself = town.applicant(line["person"])
    assert (await town.send(herself, at, method="GET")).status_code == 404
    [received] = await herself.get("/api/cabinet/v1/received", after=after)
    assert (received["stopped"], received["owed"]) == (line["struck"], "10605.00")
    await case.stage.move_clock(instant("2021-05-06 10:00", "Asia/Almaty"))
    erasure = f"{INTAKE}/persons/{line['person']}/erasure"
    await town.refused(town.operator, erasure, code="grant-runs", status=409)
    owing = await executor.get(f"{COMMISSION}/payments/sozak-social/entitlements", part="owing", after=after)
    [share] = [one["id"] for one in owing["items"] if one["iin"] == left]
    await executor.command(f"{COMMISSION}/entitlements/{share}/returns", {"sum": "10605.00"})
    await town.settled(f"{case.application}:1")
    await town.do(town.operator, erasure)
    assert (await executor.get(f"{COMMISSION}/entitlements/{share}"))["name"] == ""


@WITHIN_ONE_SERVICE
async def test_people_are_read_and_written_to_unit_by_unit(town: Town, monkeypatch: pytest.MonkeyPatch) -> None:
    """Sozak's 99 come first, so Taukent's two stand in two parts."""
    people = [("Айгүл", "Таукент"), *[("Бекзат", "Созақ")] * 99, ("Дана", "Таукент")]
    rows = ["ЖСН;Аты-жөні;Ауылдық округ", *(f"{town.newcomer()};{name};{unit}" for name, unit in people)]
    monkeypatch.setattr(InventedApplicant, "list_of_people", lambda _: "\n".join(rows).encode())
    case = await proposed(town, ("", ""))
    await approved(case)
    await paid(town, case)
    await town.settled(f"{case.application}:2")
    clerk, at = await case.stage.as_("clerk"), f"{INTAKE}/applications/{case.application}/people"
    last = await clerk.get(at, unit=1, page=2)
    assert (last["units"], last["pages"], len(last["lines"])) == ([["Созақ", 99], ["Таукент", 2]], 2, 49)
    kept = await town.system.nodes["intake"].log.streams([f"people:{case.application}", f"people:{case.application}:2"])
    assert ["Таукент" in row.data for row in kept] == [False, False]
    told = words((await clerk.file(f"{at}/letters?unit=2"))[1])
    assert [name in told for name in ("Айгүл", "Бекзат", "Дана")] == [True, False, True]
