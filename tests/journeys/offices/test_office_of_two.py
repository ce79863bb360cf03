"""An office of two people does all the work of a case. The commission's members have no accounts."""

from dataclasses import replace

import pytest

from reglament.demo.environment import DemoEnvironment
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.journeys.successors import COMMISSION, Chain, build_heard_refusal, get_state
from tests.support.law_today import HARDSHIP_ACTS, build_hardship, local_time, prepare_case, remove_examination

REGISTRATION = HARDSHIP_ACTS[0]
SEAT_BY_MEMBER = {"Болат Есенов": "chair", "Ирина Павлова": "member", "Сергей Ли": "member"}


async def hire_two_people(installation: Installation, stage: DemoEnvironment) -> DemoEnvironment:
    """Return a stage on which one person has every part of a script but the head's."""
    offices = [stage.provider_code]
    worker = await hire_official(installation, ["chancellery", "executor", "secretary"], offices)
    head = await hire_official(installation, ["head"], offices)
    office = DemoEnvironment(stage.http, stage.operator, stage.published)
    for handle in ("clerk", "executor", "secretary"):
        await office.add_user(handle, worker.number, worker.account)
    await office.add_user("head", head.number, head.account)
    return office


async def form_body(installation: Installation, office: DemoEnvironment) -> list[str]:
    """Return the ids of the members."""
    body = {"kind": "special-commission", "provider": office.provider_code}
    office.body = (await office.operator.command(f"{COMMISSION}/bodies", body))["id"]
    path = f"{COMMISSION}/bodies/{office.body}"
    secretary = {"account": office.accounts["secretary"], "seat": "secretary", "since": "2026-01-01"}
    await office.operator.command(f"{path}/appointments", secretary)
    members = [
        {"name": name, "iin": installation.new_iin(), "seat": seat, "since": "2026-01-01"}
        for name, seat in SEAT_BY_MEMBER.items()
    ]
    return [(await office.operator.command(f"{path}/appointments-by-name", member))["id"] for member in members]


async def hold_sitting(chain: Chain, members: list[str], day: str) -> None:
    """The members vote for 1 MCI a month, and sign the protocol on paper."""
    await chain.play({"do": "convene", "at": f"{day} 09:00", "sitting": f"{day} 10:00"})
    await chain.driver.stage.move_demo_clock(local_time(f"{day} 10:00"))
    item = {"application": chain.application, "what": "taught-at-home", "votes": "for"}
    await chain.send("secretary", f"{chain.driver.sittings.path}/results", present=members, items=[item])
    await chain.play({"do": "draw-protocol", "at": f"{day} 11:00"}, {"do": "sign-protocol", "at": f"{day} 12:00"})


@pytest.mark.usefixtures("paper_sittings")
async def test_two_people_take_a_case_from_its_refusal_to_a_repaid_debt(installation: Installation) -> None:
    """March to May are 3 × 4,325 tenge. The recipient moved away in April, and so owes two months."""
    driver = await prepare_case(installation, remove_examination(build_hardship("two-people")), [REGISTRATION])
    office = await hire_two_people(installation, driver.stage)
    members = await form_body(installation, office)
    chain = Chain(installation, replace(driver, stage=office))
    await chain.play(REGISTRATION)
    await hold_sitting(chain, members, "2026-03-04")
    refused = await chain.play(*build_heard_refusal(), {"do": "notify", "at": "2026-03-12 10:00"})
    assert refused["result"]["outcome"] == "refused"

    await chain.cancel_on_complaint("2026-05-13 11:00")
    await hold_sitting(chain, members, "2026-05-14")
    await chain.decide("2026-05-15")
    assert await chain.pay() == "12975.00"

    entitlement = f"{COMMISSION}/entitlements/{chain.application}"
    await chain.send("executor", f"{entitlement}/stop", ground="moved-away", since="2026-04-10")
    assert (await get_state(chain))["given"]["owed"] == "8650.00"
    await chain.send_confirmed(f"{entitlement}/returns", sum="8650", reference="PP-1")
    assert (await get_state(chain))["given"]["owed"] == "0.00"
