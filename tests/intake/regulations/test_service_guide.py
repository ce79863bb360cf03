"""The guide to a service states amounts in tenge and the time limit that the applicant is promised."""

from datetime import date
from decimal import Decimal

import pytest

from services.intake.regulations.edition.guide import build_service_guide
from shared.procedure.asks import RequestedSumCeiling
from shared.procedure.figures import ReferenceAmount
from tests.histories.history import load_editions

HARDSHIP, GRANT = "sozak-2015/hardship", "karaganda-2019/new-business-ideas"
DAY_IN_2015, DAY_WITHOUT_FIGURES = date(2015, 11, 23), date(2040, 1, 1)


def build_guide(code, day=DAY_IN_2015, entered=None, **changes):
    edition = load_editions()[code].edition
    edition = edition.model_copy(update={"procedure": edition.procedure.model_copy(update=changes)})
    return build_service_guide(edition, day, entered or {})


def get_amounts(guide):
    return {benefit.code: benefit.tenge for benefit in guide.benefits}


def test_amounts_are_in_tenge_of_the_day():
    """In 2015 the MCI is 1,982 tenge and the subsistence minimum 21,364."""
    guide = build_guide(HARDSHIP)
    assert (guide.mci, guide.income_limit.tenge) == ("1982.00", "12818.40")
    expected = {"low-income": "29730.00", "wheelchair-indoor": "42613.00", "hardship": "594600.00"}
    assert expected.items() <= get_amounts(guide).items()


def test_tenge_are_left_out_until_the_years_figures_are_entered():
    guide = build_guide(HARDSHIP, DAY_WITHOUT_FIGURES)
    assert (guide.mci, guide.income_limit.tenge, set(get_amounts(guide).values())) == (None, None, {None})
    entered = {"mci": {DAY_WITHOUT_FIGURES: ReferenceAmount(tenge=Decimal(10_000), source="The budget")}}
    assert get_amounts(build_guide(HARDSHIP, DAY_WITHOUT_FIGURES, entered))["low-income"] == "150000.00"


@pytest.mark.parametrize(
    ("asks", "day", "ceiling"),
    [
        ({"mci": "300"}, DAY_IN_2015, "594600.00"),
        ({"mci": "300"}, DAY_WITHOUT_FIGURES, None),
        ({"tenge": "5000000"}, DAY_WITHOUT_FIGURES, "5000000.00"),
    ],
)
def test_ceiling_of_a_grant_is_in_tenge(asks, day, ceiling):
    assert build_guide(GRANT, day, asks=RequestedSumCeiling(**asks, paragraph="§5")).ceiling == ceiling


def test_time_limit_is_the_total_or_that_of_the_decision_but_never_a_sum_of_steps():
    total, decision = build_guide(GRANT).time_limit, build_guide(HARDSHIP).time_limit
    assert (total.until, total.term.en, total.longest) == ("result", "29 working days", None)
    assert (decision.until, decision.term.en, decision.longest.en) == ("decision", "8 working days", "20 working days")
    assert build_guide("atyrau-2019/grants").time_limit is None


@pytest.mark.parametrize(
    ("code", "kinds", "offices"),
    [
        (HARDSHIP, ["report", "decide", "determine", "notify"], ["sozak-social", "akim"]),
        (GRANT, ["check", "decide", "notify", "sign-contract"], ["karaganda-region"]),
    ],
)
def test_stages_leave_out_the_offices_inner_steps(code, kinds, offices):
    guide = build_guide(code)
    assert ([stage.kind for stage in guide.stages], guide.offices) == (kinds, offices)


def test_no_benefit_is_named_by_its_paragraph_alone():
    titles = [benefit.title.ru for code in load_editions() for benefit in build_guide(code).benefits]
    assert titles
    assert [title for title in titles if "§" in title or "подпункт" in title] == []
