"""An official with an own account, whose roles a test changes."""

from dataclasses import dataclass

import httpx

from reglament.client.client import Client
from reglament.demo.people import DEMO_PASSWORD
from tests.journeys.filing import (
    INTAKE,
)
from tests.journeys.installation import Installation

AUDITOR = {"role": "auditor"}
EXECUTOR = {"role": "executor", "provider": "karaganda-region"}


@dataclass
class Official:
    installation: Installation
    number: str
    account: str

    @classmethod
    async def create(cls, installation: Installation, *grants: dict[str, str]) -> Official:
        number = installation.new_iin()
        body = {"number": number, "name": "Дана Ермекова", "password": DEMO_PASSWORD, "grants": grants}
        return cls(installation, number, (await installation.operator.command(f"{INTAKE}/accounts", body))["id"])

    async def log_in(self) -> Client:
        return await self.installation.operator.log_in(self.number, DEMO_PASSWORD)

    async def open_browser(self) -> httpx.AsyncClient:
        browser = httpx.AsyncClient(base_url=self.installation.url, headers={"Accept-Language": "en"}, trust_env=False)
        assert (await browser.post("/login", data={"number": self.number, "password": DEMO_PASSWORD})).is_redirect
        return browser

    async def change(self, path: str, body: dict[str, str]) -> None:
        await self.installation.operator.command(f"{INTAKE}/accounts/{self.account}/{path}", body)
