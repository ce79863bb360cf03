"""A running notification service with a legal clock that tests can move, and tokens for its API."""

import json
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.cabinet import projections
from services.notification.cabinet.schemas import render_application_state
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.texts.languages import Language
from tests.notification.story import PROVIDER, CaseStory, utc
from tests.support.stores import FixedClock
from tests.support.waiting import eventually

SELECT_NEWEST_POSITION_SQL = (
    "select tx, position from events where subject is not null order by tx desc, position desc limit 1"
)
SIGNING_KEY = Ed25519PrivateKey.generate()
SECRET = b"secret of the tests"
ERLAN, DANA, GULNAR = (UUID(int=n) for n in (93, 94, 95))


@dataclass
class NotificationHarness:
    """A running notification node. Its escalation and reminder loops are off, so that tests can run them explicitly."""

    store: EventStore
    vault: KeyVault
    clock: FixedClock
    node: ServiceNode

    async def new_story(self, account: UUID | None = None) -> CaseStory:
        return CaseStory(self.store, self.vault, uuid4(), account or uuid4())

    async def wait_until_idle(self) -> None:
        """Wait until all projections and reactions have processed every event."""
        readers = [*(v.name for v in self.node.projections), self.node.event_handler_runner.name]

        async def is_idle() -> bool:
            checkpoints = [await get_or_create_checkpoint(self.store, name) for name in readers]
            # Read this last: a subscriber commits its events with its checkpoint.
            newest = await self.store.pool.fetchrow(SELECT_NEWEST_POSITION_SQL)
            return newest is None or min(checkpoints) >= newest.global_position

        await eventually(is_idle)

    async def advance_to_approval(self, story: CaseStory, outcome: str = "granted") -> None:
        """Play a case from its admission on 26 November to its approval on Monday 9 December 10:00. The clock then
        reads 15:00.
        """
        self.clock.at = utc(11, 26, 9, 5)
        await story.register()
        await story.admit()
        await self.wait_until_idle()
        self.clock.at = utc(12, 9, 9)
        await story.play_sitting_and_approval(outcome)
        await self.wait_until_idle()

    async def cabinet_row(self, story: CaseStory) -> EventRow | None:
        await self.wait_until_idle()
        return await self.store.pool.fetchrow("select * from views.cabinet where subject = $1", story.subject)

    async def cabinet_state(
        self, story: CaseStory, language: Language = "en", now: datetime | None = None
    ) -> dict[str, Any]:
        """Return the application's state as the cabinet API renders it."""
        await self.wait_until_idle()
        row = await projections.find_application(self.store, story.application)
        assert row is not None
        state: dict[str, Any] = json.loads(render_application_state(row, language, now or self.clock.at))
        return state

    async def published_events(self, story: CaseStory) -> list[EventRow]:
        await self.wait_until_idle()
        return await self.store.read_stream(f"notification:{story.subject}")


def make_token(
    account: UUID, *roles: Role, provider: str | None = PROVIDER, language: Language = "en", seconds: float = 600
) -> str:
    grants = tuple(AccountRoleGrant(role=r, provider=None if r == Role.APPLICANT else provider) for r in roles)
    return issue_token(
        SIGNING_KEY, account=account, grants=grants, language=language, lifetime=timedelta(seconds=seconds)
    )


def auth_headers(account: UUID, *roles: Role, **token_options: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {make_token(account, *roles, **token_options)}", "Accept-Language": "en"}  # type: ignore[arg-type]
