"""Commands on a case whose benefit has been granted."""

from datetime import date
from uuid import uuid4

import pytest

from shared.contracts.commission import Giving, GrantStopped
from shared.contracts.delivery import NoticeShown
from shared.contracts.money import Standing
from shared.identity.roles import Role
from tests.intake.running_case import CITIZENS_PACKAGE, RunningCase, send_refused
from tests.support.law_today import build_short_hardship, local_time

GRANT = Giving(what="living-alone", count="60", sum="259500.00", total="259500.00", first=date(2026, 3, 1))


@pytest.fixture
def procedures():
    return {build_short_hardship().edition.code: build_short_hardship()}


@pytest.fixture
async def case(counter):
    case = await RunningCase.register(counter, build_short_hardship(), **CITIZENS_PACKAGE)
    await case.receive_decision("2026-03-11 10:00", gives=GRANT)
    await case.receive_notice("2026-03-12 10:00", "determine-granted")
    return case


async def test_only_the_phone_can_still_be_corrected(case):
    offers = await case.clerk.get(f"{case.path}/commands")
    [offer] = [one for one in offers if one["name"] == "correct-phone"]
    assert set(offer["form"]["properties"]) == {"reason", "phone"}
    removal = {"reason": "Көршінің нөмірі", "phone": ""}
    assert await send_refused(case.clerk, offer["href"], removal | {"name": "Басқа Есім"}) == (409, "case-ended")
    await case.clerk.command(offer["href"], removal)
    assert (await case.clerk.get(case.path))["applicant"]["phone"] is None
    assert await case.clerk.get(f"{case.path}/commands?command=correct-phone")


async def test_shown_notice_does_not_outdate_the_version(case):
    async def write(version):
        path, body = f"/applications/{case.id}/messages", {"text": "Сәлем"}
        sent = await case.counter.post(path, body, Role.EXECUTOR, provider=case.provider, If_Match=f'"{version}"')
        return sent.status_code

    version = (await case.clerk.get(case.path))["version"]
    await case.receive("notification", NoticeShown(happened_at=local_time("2026-03-12 10:00"), message=uuid4()))
    assert [await write(version - 1), await write(version)] == [412, 200]
    await case.receive("notification", NoticeShown(happened_at=local_time("2026-03-12 10:00"), message=uuid4()))
    assert await write(version + 1) == 412


async def test_earlier_help_shows_the_stop_and_the_debt(case):
    ground = build_short_hardship().edition.procedure.gives.stops[-1]
    stopped = {"ground": ground.code, "since": date(2026, 3, 1), "owed": "259500.00"}
    stop = GrantStopped(happened_at=local_time("2026-04-06 10:00"), standing=Standing(due=(), **stopped), **stopped)
    await case.receive("commission", stop)
    later = await RunningCase.register(case.counter, build_short_hardship(), "2026-04-07 10:00", **CITIZENS_PACKAGE)
    [earlier] = (await later.executor.get(f"{later.path}/history"))["items"]
    assert earlier["stopped_because"] in ground.title.text_by_language.values()
    assert earlier["owed"] == "259500.00"
