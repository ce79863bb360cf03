"""Set up what an example case needs: officials' accounts, a commission or council with members, an applicant, and the
simulated clock.

All of it is created through the public REST API, as any other client would do.
"""

import random
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import cycle
from time import monotonic
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.demo.login import log_in_demo_user
from reglament.demo.people import DEMO_OFFICIALS, find_separate_decider, make_valid_iin_or_bin
from reglament.demo.seed_data import (
    create_accounts,
    ensure_call_for_applications_is_empty,
    ensure_commission_or_council_exists,
    ensure_demo_budgets_exist,
    ensure_subsistence_minimum_is_set,
    list_provider_codes,
)
from reglament.demo.typed_answers import build_answers_of_step
from reglament.examples.form_answers import build_demo_application_form_answers, cap_requested_amount
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES, ExampleCase, parse_local_time
from shared.case.money.payment_details import pays_money_to_applicant
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.procedure.editions import PublishedEdition
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.procedure.format import Procedure

BENEFICIARY_NAMES = ("Әбдіқадыр Сейітов", "Мария Ивановна Ким", "Зейнеп Оразбаева")
RELATIVE_NAMES = ("Марат Серікқызы", "Айдос Маратұлы", "Аружан Маратқызы", "Нұрлан Маратұлы", "Дана Маратқызы")
MAX_CACHED_LOGIN_AGE_SECONDS = 600.0
"""How long a login is reused. Access tokens last a little longer."""


@dataclass
class DemoEnvironment:
    """The demo users and the commission or council for one procedure. `get_client` logs a user in on first use."""

    http: httpx.AsyncClient
    operator: Client
    published: PublishedEdition
    accounts: dict[str, str] = field(default_factory=dict)
    body: str = ""
    _numbers: dict[str, str] = field(default_factory=dict)
    _clients: dict[str, tuple[Client, float]] = field(default_factory=dict)

    @property
    def provider_code(self) -> str:
        return self.published.edition.procedure.provider.code

    @property
    def time_zone(self) -> str:
        return self.published.edition.act.zone

    async def prepare_demo_data(self, day: datetime) -> DemoEnvironment:
        """Move the clock to `day` and create the officials, the deciding body and the budgets.

        Existing data is reused.
        """
        edition = self.published.edition
        await self.move_demo_clock(day)
        self.accounts |= await create_accounts(self.operator, DEMO_OFFICIALS, list_provider_codes(edition))
        self._numbers |= {person.handle: person.number for person in DEMO_OFFICIALS}
        if decider := find_separate_decider(edition.procedure):
            self.accounts |= await create_accounts(self.operator, [decider], list_provider_codes(edition))
            self._numbers[decider.handle] = decider.number
        if edition.procedure.body:
            self.body = await ensure_commission_or_council_exists(self.operator, self.accounts, edition.procedure, day)
        await ensure_demo_budgets_exist(self.operator, edition, day)
        await ensure_subsistence_minimum_is_set(self.operator, edition, day)
        return self

    async def prepare_for_case(self, example_case: ExampleCase) -> DemoEnvironment:
        """Move the demo clock to an example case's first day, and create the demo data that the case needs.

        For a competition, also make sure that the open call for applications has no applications yet.
        """
        first = example_case.acts[0]
        day = parse_local_time(first.receipt or first.at, self.time_zone)
        await self.prepare_demo_data(day)
        if self.published.edition.procedure.scores:
            clerk = await self.get_client("clerk")
            await ensure_call_for_applications_is_empty(
                self.operator, clerk, self.published.edition.code, day, self.move_demo_clock
            )
        return self

    async def find_or_create_deciding_body(self, members: Sequence[str], day: datetime) -> str:
        """Return the id of the demo commission or council that has these members.

        The full-size commission already exists. A commission with fewer members is created on first use.
        """
        if len(members) == len(COMMISSION_MEMBER_USERNAMES):
            return self.body
        procedure = self.published.edition.procedure
        return await ensure_commission_or_council_exists(self.operator, self.accounts, procedure, day, members)

    async def get_client(self, handle: str) -> Client:
        caller, until = self._clients.get(handle, (None, 0.0))
        if caller is None or monotonic() > until:
            caller = await log_in_demo_user(self.operator, self.get_iin(handle))
            self._clients[handle] = caller, monotonic() + MAX_CACHED_LOGIN_AGE_SECONDS
        return caller

    def get_iin(self, handle: str) -> str:
        return self._numbers[handle]

    async def add_user(self, handle: str, number: str, account: str) -> None:
        """Register a user whose account was created elsewhere, such as the applicant."""
        self._numbers[handle], self.accounts[handle] = number, account

    async def move_demo_clock(self, to: datetime) -> None:
        await self.operator.put("/api/demonstration/v1/clock", {"now": to.isoformat()})


