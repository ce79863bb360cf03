"""What a refused applicant is told. The time limits follow articles 91 and 92 of the Code, in force since July 2021."""

from datetime import date, datetime

import pytest

from shared.case.disputes.complaint_period import ContestableDecision, calculate_complaint_deadline
from shared.case.disputes.remedies import Refusal, describe_remedies_against_refusal
from tests.case.histories import ALMATY, GRANT, History


def noon(day: str) -> datetime:
    return datetime.fromisoformat(f"{day} 12:00").replace(tzinfo=ALMATY)


@pytest.mark.parametrize(
    ("told_on", "is_explained", "last_day"),
    [
        ("2026-03-12", True, date(2026, 6, 12)),
        ("2026-03-12", False, date(2026, 9, 14)),  # 12 September is a Saturday
        ("2026-03-14", True, date(2026, 6, 15)),  # from a Saturday to a Sunday
        ("2025-03-12", False, date(2025, 6, 12)),  # before the amendment that gives six months
    ],
)
def test_time_to_complain_runs_from_the_notice(told_on: str, is_explained: bool, last_day: date) -> None:
    case = History().build_case()
    decision = ContestableDecision(noon(f"{told_on[:4]}-03-11"), noon(told_on), is_explained)
    deadline = calculate_complaint_deadline(case, decision)
    assert deadline is not None
    assert case.calendar.to_local_date(deadline) == last_day


def test_the_code_is_cited_only_for_decisions_since_it_came_into_force() -> None:
    case = History().build_case()
    before, since = (
        describe_remedies_against_refusal(case, Refusal("determine", "no-need", noon(d)))
        for d in ("2021-06-30", "2021-07-01")
    )
    assert "term" not in before
    assert "91" not in before["complaint"]["en"]
    assert "3 months" in since["term"]["en"]
    assert "3 working days" in since["complaint"]["en"]


def test_help_given_this_year_can_be_asked_for_again_next_year() -> None:
    texts = describe_remedies_against_refusal(
        History().build_case(), Refusal("determine", "given-this-year", noon("2015-12-04"))
    )
    assert texts["basis"]["en"].endswith("(no. 241 of 19.03.2015), §23.")
    assert "in 2016" in texts["again"]["en"]


def test_refusal_without_a_ground_cites_the_paragraph_of_its_step() -> None:
    case = History(GRANT).build_case()
    basis = describe_remedies_against_refusal(case, Refusal("decide", None, noon("2019-12-04")))["basis"]["en"]
    assert basis.endswith(f"(no. 45/02 of 25.07.2019), {case.get_step_action('decide').paragraph}.")
