"""What an agency reads of a benefit under Sozak's rules, granted on 4 December 2015. The MCI is 1,982 tenge."""

import json
from datetime import date
from functools import cache

import pytest

from shared.contracts.canonical import canonical
from shared.contracts.commission import Giving, GrantStopped, PaymentMade
from shared.contracts.money import Standing
from shared.contracts.personal import Personal
from shared.kernel.checks.catch_up import wait_until_subscriptions_caught_up
from shared.procedure.editions import load_all_editions, parse_edition
from tests.intake.agencies.feed.reading import read_to_the_end
from tests.intake.agencies.readings import CASES, get_status, look_up
from tests.intake.cases.sample_requests import HARDSHIP_PROCEDURE
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, PREFIX
from tests.intake.running_case import CITIZENS_PACKAGE, RunningCase
from tests.support.agencies import add_agency
from tests.support.law_today import local_time, shorten_hardship
from tests.support.waiting import eventually


@cache
def build_short_edition():
    edition = json.loads(load_all_editions()[HARDSHIP_PROCEDURE].text)
    shorten_hardship(edition["procedure"])
    return parse_edition(canonical(edition))


@pytest.fixture
def procedures():
    return {HARDSHIP_PROCEDURE: build_short_edition(), IDEAS_PROCEDURE: load_all_editions()[IDEAS_PROCEDURE]}


@pytest.fixture
async def case(counter):
    return await RunningCase.register(
        counter, build_short_edition(), "2015-11-23 10:20", unit="taukent", **CITIZENS_PACKAGE
    )


async def list_told_erasures(agency):
    events, _ = await read_to_the_end(await agency.log_in())
    return [event["subject"] for event in events if event["type"] == "reglament.person.erased.v1"]


async def test_lookup_follows_a_stop(counter, case):
    """1 MCI a month is granted from November 2015 to January 2016, and stopped from 1 December."""
    months = {"first": date(2015, 11, 1), "every": "month", "payments": 3}
    await case.receive_decision(
        "2015-12-04 10:00", gives=Giving(what="currency-fall", count="1", sum="1982.00", total="5946.00", **months)
    )
    await case.receive_notice("2015-12-07 10:00", "determine-granted")
    district = await (await add_agency(counter.operator, "lookup", procedures=[HARDSHIP_PROCEDURE])).log_in()
    elsewhere = await (await add_agency(counter.operator, "lookup", procedures=[IDEAS_PROCEDURE])).log_in()
    assert await look_up(district, IIN, 2016) == [("2015-11-01", "2016-01-31", False)]
    assert await look_up(elsewhere, IIN, 2016) == []
    stopped = {"ground": "moved-away", "since": date(2015, 12, 1), "owed": "0.00"}
    standing = Standing(due=(date(2015, 11, 1),), sums=("1982.00",), **stopped)
    stop = GrantStopped(happened_at=local_time("2016-01-05 10:00"), standing=standing, **stopped)
    await case.receive("commission", stop)
    assert await look_up(district, IIN, 2015) == [("2015-11-01", "2015-11-30", True)]
    assert await look_up(district, IIN, 2016) == []


async def test_erasure_reaches_exactly_the_agencies_that_had_the_person(counter, case, short_waits):
    """Goods worth 60 MCI are granted once, in December: 60 × 1,982 = 118,920."""
    december = date(2015, 12, 1)
    gives = Giving(what="hardship", count="60", sum="118920.00", total="118920.00", first=december)
    goods = Personal(person=case.account, text="Екі тонна көмір")
    await case.receive_decision("2015-12-04 10:00", gives=gives, in_kind=goods)
    rights = ("people", "lookup", "benefits", "applications", "people")
    agencies = [await add_agency(counter.operator, right, procedures=[HARDSHIP_PROCEDURE]) for right in rights]
    tax_office, district, e_sobes, workplace, idle = [await agency.log_in() for agency in agencies]
    path = f"{CASES}/{case.id}"
    assert (await e_sobes.get(f"{path}/benefits"))["items"] == []  # the case has not ended yet
    await case.receive_notice("2015-12-07 10:00", "determine-granted")
    settled = Standing(due=(), owed="0.00")
    handed_over = PaymentMade(
        happened_at=local_time("2015-12-07 11:00"), months=(december,), sum="118920.00", standing=settled
    )
    await case.receive("commission", handed_over)

    for _ in range(2):
        await tax_office.get(f"{path}/people")
    assert await look_up(district, IIN, 2015) == [("2015-12-01", "2015-12-31", False)]
    assert await look_up(district, IIN, 2016) == []
    [given] = (await e_sobes.get(f"{path}/benefits"))["items"]
    assert (given["kind"], given["sum"], given["months"]) == ("hardship", "118920.00", ["2015-12-01"])
    assert given["goods"] == "Екі тонна көмір"
    assert (await workplace.get(f"{path}/application"))["applicant"]["number"] == IIN
    await agencies[0].change(rights=["cases"], procedures=[IDEAS_PROCEDURE])

    # A disclosure that is handled after the erasure tells its agency in a commit of its own.
    assert await wait_until_subscriptions_caught_up(counter.node.store, counter.node.event_handler_runner.name)
    case.move_clock("2026-05-06 10:00")
    await counter.operator.command(f"{PREFIX}/persons/{case.account}/erasure")

    assert (await idle.get(f"{path}/people"))["items"] == (await e_sobes.get(f"{path}/benefits"))["items"] == []
    assert await look_up(district, IIN, 2015) == []
    assert await get_status(workplace, f"{path}/application") == 404
    await eventually(lambda: list_told_erasures(agencies[3]))  # one commit tells all agencies
    assert [await list_told_erasures(agency) for agency in agencies] == [[case.id]] * 4 + [[]]
