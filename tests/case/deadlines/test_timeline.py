"""The timeline of a case: completed actions, the open action with its deadline, and actions still ahead."""

import pytest

from reglament.examples.loading import load_example_case
from shared.case.deadlines.timeline import build_action_timeline
from tests.procedure.simulation import SimulatedCase

BUSINESS_IDEAS_PROCEDURE = "karaganda-2019/new-business-ideas"


def build_example_timeline(
    name: str, act_count: int | None = None, code: str = BUSINESS_IDEAS_PROCEDURE
) -> list[dict[str, object]]:
    """Return the timeline of an example case after its first `act_count` acts, or after all of them."""
    published, example_case = load_example_case(code, name)
    return build_action_timeline(
        SimulatedCase(published, example_case.model_copy(update={"acts": example_case.acts[:act_count]})).case
    )


def get_action_states(name: str, act_count: int | None = None) -> dict[object, object]:
    return {stop["action"]: stop["state"] for stop in build_example_timeline(name, act_count)}


class TestTimelineAfterRegistration:
    def test_check_is_current_and_all_other_actions_are_ahead(self) -> None:
        ahead = ("convene", "sitting", "protocol", "signing", "notice", "contract")
        assert get_action_states("granted", 1) == {"register": "done", "check": "now"} | dict.fromkeys(ahead, "ahead")

    def test_open_action_shows_a_deadline_and_later_ones_a_time_limit(self) -> None:
        _, check, convene, *_ = build_example_timeline("granted", 1)
        # registered on Monday 25 November: two working days; the agenda has one, from the check
        assert (check["due"], check["paragraph"]) == ("2019-11-27T18:30:00+06:00", "§5.2")
        assert (convene["due"], convene["term"]) == (
            None,
            {"kk": "1 жұмыс күні", "ru": "1 рабочий день", "en": "1 working day"},
        )


class TestTimelineOfEndedCase:
    def test_granted_case_has_all_actions_done(self) -> None:
        assert set(get_action_states("granted").values()) == {"done"}
        assert "contract" in get_action_states("granted")

    def test_refused_case_shows_only_completed_actions(self) -> None:
        assert get_action_states("refused") == {"register": "done", "check": "done"}

    @pytest.mark.parametrize("code", ["atyrau-2019/infrastructure", "shymkent-2019/innovation-projects"])
    def test_ended_case_has_no_pending_actions(self, code: str) -> None:
        assert {
            stop["state"]
            for name in ("granted", "refused", "withdrawn")
            for stop in build_example_timeline(name, code=code)
        } == {"done"}
