"""A cancelled decision is made again in a successor case. The MCI of 2026 is 4,325 tenge."""

import asyncio
import re
from decimal import Decimal
from typing import Any

import pytest

from reglament.examples.loading import load_example_case
from services.intake.agencies.feed.disputes import convert_dispute_event_for_agencies
from services.intake.cases.application.domain import Application
from shared.case.loading import load_case
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.contracts.agency_events import GrantReinstatedData
from shared.contracts.successors import GrantReinstated
from tests.journeys.disputes.short_cases import (
    begin_chain,
    begin_unpaid_grant,
)
from tests.journeys.installation import Installation
from tests.journeys.successors import (
    COMMISSION,
    INTAKE,
    Chain,
    build_heard_refusal,
)
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.law_today import build_grant, prepare_case
from tests.support.messages import list_step_messages
from tests.support.whole_system import PROCEDURE

NEW_DECISION = {"do": "determine", "at": "2026-05-20 10:00"}


async def test_cancelled_refusal_is_granted_from_the_month_of_applying(installation: Installation) -> None:
    """Cancelled on 13 May, the decision is due in 8 working days. March to December are 10 months, of which 3 are due."""
    chain = await begin_chain(installation, budget=43_250)
    await chain.play(*build_heard_refusal(), {"do": "notify", "at": "2026-03-12 10:00"})
    old, documents = chain.application, await chain.download_documents(chain.application)
    state = await chain.cancel_refusal("2026-05-13 11:00")
    assert state["decision_due"] == "2026-05-25T18:30:00+05:00"
    assert [earlier["id"] for earlier in state["succession"]["predecessors"]] == [old]
    assert [message["template"] for message in list_step_messages(state)] == ["registered-anew"]

    await chain.play(NEW_DECISION | {"what": "taught-at-home"}, {"do": "notify", "at": "2026-05-20 11:00"})
    entitlement = await chain.get("executor", f"{COMMISSION}/entitlements/{chain.application}")
    assert (entitlement["due"], entitlement["months"][0]) == ("12975.00", "2026-03-01")
    assert await chain.get_budget_left() == "0.00"

    assert await chain.download_documents(old) == documents
    assert (await chain.get("head", f"{INTAKE}/applications/{old}"))["remedies"] is None
    assert (
        await chain.send_refused("head", f"{INTAKE}/applications/{old}/cancellation", reason="-")
        == "decision-already-cancelled"
    )
    determined = (await installation.load_case("commission", old)).events.values()
    [code] = [event.body.codes["refusal"].text for event in determined if event.name == "ApplicationDetermined"]  # type: ignore[attr-defined]
    found = await installation.http.post(f"{COMMISSION}/papers/codes/searches", json={"code": code})
    assert found.json()["cancelled"] == {"on": "2026-05-13", "replaced_by": state["number"]}


async def test_successor_annulled_by_an_earlier_release_leaves_the_old_benefit(installation: Installation) -> None:
    """Of a million, 100 MCI leave 567,500 tenge, and 60 MCI leave 740,500."""
    chain, benefit = await begin_unpaid_grant(installation), {"what": "living-alone", "count": "100"}
    old = chain.application
    await chain.cancel_on_complaint("2026-05-13 11:00")
    await chain.play(NEW_DECISION | benefit)
    await chain.send(
        "head", f"{COMMISSION}/determinations/{chain.application}/corrections/grant", correction="-", **benefit
    )
    assert await chain.get_budget_left() == "567500.00"
    assert await chain.send_refused("executor", f"{COMMISSION}/entitlements/{old}/payments") == "nothing-due"

    annulment = f"{INTAKE}/applications/{chain.application}/annulment"
    assert await chain.send_refused("head", annulment, reason="-") == "successor-not-annullable"
    work = await installation.system.nodes["intake"].begin_unit_of_work()
    case = await load_case(work, chain.application)
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.request_annulment("-", work.now)
    work.save_aggregate(application)
    await work.commit()
    await installation.wait_until_consistent(chain.application)
    rows = (await chain.get("head", f"{INTAKE}/register?limit=100"))["items"]
    assert [(row["outcome"], row["sum"]) for row in rows if row["id"] in (old, chain.application)] == [
        ("granted", "259500.00")
    ]
    assert await chain.get_budget_left() == "740500.00"
    old_case = await installation.load_case("intake", old)
    reinstated = old_case.get_latest_event(GrantReinstated)
    assert convert_dispute_event_for_agencies(old_case, reinstated) == (GrantReinstatedData, {})
    chain.driver.application = old
    assert await chain.pay() == "259500.00"


@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
async def test_concurrent_cancellations_register_one_successor(installation: Installation) -> None:
    chain = await begin_chain(installation)
    await chain.play(*build_heard_refusal(), {"do": "notify", "at": "2026-03-12 10:00"})
    head, path = await chain.driver.stage.get_client("head"), f"{INTAKE}/applications/{chain.application}/cancellation"
    responses = await asyncio.gather(*(installation.send(head, path, {"reason": "-"}) for _ in range(4)))
    assert sorted(response.is_success for response in responses) == [False, False, False, True]
    await chain.move_to_successor()
    assert len((await (await chain.driver.get_applicant_client()).get("/api/cabinet/v1/applications"))["items"]) == 2


@pytest.mark.exhaustive
@pytest.mark.usefixtures("paper_sittings")
async def test_successor_of_a_signed_contract_covers_only_the_difference(installation: Installation) -> None:
    register, *acts = build_grant_acts("2026-03-02")
    chain = Chain(installation, await prepare_case(installation, build_grant(), [register]))
    await chain.play(register)
    asked = Decimal((await installation.load_case("intake", chain.application)).requested_amount)
    await chain.set_budget(asked)
    sit = next(place for place, act in enumerate(acts) if act["do"] == "sit") + 1
    await chain.play(*acts[:sit])
    await chain.send("secretary", f"{chain.driver.sittings.agenda_item_api_path}/proposal", sum=str(asked - 100_000))
    await chain.play(*acts[sit:])

    await chain.cancel_on_complaint("2026-05-13 11:00")
    acts = build_grant_acts("2026-05-14")[1:]
    await chain.play(*acts[:sit])
    lower = str(asked - 100_001)
    assert (
        await chain.send_refused("secretary", f"{chain.driver.sittings.agenda_item_api_path}/proposal", sum=lower)
        == "less-than-before"
    )
    state = await chain.play(*acts[sit:])
    assert (state["awarded"], state["succession"]["contract_sum"]) == (f"{asked:.2f}", "100000.00")
    order = find_payment_order_of_case(await installation.load_case("commission", chain.application))
    contract = await chain.get("head", f"{COMMISSION}/contracts/{chain.application}")
    assert "100000.00" in {re.sub(r"[^\d.]", "", said["value"]) for said in contract["says"]}
    assert (order and order.sum, await chain.get_reserved()) == (
        "100000.00",
        f"{asked:.2f}",
    )


def build_grant_acts(day: str) -> list[dict[str, Any]]:
    """Return the acts of the bundled granted case, with a unanimous vote, all on one day and ten minutes apart."""
    acts = [
        act.model_dump(exclude_unset=True, exclude={"receipt", "stated", "sitting", "absent", "against"})
        for act in load_example_case(PROCEDURE, "granted")[1].acts
    ]
    acts = [act | {"in_favour": 5} if act["do"] == "decide" else act for act in acts]
    timed = [act | {"at": f"{day} {10 + place // 6}:{place % 6}0"} for place, act in enumerate(acts)]
    return [
        act | {"sitting": timed[place + 1]["at"]} if act["do"] == "convene" else act for place, act in enumerate(timed)
    ]
