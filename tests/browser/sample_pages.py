"""A list of every kind of portal page, and the sample data that fills them while a commission is sitting."""

import re
from dataclasses import dataclass, replace
from uuid import uuid4

from playwright.async_api import Page

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import FictionalApplicant, make_fictional_iban
from reglament.demo.online_filing import fill_draft_application
from reglament.demo.people import DEMO_PASSWORD, EXPERT_USERNAMES, make_valid_iin_or_bin
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from services.intake.main import publish_editions
from tests.browser.sample_competition import create_sample_competition
from tests.browser.sample_evaluations import CLINIC_BIN, EVALUATION_USERS, create_sample_evaluations
from tests.documents.pdf_text import extract_pdf_text as words_on
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import INNOVATION_ACTS, INNOVATION_PROCEDURE, prepare_case
from tests.journeys.targeted_assistance import enter_poverty_line, grant_assistance
from tests.support.agencies import add_agency
from tests.support.confirming import send_confirmed
from tests.support.hearing import prepare_heard_case
from tests.support.law_today import build_grant, prepare_stage
from tests.support.typed_acts import build_earlier_assistance
from tests.support.whole_system import PROCEDURE

TYPED_AT_COUNTER = {
    "applicant.name": "Күләш Сейітова",
    "applicant.phone": "+77015550123",
    "project.title": "Наубайхана",
    "project.kind_of_activity": "Нан пісіру",
    "project.amount": "3000000",
    **{f"documents.{code}.sheets": "1" for code in ("application-form", "business-plan", "no-tax-arrears")},
}
TICKED_AT_COUNTER = {"applicant.kind": "entrepreneur", "applicant.language": "kk", "consent": "yes"}
REFUSAL_REASONS = "Сметада есеп жоқ: 3-бет."
LIST_PROCEDURE = "sozak-2015/memorial-days"
MARKUP_INPUT = '<b id=hurt>Нан</b> <img src="x" onerror="document.title = 1"> "&amp;" {{ 7 * 7 }}'
OPERATOR_IIN = make_valid_iin_or_bin("70010130099")
AUDITOR_IIN = make_valid_iin_or_bin("70010130199")


@dataclass(frozen=True)
class SamplePage:
    """A portal page and the user who visits it. An empty `visitor` is a user who is not logged in."""

    name: str
    visitor: str
    address: str
    status: int = 200


