"""What becomes of assistance after it was granted: paid, stopped, given back; and two of one household who ask at once."""

import asyncio
from dataclasses import replace
from typing import Any

import pytest

from reglament.client.client import Answered
from reglament.demo.driver import Driver
from reglament.demo.worked_case import WorkedCase, instant
from reglament.demo.worked_cases import load
from shared.identity.roles import Grant, Role
from tests.journeys.conftest import WITHIN_ONE_SERVICE
from tests.journeys.town import Town
from tests.papers.reading import words

CODE = "sozak-2015/hardship"


async def driver(town: Town, what: str | None = None, count: str | None = None) -> Driver:
    """Somebody for whom the granted case is played; `what` is proposed in the place of what that one was given."""
    published, worked = load(CODE, "granted")
    acts = [
        act.model_copy(update={"what": what, "count": count} if what and act.do == "sit" else {}) for act in worked.acts
    ]
    stage = await town.stage_of(CODE, instant(worked.acts[0].at, published.edition.act.zone))
    return Driver(stage, WorkedCase(**{**dict(worked), "acts": tuple(acts)}))


async def played(driver: Driver, until: str | None = None) -> dict[str, Any]:
    """As far as the first act that does this."""
    state: dict[str, Any] = {}
    for act in driver.worked.acts:
        if act.do == until:
            break
        state = await driver.act(act)
    return state


class TestAMonthlyPayment:
    async def test_is_paid_stopped_and_given_back_in_the_cabinets_sight(self, town: Town) -> None:
        """1 MCI of 2015 a month from November 2015 to January 2016; by 4 January three times 1 982 are paid. The applicant
        moved away on 20 December: December and January were too much. 1 000 come back, then the bank sends January back."""
        case = await driver(town, "currency-fall")
        state = await played(case)
        assert state["given"]["gives"]["sum"] == "1\N{NO-BREAK SPACE}982 tenge, every month, payments: 3"
        executor, path = await case.stage.as_("executor"), f"/api/commission/v1/entitlements/{case.application}"
        await case.stage.move_clock(case.instant("2016-01-05 10:00"))
        await executor.command(f"{path}/payments", {})
        await executor.command(f"{path}/stop", {"ground": "moved-away", "since": "2015-12-20"})
        done = await executor.command(f"{path}/returns", {"sum": "1000.00"})
        given = (await case.state(done["after"]))["given"]
        assert [p["sum"] for p in given["payments"]] == ["5946.00"]
        assert (given["stopped"]["since"], given["owed"]) == ("2015-12-01", "2964.00")
        assert (given["overpaid"], given["returned"], len(given["payments"][0]["months"])) == ("3964.00", "1000.00", 3)
        done = await executor.command(f"{path}/sent-back", {"month": "2016-01-01", "reason": "-"})
        assert (await case.state(done["after"]))["given"]["owed"] == "982.00"

    async def test_goes_on_after_a_mistaken_stop_and_keeps_its_recipient_from_erasure(self, town: Town) -> None:
        """November and December are paid on 7 December; January is still to come."""
        case = await driver(town, "currency-fall")
        await played(case)
        executor, path = await case.stage.as_("executor"), f"/api/commission/v1/entitlements/{case.application}"
        await town.settled(case.application)
        await executor.command(f"{path}/payments", {})
        said = {"number": case.applicant.number, "ground": "death", "since": "2015-12-05"}
        done = await executor.command("/api/commission/v1/payments/sozak-social/circumstances", said)
        assert (await case.state(done["after"]))["given"]["owed"] == "1982.00"
        done = await executor.command(f"{path}/resumption", {"ground": "death", "reason": "-"})
        state = await case.state(done["after"])
        assert (state["given"]["stopped"], state["messages"][-1]["title"]) == (
            None,
            "The payments were stopped by mistake",
        )
        [received] = await (await case.cabinet()).get("/api/cabinet/v1/received", after=done["after"])
        assert (received["paid_at"][:10], received["next"], received["owed"]) == ("2015-12-07", "2016-01-01", "0.00")
        await case.stage.move_clock(case.instant("2021-05-06 10:00"))
        person = (await town.case("intake", case.application)).person
        await town.refused(town.operator, f"/api/intake/v1/persons/{person}/erasure", code="grant-runs", status=409)


