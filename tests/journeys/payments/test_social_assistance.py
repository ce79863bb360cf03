"""Social assistance after the grant: payments, stops and repayments, and concurrent applications from one household."""

import asyncio
from dataclasses import replace

import pytest

from reglament.client.client import Answered
from reglament.demo.driver import ExampleCaseDriver
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.journeys.social_assistance import grant_benefit, play_acts, prepare_hardship_case, prepare_short_case
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.confirming import send_confirmed
from tests.support.messages import list_step_messages


class TestMonthlyBenefit:
    async def test_cabinet_shows_payments_stop_and_repayment(self, installation: Installation) -> None:
        """The benefit is 1 MCI (1 982 tenge) a month from November 2015 to January 2016, and all three months are paid.

        The applicant moved away on 20 December, so December and January were overpaid. The applicant repays 1 000, and
        then the bank sends January back.
        """
        case = await grant_benefit(installation, "currency-fall")
        assert case.state["given"]["gives"]["sum"] == "1\N{NO-BREAK SPACE}982 tenge, every month, payments: 3"
        executor, path = await case.stage.get_client("executor"), f"/api/commission/v1/entitlements/{case.application}"
        await case.stage.move_demo_clock(case.parse_local_time("2016-01-05 10:00"))
        await send_confirmed(case.stage, f"{path}/payments")
        await executor.command(f"{path}/stop", {"ground": "moved-away", "since": "2015-12-20"})
        done = await send_confirmed(case.stage, f"{path}/returns", {"sum": "1000.00", "reference": "PP-21"})
        given = (await case.fetch_case_state(done["after"]))["given"]
        assert [p["sum"] for p in given["payments"]] == ["5946.00"]
        assert (given["stopped"]["since"], given["owed"]) == ("2015-12-01", "2964.00")
        assert (given["overpaid"], given["returned"], len(given["payments"][0]["months"])) == ("3964.00", "1000.00", 3)
        done = await send_confirmed(case.stage, f"{path}/sent-back", {"month": "2016-01-01", "reason": "-"})
        assert (await case.fetch_case_state(done["after"]))["given"]["owed"] == "982.00"

    async def test_benefit_resumes_after_a_mistaken_stop_and_blocks_erasure(self, installation: Installation) -> None:
        """November and December are paid on 7 December; January is still to come."""
        case = await grant_benefit(installation, "currency-fall")
        executor, path = await case.stage.get_client("executor"), f"/api/commission/v1/entitlements/{case.application}"
        await send_confirmed(case.stage, f"{path}/payments")
        request = {"number": case.applicant.number, "ground": "death", "since": "2015-12-05"}
        done = await executor.command("/api/commission/v1/payments/sozak-social/circumstances", request)
        assert (await case.fetch_case_state(done["after"]))["given"]["owed"] == "1982.00"
        done = await send_confirmed(case.stage, f"{path}/resumption", {"ground": "death", "reason": "-"})
        state = await case.fetch_case_state(done["after"])
        assert (state["given"]["stopped"], list_step_messages(state)[-1]["title"]) == (
            None,
            "The payments were stopped by mistake",
        )
        [received] = await (await case.get_applicant_client()).get("/api/cabinet/v1/received", after=done["after"])
        assert (received["paid_at"][:10], received["next"], received["owed"]) == ("2015-12-07", "2016-01-01", "0.00")
        await case.stage.move_demo_clock(case.parse_local_time("2021-05-06 10:00"))
        person = (await installation.load_case("intake", case.application)).person
        await installation.send_refused(
            installation.operator, f"/api/intake/v1/persons/{person}/erasure", code="grant-runs", status=409
        )


async def test_decision_made_on_paper_last_year_uses_last_years_index(installation: Installation) -> None:
    """60 × 1 982 = 118 920; by the index of 2016 it would be 127 260."""
    case = await prepare_short_case(installation, "hardship", "60")
    await case.play_until("register")
    await case.stage.move_demo_clock(case.parse_local_time("2016-01-12 10:00"))
    head, path = await case.stage.get_client("head"), f"/api/commission/v1/determinations/{case.application}/grant"
    await head.command(
        path, {"what": "hardship", "count": "60", "at": case.parse_local_time("2015-12-04 10:00").isoformat()}
    )
    state = await case.perform_action(case.example_case.acts[-1].model_copy(update={"at": "2016-01-12 12:00"}))
    assert state["given"]["gives"]["sum"] == "118\N{NO-BREAK SPACE}920 tenge"
    [received] = await (await case.get_applicant_client()).get("/api/cabinet/v1/received")
    assert received["most"] == "594600.00"  # 300 × 1 982


@pytest.mark.typesets
async def test_case_shows_the_household_and_the_receipt_mentions_originals(installation: Installation) -> None:
    case = await prepare_hardship_case(installation)
    state = await play_acts(case, until="pass-on")
    assert (bool(state["unit"]), len(state["household"]), state["documents"][0]["compared"]) == (True, 1, True)
    clerk = await case.stage.get_client("clerk")
    _, receipt = await clerk.file(f"/api/intake/v1/applications/{case.application}/receipt/paper")
    assert "оригиналы возвращены" in extract_pdf_text(receipt)


@pytest.mark.parametrize("day", ["31.02.2015", "24.11.2015"])
async def test_impossible_or_future_event_date_is_refused(installation: Installation, day: str) -> None:
    case = await prepare_hardship_case(installation)
    case.applicant = replace(case.applicant, project={**case.applicant.project, "happened_on": day})
    with pytest.raises(Answered) as refused:
        await case.perform_action(case.example_case.acts[0])
    assert "no-such-day" in str(refused.value.problem)


class TestConcurrentHouseholdApplications:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_spouses_are_not_both_granted_the_same_benefit_concurrently(self, installation: Installation) -> None:
        husband, wife = [await prepare_short_case(installation, "hardship", with_household=True) for _ in range(2)]
        wife.applicant = replace(wife.applicant, number=husband.applicant.relative, relative=husband.applicant.number)
        for spouse in (husband, wife):
            await spouse.intake.file_application(spouse.example_case.acts[0])
            await installation.wait_until_consistent(spouse.application)
        await husband.stage.move_demo_clock(husband.parse_local_time("2015-12-04 10:00"))
        head, details = await husband.stage.get_client("head"), list[str]()

        async def grant(entry: ExampleCaseDriver) -> str:
            try:
                path = f"/api/commission/v1/determinations/{entry.application}/grant"
                await head.command(path, {"what": "hardship", "count": "60"})
            except Answered as refused:
                details.append(refused.problem["detail"])
                return str(refused.problem["code"])
            return "granted"

        answers = await asyncio.gather(grant(husband), grant(wife))
        assert sorted(answers) == ["given-already", "granted"]
        assert (await (husband, wife)[answers.index("granted")].fetch_case_state(""))["number"] in details[0]
        await husband.stage.move_demo_clock(husband.parse_local_time("2016-01-05 10:00"))
        assert await grant((husband, wife)[answers.index("given-already")]) == "granted"
