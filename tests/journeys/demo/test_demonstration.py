"""The demo API: one-click login to a role, moving the legal clock, and playing example cases."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

import pytest

from reglament.demo import playback
from reglament.demo.people import DEMO_APPLICANT
from tests.journeys.filing import CABINET, INTAKE, NOTIFICATION, create_registered_application
from tests.journeys.installation import Installation, Json, parse_karaganda_time
from tests.support.waiting import eventually
from tests.support.whole_system import PROCEDURE

DEMONSTRATION = "/api/demonstration/v1"
RUSSIAN = {"Accept-Language": "ru"}


async def log_in_as(installation: Installation, handle: str) -> dict[str, str]:
    """Log in as this demo person with one click, and return the authorization headers."""
    answer = await installation.http.post(f"{DEMONSTRATION}/people/{handle}/sessions")
    assert answer.status_code == 200, answer.text
    return {"Authorization": f"Bearer {answer.json()['token']}"}


class TestDemoLogin:
    async def test_demo_login_needs_no_password(self, installation: Installation) -> None:
        for person in (await installation.http.get(f"{DEMONSTRATION}/people", headers=RUSSIAN)).json():
            own = await installation.http.get(
                f"{INTAKE}/accounts/me", headers=await log_in_as(installation, person["handle"])
            )
            assert own.json()["name"] == person["name"]
            assert {g["role"] for g in own.json()["grants"]} == {role["code"] for role in person["roles"]}

    async def test_demo_role_is_held_in_all_regions(self, installation: Installation) -> None:
        own = await installation.http.get(f"{INTAKE}/accounts/me", headers=await log_in_as(installation, "clerk"))
        providers = {"karaganda-region", "shymkent-entrepreneurship", "atyrau-entrepreneurship"}
        assert {grant["provider"] for grant in own.json()["grants"]} >= providers

    async def test_demo_login_works_after_a_password_change(self, installation: Installation) -> None:
        await log_in_as(installation, "head")
        await installation.send_ok(
            installation.operator,
            f"{INTAKE}/accounts/{installation.get_account_id('head')}/password",
            {"password": "a new password"},
        )
        await log_in_as(installation, "head")
        for stage in (installation.stage, *installation.stages.values()):
            stage._clients.clear()  # The new passwords have ended the sessions that later tests would reuse.

    async def test_demo_login_for_an_unknown_person_is_refused(self, installation: Installation) -> None:
        answer = await installation.http.post(f"{DEMONSTRATION}/people/king/sessions")
        assert (answer.status_code, answer.json()["code"]) == (404, "not-found")


class TestDemoClock:
    @pytest.mark.parametrize(("by", "then"), [("hour", "2019-11-26 16:00"), ("day", "2019-11-27 15:00")])
    async def test_clock_moves_forward_by_an_hour_or_a_day(
        self, installation: Installation, by: str, then: str
    ) -> None:
        await installation.set_clock("2019-11-26 15:00")
        moved = (await installation.http.post(f"{DEMONSTRATION}/clock/moves", json={"by": by})).json()
        assert timedelta() <= datetime.fromisoformat(moved["now"]) - parse_karaganda_time(then) < timedelta(minutes=1)

    async def test_clock_moves_to_the_next_deadline(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.wait_until_consistent(filing.id)
        # No case in this installation has a deadline earlier than two working days after Monday 25 November. Other
        # cases may have the same deadline.
        next_deadline = (await installation.http.get(f"{DEMONSTRATION}/clock/next", headers=RUSSIAN)).json()
        assert next_deadline["at"] == "2019-11-27T18:30:00+06:00"
        assert next_deadline["title"] in ("Проверка документов", "Повестка дня и извещение членов")
        moved = (await installation.http.post(f"{DEMONSTRATION}/clock/moves", json={"by": "next"})).json()
        assert moved["now"].startswith("2019-11-27T12:30:0")
        executor = await installation.get("executor", f"{NOTIFICATION}/queues/executor")
        assert filing.id in {work["application"] for work in executor["items"] if work["overdue"]}


class TestDemoPlay:
    @pytest.fixture(autouse=True)
    def shorten_pauses(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(playback, "PAUSE_BETWEEN_ACTIONS_SECONDS", 0.01)

    async def start_play(self, installation: Installation, case: str, **more: Any) -> str:
        request = {"procedure": PROCEDURE, "case": case, **more}
        answer = await installation.http.post(f"{DEMONSTRATION}/plays", json=request, headers=RUSSIAN)
        assert answer.status_code == 201, answer.text
        return f"{DEMONSTRATION}/plays/{answer.json()['id']}"

    async def get_play(self, installation: Installation, play: str) -> Json:
        details: Json = (await installation.http.get(play, headers=RUSSIAN)).json()
        return details

    async def wait_for_act_states(self, installation: Installation, play: str, *acts: str) -> Json:
        """Wait until the play's acts have these states, and return the play."""

        async def has_states() -> bool:
            return [act["state"] for act in (await self.get_play(installation, play))["acts"]] == list(acts)

        await eventually(has_states)
        return await self.get_play(installation, play)

    async def test_play_runs_to_its_end_automatically(self, installation: Installation) -> None:
        play = await self.start_play(installation, "refused")
        details = await self.wait_for_act_states(installation, play, "done", "done")
        assert (details["title"], details["state"], details["problem"]) == ("Исполнитель отказал", "ended", None)
        own = await installation.http.get(
            f"{CABINET}/applications", headers=await log_in_as(installation, DEMO_APPLICANT.handle)
        )
        assert details["application"] in {found["id"] for found in own.json()["items"]}

    async def test_play_enters_the_figures_that_its_example_needs(self, installation: Installation) -> None:
        play = await self.start_play(installation, "granted", procedure="social-code-2026/targeted-assistance")
        count = len((await self.get_play(installation, play))["acts"])
        assert (await self.wait_for_act_states(installation, play, *["done"] * count))["problem"] is None

    async def test_manual_play_waits_for_each_step_and_can_be_taken_over(self, installation: Installation) -> None:
        play = await self.start_play(installation, "refused", by_itself=False)
        await asyncio.sleep(0.1)
        details = await self.wait_for_act_states(installation, play, "next", "later")
        assert [act["by"][0]["name"] for act in details["acts"]] == ["Асель Төлеген", "Ерлан Сағатов"]
        await installation.http.post(f"{play}/step")
        await self.wait_for_act_states(installation, play, "done", "next")
        stopped = await installation.http.post(f"{play}/stop", headers=RUSSIAN)
        assert (stopped.json()["state"], stopped.json()["acts"][1]["state"]) == ("stopped", "next")
        path = f"{INTAKE}/applications/{stopped.json()['application']}/admission"
        await installation.send_ok("executor", path, {})

        # An open case would change the installation's next deadline.
        await installation.send_ok("clerk", path.replace("/admission", "/withdrawal"), {})
        await installation.wait_until_consistent(stopped.json()["application"])

    async def test_second_play_is_refused_while_one_is_running(self, installation: Installation) -> None:
        play = await self.start_play(installation, "refused", by_itself=False)
        request = {"procedure": PROCEDURE, "case": "granted"}
        refused = await installation.http.post(f"{DEMONSTRATION}/plays", json=request)
        assert (refused.status_code, refused.json()["code"]) == (409, "case-under-way")
        await installation.http.post(f"{play}/resume")
        await self.wait_for_act_states(installation, play, "done", "done")

    async def test_unknown_example_case_is_refused(self, installation: Installation) -> None:
        request = {"procedure": PROCEDURE, "case": "nobody"}
        assert (await installation.http.post(f"{DEMONSTRATION}/plays", json=request)).status_code == 404

    async def test_example_case_is_listed_with_its_title(self, installation: Installation) -> None:
        listed = (await installation.http.get(f"{DEMONSTRATION}/cases", headers=RUSSIAN)).json()
        [own] = [each["cases"] for each in listed if each["procedure"] == PROCEDURE]
        assert {"name": "granted", "title": "Грант предоставлен"} in own
