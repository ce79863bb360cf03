"""A department sets up a call on an empty installation, and takes it to a report and a repayment, using only the pages."""

import re
from copy import copy
from dataclasses import dataclass, field
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import load_workbook

from reglament.demo.environment import make_fictional_iban
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.web.work_groups import MAX_ITEMS_PER_GROUP
from tests.browser.grants.department import Department, run_department, set_up_second_factor
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage, read_text
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.paper_faults import Sent, list_faults
from tests.support.scans import build_pdf
from tests.support.variations import exhaustive_case

OFFICE = "Управление предпринимательства области Абай"
STAFF = {
    "clerk": "Канцелярия",
    "executor": "Исполнитель",
    "head": "Руководитель",
    "institute": "Руководитель института",
    "expert": "Эксперт",
    "secretary": "Секретарь комиссии",
    "chair": "Председатель комиссии",
    "member-1": "Член комиссии",
    "member-2": "Член комиссии",
}
VALUES = {
    "first_call/opens": "2026-04-01T09:00",
    "first_call/closes": "2026-04-17T18:00",
    "first_call/tenge": "40 000 000",
    "rules/least_own_percent/value": "25",
    "pass_mark/value": "12",
    "requisites/provider/bin": "100140000003",
    "requisites/provider/address": "Семей, Абай көшесі, 1",
    "requisites/provider/account": "KZ86125KZT5004100100",
}
SCAN = ("scan.pdf", build_pdf(pages=1))


@dataclass
class Project:
    index: int
    own: int = 500_000
    points: int = 7
    is_recommended: bool = True
    id: str = field(init=False)
    receipt: PlainPage = field(init=False)

    def __post_init__(self) -> None:
        self.amount = 1_000_000 + 10_000 * self.index
        self.iin = make_valid_iin_or_bin(f"{50 + self.index}010140001")
        self.iban = make_fictional_iban(self.iin)


async def run_command(department: Department, user: str, case: Project, command: str, answers: dict = {}) -> PlainPage:  # noqa: B006
    page = await department.open(user, f"/cases/{case.id}/{command}")
    assert page.response.url.path.endswith(command), page.read()
    await page.submit(answers, page.read("h1"))
    return page


def list_values(page: PlainPage, name: str) -> list[str]:
    return [one.get("value") for one in page.select(f"main [name={name}]")]


async def set_up_call(department: Department) -> dict[str, tuple[str, str]]:
    """Follow the operator's guide, and return each official's IIN and one-time code."""
    page = await department.open("operator")
    first = {"number": make_valid_iin_or_bin("64040430004"), "name": "Арман", "password": DEMO_PASSWORD}
    await page.submit({"code": await department.read_first_code(), **first})
    await set_up_second_factor(page)
    await page.follow(text="Choose a regulation")
    await page.follow("a[href*=example-grants-2026/innovation]")
    act = {"code": "abai-2026", "prefix": "ABA", "number": "12", "adopted": "2026-03-02", "since": "2026-03-02"}
    await page.submit(act | {"name.kk": OFFICE, "name.ru": OFFICE})
    values = {f"innovation/{name}": value for name, value in VALUES.items()}
    contacts = {"_contacts/telephone": "8 722 252 00 00", "_contacts/hours.ru": "09:00–18:30"}
    await page.submit(values | contacts, "Check before publishing")
    await page.submit(button="Publish")
    public = (await department.open("visitor", "/services/abai-2026/innovation")).read()
    assert all(text in public for text in ("Семей, Абай көшесі, 1", "+7 722 252 00 00", "09:00–18:30"))

    numbers = {user: make_valid_iin_or_bin(f"{70 + n}072745001") for n, user in enumerate(STAFF)}
    rows = [f"{numbers[user]};Сәуле {'АБВГДЕЖЗИ'[n]}ханова;{STAFF[user]};{OFFICE}" for n, user in enumerate(STAFF)]
    await department.open("operator", "/people/import-staff")
    await page.submit({"file": ("staff.csv", "\n".join(["ИИН;ФИО;Роль;Учреждение", *rows]).encode())})
    slips = zip(STAFF, page.select(".slip strong"), strict=True)
    credentials = {user: (numbers[user], read_text(code)) for user, code in slips}
    await page.follow(text="Appoint the commission")
    await page.follow("[data-command=form-body]")
    await page.submit()
    seated = re.findall(r"Сәуле (\w)ханова since 1 April (\w+)", page.read("main table"))
    assert sorted(seated) == [("Е", "Secretary"), ("Ж", "Chair"), ("З", "Member"), ("И", "Member")]
    return credentials


