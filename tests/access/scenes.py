"""The real objects on which the access matrix runs: cases, a draft and an evaluation, with planted personal data."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import timedelta
from itertools import takewhile
from uuid import UUID, uuid4

import httpx

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.online_filing import fill_draft_application
from reglament.demo.step_requests import confirm_waiting_requests
from reglament.examples.format import ExampleCase, ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.agencies import AgencyRight
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import ActingPortal, issue_token, verify_token
from shared.procedure.editions import load_all_editions
from tests.access.callers import (
    ANONYMOUS,
    OFFICE_ROLES,
    OPERATOR_AND_CLERK,
    OTHER_OUTSIDE_AGENCY,
    OUTSIDE_AGENCY,
    SETTLEMENT_ROLES,
    STRANGER,
    UNRELATED_ROLES,
)
from tests.journeys.evaluations import open_evaluation
from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import hold_sittings_on_paper
from tests.support.agencies import add_agency

INTAKE, COMMISSION, NOTIFICATION = (f"/api/{name}/v1" for name in ("intake", "commission", "notification"))
HARDSHIP, LIST = "sozak-2015/hardship", "sozak-2015/memorial-days"
INFRASTRUCTURE = "karaganda-2019/infrastructure"
CASE_EXAMPLES = {
    HARDSHIP: "granted",
    LIST: "granted",
    "shymkent-2019/innovation-projects": "portal-granted",
    INFRASTRUCTURE: "granted",
}
"""Together these cases have a household, a list, an examination, a contract, an extract and payments."""
CHECK_REFUSED_AFTER_HEARING = (
    {"do": "register", "at": "2026-03-02 10:00"},
    {"do": "intend-refusal", "at": "2026-03-03 10:00", "ground": "not-local"},
    {"do": "waive-hearing", "at": "2026-03-04 10:00"},
    {"do": "check", "at": "2026-03-04 11:00", "outcome": "refused"},
)
COMPLAINT = {"do": "complain", "at": "2026-05-04 10:00"}
DISMISSAL = {"do": "decide-complaint", "at": "2026-05-13 11:00", "outcome": "dismissed"}
OTHER_PROVIDER = "atyrau-entrepreneurship"
DEMO_HANDLES = {"member": "member-1", "expert": "expert-1"}
IBAN = "KZ08601A871003914627"


@dataclass
class Scene:
    """One set of related objects.

    - `parameters`: the values of path and query parameters, by name.
    - `clients`: a client for each caller who exists in this scene.
    - `markers`: texts that occur only in this scene's personal data.
    """

    name: str
    parameters: dict[str, str]
    clients: dict[str, Client]
    markers: list[str] = field(default_factory=list)


RequestObserver = Callable[[Scene, httpx.Request], Awaitable[None]]


def make_client(installation: Installation, role: Role, *offices: str, account: str | None = None) -> Client:
    grants = [AccountRoleGrant(role=role, provider=office) for office in offices or (None,)]
    return installation.make_client(account, *grants, lifetime_seconds=3600)


def make_portal_client(installation: Installation, account: UUID) -> Client:
    """Return a client with the token that another agency's portal gets for this account."""
    token = issue_token(
        installation.home.private_key,
        account=account,
        grants=(AccountRoleGrant(role=Role.APPLICANT),),
        language="en",
        lifetime=timedelta(hours=1),
        portal=ActingPortal(name="portal", procedures=()),
    )
    return Client(installation.http, token)


def make_outsiders(installation: Installation) -> dict[str, Client]:
    """Return the callers who have no relation to any scene."""
    clerk_elsewhere = AccountRoleGrant(role=Role.CHANCELLERY, provider=OTHER_PROVIDER)
    other_body = uuid4()
    return {
        ANONYMOUS: Client(installation.http),
        STRANGER: installation.make_client(),
        "applicant@other": make_client(installation, Role.APPLICANT),
        **{role.value: make_client(installation, role) for role in (Role.OPERATOR, Role.AUDITOR, Role.EVALUATOR)},
        OPERATOR_AND_CLERK: installation.make_client(None, AccountRoleGrant(role=Role.OPERATOR), clerk_elsewhere),
        **{f"{name}@other-provider": make_client(installation, r, OTHER_PROVIDER) for name, r in OFFICE_ROLES.items()},
        **{
            f"{role}@other": installation.make_client(None, AccountRoleGrant(role=role, body=other_body))
            for role in (Role.EVALUATED_BODY, Role.REPORTER)
        },
    }


def _make_officials(installation: Installation, driver: ExampleCaseDriver) -> dict[str, Client]:
    """Return the officials of the case's provider, and those of the applicant's and of another settlement."""
    stage, clients = driver.stage, dict[str, Client]()
    for name, role in OFFICE_ROLES.items():
        account = stage.accounts[DEMO_HANDLES.get(name, name)]
        clients[name] = make_client(installation, role, stage.provider_code, account=account)
    for name in ("secretary", "chair"):
        clients[f"portal@{name}"] = make_portal_client(installation, UUID(stage.accounts[name]))
    for name in UNRELATED_ROLES:
        clients[f"{name}@unrelated"] = make_client(installation, OFFICE_ROLES[name], stage.provider_code)
    act = stage.published.edition.act
    for place, unit in zip(("settlement", "other-settlement"), act.units, strict=False):
        offices = {act.get_role_scope_for_office(office, unit) for office in act.offices}
        local_offices = [office for office in offices if unit in office]
        for name in SETTLEMENT_ROLES:
            clients[f"{name}@{place}"] = make_client(installation, OFFICE_ROLES[name], *local_offices)
    return clients


