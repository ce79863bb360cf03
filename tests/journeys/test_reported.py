"""What officials found who looked into a case, on paper: for whoever may read the case, and whoever holds the paper."""

import re

import pytest

from reglament.client.client import Answered
from reglament.demo.driver import Driver
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import load
from shared.identity.roles import Grant, Role
from tests.journeys.conftest import WITHIN_ONE_SERVICE
from tests.journeys.town import Town
from tests.papers.reading import words

CODE, EXPERTISE = "sozak-2015/hardship", "/api/expertise/v1"


async def looked_into(town: Town) -> Driver:
    """As far as the income, which the worked case has low enough."""
    published, worked = load(CODE, "granted")
    case = Driver(await town.stage_of(CODE, instant(worked.acts[0].at, published.edition.act.zone)), worked)
    for act in worked.acts[:5]:
        await case.act(act)
    return case


@WITHIN_ONE_SERVICE
async def test_reports_are_read_by_those_who_may_read_the_case_and_by_their_codes(town: Town) -> None:
    """60 % of 21 364 tenge are 12 818.40."""
    case = await looked_into(town)
    at, applicant = f"{EXPERTISE}/applications/{case.application}", await case.cabinet()
    listed = await applicant.get(f"{at}/papers")
    assert [paper["title"] for paper in listed] == [
        "report, 26 November 2015",
        "income calculation, 27 November 2015",
    ]
    [household, income] = [(await applicant.file(paper["href"]))[1] for paper in listed]
    assert "УЧАСТКОВАЯ КОМИССИЯ" in words(household)
    assert "12 818,40 ₸" in words(income)
    assert "Закон «О республиканском бюджете на 2015–2017 годы»" in words(income)
    [code] = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", words(household))
    opened = await town.http.get(f"{EXPERTISE}/papers/codes/{code}/file")
    assert opened.content == household == (await (await case.stage.as_("head")).file(listed[0]["href"]))[1]
    elsewhere = town.holder(None, Grant(role=Role.HEAD, provider="karaganda-region"))
    for stranger, why in (
        (town.applicant(town.account("clerk")), "unknown-application"),
        (elsewhere, "not-your-provider"),
    ):
        with pytest.raises(Answered) as refused:
            await stranger.file(listed[0]["href"])
        assert refused.value.problem["code"] == why