async def log_in_first_time(department: Department, user: str, number: str, code: str) -> None:
    await department.choose_password(user, number, code)
    await set_up_second_factor(department.pages[user])


async def open_call(department: Department, first: Project) -> None:
    credentials = await set_up_call(department)
    await log_in_first_time(department, "clerk", *credentials.pop("clerk"))
    await register(department, first)
    assert len(department.forms) == 12, department.forms
    requested = f"{first.amount:,}".replace(",", " ")
    assert f"Requested {requested} ₸" in first.receipt.read("main dl")
    receipt = extract_pdf_text(await first.receipt.download("a[href*=paper]"))
    assert re.search(f"Запрашиваемая сумма.*{requested}", " ".join(receipt.split()))
    for user, (number, code) in credentials.items():
        await log_in_first_time(department, user, number, code)
    page = await department.open("head", "/budgets/abai/set-budget?item=2026")
    await page.submit({"amount": "40 000 000"})


def fill_project(project: Project) -> dict[str, str]:
    """The requested sum is left to its default."""
    answers = {"title": f"=Жоба {project.index}", "kind_of_activity": "Аспап жасау"}
    answers |= {"project_months": 1, "jobs": 2, "budget.1.item": "Жабдық"}
    answers |= {"budget.1.from_grant": project.amount, "budget.1.own_funds": project.own}
    return {f"project.{name}": str(value) for name, value in answers.items()}


async def register(department: Department, project: Project) -> None:
    """Nobody has an e-mail address or a cabinet, which makes the most work for the office."""
    page = await department.open("clerk", "/services/abai-2026/innovation/register")
    applicant = {"kind": "entrepreneur", "number": project.iin, "name": "Әлия Нұрланова", "phone": "87011234567"}
    await page.submit(
        {f"applicant.{name}": value for name, value in applicant.items()}
        | fill_project(project)
        | {"documents.registration.scan": SCAN, "documents.business-plan.scan": SCAN}
        | {"applicant.language": "ru", "consent": "yes"},
        "Register",
    )
    project.id = page.response.url.path.split("/")[2]
    project.receipt = copy(page)


async def see_ground_of_refusal(department: Department, ineligible: Project, eligible: Project) -> None:
    line = "A ground of refusal holds: The own contribution is below the required share of the budget"
    assert (ineligible.receipt.read("[data-ground]"), eligible.receipt.select("[data-ground]")) == (line, [])
    for address in (f"/cases/{ineligible.id}", f"/cases/{ineligible.id}/admit"):
        page = await department.open("executor", address)
        assert [read_text(one) for one in page.select("[data-ground]")] == [line]

    clerk = await department.open("clerk", "/services/abai-2026/innovation/give-first-code")
    number = make_valid_iin_or_bin("88010140001")
    await clerk.submit({"number": number, "name": "Дана Байжан", "identity_seen": "yes"})
    await department.choose_password("drafter", number, clerk.read("[data-code]"))
    page = await department.open("drafter", "/services/abai-2026/innovation")
    await page.submit(button="Apply")
    draft = page.response.url.path
    await page.follow("[data-command=give-own-data]")
    await page.submit({"kind": "entrepreneur", "phone": "87011234567", "email": "dana@example.kz"})
    await page.goto(f"{draft}/give-documents")
    await page.submit({"documents.registration.scan": SCAN, "documents.business-plan.scan": SCAN})
    for project, asked, lines in ((Project(0, own=100_000), "1 000 000", [line]), (Project(5), "1 050 000", [])):
        await page.goto(f"{draft}/give-project")
        await page.submit(fill_project(project), "Save")
        await page.goto(draft)
        assert f"Sum that you ask for, in tenge: {asked}" in page.read()
        assert [read_text(one) for one in page.select("[data-ground]")] == lines, page.read()
        await page.follow("[data-command=file-application]")
        assert [read_text(one) for one in page.select("[data-ground]")] == lines


