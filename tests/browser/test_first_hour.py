"""The installation guide's way from an empty machine to the first application, clicked on a phone without JavaScript."""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

from playwright.async_api import Browser, Page, expect

from reglament.demo.people import PASSWORD, numbered
from tests.browser.test_evaluating import PHONE, follow, given
from tests.browser.visitors import Visitors
from tests.faults.process import System
from tests.support.waiting import eventually

OPERATOR, CLERK, APPLICANT = numbered("64040430004"), numbered("85031545001"), numbered("90010140001")
CODE = re.compile(r"\w{5}-\w{5}-\w{3}")
PROVIDER, SERVICE = "Department of Abai", "Grant for a new business idea"


async def test_an_operator_who_knows_only_what_was_printed_comes_to_a_receipt(browser: Browser, tmp_path: Path) -> None:
    with System(tmp_path / "home", demonstration=False) as system:
        await system.ready()
        await eventually(lambda: asyncio.to_thread(lambda: "with the code" in system.said()))
        [printed] = re.findall(f"with the code ({CODE.pattern})", system.said())
        visitors = Visitors(browser, system.url, {"java_script_enabled": False})
        try:
            async with visitors.page("", PHONE) as page:
                await page.goto("/")
                await sent(page, code=printed, number=OPERATOR, name="Арман Тұрсынов", password=PASSWORD)
                await introduced(page)
                code = await employed(page)
                await page.context.clear_cookies(name=re.compile("^(?!lang$)"))
                await page.goto("/login")
                await follow(page, "Choose a password")
                await sent(page, number=CLERK, code=code, password=PASSWORD)
                await registered(page)
                await expect(page.locator("main")).to_contain_text(re.compile(r"ABA/\d{4}/000001"))
                await expect(page.locator("main")).to_contain_text(CODE)
        finally:
            await visitors.leave()


async def introduced(page: Page) -> None:
    """Shymkent's grant, which takes applications only during a call."""
    before, ahead = (datetime.now(UTC).date() + timedelta(days=days) for days in (-7, 7))
    await follow(page, "Choose a regulation")
    await follow(page, "Shymkent")
    await page.locator("section", has_text=SERVICE).get_by_role("link", name="Introduce it in your region").click()
    names = {f"name.{language}": PROVIDER for language in ("kk", "ru", "en")}
    days = dict.fromkeys(("adopted", "registered", "since"), str(before))
    await sent(page, code="abai-2027", prefix="ABA", number="12/3", registered_as="7001", **names, **days)
    await given(page, "Announce a call for applications", opens=f"{before}T09:00", closes=f"{ahead}T18:00")
    await follow(page, "What to set up before work can begin")


async def employed(page: Page) -> str:
    """Somebody for the chancellery; their one-time code."""
    await follow(page, "Roles that nobody holds")
    await follow(page, "chancellery")
    await sent(page, number=CLERK, name="Сәуле Ахметова")
    await follow(page, "Give a one-time code")
    await sent(page)
    return await page.locator("p.code").inner_text()


async def registered(page: Page) -> None:
    await page.locator("main .button").click()
    await follow(page, SERVICE)
    await follow(page, "Register an application")
    for choice in ("[value=entrepreneur]", "[name='applicant.language'][value=kk]", "[name=consent]"):
        await page.check(choice)
    for sheets in await page.locator("[name$='.sheets']").all():
        await sheets.fill("2")
    applicant = {"applicant.number": APPLICANT, "applicant.name": "Әлия", "applicant.phone": "8 701 123 45 67"}
    project = {"project.title": "Наубайхана", "project.kind_of_activity": "Нан", "project.amount": "3 000 000"}
    await sent(page, **applicant, **project)


async def sent(page: Page, **typed: str) -> None:
    for name, text in typed.items():
        await page.fill(f'main [name="{name}"]', text)
    await page.locator("main form button").first.click()
    await expect(page.locator("#errors")).to_have_count(0)
