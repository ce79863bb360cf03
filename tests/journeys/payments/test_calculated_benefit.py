"""Targeted social assistance, from filing to the pay list and through its recalculations."""

from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from tests.documents.pdf_text import extract_typst_text
from tests.journeys.erasure import open_path
from tests.journeys.installation import Installation, Json
from tests.journeys.paper_faults import Sent, list_faults
from tests.journeys.successors import (
    COMMISSION,
    INTAKE,
    Chain,
    get_state,
    look_up_printed_code,
    read_document,
    send_as_applicant,
)
from tests.journeys.targeted_assistance import FAMILY, NEWBORN, enter_poverty_line, grant_assistance
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.law_today import local_time
from tests.support.messages import list_step_messages


async def draw_pay_list(chain: Chain, day: str) -> list[str]:
    await chain.driver.stage.move_demo_clock(local_time(f"{day} 15:00"))
    path = f"{COMMISSION}/payments/{chain.driver.stage.provider_code}/pay-lists"
    await chain.installation.wait_until_consistent(chain.application)
    drawn = await chain.send_confirmed(path)
    _, table = await (await chain.driver.stage.get_client("executor")).file(f"{path}/{drawn['id']}")
    return [f"{row[4]:.2f}" for row in list(load_workbook(BytesIO(table)).worksheets[0].values)[1:]]


async def get_recalculation_form(chain: Chain) -> Json:
    await chain.installation.wait_until_consistent(chain.application)
    commands = await chain.get("head", f"{COMMISSION}/applications/{chain.application}/commands")
    [offer] = [command for command in commands if (command["name"], command["item"]) == ("recalculate-benefit", None)]
    return offer["form"]["properties"]


def build_answers(income: str, *born: str) -> dict[str, str]:
    answers = {"conditional": "true"}
    for row, person in enumerate([*FAMILY, *({"born": day} for day in born)], 1):
        earned = {} if "away" in person else {"income": income if row == 1 else "0"}
        answers |= {f"household.{row}.{column}": text for column, text in (person | earned).items()}
    return answers


@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
@pytest.mark.typesets
async def test_child_turns_seven_from_filing_to_the_pay_list(installation: Installation) -> None:
    chain = await grant_assistance(installation, "child-turns-seven")
    assert await chain.get_reserved() == "28848.00"
    assert [await draw_pay_list(chain, day) for day in ("2026-02-13", "2026-03-02")] == [["17668.00"], ["11180.00"]]
    text, _ = await read_document(chain, COMMISSION, "decision")
    assert all(amount in text for amount in ("17 668", "11 180", "28 848")), text

    stop = {"ground": "moved-away", "since": "2026-02-20"}
    await chain.send("executor", f"{COMMISSION}/entitlements/{chain.application}/stop", **stop)
    stopped = list_step_messages(await get_state(chain))[-1]
    applicant = await chain.driver.get_applicant_client()
    *_, letter = await applicant.get(f"/api/cabinet/v1/applications/{chain.application}/papers")
    assert stopped["id"] in letter["href"]
    text = extract_typst_text((await applicant.file(letter["href"]))[1])
    assert all(part in text for part in ("20 февраля 2026", "март 2026", "11 180", "статья 129")), text
    assert list_faults([Sent("letter", "grant-stopped", text)], is_filed_on_paper=True, has_total_limit=False) == []


@pytest.mark.exhaustive
@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
async def test_next_quarter_is_indexed_when_its_line_is_entered(installation: Installation) -> None:
    chain = await grant_assistance(installation, "into-april", until="add_months(received, 2)")
    assert "provisional" in (await get_state(chain))["given"]["gives"]["sum"]
    await chain.leave_in_budget(Decimal(1000))
    await enter_poverty_line(chain, "2026-04-01", "38060")
    state = await get_state(chain)
    assert "provisional" not in state["given"]["gives"]["sum"]
    assert [message["template"] for message in state["messages"]].count("benefit-indexed") == 1
    assert await chain.get_reserved() == "43028.00"  # April is 11,180 + 3 × 1,000.
    for path in ("/overview", f"/payments/{chain.driver.stage.provider_code}"):
        page = await open_path(installation, await chain.driver.stage.get_client("head"), path)
        assert "overdrawn by 2\N{NO-BREAK SPACE}000" in page.text


