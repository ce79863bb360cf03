"""Reports that the procedure requires from officials before the decision."""

import json
from collections.abc import AsyncIterator
from uuid import uuid4

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.expertise.main import build
from services.expertise.report.commands import SubmitOfficialReport
from services.expertise.report.handlers import file_report
from shared.case.people.read_access import require_read_access
from shared.case.refusals import NoSuchStep, StepAlreadyCompleted, StepNotOpenYet
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.kernel.commands.idempotency import CommandResult
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.procedure.act import ParticipatingOffice
from shared.web.commands import ActorContext
from tests.notification.story import DOCUMENT_ISSUER, PROCEDURE, CaseStory, official_caller, utc
from tests.procedure.builders import BLANK_NAMES, build_action, modified_edition, procedure_data
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault

FIRE_SERVICE = {"fire-service": ParticipatingOffice.model_validate({"title": BLANK_NAMES, "assumed": True})}


def build_actions_with_reports() -> dict[str, object]:
    """Return actions in which the executor inspects, the chancellery checks the income and the fire service consents.

    The commission convenes after all three reports.
    """
    actions = procedure_data(PROCEDURE)["actions"]
    [convene] = [s for a in actions for s in a["steps"] if s["kind"] == "convene"]
    convene["after"] = ["inspection", "income", "fire"]
    performers = {"inspection": {"role": "executor"}, "income": {"role": "chancellery"}}
    performers["fire"] = {"role": "executor", "office": "fire-service"}
    reports = [
        build_action(code, {"code": code, "kind": "report", "after": ["check.admitted"], **by})
        for code, by in performers.items()
    ]
    return {"actions": [*actions[:2], *reports, *actions[2:]]}


@pytest.fixture
async def node_and_story(postgres: EmbeddedPostgres) -> AsyncIterator[tuple[ServiceNode, CaseStory]]:
    store, vault = await open_empty_store(postgres, "expertise"), await open_empty_vault(postgres)
    node = build(store, vault, FixedClock(utc(11, 28, 4)))
    await node.start()
    story = CaseStory(store, vault, uuid4(), uuid4())
    story.published = modified_edition(PROCEDURE, FIRE_SERVICE, **build_actions_with_reports())
    await story.publish_edition()
    await story.register()
    yield node, story
    await node.stop()
    await store.close()
    await vault.pool.close()


async def file_test_report(
    node: ServiceNode, story: CaseStory, by: Caller, step: str, outcome: str = "positive"
) -> CommandResult:
    command = SubmitOfficialReport.model_validate(
        {"step": step, "outcome": outcome, "findings": "Үй-жай орнында қаралды."}
    )

    async def filing(work: UnitOfWork) -> str:
        return await file_report(work, ActorContext(by), story.application, command, DOCUMENT_ISSUER)

    return await node.execute_command(filing, SYSTEM_ACTOR)


async def test_each_official_files_the_report_of_their_role(node_and_story: tuple[ServiceNode, CaseStory]) -> None:
    node, story = node_and_story
    await story.admit()
    await file_test_report(node, story, official_caller(Role.CHANCELLERY), "income", "negative")
    await file_test_report(node, story, official_caller(Role.EXECUTOR), "inspection")
    filed = [json.loads(row.data) for row in await story.log.read_stream(f"expertise:{story.application}")]
    assert [(f["step"]["step"], f["step"]["outcome"]) for f in filed] == [
        ("income", "negative"),
        ("inspection", "positive"),
    ]


async def test_findings_are_encrypted_with_the_applicants_key(node_and_story: tuple[ServiceNode, CaseStory]) -> None:
    node, story = node_and_story
    await story.admit()
    await file_test_report(node, story, official_caller(Role.EXECUTOR), "inspection")
    [filed] = await story.log.read_stream(f"expertise:{story.application}")
    assert "қаралды" not in filed.data
    assert json.loads(filed.data)["findings"]["person"] == str(story.person)


async def test_report_is_refused_for_another_role_twice_or_before_the_check(
    node_and_story: tuple[ServiceNode, CaseStory],
) -> None:
    node, story = node_and_story
    with pytest.raises(StepNotOpenYet):
        await file_test_report(node, story, official_caller(Role.EXECUTOR), "inspection")
    await story.admit()
    with pytest.raises(CallerLacksRoleInGovernmentOffice):
        await file_test_report(node, story, official_caller(Role.CHANCELLERY), "inspection")
    with pytest.raises(NoSuchStep):
        await file_test_report(node, story, official_caller(Role.EXECUTOR), "check")
    await file_test_report(node, story, official_caller(Role.EXECUTOR), "inspection")
    with pytest.raises(StepAlreadyCompleted):
        await file_test_report(node, story, official_caller(Role.EXECUTOR), "inspection", "negative")


async def test_only_an_offices_own_officials_file_its_report(node_and_story: tuple[ServiceNode, CaseStory]) -> None:
    node, story = node_and_story
    await story.admit()
    with pytest.raises(CallerLacksRoleInGovernmentOffice):
        await file_test_report(node, story, official_caller(Role.EXECUTOR), "fire")
    with pytest.raises(CallerLacksRoleInGovernmentOffice):
        await file_test_report(node, story, official_caller(Role.EXECUTOR, "fire-service"), "inspection")
    await file_test_report(node, story, official_caller(Role.EXECUTOR, "fire-service"), "fire")


async def test_office_can_read_the_case_once_its_report_step_opens(
    node_and_story: tuple[ServiceNode, CaseStory],
) -> None:
    node, story = node_and_story
    inspector = official_caller(Role.EXECUTOR, "fire-service")
    with pytest.raises(CallerLacksRoleInGovernmentOffice):
        await require_read_access(node.store, await story.load_case("intake"), inspector, utc(11, 28, 4))
    await story.admit()
    await require_read_access(node.store, await story.load_case("intake"), inspector, utc(11, 28, 4))
