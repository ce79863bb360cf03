"""An application that is heard, refused, complained of and then granted, in the report, the registers and the feed.

The MCI of 2026 is 4,325 tenge. A grant of 15 MCI is 64,875 tenge.
"""

from io import BytesIO
from typing import Any

import pytest
from openpyxl import load_workbook

from reglament.client.client import Client
from tests.intake.agencies.feed.reading import list_names, read_to_the_end
from tests.journeys.installation import Installation, Json
from tests.journeys.other_procedures import StepwiseDriver
from tests.support.agencies import add_agency
from tests.support.law_today import build_short_hardship, local_time, prepare_case

REGISTER = "/api/intake/v1/register"
MARCH, MAY = {"from": "2026-03-01", "to": "2026-03-31"}, {"from": "2026-05-01", "to": "2026-05-31"}
REGISTRATION = {"do": "register", "receipt": "2026-03-02 10:00", "at": "2026-03-02 10:10"}
GRANT = (
    {"do": "determine", "at": "2026-03-11 10:00", "what": "low-income"},
    {"do": "notify", "at": "2026-03-12 10:00"},
)
HEARING = (
    {"do": "intend-refusal", "at": "2026-03-12 15:00", "ground": "not-resident"},
    {"do": "object", "at": "2026-03-13 11:00"},
)
LATE_REFUSAL = (
    {"do": "determine", "at": "2026-03-17 10:00", "outcome": "refused", "ground": "not-resident"},
    {"do": "notify", "at": "2026-03-17 11:00"},
)
"""The decision was due on 13 March."""
COMPLAINT = {"do": "complain", "at": "2026-05-04 10:00"}
SECOND_ROUND = (
    {"do": "decide-complaint", "at": "2026-05-08 10:00"},
    {"do": "determine", "at": "2026-05-15 10:00", "what": "low-income"},
    {"do": "notify", "at": "2026-05-15 11:00"},
)


async def play_case(installation: Installation, provider: str, *acts: Json) -> Client:
    """Play a new case of a provider that no other test uses, and return the client of that provider's head."""
    published = build_short_hardship(provider)
    driver = await prepare_case(installation, published, acts)
    await driver.play_all_actions()
    await installation.wait_until_consistent(driver.application)
    return await driver.stage.get_client("head")


def pick(found: Json, *names: str) -> list[Any]:
    return [found[name] for name in names]


async def assert_open_hearing_and_overdue_complaint_are_listed(
    installation: Installation, driver: StepwiseDriver, head: Client, own: dict[str, str]
) -> None:
    """Play the case up to its complaint, and check the registers on the way."""
    await driver.play_until("object")
    await installation.wait_until_consistent(driver.application)
    [heard] = (await head.get(REGISTER, **own, hearing="now"))["items"]
    assert heard["refuse_from"] == "2026-03-17T09:00:00+05:00"  # 13 and 16 March are the days to object

    await driver.play_until("complain")
    await installation.wait_until_consistent(driver.application)
    assert (await head.get(REGISTER, **own, hearing="now"))["items"] == []
    [refused] = (await head.get(REGISTER, **own, outcome="refused"))["items"]
    assert (refused["has_open_complaint"], heard["has_open_complaint"]) == (True, False)
    assert (await head.get(f"{REGISTER}/complaints", **own, late="true"))["total"] == 0
    assert await head.get(f"{REGISTER}/complaints/overdue", **own) == {"count": 0}
    await installation.stage.move_demo_clock(local_time("2026-05-12 09:00"))
    [complaint] = (await head.get(f"{REGISTER}/complaints", **own, late="true", state="open"))["items"]
    assert await head.get(f"{REGISTER}/complaints/overdue", **own) == {"count": 1}
    assert (await head.get(f"{REGISTER}/complaints", **own, overdue="true"))["items"] == [complaint]
    assert pick(complaint, "due", "overdue") == ["2026-05-08T18:30:00+05:00", True]


