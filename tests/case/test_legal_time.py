"""The events of a case never go back in legal time, even if a demo's clock does."""

from datetime import timedelta

import pytest

from shared.case.refusals import StepTimeBeforePrerequisite, StepTimeLimitNotStarted
from tests.case.histories import build_assigned_case


class TestLegalTimeAfterAssignment:
    def test_undo_dated_before_the_assignment_is_refused(self) -> None:
        case = build_assigned_case()
        assignment = case.progress.get_step_completion("assign")
        assert assignment
        with pytest.raises(StepTimeBeforePrerequisite):
            case.build_step_undo_data("assign", assignment.at - timedelta(seconds=1))
        assert case.build_step_undo_data("assign", assignment.at).undone

    def test_check_dated_before_the_assignment_is_refused(self) -> None:
        case = build_assigned_case()
        assignment = case.progress.get_step_completion("assign")
        assert assignment
        with pytest.raises(StepTimeBeforePrerequisite):
            case.require_open_step("check", None, assignment.at - timedelta(seconds=1), assignment.at)

    def test_step_whose_start_is_in_the_future_is_refused_as_not_begun(self) -> None:
        case = build_assigned_case()
        assignment = case.progress.get_step_completion("assign")
        assert assignment
        before = assignment.at - timedelta(seconds=1)
        with pytest.raises(StepTimeLimitNotStarted) as refused:
            case.require_open_step("check", None, before, before)
        assert refused.value.is_temporary
        assert refused.value.params["begins"] == case.format_local_time(assignment.at)
