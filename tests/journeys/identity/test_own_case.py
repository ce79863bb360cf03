"""A party to a case takes no official step in it, and a colleague takes the step instead."""

import re
from collections.abc import Iterator
from typing import Any
from uuid import uuid4

import pytest
from fastapi.routing import iter_route_contexts

from reglament.client.client import Client
from reglament.demo.step_requests import confirm_waiting_requests
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AGENCY_ROLES, Role
from shared.web.access import RoleGuard
from shared.web.available_commands.example import build_example_from_schema, encode_request_body
from shared.web.available_commands.form import get_request_body_media_type, get_request_body_schema
from shared.web.available_commands.offer import CandidateCommand
from shared.web.command_router import get_declared_function
from shared.web.fastapi_internals import iter_dependencies
from tests.journeys.case_pages import find_difference_from_plain_page
from tests.journeys.filing import (
    COMMISSION,
    INTAKE,
    NOTIFICATION,
    REGISTERED_AT,
    ApplicationDriver,
    build_registration_request,
    build_scan_upload,
    create_registered_application,
)
from tests.journeys.installation import Installation
from tests.journeys.officials import (
    HARDSHIP,
    MEMORIAL_DAYS,
    Person,
    hire_for_case,
    hire_official,
    play_between,
    prepare_example_case,
)
from tests.journeys.social_assistance import grant_benefit
from tests.support.service_apps import APPS

OWN_CASE: dict[str, Any] = {"code": "own-case", "status": 403}
CASE_ROLES = ("chancellery", "executor", "head", "secretary", "institute-head", "institute-expert")
PAYMENTS = f"{COMMISSION}/payments/sozak-social"
NOT_ADDRESSED_TO_A_CASE = {
    r"scoring/.*|\w+/v1/(parked|records|views)/.*": "they are not about cases",
    r"intake/v1/(sessions|accounts|installation|persons|executors|providers|offices|acts|procedures|papers)\b.*": "nor are these",
    r"intake/v1/calendars/.*": "a calendar belongs to no case",
    r"commission/v1/(bodies|budgets|procedures)\b.*": "nor are these",
    r"intake/v1/(drafts.*|documents|(applica\w+|register.*)/searches)": "no case exists yet, or nothing changes",
    r"intake/v1/procedures/.*/estimates": "an estimate belongs to no case, and changes nothing",
    r"intake/v1/incomplete-packages(/searches)?": "a package that is turned away starts no case",
    r"intake/v1/applications": "TestAtTheCounter",
    r"commission/v1/calls/.*/orders-to-pay": "test_order_is_paid_by_the_accountant_or_the_treasury",
    r"commission/v1/sittings.*": "TestAtASitting",
    r"commission/v1/(payments|confirmations)/.*": "they are sent one by one, by a relative and by a listed person",
}
"""The commands that the enumeration below does not send, each with the reason or the test that covers it."""
COMMANDS_THAT_STEP_ASIDE = {"/api/expertise/v1/expertises/{application}/conflicts"}
SCAN_FORM = {"properties": {"file": {"format": "file"}}}
VALID_FIELDS = {
    "way": "in-person",
    "digest": "0" * 64,
    "ground": "death",
    "step": "household",
    "report": "household",
    "party": "provider",
    "term": {"days": 30},
    "outcome": "positive",
    "channel": "paper",
    "of": "opinion",
    "documents": [{"code": "identity", "sheets": 1}],
    "table": "ЖСН;Аты-жөні\n900101300017;Самат Оспанов",
}
"""Values for the required fields that have a pattern, which a generated example does not match."""


def is_for_case_officials(route: Any) -> bool:
    """Return whether the route admits a role that works on cases. A public route does not act in any role."""
    guards = [call for call in iter_dependencies(route) if isinstance(call, RoleGuard)]
    return any(role not in (Role.OPERATOR, Role.AUDITOR, *AGENCY_ROLES) for guard in guards for role in guard.roles)


def iter_case_commands() -> Iterator[Any]:
    """Yield the route of every command that is not excused above. A new command is therefore included by default."""
    for _, app in APPS:
        for route in iter_route_contexts(app.routes):
            path = str(route.path).removeprefix("/api/")
            is_excused = any(re.fullmatch(pattern, path) for pattern in NOT_ADDRESSED_TO_A_CASE)
            if set(route.methods or ()) - {"GET", "HEAD"} and not is_excused and is_for_case_officials(route):
                yield route


