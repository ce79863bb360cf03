"""An official with an own account, address and authenticator app, for tests of the login."""

from dataclasses import dataclass, field
from itertools import count
from time import time
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.demo.people import make_valid_iin_or_bin
from services.intake.identity.account.strong_login.codes import TOTP_STEP_SECONDS, build_totp_generator
from tests.intake.intake_client import PREFIX, IntakeClient
from tests.journeys.installation import Json

PASSWORD = "жусан иісі мен ескі қайық"
PROVIDER = "karaganda-region"
_address_numbers = count(1)
_iin_bases = count(71010130000, 10)


def new_iin() -> str:
    return make_valid_iin_or_bin(str(next(_iin_bases)))


def new_address() -> str:
    """Return an unused address of a range for documentation. Tests only name it in X-Forwarded-For."""
    return f"2001:db8:{next(_address_numbers):x}::1"


async def post_from(http: httpx.AsyncClient, address: str, path: str, **body: Any) -> httpx.Response:
    headers = {"X-Forwarded-For": address, "Accept-Language": "en", "Idempotency-Key": new_address()}
    return await http.post(PREFIX + path, json=body, headers=headers)


def get_outcome(response: httpx.Response) -> str:
    return response.json()["code"] if response.is_error else "ok"


def generate_totp_code(secret: str, steps_ahead: int = 0) -> str:
    return build_totp_generator(secret).generate(time() + steps_ahead * TOTP_STEP_SECONDS).decode()


async def log_in_first_time(http: httpx.AsyncClient, number: str, password: str) -> Client:
    """Log an official in to a real installation, which sets up their second factor."""
    anonymous = Client(http)
    ticket = (await http.post(f"{PREFIX}/sessions", json={"number": number, "password": password})).json()["ticket"]
    secret = (await anonymous.command(f"{PREFIX}/second-factor/enrolments", {"ticket": ticket}))["secret"]
    confirmation = {"ticket": ticket, "code": generate_totp_code(secret)}
    return Client(http, (await anonymous.command(f"{PREFIX}/second-factor/confirmations", confirmation))["token"])


@dataclass
class Official:
    counter: IntakeClient
    number: str
    account: str
    address: str = field(default_factory=new_address)
    totp_secret: str = ""
    recovery_codes: list[str] = field(default_factory=list)

    @classmethod
    async def create(cls, counter: IntakeClient, role: str = "head", provider: str | None = PROVIDER) -> Official:
        number = new_iin()
        body = {
            "number": number,
            "name": "Гүлнар Мұқанова",
            "email": f"{number}@example.kz",
            "language": "en",
            "password": PASSWORD,
            "grants": [{"role": role, "provider": provider}],
        }
        return cls(counter, number, (await counter.operator.command(f"{PREFIX}/accounts", body))["id"])

    async def post(self, path: str, **body: Any) -> httpx.Response:
        return await post_from(self.counter.client, self.address, path, **body)

    async def log_in(self, address: str | None = None, **overrides: str) -> httpx.Response:
        body = {"number": self.number, "password": PASSWORD, **overrides}
        return await post_from(self.counter.client, address or self.address, "/sessions", **body)

    async def enrol(self, ticket: str | None = None) -> Json:
        """Set up a second factor, and return the session that this starts."""
        ticket = ticket or (await self.log_in()).json()["ticket"]
        self.totp_secret = (await self.post("/second-factor/enrolments", ticket=ticket)).json()["secret"]
        response = await self.post(
            "/second-factor/confirmations", ticket=ticket, code=generate_totp_code(self.totp_secret)
        )
        assert response.status_code == 200, response.text
        self.recovery_codes = response.json()["recovery_codes"]
        return dict(response.json())

    def make_client(self, session: Json) -> Client:
        return Client(self.counter.client, session["token"])

    async def list_security_entries(self) -> list[tuple[str, str | None]]:
        """Return the kind and way of each entry about this official that came from their address."""
        rows = await self.counter.node.store.pool.fetch(
            "select kind, way from security_log where subject::text = $1 and source::text like $2 || '%' order by at",
            self.account,
            self.address,
        )
        return [(row["kind"], row["way"]) for row in rows]
