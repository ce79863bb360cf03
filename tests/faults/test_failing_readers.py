"""A failing reaction or projection blocks only its own subject. It is reported over REST and recovers after a retry."""

from collections.abc import Awaitable, Callable

import pytest

from reglament.demo.driver import ExampleCaseDriver
from services.notification.cabinet import projections
from services.notification.cabinet.state import JsonObject, build_application_state
from shared.case.case import Case
from tests.faults.in_process import InProcessSystem, make_reactions_fail
from tests.support.waiting import eventually

COUNT_NOTICES_SQL = "select count(*) from events where subject = $1 and type = 'ApplicantNotified' and origin is null"


@pytest.fixture
def failing_subjects(embedded: InProcessSystem, monkeypatch: pytest.MonkeyPatch) -> set[str]:
    """Return the set of subjects for which notification's reactions fail.

    Both reactions must fail, because either one would send all pending notices.
    """
    reactions = embedded.system.nodes["notification"].reactions
    return make_reactions_fail(monkeypatch, reactions, "ApplicationRegistered", "ApplicationAdmitted")


class TestFailingReactionForOneCase:
    async def test_failed_reaction_is_dead_lettered_alone_and_recovers_on_retry(
        self, embedded: InProcessSystem, failing_subjects: set[str]
    ) -> None:
        unlucky = await embedded.play_acts("register")
        failing_subjects.add(unlucky.application)
        await embedded.play_acts("check", driver=unlucky)
        lucky = await embedded.play_acts("register", "check")
        await eventually(build_notified_check(embedded, lucky.application))

        (parked,) = await embedded.list_parked_events("notification")
        assert (parked["reader"], parked["subject"]) == ("notification-reactions", unlucky.application)
        assert parked["error"].startswith("ZeroDivisionError at in_process.py")
        assert not await build_notified_check(embedded, unlucky.application)()

        retry = f"/api/notification/v1/parked/notification-reactions/{unlucky.application}/retry"
        await embedded.operator.command(retry)  # not fixed yet, so it is dead-lettered again
        assert [p["subject"] for p in await embedded.list_parked_events("notification")] == [unlucky.application]
        failing_subjects.clear()
        await embedded.operator.command(retry)
        assert await build_notified_check(embedded, unlucky.application)()
        assert await embedded.list_parked_events("notification") == []


class TestFailingProjectionForOneCase:
    async def test_failed_fold_keeps_old_row_and_recovers_on_retry(
        self, embedded: InProcessSystem, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        unlucky = await embedded.play_acts("register")
        await eventually(build_open_step_check(unlucky, "check"))
        with monkeypatch.context() as bug:
            bug.setattr(projections, "build_application_state", build_failing_renderer(unlucky.application))
            await embedded.play_acts("check", driver=unlucky)
            lucky = await embedded.play_acts("register", "check")
            await eventually(build_open_step_check(lucky, "convene"))
            (parked,) = await embedded.list_parked_events("notification")
            assert (parked["reader"], parked["subject"]) == ("cabinet", unlucky.application)
            assert parked["error"].startswith("ZeroDivisionError at test_failing_readers.py")
            assert await build_open_step_check(unlucky, "check")()
        await embedded.operator.command(f"/api/notification/v1/parked/cabinet/{unlucky.application}/retry")
        assert await embedded.list_parked_events("notification") == []
        await eventually(build_open_step_check(unlucky, "convene"))


def build_notified_check(system: InProcessSystem, application: str) -> Callable[[], Awaitable[bool]]:
    async def is_notified() -> bool:
        return bool(await system.system.nodes["notification"].store.pool.fetchval(COUNT_NOTICES_SQL, application))

    return is_notified


def build_open_step_check(driver: ExampleCaseDriver, step: str) -> Callable[[], Awaitable[bool]]:
    """Return a check that the applicant's cabinet shows this step as the only open one."""

    async def is_only_open_step() -> bool:
        return [s["step"] for s in (await driver.fetch_case_state(""))["open"]] == [step]

    return is_only_open_step


def build_failing_renderer(application: str) -> Callable[[Case], JsonObject]:
    def faulty(case: Case) -> JsonObject:
        if case.subject == application:
            raise ZeroDivisionError
        return build_application_state(case)

    return faulty
