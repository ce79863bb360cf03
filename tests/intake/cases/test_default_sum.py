"""A sum that is left out defaults to its ceiling, but only if that follows from the applicant's answers."""

from datetime import UTC, datetime

import pytest

from services.intake.cases.application.project import check_applicant_answers
from services.intake.cases.application.typed_answers import ApplicantAnswers
from shared.procedure.editions import load_all_editions
from shared.web.field_errors import list_field_errors_of_refused_request

WITH_BUDGET = "example-grants-2026/innovation"


def build_budget(*from_grant: str) -> dict[str, str]:
    rows = ({"item": "Жабдық", "from_grant": tenge, "own_funds": "900000"} for tenge in from_grant)
    return {f"budget.{n}.{column}": text for n, row in enumerate(rows, 1) for column, text in row.items()}


@pytest.mark.parametrize(
    ("procedure", "written", "requested"),
    [
        (WITH_BUDGET, build_budget("700000", "50000,50"), "750000.50"),
        (WITH_BUDGET, build_budget("4000000", "2000000"), "5000000"),  # The act's largest grant
        (WITH_BUDGET, build_budget("700000") | {"amount": "600000"}, "600000"),
        (WITH_BUDGET, build_budget("0"), None),
        (WITH_BUDGET, {}, None),
        ("example-2026/competition", {}, None),  # Its ceiling is 300 MCI for everybody.
    ],
)
def test_requested_sum(procedure: str, written: dict[str, str], requested: str | None) -> None:
    edition = load_all_editions()[procedure].edition
    answers = ApplicantAnswers(edition, written, 0, datetime(2026, 4, 6, tzinfo=UTC), {})
    assert answers.plain.get("amount") == requested


@pytest.mark.parametrize(
    ("written", "cause"),
    [
        (build_budget("700000") | {"amount": "0"}, "above zero"),
        (build_budget("700000") | {"amount": "-5"}, "above zero"),
        (build_budget("700000") | {"amount": "much"}, "in digits"),
        (build_budget("0"), "such as the budget"),
        (build_budget("abc"), "such as the budget"),
    ],
)
def test_message_about_the_sum_names_its_cause(written: dict[str, str], cause: str) -> None:
    edition = load_all_editions()[WITH_BUDGET].edition
    answers = ApplicantAnswers(edition, written, 0, datetime(2026, 4, 6, tzinfo=UTC), {})
    errors = list_field_errors_of_refused_request(next(check_applicant_answers(answers)), "en")
    [message] = [error.what for error in errors if error.pointer == "/project/amount"]
    assert cause in message