async def read_all_pages(page: PlainPage) -> list[PlainPage]:
    pages = [page]
    while pages[-1].select("a", "Next page"):
        pages.append(copy(pages[-1]))
        await pages[-1].follow(text="Next page")
    return pages


async def examine(department: Department, projects: list[Project]) -> None:
    ids = ",".join(project.id for project in projects)
    pages = await read_all_pages(await department.open("executor"))
    for remark in ("A ground of refusal holds", "to announce"):
        marked = [row.find(".//a[@data-kind]").get("href") for one in pages for row in one.select("#queue tr", remark)]
        assert marked == [f"/cases/{projects[-1].id}"]
    await (await department.open("executor", f"/cases/{projects[0].id}/admit")).submit(button="Admit and send")
    rest = ids.partition(",")[2]
    await (await department.open("executor", f"/selection/admit?all={rest}")).submit(button="Admit and send")
    assert "announce" not in (await department.open("institute")).read("#queue")
    page = await department.open("institute", f"/selection/name-experts?all={ids}")
    await page.submit()  # The sole expert is ticked.
    for project in projects:
        page = await department.open("expert", f"/cases/{project.id}/opine")
        findings = {one.get("name"): "7" for one in page.select("main [required]")}
        await page.submit(findings | {"recommended": str(project.is_recommended).lower()})


async def list_work(department: Department, user: str) -> list[str]:
    """Return the kind of each row of "My work", after checking that its count is their number plus the rows left out."""
    pages = await read_all_pages(await department.open(user, "/work"))
    del department.shown[-len(pages) :]  # A user would not open them here.
    kinds = [link.get("data-kind") for page in pages for link in page.select("#queue [data-kind]")]
    total = 0
    for group in (group for page in pages for group in page.select("#queue tbody")):
        rows = group.findall(".//a[@data-kind]")
        stated = re.search(r"\((\d+)\)", read_text(group.find("tr")))
        total += int(stated[1]) if stated and len(rows) == MAX_ITEMS_PER_GROUP else len(rows)
    assert pages[0].read(".tabs a") == f"All {total}"
    return kinds


async def hand_over(page: PlainPage) -> None:
    await page.follow("a[href=/hand-overs]")
    printed = Sent("hand-over", "packet", extract_pdf_text(await page.download("a[href*=/hand-overs/paper]")))
    assert list_faults([printed], is_filed_on_paper=True, has_total_limit=True) == []
    while ways := page.select("select[name*=way-]"):
        await page.submit({one.get("name"): "in-person" for one in ways})