@pytest.mark.typesets
async def test_reduction_waits_for_the_hearing_and_an_increase_does_not(installation: Installation) -> None:
    chain = await grant_assistance(installation, "recalculated")
    path, head = (
        f"{COMMISSION}/determinations/{chain.application}/recalculations",
        await chain.driver.stage.get_client("head"),
    )
    assert await draw_pay_list(chain, "2026-03-02") == ["28848.00"]
    born = {"since": "2026-03-01", "answers": build_answers("300000", "2026-02-25"), "reasons": "Бала туды."}
    assert await chain.send_refused("head", path, **born) == "household-differs-from-rows"
    born["household"] = [*(await get_recalculation_form(chain))["household"]["default"], NEWBORN]
    own = {"number": (await chain.get("head", f"{INTAKE}/accounts/me"))["number"], "name": "Басшы"}
    assert await chain.send_refused("head", path, **born | {"household": [own]}) == "official-lists-own-iin"
    assert await chain.send_refused("executor", path, **born) == "not-your-provider"
    assert await chain.send_refused("head", path, **born | {"since": "2026-04-01"}) == "month-outside-benefit"
    assert await chain.send_refused("head", path, **born | {"answers": {"conditional": "?"}}) == "answers-not-valid"
    assert await chain.send_refused("head", path, **born) == "new-total-not-confirmed"
    born["total_confirmed"] = True
    await chain.leave_in_budget(Decimal(37059))
    assert await chain.send_refused("head", path, **born) == "budget-spent"
    await chain.leave_in_budget(Decimal(37060))
    await chain.send("head", path, **born)
    assert await chain.send_refused("head", path, **born) == "recalculation-changes-nothing"
    await chain.confirm_heads_request()
    assert await draw_pay_list(chain, "2026-03-03") == ["37060.00"]
    text, shown = await read_document(chain, COMMISSION, "recalculation")
    assert all(part in text for part in ("Бала туды.", NEWBORN["name"], "48 240")), text
    assert list_faults([Sent("paper", "recalculation", text)], is_filed_on_paper=True, has_total_limit=False) == []
    assert len(shown["signed"]) == 1
    review = await open_path(installation, head, f"/payments/{chain.driver.stage.provider_code}/review")
    assert all(part in review.text for part in ("Benefits raised by a recalculation", "Бала туды."))

    richer = born | {"answers": build_answers("330000", "2026-02-25"), "reasons": "Табыс өсті."}
    assert await chain.send_refused("head", path, **richer) == "reduction-not-announced"
    await chain.send("head", path, **richer, announce=True)
    announced = await get_state(chain)
    assert "38" in announced["hearing"]["reduced_to"]["sum"]
    assert announced["hearing"]["added_debt"] == "10000.00"  # A third of the quarter's 30,000 more.
    assert "You would have to repay 10" in list_step_messages(announced)[-1]["text"]
    page = await open_path(installation, await chain.driver.get_applicant_client(), f"/cases/{chain.application}")
    assert all(part in page.text for part in ("We intend to reduce", "would have to be repaid", "Open the preliminary"))
    text, _ = await read_document(chain, INTAKE, "grant-announcement")
    assert all(part in text for part in ("об уменьшении помощи", "Табыс өсті.", "38 240", "10 000")), text
    assert all(part in text for part in ("224-VII", "её удержат")), text
    await send_as_applicant(chain, "hearing/objections", text="Келіспеймін.")
    replies = dict.fromkeys((await get_recalculation_form(chain))["replies"]["required"], "Анықтама бар.")
    assert await chain.send_refused("head", path, **richer) == "reduction-not-heard-yet"
    await chain.driver.stage.move_demo_clock(local_time("2026-03-11 10:00"))
    richest = richer | {"answers": build_answers("360000", "2026-02-25")}
    assert await chain.send_refused("head", path, **richest, replies=replies) == "reduction-not-announced"
    assert await chain.send_refused("head", path, **richer) == "objection-not-answered"
    await chain.send("head", path, **richer, replies=replies)
    state = await get_state(chain)
    assert (state["given"]["owed"], state["hearing"]["state"]) == ("10000.00", "refused")
    assert "will be withheld from the next payments" in list_step_messages(state)[-1]["text"]
    assert (
        "The benefit was recalculated after the hearing"
        in (await open_path(installation, head, f"/cases/{chain.application}")).text
    )
    await chain.send_confirmed(f"{COMMISSION}/entitlements/{chain.application}/returns", sum="10000", reference="PP-21")
    assert await chain.get_reserved() == "55908.00"

    await chain.send("head", path, **richest, announce=True)
    await get_state(chain)
    text, shown = await read_document(chain, INTAKE, "grant-announcement")
    assert shown["kind"] == "preliminary-decision"
    await chain.send("head", f"{INTAKE}/applications/{chain.application}/revocation/dropping")
    assert (await look_up_printed_code(chain, INTAKE, text)).get("code") == "announcement-dropped"
    assert list_step_messages(await get_state(chain))[-1]["template"] == "reduction-dropped"
    assert await chain.send_refused("head", path, **richest) == "reduction-not-announced"


