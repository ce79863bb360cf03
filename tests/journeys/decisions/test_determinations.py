"""Services of invented districts in which a single official decides: permits, a benefit and a subsidy."""

import re
from dataclasses import replace
from decimal import Decimal
from functools import cache
from typing import Any

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import make_fictional_iban
from reglament.demo.online_filing import DRAFTS_PATH, fill_draft_application
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.hearing import waive_hearing
from tests.support.messages import list_step_messages
from tests.support.variations import exhaustive_case

WELL, CARER, GREENHOUSE = (f"ertis-2025/{code}" for code in ("well", "carer", "greenhouse"))
GUEST_HOUSE = "mysal-2023/guest-house"
COMMISSION = "/api/commission/v1"
EXPERTISE = "/api/expertise/v1"


load_example_once = cache(load_example_case)


async def prepare_example_case(installation: Installation, code: str, name: str = "granted") -> ExampleCaseDriver:
    published, example_case = load_example_once(code, name)
    return ExampleCaseDriver(
        await installation.get_stage(code, parse_local_time(example_case.acts[0].at, published.edition.act.zone)),
        example_case,
    )


async def play_until_before(
    installation: Installation, code: str, kind: str, name: str = "granted"
) -> ExampleCaseDriver:
    """Play an example case up to, but not including, its first act of this kind."""
    case = await prepare_example_case(installation, code, name)
    for act in case.example_case.acts[: [act.do for act in case.example_case.acts].index(kind)]:
        await case.perform_action(act)
    await installation.wait_until_consistent(case.application)
    return case


async def get_available_commands(case: ExampleCaseDriver, handle: str, service: str) -> dict[str, Any]:
    commands = await (await case.stage.get_client(handle)).get(f"{service}/applications/{case.application}/commands")
    return {command["name"]: command for command in commands}


@pytest.mark.parametrize("name", ["granted", pytest.param("refused", marks=pytest.mark.exhaustive)])
@pytest.mark.parametrize(
    ("code", "given"),
    [
        exhaustive_case(WELL, "10 April 2026"),
        (CARER, "17\N{NO-BREAK SPACE}694 tenge, every month, payments: 12"),  # 4.5 × 3 932
        exhaustive_case(GREENHOUSE, "400\N{NO-BREAK SPACE}000,50 tenge, every half-year, payments: 2"),
    ],
)
async def test_case_ends_as_in_its_example_case(installation: Installation, code: str, given: str, name: str) -> None:
    case = await prepare_example_case(installation, code, name)
    state, expected = await case.play_all_actions(), case.example_case.expect
    assert state["result"]["outcome"] == expected.outcome
    assert [a["due_at"] for a in state["actions"]] == [
        f"{a.due_at}:00+05:00".replace(" ", "T") for a in expected.actions
    ]
    assert given in state["given"]["gives"].values() if name == "granted" else state["given"] is None


@pytest.fixture(scope="module")
async def shared_undecided_case(installation: Installation) -> ExampleCaseDriver:
    return await play_until_before(installation, GREENHOUSE, "determine")


@pytest.fixture
async def undecided(shared_undecided_case: ExampleCaseDriver) -> ExampleCaseDriver:
    """An application for a subsidy at the time of its decision. Its tests do not change it."""
    case = shared_undecided_case
    at = next(act.at for act in case.example_case.acts if act.do == "determine")
    await case.stage.move_demo_clock(case.parse_local_time(at))
    return case


async def test_benefit_choice_shows_its_unit_and_limit(undecided: ExampleCaseDriver) -> None:
    form = (await get_available_commands(undecided, "head", COMMISSION))["grant-service"]["form"]
    assert form["required"] == ["what", "count"]
    [choice] = form["properties"]["what"]["oneOf"]
    assert choice["title"] == "Subsidy for a greenhouse (up to 500\N{NO-BREAK SPACE}000 tenge), every half-year"


@pytest.mark.typesets
async def test_receiving_service_centre_prints_and_hands_out_the_permit(installation: Installation) -> None:
    case = await play_until_before(installation, WELL, "notify")
    centre, provider = (
        installation.make_client(None, AccountRoleGrant(role=Role.CHANCELLERY, provider=at))
        for at in ("ertis-centre", "ertis-land")
    )
    [step] = (await case.fetch_case_state(""))["open"]
    assert step["role_name"] == "Service centre"
    assert "Working time of the office (§2): 09:00–20:00, break none" in step["because"]
    [permit] = await centre.get(f"{COMMISSION}/applications/{case.application}/papers")
    assert re.search("Глубина, м 40 .*Разрешение на скважину", extract_pdf_text((await centre.file(permit["href"]))[1]))
    notices = f"/api/notification/v1/applications/{case.application}/notices"
    await installation.send_refused(provider, notices, {"channel": "paper"}, code="not-your-provider", status=403)
    done = await installation.send_ok(centre, notices, {"channel": "paper"})
    assert (await case.fetch_case_state(done["after"]))["result"]["outcome"] == "decision"


