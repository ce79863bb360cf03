"""Tests of the operator routes that every service has, run against intake."""

from base64 import urlsafe_b64decode
from datetime import timedelta
from uuid import uuid4

import pytest
from httpx import Response

from services.expertise.draft import ExpertDrafts
from shared.contracts.expertise import ExpertsNamed
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.checks.event_copies import StreamVersion, read_range_of_event_digests
from shared.kernel.store.event_store import START_POSITION
from shared.kernel.subscriptions.held_events import EventHoldBackRequest, save_held_back_events
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.pagination import encode_cursor
from shared.transport.dead_letters import DeadLetterCipher, KafkaRecordLocation, RejectedKafkaRecord, save_dead_letters
from shared.transport.inbox_insert import insert_events_from_other_services
from shared.transport.wire import EVENT_METADATA_HEADER, KafkaRecord
from tests.intake.intake_client import OTHER_IIN, PREFIX, SECRET, IntakeClient, applicant_body
from tests.kernel.samples import append_rows, build_foreign_event, build_row
from tests.support.waiting import eventually

RECORD_POSITION = KafkaRecordLocation("cluster", "ApplicationDecided", 0, 7)
INVALID_RECORD = KafkaRecord("ApplicationDecided", b"key", b"not JSON", (("ce_id", b"\xff"),))


class TestDeadLetteredRecord:
    async def test_dead_letter_is_listed_and_shown_with_its_raw_bytes(self, counter: IntakeClient) -> None:
        record = await self._create_dead_letter(counter)
        [entry] = (await counter.get("/records/parked", Role.AUDITOR)).json()
        assert (entry["record"], entry["reason"], entry["offset"]) == (record, "not JSON", 7)
        withheld = (await counter.get(f"/records/parked/{record}", Role.OPERATOR)).json()
        assert (withheld["value"], withheld["withheld"], withheld["topic"]) == (None, True, "ApplicationDecided")
        grants = (AccountRoleGrant(role=Role.OPERATOR), AccountRoleGrant(role=Role.AUDITOR))
        token = issue_token(counter.key, account=uuid4(), grants=grants, language="en", lifetime=timedelta(minutes=5))
        headers = {"Authorization": f"Bearer {token}"}
        raw = (await counter.client.get(f"{PREFIX}/records/parked/{record}", headers=headers)).json()
        # base64 of "not JSON" and of the byte ff
        assert (raw["value"], raw["headers"]) == ("bm90IEpTT04=", [["ce_id", "/w=="]])

    async def test_retrying_a_still_invalid_dead_letter_is_refused(self, counter: IntakeClient) -> None:
        record = await self._create_dead_letter(counter)
        refused = await counter.post(f"/records/parked/{record}/retry", role=Role.OPERATOR)
        assert (refused.status_code, refused.json()["code"]) == (409, "still-unfit")

    async def test_dead_letter_can_be_discarded(self, counter: IntakeClient) -> None:
        record = await self._create_dead_letter(counter)
        assert (await self._discard(counter, record)).status_code == 200
        assert (await self._discard(counter, record)).status_code == 404

    async def test_event_that_a_case_lacks_cannot_be_discarded(self, counter: IntakeClient) -> None:
        application = str(await counter.register_application())
        envelope = (("ce_source", b"commission"), ("ce_subject", application.encode()), ("ce_sequence", b"1"))
        record = await self._create_dead_letter(counter, INVALID_RECORD._replace(headers=envelope))
        refused = await self._discard(counter, record)
        assert (refused.status_code, refused.json()["code"]) == (409, "case-depends-on-dead-letter")
        assert len((await counter.get("/records/parked", Role.AUDITOR)).json()) == 1

    async def test_event_cannot_be_discarded_while_its_registration_is_a_dead_letter(
        self, counter: IntakeClient
    ) -> None:
        envelope = (("ce_source", b"commission"), ("ce_subject", str(uuid4()).encode()), ("ce_sequence", b"1"))
        record = await self._create_dead_letter(counter, INVALID_RECORD._replace(headers=envelope))
        await counter.node.store.pool.execute(
            "insert into parked_records(cluster, topic, part, offs, reason, raw)"
            " select cluster, 'ApplicationRegistered', part, offs, reason, raw from parked_records"
        )
        assert (await self._discard(counter, record)).json()["code"] == "case-depends-on-dead-letter"

    async def test_handler_cannot_skip_an_event_of_a_case(self, counter: IntakeClient) -> None:
        path = f"{PREFIX}/parked/intake-reactions/{await counter.register_application()}/{uuid4()}"
        refused = await counter.client.delete(
            path, headers=counter.auth_headers(Role.OPERATOR) | {"Idempotency-Key": "skip"}
        )
        assert (refused.status_code, refused.json()["code"]) == (409, "case-depends-on-dead-letter")

    async def test_invalid_dead_letter_id_is_refused(self, counter: IntakeClient) -> None:
        for invalid_id in ("nothing", encode_cursor("cluster", "topic", 2**40, 0)):
            refused = await counter.get(f"/records/parked/{invalid_id}", Role.OPERATOR)
            assert (refused.status_code, refused.json()["code"]) == (400, "bad-cursor")

    async def _create_dead_letter(self, counter: IntakeClient, record: KafkaRecord = INVALID_RECORD) -> str:
        async with counter.node.store.pool.acquire() as connection:
            await save_dead_letters(
                connection, DeadLetterCipher(SECRET), [RejectedKafkaRecord(RECORD_POSITION, record, "not JSON")]
            )
        return encode_cursor(*RECORD_POSITION)

    async def _discard(self, counter: IntakeClient, record: str) -> Response:
        headers = counter.auth_headers(Role.OPERATOR) | {"Idempotency-Key": "discard"}
        return await counter.client.delete(f"{PREFIX}/records/parked/{record}", headers=headers)


