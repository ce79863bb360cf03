"""Part of the `day` benchmark: a region's offices, each with its own copy of Sozak's act, its officials and its commission."""

from dataclasses import dataclass
from datetime import UTC, date, datetime
from pathlib import Path
from string import ascii_uppercase

import yaml

from reglament.client.client import Client
from reglament.demo.people import DEMO_PASSWORD
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH
from shared.calendar.today import date_in_default_zone
from shared.identity.roles import Role
from tests.benchmarks.sample_case import next_unused_iin

MCI_TENGE = 5000
TENGE_BY_FIGURE = {"mci": MCI_TENGE, "regional-minimum": 60_000}
ROLES_BY_POST = {
    "head": [Role.HEAD],
    "clerk": [Role.CHANCELLERY],
    "executor": [Role.EXECUTOR],
    "visitor": [Role.EXECUTOR],
    "secretary": [Role.SECRETARY],
    "chair": [Role.MEMBER, Role.CHAIR],
    "member": [Role.MEMBER],
}
SEATED_POSTS = ("chair", "member", "secretary")
POSTS_OF_AN_OFFICE = ("head", "visitor", "secretary", "chair", *["member"] * 2, *["clerk"] * 3, *["executor"] * 11)
"""A visitor is a member of the site commission, who visits the applicants' homes."""


@dataclass(frozen=True)
class Official:
    account: str
    number: str
    post: str
    provider: str

    @property
    def roles(self) -> list[Role]:
        return ROLES_BY_POST[self.post]


@dataclass(frozen=True)
class Office:
    """`code` is that of its act, its provider and its one village."""

    code: str
    officials: list[Official]
    body: str

    @property
    def procedure(self) -> str:
        return f"{self.code}/hardship"

    def list_officials(self, *posts: str) -> list[Official]:
        return [official for official in self.officials if official.post in posts]


def get_today() -> date:
    return date_in_default_zone(datetime.now(UTC))


def list_office_codes(count: int) -> list[str]:
    return [f"district-{letter.lower()}" for letter in ascii_uppercase[:count]]


def write_acts(release: Path, folder: Path, count: int) -> None:
    """Write a copy of the release's act for each office. A real installation needs them to be in force today."""
    source = release / "shared" / "regulations" / "sozak-2015"
    for code in list_office_codes(count):
        act, procedure = (yaml.safe_load((source / f"{name}.yaml").read_text()) for name in ("act", "hardship"))
        act |= {"code": code, "in_force": {"since": "2021-01-01", "assumed": True}, "sections": []}
        act["units"] = {code: act["units"]["taukent"]}
        del act["repealed_by"], act["offices"]["akimat"]
        procedure["provider"] |= {"code": code, "number_prefix": f"DS{code[-1].upper()}"}
        procedure["means"]["at_most"]["of"] = "regional-minimum"
        (folder / code).mkdir(parents=True)
        for name, content in {"act": act, "hardship": procedure}.items():
            (folder / code / f"{name}.yaml").write_text(yaml.safe_dump(content, allow_unicode=True))


async def set_up_office(operator: Client, code: str) -> Office:
    for figure, tenge in TENGE_BY_FIGURE.items():
        entry = {"figure": figure, "tenge": str(tenge), "since": f"{get_today().year}-01-01", "source": "Invented"}
        await operator.command(f"{INTAKE_PATH}/acts/{code}/figures", entry)
    officials = [await _create_official(operator, code, post) for post in POSTS_OF_AN_OFFICE]
    bodies = f"{COMMISSION_PATH}/bodies"
    office = Office(
        code, officials, (await operator.command(bodies, {"kind": "special-commission", "provider": code}))["id"]
    )
    for official in office.list_officials(*SEATED_POSTS):
        seat = {"account": official.account, "seat": official.post, "since": "2021-01-01", "name": "Маман"}
        await operator.command(f"{bodies}/{office.body}/appointments", seat)
    return office


async def _create_official(operator: Client, code: str, post: str) -> Official:
    """Only the clerks get a password, because hashing one is slow."""
    number, provider = next_unused_iin(), f"site-commission/{code}" if post == "visitor" else code
    details = {
        "number": number,
        "name": f"Маман {post.capitalize()}",
        "grants": [{"role": role, "provider": provider} for role in ROLES_BY_POST[post]],
        **({"password": DEMO_PASSWORD} if post == "clerk" else {}),
    }
    return Official((await operator.command(f"{INTAKE_PATH}/accounts", details))["id"], number, post, provider)
