"""Tests social assistance deadlines around New Year 2016, when 1, 2, 4 and 7 January are days off."""

from datetime import date

import pytest

from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from services.intake.cases.application import list_benefit
from tests.procedure.simulation import SimulatedCase


@pytest.mark.parametrize(
    ("code", "benefit_code", "last", "due"),
    [
        ("hardship", None, "determine", "2016-01-12 18:30"),  # 29 to 31 (3), 5 and 6 (5), 8 (6), 11, 12
        ("memorial-days", "new-year", "pay", "2015-12-31 18:30"),  # the last working day before the day
    ],
)
def test_deadline_of_an_application_received_on_28_december(
    code: str, benefit_code: str | None, last: str, due: str
) -> None:
    published, example_case = load_example_case(f"sozak-2015/{code}", "granted")
    before = example_case.acts[: [act.do for act in example_case.acts].index(last)]
    changes = {"receipt": None, "at": "2015-12-28 10:00", "what": benefit_code}
    simulated = SimulatedCase(
        published, example_case.model_copy(update={"acts": [act.model_copy(update=changes) for act in before]})
    )
    [opened] = simulated.case.progress.open_steps
    limit = simulated.case.calculate_deadline(opened)
    assert limit
    assert (opened.step.kind, limit.at) == (last, simulated.parse_instant(due))


@pytest.mark.parametrize(
    ("benefit_code", "received", "day"),
    [
        ("war", "2016-05-10 10:00", date(2016, 5, 9)),
        ("new-year", "2016-01-05 10:00", date(2016, 1, 1)),
        ("afghan-war", "2015-12-28 10:00", date(2016, 2, 15)),
        ("disabled", "2016-01-05 10:00", date(2016, 10, 10)),
    ],
)
def test_beneficiary_list_is_for_this_years_date_unless_next_years_is_nearer(
    benefit_code: str, received: str, day: date
) -> None:
    edition = load_example_case("sozak-2015/memorial-days", "granted")[0].edition
    benefit = list_benefit.find_benefit_for_recipient_list(benefit_code, edition.procedure)
    assert benefit
    assert (
        list_benefit.get_commemorative_day_start(
            benefit, parse_local_time(received, edition.act.zone), edition.provider_calendar
        ).date()
        == day
    )
