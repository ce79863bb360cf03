"""A hardship case of two people in Sozak, and the officials who report on it."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from shared.identity.roles import Role
from shared.procedure.editions import load_all_editions
from tests.expertise.driver import ExpertiseDriver

PROVIDER = "sozak-social"
SITE_REPORT: dict[str, Any] = {"step": "household", "outcome": "positive", "findings": "Үй өртенген."}


@dataclass
class Household:
    expertise: ExpertiseDriver
    application: UUID
    executor: UUID
    inspector: UUID
    """An official of the site commission."""

    @property
    def path(self) -> str:
        return f"/applications/{self.application}"

    async def play_until_income_is_due(self) -> None:
        """File the site commission's report on 26 November, and find on the 27th that no document is missing."""
        self.expertise.clock.at = _in_november(26)
        await self.expertise.post_ok(self.inspector, f"{self.path}/reports", **SITE_REPORT)
        self.expertise.clock.at = _in_november(27)
        await self.expertise.post_ok(self.executor, f"{self.path}/inquiries")

    async def report_low_income(self) -> None:
        await self.play_until_income_is_due()
        incomes = {"0": "60000", "1": "0"}
        await self.expertise.post_ok(self.executor, f"{self.path}/income", incomes=incomes, findings="-")


async def send_to_site_commission(expertise: ExpertiseDriver) -> Household:
    """Register the case on 23 November 2015, and pass its documents on."""
    expertise.clock.at = _in_november(23)
    published = load_all_editions()["sozak-2015/hardship"]
    application = await expertise.deliver_registration(
        published, relatives=1, unit="shu", project={"title": "на уголь"}
    )
    clerk = expertise.create_official(Role.CHANCELLERY, PROVIDER)
    await expertise.post_ok(clerk, f"/applications/{application}/passed-papers", step="send")
    executor = expertise.create_official(Role.EXECUTOR, PROVIDER)
    return Household(expertise, application, executor, expertise.create_official(Role.EXECUTOR, "site-commission/shu"))


def _in_november(day: int) -> datetime:
    return datetime.fromisoformat(f"2015-11-{day} 11:00+06:00")