SAMPLE_PAGES = (
    SamplePage("services", "", "/services"),
    SamplePage("services-archive", "", "/services/archive"),
    SamplePage("service-with-benefits", "", "/services/sozak-2015/hardship"),
    SamplePage("estimate", "", "/services/{estimated}/targeted-assistance/estimate"),
    SamplePage("service", "", f"/services/{PROCEDURE}"),
    SamplePage("service-diagrams", "", f"/services/{PROCEDURE}/diagrams"),
    SamplePage("help", "", "/help"),
    SamplePage("help-guide", "", "/help/kk/clerk"),
    SamplePage("log-in", "", "/login"),
    SamplePage("open-cabinet", "", "/cabinet"),
    SamplePage("choose-password", "", "/password"),
    SamplePage("check-paper", "", "/papers"),
    SamplePage("paper", "", "/papers/{code}"),
    SamplePage("work", "executor", "/"),
    SamplePage("hand-overs", "clerk", "/hand-overs"),
    SamplePage("work-of-head", "head", "/work"),
    SamplePage("overview", "head", "/overview?from=2015-01-01&to=2019-12-31"),
    SamplePage("overview-delays", "head", "/overview?part=delays"),
    SamplePage("overview-reports", "head", "/overview?part=reports&from=2015-01-01&to=2019-12-31"),
    SamplePage("home-visits", "executor", "/visits"),
    SamplePage("statistics", "", "/statistics"),
    SamplePage("register", "executor", "/cases"),
    SamplePage("register-of-complaints", "executor", "/cases/complaints"),
    SamplePage("ended-search", "executor", "/cases?search=earlier", 410),
    SamplePage("register-printout", "executor", "/cases/print"),
    SamplePage("case", "executor", "/cases/{late}"),
    *(
        SamplePage(f"case-{part}", "executor", f"/cases/{{late}}?part={part}")
        for part in ("messages", "papers", "history", "commands")
    ),
    SamplePage("case-diagram", "executor", "/cases/{late}/diagram"),
    SamplePage("examinations", "institute-head", "/examinations"),
    SamplePage("examined-case", "expert-1", "/cases/{examined}"),
    SamplePage("opinion", "expert-2", "/cases/{examined}/opine"),
    SamplePage("conclusion", "expert-1", "/cases/{examined}/conclude"),
    SamplePage("selection", "executor", "/selection?case={late}"),
    SamplePage("selection-mixed", "executor", "/selection?case={late}&case={voted}"),
    SamplePage("selection-action", "head", "/selection/name-executor?case={late}&case={voted}"),
    SamplePage("budgets", "head", "/budgets"),
    SamplePage("budget", "executor", "/budgets/sozak-social"),
    SamplePage("budget-form", "head", "/budgets/sozak-social/set-budget"),
    SamplePage("scoring", "member-1", "/sittings/{competition}/points"),
    SamplePage("paper-points", "secretary", "/sittings/{competition}/points/{scorer}"),
    SamplePage("ranking", "secretary", "/sittings/{competition}/ranking"),
    SamplePage("ranking-closing", "secretary", "/sittings/{competition}/ranking/closing"),
    SamplePage("grants", "head", "/grants"),
    SamplePage("call", "head", "/calls/example-pages/competition/spring"),
    SamplePage("command", "executor", "/cases/{late}/refuse"),
    SamplePage("case-of-clerk", "clerk", "/cases/{voted}"),
    SamplePage("registration-correction", "clerk", "/cases/{late}/correct-registration"),
    SamplePage("registration", "clerk", f"/services/{PROCEDURE}/register"),
    SamplePage("incomplete-form", "clerk", f"/services/{PROCEDURE}/turn-away"),
    SamplePage("incomplete-packages", "clerk", "/incomplete"),
    SamplePage("incomplete-package", "clerk", "/incomplete/{package}"),
    SamplePage("receipt", "clerk", "/cases/{late}/receipt"),
    SamplePage("people", "clerk", "/cases/{listed}/people"),
    SamplePage("people-struck", "clerk", "/cases/{listed}/people?struck=1"),
    SamplePage("payers", "auditor", "/payments"),
    SamplePage("pay-lists", "executor", "/payments/sozak-social?part=pay-lists"),
    SamplePage("payments", "executor", "/payments/sozak-social"),
    SamplePage("payments-registry", "executor", "/payments/sozak-social/send-registry"),
    SamplePage("entitlement", "executor", "/entitlements/{share}"),
    SamplePage("entitlement-account", "executor", "/entitlements/{share}/name-account"),
    SamplePage("confirmation", "head", "/confirmations/{confirmation}"),
    SamplePage("confirmation-rejected", "head", "/confirmations/{confirmation}/reject-request"),
    SamplePage("payment-order", "executor", "/orders/lists/{listed}"),
    SamplePage("pay-list-order", "executor", "/orders/pay-lists/sozak-social/{pay_list}"),
    SamplePage("imports", "head", "/imports/sozak-social"),
    SamplePage("import", "head", "/imports/sozak-social/{imported}"),
    SamplePage("benefit-reviews", "head", "/benefit-reviews"),
    SamplePage("corrected-figures", "head", "/benefit-reviews/apply-corrected-figures"),
    SamplePage("balance", "head", "/cases/{reviewed}/balance"),
    SamplePage("payment-review", "head", "/payments/sozak-social/review"),
    SamplePage("statement", "head", "/payments/sozak-social/statement?year=2016"),
    SamplePage("statement-entries", "head", "/payments/sozak-social/statement/entries?year=2016&figure=due"),
    SamplePage("sitting", "secretary", "/sittings/{sitting}"),
    SamplePage("sittings", "secretary", "/sittings"),
    SamplePage("sitting-to-print", "secretary", "/sittings/{sitting}?print=1"),
    SamplePage("sitting-letters", "member-1", "/letters"),
    SamplePage("sitting-vote", "member-1", "/sittings/{sitting}"),
    SamplePage("sitting-command", "member-1", "/sittings/{sitting}/recuse"),
    SamplePage("applications", "applicant", "/"),
    SamplePage("application", "applicant", "/cases/{voted}"),
    SamplePage("renewal", "applicant", "/cases/{voted}/renewal"),
    SamplePage("hearing", "objector", "/cases/{heard}"),
    SamplePage("hearing-objection", "objector", "/cases/{heard}/object"),
    SamplePage("hearing-of-official", "executor", "/cases/{heard}"),
    SamplePage("complaint", "complainant", "/cases/{contested}"),
    SamplePage("complaint-in-list", "complainant", "/"),
    SamplePage("complaint-of-official", "clerk", "/cases/{contested}"),
    SamplePage("draft", "applicant", "/drafts/{draft}"),
    SamplePage("draft-filing", "applicant", "/drafts/{draft}/file-application"),
    SamplePage("account", "member-1", "/account"),
    SamplePage("second-factor", "member-1", "/account/second-factor"),
    SamplePage("first-operator", "", "/operator"),
    SamplePage("system", "operator", "/system"),
    SamplePage("offices", "operator", "/offices"),
    SamplePage("office", "head", "/offices/sozak-social"),
    SamplePage("new-year", "operator", "/new-year"),
    SamplePage("calendar", "operator", "/calendars/kz-2015/2027"),
    SamplePage("expiring", "head", "/expiring/karaganda-region"),
    SamplePage("agencies", "operator", "/agencies"),
    SamplePage("new-agency", "operator", "/new-agency"),
    SamplePage("agency", "operator", "/agencies/{agency}"),
    SamplePage("agency-change", "operator", "/agencies/{agency}/change"),
    SamplePage("agency-renew", "operator", "/agencies/{agency}/renew"),
    SamplePage("agency-end", "operator", "/agencies/{agency}/end"),
    SamplePage("staff", "operator", "/people"),
    SamplePage("new-person", "operator", "/people/open-account"),
    SamplePage("person", "operator", "/people/{executor}"),
    SamplePage("person-roles", "operator", "/people/{executor}/hold-roles"),
    SamplePage("bodies", "operator", "/bodies"),
    SamplePage("new-body", "operator", "/bodies/form-body"),
    SamplePage("body", "operator", "/bodies/{body}"),
    SamplePage("body-seat", "operator", "/bodies/{body}/appoint"),
    SamplePage("body-seat-by-name", "operator", "/bodies/{body}/appoint-by-name"),
    SamplePage("find-trace", "operator", "/traces"),
    SamplePage("trace", "operator", "/traces/{voted}"),
    SamplePage("audit", "auditor", "/audit"),
    SamplePage("security-log", "auditor", "/audit/log"),
    SamplePage("disclosures", "applicant", "/account/disclosures"),
    SamplePage("history", "auditor", "/cases/{voted}/history"),
    SamplePage("openings", "auditor", "/cases/{late}/openings"),
    SamplePage("openings-of-evaluation", "auditor", "/evaluations/{objected}/openings"),
    SamplePage("openings-of-person", "auditor", "/people/{applicant}/openings"),
    SamplePage("evaluations", "evaluator", "/evaluations"),
    SamplePage("evaluations-batch", "evaluator", "/evaluations/batches/compute-points"),
    SamplePage("new-evaluated-body", "evaluator", "/evaluations/register-body"),
    SamplePage("evaluation", "evaluator", "/evaluations/{objected}"),
    SamplePage("evaluation-open", "evaluator", "/evaluations/{waits}"),
    SamplePage("evaluation-body", "evaluated", "/evaluations/{objected}"),
    SamplePage("evaluation-reporter", "reporter", "/evaluations/{waits}"),
    SamplePage("evaluation-import", "evaluator", "/evaluations/{waits}/import-table"),
    SamplePage("organisations", "evaluator", "/evaluations/{waits}/organisations"),
    SamplePage("organisation", "evaluator", "/evaluations/{waits}/organisations/{clinic}"),
    SamplePage("organisation-facts", "reporter", "/evaluations/{waits}/organisations/{clinic}/report-facts"),
    SamplePage("comparison", "evaluator", "/evaluations/comparison?part=state-institutions"),
    SamplePage("comparison-body", "evaluator", "/evaluations/comparison?part=state-institutions&body={evaluated}"),
    SamplePage("acts", "operator", "/acts"),
    SamplePage("act", "operator", f"/acts/{PROCEDURE.partition('/')[0]}"),
    SamplePage("figure", "operator", "/services/sozak-2015/hardship/set-figure?item=mci"),
    SamplePage("assistance-taken-over", "operator", "/services/sozak-2015/hardship/take-over-act"),
    SamplePage("act-taken-over", "operator", f"/services/{PROCEDURE}/take-over-act"),
    SamplePage("contract-text", "operator", "/acts/ulytau-2026/new-business-ideas/contract-text"),
    SamplePage("values", "operator", "/acts/ulytau-2026/new-business-ideas/values"),
    SamplePage("staff-table", "operator", "/people/import-staff"),
    SamplePage("not-found", "", "/nowhere", 404),
    SamplePage("no-such-case", "executor", "/cases?number=KRG%2F2019%2F999999", 404),
    SamplePage("demonstration", "", "/demonstration"),
    SamplePage("demonstration-not-filling", "", "/demonstration/filling"),
    SamplePage("demonstration-examples", "", "/demonstration/examples"),
)


