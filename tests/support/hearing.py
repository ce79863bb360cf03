"""Drives the hearing of a case in the journeys' shared installation."""

from dataclasses import dataclass
from typing import Any

from reglament.demo import step_requests
from reglament.demo.scripted_case import ScriptedCase
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.procedure.editions import PublishedEdition
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import StepwiseDriver
from tests.support.law_today import HARDSHIP_ACTS, build_hardship, local_time, prepare_case

Json = dict[str, Any]
REASONS = "Сіз басқа ауданда тіркелгенсіз."


async def waive_hearing(installation: Installation, case: ScriptedCase) -> None:
    """The applicant answers the announcement at once, so that no test has to wait for days."""
    await installation.wait_until_consistent(case.application)
    await case.send_applicant_request(*step_requests.waive_hearing(case.application))
    await installation.wait_until_consistent(case.application)


@dataclass
class HeardCase:
    """A case whose next step, a check or a determination, can refuse it."""

    installation: Installation
    driver: StepwiseDriver
    step_kind: str

    @property
    def intake(self) -> str:
        return f"/api/intake/v1/applications/{self.driver.application}"

    @property
    def decision(self) -> str:
        is_check = self.step_kind == "check"
        return self.intake if is_check else f"/api/commission/v1/determinations/{self.driver.application}"

    async def set_clock(self, moment: str) -> None:
        await self.driver.stage.move_demo_clock(local_time(moment))

    async def get_client(self, who: str) -> Any:
        """Return the client of the `applicant`, or of the official who does steps of this kind."""
        if who == "applicant":
            return await self.driver.get_applicant_client()
        return await self.driver.stage.get_client(self.driver.find_username_for_step_kind(who))

    async def send(self, who: str, path: str, **body: Any) -> Json:
        """Send a command, wait until every service has its events, and return the response or the problem."""
        response = await self.installation.send(await self.get_client(who), path, body)
        await self.installation.wait_until_consistent(self.driver.application)
        return {"code": "accepted", **response.json()}

    async def announce(self, ground: str = "not-resident", **more: Any) -> Json:
        path = f"{self.intake}/hearing" if self.step_kind == "check" else self.decision
        return await self.send(self.step_kind, f"{path}/announcements", ground=ground, reasons=REASONS, **more)

    async def refuse(self, ground: str = "not-resident", route: str = "refusal", **more: Any) -> Json:
        return await self.send(self.step_kind, f"{self.decision}/{route}", ground=ground, reasons=REASONS, **more)

    async def reply(self, route: str, who: str = "applicant", **body: Any) -> Json:
        return await self.send(who, f"{self.intake}/hearing/{route}", **body)

    async def upload_scan(self, who: str = "register") -> str:
        files = {"file": ("a.pdf", make_sample_scan_pdf("Hearing"), "application/pdf")}
        return str((await (await self.get_client(who)).command(f"{self.intake}/documents", files=files))["id"])

    async def fetch_state(self) -> Json:
        return await self.driver.fetch_case_state("")

    async def list_commands(self, who: str, service: str = "commission") -> dict[str, Json]:
        path = f"/api/{service}/v1/applications/{self.driver.application}/commands"
        return {command["name"]: command for command in await (await self.get_client(who)).get(path)}


async def prepare_heard_case(
    installation: Installation,
    published: PublishedEdition | None = None,
    acts: tuple[Json, ...] = HARDSHIP_ACTS,
    step_kind: str = "determine",
) -> HeardCase:
    """Play the acts. By default, a hardship case of 2 March 2026 then waits for the head."""
    published = published or build_hardship("hearing")
    driver = await prepare_case(installation, published, acts)
    await driver.play_all_actions()
    await installation.wait_until_consistent(driver.application)
    return HeardCase(installation, driver, step_kind)
