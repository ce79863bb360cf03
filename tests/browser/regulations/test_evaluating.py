"""An evaluator's year, from adding a body to comparing its result."""

from playwright.async_api import expect

from reglament.demo.evaluation import SCORING_API_PATH, load_sample_evaluations
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

BODY_NAME = "Sports department"
BIN = make_valid_iin_or_bin("99014000777")
PEOPLE = {"evaluator": make_valid_iin_or_bin("70010130599"), "evaluated-body": make_valid_iin_or_bin("70010130699")}


async def test_evaluation_runs_from_a_new_body_to_the_comparison(
    installation: Installation, visitors: Visitors
) -> None:
    visitors.numbers |= PEOPLE
    await installation.set_clock("2024-02-05 10:00")
    await create_user(installation, "evaluator")
    page = await visitors.open_plain("evaluator", "/")
    await run_command(page, "Add a body", "Local executive body", bin=BIN, **{"name.kk": "Спорт", "name.ru": BODY_NAME})
    await run_command(page, "Open a year")
    await page.follow("[data-label=Institutions] a")
    await import_facts_table(page)
    await page.goto("/")
    await page.follow("[data-label*=Partnerships] a")
    await import_table_with_a_remark(visitors, page.response.url.path)
    await page.goto("/")
    await run_batch(page, "Compute the points (2)", button="Compute and send at once")
    assert "Not delivered" in page.read("#board")

    [body] = [
        item["id"] for item in await installation.operator.get(f"{SCORING_API_PATH}/bodies") if item["bin"] == BIN
    ]
    await run_batch(page, "Record deliveries (2)", {f"on.{body}": "2024-02-05"})
    await create_user(installation, "evaluated-body", body=body)
    body_page = await visitors.open_plain("evaluated-body", "/")
    await body_page.follow("[data-label=Institutions] a")
    scan = {"scans.files.scan": ("act.pdf", make_sample_scan_pdf("act"))}
    await run_command(body_page, "Object", "A fact is wrong", words="The act was withdrawn.", **scan)
    await page.goto("/")
    await page.follow("#board a", "An objection to answer")
    assert await page.download("a", "Attachment") == make_sample_scan_pdf("act")
    await run_command(page, "Answer", "Reject the objection", words="It stands.")
    await run_command(page, "Remove the file", reason="It names a nurse.")
    assert "It names a nurse." in page.read()

    await installation.set_clock("2024-02-20 10:00")  # Ten working days from 5 February end on the 19th.
    await approve_while_one_sheet_changes(page, await visitors.open_plain("evaluator", page.response.url.path))
    await page.follow("#failures a")
    assert (await page.download("a[href*=?whole]", "PDF")).startswith(b"%PDF")
    await page.goto("/")
    await page.follow(text="Comparison")
    assert page.read(".tabs [aria-current]") == "Partnerships"
    assert f"{load_sample_evaluations()['evaluation-2022/llp-interests'].expect.total} / 16" in page.read("table")


async def import_table_with_a_remark(visitors: Visitors, sheet: str) -> None:
    """The form polls the import's progress. A poll must not bring the empty form back over the result."""
    table = "\n".join(f"{line};Note" for line in read_sample_table("llp-interests").splitlines())
    async with visitors.page("evaluator", DisplaySettings("en")) as tab:
        await tab.goto(f"{sheet}/import-table")
        await tab.set_input_files("[type=file]", {"name": "a.csv", "mimeType": "text/csv", "buffer": table.encode()})
        await tab.click("main form button")
        await expect(tab.locator("p.done")).to_be_visible()
        await tab.evaluate("fresh()")
        await tab.get_by_role("link", name="Continue").click()
        await expect(tab.locator("#points")).to_be_visible()


async def approve_while_one_sheet_changes(page: PlainPage, sheet_page: PlainPage) -> None:
    """The changed sheet is named and the other is approved, also when the form is sent twice."""
    await page.goto("/")
    await page.follow(text="Approve the sheets (2)")
    await run_command(sheet_page, "Reopen the evaluation", reason="A late report.")
    await run_batch(sheet_page, "Compute the points")
    await page.submit()
    for _ in range(2):
        assert page.read("h1") == "1 done, 1 failed"
        assert page.read("#failures").startswith(f"{BODY_NAME}: Institutions The sheet has changed")
        await page.reload()


async def run_batch(page: PlainPage, link: str, typed: dict[str, str] | None = None, button: str = "") -> None:
    await page.follow(text=link)
    await page.submit(typed or {}, button)
    assert page.select("p.done")


def read_sample_table(part: str) -> str:
    return load_sample_evaluations()[f"evaluation-2022/{part}"].table.read_text().replace("2022", "2023")


async def import_facts_table(page: PlainPage) -> None:
    """Import a table with an invalid cell, then with an empty cell, and enter the missing fact in a form."""
    table = read_sample_table("state-institutions")
    await page.follow(text="Import a table")
    for cell, status, selector, expected in (
        ("much", 422, "#mistakes dt", "I4"),
        ("", 200, "#lacking", "спорт бөлімі"),
    ):
        assert BODY_NAME in page.read("main form")
        await page.submit({"file": ("facts.csv", table.replace(";-2000;", f";{cell};").encode())}, status=status)
        assert expected in page.read(selector)
    evaluation = page.response.url
    await page.follow("#lacking a", "спорт бөлімі")
    await run_command(
        page,
        "Report facts",
        "Document",
        button="Save",
        **{"source.reference": "No. 5", "cells.net-result-before": "-2 000"},
    )
    await page.goto(evaluation)


async def create_user(installation: Installation, role: str, **scope: str) -> None:
    account = {"number": PEOPLE[role], "name": "Айгүл", "password": DEMO_PASSWORD, "grants": [{"role": role, **scope}]}
    await installation.operator.command("/api/intake/v1/accounts", account)


async def run_command(page: PlainPage, command: str, *labels: str, button: str = "", **typed: str) -> None:
    await page.follow(text=command)
    ticked = [page.find("label", label).find("input") for label in labels]
    await page.submit({box.get("name"): box.get("value") for box in ticked} | typed, button or command)
    assert page.select("p.done")
