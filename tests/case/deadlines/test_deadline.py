"""A time limit that the act sets for only one outcome of a step."""

from uuid import UUID

from tests.case.histories import build_assigned_case


class TestTimeLimitForRefusalOnly:
    def test_step_has_no_deadline_before_its_outcome_is_known(self) -> None:
        case = build_assigned_case()
        open_step = case.progress.get_open_step("check")
        assert open_step
        assert case.calculate_deadline(open_step) is None

    def test_refusal_has_a_deadline(self) -> None:
        case = build_assigned_case()
        # assigned on Monday 7 January 2030, a holiday, which counts as the next working day, Tuesday the 8th; two working
        # days after it: Wednesday the 9th, Thursday the 10th
        at = case.build_step_completion_data("check", outcome="refused", at=case.events[UUID(int=2)].at).due
        assert at
        assert case.format_local_time(at).startswith("2030-01-10")

    def test_admission_has_no_deadline(self) -> None:
        case = build_assigned_case()
        assert case.build_step_completion_data("check", outcome="admitted", at=case.events[UUID(int=2)].at).due is None