async def rank(department: Department, projects: list[Project], ineligible: Project) -> None:
    assert await list_work(department, "executor") == []  # No sitting can be convened until the call closes.
    department.clock.move_to("2026-04-20 10:00")
    assert set(await list_work(department, "executor")) == {"convene"}
    agenda = {"starts_at": "2026-04-23T10:00", "place": "3", "agenda": [project.id for project in projects]}
    await run_command(department, "executor", ineligible, "convene", agenda)
    department.clock.move_to("2026-04-23 10:30")
    page = await department.open("secretary")
    await page.follow("main a[href*=/sittings/]")
    sitting = page.response.url.path
    await page.follow("[data-command=call-roll]")
    await page.submit({"present": (members := list_values(page, "present"))})
    for member in members:
        await page.goto(f"{sitting}/points/{member}")
        await page.submit({f"{one.id}.{code}": str(one.points) for one in projects for code in ("need", "plan")})
    await page.follow(f"#item-{ineligible.id} [data-command=exclude-application]")
    await page.submit({"ground": "low-co-financing", "reasons": "Своих средств меньше четверти."})
    await page.follow("[data-command=close-ranking]")
    await page.submit()
    await hand_over(await department.open("clerk"))
    department.clock.move_to("2026-04-28 10:00")
    for user, step in (("member-1", "sign"), ("member-2", "sign"), ("chair", "approve")):
        await (await department.open(user, f"{sitting}/{step}-protocol")).submit()


async def refuse_and_take_complaint(department: Department, loser: Project) -> None:
    await run_command(department, "clerk", loser, "notify")
    await hand_over(await department.open("clerk"))
    await run_command(department, "clerk", loser, "register-complaint", {"text": "Не согласна с исключением."})
    page = await department.open("head", f"/cases/{loser.id}")
    assert all(text in page.read() for text in ("Не согласна с исключением.", "below the required share"))


async def sign_contracts(department: Department, winners: list[Project]) -> None:
    clerk = await department.open("clerk")
    await clerk.follow("a[href*=/selection/notify]")
    await clerk.submit()
    await department.settle()
    await hand_over(clerk)
    await department.open("clerk")
    await clerk.follow("a[href*=/selection?all=]")
    await clerk.submit({f"{one.id}.requisites.applicant.account": one.iban for one in winners})

    assert "confirmation" not in await list_work(department, "clerk")
    head = await department.open("head", "/work")
    await head.follow("#queue a[href=/payments/abai]")
    await head.follow("a[href*=/selection/confirm-request]")
    assert (head.select("[name=case][checked]"), winners[0].iban in head.read(f"#case-{winners[0].id}")) == ([], True)
    await head.submit({"case": [one.id for one in winners]})
    await head.follow("a[href*=/selection?all=]")
    assert "although the experts advise against" in head.read(f"#case-{winners[0].id}")
    await head.submit()

    await clerk.follow("a[href*=/selection?all=]")
    contracts = extract_pdf_text(await clerk.download(text="All contracts"))
    assert all(one.iban in contracts for one in winners)
    await clerk.submit({f"{one.id}.scan": ("signed.pdf", make_sample_scan_pdf(one.iin)) for one in winners})


async def give_to_accountant(page: PlainPage) -> list[dict]:
    response = await page.http.post(page.find("form", "Give to the accountant").attrib["action"])
    return read_workbook(response.raise_for_status().content)


def read_workbook(content: bytes) -> list[dict]:
    headings, *rows = load_workbook(BytesIO(content), data_only=True).active.values
    return [dict(zip(headings, row, strict=True)) for row in rows]


async def pay(department: Department, winners: list[Project]) -> None:
    assert set(await list_work(department, "executor")) == {"contract"}
    assert await list_work(department, "head") == ["pass_on_complaint"]
    page = await department.open("executor", "/payments")
    assert [read_text(tab) for tab in page.select(".head nav a")] == ["Recipients", "Grants", "Budget"]
    orders = await give_to_accountant(page)
    shown = [(row["BIN or IIN"], row["Account (IBAN)"], row["Sum, tenge"]) for row in orders]
    assert shown == [(one.iin, one.iban, one.amount) for one in winners]
    assert {row["Warning"] for row in orders} == {None}
    assert all("may be paid" in row["Warning"] for row in await give_to_accountant(page))
    await page.follow(text="Record the payments")
    await page.submit({"on": "2026-04-28"} | {f"{one.id}.reference": f"PP-{one.index}" for one in winners})
    assert await give_to_accountant(page) == []
    assert await list_work(department, "executor") == []  # Nobody confirms their own entry.
    assert set(await list_work(department, "head")) == {"confirmation", "pass_on_complaint"}
    page = await department.open("head", "/payments")
    await page.follow("a[href*=/selection/confirm-request]")
    await page.submit()
    assert await list_work(department, "executor") == []  # The reports are the recipients' turn.


