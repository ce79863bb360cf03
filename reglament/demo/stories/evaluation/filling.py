"""Fill the demo with two years of evaluations, through the public API.

Each sheet continues from the stage that the board shows, so a second run finishes an interrupted one and repeats nothing.
"""

from dataclasses import dataclass
from datetime import datetime

from reglament.client.client import Client
from reglament.demo.evaluation import SCORING_API_PATH
from reglament.demo.filling.jobs import FillingJob
from reglament.demo.filling.staff import ACCOUNTS_PATH, LoggedInDemoClients
from reglament.demo.login import log_in_with_certificate
from reglament.demo.people import DemoUser
from reglament.demo.stories.evaluation.story import (
    EVALUATOR,
    EvaluationStory,
    SheetStage,
    StoryBody,
    load_evaluation_story,
)
from services.scoring.board.schemas import Board, BoardSheet
from shared.calendar.today import date_in_default_zone
from shared.kernel.runtime.demonstration_clock import DemonstrationClock

UNTIL_SENT = ("closing", "computation", "sending")
COMMANDS_BY_STAGE: dict[SheetStage, tuple[str, ...]] = {
    "computed": UNTIL_SENT[:2],
    "undelivered": UNTIL_SENT,
    "received": (*UNTIL_SENT, "receipt"),
    "on-paper": (*UNTIL_SENT, "delivery"),
    "objected": (*UNTIL_SENT, "objections"),
    "agreed": (*UNTIL_SENT, "agreement"),
    "approved": (*UNTIL_SENT, "agreement", "approval"),
}
"""The commands that take a sheet with complete facts to each stage, by the last segment of their paths."""
COMMANDS_OF_THE_BODY = ("receipt", "objections", "agreement")


async def create_evaluation_accounts(operator: Client) -> dict[str, str]:
    """Register the story's bodies and create its users. Return their accounts by username."""
    story, accounts = load_evaluation_story(), {EVALUATOR.handle: await _create_account(operator, EVALUATOR)}
    evaluator = await log_in_with_certificate(operator.http, EVALUATOR.number)
    for body in story.bodies:
        registration = {"bin": story.make_bin(body), "name": body.name.model_dump(), "kind": "local-executive-body"}
        body_id, user = (
            (await evaluator.command(f"{SCORING_API_PATH}/bodies", registration))["id"],
            story.make_user(body),
        )
        accounts[user.handle] = await _create_account(operator, user, body=body_id)
    return accounts


async def _create_account(operator: Client, user: DemoUser, **scope: str) -> str:
    account = {"number": user.number, "name": user.name, "grants": [{"role": role, **scope} for role in user.roles]}
    return str((await operator.command(ACCOUNTS_PATH, account))["id"])


async def fill_evaluations(clock: DemonstrationClock, operator: Client, job: FillingJob) -> datetime:
    """Take the sheets of each year to their stages, and return the legal time of the last year's work."""
    story, logins = load_evaluation_story(), LoggedInDemoClients(operator)
    evaluator, job.total = await logins.get_client(EVALUATOR.number), len(story.days) * len(story.bodies)
    ids = {body["bin"]: body["id"] for body in await evaluator.get(f"{SCORING_API_PATH}/bodies", fresh=True)}
    bodies = [
        StoryBodyFiller(
            story, body, ids[story.make_bin(body)], evaluator, await logins.get_client(story.make_user(body).number)
        )
        for body in story.bodies
    ]
    for year, day in sorted(story.days.items()):
        await clock.set_time(day)
        for body in bodies:
            await body.open_year(year)
        board = Board.model_validate(await evaluator.get(f"{SCORING_API_PATH}/board", period=year, fresh=True))
        sheets = {str(row.id): row.sheets for row in board.bodies}
        for body in bodies:
            await body.fill_year(year, day, sheets[body.id])
            job.done += 1
    return day


@dataclass(frozen=True)
class StoryBodyFiller:
    """Takes one body's sheets to their stages, as the evaluator and as the body's user."""

    story: EvaluationStory
    body: StoryBody
    id: str
    evaluator: Client
    user: Client

    async def open_year(self, year: int) -> None:
        parts = [part for part, stage in self.story.get_stages(self.body, year).items() if stage != "not-begun"]
        opening = {"period": year, "bodies": [self.id], "parts": parts}
        await self.evaluator.command(f"{SCORING_API_PATH}/evaluations/openings", opening)

    async def fill_year(self, year: int, now: datetime, sheets: dict[str, BoardSheet]) -> None:
        for part, stage in self.story.get_stages(self.body, year).items():
            sheet, commands = sheets.get(part), COMMANDS_BY_STAGE.get(stage, ())
            if sheet is None or stage in ("not-begun", "empty") or _is_finished_or_taken_over(sheet):
                continue
            path = f"{SCORING_API_PATH}/evaluations/{sheet.id}"
            if sheet.stage == "open":
                await self._report_absent_organisations(path, sheet, year, part)
            for command in commands[sheet.version - 1 :]:
                sender = self.user if command in COMMANDS_OF_THE_BODY else self.evaluator
                await sender.command(f"{path}/{command}", await self._build_request(path, command, now))

    async def _report_absent_organisations(self, path: str, sheet: BoardSheet, year: int, part: str) -> None:
        listed = [] if sheet.awaits == "facts" else (await self.user.get(f"{path}/organisations"))["items"]
        for report in self.story.build_reports(self.body, year, part):
            if all(organisation["bin"] != report["bin"] for organisation in listed):
                await self.user.command(f"{path}/organisations", report)

    async def _build_request(self, path: str, command: str, now: datetime) -> dict[str, str] | None:
        if command == "approval":
            return {"digest": (await self.evaluator.get(path))["to_sign"]["digest"]}
        return {"delivery": {"on": str(date_in_default_zone(now))}, "objections": self.story.objection}.get(command)


def _is_finished_or_taken_over(sheet: BoardSheet) -> bool:
    """Each of the story's commands adds one version, so a sheet with another version holds a visitor's work."""
    stages = ("open", "closed", "computed", "sent")
    if sheet.stage not in stages or sheet.awaits in ("body", "answer", "correction"):
        return True
    return sheet.version != 1 + stages.index(sheet.stage) + (sheet.delivery is not None)