async def _add_outside_agency(installation: Installation, procedure: str) -> Client:
    """Add an agency and return its client. The token is issued again, because a scene can outlast five minutes."""
    rights = [right for right in AgencyRight if right != AgencyRight.PORTAL]
    agency, key = (
        await add_agency(installation.operator, *rights, procedures=[procedure], questions=["tax-arrears"]),
        installation.home.private_key,
    )
    caller = verify_token(key.public_key(), (await agency.log_in()).token)
    token = issue_token(
        key,
        account=caller.account,
        grants=caller.grants,
        language="en",
        lifetime=timedelta(hours=1),
        agency=caller.agency,
    )
    return Client(installation.http, token)


def list_disputed_cases(*, with_hardship: bool) -> list[tuple[str, ExampleCase]]:
    """Return cases of the example act. The competitions have both kinds of hearing, a ranking and a decided complaint."""
    hardship, competition = "example-2026/hardship", "example-2026/competition"
    complaint, ranked = load_example_case(hardship, "complaint")[1], load_example_case(competition, "refused")[1]
    dismissed = (*takewhile(lambda act: act.do != "decide-complaint", complaint.acts), ScriptedCaseAction(**DISMISSAL))
    checked = tuple(ScriptedCaseAction(**act) for act in (*CHECK_REFUSED_AFTER_HEARING, COMPLAINT, DISMISSAL))
    return [
        *([(hardship, complaint.model_copy(update={"acts": dismissed}))] if with_hardship else []),
        (competition, ranked),
        (competition, ranked.model_copy(update={"acts": checked})),
    ]


async def _prepare_driver(
    installation: Installation, procedure: str, example: ExampleCase | None = None
) -> tuple[ExampleCaseDriver, list[str]]:
    """Return a driver whose applicant has a name and a title that occur nowhere else, and those markers."""
    published, example = (
        load_all_editions()[procedure],
        example or load_example_case(procedure, CASE_EXAMPLES[procedure])[1],
    )
    day = parse_local_time(example.acts[0].receipt or example.acts[0].at, published.edition.act.zone)
    stage = await installation.get_stage(procedure, day)
    driver = ExampleCaseDriver(
        await stage.prepare_for_case(example) if published.edition.procedure.scores else stage, example
    )
    name, title, listed = (
        "M" + uuid4().hex[:12].translate(str.maketrans("0123456789", "ghijklmnop")) for _ in range(3)
    )
    applicant = driver.applicant
    people = tuple((number, f"{listed} {person}") for number, person in applicant.people)
    project = {**applicant.project, "title": title}
    driver.applicant = replace(applicant, name=f"Алия {name}", project=project, people=people)
    return driver, [name, title, listed, applicant.number, applicant.relative, *(number for number, _ in people)]


async def play_case(
    installation: Installation,
    procedure: str,
    observe: RequestObserver | None = None,
    example: ExampleCase | None = None,
    *,
    has_paper_sitting: bool = False,
) -> Scene:
    """Play an example case to its end. `observe` sees each request of the case just before it is sent."""
    driver, markers = await _prepare_driver(installation, procedure, example)
    if has_paper_sitting:
        hold_sittings_on_paper(driver)
    clients = make_outsiders(installation) | _make_officials(installation, driver)
    clients[OUTSIDE_AGENCY] = await _add_outside_agency(installation, procedure)
    other_procedure = (
        "atyrau-2019/grants" if procedure == LIST else LIST
    )  # never one with a line on the sample pay list
    clients[OTHER_OUTSIDE_AGENCY] = await _add_outside_agency(installation, other_procedure)
    scene = Scene(procedure, {}, clients, markers)
    hooks = {"request": [lambda request: observe(scene, request)] if observe else []}
    async with httpx.AsyncClient(base_url=installation.url, timeout=60, event_hooks=hooks) as http:
        operator = Client(http, installation.operator.token)
        driver.stage = replace(driver.stage, http=http, operator=operator, _clients={})
        for act in driver.example_case.acts:
            await driver.perform_action(act)
            clients["applicant"] = Client(installation.http, (await driver.get_applicant_client()).token)
            applicant = verify_token(installation.home.private_key.public_key(), clients["applicant"].token)
            clients["portal"] = make_portal_client(installation, applicant.account)
    await installation.wait_until_consistent(driver.application)
    scene.parameters = await _collect_parameters(driver, clients["auditor"])
    if procedure == HARDSHIP:
        scene.parameters |= await _pay_by_pay_list(installation, scene)
    if procedure == INFRASTRUCTURE:
        package = {"procedure": procedure, "number": driver.applicant.number, "name": driver.applicant.name}
        recorded = await clients["clerk"].command(f"{INTAKE}/incomplete-packages", {**package, "missing": ["identity"]})
        scene.parameters["package"] = recorded["id"]
    return scene


