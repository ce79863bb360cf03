"""Tests of suspending a case and extending an action's time limit, where the procedure allows the head to do so.

They use a variant of Karaganda's new-business-ideas procedure. The case is registered on Monday 25 November 2019 at
10:10, and the check has 2 working days.
"""

from datetime import UTC, datetime
from typing import Any, cast

import pytest
from httpx import Response

from services.intake.main import publish_editions
from shared.identity.roles import Role
from tests.intake.intake_client import IDEAS_PROCEDURE, IntakeClient
from tests.procedure.builders import modified_edition
from tests.support.stores import FixedClock

SUSPENSION_AND_EXTENSION_RULES = {
    "suspension": {"role": "head", "assumed": True},
    "extension": {"role": "head", "actions": {"check": {"working_days": 5}}, "assumed": True},
}
SUSPENSION_BODY = {"until": "2019-12-06T18:30:00+06:00", "reason": "Сот шешімі күтілуде."}
EXTENSION_BODY = {"action": "check", "term": {"working_days": 4}, "reason": "Жоба көп бөлімді."}


@pytest.fixture
async def application(counter: IntakeClient) -> str:
    await publish_editions(counter.node, [modified_edition(IDEAS_PROCEDURE, **SUSPENSION_AND_EXTENSION_RULES)])
    return await counter.register_application()


def set_clock(counter: IntakeClient, day: int, hour: int, minute: int = 0) -> None:
    """Set the legal clock to this Almaty time in November 2019."""
    cast("FixedClock", counter.node.clock).at = datetime(2019, 11, day, hour - 6, minute, tzinfo=UTC)


async def post_command(
    counter: IntakeClient, application: str, route: str, body: dict[str, Any], role: Role = Role.HEAD
) -> Response:
    return await counter.post(f"/applications/{application}/{route}", body, role)


async def get_check_deadline(counter: IntakeClient, application: str) -> str:
    [open_step] = (await counter.get_application(application))["open"]
    return str(open_step["due"])


class TestWhenTheHeadSuspendsACase:
    async def test_suspension_pauses_the_actions_time_limit(self, counter: IntakeClient, application: str) -> None:
        set_clock(counter, 26, 10)
        assert (await post_command(counter, application, "suspension", SUSPENSION_BODY)).status_code == 200
        # paused from Tuesday 26 November to Friday 6 December: Monday 9, Tuesday 10
        assert await get_check_deadline(counter, application) == "2019-12-10T18:30:00+06:00"
        assert "Сот" not in str(await counter.get_events(application))

    async def test_suspension_moves_the_total_deadline(self, counter: IntakeClient, application: str) -> None:
        before = (await counter.get_application(application))["total_due"]
        set_clock(counter, 26, 10)
        await post_command(counter, application, "suspension", SUSPENSION_BODY)
        # eight working days paused (26-29 November, 3-6 December; Monday 2 December is off) after 13 January 2020:
        # 14, 15, 16, 17, 20, 21, 22, 23 January
        assert before == "2020-01-13T18:30:00+06:00"
        assert (await counter.get_application(application))["total_due"] == "2020-01-23T18:30:00+06:00"

    async def test_head_can_resume_a_suspended_case_early(self, counter: IntakeClient, application: str) -> None:
        set_clock(counter, 26, 10)
        await post_command(counter, application, "suspension", SUSPENSION_BODY)
        set_clock(counter, 27, 10)
        assert (await post_command(counter, application, "resumption", {"reason": "Сот шешті."})).status_code == 200
        # Thursday 28, Friday 29
        assert await get_check_deadline(counter, application) == "2019-11-29T18:30:00+06:00"

    @pytest.mark.parametrize(
        ("route", "body", "code"),
        [
            ("suspension", SUSPENSION_BODY, "stands-already"),
            ("resumption", {"reason": "-", "at": "2019-11-26T09:00:00+06:00"}, "before-its-ground"),
            ("resumption", {"reason": "-", "at": "2019-11-26T11:00:00+06:00"}, "in-the-future"),
        ],
    )
    async def test_second_suspension_or_misdated_resumption_is_refused(
        self, counter: IntakeClient, application: str, route: str, body: dict[str, Any], code: str
    ) -> None:
        set_clock(counter, 26, 10)
        await post_command(counter, application, "suspension", SUSPENSION_BODY)
        assert (await post_command(counter, application, route, body)).json()["code"] == code


