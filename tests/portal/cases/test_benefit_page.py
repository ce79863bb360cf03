"""What the page of a benefit's case puts first, and what it leaves out."""

from typing import Any

import pytest

from tests.portal.stubs import CASE_ID, fake_token, portal_browser, stub_api

AT = "2027-03-01T10:00:00+05:00"
MARCH = {"at": AT, "sum": "26938.00", "back": False, "to": None, "months": ["2027-03-01"], "paid_on": None}
GIVEN = {
    "gives": {"what": "Assistance", "sum": "66 938 a month", "months": "January – March"},
    "payments": [MARCH],
    "stopped": None,
    **dict.fromkeys(("overpaid", "owed"), "0.00"),
}
STOPPED = GIVEN | {"stopped": {"title": "Moved away", "since": "2027-02-01"}}
CASE = {
    "id": CASE_ID,
    "number": "ABA/2027/000005",
    "version": 9,
    "project": {"title": "Assistance"},
    "applicant": {"name": "Алия"},
    "procedure": {"short": "Assistance"},
    "provider": {"code": "abai"},
    "complaints": None,
    "status": {"code": "assistance", "title": "Assistance granted"},
    "result": {"event": "ApplicantNotified", "outcome": "assistance"},
    "given": GIVEN,
    "open": [],
    "way": [],
}
PAPERS = [
    {"kind": "recalculation", "title": "Recalculation", "href": "/api/commission/v1/recalculations/1/paper"},
    {"kind": "notice", "title": "Notice", "href": "/api/cabinet/v1/notices/determine-granted/paper"},
]


def build_messages(*templates: str) -> list[dict[str, str]]:
    return [{"id": one, "template": one, "title": one, "text": f"Text of {one}.", "at": AT} for one in templates]


async def open_case(templates: str = "", role: str = "applicant", *, state: Any = None, **responses: Any) -> str:
    case = CASE | {"messages": build_messages(*templates.split())} | (state or {})
    api, _ = stub_api(**{CASE_ID: case, "commands": [], "papers": PAPERS} | responses)
    page = await portal_browser(api, session=fake_token(role=role)).get(f"/cases/{CASE_ID}?lang=en")
    assert page.status_code == 200
    return page.text


def get_first_card(page: str) -> str:
    return page.partition('aria-live="polite"')[2].partition("</section>")[0]


@pytest.mark.parametrize(
    ("latest", "kinds"),
    [("", ["notice"]), ("benefit-recalculated", ["recalculation"]), ("payment-made", []), ("grant-stopped", [])],
)
async def test_button_opens_only_the_paper_of_the_headline(latest: str, kinds: list[str]) -> None:
    card = get_first_card(await open_case(f"determine-granted {latest}"))
    assert [link.partition("-")[0] for link in card.split("/papers/")[1:]] == kinds


async def test_payment_is_shown_with_its_month_and_what_was_withheld() -> None:
    card = get_first_card(await open_case("payment-withheld payment-made"))
    assert "For March 2027" in card
    assert "Text of payment-withheld." in card


@pytest.mark.parametrize(
    ("templates", "paid_on", "heading"),
    [
        ("payment-made payment-confirmed", "2027-03-02", "payment-confirmed"),
        ("payment-made payment-confirmed", None, "payment-made"),
        ("payment-made payment-confirmed payment-confirmed", "2027-03-02", "payment-made"),
        ("payment-made payment-sent-back payment-confirmed", "2027-03-02", "payment-sent-back"),
    ],
)
async def test_confirmation_heads_the_page_only_if_it_is_surely_of_the_last_payment(templates, paid_on, heading):
    given = GIVEN | {"payments": [MARCH | {"paid_on": paid_on}]}
    assert f"Text of {heading}." in get_first_card(await open_case(templates, state={"given": given}))


@pytest.mark.parametrize(("later", "heading"), [("payment-made", "The end of"), ("money-returned", "money-returned")])
async def test_later_news_does_not_hide_the_end_of_a_benefit(later: str, heading: str) -> None:
    page = await open_case(f"benefit-ends {later}")
    card = get_first_card(page)
    assert card.partition("<h2>")[2].startswith(heading)
    assert (card.count("Text of benefit-ends."), card.count("/renewal"), page.count("/renewal")) == (1, 1, 1)


@pytest.mark.parametrize("role", ["applicant", "executor"])
async def test_stopped_benefit_is_not_headed_as_granted(role: str) -> None:
    card = get_first_card(await open_case("benefit-ends grant-stopped", role, state={"given": STOPPED}))
    assert ("Benefit stopped" in card, "Assistance granted" in card, "/renewal" in card) == (True, False, False)


async def test_recalculation_folds_how_to_complain() -> None:
    message = build_messages("benefit-recalculated")[0] | {"text": "New sums.\n\nComplain to the office."}
    shown, _, folded = get_first_card(await open_case(state={"messages": [message]})).partition("<details>")
    assert ("New sums." in shown, "Complain to" in shown, "Complain to" in folded) == (True, False, True)


async def test_deadline_to_object_stands_above_the_reasons() -> None:
    hearing = {"state": "open", "about": "reduction", "object_until": AT, "reasons": "A new income", "objections": []}
    card = get_first_card(await open_case(state={"hearing": hearing}))
    assert card.index("tell us by") < card.index("A new income")


@pytest.mark.parametrize(
    ("outcome", "departure", "is_shown"), [("grant", None, False), ("grant", "No need", True), ("refuse", None, True)]
)
async def test_refusal_shows_only_a_calculation_that_bears_on_it(
    outcome: str, departure: str | None, is_shown: bool
) -> None:
    refused = {"status": {"code": "refused", "title": "Refused"}, "given": None, "is_calculated": True}
    calculation = {"basis": "decision", "outcome": outcome, "departure": departure, "lines": [{"title": "Income"}]}
    assert ('id="calculation"' in await open_case(state=refused, calculations=[calculation])) == is_shown


@pytest.mark.parametrize(
    ("limit", "is_shown"), [("the amount is calculated by the rules", False), ("this is the most", True)]
)
async def test_why_not_more_needs_an_answer(limit: str, is_shown: bool) -> None:
    given = GIVEN | {"gives": GIVEN["gives"] | {"limit": limit}}
    assert ("Why not more" in await open_case(state={"given": given})) == is_shown


@pytest.mark.parametrize(("role", "kind", "is_shown"), [("head", "determine", True), ("executor", "report", False)])
async def test_last_day_to_announce_is_for_who_can_refuse(role: str, kind: str, is_shown: bool) -> None:
    step = {"kind": kind, "role": role, "step_title": "Step"}
    running = {"result": None, "given": None, "open": [step], "refusal_schedule": {"announce_by": "2027-03-10"}}
    command = {"name": "determine", "title": "Do", "item": None, "blocked": None, "caution": None, "step": step}
    assert ("10 March" in await open_case(role=role, state=running, commands=[command])) == is_shown


async def test_saving_of_a_benefit_leads_to_its_payments() -> None:
    review = {"id": "r", "title": "Report", "count": 1, "state": "handed-in", "entries": [], "shows_breach": True}
    obligations = {"reviews": [review | {"return_to_close": {"sum": "5.00"}}], "demands": [], "given_back": "0.00"}
    page = await open_case(role="head", state={"has_obligations": True}, obligations=obligations)
    assert f'class="button" href="/entitlements/{CASE_ID}"' in page