async def test_late_reduction_has_its_own_hearing_and_complaint(installation: Installation) -> None:
    """30,000 more in the quarter takes 10,000 from March, and a birth adds 37,060 to it."""
    chain = await grant_assistance(installation, "contested-reduction")
    path = f"{COMMISSION}/determinations/{chain.application}/recalculations"
    case = f"{INTAKE}/applications/{chain.application}"
    head = await chain.driver.stage.get_client("head")
    await draw_pay_list(chain, "2026-03-02")
    await chain.driver.stage.move_demo_clock(local_time("2026-09-07 10:00"))
    richer = {
        "since": "2026-03-01",
        "answers": build_answers("330000"),
        "reasons": "Табыс өсті.",
        "total_confirmed": True,
    }
    await chain.send("head", path, **richer, announce=True)
    household = [*(await get_recalculation_form(chain))["household"]["default"], NEWBORN]
    born = build_answers("300000", "2026-02-25")
    await chain.send(
        "head", path, since="2026-03-01", answers=born, household=household, reasons="Бала туды.", total_confirmed=True
    )
    assert (await get_state(chain))["hearing"]["state"] == "open"
    await chain.confirm_heads_request()
    assert await draw_pay_list(chain, "2026-09-14") == ["37060.00"]
    assert (await get_recalculation_form(chain))["household"]["default"] == household
    await chain.send("head", path, **richer | {"answers": build_answers("330000", "2026-02-25")})
    assert "14.12.2026" in list_step_messages(await get_state(chain))[-1]["text"]

    page = await open_path(
        installation, await chain.driver.get_applicant_client(), f"/cases/{chain.application}/complain"
    )
    assert "The reduction of the benefit" in page.text
    await send_as_applicant(chain, "complaints", text="Келіспеймін.")
    [complaint] = (await chain.get("head", f"{case}/complaints"))["items"]
    assert (complaint["about"], complaint["complain_by"], complaint["late"]) == ("reduction", "2026-12-14", False)
    await chain.send("head", f"{case}/complaints/{complaint['id']}/satisfaction", reasons="Дұрыс.")
    given = (await get_state(chain))["given"]
    assert (given["owed"], given["disputed"]) == ("10000.00", True)
    assert "after a complaint has succeeded" in (await open_path(installation, head, "/work")).text
    assert "Undo the reduction" in (await open_path(installation, head, f"/cases/{chain.application}")).text

    commands = await chain.get("head", f"{COMMISSION}/applications/{chain.application}/commands")
    [offer] = [command for command in commands if command["name"] == "undo-reduction"]
    page = await open_path(installation, head, f"/cases/{chain.application}/undo-reduction?item={offer['item']}")
    assert "48\N{NO-BREAK SPACE}240" in page.text
    await chain.send("head", offer["href"], reasons="Шағым.")
    given = (await get_state(chain))["given"]
    assert (given["owed"], given["disputed"]) == ("0.00", False)
