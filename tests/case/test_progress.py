"""The rules of the progress calculation, each on a minimal case. Complete cases of real acts are in tests/histories."""

from datetime import timedelta

from shared.case.progress import calculate_progress
from tests.procedure.builders import (
    SHORT_PROCEDURE,
    START_TIME,
    EventBuilder,
    ShortCase,
    build_action,
    build_procedure,
    done_and_open_codes,
)


class TestCaseWithoutEvents:
    def test_the_first_step_is_open_and_intake_has_the_case(self) -> None:
        state = calculate_progress(SHORT_PROCEDURE, [])
        assert done_and_open_codes(state) == ([], ["register"])
        assert state.custodian == "intake"
        assert state.ended is None


class TestCompletedStep:
    def test_next_step_depends_on_the_completed_step(self) -> None:
        case = ShortCase()
        open_step = case.compute_progress().get_open_step("draw-protocol")
        assert open_step
        assert open_step.dependencies == (case.sat,)

    def test_step_waiting_for_a_different_outcome_stays_closed(self) -> None:
        case = EventBuilder()
        registered = case.complete_step("intake", "register")
        case.complete_step("intake", "check", "refused", [registered])
        state = calculate_progress(SHORT_PROCEDURE, case.events)
        assert done_and_open_codes(state) == (["register", "check"], [])
        assert state.custodian == "intake"


class TestRepeatedStep:
    def test_repeating_a_step_reopens_its_dependent_steps(self) -> None:
        case = ShortCase()
        case.draw_protocol("a")
        again = case.complete_step("commission", "sit", rests_on=[case.checked])
        state = case.compute_progress()
        assert done_and_open_codes(state) == (["register", "check", "sit"], ["draw-protocol"])
        assert state.reopened == ("draw-protocol",)
        assert case.sat not in state.effective_events
        assert again in state.effective_events

    def test_time_limit_from_previous_action_uses_its_first_completion(self) -> None:
        case = ShortCase()
        first = case.sat
        case.sat = case.complete_step("commission", "sit", rests_on=[case.checked])
        case.draw_protocol()
        open_step = case.compute_progress().get_open_step("notify")
        assert open_step
        assert open_step.since == first.at == START_TIME + timedelta(minutes=2)

    def test_time_limit_from_a_named_moment_uses_the_latest_completion(self) -> None:
        case = ShortCase()
        case.sat = case.complete_step("commission", "sit", rests_on=[case.checked])
        case.draw_protocol("a")
        open_step = case.compute_progress().get_open_step("sign-protocol")
        assert open_step
        assert open_step.since == case.sat.at == START_TIME + timedelta(minutes=3)


class TestUndoneStep:
    def test_undo_reopens_the_step_and_all_dependent_steps(self) -> None:
        case = ShortCase()
        case.draw_protocol("a")
        case.sign_protocol("a")
        case.complete_step("commission", "sit", undone=True, rests_on=[case.checked])
        state = case.compute_progress()
        assert done_and_open_codes(state) == (["register", "check"], ["sit"])
        assert state.reopened == ("sit", "draw-protocol", "sign-protocol")

    def test_undoing_a_step_that_was_never_done_reopens_nothing(self) -> None:
        case = EventBuilder()
        registered = case.complete_step("intake", "register")
        case.complete_step("intake", "check", "admitted", [registered])
        case.complete_step("commission", "sit", undone=True)
        state = calculate_progress(SHORT_PROCEDURE, case.events)
        assert done_and_open_codes(state) == (["register", "check"], ["sit"])
        assert state.reopened == ()

    def test_event_depending_on_an_undo_is_not_effective(self) -> None:
        case = ShortCase()
        undoing = case.complete_step("commission", "sit", undone=True, rests_on=[case.checked])
        case.complete_step("commission", "draw-protocol", "granted", [undoing], parts={"sign-protocol": ()})
        assert done_and_open_codes(case.compute_progress()) == (["register", "check"], ["sit"])