@WITHIN_ONE_SERVICE
async def test_what_was_decided_on_paper_last_year_counts_by_last_years_index(town: Town) -> None:
    """60 × 1 982 = 118 920; by the index of 2016 it would be 127 260."""
    case = await driver(town)
    await played(case, until="determine")
    await case.stage.move_clock(case.instant("2016-01-12 10:00"))
    head, path = await case.stage.as_("head"), f"/api/commission/v1/determinations/{case.application}/grant"
    await head.command(path, {"at": case.instant("2015-12-04 10:00").isoformat()})
    told = await case.act(case.worked.acts[-1].model_copy(update={"at": "2016-01-12 12:00"}))
    assert told["given"]["gives"]["sum"] == "118\N{NO-BREAK SPACE}920 tenge"
    [received] = await (await case.cabinet()).get("/api/cabinet/v1/received")
    assert received["most"] == "594600.00"  # 300 × 1 982


@WITHIN_ONE_SERVICE
async def test_the_site_commission_reads_who_lives_where_and_the_receipt_tells_of_the_originals(town: Town) -> None:
    case = await driver(town)
    state = await played(case, until="report")
    assert (bool(state["unit"]), len(state["household"]), state["documents"][0]["compared"]) == (True, 1, True)
    _, receipt = await (await case.stage.as_("clerk")).file(
        f"/api/intake/v1/applications/{case.application}/receipt/paper"
    )
    assert "оригиналы возвращены" in words(receipt)


@WITHIN_ONE_SERVICE
@pytest.mark.parametrize("day", ["31.02.2015", "24.11.2015"])
async def test_nobody_applies_for_what_happened_on_no_day_or_tomorrow(town: Town, day: str) -> None:
    case = await driver(town)
    case.applicant = replace(case.applicant, project={**case.applicant.project, "happened_on": day})
    with pytest.raises(Answered) as refused:
        await case.act(case.worked.acts[0])
    assert "no-such-day" in str(refused.value.problem)


@WITHIN_ONE_SERVICE
async def test_a_vote_is_not_closed_before_it_is_said_what_is_to_be_given(town: Town) -> None:
    """Else votes that are put right afterwards would grant what nobody could give."""
    case = await driver(town)
    await played(case, until="sit")
    sits = next(act for act in case.worked.acts if act.do == "sit")
    await case.stage.move_clock(case.instant(sits.at))
    at, there = f"/api/commission/v1/sittings/{case.sitting}", [case.stage.accounts[one] for one in case.present]
    await case.do("secretary", f"{at}/roll-call", {"present": there})
    await case.do("secretary", f"{at}/items/{case.application}/note", {"note": "-"})
    offered = await (await case.stage.as_("secretary")).get(f"{at}/commands")
    [helps] = [one["form"]["properties"]["what"]["oneOf"] for one in offered if one["name"] == "propose-help"]
    assert [one["title"] for one in helps[:2]] == ["Outdoor wheelchair: 50 MCI", "Indoor wheelchair: 21,5 MCI"]
    secretary, said = await case.stage.as_("secretary"), {"reasons": "-", "silent": there}
    decision = f"{at}/items/{case.application}/decision"
    await town.refused(secretary, decision, said, code="nothing-proposed", status=409)


@WITHIN_ONE_SERVICE
async def test_officials_elsewhere_are_not_told_how_many_live_in_a_household(town: Town) -> None:
    case = await driver(town)
    await played(case, until="compute-income")
    elsewhere = town.holder(None, Grant(role=Role.EXECUTOR, provider="karaganda-region"))
    path, said = f"/api/expertise/v1/applications/{case.application}/income", {"incomes": {}, "findings": "-"}
    await town.refused(elsewhere, path, said, code="not-your-provider", status=403)


@WITHIN_ONE_SERVICE
class TestHusbandAndWife:
    async def test_are_not_both_given_for_the_same_fire_however_close_together(self, town: Town) -> None:
        husband, wife = [await driver(town) for _ in range(2)]
        wife.applicant = replace(wife.applicant, number=husband.applicant.relative, relative=husband.applicant.number)
        for one in (husband, wife):
            await played(one, until="determine")
        await husband.stage.move_clock(husband.instant("2015-12-04 10:00"))
        head, details = await husband.stage.as_("head"), list[str]()

        async def grant(one: Driver) -> str:
            try:
                await head.command(f"/api/commission/v1/determinations/{one.application}/grant", {})
            except Answered as refused:
                details.append(refused.problem["detail"])
                return str(refused.problem["code"])
            return "granted"

        answers = await asyncio.gather(grant(husband), grant(wife))
        assert sorted(answers) == ["given-already", "granted"]
        assert (await (husband, wife)[answers.index("granted")].state(""))["number"] in details[0]
        await husband.stage.move_clock(husband.instant("2016-01-05 10:00"))
        assert await grant((husband, wife)[answers.index("given-already")]) == "granted"
