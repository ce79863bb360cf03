"""The institute examines an application before the commission sits: experts, conflicts, the conclusion and its
versions.
"""

import asyncio
from datetime import datetime, timedelta

import pytest

from reglament.demo.people import EXPERT_USERNAMES
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.installation import CASE_SERVICES, Installation, Json
from tests.journeys.other_procedures import INNOVATION_ACTS, INNOVATION_PROCEDURE, StepwiseDriver, prepare_case
from tests.support.variations import variations
from tests.support.waiting import TEST_TIMEOUT_SECONDS

INTAKE = "/api/intake/v1"
EXPERTISE = "/api/expertise/v1"
COMMISSION = "/api/commission/v1"
POSITIVE_FINDINGS = {"recommended": True, "words": "Жоба жаңа."}
NEGATIVE_FINDINGS = {"recommended": False, "words": "Есептеулер қате."}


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

    async def test_the_institute_grants_a_withdrawal(self, installation: Installation) -> None:
        case = await play_until_materials_sent(installation)
        await installation.send_ok(
            await case.get_applicant_client(), f"{INTAKE}/applications/{case.application}/withdrawal", {}
        )
        await installation.wait_until_consistent(case.application)
        state = await case.fetch_case_state("")
        assert state["status"]["code"] == "withdrawn"
        by = (await installation.load_case("notification", case.application)).progress.ended
        assert by
        assert by.ending_event.source == "expertise"

    async def test_executor_cannot_refuse_after_the_materials_are_sent(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        request = {"ground": "incomplete-package", "reasons": "-"}
        executor, at = await sent.stage.get_client("executor"), f"{INTAKE}/applications/{sent.application}/refusal"
        await installation.send_refused(executor, at, request, code="already-done", status=409)

    async def test_other_providers_official_cannot_learn_if_an_examination_exists(
        self, installation: Installation
    ) -> None:
        case = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
        await case.play_until("register")
        stranger = installation.make_client(None, AccountRoleGrant(role=Role.EXECUTOR, provider="elsewhere"))
        await installation.send_refused(
            stranger, expertise_path(case), code="not-your-provider", status=403, method="GET"
        )

    async def test_applicant_cannot_be_assigned_as_an_expert(
        self, installation: Installation, sent: StepwiseDriver
    ) -> None:
        own = str((await installation.load_case("intake", sent.application)).registered.applicant.account)
        head = await sent.stage.get_client("institute-head")
        request = {"experts": [own], "lead": own}
        await installation.send_refused(
            head, expertise_path(sent, "experts"), request, code="party-to-the-case", status=422
        )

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

    async def test_opinions_are_visible_only_to_author_lead_and_head_before_filing(
        self, examined: StepwiseDriver
    ) -> None:
        seen = {}
        for handle in (*EXPERT_USERNAMES, "institute-head", "executor"):
            details = await (await examined.stage.get_client(handle)).get(expertise_path(examined))
            seen[handle] = [o["expert"] for o in details["opinions"]]
        lead, other = (examined.stage.accounts[e] for e in EXPERT_USERNAMES)
        assert seen == {
            EXPERT_USERNAMES[0]: [lead, other],
            EXPERT_USERNAMES[1]: [other],
            "institute-head": [lead, other],
            "executor": [],
        }

    async def test_conclusion_cannot_be_dated_before_the_opinions(
        self, installation: Installation, examined: StepwiseDriver
    ) -> None:
        # the materials were sent on 13 November 2019, 11:00; the experts were named and heard after that
        lead, request = (
            await examined.stage.get_client(EXPERT_USERNAMES[0]),
            {**POSITIVE_FINDINGS, **build_max_points(examined), "at": "2019-11-13T11:00:00+06:00"},
        )
        await installation.send_refused(
            lead, expertise_path(examined, "conclusion"), request, code="before-its-ground", status=422
        )

    async def test_examination_is_listed_for_participants_but_not_other_experts(
        self, installation: Installation, examined: StepwiseDriver
    ) -> None:
        for handle, state in (
            ("institute-head", "under-way"),
            (EXPERT_USERNAMES[1], "under-way"),
            ("executor", "under-way"),
        ):
            details = await (await examined.stage.get_client(handle)).get(f"{EXPERTISE}/expertises", limit=200)
            assert [line["state"] for line in details["items"] if line["id"] == examined.application] == [state]
        stranger = installation.make_client(
            None, AccountRoleGrant(role=Role.INSTITUTE_EXPERT, provider=examined.stage.provider_code)
        )
        assert (await stranger.get(f"{EXPERTISE}/expertises"))["items"] == []
        await installation.send_refused(
            stranger, expertise_path(examined), code="not-its-expert", status=403, method="GET"
        )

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

    async def test_filed_conclusion_text_matches_its_digest(self, convened: StepwiseDriver) -> None:
        [conclusion] = (await get_expertise(convened))["conclusions"]
        assert (conclusion["number"], conclusion["intact"], conclusion["corrects"]) == (1, True, None)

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
