"""The costly invariants: every page and document opens, and `reglament verify` is clean."""

import asyncio

from reglament.client.client import Client
from reglament.client.verify import Verification
from shared.case.annulment import is_annulled
from shared.contracts.topics import CASE_SERVICES
from tests.simulation.acts import PROVIDER
from tests.simulation.violations import require
from tests.simulation.world import KnownCase, World


async def inspect_installation(world: World) -> None:
    for path in ("/work", "/cases", *(f"/payments/{PROVIDER}{page}" for page in ("", "/review", "/statement"))):
        await _open_page(world, world.office.tokens["official"], path)
    for path in ("/new-year", f"/expiring/{PROVIDER}"):
        await _open_page(world, world.office.tokens["official"], path)
    for case in world.cases.values():
        await _open_pages_of_case(world, case)
        await _open_documents(world, case)
    await verify_installation(world)


async def verify_installation(world: World) -> None:
    operator = Client(world.office.system.http, world.office.tokens["operator"])
    differences = (await Verification(operator, lambda _: None, patience=0).run())["differences"]
    require(not differences, "verify", str(differences[:1]))


async def _open_page(world: World, token: str, path: str) -> None:
    earlier_tasks = asyncio.all_tasks()
    response = await world.office.system.http.get(path, headers={"Cookie": f"session={token}"})
    if response.is_error and (reads := asyncio.all_tasks() - earlier_tasks):
        await asyncio.wait(reads, timeout=2)  # A failed page leaves reads running, which would reach the next history.
    world.office.system.http.cookies.clear()
    errors = "; ".join(world.office.system.logged_errors)
    require(response.status_code == 200, "page", f"{path} answered {response.status_code} {errors}")


async def _open_pages_of_case(world: World, case: KnownCase) -> None:
    official = world.office.tokens["official"]
    if not is_annulled(await world.load(case)):  # An annulled case leaves the account of the wrongly named person.
        await _open_page(world, world.get_token("applicant", f"intake {case.name}"), f"/cases/{case.id}")
    await _open_page(world, official, f"/cases/{case.id}")
    if case.sitting:
        await _open_page(world, official, f"/sittings/{case.sitting}")
    for entitlement in case.shares or ([case.id] if case.is_granted and case.kind != "list" else []):
        await _open_page(world, official, f"/entitlements/{entitlement}")


async def _open_documents(world: World, case: KnownCase) -> None:
    office = world.office
    for service in CASE_SERVICES:
        for document in await office.find("official", f"/api/{service}/v1/applications/{case.id}/papers") or ():
            response = await office.send(office.tokens["official"], "GET", document["href"])
            require(response.is_success, "document", f"{document['href']} answered {response.text[:200]}")
