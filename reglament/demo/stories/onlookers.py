"""The last story: the grant of the first one, as an operator and another agency see it."""

from dataclasses import dataclass
from typing import Any

from reglament.client.client import Answered, Client
from reglament.demo.filling.jobs import FillingJob
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.periods import StoryPeriod
from reglament.demo.step_requests import INTAKE_PATH
from reglament.demo.stories.grant import load_grant_story, prepare_grant_story
from shared.kernel.runtime.demonstration_clock import DemonstrationClock

AGENCY_NAME = "demo-statistics"
AGENCY = {
    "name": AGENCY_NAME,
    "title": "Demo statistics office",
    "ground": "Demonstration: an invented agreement",
    "rights": ["cases", "money"],
}
AGENCIES_API_PATH = "/api/agencies/v1"
MAX_EVENTS_PER_PAGE = 100


@dataclass(frozen=True, slots=True)
class WatchedGrant:
    """A finished grant, and the secret of an agency that may follow it."""

    application: str
    number: str
    client_secret: str

    async def fetch_agency_events(self, operator: Client) -> list[dict[str, Any]]:
        """Read the feed as the agency's program would, and return the events about this case."""
        answer = await operator.http.post(
            f"{AGENCIES_API_PATH}/token",
            data={"grant_type": "client_credentials"},
            auth=(AGENCY_NAME, self.client_secret),
        )
        if answer.is_error:
            raise Answered(answer)
        agency, events, cursor = Client(operator.http, answer.json()["access_token"]), [], dict[str, str]()
        while True:
            page = await agency.get(f"{AGENCIES_API_PATH}/events", limit=MAX_EVENTS_PER_PAGE, **cursor)
            events += [event for event in page["items"] if event["subject"] == self.application]
            if not page["more"]:
                return events
            cursor = {"after": page["next"]}


async def prepare_watched_grant(
    clock: DemonstrationClock, accounts: dict[str, str], operator: Client, job: FillingJob
) -> WatchedGrant:
    """Connect the agency, and play the first story without pauses unless it has been played to its end."""
    procedure = load_staff_by_story()["grant"].procedure
    client_secret = await _connect_agency(operator, procedure)
    if granted := (await operator.get(f"{INTAKE_PATH}/register", procedure=procedure, outcome="granted"))["items"]:
        await StoryPeriod(clock, "grant").enter()
        return WatchedGrant(granted[0]["id"], granted[0]["number"], client_secret)
    driver, acts = await prepare_grant_story(operator, clock, accounts), load_grant_story().script.acts
    job.total = len(acts)
    for job.done, act in enumerate(acts):
        await driver.perform_action(act)
    return WatchedGrant(driver.application, driver.state["number"], client_secret)


async def _connect_agency(operator: Client, procedure: str) -> str:
    """Add the agency and return its secret. A secret is shown only once, so that of an existing agency is renewed."""
    path = f"{INTAKE_PATH}/agencies"
    if any(agency["name"] == AGENCY_NAME for agency in await operator.get(path)):
        return str((await operator.command(f"{path}/{AGENCY_NAME}/renewals"))["client_secret"])
    return str((await operator.command(path, {**AGENCY, "procedures": [procedure]}))["client_secret"])