class TestWhenTheHeadGivesMoreTime:
    async def test_extension_moves_the_deadline_and_explains_the_old_one(
        self, counter: IntakeClient, application: str
    ) -> None:
        # 4 from Monday 25: Tuesday 26 to Friday 29
        assert (await post_command(counter, application, "extensions", EXTENSION_BODY)).status_code == 200
        assert await get_check_deadline(counter, application) == "2019-11-29T18:30:00+06:00"
        [open_step] = (await counter.get_application(application))["open"]
        expected = "Extended at 25 November 2019, 10:10; before that it was due 27 November 2019, 18:30"
        assert (
            expected in (await counter.get(f"/applications/{application}", language="en")).json()["open"][0]["because"]
        )
        assert len(open_step["because"]) > 3

    @pytest.mark.parametrize(
        ("overrides", "code"),
        [
            ({"term": {"working_days": 2}}, "not-longer"),
            ({"term": {"working_days": 6}}, "not-longer"),
            ({"term": {"months": 1}}, "not-longer"),
            ({"action": "agenda"}, "step-not-open-yet"),
        ],
    )
    async def test_extension_with_invalid_length_or_action_is_refused(
        self, counter: IntakeClient, application: str, overrides: dict[str, Any], code: str
    ) -> None:
        assert (await post_command(counter, application, "extensions", EXTENSION_BODY | overrides)).json()[
            "code"
        ] == code

    async def test_expired_time_limit_cannot_be_extended(self, counter: IntakeClient, application: str) -> None:
        set_clock(counter, 27, 18, 31)
        refused = await post_command(counter, application, "extensions", EXTENSION_BODY)
        assert (refused.status_code, refused.json()["code"], refused.json()["paragraph"]) == (409, "term-over", "§5.2")


class TestRefusedSuspension:
    async def test_executor_cannot_suspend_a_case(self, counter: IntakeClient, application: str) -> None:
        assert (await post_command(counter, application, "suspension", SUSPENSION_BODY, Role.EXECUTOR)).json()[
            "code"
        ] == "not-your-provider"

    async def test_suspension_is_refused_when_another_service_has_custody(
        self, counter: IntakeClient, application: str
    ) -> None:
        await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        assert (await post_command(counter, application, "suspension", SUSPENSION_BODY)).json()[
            "code"
        ] == "not-in-custody"

    async def test_resuming_a_case_that_is_not_suspended_is_refused(
        self, counter: IntakeClient, application: str
    ) -> None:
        assert (await post_command(counter, application, "resumption", {"reason": "-"})).json()[
            "code"
        ] == "not-suspended"

    async def test_suspension_that_ends_in_the_past_is_refused(self, counter: IntakeClient, application: str) -> None:
        body = SUSPENSION_BODY | {"until": "2019-11-25T10:00:00+06:00"}
        assert (await post_command(counter, application, "suspension", body)).json()["code"] == "ends-before-it-begins"

    async def test_suspension_and_extension_are_refused_if_the_procedure_lacks_them(
        self, counter: IntakeClient
    ) -> None:
        application = await counter.register_application()
        assert (await post_command(counter, application, "suspension", SUSPENSION_BODY)).json()[
            "code"
        ] == "not-provided-for"
        assert (await post_command(counter, application, "extensions", EXTENSION_BODY)).json()[
            "code"
        ] == "not-provided-for"
