"""Terms of the assistance at the turn of 2015: 1, 2, 4 and 7 January 2016 are days off."""

from datetime import date

import pytest

from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from services.intake.application import memorial
from tests.procedure.played import Played


@pytest.mark.parametrize(
    ("code", "what", "last", "due"),
    [
        ("hardship", None, "determine", "2016-01-12 18:30"),  # 29 to 31 (3), 5 and 6 (5), 8 (6), 11, 12
        ("memorial-days", "new-year", "pay", "2015-12-31 18:30"),  # the last working day before the day
    ],
)
def test_what_came_on_28_december_is_due(code: str, what: str | None, last: str, due: str) -> None:
    published, worked = load(f"sozak-2015/{code}", "granted")
    before = worked.acts[: [act.do for act in worked.acts].index(last)]
    then = {"receipt": None, "at": "2015-12-28 10:00", "what": what}
    played = Played(published, worked.model_copy(update={"acts": [act.model_copy(update=then) for act in before]}))
    [opened] = played.case.progress.open
    limit = played.case.deadline(opened)
    assert limit
    assert (opened.step.kind, limit.at) == (last, played.instant(due))


@pytest.mark.parametrize(
    ("what", "received", "day"),
    [
        ("war", "2016-05-10 10:00", date(2016, 5, 9)),
        ("new-year", "2016-01-05 10:00", date(2016, 1, 1)),
        ("afghan-war", "2015-12-28 10:00", date(2016, 2, 15)),
        ("disabled", "2016-01-05 10:00", date(2016, 10, 10)),
    ],
)
def test_a_list_is_for_this_years_day_unless_next_years_is_nearer(what: str, received: str, day: date) -> None:
    edition = load("sozak-2015/memorial-days", "granted")[0].edition
    named = memorial.what_of(what, edition.procedure)
    assert named
    assert memorial.day_of(named, instant(received, edition.act.zone), edition.days).date() == day
