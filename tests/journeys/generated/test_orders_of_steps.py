"""Orders of steps that no bundled act has, each chosen because it once stranded a case or showed a document early."""

from dataclasses import replace
from datetime import date, datetime
from pathlib import Path

import pytest

from reglament.client.client import Answered
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import DEMO_USERNAME_BY_ROLE
from shared.case import custody
from shared.case.events import CaseEvent, CaseEventSet
from shared.kernel.commands.cache import clear_cache
from shared.procedure.editions import InvalidRegulation
from shared.procedure.format import Procedure
from tests.journeys.available_commands import fetch_available_commands
from tests.journeys.erasure import erase_applicant
from tests.journeys.generated.player import CasePlayer, publish_act
from tests.journeys.generated.procedures import SITTING, Data, assumed, build_chain, lint_procedure_data
from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import hold_sittings_on_paper
from tests.support.variations import exhaustive_case


async def publish_procedure(installation: Installation, folder: Path, procedure: Data) -> DemoEnvironment:
    return await publish_act(installation, folder, lint_procedure_data(folder, procedure))


def create_player(installation: Installation, stage: DemoEnvironment, **outcomes: str) -> CasePlayer:
    chosen = dict.fromkeys(stage.published.edition.procedure.steps, "done") | outcomes
    return CasePlayer(
        stage, installation=installation, outcomes=chosen, unchecked_kinds=("convene", "sit", "decide", "draw-protocol")
    )


async def start_case(installation: Installation, folder: Path, procedure: Data, **outcomes: str) -> CasePlayer:
    return create_player(installation, await publish_procedure(installation, folder, procedure), **outcomes)


async def start_determined_contract(installation: Installation, tmp_path: Path, **outcomes: str) -> CasePlayer:
    """Start a case in which an official decides on a contract after a sitting on paper. Its tests share the act."""
    name = "determined-contract"
    if name not in installation.stages:
        procedure = build_chain(*SITTING, "determine", "notify", "sign-contract", result="contract")
        installation.stages[name] = await publish_procedure(installation, tmp_path / name, procedure)
    player = create_player(installation, installation.stages[name], **outcomes)
    hold_sittings_on_paper(player)
    return player


async def list_documents(player: CasePlayer, handle: str) -> list[str]:
    client = await (player.get_applicant_client() if handle == "applicant" else player.stage.get_client(handle))
    return [paper["kind"] for paper in await client.get(f"/api/commission/v1/applications/{player.application}/papers")]


async def test_refused_applicant_gets_no_contract(installation: Installation, tmp_path: Path) -> None:
    player = await start_determined_contract(installation, tmp_path, decide="granted", determine="refused")
    case = await player.play()
    assert "ContractDrawn" not in [event.name for event in case.events.values()]
    assert await list_documents(player, "applicant") == ["refusal"]


def hand_over_with_any_part(procedure: Procedure, events: CaseEventSet, event: CaseEvent) -> str | None:
    """Hand a case over as earlier releases did, so that every part after the first is late."""
    done = event.step
    return done and custody._find_next_responsible_service(procedure, events, event, done.step, done.outcome)


@pytest.mark.parametrize(
    ("signing", "steps"),
    [
        exhaustive_case("sign-protocol", ("pass-on", "approve-protocol", "notify", "sign-contract")),
        ("sign-protocol", ("examine", "approve-protocol", "notify", "sign-contract")),
        ("sign-contract", ("approve-protocol", "notify", "sign-contract", "bring")),
    ],
    ids=["pass-on", "examine", "bring"],
)
async def test_case_that_an_earlier_release_left_stuck_goes_on(
    installation: Installation, tmp_path: Path, signing: str, steps: tuple[str, ...]
) -> None:
    """No event is written on upgrading, so the next step must work although no reaction saw it open."""
    procedure = build_chain(*SITTING, *steps, result="contract")
    player = await start_case(installation, tmp_path / f"stuck-{steps[0]}", procedure, decide="granted")
    if signing != "sign-protocol":
        hold_sittings_on_paper(player)
    case = await player.play(until=signing)
    [opened] = case.progress.open_steps
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(custody, "get_service_to_hand_case_over_to", hand_over_with_any_part)
        for parts in (
            [(part,) for part in opened.missing_parts] if signing == "sign-contract" else [opened.missing_parts]
        ):
            await player.do_step(case, replace(opened, missing_parts=parts))
        await installation.wait_until_consistent(player.application)
        assert (await installation.load_case("commission", player.application)).progress.get_open_step(signing)
    clear_cache()  # as the upgrade's restart does, because it holds the progress by the earlier rule
    ended = (await player.play()).progress.ended
    assert ended
    assert ended.outcome == "contract"


async def test_contract_of_a_corrected_grant_is_shown_to_nobody(installation: Installation, tmp_path: Path) -> None:
    """The commission refuses, the official grants by mistake and then refuses too."""
    player = await start_determined_contract(installation, tmp_path, decide="refused", determine="granted")
    await player.play(until="notify")
    assert "contract" in await list_documents(player, "head")
    decider = await player.stage.get_client("decider")
    offers = await fetch_available_commands(decider, player.application, "commission")
    [href] = [o["href"] for o in offers if {"ground", "correction"} <= o["form"]["properties"].keys()]
    await decider.command(href, {"ground": "unreliable-data", "reasons": "-", "correction": "-"})
    assert "contract" not in await list_documents(player, "head")
    await player.play()
    assert await list_documents(player, "applicant") == ["refusal"]


