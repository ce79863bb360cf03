"""The pages that the benchmark of an office opens: one of each kind that reads data which grows with the cases."""

from typing import NamedTuple

import asyncpg

OPERATOR = "operator"
"""The visitor who has the operator's token, which is also an auditor's. The others are people of the demonstration."""


class OfficePage(NamedTuple):
    """With `sought`, the page is a search form's result."""

    title: str
    visitor: str
    address: str
    sought: str = ""


OFFICE_PAGES = (
    OfficePage("an executor's queue", "office-executor", "/work"),
    OfficePage("the head's queue", "office-head", "/work"),
    OfficePage("the secretary's queue", "secretary", "/work"),
    OfficePage("the register", "office-head", "/cases"),
    OfficePage("the register, overdue cases by deadline", "office-head", "/cases?late=now&sort=due"),
    OfficePage("a search for the commonest surname", "office-head", "/cases", sought="{surname}"),
    OfficePage("a search for a number", "office-head", "/cases?number={number}"),
    OfficePage("a new case", "office-executor", "/cases/{new}"),
    OfficePage("a case that awaits a sitting", "office-executor", "/cases/{awaiting}"),
    OfficePage("a case that awaits the head's decision", "office-head", "/cases/{proposed}"),
    OfficePage("a selection of two cases", "office-executor", "/selection?case={new}&case={awaiting}"),
    OfficePage("the registration form", "office-clerk", "/services/sozak-2015/hardship/register"),
    OfficePage("a sitting", "secretary", "/sittings/{sitting}"),
    OfficePage("a member's letters", "member-1", "/letters"),
    OfficePage("payments", "office-executor", "/payments/sozak-social"),
    OfficePage("the review of payments", "office-head", "/payments/sozak-social/review"),
    OfficePage("the yearly statement", "office-head", "/payments/sozak-social/statement"),
    OfficePage("an entitlement", "office-executor", "/entitlements/{granted}"),
    OfficePage("a pay list's outcomes", "office-executor", "/orders/pay-lists/sozak-social/1"),
    OfficePage("the register of complaints", "example-head", "/cases/complaints"),
    OfficePage("budgets and calls", "example-head", "/budgets"),
    OfficePage("an applicant's cabinet", "office-applicant", "/"),
    OfficePage("who opened an applicant's data", "office-applicant", "/account/disclosures"),
    OfficePage("an official's account", OPERATOR, "/people/{executor}"),
    OfficePage("a case's history", OPERATOR, "/cases/{granted}/history"),
    OfficePage("who opened a case", OPERATOR, "/cases/{granted}/openings"),
    OfficePage("the System page", OPERATOR, "/system"),
    OfficePage("the overview", "office-head", "/overview"),
    OfficePage("the overview of a year", "office-head", "/overview?from=2016-01-01&to=2016-12-31"),
)
CASE_AT_STEP_SQL = (
    "(select subject from views.register where provider = $1 and outcome = 'running'"
    " order by array_position(array[{}], step), received_at desc limit 1)"
)
SELECT_PLACEHOLDERS_SQL = f"""select
  {CASE_AT_STEP_SQL.format("'send'")} as new,
  {CASE_AT_STEP_SQL.format("'convene', 'sit'")} as awaiting,
  {CASE_AT_STEP_SQL.format("'determine'")} as proposed,
  (select min(subject) from views.register where provider = $1 and sum > 0) as granted,
  (select min(executor::text) from views.register where provider = $1) as executor,
  (select subject from events where type = 'SittingScheduled' and data::jsonb ->> 'starts_at' < '2017'
    order by data::jsonb ->> 'starts_at' desc limit 1) as sitting,
  min(number) as number, mode() within group (order by split_part(applicant, ' ', 1)) as surname
from views.applications where provider = $1"""


async def list_office_pages(intake: asyncpg.Connection[asyncpg.Record], provider: str) -> list[OfficePage]:
    """Return the pages with their placeholders filled in. The installation must have only real cases, no copies."""
    [values] = await intake.fetch(SELECT_PLACEHOLDERS_SQL, provider)
    return [
        page._replace(address=page.address.format_map(values), sought=page.sought.format_map(values))
        for page in OFFICE_PAGES
    ]
