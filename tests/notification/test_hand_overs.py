"""The list of notices to hand over and its command. The notices are dated Tuesday 26 November and Monday 9 December 2019."""

from pathlib import Path
from uuid import UUID, uuid4

import asyncpg
import httpx
import pytest

from services.notification import main
from services.notification.cabinet.documents import build_notice_document, list_notice_ids
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from shared.contracts.intake import CabinetAccessChanged
from shared.identity.roles import Role
from tests.notification.harness import SECRET, SIGNING_KEY, auth_headers
from tests.notification.mail_round import run_mail_round
from tests.notification.story import utc
from tests.support.apis import build_with_borrowed_routes


class Clerk:
    def __init__(self, harness, story, http):
        self.harness, self.http, self.case = harness, http, f"/applications/{story.subject}"

    async def read(self, path, **grant):
        await self.harness.wait_until_idle()
        return (await self.http.get(path, headers=auth_headers(uuid4(), Role.CHANCELLERY, **grant))).json()

    async def list_kinds(self, **grant):
        return [item["kind"] for item in (await self.read("/hand-overs", **grant))["items"]]

    async def read_last_delivery(self):
        return (await self.read(f"{self.case}/deliveries"))[-1]

    async def send(self, path, **body):
        headers = auth_headers(uuid4(), Role.CHANCELLERY) | {"Idempotency-Key": str(uuid4())}
        return (await self.http.post(self.case + path, json=body, headers=headers)).json().get("code", "accepted")

    async def record(self, way, **body):
        return await self.send(f"/notices/{(await self.read_last_delivery())['id']}/hand-over", way=way, **body)


@pytest.fixture
async def clerk(harness, story):
    await story.register()
    app = build_with_borrowed_routes(main.create_notification_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    transport = httpx.ASGITransport(app)
    async with httpx.AsyncClient(transport=transport, base_url="http://test/api/notification/v1") as http:
        yield Clerk(harness, story, http)


async def test_record_is_checked_and_changed_only_by_a_correction(harness, story, clerk):
    await story.refuse()
    assert (await clerk.list_kinds(), await clerk.list_kinds(provider="elsewhere")) == (["decision"], [])
    harness.clock.at = utc(11, 28, 5)
    for day in ("2019-11-25", "2019-11-29"):
        assert await clerk.record("post", on=day) == "hand-over-day-impossible"
    assert await clerk.record("refused", note=" ") == "hand-over-needs-note"
    assert [await clerk.record("post", on="2019-11-27") for _ in range(2)] == ["accepted"] * 2
    assert [row.type for row in await harness.published_events(story)].count("NoticeHandedOver") == 1
    assert await clerk.record("in-person") == "hand-over-already-recorded"
    assert await clerk.record("refused", note="Есікті ашпады", is_correction=True) == "accepted"
    assert ((await clerk.read_last_delivery())["state"], await clerk.list_kinds()) == ("excused", [])


async def test_refused_e_mail_is_no_channel_and_makes_a_task(harness, story, clerk, smtp, monkeypatch):
    monkeypatch.setitem(harness.node.loops, "mail", None)
    await story.refuse()
    assert ((await clerk.read_last_delivery())["state"], await clerk.list_kinds()) == ("sending", [])
    assert (await clerk.read(f"{clerk.case}/channels"))["email"]
    smtp.recipient_replies = ["550 5.1.1 unknown"] * 2
    for _ in range(2):  # Two e-mails of one case can conflict, and one then waits for the next round.
        await run_mail_round(harness, smtp)
    assert ((await clerk.read_last_delivery())["outcomes"], await clerk.list_kinds()) == (
        {"email": "failed"},
        ["decision"],
    )
    assert not (await clerk.read(f"{clerk.case}/channels"))["email"]


async def test_silent_mail_server_makes_a_task_the_next_morning(harness, story, clerk, monkeypatch):
    monkeypatch.setitem(harness.node.loops, "mail", None)
    await story.refuse()
    assert await clerk.list_kinds() == []
    harness.clock.at = utc(11, 27, 4)
    assert await clerk.list_kinds() == ["decision"]


@pytest.mark.parametrize(("is_opened_first", "way"), [(True, "cabinet"), (False, None)])
async def test_only_a_cabinet_that_is_already_open_delivers(harness, story, clerk, is_opened_first, way):
    async def open_cabinet():
        access = CabinetAccessChanged(happened_at=utc(11, 25, 6), counter_scope=None)
        await story.deliver(story._build_row("intake", str(story.account), 1, access, await story.keys()))

    for act in (open_cabinet, story.refuse) if is_opened_first else (story.refuse, open_cabinet):
        await act()
        await harness.wait_until_idle()
    await story.correct_registration("applicant.name", "Алия")  # Any event repeats the reaction.
    assert ((await clerk.read_last_delivery())["way"], await clerk.list_kinds()) == (way, [] if way else ["decision"])


async def test_upgrade_makes_no_task_of_an_ended_case(postgres, harness, story, clerk):
    await story.refuse()
    assert await clerk.list_kinds() == ["decision"]
    migration = (Path(main.__file__).parent / "migrations/0002_delivery_tracking.sql").read_text()
    database = await harness.store.pool.fetchval("select current_database()")
    owner = await asyncpg.connect(postgres.build_database_dsn(database))
    await owner.execute(migration[migration.index("insert") :])
    await owner.close()
    assert ((await clerk.read_last_delivery())["state"], await clerk.list_kinds()) == ("not-recorded", [])


async def test_winner_reads_the_same_next_step_everywhere(harness, story, clerk):
    """Ten working days from 9 December, over the holidays of the 16th and 17th, end on the 25th."""
    await harness.advance_to_approval(story)
    await story.draw_contract()
    await harness.wait_until_idle()
    assert await clerk.send("/notices", channel="paper") == "accepted"
    step = (await harness.cabinet_state(story))["next_step"]
    assert (step["turn"], step["title"], step["due"]) == ("applicant", "Sign the contract", "2019-12-25T18:30:00+06:00")
    case = await story.load_case("notification")
    letter = build_notice_document(case, list_notice_ids(case)[-1], specimen=False, signature={"name": "Clerk"}).values[
        "text"
    ]["ru"]
    paragraph = letter.split("\n\n")[-1]
    assert all(part in " ".join(paragraph.split()) for part in ("3 000 000", "25 декабря 2019", "канцелярии", "счёта"))
    assert await clerk.list_kinds() == ["invitation-to-sign"]

    work, settings = await harness.node.begin_unit_of_work(), MailSettings(host="127.0.0.1")
    mail = await compose_email_to_applicant(work, settings, story.subject, UUID(list_notice_ids(case)[-1]))
    assert paragraph in mail.get_content()
    await story.sign_contract("applicant", 10)
    assert ((await harness.cabinet_state(story))["next_step"]["action"], await clerk.list_kinds()) == (
        "countersign",
        [],
    )
    unsigned = build_notice_document(await story.load_case("notification"), list_notice_ids(case)[-1], specimen=False)
    assert unsigned.values["text"]["ru"].endswith(paragraph)


@pytest.mark.parametrize(("role", "counts"), [(Role.CHANCELLERY, [1]), (Role.HEAD, []), (Role.EXECUTOR, [])])
async def test_hand_over_is_only_the_chancellerys_work(harness, story, clerk, role, counts):
    await story.refuse()
    await harness.wait_until_idle()
    work = (await clerk.http.get("/current-work", headers=auth_headers(uuid4(), role))).json()
    assert [group["count"] for group in work["groups"]] == counts