async def see_payment_in_cabinet(department: Department, winner: Project, layout: LayoutChecker) -> None:
    page = await department.open("winner", "/cabinet")
    receipt = {"application": winner.receipt.read("h1 .num"), "code": winner.receipt.read("[data-code]")}
    await page.submit({"number": winner.iin, "password": DEMO_PASSWORD, **receipt})
    assert "Paid: 1 000 000 ₸" in page.read(f"a[href=/cases/{winner.id}]")
    await page.goto(f"/cases/{winner.id}")
    first_card = page.read("main section")
    assert first_card.startswith("Paid: 1 000 000 ₸ 28 April Hand in the report"), first_card
    assert len(page.select("[data-command=hand-in-report]")) == 1
    assert not page.select("[data-obligation]")
    await layout.assert_status_is_on_the_first_of_four_screens(page)


async def enter_report(department: Department, project: Project, unspent: int) -> None:
    answers = {"spent": project.amount - unspent, "own_spent": project.own, "jobs_created": 2}
    typed = {f"answers.{name}": str(value) for name, value in answers.items()}
    await run_command(
        department, "clerk", project, "enter-report", typed | {"text": "На бумаге", "scans.files.scan": SCAN}
    )


async def review_reports(department: Department, timely: Project, late: Project) -> None:
    """Paid on 28 April, a project of one month reports a month after its end. 28 June is a Sunday."""
    await department.pass_time("2026-06-01 10:00")
    await enter_report(department, timely, unspent=60_000)
    asked = (await department.open("winner", f"/cases/{timely.id}")).read("#return-to-close")
    assert "Return the money by your report" in (await department.open("winner")).read()
    assert all(text in asked for text in ("60 000 ₸", VALUES["requisites/provider/account"]))
    page = await department.open("executor", f"/cases/{timely.id}")
    assert "once the recipient has returned 60 000 ₸" in page.read("[data-obligation]")
    assert page.find("[data-obligation] .button").get("data-command") == "record-voluntary-contract-return"

    await run_command(department, "executor", timely, "enter-report", {"answers.spent": "1000000", "text": "Осмотр"})
    stale = copy(await department.open("executor", f"/cases/{timely.id}/accept-report"))
    await run_command(department, "executor", timely, "enter-report", {"answers.jobs_created": "1", "text": "Осмотр"})
    await stale.submit(status=409)
    page = await department.open("executor", f"/cases/{timely.id}")
    assert [read_text(row) for row in page.select("[data-promises] tr")][1:4] == [
        "Spent from the grant as the budget says 1 000 000 ₸ 1 000 000 ₸",
        "Own funds spent 500 000 ₸ 500 000 ₸",
        "Jobs created less than promised 2 1",
    ]
    assert page.select("[data-command=record-breach]")
    await run_command(department, "executor", timely, "accept-report")
    await hand_over(await department.open("clerk"))
    await department.pass_time("2026-07-01 10:00")
    assert "was due on 29 June" in (await department.open("head", "/grants")).read_row(f"/cases/{late.id}")

    await enter_report(department, late, unspent=300_000)
    breach = {"reason": "Станок не куплен.", "beyond_calculation": "false"}
    await run_command(department, "executor", late, "record-breach", breach)
    await run_command(department, "head", late, "intend-demand-for-breach")
    await hand_over(await department.open("clerk"))
    await department.pass_time("2026-07-08 10:00")
    await run_command(department, "head", late, "demand-repayment")
    repayment = {"sum": "200 000", "on": "2026-07-08", "reference": "PP-100"}
    await run_command(department, "executor", late, "record-contract-repayment", repayment)
    await run_command(department, "head", late, "confirm-request")


