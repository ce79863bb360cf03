"""Lint warns where a refusal has fewer than the three working days that a hearing needs."""

from datetime import date

import pytest

from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.hearing import find_time_limits_too_short_for_hearing
from shared.procedure.act import LegalActValidityPeriod
from tests.intake.regulations.lint.acts import built_in_procedures, with_changes


def find_tight_actions(code, until=None, **terms):
    def set_terms(procedure):
        for action in procedure["actions"]:
            if action["code"] in terms:
                action["term"] = {"working_days": terms[action["code"]]}

    text = with_changes(built_in_procedures()[code], set_terms)
    act = text.act.model_copy(update={"in_force": LegalActValidityPeriod(since=date(2015, 1, 1), until=until)})
    faults = find_time_limits_too_short_for_hearing(ProcedureLintInput(act, text.procedure))
    return [fault.message.partition(" ")[0] for fault in faults]


@pytest.mark.parametrize(("days", "expected"), [(8, ["decision"]), (10, ["decision"]), (11, [])])
def test_decision_needs_three_days_after_the_eight_of_the_earlier_actions(days, expected):
    assert find_tight_actions("sozak-2015/hardship", decision=days) == expected


@pytest.mark.parametrize(
    ("terms", "expected"), [({}, ["check"]), ({"check": 3}, []), ({"check": 3, "protocol": 1}, ["signing"])]
)
def test_check_has_its_own_days_and_a_body_has_those_of_its_protocol(terms, expected):
    assert find_tight_actions("karaganda-2019/new-business-ideas", **terms) == expected


@pytest.mark.parametrize(("until", "expected"), [(date(2021, 7, 1), []), (date(2021, 7, 2), ["decision"])])
def test_act_that_was_repealed_before_the_code_has_no_warning(until, expected):
    assert find_tight_actions("sozak-2015/hardship", until) == expected


def test_bundled_acts_have_no_warning():
    texts = built_in_procedures().values()
    assert any(text.act.example for text in texts)
    assert [fault.message for text in texts for fault in find_time_limits_too_short_for_hearing(text)] == []