class TestApplicantsTurn:
    async def test_applicant_is_asked_for_documents_after_the_last_consent(self, installation: Installation) -> None:
        case = await play_until_before(installation, GUEST_HOUSE, "bring")
        message = list_step_messages(await case.fetch_case_state(""))[-1]
        assert message["text"].startswith("What is needed: Receipt for the fee. Due: 28 March 2024, 18:30.")
        await case.perform_action(next(act for act in case.example_case.acts if act.do == "bring"))
        assert list_step_messages(await case.fetch_case_state(""))[-2] == message

    async def test_applicant_is_not_asked_for_documents_if_the_step_is_skipped(
        self, installation: Installation
    ) -> None:
        state = await (await prepare_example_case(installation, GUEST_HOUSE, "refused")).play_all_actions()
        assert "papers-asked" not in [message["template"] for message in state["messages"]]


async def read_verification_code(case: ExampleCaseDriver, paper: str) -> str:
    [code] = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", await read_document_text(case, paper))
    return code


async def read_document_text(case: ExampleCaseDriver, paper: str) -> str:
    return extract_pdf_text((await (await case.stage.get_client("head")).file(paper))[1])


class TestReportCorrection:
    @pytest.mark.typesets
    async def test_corrected_report_updates_cabinet_document_and_refusal_grounds(
        self, installation: Installation
    ) -> None:
        case = await play_until_before(installation, WELL, "intend-refusal", "refused")
        at = f"{EXPERTISE}/applications/{case.application}/reports"
        old_code = await read_verification_code(case, f"{at}/inspection/paper")
        grant = (await get_available_commands(case, "head", COMMISSION))["grant-service"]
        assert [line["title"] for line in grant["says"]] == ["Unfavourable report"]
        href = (await get_available_commands(case, "executor", EXPERTISE))["correct-report"]["href"]
        correction = {
            "step": "inspection",
            "outcome": "positive",
            "findings": "До водозабора 500 м.",
            "reason": "Не тот участок.",
        }
        state = await case.fetch_case_state(await case.send_command("executor", href, correction))
        assert [(r["outcome"], r["findings"]) for r in state["reports"]] == [("positive", "До водозабора 500 м.")]
        assert list_step_messages(state)[-1]["text"].endswith("Why it was corrected: Не тот участок.")
        assert "Положительное" in await read_document_text(case, f"{at}/inspection/paper")
        assert (await installation.http.post(f"{EXPERTISE}/papers/codes/searches", json={"code": old_code})).json()[
            "code"
        ] == "replaced"
        await installation.wait_until_consistent(case.application)
        form = (await get_available_commands(case, "head", COMMISSION))["intend-refusal"]["form"]
        offered = {ground["const"] for ground in form["properties"]["ground"]["oneOf"]}
        assert offered & {ground.code for ground in case.procedure.refusal_grounds} == {"incomplete"}
        ground = next(g.code for g in case.stage.published.edition.procedure.refusal_grounds if g.shown_by)
        problem = await installation.send_refused(
            await case.stage.get_client("head"),
            f"{determination_path(case)}/refusal",
            {"ground": ground, "reasons": "-"},
            code="refusal-ground-needs-other-outcome",
            status=422,
        )
        assert problem["detail"].endswith("“a negative report”, but the result was “a positive report”.")


async def apply_again(first: ExampleCaseDriver, day: str) -> ExampleCaseDriver:
    """File another application for the same person, and play all acts before the determination on this day."""
    case = ExampleCaseDriver(first.stage, first.example_case)
    case.applicant, case._cabinet = (
        replace(case.applicant, number=first.applicant.number),
        await first.get_applicant_client(),
    )
    for hour, act in enumerate(first.example_case.acts[:-2], 10):
        await case.perform_action(act.model_copy(update={"at": f"{day} {hour}:00", "receipt": None}))
    return case


def determination_path(case: ExampleCaseDriver) -> str:
    return f"{COMMISSION}/determinations/{case.application}"


async def notify_applicant(installation: Installation, case: ExampleCaseDriver) -> dict[str, Any]:
    await installation.wait_until_consistent(case.application)
    state = await case.fetch_case_state(await case.results.notify_applicant(case.example_case.acts[-1]))
    await installation.wait_until_consistent(case.application)
    return state


async def get_remaining_budget(case: ExampleCaseDriver) -> Decimal:
    return Decimal((await (await case.stage.get_client("head")).get(f"{COMMISSION}/budgets/ertis-land/2025"))["left"])


SUBSIDY_REQUEST = {"what": "subsidy", "count": "40000"}
REFUSAL_REQUEST = {"ground": "not-built", "reasons": "-"}
CORRECTION_REASON = {"correction": "Опечатка."}