async def read_papers(department: Department, project: Project) -> list[Sent]:
    page = await department.open("head", f"/cases/{project.id}?part=papers")
    links = {link.get("href") for link in page.select(f"main a[href*=/cases/{project.id}/papers/]")}
    files = {link.rpartition("/")[2]: (await page.http.get(link)).raise_for_status().content for link in links}
    return [Sent("paper", re.sub(r"-[0-9a-f]+$", "", name), extract_pdf_text(pdf)) for name, pdf in files.items()]


async def check_papers(department: Department, refused: Project, debtor: Project) -> None:
    """Both filed on paper. The call closed on 17 April, and 47 working days pass over 1, 7, 11 and 27 May."""
    papers = [*await read_papers(department, refused), *await read_papers(department, debtor)]
    assert list_faults(papers, is_filed_on_paper=True, has_total_limit=True) == []
    text = " ".join(paper.text for paper in papers)
    assert "29 июня 2026 года, 18:30" in next(paper.text for paper in papers if paper.kind == "receipt")
    assert "Доля собственного вклада, % сметы 22,22… < Наименьшая доля софинансирования, % сметы 25" in text
    assert "Срок для возражения: 2 рабочих дня со дня получения" in text
    assert f"Получатель: {OFFICE}, БИН 100140000003. Счёт (ИИК): KZ86125KZT5004100100." in text


@pytest.mark.own_installation
@pytest.mark.parametrize(("count", "total"), [(2, 2_010_000), exhaustive_case(30, 34_350_000)])
@pytest.mark.typesets
async def test_call_runs_from_its_set_up_to_a_repayment(
    tmp_path: Path, layout: LayoutChecker, count: int, total: int
) -> None:
    """The best project brings 400,000 of 1,800,000 tenge: enough for the template's 20 %, but not for the copy's 25 %."""
    winners = [Project(index, is_recommended=index > 0) for index in range(count)]
    ineligible = Project(40, own=400_000, points=9)
    projects = [*winners, ineligible]
    async with run_department(tmp_path / "home", "2026-04-01 10:00") as department:
        await open_call(department, projects[0])
        for project in projects[1:]:
            await register(department, project)
        await see_ground_of_refusal(department, ineligible, winners[0])
        await examine(department, projects)
        await rank(department, projects, ineligible)
        await refuse_and_take_complaint(department, ineligible)

        department.shown.clear()
        await sign_contracts(department, winners)
        await pay(department, winners)
        assert len(department.shown) <= 25, department.shown
        await see_payment_in_cabinet(department, winners[0], layout)
        assert not (await department.open("head", "/cases?late=ever")).select("main tbody tr")
        await review_reports(department, *winners[:2])
        await check_papers(department, ineligible, winners[1])

        overview = await department.open("head")
        assert overview.read("[data-grants] a[href*=stage=owed]") == "Owed 1 100 000 ₸"
        page = await department.open("head", "/grants")
        rows = read_workbook(await page.download(text="All applications"))
        assert [row["Stage"] for row in rows] == ["Closed", "Owed", *["To report"] * (count - 2), "No grant"]
        columns = (
            "Project",
            "Points",
            "Repaid, tenge",
            "Owed, tenge",
            "New jobs",
            "The project's budget: From own funds",
        )
        assert [rows[1][column] for column in columns] == ["=Жоба 1", 14, 200_000, 100_000, 2, 500_000]
        statement = await department.open("head", "/payments/abai/statement")
        expected = {"paid": total, "repaid": 200_000, "owed": 100_000, "available": 40_000_000 - total + 200_000}
        for figure, tenge in expected.items():
            assert f"{tenge:,} ₸".replace(",", " ") == statement.read(f"a[href*=?year=2026&figure={figure}]")