async def send_example_command(installation: Installation, sender: Client, route: Any, application: str) -> str:
    """Send a well-formed command about the case, and return the code of the refusal."""
    form = get_request_body_schema(get_declared_function(route.endpoint))
    example = build_example_from_schema({**form, "type": "object"})
    values = {name: VALID_FIELDS.get(name, value) for name, value in example.items()}
    if route.path.endswith("/correction-requests"):
        values["documents"] = ["identity"]
    if route.path.endswith("{complaint}/decisions"):
        values |= {"outcome": "dismissed", "scans": ["0" * 64]}
    content, media_type = encode_request_body(
        values, form, get_request_body_media_type(CandidateCommand("", get_declared_function(route.endpoint), {}))
    )
    if route.path.endswith("}/documents"):
        content, media_type = encode_request_body(
            {"file": make_sample_scan_pdf("").decode()}, SCAN_FORM, "multipart/form-data"
        )
    path = re.sub("{application}|{entitlement}", application, route.path.replace("{ordinal}", "1"))
    path = re.sub(r"{\w+}", str(uuid4()), path)
    answer = await installation.send(
        sender, path, method=next(iter(route.methods)), content=content, headers={"Content-Type": media_type}
    )
    return str(answer.json().get("errors") or answer.json().get("code"))


async def list_queued_cases(installation: Installation, sender: str | Client, application: str) -> set[str]:
    await installation.wait_until_consistent(application)
    client = await installation.stage.get_client(sender) if isinstance(sender, str) else sender
    return {task["application"] async for page in client.pages(f"{NOTIFICATION}/work") for task in page["items"]}


async def hire_in_karaganda(installation: Installation, *roles: str, number: str = "") -> Person:
    return await hire_official(installation, roles, [installation.stage.provider_code], number)


async def name_representative(filing: ApplicationDriver, number: str | None) -> None:
    """Name a representative who acts only at the counter, or remove the current one."""
    representative = number and {"number": number, "name": "Самат Оспанов", "power_of_attorney": "power-of-attorney"}
    documents = [{"code": "power-of-attorney", "sheets": 1}] if number else []
    await filing.installation.send_ok(
        "clerk", f"{filing.path}/representative", {"representative": representative, "documents": documents}
    )
    await filing.installation.wait_until_consistent(filing.id)


@pytest.mark.usefixtures("paper_sittings")
async def test_household_member_is_refused_every_command_and_colleagues_pay(installation: Installation) -> None:
    case = await prepare_example_case(installation, HARDSHIP)
    await play_between(case, "register", "inquire")
    relative = await hire_for_case(installation, case, case.applicant.relative, *CASE_ROLES)
    assert case.application in await list_queued_cases(installation, "executor", case.application)
    assert case.application not in await list_queued_cases(installation, relative.client, case.application)
    [offered] = await relative.client.get(f"/api/expertise/v1/applications/{case.application}/commands")
    assert offered["blocked"]["barred"]
    assert await find_difference_from_plain_page(installation, relative.client, case.application) == ""
    await play_between(case, "inquire")
    await installation.wait_until_consistent(case.application)

    codes = {
        route.path: await send_example_command(installation, relative.client, route, case.application)
        for route in iter_case_commands()
        if route.path not in COMMANDS_THAT_STEP_ASIDE
    }
    assert set(codes.values()) == {"own-case"}, ", ".join(p for p, code in codes.items() if code != "own-case")
    death = {"number": case.applicant.number, "ground": "death", "since": "2015-12-05"}
    await installation.send_refused(relative.client, f"{PAYMENTS}/circumstances", death, code="own-benefit", status=422)
    path = f"{COMMISSION}/entitlements/{case.application}/account"
    await installation.send_ok("executor", path, {"iban": "KZ86125KZT5004100100"}, method="PUT")
    waiting = (await installation.get("head", f"{PAYMENTS}/confirmations"))["waiting"]
    [path] = [f"{COMMISSION}/confirmations/{w['id']}" for w in waiting if w["application"] == case.application]
    await installation.send_refused(relative.client, f"{path}/approval", {}, **OWN_CASE)
    await installation.send_refused(relative.client, f"{path}/rejection", {"reason": "-"}, **OWN_CASE)
    await installation.send_ok("head", f"{path}/rejection", {"reason": "-"})

    other = await grant_benefit(installation, "sanatorium")
    account = {"iban": "KZ86125KZT5004100100"}
    head = await case.stage.get_client("head")
    for each in (case, other):
        await installation.wait_until_consistent(each.application)
        path = f"{COMMISSION}/entitlements/{each.application}/account"
        await installation.send_ok("executor", path, account, method="PUT")
        await confirm_waiting_requests(head, "sozak-social", each.application)
    await installation.send_ok(relative.client, f"{PAYMENTS}/pay-lists", {})
    [done] = await confirm_waiting_requests(head, "sozak-social", None)
    await installation.wait_until_consistent(other.application)
    assert (await other.fetch_case_state(done["after"]))["given"]["payments"]
    await installation.send_refused(relative.client, f"{PAYMENTS}/pay-lists", {"most": 1}, **OWN_CASE)
    await installation.send_ok("executor", f"{PAYMENTS}/pay-lists", {})
    [done] = await confirm_waiting_requests(head, "sozak-social", None)
    assert (await case.fetch_case_state(done["after"]))["given"]["payments"]