async def prepare_sample_pages(
    installation: Installation, numbers: dict[str, str], user_text: str = "Наубайхана"
) -> dict[str, SamplePage]:
    """Create the sample data and return the pages by name, with their addresses filled in.

    Members are voting on one application, and the check of another is overdue. `user_text` is used as project title and
    applicant name. Visitors who are not officials are added to `numbers`.
    """
    competition = await create_sample_competition(installation, "pages", 1, user_text)
    await competition.score_all("chair")
    disputes = await _create_sample_disputes(installation, numbers, user_text)
    reviewed = await grant_assistance(installation, "reviewed")
    await enter_poverty_line(reviewed, "2026-01-01", "37600")
    examined = (await create_sample_examination(installation, user_text)).application
    published, list_case = installation.stage.published, await create_paid_list_case(installation)
    evaluations = await create_sample_evaluations(installation)
    late, voted = (
        await create_waiting_case(installation, user_text),
        await create_waiting_case(installation, user_text, acts=4),
    )
    await _create_sample_conversation(voted, user_text)
    for subject in (late.application, voted.application, voted.sitting):
        await installation.wait_until_consistent(subject)
    for number, name, role in (
        (OPERATOR_IIN, "Арман Тұрсынов", "operator"),
        (AUDITOR_IIN, "Жанар Сейітова", "auditor"),
    ):
        account = {"number": number, "name": name, "password": DEMO_PASSWORD, "grants": [{"role": role}]}
        await installation.operator.command("/api/intake/v1/accounts", account)
    await _introduce_regional_act(installation)
    numbers |= {
        "applicant": voted.applicant.number,
        "operator": OPERATOR_IIN,
        "auditor": AUDITOR_IIN,
        **EVALUATION_USERS,
    }
    placeholders = {
        **evaluations,
        "clinic": CLINIC_BIN,
        "estimated": await _publish_sample_calculation(installation),
        "competition": competition.sitting,
        "scorer": competition.stage.accounts["member-1"],
        "listed": list_case.application,
        "pay_list": await _draw_sample_pay_list(installation, list_case),
        **await _create_payment_samples(installation, list_case),
        "imported": await _import_sample_spending(list_case, user_text),
        "agency": (await add_agency(installation.operator, "cases", "people", title=user_text)).name,
        "package": await _turn_away_sample_package(voted, user_text),
        **disputes,
        "examined": examined,
        "reviewed": reviewed.application,
        "late": late.application,
        "voted": voted.application,
        "sitting": voted.sitting,
        "executor": installation.stage.accounts["executor"],
        "applicant": (await installation.get("executor", f"/api/intake/v1/applications/{voted.application}"))[
            "applicant"
        ]["account"],
        "body": installation.stage.body,
        "code": await _get_verification_code(installation, late),
        "draft": await fill_draft_application(
            await voted.get_applicant_client(),
            FictionalApplicant.generate_applicant(user_text, published),
            published.edition,
        ),
    }
    return {page.name: replace(page, address=page.address.format_map(placeholders)) for page in SAMPLE_PAGES}


