"""Hardship cases of 2026 that can be complained of, with the people who act on a complaint."""

from dataclasses import dataclass
from typing import Any

from reglament.client.client import Client
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.journeys.filing import CABINET, COMMISSION, INTAKE
from tests.journeys.installation import Installation, Json
from tests.journeys.other_procedures import StepwiseDriver
from tests.support.confirming import send_confirmed
from tests.support.law_today import local_time

NOTICE = {"do": "notify", "at": "2026-03-12 10:00"}


@dataclass
class ContestedCase:
    installation: Installation
    driver: StepwiseDriver
    applicant: Client
    clerk: Client
    executor: Client
    head: Client

    @classmethod
    async def of(cls, installation: Installation, driver: StepwiseDriver) -> ContestedCase:
        await installation.wait_until_consistent(driver.application)
        officials = [await driver.stage.get_client(handle) for handle in ("clerk", "executor", "head")]
        return cls(installation, driver, await driver.get_applicant_client(), *officials)

    @property
    def path(self) -> str:
        return f"{INTAKE}/applications/{self.driver.application}"

    @property
    def entitlement(self) -> str:
        return f"{COMMISSION}/entitlements/{self.driver.application}"

    async def move_clock(self, moment: str) -> None:
        await self.driver.stage.move_demo_clock(local_time(moment))

    async def complain(self, sender: Client | None = None, **body: Any) -> str:
        """File a complaint, by default from the cabinet, and return its path."""
        await self.installation.wait_until_consistent(self.driver.application)
        filed = await (sender or self.applicant).command(f"{self.path}/complaints", {"text": "Келіспеймін", **body})
        return f"{self.path}/complaints/{filed['id']}"

    async def upload_scan(self) -> str:
        files = {"file": ("scan.pdf", make_sample_scan_pdf("a letter"), "application/pdf")}
        return str((await self.installation.send(self.clerk, f"{self.path}/documents", files=files)).json()["id"])

    async def stop_after_three_payments(self) -> None:
        """Pay March to May, and stop the benefit from April. Two months, 8,650 tenge, are then owed."""
        await self.move_clock("2026-05-04 10:00")
        await send_confirmed(self.driver.stage, f"{self.entitlement}/payments")
        await self.executor.command(f"{self.entitlement}/stop", {"ground": "moved-away", "since": "2026-04-10"})

    async def read_complaint(self) -> Json:
        """Return the latest complaint as the applicant sees it."""
        await self.installation.wait_until_consistent(self.driver.application)
        return dict((await self.applicant.get(f"{self.path}/complaints"))["items"][-1])

    async def read_cabinet(self) -> Json:
        await self.installation.wait_until_consistent(self.driver.application)
        return dict(await self.applicant.get(f"{CABINET}/applications/{self.driver.application}"))

    async def list_offers(self, sender: Client) -> set[str]:
        """Return the names of the commands about complaints that this user is offered."""
        return {c["name"] for c in await sender.get(f"{self.path}/commands") if "/complaints" in c["href"]}

    async def count_events(self, name: str) -> int:
        await self.installation.wait_until_consistent(self.driver.application)
        return sum(event["type"] == name for event in await self.head.get(f"{self.path}/facts"))
