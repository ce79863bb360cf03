"""A case under the wrong IIN is annulled by whichever service has custody, and costs the IIN's holder nothing."""

from dataclasses import replace
from datetime import datetime
from decimal import Decimal

from shared.contracts.commission import ApplicationDetermined
from tests.journeys.filing import COMMISSION, INTAKE, NOTIFICATION
from tests.journeys.households import IBAN, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import HARDSHIP, prepare_example_case
from tests.journeys.social_assistance import prepare_short_case

REASON = {"reason": "The IIN is the neighbour's"}


async def test_annulment_before_the_notice_frees_the_budget_and_the_yearly_claim(installation: Installation) -> None:
    wrong = await prepare_short_case(installation, what="sanatorium")
    await wrong.play_until("determine")
    await installation.wait_until_consistent(wrong.application)
    budget, path = f"{COMMISSION}/budgets/sozak-social/2015", f"{INTAKE}/applications/{wrong.application}"
    reserved = await installation.get("head", budget)
    granted = (await installation.load_case("commission", wrong.application)).get_latest_event(ApplicationDetermined)
    counted = (await installation.get("head", f"{INTAKE}/register"))["total"]

    await installation.send_ok("clerk", f"{path}/annulment", REASON)
    await installation.wait_until_consistent(wrong.application)

    state = await installation.get("head", f"{NOTIFICATION}/applications/{wrong.application}")
    assert (state["status"]["code"], state["given"], state["messages"]) == ("withdrawn", None, [])
    assert granted
    assert granted.gives
    freed = Decimal((await installation.get("head", budget))["left"]) - Decimal(reserved["left"])
    assert freed == Decimal(granted.gives.total)
    assert (await installation.get("head", f"{INTAKE}/register"))["total"] == counted - 1
    cabinet = installation.make_applicant_client((await installation.get("head", path))["applicant"]["account"])
    assert (await cabinet.get("/api/cabinet/v1/applications"))["items"] == []

    own = await prepare_short_case(installation, what="sanatorium")
    own.applicant = replace(own.applicant, number=wrong.applicant.number)
    assert (await own.play_all_actions())["status"]["code"] == "assistance"
    await installation.wait_until_consistent(own.application)
    late = f"{INTAKE}/applications/{own.application}/annulment"
    await installation.send_refused("clerk", late, REASON, code="case-ended", status=409)


async def test_annulled_case_shows_neither_the_account_nor_the_history_of_the_wrong_person(
    installation: Installation,
) -> None:
    stage, number = (await prepare_example_case(installation, HARDSHIP)).stage, installation.new_iin()
    await stage.move_demo_clock(datetime.fromisoformat("2015-11-23T10:00+06:00"))
    own = await register_household(installation, "shu", "Ким Ольга", "Шу, 2", number)
    documents = [{"code": "identity", "sheets": 2, "compared": True}]
    wrong = await register_household(installation, "shu", "Бекова Дана", "Шу, 14", number, documents=documents)
    clerk, path = await stage.get_client("clerk"), f"{INTAKE}/applications/{wrong}"
    assert [item["id"] for item in (await clerk.get(f"{path}/history"))["items"]] == [own]

    await installation.send_ok(clerk, f"{path}/annulment", REASON)
    await installation.wait_until_consistent(wrong)

    assert (await clerk.get(f"{path}/history"))["items"] == []
    [again] = [command for command in await clerk.get(f"{path}/commands") if command["name"] == "register-again"]
    assert again["form"]["properties"]["address"]["default"] == "Шу, 14"
    assert IBAN not in str(again)
