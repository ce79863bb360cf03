"""The institute examines an application before the commission sits: experts, conflicts, the conclusion and its
versions.
"""

import asyncio
import json
import re
from datetime import datetime, timedelta
from functools import partial
from io import BytesIO
from unittest.mock import AsyncMock, Mock
from uuid import UUID, uuid4
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from reglament.client.client import Answered, Client
from reglament.demo.people import EXPERT_USERNAMES
from reglament.examples.loading import load_example_case
from services.expertise.draft import ExpertDrafts
from shared.case.uploads import build_upload_subject
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.store.access_log import record_personal_data_access
from shared.pagination import encode_cursor
from shared.transport.dead_letters import (
    DeadLetterCipher,
    KafkaRecordLocation,
    RejectedKafkaRecord,
    discard_dead_letter,
    save_dead_letters,
)
from shared.transport.wire import EVENT_METADATA_HEADER, KafkaRecord
from tests.browser.plain_page import read_text
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.erasure import erase_applicant, open_path
from tests.journeys.filing import POWER_OF_ATTORNEY_DOCUMENTS
from tests.journeys.installation import CASE_SERVICES, Installation, Json
from tests.journeys.live import watch_cabinet
from tests.journeys.officials import hire_official
from tests.journeys.other_procedures import INNOVATION_ACTS, INNOVATION_PROCEDURE, StepwiseDriver, prepare_case
from tests.journeys.plain_pages import open_page
from tests.support.variations import variations
from tests.support.waiting import TEST_TIMEOUT_SECONDS

INTAKE = "/api/intake/v1"
EXPERTISE = "/api/expertise/v1"
COMMISSION = "/api/commission/v1"
POSITIVE_FINDINGS = {"recommended": True, "words": "Жоба жаңа."}
NEGATIVE_FINDINGS = {"recommended": False, "words": "Есептеулер қате."}
LEAD, COLLEAGUE = EXPERT_USERNAMES
LEAD_NAME, COLLEAGUE_NAME = "Лаура Бекова", "Виктор Цой"
REGISTER = f"{INTAKE}/register/examinations"


def expertise_path(case: StepwiseDriver, *more: str) -> str:
    return "/".join([f"{EXPERTISE}/expertises/{case.application}", *more])


def build_max_points(case: StepwiseDriver) -> Json:
    expertise = case.stage.published.edition.procedure.expertise
    return {"points": {c.code: c.most for c in (expertise.criteria if expertise else ())}}


async def play_until_materials_sent(installation: Installation) -> StepwiseDriver:
    """Play a case until its materials are with the institute."""
    case = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
    await case.play_until("send")
    await installation.wait_until_consistent(case.application)
    return case


async def play_until_experts_assigned(installation: Installation) -> StepwiseDriver:
    """Play a case until its experts are assigned, with the first as lead."""
    case = await play_until_materials_sent(installation)
    experts = [case.stage.accounts[e] for e in EXPERT_USERNAMES]
    head = await case.stage.get_client("institute-head")
    await installation.send_ok(head, expertise_path(case, "experts"), {"experts": experts, "lead": experts[0]})
    return case


async def play_until_concluded(installation: Installation) -> StepwiseDriver:
    case = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
    await case.play_until("examine")
    return case


async def get_expertise(case: StepwiseDriver) -> Json:
    details: Json = await (await case.stage.get_client("institute-head")).get(expertise_path(case))
    return details


async def give_opinion(installation: Installation, case: StepwiseDriver, expert: str, **other: object) -> None:
    await installation.send_ok(
        await case.stage.get_client(expert),
        expertise_path(case, "opinions"),
        {**POSITIVE_FINDINGS, **build_max_points(case), **other},
    )


async def find_register_row(case: StepwiseDriver, handle: str = "institute-head") -> Json | None:
    rows = (await (await case.stage.get_client(handle)).get(REGISTER, limit=200))["items"]
    return next((row for row in rows if row["id"] == case.application), None)


async def has_task(case: StepwiseDriver, handle: str) -> bool:
    work = await (await case.stage.get_client(handle)).get("/api/notification/v1/work", limit=200)
    return case.application in [task["application"] for task in work["items"]]


@pytest.fixture(scope="module")
async def shared_sent_case(installation: Installation) -> StepwiseDriver:
    return await play_until_materials_sent(installation)


