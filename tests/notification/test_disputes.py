"""A hearing holds back the notice of a decision, and the cabinet lists an open complaint. The case is of March 2026."""

from datetime import date, timedelta
from uuid import uuid4

import pytest

from services.notification import main
from shared.case.disputes.hearing_guard import build_intended_refusal_event
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.intake import Representative, RepresentativeNamed
from shared.identity.roles import Role
from tests.notification.api_clients import connect
from tests.notification.case_of_today import CaseOfToday, build_complaint
from tests.support.law_today import build_short_hardship, local_time

DECIDED_AT = local_time("2026-03-04 10:00")
PROVIDER = build_short_hardship().edition.procedure.provider.code
GRANT = {"gives": Giving(what="low-income", count="15", sum="64875.00", total="64875.00", first=date(2026, 3, 1))}
REFUSAL = {"ground": "not-resident"}


@pytest.fixture
async def story(harness):
    harness.clock.at = DECIDED_AT
    story = await harness.new_story()
    story.published = build_short_hardship()
    await story.publish_edition()
    await harness.vault.create_key(story.person)
    applicant = story.build_registration(timedelta()).applicant
    await story.add_event("intake", CaseOfToday(story.published).registered.model_copy(update={"applicant": applicant}))
    return story


@pytest.mark.parametrize(("outcome", "correction"), [("refused", REFUSAL), ("granted", GRANT)])
async def test_notice_of_a_reconsidered_grant_waits_for_the_correction(harness, story, outcome, correction):
    granted, corrected = [
        await story.build_step_done("commission", "determine", DECIDED_AT, outcome=one) for one in ("granted", outcome)
    ]
    await story.add_event("commission", ApplicationDetermined(happened_at=DECIDED_AT, step=granted, **GRANT))
    case = await story.load_case("commission")
    intent = build_intended_refusal_event(case, "determine", "not-resident", "Себебі", DECIDED_AT)
    await story.add_event("commission", intent)
    path = f"/api/notification/v1/applications/{story.subject}"
    async with connect(main.create_notification_app, harness, uuid4(), Role.CHANCELLERY, provider=PROVIDER) as clerk:
        [blocked] = [command["blocked"] for command in (await clerk.get(f"{path}/commands")).json() if command["step"]]
        assert blocked["title"] == "The decision is being reconsidered"
        early = await clerk.post(f"{path}/notices", json={"channel": "cabinet"})
        assert early.json()["code"] == "correction-being-heard"
        why = story.personal("Қате")
        await story.add_event(
            "commission", ApplicationDetermined(happened_at=DECIDED_AT, step=corrected, correction=why, **correction)
        )
        (await clerk.post(f"{path}/notices", json={"channel": "cabinet"})).raise_for_status()


async def test_representatives_list_shows_the_open_complaint(harness, story):
    texts = {name: story.personal(name) for name in ("name", "number")}
    representative = Representative(power_of_attorney="identity", account=uuid4(), until=date(2026, 5, 5), **texts)
    await story.add_event("intake", RepresentativeNamed(happened_at=DECIDED_AT, representative=representative))
    await story.add_event("intake", build_complaint("2026-05-04 10:00", "SZK/2026/000001-C1"))
    harness.clock.at = local_time("2026-05-04 10:00")
    await harness.wait_until_idle()
    async with connect(main.create_applicant_account_api_app, harness, representative.account, Role.APPLICANT) as http:
        [listed] = (await http.get("/api/cabinet/v1/applications")).json()["items"]
    assert listed["open_complaint"] == {"number": "SZK/2026/000001-C1", "answer_by": "2026-05-13T18:30:00+05:00"}