async def _publish_sample_calculation(installation: Installation) -> str:
    published = build_earlier_assistance()
    await publish_editions(installation.system.nodes["intake"], [published])
    await installation.wait_until_consistent(published.digest)
    return published.edition.act.code


async def _import_sample_spending(case: ExampleCaseDriver, user_text: str) -> str:
    row = {"row": 2, "sheet": user_text, "kind": "spending", "procedure": LIST_PROCEDURE, "spent_on": "2016-02-01"}
    reference = f"N{uuid4().hex[:8]}"  # too short to hold the twelve digits of an IIN
    body = {"file": {"name": user_text, "digest": "0" * 64}, "rows": [row | {"sum": "1", "reference": reference}]}
    head = await case.stage.get_client("head")
    imports = "/api/intake/v1/providers/sozak-social/imports"
    key = str((await head.command(imports, body))["id"])
    await (await case.stage.get_client("executor")).command(f"{imports}/{key}/approval", {})
    return key


async def _turn_away_sample_package(case: ExampleCaseDriver, user_text: str) -> str:
    applicant = {"number": case.applicant.number, "name": user_text}
    package = {"procedure": PROCEDURE, **applicant, "missing": ["identity", "business-plan"], "note": user_text}
    return str(
        (await (await case.stage.get_client("clerk")).command("/api/intake/v1/incomplete-packages", package))["id"]
    )


