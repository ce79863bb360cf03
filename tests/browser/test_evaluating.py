"""A browser test of an evaluator's year, on a phone without JavaScript: from adding a body to comparing its result."""

import pytest
from playwright.async_api import Browser, Page, expect

from reglament.demo.evaluation import SCORING_API_PATH, load_sample_evaluations
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

BODY_NAME = "Sports department"
BIN = make_valid_iin_or_bin("99014000777")
PEOPLE = {"evaluator": make_valid_iin_or_bin("70010130599"), "evaluated-body": make_valid_iin_or_bin("70010130699")}
PHONE = DisplaySettings("en", 360)


@pytest.mark.exhaustive
async def test_evaluation_runs_from_a_new_body_to_the_comparison(installation: Installation, browser: Browser) -> None:
    visitors = Visitors(browser, installation.url, {"java_script_enabled": False}, PEOPLE)
    clock = installation.system.nodes["intake"].clock
    before = await clock.now()
    await installation.set_clock("2024-02-05 10:00")
    try:
        await create_user(installation, "evaluator")
        async with visitors.page("evaluator", PHONE) as page:
            await add_body_and_open_year(page)
            await import_facts_table(page)
            for command in ("Close the reporting", "Compute the points", "Send the sheet to the body"):
                await submit_command(page, command)
            [body] = [
                item["id"]
                for item in await installation.operator.get(f"{SCORING_API_PATH}/bodies")
                if item["bin"] == BIN
            ]
            await create_user(installation, "evaluated-body", body=body)
            async with visitors.page("evaluated-body", PHONE) as body_page:
                await body_page.goto("/")
                await click_link(body_page, "With the body")
                await submit_command(body_page, "Object", "A fact is wrong", words="The act was withdrawn.")
                await submit_command(body_page, "Agree")
            await page.goto("/")
            await click_link(page, "An objection to answer")
            await submit_command(page, "Answer", "Reject the objection", words="It stands.")
            await submit_command(page, "Approve")
            pdf_url = await page.get_by_text("All parts").get_by_text("PDF").get_attribute("href")
            assert (await (await page.request.get(pdf_url)).body()).startswith(b"%PDF")
            await page.goto("/")
            await click_link(page, "Compare bodies and years")
            await expect(page.locator("li", has_text=BODY_NAME)).to_contain_text("6 / 10")
    finally:
        await clock.set_time(before)
        await visitors.close()


async def add_body_and_open_year(page: Page) -> None:
    await page.goto("/")
    await submit_command(
        page, "Add a body", "Local executive body", bin=BIN, **{f"name.{c}": BODY_NAME for c in ("kk", "ru", "en")}
    )
    await submit_command(page, "Open a year")
    await page.locator("li", has_text=BODY_NAME).get_by_role("link", name="Institutions").click()


async def import_facts_table(page: Page) -> None:
    """Import a table with an invalid cell, then with an empty cell, and enter the missing fact in the organisation's
    form.
    """
    table = load_sample_evaluations()["evaluation-2022/state-institutions"].table.read_text().replace("2022", "2023")
    await click_link(page, "Import a table")
    for cell, selector, expected in (("much", ".mistakes dt", "I4"), ("", ".lacking", "спорт бөлімі")):
        await expect(page.locator("main form")).to_contain_text(BODY_NAME)
        content = table.replace(";-2000;", f";{cell};").encode()
        await page.set_input_files("[type=file]", {"name": "facts.csv", "mimeType": "text/csv", "buffer": content})
        await page.get_by_role("button", name="Import a table").click()
        await expect(page.locator(selector)).to_contain_text(expected)
    evaluation = page.url
    await click_link(page, "спорт бөлімі")
    await submit_command(
        page, "Report facts", "Document", **{"source.reference": "No. 5", "cells.net-result-before": "-2 000"}
    )
    await page.goto(evaluation)


async def create_user(installation: Installation, role: str, **scope: str) -> None:
    account = {"number": PEOPLE[role], "name": "Айгүл", "password": DEMO_PASSWORD, "grants": [{"role": role, **scope}]}
    await installation.operator.command("/api/intake/v1/accounts", account)


async def click_link(page: Page, link: str) -> None:
    await page.get_by_role("link", name=link).last.click()


async def submit_command(page: Page, command: str, *chosen: str, **typed: str) -> None:
    await page.get_by_role("link", name=command, exact=True).click()
    for label in chosen:
        await page.get_by_label(label, exact=True).check()
    for name, text in typed.items():
        await page.fill(f'[name="{name}"]', text)
    await page.get_by_role("button", name=command).click()
    await expect(page.locator("p.done")).to_be_visible()