@pytest.fixture
async def sent(installation: Installation, shared_sent_case: StepwiseDriver) -> StepwiseDriver:
    """A case whose materials were sent an hour ago. Its tests only read it or are refused."""
    await installation.set_clock("2019-11-13 12:00")
    return shared_sent_case


@pytest.fixture(scope="module")
async def shared_examined_case(installation: Installation) -> StepwiseDriver:
    case = await play_until_experts_assigned(installation)
    for expert in EXPERT_USERNAMES:
        await give_opinion(installation, case, expert)
    await installation.wait_until_consistent(case.application)
    return case


@pytest.fixture
async def examined(installation: Installation, shared_examined_case: StepwiseDriver) -> StepwiseDriver:
    """A case whose experts gave their opinions an hour ago. Its tests only read it or are refused."""
    await installation.set_clock("2019-11-13 12:00")
    return shared_examined_case


@pytest.fixture(scope="module")
async def convened(installation: Installation) -> StepwiseDriver:
    """A case that has its conclusion and is on an agenda. Its tests only read it."""
    case = await play_until_concluded(installation)
    assert [o["step"] for o in case.state["open"]] == ["convene"]
    await case.play_until("convene")
    for subject in (case.application, case.sitting):
        await installation.wait_until_consistent(subject)
    return case