class TestStepWithParts:
    def test_unanswered_parts_are_listed_as_missing(self) -> None:
        case = ShortCase()
        case.draw_protocol("a", "b", "c")
        case.sign_protocol("b")
        open_step = case.compute_progress().get_open_step("sign-protocol")
        assert open_step
        assert open_step.missing_parts == ("a", "c")

    def test_step_completes_at_the_time_of_its_last_part(self) -> None:
        case = ShortCase()
        case.draw_protocol("a", "b")
        case.sign_protocol("b")
        case.sign_protocol("a")
        signed = case.compute_progress().get_step_completion("sign-protocol")
        assert signed
        assert signed.outcome == "signed"
        assert signed.at == case.events[-1].at

    def test_recorded_refusal_to_sign_completes_a_part(self) -> None:
        case = ShortCase()
        case.draw_protocol("a", "b")
        case.sign_protocol("a")
        case.sign_protocol("b", "not-signed")
        assert done_and_open_codes(case.compute_progress())[1] == ["notify"]

    def test_signature_of_a_non_signer_is_ignored(self) -> None:
        case = ShortCase()
        case.draw_protocol("a", "b")
        case.sign_protocol("a")
        case.sign_protocol("stranger")
        open_step = case.compute_progress().get_open_step("sign-protocol")
        assert open_step
        assert open_step.missing_parts == ("b",)

    def test_step_with_an_empty_list_of_parts_is_complete(self) -> None:
        case = ShortCase()
        case.draw_protocol()
        assert done_and_open_codes(case.compute_progress())[1] == ["notify"]


class TestMissingDependencies:
    def test_event_waits_for_its_missing_dependency_and_names_it(self) -> None:
        case = ShortCase()
        state = calculate_progress(SHORT_PROCEDURE, [case.registered, case.sat])
        assert done_and_open_codes(state) == (["register"], ["check"])
        assert state.missing_dependencies == {case.sat.id: (case.checked.id,)}

    def test_step_that_was_never_effective_is_not_reopened(self) -> None:
        case = ShortCase()
        assert calculate_progress(SHORT_PROCEDURE, [case.registered, case.sat]).reopened == ()

    def test_step_depending_on_a_waiting_event_is_not_reopened(self) -> None:
        case = ShortCase()
        case.draw_protocol("a")
        state = calculate_progress(SHORT_PROCEDURE, [case.registered, case.sat, case.protocol])
        assert done_and_open_codes(state) == (["register"], ["check"])
        assert state.reopened == ()

    def test_events_with_circular_dependencies_are_not_effective(self) -> None:
        case = EventBuilder()
        case.complete_step("intake", "register")
        ahead = EventBuilder()
        ahead.events = [*case.events]
        second = ahead.complete_step("intake", "check", "admitted", [*case.events])
        third = ahead.complete_step("commission", "sit", rests_on=[second])
        body = second.body.step
        assert body
        circular = second.body.model_copy(update={"step": body.model_copy(update={"rests_on": (third.id,)})})
        case.events += [type(second)(second.id, second.source, second.version, second.name, circular), third]
        assert done_and_open_codes(calculate_progress(SHORT_PROCEDURE, case.events)) == (["register"], ["check"])


CALL_CLOSE_PROCEDURE = build_procedure(
    [
        build_action("register", {"kind": "register", "role": "chancellery"}),
        build_action(
            "agenda",
            {"kind": "convene", "role": "executor", "after": ["register"]},
            term={"working_days": 3},
            **{"from": {"moment": "call-close"}},
        ),
        build_action("notice", {"kind": "notify", "role": "executor", "after": ["convene"]}),
    ]
)


class TestTimeLimitFromCallClose:
    def test_time_limit_has_no_start_until_an_event_states_it(self) -> None:
        case = EventBuilder()
        case.complete_step("intake", "register")
        open_step = calculate_progress(CALL_CLOSE_PROCEDURE, case.events).get_open_step("convene")
        assert open_step
        assert open_step.since is None

    def test_call_close_may_be_in_the_future_and_may_move(self) -> None:
        case = EventBuilder()
        case.complete_step("intake", "register")
        case.state_moment("intake", "call-close", START_TIME + timedelta(days=10))
        case.state_moment("intake", "call-close", START_TIME + timedelta(days=17))
        open_step = calculate_progress(CALL_CLOSE_PROCEDURE, case.events).get_open_step("convene")
        assert open_step
        assert open_step.since == START_TIME + timedelta(days=17)