async def test_disputed_case_is_listed_while_open_and_counts_as_one_application(installation: Installation) -> None:
    published, own = build_short_hardship("report"), {"provider": "sozak-short-report"}
    driver = await prepare_case(
        installation, published, (REGISTRATION, *HEARING, *LATE_REFUSAL, COMPLAINT, *SECOND_ROUND)
    )
    head = await driver.stage.get_client("head")
    await assert_open_hearing_and_overdue_complaint_are_listed(installation, driver, head, own)

    await driver.play_all_actions()  # This moves the clock back, so the complaint is decided in time.
    await installation.wait_until_consistent(driver.application)
    march, may = [await head.get(f"{REGISTER}/report", **own, **period) for period in (MARCH, MAY)]
    counts = pick(march["totals"], "all", "granted", "refused", "paper", "heard", "anew", "late", "sum")
    assert counts == [1, 1, 0, 1, 1, 1, 1, "64875.00"]
    assert (may["totals"]["all"], march["complaints"]["totals"]["all"]) == (0, 0)
    assert pick(may["complaints"]["by_procedure"][0], "all", "satisfied", "open", "late") == [1, 1, 0, 0]

    [complaint] = (await head.get(f"{REGISTER}/complaints", **own, **MAY, state="satisfied"))["items"]
    first_number = complaint["application_number"]
    for sought, found in ((f"Жалоба № {complaint['number']},", [complaint]), ("мұндай сөз жоқ", [])):
        assert (await head.command(f"{REGISTER}/complaints/searches", {"sought": sought, **own}))["items"] == found
    [row] = (await head.command(f"{REGISTER}/searches", {"sought": first_number}))["items"]
    assert pick(row, "anew_of", "received_at") == [first_number, "2026-03-02T10:00:00+05:00"]
    assert [(missed["action"], missed["due"][:10]) for missed in row["missed"]] == [("decision", "2026-03-13")]
    _, export = await head.file(f"{REGISTER}/export?provider=sozak-short-report")
    stage = list(load_workbook(BytesIO(export)).worksheets[0].values)[1][6]
    assert stage == f"Granted; Anew: the decision in {first_number} was cancelled"

    agency = await add_agency(installation.operator, "cases", "money", procedures=["sozak-short-report/hardship"])
    await installation.wait_for_feed()
    events, _ = await read_to_the_end(await agency.log_in())
    first = [event for event in events if event["subject"] == complaint["application"]]
    names = ["case.registered", "refusal.announced", "hearing.answered", "case.ended", "complaint.registered"]
    assert list_names(first)[:5] == names
    assert sorted(list_names(first)[5:]) == ["complaint.decided", "decision.cancelled"]
    assert "anew_of" not in first[0]["data"]
    ended = [event["data"] for event in events if event["subject"] == row["id"]][-1]
    assert pick(ended, "anew_of", "sum") == [complaint["application"], "64875.00"]


@pytest.mark.exhaustive
async def test_report_on_ten_applications(installation: Installation) -> None:
    granted, refused = (REGISTRATION, *GRANT), (REGISTRATION, *HEARING, *LATE_REFUSAL)
    withdrawn = (REGISTRATION, {"do": "withdraw", "at": "2026-03-02 10:30"})
    for acts in (*[granted] * 5, refused, refused, withdrawn, (REGISTRATION,), (*refused, COMPLAINT, *SECOND_ROUND)):
        head = await play_case(installation, "ten", *acts)
    query = "provider=sozak-short-ten&from=2026-01-01&to=2026-12-31"
    book = load_workbook(BytesIO((await head.file(f"{REGISTER}/report/export?{query}"))[1]))
    applications, complaints = ({row[0]: row[1:] for row in sheet.values}["Total"] for sheet in book.worksheets)
    assert applications[:5] == (10, 1, 6, 2, 1)  # all, running, granted, refused, withdrawn
    assert complaints[:3] == (1, 0, 1)  # all, open, satisfied