async def _collect_parameters(driver: ExampleCaseDriver, auditor: Client) -> dict[str, str]:
    stage, application = driver.stage, driver.application
    state = await auditor.get(f"{NOTIFICATION}/applications/{application}")
    notices = await auditor.get(f"{NOTIFICATION}/applications/{application}/papers")
    details = await auditor.get(f"{INTAKE}/applications/{application}")
    act, _, procedure = stage.published.edition.code.partition("/")
    parameters = {
        "application": application,
        "subject": application,
        "provider": stage.provider_code,
        "act": act,
        "procedure": procedure,
        "body": stage.body,
        "sitting": driver.sitting,
        "executor": stage.accounts["executor"],
        "member": stage.accounts["member-1"],
        "account": details["applicant"]["account"],
        "office": stage.provider_code,
        "digest": next((document["digest"] for document in state["documents"]), None),
        "step": next((report["step"] for report in state["reports"]), None),
        "notice": next((notice["href"].split("/")[-2] for notice in notices), None),
        "paper": next(iter(state["result"]["papers"]), None),
        "complaint": driver.complaints.latest and driver.complaints.latest["id"],
        "call": driver.competition.ranking and (await auditor.get(f"{driver.sittings.path}/ranking"))["call"],
    }
    return {name: value for name, value in parameters.items() if value}


async def _pay_by_pay_list(installation: Installation, scene: Scene) -> dict[str, str]:
    """Pay the granted benefit into `IBAN`, and return the parameters of the entitlement and the pay list."""
    executor, application = scene.clients["executor"], scene.parameters["application"]
    payments = f"{COMMISSION}/payments/{scene.parameters['provider']}"
    confirmation = await _confirm_bank_account(installation, scene)
    await executor.command(f"{payments}/pay-lists", {})
    [done] = await confirm_waiting_requests(scene.clients["head"], scene.parameters["provider"], None)
    pay_lists = (await executor.get(payments, after=done["after"]))["pay_lists"]
    await installation.wait_until_consistent(application)
    number = str(pay_lists[0]["number"])
    return {"entitlement": application, "confirmation": confirmation, "number": number, "year": "2015"}


async def _confirm_bank_account(installation: Installation, scene: Scene) -> str:
    """Enter `IBAN`, and return the id of the request that the head confirmed."""
    executor, provider = scene.clients["executor"], scene.parameters["provider"]
    payments = f"{COMMISSION}/payments/{provider}"
    account = f"{COMMISSION}/entitlements/{scene.parameters['application']}/account"
    await executor.command(account, {"iban": IBAN}, method="PUT")
    confirmation = (await executor.get(f"{payments}/confirmations"))["waiting"][-1]["id"]
    approved = await scene.clients["head"].command(f"{COMMISSION}/confirmations/{confirmation}/approval", {})
    await executor.get(payments, after=approved["after"])
    return str(confirmation)


async def fill_draft(installation: Installation, case: Scene) -> Scene:
    """Return a scene with a draft of the applicant of this case, who must have logged in by certificate."""
    driver, markers = await _prepare_driver(installation, case.name)
    applicant = case.clients["applicant"]
    draft = await fill_draft_application(applicant, driver.applicant, driver.stage.published.edition)
    documents = (await applicant.get(f"{INTAKE}/drafts/{draft}"))["documents"]
    digest = next(document["digest"] for document in documents if document.get("digest"))
    return Scene("draft", {"draft": draft, "digest": digest}, case.clients, markers)


async def approve_evaluation(installation: Installation) -> Scene:
    driver = await open_evaluation(installation)
    await driver.import_table()
    await driver.compute_and_send()
    files = {"file": ("act.pdf", make_sample_scan_pdf("act"))}
    digest = (await driver.body_client.command(driver.path("documents"), files=files))["id"]
    objection = {"ground": "fact-wrong", "words": "The act was withdrawn.", "scans": [digest]}
    await driver.body_client.command(driver.path("objections"), objection)
    await driver.authority.command(driver.path("objections/1/answer"), {"upheld": False, "words": "It stands."})
    approved = await driver.agree_and_approve()
    organisation = (await driver.authority.get(driver.path("organisations"), after=approved["after"]))["items"][0][
        "bin"
    ]
    reporter = AccountRoleGrant.model_validate({"role": Role.REPORTER, "provider": organisation, "body": driver.body})
    insiders = {"evaluated-body": driver.body_client, "reporter": installation.make_client(None, reporter)}
    parameters = {
        "evaluation": driver.evaluation,
        "subject": driver.evaluation,
        "bin": organisation,
        "digest": digest,
        "body": driver.body,
        "part": "state-enterprises",
    }
    return Scene("evaluation", parameters, make_outsiders(installation) | insiders)