class TestEndedCase:
    def test_ended_case_has_no_open_steps(self) -> None:
        case = ShortCase()
        ended = case.end_case("commission", "withdrawn")
        state = case.compute_progress()
        assert state.open_steps == ()
        assert state.ended
        assert (state.ended.outcome, state.ended.ending_event) == ("withdrawn", ended)

    def test_last_step_of_the_procedure_ends_the_case(self) -> None:
        case = ShortCase()
        case.draw_protocol()
        notice = case.complete_step("notification", "notify", "granted", [case.protocol])
        state = case.compute_progress()
        assert state.ended
        assert (state.ended.outcome, state.ended.ending_event) == ("told", notice)

    def test_duplicate_events_do_not_change_the_end(self) -> None:
        case = ShortCase()
        case.end_case("commission", "withdrawn")
        assert calculate_progress(SHORT_PROCEDURE, [*case.events, *case.events]) == case.compute_progress()


class TestEventsWithoutStep:
    def test_event_without_a_step_changes_no_step(self) -> None:
        case = ShortCase()
        before = done_and_open_codes(case.compute_progress())
        case.state_moment("intake", "receipt", START_TIME)
        case.state_moment("expertise", "receipt", START_TIME)
        assert done_and_open_codes(case.compute_progress()) == before
        assert not case.compute_progress().late_events

    def test_event_without_a_step_can_be_a_dependency(self) -> None:
        case = ShortCase()
        noted = case.state_moment("intake", "receipt", START_TIME)
        case.sat = case.complete_step("commission", "sit", rests_on=[case.checked, noted])
        assert case.sat in case.compute_progress().effective_events


REPORT_STEP = {"kind": "report", "role": "executor", "after": ["register"]}
TWO_REPORTS_PROCEDURE = build_procedure(
    [
        build_action("register", {"kind": "register", "role": "chancellery"}),
        build_action("inspection", {"code": "inspection", **REPORT_STEP}),
        build_action("income", {"code": "income", **REPORT_STEP}),
        build_action(
            "decision",
            {"kind": "determine", "role": "head", "after": ["inspection", "income"]},
            {"kind": "notify", "role": "chancellery", "after": ["determine"]},
            term={"working_days": 2},
            **{"from": {"moment": "ready"}},
        ),
    ]
)


class TestTimeLimitFromLastPrerequisite:
    def build_history(self) -> EventBuilder:
        """Build a history with the income report at minute 1 and the inspection at minute 2."""
        case = EventBuilder()
        self.registered = case.complete_step("intake", "register")
        self.income = case.complete_step("expertise", "income", "negative", [self.registered])
        self.inspection = case.complete_step("expertise", "inspection", "positive", [self.registered])
        return case

    def test_time_limit_starts_with_the_later_prerequisite(self) -> None:
        open_step = calculate_progress(TWO_REPORTS_PROCEDURE, self.build_history().events).get_open_step("determine")
        assert open_step
        assert open_step.since == START_TIME + timedelta(minutes=2)

    def test_all_steps_of_the_action_share_that_start(self) -> None:
        case = self.build_history()
        case.complete_step("commission", "determine", "granted", [self.income, self.inspection])
        open_step = calculate_progress(TWO_REPORTS_PROCEDURE, case.events).get_open_step("notify")
        assert open_step
        assert open_step.since == START_TIME + timedelta(minutes=2)

    def test_case_is_handed_over_with_the_later_prerequisite(self) -> None:
        case = self.build_history()
        assert calculate_progress(TWO_REPORTS_PROCEDURE, case.events[:2]).custodian == "expertise"
        assert calculate_progress(TWO_REPORTS_PROCEDURE, case.events).custodian == "commission"
