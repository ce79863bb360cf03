"""The stage of a demonstration: officials with accounts, a body with its members, an applicant, and the legal clock.

Everything goes through the public REST interface, as portals and officials' programs do it.
"""

import hashlib
import random
from dataclasses import dataclass, field
from datetime import datetime
from time import monotonic
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.demo.cast import body_of, engage, fund, invent_figures, where_they_act
from reglament.demo.people import OFFICIALS, PASSWORD, numbered
from reglament.demo.project import project_for
from shared.procedure.editions import Published

LISTED = ("Әбдіқадыр Сейітов", "Мария Ивановна Ким", "Зейнеп Оразбаева")
LOGGED_IN = 600.0
"""Seconds after which somebody logs in anew: tokens last a little longer."""


@dataclass
class Stage:
    """Who acts for one procedure. `as_` gives a caller by handle, logged in when first asked for."""

    http: httpx.AsyncClient
    operator: Client
    published: Published
    accounts: dict[str, str] = field(default_factory=dict)
    body: str = ""
    _numbers: dict[str, str] = field(default_factory=dict)
    _callers: dict[str, tuple[Client, float]] = field(default_factory=dict)

    @property
    def provider(self) -> str:
        return self.published.edition.procedure.provider.code

    @property
    def zone(self) -> str:
        return self.published.edition.act.zone

    async def set(self, day: datetime) -> "Stage":
        """Officials of the provider and the body that decides; what is there already is used."""
        edition = self.published.edition
        await self.move_clock(day)
        self.accounts |= await engage(self.operator, OFFICIALS, where_they_act(edition))
        self._numbers |= {person.handle: person.number for person in OFFICIALS}
        if edition.procedure.body:
            self.body = await body_of(self.operator, self.accounts, edition.procedure, day)
        await fund(self.operator, edition, day)
        await invent_figures(self.operator, edition, day)
        return self

    async def as_(self, handle: str) -> Client:
        caller, until = self._callers.get(handle, (None, 0.0))
        if caller is None or monotonic() > until:
            caller = await self.operator.log_in(self._numbers[handle], PASSWORD)
            self._callers[handle] = caller, monotonic() + LOGGED_IN
        return caller

    async def know(self, handle: str, number: str, account: str) -> None:
        """Somebody who came by themselves: the applicant, once the cabinet is open."""
        self._numbers[handle], self.accounts[handle] = number, account

    async def move_clock(self, to: datetime) -> None:
        await self.operator.put("/api/demonstration/v1/clock", {"now": to.isoformat()})


@dataclass(frozen=True)
class InventedApplicant:
    """An invented applicant with a package of their own, somebody who lives with them, and whom an organisation proposes."""

    number: str
    name: str
    documents: tuple[tuple[str, bytes], ...]
    project: dict[str, str]
    kind: str = "entrepreneur"
    relative: str = ""
    people: tuple[tuple[str, str], ...] = ()

    @classmethod
    def invent(cls, seed: str, published: Published) -> "InventedApplicant":
        chance = random.Random(seed)  # noqa: S311 - invents people, keeps no secrets
        number, relative = _number(chance), _number(chance)
        people = tuple((_number(chance), name) for name in LISTED)
        codes = [d.code for d in published.edition.procedure.documents if d.required]
        documents = tuple((code, scan(f"{seed} {code}")) for code in codes)
        kinds = published.edition.procedure.applicants
        kind = "entrepreneur" if "entrepreneur" in kinds else kinds[0]
        return cls(
            number,
            "Алия Серікқызы",
            documents,
            project_for(published.edition.procedure.form.project),
            kind,
            relative,
            people,
        )

    def list_of_people(self) -> bytes:
        """As an organisation would send it."""
        rows = [f"{place};{number};{name};Таукент, 5-үй" for place, (number, name) in enumerate(self.people, 1)]
        return "\n".join(["№;ЖСН;Аты-жөні;Мекенжайы", *rows]).encode()

    def given(self) -> dict[str, Any]:
        contact = {"phone": "+77015550123", "email": "aliya@example.kz", "language": "kk"}
        return {"kind": self.kind, "number": self.number, "name": self.name, **contact}


def _number(chance: random.Random) -> str:
    born = f"{chance.randint(60, 99):02d}{chance.randint(1, 12):02d}{chance.randint(1, 28):02d}"
    return numbered(f"{born}{chance.choice((3, 4))}{chance.randint(0, 9999):04d}")


def scan(text: str) -> bytes:
    """A small PDF whose bytes are its own."""
    mark = hashlib.sha256(text.encode()).hexdigest()
    return f"%PDF-1.4\n% {mark}\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n".encode()