@dataclass(frozen=True)
class FictionalApplicant:
    """A fictional applicant with attachments, a household member and, for organisations, a list of beneficiaries."""

    number: str
    name: str
    documents: tuple[tuple[str, bytes], ...]
    project: dict[str, str]
    kind: str = "entrepreneur"
    relative: str = ""
    people: tuple[tuple[str, str], ...] = ()

    @classmethod
    def generate_applicant(cls, seed: str, published: PublishedEdition) -> FictionalApplicant:
        rng = random.Random(seed)  # noqa: S311 - generates demo data, not secrets
        number, relative = _generate_iin(rng), _generate_iin(rng)
        people = tuple((_generate_iin(rng), name) for name in BENEFICIARY_NAMES)
        codes = [d.code for d in published.edition.procedure.documents if d.required]
        documents = tuple((code, make_sample_scan_pdf(f"{seed} {code}")) for code in codes)
        kinds = published.edition.procedure.applicants
        kind = "entrepreneur" if "entrepreneur" in kinds else kinds[0]
        procedure = published.edition.procedure
        typed = build_answers_of_step(
            published.edition, None, procedure.demonstration.starts_on, {}, seed=int(number[-8:])
        )
        return cls(
            _generate_bin(rng) if kind == "legal-entity" else number,
            "Алия Серікқызы",
            documents,
            cap_requested_amount(
                build_demo_application_form_answers(procedure.form.project) | typed, published.edition
            ),
            kind,
            relative,
            people,
        )

    def list_household(self, procedure: Procedure) -> list[dict[str, str]]:
        """Return as many members as the answers describe, or one if the procedure only calculates their income."""
        count = (
            int(self.project.get(HOUSEHOLD_ROWS_CODE, 1)) - 1
            if procedure.form.household_rows
            else int(bool(procedure.means))
        )
        rng = random.Random(self.relative)  # noqa: S311 - generates demo data, not secrets
        numbers = [self.relative, *(_generate_iin(rng) for _ in range(1, count))][:count]
        return [{"number": number, "name": name} for number, name in zip(numbers, cycle(RELATIVE_NAMES))]

    def build_beneficiary_csv(self) -> bytes:
        """Return the list of beneficiaries as the CSV file that an organisation would send."""
        rows = [
            f"{index};{number};{name};Таукент, 5-үй;{make_fictional_iban(number)}"
            for index, (number, name) in enumerate(self.people, 1)
        ]
        return "\n".join(["№;ЖСН;Аты-жөні;Мекенжайы;IBAN", *rows]).encode()

    def build_payment_fields(self, procedure: Procedure) -> dict[str, Any]:
        """Return the request field that names the applicant's account, if the procedure pays money to the applicant."""
        return {"payment": {"iban": make_fictional_iban(self.number)}} if pays_money_to_applicant(procedure) else {}

    def to_payload(self) -> dict[str, Any]:
        contact = {"phone": "+77015550123", "email": "aliya@example.kz", "language": "kk"}
        return {"kind": self.kind, "number": self.number, "name": self.name, **contact}


def _generate_iin(rng: random.Random) -> str:
    birth_date = f"{rng.randint(60, 99):02d}{rng.randint(1, 12):02d}{rng.randint(1, 28):02d}"
    return make_valid_iin_or_bin(f"{birth_date}{rng.choice((3, 4))}{rng.randint(0, 9999):04d}")


def _generate_bin(rng: random.Random) -> str:
    registered = f"{rng.randint(0, 14):02d}{rng.randint(1, 12):02d}"
    return make_valid_iin_or_bin(f"{registered}40{rng.randint(0, 99_000):05d}")


def make_fictional_iban(number: str) -> str:
    """Return an IBAN with valid check digits that is unique to this IIN, at a bank that does not exist."""
    digits = f"0000{number}"
    return f"KZ{98 - int(digits + '203500') % 97:02d}{digits}"
