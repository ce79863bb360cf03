"""The clerk's morning task in a demo office, whose applicants have no cabinet."""

from datetime import datetime

from reglament.client.client import Client


async def hand_over_earlier_notices(clerk: Client, now: datetime) -> None:
    """Record each notice of an earlier day as handed over on that day, so that no planned deadline moves."""
    for notice in (await clerk.get("/api/notification/v1/hand-overs"))["items"]:
        sent_at = datetime.fromisoformat(notice["sent_at"])
        if sent_at.date() < now.astimezone(sent_at.tzinfo).date():
            path = f"/api/notification/v1/applications/{notice['application']}/notices/{notice['id']}/hand-over"
            await clerk.command(path, {"way": "in-person", "on": sent_at.date().isoformat()})
