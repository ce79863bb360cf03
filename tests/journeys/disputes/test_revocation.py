"""The head cancels a grant that was obtained with false documents, and a satisfied complaint restores it."""

from decimal import Decimal
from io import BytesIO
from typing import Any

import pytest
from openpyxl import load_workbook

from services.intake.agencies.disclosure.grants import get_benefit_granted_to_applicant
from services.intake.offices.history.queries import _build_history_entry_for_application
from tests.journeys.competitions import Call, replace_call_money
from tests.journeys.disputes.short_cases import DECISION, begin_chain
from tests.journeys.erasure import open_path
from tests.journeys.installation import Installation, Json
from tests.journeys.successors import (
    COMMISSION,
    INTAKE,
    Chain,
    get_state,
    read_document,
    send_as_applicant,
)
from tests.support.law_today import build_competition, local_time

pytestmark = pytest.mark.usefixtures("paper_sittings")
REASONS = "Анықтама жалған."


async def revoke(chain: Chain, debt: str | None = None) -> Json:
    """Announce on Monday 6 April, and revoke on the third working day after it."""
    path = f"{INTAKE}/applications/{chain.application}"
    await chain.driver.stage.move_demo_clock(local_time("2026-04-06 10:00"))
    assert await chain.send_refused("head", f"{path}/revocation", reasons=REASONS) == "revocation-not-announced"
    assert "intend-revocation" in {command["name"] for command in await chain.get("head", f"{path}/commands")}
    await chain.send("head", f"{path}/revocation/announcement", reasons=REASONS)
    [notice] = [one for one in (await get_state(chain))["messages"] if one["template"] == "revocation-intended"]
    assert ("at most" in notice["text"]) == bool(debt)
    if debt:
        paper, _ = await read_document(chain, INTAKE, "grant-announcement")
        assert all(debt in " ".join(text.split()) for text in (paper, notice["text"]))
    await send_as_applicant(chain, "hearing/objections", text="Анықтама шынайы.")
    assert await chain.send_refused("head", f"{path}/revocation", reasons=REASONS) == "revocation-not-heard-yet"
    await chain.driver.stage.move_demo_clock(local_time("2026-04-09 09:00"))
    assert await chain.send_refused("head", f"{path}/revocation", reasons=REASONS) == "objection-not-answered"
    assert not (await get_state(chain))["is_revoked"]
    queue = await chain.get("head", "/api/notification/v1/work")
    assert (chain.application, "decide_revocation") in [(task["application"], task["kind"]) for task in queue["items"]]
    [offer] = [command for command in await chain.get("head", f"{path}/commands") if command["name"] == "revoke-grant"]
    answers = dict.fromkeys(offer["form"]["properties"]["answers"]["required"], "Оны берген орган растамады.")
    await chain.send("head", f"{path}/revocation", reasons=REASONS, answers=answers)
    state = await get_state(chain)
    assert "grant-revoked" in [message["template"] for message in state["messages"]]
    assert state["is_revoked"]
    return state


async def quash(chain: Chain) -> Json:
    complaint = await send_as_applicant(chain, "complaints", text="Келіспеймін.")
    path = f"{INTAKE}/applications/{chain.application}/complaints/{complaint['id']}/satisfaction"
    await chain.send("head", path, reasons="Анықтама расталды.")
    await get_state(chain)
    return await get_state(chain)


async def count_revoked(chain: Chain) -> tuple[int, str, list[tuple[Any, ...]]]:
    """Return the report's count and sum, and the export's status and two sums of each revoked grant."""
    query = f"?procedure={chain.driver.stage.published.edition.code}"
    totals = (await chain.get("head", f"{INTAKE}/register/report{query}"))["totals"]
    _, export = await (await chain.driver.stage.get_client("head")).file(
        f"{INTAKE}/register/export{query}&revoked=true"
    )
    _, *rows = load_workbook(BytesIO(export)).worksheets[0].values
    return totals["revoked"], totals["revoked_sum"], [(row[6], *row[10:]) for row in rows]


async def win_million(installation: Installation, name: str) -> Chain:
    call = await Call.open(installation, replace_call_money(build_competition(name), "1200000"))
    chain = await call.apply(amount="1000000")
    await chain.set_budget(Decimal(1_200_000))
    await call.rank("2026-03-19", {chain.application: 20}, chain)
    return chain