class TestProjectionFailure:
    async def test_retry_reprojects_the_failed_subject(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        [event] = await counter.node.store.read_integration_events_for_subjects([application])

        async def has_projection_passed_event():
            return await get_or_create_checkpoint(counter.node.store, "applications") >= event.global_position

        # Folding the event would delete the dead letter that is saved below. Wait for the checkpoint, because the
        # application's row can appear earlier, when its event overtakes bulk work.
        await eventually(has_projection_passed_event)
        async with counter.node.store.pool.acquire() as connection:
            await save_held_back_events(
                connection,
                "applications",
                [EventHoldBackRequest(application, START_POSITION, event.id, error="KeyError")],
            )
        [entry] = (await counter.get("/parked", Role.OPERATOR)).json()
        assert (entry["reader"], entry["subject"], entry["error"]) == ("applications", application, "KeyError")
        assert (entry["number"], entry["title"]) == ("KRG/2019/000001", "The application was registered")
        retried = await counter.post(f"/parked/applications/{application}/retry", role=Role.OPERATOR)
        assert retried.status_code == 200
        assert (await counter.get("/parked", Role.OPERATOR)).json() == []

    async def test_retrying_a_subject_that_did_not_fail_returns_404(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        for path in (f"/parked/applications/{application}", "/parked/applications/nothing", "/parked/nobody/nothing"):
            assert (await counter.post(f"{path}/retry", role=Role.OPERATOR)).status_code == 404


class TestRebuildingAReadModel:
    async def test_rebuild_returns_the_number_of_rows(self, counter: IntakeClient) -> None:
        await counter.register_application()
        rebuilt = await counter.post("/views/applications/rebuild", role=Role.OPERATOR)
        assert rebuilt.json() == {"view": "applications", "rows": 1}

    async def test_progress_of_a_sequential_read_model_counts_events(self, counter: IntakeClient) -> None:
        await counter.register_application()
        progress = (await counter.get("/views/feed/rebuild", Role.OPERATOR)).json()
        assert progress["total"] > progress["done"] == 0, "without an agency, the feed has read nothing"

    async def test_rebuilding_an_unknown_read_model_returns_404(self, counter: IntakeClient) -> None:
        assert (await counter.post("/views/nothing/rebuild", role=Role.OPERATOR)).status_code == 404


class TestOperatorRouteAccess:
    async def test_clerk_cannot_use_operator_routes(self, counter: IntakeClient) -> None:
        assert (await counter.get("/parked")).status_code == 403

    async def test_auditor_has_read_only_access_to_operator_routes(self, counter: IntakeClient) -> None:
        assert (await counter.get("/parked", Role.AUDITOR)).json() == []
        assert (await counter.post("/views/applications/rebuild", role=Role.AUDITOR)).status_code == 403

    async def test_events_are_shown_as_stored_with_personal_data_encrypted(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        [event] = (await counter.get(f"/facts/{application}", Role.AUDITOR, language="ru")).json()
        assert (event["stream"], event["version"], event["origin"]) == (f"intake:{application}", 1, None)
        assert (event["title"], event["readers"]) == (
            "Заявление зарегистрировано",
            ["expertise", "commission", "notification"],
        )
        assert set(event["data"]["applicant"]["name"]) == {"person", "sealed"}


class TestExpertSecrecy:
    @pytest.fixture(autouse=True)
    def operator_is_a_person(self, counter: IntakeClient) -> None:
        counter.accounts[Role.OPERATOR] = uuid4()

    async def test_checks_do_not_name_the_expert_of_a_draft(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        case, expert, store = uuid4(), uuid4(), counter.node.store
        await append_rows(store, build_row(ExpertDrafts.create_id(case, "examine", expert), 1))
        up_to_draft = await store.pool.fetchval("select count(*) from events where stream < 'expert-drafts;'")
        monkeypatch.setattr("shared.web.operations.checks.EVENTS_PER_PAGE", up_to_draft)
        operator, forged = counter.operator, encode_cursor(f"expert-drafts:{case}", 0)
        pages = [page for check in ("streams", "papers") async for page in operator.pages(f"{PREFIX}/checks/{check}")]
        assert [one["subject"] for one in pages[0]["differences"]] == [f"expert-drafts:{case}:examine:*@1"]
        section = await operator.get(f"{PREFIX}/checks/facts", of="intake", after=forged, limit=1)
        for cursor in filter(None, [section["until"], *(page["next"] for page in pages)]):
            assert str(expert).encode() not in urlsafe_b64decode(f"{cursor}==")
        refused = await counter.get("/checks/papers", Role.OPERATOR, cursor=encode_cursor("files expert-drafts:"))
        assert refused.json()["code"] == "bad-cursor"

    async def test_digests_cannot_be_computed_from_a_guessed_event(self, counter: IntakeClient) -> None:
        plain = await read_range_of_event_digests(counter.node.store, "intake", StreamVersion(), None, 1)
        shown = (await counter.get("/checks/facts", Role.OPERATOR, of="intake", limit=1, listed=True)).text
        assert [text in shown for text in (plain.events[0].id, plain.events[0].digest, plain.digest)] == [
            True,
            False,
            False,
        ]

    async def test_experts_are_withheld_until_the_registration_arrives(self, counter: IntakeClient) -> None:
        case, expert = str(uuid4()), uuid4()
        named = ExpertsNamed(happened_at=await counter.node.clock.now(), experts=(expert,), lead=expert, why="named")
        row = build_foreign_event(case, 1, named.name(), "expertise", named.model_dump_json())
        record = KafkaRecord(named.name(), case.encode(), b"{}", ((EVENT_METADATA_HEADER, b"{}"),))
        async with counter.node.store.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, [row])
            await save_dead_letters(
                connection, DeadLetterCipher(SECRET), [RejectedKafkaRecord(RECORD_POSITION, record, "damaged")]
            )
        [event] = (await counter.get(f"/facts/{case}", Role.AUDITOR)).json()
        parked = (await counter.get(f"/records/parked/{encode_cursor(*RECORD_POSITION)}", Role.OPERATOR)).json()
        assert (str(expert) in str(event), parked["headers"]) == (False, [])

    async def test_experts_refusal_is_logged_without_the_id_of_an_unknown_case(self, counter: IntakeClient) -> None:
        known, unknown = await counter.register_application(), str(uuid4())
        for case, role in ((known, Role.INSTITUTE_EXPERT), (unknown, Role.INSTITUTE_EXPERT), (unknown, Role.EXECUTOR)):
            await counter.get(f"/facts/{case}", role, account=uuid4())
        log = (await counter.get("/security-log", Role.AUDITOR, kind="access-refused")).json()
        assert [entry["details"].get("id") for entry in reversed(log["items"])] == [known, None, unknown]


class TestEventsByTrace:
    async def test_events_are_found_by_traceparent_trace_id_or_correlation_id(self, counter: IntakeClient) -> None:
        await counter.register_application()
        application = await counter.register_application(applicant=applicant_body(number=OTHER_IIN))
        [event] = (await counter.get(f"/facts/{application}", Role.OPERATOR)).json()
        traceparent, correlation = event["meta"]["traceparent"], event["meta"]["correlation"]
        for trace_key in (traceparent, traceparent.split("-")[1], correlation):
            events_found = (await counter.get("/facts", Role.OPERATOR, of=trace_key)).json()
            assert application in {event["subject"] for event in events_found}, trace_key
            assert len({event["subject"] for event in events_found if event["type"] == "ApplicationRegistered"}) == 1

    async def test_malformed_trace_id_is_refused(self, counter: IntakeClient) -> None:
        assert (await counter.get("/facts", Role.OPERATOR, of="traceparent")).status_code == 422