class TestAtTheCounter:
    async def test_clerk_cannot_register_own_application_but_acts_in_it_as_the_applicant(
        self, installation: Installation
    ) -> None:
        clerk = await hire_in_karaganda(installation, "chancellery", "executor")
        await installation.set_clock(REGISTERED_AT)
        request = build_registration_request(clerk.number)
        await installation.send_refused(clerk.client, f"{INTAKE}/applications", request, **OWN_CASE)
        filing = await ApplicationDriver(installation, clerk.number).register()
        both = (await hire_in_karaganda(installation, "applicant", number=clerk.number)).client
        await installation.send_refused(both, f"{filing.path}/admission", {}, **OWN_CASE)
        await installation.send_ok(both, f"{filing.path}/documents", files=build_scan_upload())
        stale = {"If-Match": '"99"'}
        await installation.send_refused(both, f"{filing.path}/withdrawal", {}, headers=stale, code="stale", status=412)
        await installation.send_ok(both, f"{filing.path}/withdrawal", {})

    async def test_former_representative_without_an_account_stays_barred(self, installation: Installation) -> None:
        filing, number = await create_registered_application(installation), installation.new_iin()
        await name_representative(filing, number)
        await name_representative(filing, None)
        former = await hire_in_karaganda(installation, "executor", number=number)
        await installation.send_refused(former.client, f"{filing.path}/admission", {}, **OWN_CASE)
        await filing.admit()

    async def test_party_cannot_be_assigned(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        applicant = await hire_in_karaganda(installation, "executor", number=filing.number)
        path, request = f"{filing.path}/executor", {"executor": applicant.account}
        await installation.send_refused("head", path, request, code="assignee-is-party", status=422)
        await installation.send_ok("head", path, {"executor": installation.get_account_id("executor")})


async def test_person_on_a_list_neither_uploads_checks_decides_nor_pays_it(installation: Installation) -> None:
    case = await prepare_example_case(installation, MEMORIAL_DAYS)
    number = case.applicant.people[1][0]
    await play_between(case, "register", "check")
    listed = await hire_for_case(installation, case, number, "executor", "head")
    path = f"{INTAKE}/applications/{case.application}"
    table = {"table": ("list.csv", case.applicant.build_beneficiary_csv(), "text/csv")}
    await installation.send_refused(
        listed.client, f"{path}/people", files=table, code="list-names-uploader", status=403
    )
    await installation.send_refused(listed.client, f"{path}/admission", {}, **OWN_CASE)
    assert case.application in await list_queued_cases(installation, "executor", case.application)
    assert case.application not in await list_queued_cases(installation, listed.client, case.application)
    await play_between(case, "check", "determine")
    grant = f"{COMMISSION}/determinations/{case.application}/grant"
    await installation.send_refused(listed.client, grant, {}, **OWN_CASE)
    await play_between(case, "determine", "pay")
    await installation.send_refused(listed.client, f"{COMMISSION}/lists/{case.application}/payment", {}, **OWN_CASE)
    registry = {"table": ("registry.csv", f"ЖСН;Күні\n{number};01.04.2016".encode(), "text/csv")}
    await installation.send_refused(
        listed.client,
        f"{PAYMENTS}/circumstances/tables",
        data={"ground": "moved-away"},
        files=registry,
        code="own-benefit",
        status=422,
    )
    await play_between(case, "pay")