class TestDeterminationCorrection:
    @pytest.mark.typesets
    async def test_correction_updates_budget_document_and_notice_until_notification(
        self, installation: Installation
    ) -> None:
        """2 × 400 000.50 was reserved but 2 × 40 000 was meant, so 720 001 is released."""
        case = await play_until_before(installation, GREENHOUSE, "notify")
        stream_of_earlier_releases = f"determination:{case.application}"
        assert len(await installation.system.nodes["commission"].store.read_stream(stream_of_earlier_releases)) == 1
        remaining_before, old_code = (
            await get_remaining_budget(case),
            await read_verification_code(case, f"{determination_path(case)}/paper"),
        )
        href = (await get_available_commands(case, "head", COMMISSION))["grant-instead"]["href"]
        await case.send_command("head", href, SUBSIDY_REQUEST | CORRECTION_REASON)
        assert await get_remaining_budget(case) - remaining_before == 720_001
        assert "40 000 тенге" in await read_document_text(case, f"{determination_path(case)}/paper")
        assert (
            "40\N{NO-BREAK SPACE}000 tenge"
            in list_step_messages(await notify_applicant(installation, case))[-1]["text"]
        )
        assert (await installation.http.post(f"{COMMISSION}/papers/codes/searches", json={"code": old_code})).json()[
            "code"
        ] == "replaced"
        await installation.send_refused(
            await case.stage.get_client("head"),
            href,
            SUBSIDY_REQUEST | CORRECTION_REASON,
            code="determination-stands",
            status=409,
        )
        paid = await case.send_confirmed_command(
            "executor", f"{COMMISSION}/entitlements/{case.application}/payments", {}
        )
        assert [payment["sum"] for payment in (await case.fetch_case_state(paid))["given"]["payments"]] == ["40000.00"]

    async def test_correction_to_a_refusal_cancels_payments_and_frees_the_year(
        self, installation: Installation
    ) -> None:
        case = await play_until_before(installation, GREENHOUSE, "notify")
        second, head = await apply_again(case, "2025-04-14"), await case.stage.get_client("head")
        await installation.send_refused(
            head, f"{determination_path(second)}/grant", SUBSIDY_REQUEST, code="given-already", status=409
        )
        await case.send_command("head", f"{determination_path(case)}/announcements", REFUSAL_REQUEST)
        await waive_hearing(installation, case)
        await case.send_command(
            "head", f"{determination_path(case)}/corrections/refusal", REFUSAL_REQUEST | CORRECTION_REASON
        )
        await second.send_command("head", f"{determination_path(second)}/grant", SUBSIDY_REQUEST)
        anew = f"{determination_path(case)}/corrections/grant"
        await installation.send_refused(
            head, anew, SUBSIDY_REQUEST | CORRECTION_REASON, code="given-already", status=409
        )
        state = await notify_applicant(installation, case)
        assert (state["result"]["outcome"], state["given"]) == ("refused", None)
        payments = f"{COMMISSION}/entitlements/{case.application}/payments"
        await installation.send_refused(
            await case.stage.get_client("executor"), payments, {}, code="nothing-due", status=409
        )

    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_applicant_is_notified_again_if_a_correction_crosses_the_notice(
        self, installation: Installation
    ) -> None:
        case = await play_until_before(installation, GREENHOUSE, "notify")
        async with installation.system.links.cut():
            await case.results.notify_applicant(case.example_case.acts[-1])
            await case.send_command(
                "head", f"{determination_path(case)}/corrections/grant", SUBSIDY_REQUEST | CORRECTION_REASON
            )
        first, second = list_step_messages(await notify_applicant(installation, case))[-2:]
        assert "400\N{NO-BREAK SPACE}000,50 tenge" in first["text"]
        assert "40\N{NO-BREAK SPACE}000 tenge" in second["text"]


async def test_draft_form_requires_the_way_of_payment_and_shows_the_answer(
    installation: Installation, undecided: ExampleCaseDriver
) -> None:
    case = undecided
    applicant = await case.get_applicant_client()
    draft = f"{DRAFTS_PATH}/{await fill_draft_application(applicant, case.applicant, case.stage.published.edition)}"
    [own_data] = [c for c in await applicant.get(f"{draft}/commands") if c["name"] == "give-own-data"]
    shown = await applicant.get(draft)
    assert "payment" in own_data["form"]["required"]
    assert shown["parts"][0]["says"][-1]["value"] == make_fictional_iban(case.applicant.number)
    details = {name: value for name, value in case.applicant.to_payload().items() if name != "number"}
    refused = await installation.send(applicant, own_data["href"], {**details, "payment": {}})
    assert (refused.status_code, "/payment/iban" in refused.text) == (422, True)


@pytest.mark.exhaustive
@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
async def test_payment_waits_for_a_notice_that_is_in_transit(installation: Installation) -> None:
    case = await play_until_before(installation, GREENHOUSE, "notify")
    executor, path = await case.stage.get_client("executor"), f"{COMMISSION}/entitlements/{case.application}/payments"
    async with installation.system.links.cut():
        await case.results.notify_applicant(case.example_case.acts[-1])
        early = await installation.send(executor, path, {})
    assert (early.status_code, early.json()["code"], early.headers["Retry-After"]) == (409, "not-told-yet", "1")
    paid = await case.send_confirmed_command("executor", path, {})
    assert [payment["sum"] for payment in (await case.fetch_case_state(paid))["given"]["payments"]] == ["400000.50"]