@pytest.mark.typesets
async def test_paid_contract_becomes_a_debt_until_a_complaint_restores_it(installation: Installation) -> None:
    chain = await win_million(installation, "revoked-contract")
    await chain.play(
        *({"do": "sign-contract", "at": "2026-03-20 16:00", "party": p} for p in ("applicant", "provider"))
    )
    path = f"{COMMISSION}/contracts/{chain.application}"
    await chain.send_confirmed(f"{path}/payments", order=1, on="2026-03-20", reference="PP-1")
    assert (await revoke(chain, "1 000 000"))["grant_payment"]["owed"] == "1000000.00"
    assert await count_revoked(chain) == (1, "1000000.00", [("Granted; Cancelled for false documents", 10**6, 10**6)])
    assert get_benefit_granted_to_applicant(await installation.load_case("intake", chain.application)) is None
    text, shown = await read_document(chain, INTAKE, "revocation")
    last_day = "09.07.2026"  # three months
    assert all(part in text for part in (REASONS, "статья 84", "Анықтама шынайы.", "орган растамады", last_day)), text
    assert (len(shown["signed"]), shown["is_quashed"]) == (1, False)
    assert (await read_document(chain, COMMISSION, "contract"))[1]["is_revoked"]
    head = await chain.driver.stage.get_client("head")
    for page, words in (
        (f"/cases/{chain.application}", "Open the decision"),
        ("/cases?revoked=true", "Cancelled for false documents on 9 April"),
        ("/overview?from=2026-01-01&to=2026-12-31", "revoked=true"),
    ):
        assert words in (await open_path(installation, head, page)).text

    for reference in ("PP-2", "PP-3"):
        await chain.send_confirmed(f"{path}/repayments", sum="200000", on="2026-04-09", reference=reference)
    assert ((await get_state(chain))["grant_payment"]["owed"], await chain.get_reserved()) == ("600000.00", "600000.00")
    assert await chain.send_refused("executor", f"{path}/restoration") == "contract-not-awaiting-restoration"

    await chain.set_budget(Decimal(600_000))
    state = await quash(chain)
    assert (state["is_revoked"], state["grant_payment"]["disputed"]) == (False, True)
    assert await count_revoked(chain) == (0, "0.00", [])
    assert (await read_document(chain, INTAKE, "revocation"))[1]["is_quashed"]
    assert not (await read_document(chain, COMMISSION, "contract"))[1]["is_revoked"]
    queue = await chain.get("head", f"{COMMISSION}/payments/{chain.driver.stage.provider_code}/confirmations")
    money = await chain.get("head", f"{path}/money")
    assert (money["disputed"], money["awaits_restoration"]) == (True, True)
    assert money["unconfirmed"] == [queue["waiting"][0]["id"]]
    approval = f"{COMMISSION}/confirmations/{queue['waiting'][0]['id']}/approval"
    assert await chain.send_refused("executor", approval) == "budget-spent"
    await chain.set_budget(Decimal(1_000_000))
    await chain.send("executor", approval)
    money = await chain.get("head", f"{path}/money")
    assert (money["owed"], money["due"], await chain.get_reserved()) == ("0.00", "400000.00", "1000000.00")
    person = (await installation.load_case("intake", chain.application)).person
    await installation.send_refused(
        installation.operator, f"{INTAKE}/persons/{person}/erasure", code="grant-runs", status=409
    )


@pytest.mark.typesets
async def test_closed_contract_is_restored_by_a_successor(installation: Installation) -> None:
    chain = await win_million(installation, "revoked-draft")
    assert ((await revoke(chain))["status"]["code"], await chain.get_reserved()) == ("closed", "0.00")
    await quash(chain)
    assert (await chain.move_to_successor())["succession"]["least"] == "1000000.00"


@pytest.mark.typesets
async def test_only_a_complaint_resumes_a_revoked_benefit(installation: Installation) -> None:
    chain = await begin_chain(installation)
    await chain.play(DECISION | {"what": "hardship", "count": "40"}, {"do": "notify", "at": "2026-03-11 11:00"})
    assert await chain.pay() == "173000.00"  # 40 × 4,325
    path = f"{INTAKE}/applications/{chain.application}"
    stop = {"ground": "moved-away", "since": "2026-03-10"}
    await chain.send("executor", f"{COMMISSION}/entitlements/{chain.application}/stop", **stop)
    await get_state(chain)
    complaint = await send_as_applicant(chain, "complaints", about="stop", text="Келіспеймін.")
    assert await chain.send_refused("head", f"{path}/revocation/announcement", reasons=REASONS) == "grant-contested"
    await chain.send("head", f"{path}/complaints/{complaint['id']}/satisfaction", reasons="Көшпеген.")
    await chain.confirm_heads_request()
    await get_state(chain)
    old = f"{path}/complaints/{(await send_as_applicant(chain, 'complaints', about='decision', text='Аз.'))['id']}"
    await chain.send("clerk", f"{old}/withdrawal")
    assert (await revoke(chain, "173 000"))["given"]["owed"] == "173000.00"
    earlier = _build_history_entry_for_application(
        await installation.load_case("intake", chain.application), 2026, "en"
    )
    assert (earlier.is_revoked, earlier.this_year) == (True, False)
    await chain.send("clerk", f"{old}/decisions/1/retraction", reason="Басқа шағым.")
    assert await chain.send_refused("head", f"{old}/satisfaction", reasons="Сома аз.") == "revocation-stands"
    resumption = f"{COMMISSION}/entitlements/{chain.application}/resumption"
    assert await chain.send_refused("executor", resumption, ground="unreliable-data", reason="-") == "grant-is-revoked"
    await quash(chain)
    await chain.confirm_heads_request()
    given = (await get_state(chain))["given"]
    assert (given["owed"], given["stopped"]) == ("0.00", None)
