"""An evaluator's year, from adding a body to comparing its result."""

from reglament.demo.evaluation import SCORING_API_PATH, load_sample_evaluations
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from shared.texts.languages import LANGUAGES
from tests.browser.plain_page import PlainPage, read_text
from tests.browser.visitors import Visitors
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
    names = {f"name.{language}": BODY_NAME for language in LANGUAGES}
    await run_command(page, "Add a body", "Local executive body", bin=BIN, **names)
    await run_command(page, "Open a year")
    await page.follow("main li a", "Institutions")
    await import_facts_table(page)
    for command in ("Close the reporting", "Compute the points", "Send the sheet to the body"):
        await run_command(page, command)

    [body] = [
        item["id"] for item in await installation.operator.get(f"{SCORING_API_PATH}/bodies") if item["bin"] == BIN
    ]
    await create_user(installation, "evaluated-body", body=body)
    body_page = await visitors.open_plain("evaluated-body", "/")
    await body_page.follow(text="With the body")
    await run_command(body_page, "Object", "A fact is wrong", words="The act was withdrawn.")
    await run_command(body_page, "Agree")

    await page.goto("/")
    await page.follow(text="An objection to answer")
    await run_command(page, "Answer", "Reject the objection", words="It stands.")
    await run_command(page, "Approve")
    assert (await page.download("a[href*=?whole]", "PDF")).startswith(b"%PDF")
    await page.goto("/")
    await page.follow(text="Compare bodies and years")
    assert "6 / 10" in read_text(page.find("li", BODY_NAME))


async def import_facts_table(page: PlainPage) -> None:
    """Import a table with an invalid cell, then with an empty cell, and enter the missing fact in a form."""
    table = load_sample_evaluations()["evaluation-2022/state-institutions"].table.read_text().replace("2022", "2023")
    await page.follow(text="Import a table")
    for cell, status, selector, expected in (
        ("much", 422, ".mistakes dt", "I4"),
        ("", 200, ".lacking", "спорт бөлімі"),
    ):
        assert BODY_NAME in page.read("main form")
        await page.submit({"file": ("facts.csv", table.replace(";-2000;", f";{cell};").encode())}, status=status)
        assert expected in page.read(selector)
    evaluation = page.response.url
    await page.follow(".lacking a", "спорт бөлімі")
    await run_command(
        page, "Report facts", "Document", **{"source.reference": "No. 5", "cells.net-result-before": "-2 000"}
    )
    await page.goto(evaluation)


async def create_user(installation: Installation, role: str, **scope: str) -> None:
    account = {"number": PEOPLE[role], "name": "Айгүл", "password": DEMO_PASSWORD, "grants": [{"role": role, **scope}]}
    await installation.operator.command("/api/intake/v1/accounts", account)


async def run_command(page: PlainPage, command: str, *labels: str, **typed: str) -> None:
    await page.follow(text=command)
    ticked = [page.find("label", label).find("input") for label in labels]
    await page.submit({box.get("name"): box.get("value") for box in ticked} | typed, command)
    assert page.select("p.done")
