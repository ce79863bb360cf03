"""The clerk's morning task in a demo office, whose applicants have no cabinet."""

from datetime import datetime

from reglament.client.client import Client
from reglament.demo import step_requests


async def hand_over_earlier_notices(clerk: Client, now: datetime) -> None:
    """Record each notice of an earlier day as handed over on that day, so that no planned deadline moves."""
    for notice in (await clerk.get("/api/notification/v1/hand-overs"))["items"]:
        sent_at = datetime.fromisoformat(notice["sent_at"])
        if sent_at.date() < now.astimezone(sent_at.tzinfo).date():
            await clerk.command(*step_requests.record_hand_over(notice["application"], notice["id"], sent_at.date()))