async def _create_sample_disputes(
    installation: Installation, numbers: dict[str, str], user_text: str
) -> dict[str, str]:
    """Create the cases `heard`, in which `objector` has objected, and `contested`, in which `complainant` has complained."""
    published, acts = build_grant("pages"), ({"do": "register", "at": "2026-03-05 10:00"},)
    await prepare_stage(installation, published, "2019-01-08 09:00")  # other samples move the clock to 2019
    heard, contested = [await prepare_heard_case(installation, published, acts, "check") for _ in range(2)]
    for case in (heard, contested):
        assert (await case.announce("not-as-required"))["code"] == "accepted"
    await heard.reply("objections", text=user_text)
    await contested.reply("waiver")
    await contested.refuse("not-as-required")
    await contested.send("applicant", f"{contested.intake}/complaints", text=user_text)
    numbers |= {"objector": heard.driver.applicant.number, "complainant": contested.driver.applicant.number}
    return {"heard": heard.driver.application, "contested": contested.driver.application}


async def create_sample_examination(installation: Installation, user_text: str) -> ExampleCaseDriver:
    """Create a case whose experts have given their opinions."""
    case = await prepare_case(installation, INNOVATION_PROCEDURE, INNOVATION_ACTS)
    await case.play_until("send")
    await installation.wait_until_consistent(case.application)
    path, experts = (
        f"/api/expertise/v1/expertises/{case.application}",
        [case.stage.accounts[e] for e in EXPERT_USERNAMES],
    )
    head = await case.stage.get_client("institute-head")
    await head.command(f"{path}/experts", {"experts": experts, "lead": experts[0]})
    codes = [criterion["code"] for criterion in (await head.get(path))["criteria"]]
    opinion = {"points": dict.fromkeys(codes, 7), "comments": dict.fromkeys(codes, user_text), "words": user_text}
    for expert in EXPERT_USERNAMES:
        await (await case.stage.get_client(expert)).command(f"{path}/opinions", {**opinion, "recommended": True})
    return case


async def _create_sample_conversation(case: ExampleCaseDriver, user_text: str) -> None:
    path, executor = f"/api/intake/v1/applications/{case.application}", await case.stage.get_client("executor")
    await executor.command(f"{path}/messages", {"text": user_text, "document": "identity"})
    await executor.command(f"{path}/notes", {"text": user_text})
    await (await case.get_applicant_client()).command(f"{path}/messages", {"text": user_text})


async def _introduce_regional_act(installation: Installation) -> None:
    """Publish an act whose values can be amended. It is not in force yet, so no other page depends on it."""
    name = {"kk": "Ұлытау басқармасы", "ru": "Управление Улытау", "en": "Department of Ulytau"}
    days = dict.fromkeys(("adopted", "registered", "since"), "2026-02-02")
    act = {"code": "ulytau-2026", "name": name, "prefix": "ULT", "number": "5", "registered_as": "7002", **days}
    await installation.operator.command(f"/api/intake/v1/procedures/{PROCEDURE}/takeover", act)


