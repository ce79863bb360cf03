"""The hearing before the head cancels a grant of 60 MCI, 259,500 tenge, that was obtained with false documents."""

from datetime import date

import pytest

from shared.contracts.commission import Giving
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.running_case import CITIZENS_PACKAGE, RunningCase, send_refused
from tests.support.law_today import build_short_hardship

REASONS = {"reasons": "Анықтама жалған."}
GRANT = Giving(what="living-alone", count="60", sum="259500.00", total="259500.00", first=date(2026, 3, 1))


@pytest.fixture
def procedures():
    return {build_short_hardship().edition.code: build_short_hardship()}


@pytest.fixture
async def case(counter):
    """The revocation was announced on Monday 6 April."""
    case = await RunningCase.register(counter, build_short_hardship(), **CITIZENS_PACKAGE)
    await case.receive_decision("2026-03-11 10:00", gives=GRANT)
    await case.receive_notice("2026-03-12 10:00", "determine-granted")
    case.move_clock("2026-04-06 10:00")
    await case.head.command(f"{case.path}/revocation/announcement", REASONS)
    return case


@pytest.mark.typesets
async def test_revocation_is_announced_once_with_its_reasons(case):
    [link] = [one for one in await case.applicant.get(f"{case.path}/papers") if one["kind"] == "grant-announcement"]
    text = extract_pdf_text((await case.applicant.file(link["href"]))[1])
    assert all(part in text for part in ("об отмене назначенного", REASONS["reasons"], "Срок для возражения")), text
    repeated = await send_refused(case.head, f"{case.path}/revocation/announcement", REASONS)
    assert repeated == (409, "revocation-already-announced")


async def test_late_letter_extends_the_time_to_object(case):
    """The letter arrives on Wednesday 8 April, so the third working day after it is Monday the 13th."""
    case.move_clock("2026-04-10 10:00")
    assert "record-delivery" in {command["name"] for command in await case.clerk.get(f"{case.path}/commands")}
    await case.clerk.command(f"{case.path}/hearing/delivery", {"told_at": "2026-04-08T11:00:00+05:00"})
    assert "announcement-delivered" in [message["template"] for message in (await case.read_cabinet())["messages"]]
    assert await send_refused(case.head, f"{case.path}/revocation", REASONS) == (409, "revocation-not-heard-yet")
    case.move_clock("2026-04-13 09:00")
    offers = {command["name"] for command in await case.clerk.get(f"{case.path}/commands")}
    assert offers & {"record-objection", "record-waiver"} == {"record-objection"}
    await case.head.command(f"{case.path}/revocation", REASONS)
    objection = {"text": "Келіспеймін."}
    assert await send_refused(case.clerk, f"{case.path}/hearing/objections", objection) == (409, "hearing-over")
