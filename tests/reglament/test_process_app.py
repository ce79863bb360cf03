"""Test that each of a process's own routes declares its roles and whether it needs an idempotency key."""

from typing import Any

from reglament.process_app import build_health_and_demo_app
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.web.access import find_routes_without_access_rule
from shared.web.idempotency import find_routes_without_idempotency_key
from tests.notification.harness import SIGNING_KEY


class FakeKeys:
    public_key = SIGNING_KEY.public_key()
    private_key = SIGNING_KEY
    secret = b"secret"


async def always_ready() -> dict[str, str]:
    return {}


def test_process_routes_declare_their_roles_and_idempotency_key() -> None:
    pool: Any = None
    app = build_health_and_demo_app(DemonstrationClock(pool), FakeKeys(), always_ready, lambda: "")
    assert (find_routes_without_access_rule(app), find_routes_without_idempotency_key(app)) == ([], [])