async def _get_verification_code(installation: Installation, case: ExampleCaseDriver) -> str:
    """Return the verification code printed at the bottom of the case's receipt."""
    clerk = await installation.stage.get_client("clerk")
    _, pdf = await clerk.file(f"/api/intake/v1/applications/{case.application}/receipt/paper")
    return re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", words_on(pdf))[0]


async def create_paid_list_case(installation: Installation) -> ExampleCaseDriver:
    """Play a case for a list of people until it is paid, so that everyone on the list has a letter."""
    published, example_case = load_example_case(LIST_PROCEDURE, "granted")
    case = ExampleCaseDriver(
        await installation.get_stage(
            LIST_PROCEDURE, parse_local_time(example_case.acts[0].at, published.edition.act.zone)
        ),
        example_case,
    )
    await case.play_all_actions()
    return case


async def _draw_sample_pay_list(installation: Installation, list_case: ExampleCaseDriver) -> str:
    """Pay the third person again after their payment came back, and return the pay list's number."""
    number, _ = list_case.applicant.people[2]
    await _enter_account(installation, list_case, await _send_payment_back(list_case, number), number)
    payments = "/api/commission/v1/payments/sozak-social"
    drawn = await send_confirmed(list_case.stage, f"{payments}/pay-lists")
    listed = await (await list_case.stage.get_client("executor")).get(payments, after=drawn["after"])
    return str(max(pay_list["number"] for pay_list in listed["pay_lists"]))


async def _send_payment_back(list_case: ExampleCaseDriver, number: str) -> str:
    """Return the id of the person's entitlement."""
    path = f"/api/commission/v1/lists/{list_case.application}/sent-back"
    return str((await send_confirmed(list_case.stage, path, {"number": number, "reason": "-"}))["id"])


async def _enter_account(installation: Installation, list_case: ExampleCaseDriver, share: str, owner: str) -> None:
    path = f"/api/commission/v1/entitlements/{share}/account"
    await send_confirmed(list_case.stage, path, {"iban": make_fictional_iban(owner)}, method="PUT")
    await installation.wait_until_consistent(f"{list_case.application}:1")


async def _create_payment_samples(installation: Installation, list_case: ExampleCaseDriver) -> dict[str, str]:
    """Give a returned payment another person's account, and draw a pay list for it that waits for confirmation."""
    share, executor = await _create_returned_payment(list_case), await list_case.stage.get_client("executor")
    await _enter_account(installation, list_case, share, list_case.applicant.people[1][0])
    payments = "/api/commission/v1/payments/sozak-social"
    await executor.command(f"{payments}/pay-lists", {})
    return {"share": share, "confirmation": (await executor.get(f"{payments}/confirmations"))["waiting"][-1]["id"]}


async def _create_returned_payment(list_case: ExampleCaseDriver) -> str:
    """Record that the first person's payment came back and that the second person has died.

    Return the first one's entitlement id.
    """
    executor, (first, _), (second, _) = await list_case.stage.get_client("executor"), *list_case.applicant.people[:2]
    dead, base_url = {"number": second, "ground": "death", "since": "2016-04-17"}, "/api/commission/v1"
    await executor.command(f"{base_url}/payments/sozak-social/circumstances", dead)
    return await _send_payment_back(list_case, first)


async def create_waiting_case(
    installation: Installation, user_text: str = "Наубайхана", acts: int = 1
) -> ExampleCaseDriver:
    """Play the first `acts` acts of the example case. By default the case is registered and waits for its check."""
    _, example_case = load_example_case(PROCEDURE, "granted")
    case = ExampleCaseDriver(installation.stage, example_case.model_copy(update={"acts": example_case.acts[:acts]}))
    project = {**case.applicant.project, "title": user_text}
    case.applicant = replace(case.applicant, name=user_text, project=project)
    await case.play_all_actions()
    return case


async def fill_refusal_form(page: Page, application: str) -> None:
    """Open an application's refusal form and fill it in."""
    await page.goto(f"/cases/{application}/refuse")
    await page.check("[name=ground][value=incomplete-package]")
    await page.fill("[name=reasons]", REFUSAL_REASONS)