class TestProcedureWithExamination:
    async def test_all_services_agree_that_expertise_has_custody(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        assert {(await installation.load_case(s, sent.application)).progress.custodian for s in CASE_SERVICES} == {
            "expertise"
        }


class TestMaterialsSent:
    async def test_examination_opens_with_the_registered_documents(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        registered = (await installation.load_case("intake", sent.application)).registered
        assert (await get_expertise(sent))["materials"] == [d.digest for d in registered.documents if d.digest]

    async def test_examination_appears_in_the_institute_heads_queue(self, sent: StepwiseDriver) -> None:
        head = await sent.stage.get_client("institute-head")
        queue = await head.get("/api/notification/v1/queues/institute-head", limit=200)
        assert "examine" in [w["step"] for w in queue["items"] if w["application"] == sent.application]

    async def test_expert_cannot_read_the_application_before_assignment(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        expert = await sent.stage.get_client(EXPERT_USERNAMES[0])
        answer = await installation.send(expert, f"{INTAKE}/applications/{sent.application}", method="GET")
        assert answer.status_code == 404

    async def test_institute_head_reads_the_application_only_once_it_is_sent(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        unsent = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
        await unsent.play_until("register")
        head = await sent.stage.get_client("institute-head")
        answers = [
            await installation.send(head, f"{INTAKE}/applications/{case.application}", method="GET")
            for case in (sent, unsent)
        ]
        assert [answer.status_code for answer in answers] == [200, 404]

    async def test_form_for_naming_experts_shows_their_workloads(
        self, installation: Installation, sent: StepwiseDriver, examined: StepwiseDriver
    ) -> None:
        """The `examined` case gives the experts a workload."""
        head = await sent.stage.get_client("institute-head")
        page = await open_page(installation, head, f"/cases/{sent.application}/name-experts")
        assert LEAD_NAME in page.read("#workloads")

    async def test_executor_cannot_refuse_after_the_materials_are_sent(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        request = {"ground": "incomplete-package", "reasons": "-"}
        executor, at = await sent.stage.get_client("executor"), f"{INTAKE}/applications/{sent.application}/refusal"
        await installation.send_refused(executor, at, request, code="already-done", status=409)

    @pytest.mark.usefixtures("convened")
    async def test_member_of_the_deciding_body_cannot_be_assigned_as_an_expert(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        member = sent.stage.accounts["member-1"]
        head = await sent.stage.get_client("institute-head")
        request = {"experts": [member, sent.stage.accounts[EXPERT_USERNAMES[0]]], "lead": member}
        problem = await installation.send_refused(
            head, expertise_path(sent, "experts"), request, code="decides-the-case", status=422
        )
        assert "1" in problem["detail"]


class TestAssignedExperts:
    async def test_assigned_expert_can_read_the_documents_in_intake(
        self, installation: Installation, examined: StepwiseDriver
    ) -> None:
        digest = (await get_expertise(examined))["materials"][0]
        at = f"{INTAKE}/applications/{examined.application}/documents/{digest}"
        answer = await installation.send(await examined.stage.get_client(EXPERT_USERNAMES[1]), at, method="GET")
        assert (answer.status_code, answer.content[:5]) == (200, b"%PDF-")

    @pytest.mark.exhaustive
    async def test_expert_is_reminded_a_week_before_the_deadline(self, installation: Installation) -> None:
        case = await play_until_experts_assigned(installation)
        due = datetime.fromisoformat((await get_expertise(case))["due"])
        await case.stage.move_demo_clock(due - timedelta(days=6))
        expert, reminded = await case.stage.get_client(EXPERT_USERNAMES[1]), False
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while not reminded:
                queue = await expert.get("/api/notification/v1/queues/institute-expert", limit=200)
                tasks = [w for w in queue["items"] if w["application"] == case.application]
                reminded = [w["reminded"] for w in tasks] == [True]
                await asyncio.sleep(0.2)


class TestConflictOfInterest:
    async def test_lead_with_a_conflict_is_replaced_without_disclosing_the_reason(
        self, installation: Installation
    ) -> None:
        """Only the expert and the institute's head learn the reason."""
        case = await play_until_experts_assigned(installation)
        await give_opinion(installation, case, EXPERT_USERNAMES[0])
        lead = await case.stage.get_client(EXPERT_USERNAMES[0])
        await installation.send_ok(lead, expertise_path(case, "conflicts"), {"reason": "Жоба иесімен туыс."})
        first = case.stage.accounts[EXPERT_USERNAMES[0]]
        await installation.wait_until_consistent(case.application)
        assert [expert["answer"] for expert in (await find_register_row(case))["experts"]] == ["recused", "awaited"]
        assert [await has_task(case, handle) for handle in ("institute-head", LEAD, COLLEAGUE)] == [True, False, True]
        reason_by_reader = {}
        for handle in (*EXPERT_USERNAMES, "institute-head", "head"):
            reason_by_reader[handle] = (await (await case.stage.get_client(handle)).get(expertise_path(case)))[
                "conflicts"
            ][first]
        reason = "Жоба иесімен туыс."
        assert reason_by_reader == {
            EXPERT_USERNAMES[0]: reason,
            EXPERT_USERNAMES[1]: None,
            "institute-head": reason,
            "head": None,
        }
        head = case.stage.accounts["institute-head"]
        pool = installation.system.nodes["expertise"].store.pool
        log_entries = await pool.fetch("select distinct account from openings where subject = $1", first)
        assert [str(o["account"]) for o in log_entries] == [head]

        replaced, new = case.stage.accounts[EXPERT_USERNAMES[0]], case.stage.accounts["clerk"]
        at = expertise_path(case, "experts", replaced, "replacement")
        await installation.send_ok(
            await case.stage.get_client("institute-head"), at, {"by": new, "reason": "Мүдделер қақтығысы."}
        )
        details = await get_expertise(case)
        assert (details["experts"][0], details["lead"]) == (new, new)
        await installation.wait_until_consistent(case.application)
        answer = await installation.send(
            await case.stage.get_client(EXPERT_USERNAMES[0]), f"{INTAKE}/applications/{case.application}", method="GET"
        )
        assert answer.status_code == 404


class TestFiledConclusion:
    async def test_member_can_download_the_sitting_as_a_calendar_file(
        self, installation: Installation, convened: StepwiseDriver
    ) -> None:
        member = await convened.stage.get_client("member-1")
        answer = await installation.send(member, f"{COMMISSION}/sittings/{convened.sitting}/calendar", method="GET")
        assert answer.headers["content-type"].startswith("text/calendar")
        # 11 February 2020, 10:00 in Shymkent, six hours ahead
        assert "DTSTART:20200211T040000Z" in answer.text

    @pytest.mark.typesets
    async def test_invited_member_reads_the_signed_conclusion_on_the_voting_card(
        self, installation: Installation, convened: StepwiseDriver
    ) -> None:
        page = await open_page(
            installation, await convened.stage.get_client("member-1"), f"/sittings/{convened.sitting}"
        )
        assert "How innovative the project is 10 / 10" in page.read("[id*=conclusion]")
        text = extract_pdf_text(await page.download("a", "The signed conclusion"))
        assert all(words in text for words in (LEAD_NAME, "Рекомендуется поддержать проект", "Лист подписей"))
        code = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", text)[0]
        by_code = await installation.http.post(f"{EXPERTISE}/papers/codes/downloads", json={"code": code})
        assert extract_pdf_text(by_code.content) == text

    async def test_applicant_is_told_of_the_examination(self, convened: StepwiseDriver) -> None:
        state = await convened.fetch_case_state("")
        # 5 working days from the receipt, Monday 11 November: 12, 13, 14, 15, Monday 18
        assert [a["due_at"][:10] for a in state["actions"] if a["code"] == "send"] == ["2019-11-18"]
        assert {"materials-sent", "expertise-concluded"} <= {m["template"] for m in state["messages"]}

    @pytest.mark.usefixtures("paper_sittings")
    @pytest.mark.parametrize("decided", variations([False, True], always=[True]))
    async def test_corrected_conclusion_is_a_new_version_and_the_seen_one_stays_pinned(
        self, installation: Installation, decided: bool
    ) -> None:
        case = await play_until_concluded(installation)
        await case.play_until("decide" if decided else "convene")
        lead = await case.stage.get_client(EXPERT_USERNAMES[0])
        request = {**NEGATIVE_FINDINGS, **build_max_points(case), "reason": "Есептеуде қате табылды."}
        await installation.send_ok(lead, expertise_path(case, "conclusion", "corrections"), request)
        await installation.wait_until_consistent(case.application)
        secretary = await case.stage.get_client("secretary")
        at = f"{COMMISSION}/sittings/{case.sitting}/items/{case.application}/conclusions"
        first, second = await secretary.get(at)
        assert (first["seen"], first["later"], second["seen"], second["later"]) == (True, False, False, True)
        assert (second["recommended"], second["reason"]) == (False, "Есептеуде қате табылды.")
        loaded_case = await installation.load_case("notification", case.application)
        for step in ("convene", "decide") if decided else ("convene",):
            done = loaded_case.progress.get_step_completion(step)
            assert done
            assert done.events[0].step
            assert done.events[0].step.pins == (first["digest"],)


class TestInstituteRegister:
    async def test_register_holds_only_the_cases_whose_file_the_caller_reads(
        self, installation: Installation, sent: StepwiseDriver, examined: StepwiseDriver
    ) -> None:
        unsent = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
        await unsent.play_until("register")
        await installation.wait_until_consistent(unsent.application)
        for handle, listed in (("institute-head", [False, True, True]), (COLLEAGUE, [False, False, True])):
            client = await sent.stage.get_client(handle)
            for case, is_listed in zip((unsent, sent, examined), listed, strict=True):
                found = await installation.send_ok(client, f"{REGISTER}/searches", {"sought": case.applicant.number})
                assert (bool(await find_register_row(case, handle)), found["total"]) == (is_listed, int(is_listed))

    async def test_export_is_logged(self, installation: Installation, examined: StepwiseDriver) -> None:
        page = await open_page(installation, await examined.stage.get_client("institute-head"), "/cases")
        assert "Awaits the conclusion" in page.read_row(f"/cases/{examined.application}")
        sheet = load_workbook(BytesIO(await page.download("a", "Download for Excel"))).active
        [row] = [row for row in sheet.values if row[1] == examined.state["number"]]
        both = f"{LEAD_NAME}; {COLLEAGUE_NAME}"
        assert row[6:10] == ("Being examined", LEAD_NAME, both, both)
        pool = installation.system.nodes["intake"].store.pool
        routes = await pool.fetch("select route from openings where subject = $1", examined.application)
        assert {REGISTER, f"{REGISTER}/export"} <= {entry["route"] for entry in routes}


async def hire_party_and_colleague(installation: Installation, case: StepwiseDriver) -> tuple[Client, Client]:
    """Both have the roles that read most. The party is a representative whom the case knows only by the IIN."""
    number, roles = installation.new_iin(), ["institute-head", "head", "auditor", "operator"]
    naming = {"representative": {"name": "Самат Оспанов", "number": number}, "documents": POWER_OF_ATTORNEY_DOCUMENTS}
    await case.send_command("clerk", f"{INTAKE}/applications/{case.application}/representative", naming)
    await installation.wait_until_consistent(case.application)
    offices = [case.stage.provider_code]
    party = await hire_official(installation, roles, offices, number)
    return party.client, (await hire_official(installation, roles, offices)).client


async def test_commands_logs_and_dead_letters_show_a_party_no_expert(installation: Installation) -> None:
    case = await play_until_experts_assigned(installation)
    await case.send_command(COLLEAGUE, expertise_path(case, "conflicts"), {"reason": "A cousin."})
    party, colleague = await hire_party_and_colleague(installation, case)
    commands = f"{EXPERTISE}/applications/{case.application}/commands"
    offers = [json.dumps(await reader.get(commands)) for reader in (party, colleague)]
    assert [case.stage.accounts[COLLEAGUE] in text for text in offers] == [False, True]
    wrong_guess = expertise_path(case, "experts", case.stage.accounts["clerk"], "replacement")
    request = {"by": case.stage.accounts["executor"], "reason": "A guess."}
    assert (await installation.send(party, wrong_guess, request)).json()["code"] == "own-case"

    recused, lead, other_case = case.stage.accounts[COLLEAGUE], case.stage.accounts[LEAD], uuid4()
    pool = installation.system.nodes["expertise"].store.pool
    start = encode_cursor(await pool.fetchval("select coalesce(max(position), 0) from openings"))
    as_expert = [AccountRoleGrant(role=Role.INSTITUTE_EXPERT, provider=case.stage.provider_code)]
    for _ in range(2):
        await get_expertise(case)
        await record_personal_data_access(pool, UUID(lead), [other_case, case.application], REGISTER, as_expert)
    for subject in (recused, str(other_case)):
        pages = [
            await r.get(f"{EXPERTISE}/openings", subject=subject, cursor=start, limit=1) for r in (party, colleague)
        ]
        assert [(len(page["items"]), bool(page["next"])) for page in pages] == [(0, False), (1, True)]
    await open_path(installation, await case.stage.get_client(LEAD), f"{EXPERTISE}/facts/{case.application}")
    refusals = [await reader.get(f"{EXPERTISE}/security-log", account=lead) for reader in (party, colleague)]
    assert [case.application in json.dumps(page) for page in refusals] == [False, True]

    store, location = installation.system.nodes["intake"].store, KafkaRecordLocation("cluster", "ExpertsNamed", 0, 7)
    record = KafkaRecord(location.topic, case.application.encode(), b"{}", ((EVENT_METADATA_HEADER, b"{}"),))
    async with store.pool.acquire() as connection:
        cipher = DeadLetterCipher(installation.system.home.secret)
        await save_dead_letters(connection, cipher, [RejectedKafkaRecord(location, record, "damaged")])
    shown = [await reader.get(f"{INTAKE}/records/parked/{encode_cursor(*location)}") for reader in (party, colleague)]
    await discard_dead_letter(store, location)
    assert [(bool(one["value"]), bool(one["headers"])) for one in shown] == [(False, False), (True, True)]


async def test_unreadable_case_is_withheld_and_logged(
    installation: Installation, examined: StepwiseDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("shared.case.people.expert_secrecy.load_case", AsyncMock(side_effect=ValueError))
    monkeypatch.setattr("shared.case.people.expert_secrecy.log_failure", log_failure := Mock())
    auditor = installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))
    assert examined.stage.accounts[LEAD] not in json.dumps(await auditor.get(f"{INTAKE}/facts/{examined.application}"))
    assert log_failure.call_args.kwargs["subject"] == examined.application


class TestExpertsWork:
    """One case goes from a draft to an erasure, and each stage shows who may read what."""

    @pytest.mark.typesets
    async def test_expert_works_unseen_by_the_applicant(self, installation: Installation) -> None:
        case = await play_until_experts_assigned(installation)
        await installation.wait_until_consistent(case.application)
        await self.ask_applicant(installation, case)
        report = await self.draft_and_give_opinion(installation, case)
        await self.conclude(installation, case)
        await self.read_everything_as_representative(installation, case, report)
        await installation.send_ok(
            await case.get_applicant_client(), f"{INTAKE}/applications/{case.application}/withdrawal", {}
        )
        await installation.wait_until_consistent(case.application)
        await self.read_everything_as_applicant(installation, case, report)
        await erase_applicant(installation, case)
        expertise = installation.system.nodes["expertise"]
        person = (await installation.load_case("expertise", case.application)).person
        assert await expertise.store.pool.fetchval("select count(*) from documents where person = $1", person) == 0
        work = await expertise.begin_unit_of_work()
        stream = ExpertDrafts.create_id(UUID(case.application), "examine", UUID(case.stage.accounts[COLLEAGUE]))
        assert (await work.load_aggregate(ExpertDrafts, stream)).drafts["opinion"].content.text is None

    async def ask_applicant(self, installation: Installation, case: StepwiseDriver) -> None:
        messages, applicant = f"{INTAKE}/applications/{case.application}/messages", await case.get_applicant_client()
        expert, clerk = await case.stage.get_client(COLLEAGUE), await case.stage.get_client("clerk")
        await installation.send_refused(
            applicant, messages, {"text": "-", "with_expert": True}, code="no-conversation-with-expert", status=409
        )
        await installation.send_ok(applicant, messages, {"text": "When is the sitting?"})
        page = await open_page(installation, expert, f"/cases/{case.application}")
        assert [read_text(button) for button in page.select("#conversation button")] == ["Ask the applicant"]
        await page.submit({"text": "Is there a patent?"})
        await installation.send_ok(applicant, messages, {"text": "Yes"})  # as a client that knows nothing of experts
        assert [m["text"] for m in (await expert.get(messages))["items"]] == ["Is there a patent?", "Yes"]
        at_counter = await clerk.get(messages)
        assert ([m["author"] for m in at_counter["items"]], at_counter["unanswered"]) == ([None] * 3, True)

    async def draft_and_give_opinion(self, installation: Installation, case: StepwiseDriver) -> str:
        expert, head = await case.stage.get_client(COLLEAGUE), await case.stage.get_client("institute-head")
        page = await open_page(installation, expert, f"/cases/{case.application}/opine")
        assert page.select("[name=recommended][checked]") == []
        for field in page.select("[required]"):  # a browser does not check them for a draft
            del field.attrib["required"]
        draft = {
            "comments.novelty": "Half a thought",
            "report.report.scan": ("r.pdf", make_sample_scan_pdf(COLLEAGUE_NAME)),
        }
        older_tab = {"of": "opinion", "words": "Old", "replaces": page.find("[name=replaces]").get("value")}
        await page.press(page.find("[name=keep-draft]"), draft)
        with pytest.raises(Answered, match="another tab"):
            await expert.command(expertise_path(case, "draft"), older_tab, method="PUT")
        assert page.read("[name=comments.novelty]") == "Half a thought"
        seen_by_head = await get_expertise(case)
        assert (seen_by_head["answered"], seen_by_head["drafts"]) == ([], {})
        before = await self.count_awaited(head)
        answers = {f.attrib["name"]: "4" for f in page.select(".scored [required]") if not f.text}
        await page.submit({**answers, "recommended": "false", "words": "No market."})
        await installation.wait_until_consistent(case.application)
        [opinion], row = (await expert.get(expertise_path(case)))["opinions"], await find_register_row(case)
        assert (opinion["recommended"], opinion["comments"]["novelty"]) == (False, "Half a thought")
        assert ([e["answer"] for e in row["experts"]], row["question"]) == (["awaited", "given"], "answered")
        assert (await self.count_awaited(head), await has_task(case, COLLEAGUE)) == (before - 1, False)
        report = f"{INTAKE}/applications/{case.application}/documents/{opinion['report'][0]}"
        readers = [await case.stage.get_client(handle) for handle in (LEAD, "executor", "clerk")]
        assert [(await open_path(installation, reader, report)).status_code for reader in readers] == [200, 404, 404]
        await expert.command(expertise_path(case, "draft"), {"of": "opinion", "words": "Second thoughts"}, method="PUT")
        return report

    async def count_awaited(self, head: Client) -> int:
        loads = (await head.get(f"{REGISTER}/counts"))["experts"]
        return next(load["awaited"] for load in loads if load["name"] == COLLEAGUE_NAME)

    async def conclude(self, installation: Installation, case: StepwiseDriver) -> None:
        await give_opinion(installation, case, LEAD)
        page = await open_page(installation, await case.stage.get_client(LEAD), f"/cases/{case.application}/conclude")
        assert page.read("#opinions tbody tr").endswith("mean: 7 4 / 10 Half a thought 10 / 10")
        answers = {field.attrib["name"]: "6" for field in page.select(".scored [required]")}
        own = {"points": (await get_expertise(case))["opinions"][-1]["points"], "recommended": True, "words": "Changed"}
        await (await case.stage.get_client(LEAD)).command(expertise_path(case, "opinions"), own)
        await page.submit({**answers, "recommended": "false", "words": "The market is small."}, status=409)
        assert "The experts' opinions have changed" in page.read("#errors")
        await page.submit()
        assert "Not recommended The market is small." in page.read("[id*=conclusion]")
        assert "Second thoughts" not in page.read()
        await page.goto(f"/cases/{case.application}/correct-conclusion")
        await page.submit({"reason": "A slip."}, status=409)
        assert "Nothing in the conclusion has changed" in page.read("#errors")

    async def read_everything_as_representative(
        self, installation: Installation, case: StepwiseDriver, report: str
    ) -> None:
        own, experts = f"applications/{case.application}", [case.stage.accounts[e] for e in EXPERT_USERNAMES]
        party, colleague = await hire_party_and_colleague(installation, case)
        await open_path(installation, await case.stage.get_client(LEAD), f"{INTAKE}/{own}/notes")  # a logged refusal
        events = await colleague.get(f"{INTAKE}/{own}/facts")
        opinion = next(event for event in events if event["type"] == "ExpertAnswered")
        [digest] = opinion["data"]["reports"][experts[1]]
        upload = build_upload_subject((await installation.load_case("intake", case.application)).person, digest)
        assert [event["by"] for event in await party.get(f"{INTAKE}/facts/{upload}")] == [None]
        naming_experts = [
            f"{INTAKE}/{own}/facts",
            f"{INTAKE}/{own}/messages",
            f"{INTAKE}/openings?subject={case.application}",
            f"{COMMISSION}/facts/{case.application}",
            f"{EXPERTISE}/facts?of={opinion['meta']['correlation']}",
            f"{EXPERTISE}/{own}/conclusions",
            *(f"/cases/{case.application}{page}" for page in ("", "/history", "/openings")),
        ]
        naming_case = [
            f"{REGISTER}?limit=200",
            f"{EXPERTISE}/expertises?limit=200",
            f"{INTAKE}/security-log?account={experts[0]}&limit=1",
        ]
        for paths, secrets in (
            (naming_experts, [LEAD_NAME, COLLEAGUE_NAME, *experts]),
            (naming_case, [case.application]),
        ):
            for path in paths:
                texts = [(await open_path(installation, r, path)).raise_for_status().text for r in (party, colleague)]
                assert [any(secret in text for secret in secrets) for text in texts] == [False, True], path
        closed = (report, expertise_path(case), f"{EXPERTISE}/{own}/conclusions/1/paper")
        assert [(await open_path(installation, party, path)).status_code for path in closed] == [404, 403, 403]

    async def read_everything_as_applicant(self, installation: Installation, case: StepwiseDriver, report: str) -> None:
        applicant, own = await case.get_applicant_client(), f"applications/{case.application}"
        paths = [f"{INTAKE}/{own}{rest}" for rest in ("", "/messages", "/commands")]
        paths += [f"{EXPERTISE}/{own}/conclusions", f"{EXPERTISE}/{own}/commands", f"/api/cabinet/v1/{own}"]
        texts = [(await open_path(installation, applicant, p)).raise_for_status().text for p in paths]
        for path in (f"/cases/{case.application}", "/account/disclosures"):
            texts.append((await open_page(installation, applicant, path)).response.text)
        async with watch_cabinet(installation, applicant.token, application=case.application) as live:
            texts.append(json.dumps(await live.receive_frame(), ensure_ascii=False))
        for reader in (applicant, await case.stage.get_client("executor")):  # an official hands the archive over
            archive = ZipFile(
                BytesIO((await open_path(installation, reader, f"/cases/{case.application}/file.zip")).content)
            )
            texts += [extract_pdf_text(archive.read(name)) for name in archive.namelist() if name.endswith(".pdf")]
        copy = next(text for text in texts if "Заключение экспертизы" in text and "The market is small." in text)
        code = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", copy)[0]
        by_code = await installation.http.post(f"{EXPERTISE}/papers/codes/downloads", json={"code": code})
        texts.append(extract_pdf_text(by_code.content))
        secrets = [LEAD_NAME, COLLEAGUE_NAME, "Half a thought", *(case.stage.accounts[e] for e in EXPERT_USERNAMES)]
        assert [secret for secret in secrets if any(secret in text for text in texts)] == []
        account = str((await installation.load_case("intake", case.application)).person)
        grants = (
            AccountRoleGrant(role=Role.APPLICANT),
            AccountRoleGrant(role=Role.INSTITUTE_HEAD, provider=case.stage.provider_code),
        )
        with_role = installation.make_client(account, *grants)
        closed = (report, expertise_path(case), f"{EXPERTISE}/{own}/conclusions/1/paper")
        assert [(await open_path(installation, with_role, path)).status_code for path in closed] == [404, 403, 403]
        assert case.application not in json.dumps(await with_role.get(REGISTER, limit=200))


async def test_online_application_is_sent_without_a_field_for_scans(installation: Installation) -> None:
    _, example = load_example_case(INNOVATION_PROCEDURE, "portal-granted")
    stage = (await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)).stage
    case = StepwiseDriver(stage, example)
    await case.play_until("check")
    offers = await (await stage.get_client("executor")).get(f"{INTAKE}/applications/{case.application}/commands")
    assert [list(offer["form"]["properties"]) for offer in offers if offer["name"] == "send-materials"] == [["at"]]


class TestFilesDuringAnExamination:
    async def upload(self, sender: Client, case: StepwiseDriver, text: str) -> str:
        files = {"file": ("a.pdf", make_sample_scan_pdf(text))}
        return str((await sender.command(f"{INTAKE}/applications/{case.application}/documents", files=files))["id"])

    async def test_sole_experts_signature_covers_the_files_that_the_form_showed(
        self, installation: Installation
    ) -> None:
        case = await play_until_materials_sent(installation)
        lead, expert = case.stage.accounts[LEAD], await case.stage.get_client(LEAD)
        await case.send_command("institute-head", expertise_path(case, "experts"), {"experts": [lead], "lead": lead})
        await give_opinion(installation, case, LEAD, report=[await self.upload(expert, case, "report")])
        await installation.wait_until_consistent(case.application)
        first = (await get_expertise(case))["materials"]
        page = await open_page(installation, expert, f"/cases/{case.application}/conclude")

        applicant, own = await case.get_applicant_client(), f"{INTAKE}/applications/{case.application}"
        code = case.procedure.documents[1].code
        await case.send_command("executor", f"{own}/messages", {"text": "Again, please.", "document": code})
        new = await self.upload(applicant, case, "a new plan")
        await applicant.command(f"{own}/replacements", {"documents": [{"code": code, "digest": new}]})
        await installation.wait_until_consistent(case.application)

        await page.submit(status=409)
        assert "files have changed" in page.read("#errors")
        assert "(earlier version)" in page.read("#documents")
        shown = {frame.attrib["src"][-64:] for frame in page.select("#documents iframe")}
        await page.submit()
        signed = json.loads((await get_expertise(case))["conclusions"][0]["text"])
        assert UUID(signed["salt"]).version == 4
        assert set(signed["materials"]) == shown == {*first, new}
        assert signed["opinions"][lead]["materials"] == first
        assert signed["conclusion"] == POSITIVE_FINDINGS | build_max_points(case)

    async def test_file_that_was_never_uploaded_is_refused(
        self, installation: Installation, examined: StepwiseDriver, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        expert, report = await examined.stage.get_client(LEAD), {"report": ["f" * 64]}
        opinion = POSITIVE_FINDINGS | build_max_points(examined) | report
        refuse = partial(installation.send_refused, expert, code="file-not-uploaded", status=422)
        await asyncio.gather(
            refuse(expertise_path(examined, "opinions"), opinion),
            refuse(expertise_path(examined, "draft"), {"of": "opinion", **report}, method="PUT"),
            refuse(f"{INTAKE}/applications/{examined.application}/messages", {"text": "See it.", "scans": ["f" * 64]}),
        )
        monkeypatch.setattr("shared.case.uploads.MAX_WAIT_SECONDS", 0)
        await refuse(expertise_path(examined, "opinions"), opinion, code="file-not-confirmed", status=503)

    async def test_experts_read_only_the_files_of_their_own_thread(self, installation: Installation) -> None:
        case = await play_until_experts_assigned(installation)
        await installation.wait_until_consistent(case.application)
        expert, applicant = await case.stage.get_client(LEAD), await case.get_applicant_client()
        for sender, command in (
            (expert, "ask-applicant"),
            (applicant, "answer-expert"),
            (applicant, "write-to-office"),
        ):
            page = await open_page(installation, sender, f"/cases/{case.application}")
            message = {"text": "See the file.", "scans.files.scan": ("a.pdf", make_sample_scan_pdf(command))}
            await page.press(page.find(f"form[action*={command}] button"), message)
        files = [link.attrib["href"] for link in page.select(".thread a")]
        for reader, statuses in ((applicant, [200, 200, 200]), (expert, [200, 200, 404])):
            assert [(await open_path(installation, reader, file)).status_code for file in files] == statuses
        await installation.wait_until_consistent(case.application)
        examined = (await get_expertise(case))["files"]
        assert [file[-64:] in examined for file in files] == [True, True, False]

        await give_opinion(installation, case, COLLEAGUE)
        page = await open_page(installation, expert, f"/cases/{case.application}")
        assert "once you have given your own" in page.read()
        assert POSITIVE_FINDINGS["words"] not in page.read()