async def test_sitting_cannot_be_corrected_after_the_case_was_passed_on(
    installation: Installation, tmp_path: Path
) -> None:
    steps = (*SITTING, "pass-on", "approve-protocol", "notify", "sign-contract")
    procedure = build_chain(*steps, result="contract")
    player = await start_case(installation, tmp_path / "passed-on", procedure, decide="granted")
    secretary = await player.stage.get_client("secretary")
    for step in ("pass-on", "approve-protocol"):
        await player.play(until=step)
        path = f"/api/commission/v1/sittings/{player.sitting}/corrections/{player.application}/note"
        with pytest.raises(Answered, match="later-step-relies-on-sitting"):
            await secretary.command(path, {"note": "Басқаша талқыланды.", "reason": "Қате жазылған."})
    assert (await player.play()).progress.ended


async def test_applicants_days_run_from_a_day_off(installation: Installation, tmp_path: Path) -> None:
    """Ten days from Saturday 30 November end on Tuesday 10 December."""
    procedure = build_chain("bring", "determine", "notify")
    procedure["actions"][1]["term"] = {"days": 10}
    player = await start_case(installation, tmp_path / "day-off", procedure)
    player.now = datetime.fromisoformat("2019-11-30 10:00")
    due = (await player.play(until="bring")).get_step_deadline("bring")
    assert due
    assert due.date() == date(2019, 12, 10)


async def test_skipped_step_supports_no_ground_and_cannot_be_done(installation: Installation, tmp_path: Path) -> None:
    procedure = build_chain("inquire", {"kind": "report", "only": ["inquire.asked"]}, "determine", "notify")
    procedure["refusal_grounds"].append(assumed("unsafe", shown_by="report.negative"))
    player = await start_case(installation, tmp_path / "skipped", procedure, inquire="complete")
    await player.play(until="determine")
    path = f"/api/commission/v1/determinations/{player.application}/refusal"
    clerk, refusal = await player.stage.get_client("clerk"), {"ground": "unsafe", "reasons": "-"}
    await installation.send_refused(
        await player.stage.get_client("decider"), path, refusal, code="refusal-ground-needs-step", status=422
    )
    path = f"/api/expertise/v1/applications/{player.application}/reports"
    report = {"step": "report", "outcome": "positive", "findings": "-"}
    await installation.send_refused(clerk, path, report, code="not-in-this-case", status=409)


async def test_nobody_can_send_a_notice_that_the_procedure_sends_itself(
    installation: Installation, tmp_path: Path
) -> None:
    procedure = build_chain("determine", {"kind": "notify", "role": "system", "automatic": True})
    player = await start_case(installation, tmp_path / "automatic", procedure)
    await player.play(until="determine")
    clerk = await player.stage.get_client("clerk")
    path = f"/api/notification/v1/applications/{player.application}/notices"
    await installation.send_refused(clerk, path, {"channel": "cabinet"}, code="no-such-step", status=409)


async def test_steps_before_a_decision_are_offered_and_inquiries_end_with_it(
    installation: Installation, tmp_path: Path
) -> None:
    procedure = build_chain("bring", "inquire", "compute-income", "determine", "notify")
    outcomes = {"bring": "missed", "inquire": "asked", "compute-income": "positive"}
    player = await start_case(installation, tmp_path / "offered", procedure, **outcomes)
    case = await player.play(until="determine")
    assert {done.step.code: done.outcome for done in case.progress.done}.items() >= outcomes.items()

    executor = await player.stage.get_client(DEMO_USERNAME_BY_ROLE[case.get_steps_of_kind("inquire")[0].role])
    offers = await fetch_available_commands(executor, player.application, "expertise")
    [letters] = [offer["href"] for offer in offers if offer["name"] == "write-inquiry"]
    await player.play(until="notify")
    await installation.send_refused(executor, letters, {"to": "-", "asked": "-"}, code="inquiry-closed", status=409)


async def test_steps_of_a_result_are_offered_and_an_erasure_empties_it(
    installation: Installation, tmp_path: Path
) -> None:
    steps = (*SITTING, "prepare-result", "sign-result", "register-result", "issue")
    procedure = build_chain(*steps, result="extract", ends={"issue.refused": "refused", "issue.granted": "extract"})
    player = await start_case(installation, tmp_path / "result", procedure, decide="granted")
    hold_sittings_on_paper(player)
    assert (await player.play()).progress.ended.outcome == "extract"
    head, path = await player.stage.get_client("head"), f"/api/commission/v1/results/{player.application}"
    assert "Наубайхана" in str(await head.get(path))
    await erase_applicant(installation, player)
    assert "Наубайхана" not in str(await head.get(path))


def test_official_cannot_decide_before_the_bodys_protocol(tmp_path: Path) -> None:
    with pytest.raises(InvalidRegulation, match="let an official decide on its protocol"):
        lint_procedure_data(tmp_path / "early", build_chain("determine", *SITTING, "notify"))
