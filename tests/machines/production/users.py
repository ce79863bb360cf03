"""What people do through the proxy beside the workload: watch a case, and upload large scans."""

import asyncio
import hashlib
import json
import os
import ssl
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple, Self

import httpx
from playwright.async_api import Page, expect
from websockets.asyncio.client import connect

from reglament.client.client import Client
from reglament.demo.login import log_in_with_certificate
from reglament.demo.online_filing import DRAFTS_PATH
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from reglament.demo.seed_data import list_provider_codes
from reglament.examples.format import ScriptedCaseAction
from shared.procedure.editions import load_all_editions
from tests.browser.plain_page import PlainPage
from tests.faults.plans import HARDSHIP_PROCEDURE
from tests.faults.workload import PlanDriver, Workload
from tests.support.scans import PNG_START, build_png_chunk
from tests.support.sockets import receive_frame
from tests.support.waiting import TEST_TIMEOUT_SECONDS

ROLE_COUNT = 100
SCAN_BYTES = 17_000_000
UPLOADS_AT_ONCE = 6
TIMEOUT_MILLISECONDS = TEST_TIMEOUT_SECONDS * 1000


async def log_in_with_many_roles(page: Page, operator: Client) -> None:
    editions = load_all_editions()
    in_order = [editions[HARDSHIP_PROCEDURE], *editions.values()]
    offices = dict.fromkeys(code for published in in_order for code in list_provider_codes(published.edition))
    roles = ("executor", "chancellery", "head", "site-commission")
    grants = [{"role": role, "provider": office} for office in offices for role in roles][:ROLE_COUNT]
    assert len(grants) == ROLE_COUNT
    account = {"number": make_valid_iin_or_bin("75010130777"), "name": "Ерлан Көпжасаров", "password": DEMO_PASSWORD}
    await operator.command("/api/intake/v1/accounts", {**account, "grants": grants})
    page.set_default_timeout(TIMEOUT_MILLISECONDS)
    await page.goto("/login?lang=en")
    await page.fill("#number", account["number"])
    await page.fill("#password", DEMO_PASSWORD)
    async with page.expect_navigation() as navigation:
        await page.press("#password", "Enter")
    assert (await navigation.value).status == 200
    assert {"__Host-session", "__Host-session-2"} <= {cookie["name"] for cookie in await page.context.cookies()}


@dataclass
class WatchedCase:
    """One of the workload's cases, which moves only when it is told to. Its page is opened once, and stays open."""

    driver: PlanDriver
    acts: Iterator[ScriptedCaseAction]
    page: Page
    tls: ssl.SSLContext

    @classmethod
    async def open(cls, workload: Workload, page: Page, tls: ssl.SSLContext) -> Self:
        plan = next(plan for plan in workload.plans if plan.name == "complaint-dismissed")
        driver = PlanDriver(workload.stages[plan.procedure], plan.script, plan=plan, bank=workload.bank)
        workload.drivers.append(driver)
        case = cls(driver, iter(plan.script.acts), page, tls)
        await driver.perform_at_current_time(next(case.acts))
        await page.goto(f"/cases/{driver.application}")
        return case

    async def require_live_updates(self) -> None:
        """Take the next step, and expect it on the open page and on the applicant's WebSocket."""
        current_step = self.page.locator("section.now").first
        shown = await current_step.text_content()
        applicant = await self.driver.get_applicant_client()
        address = applicant.http.base_url.copy_with(scheme="wss", path="/api/cabinet/v1/live")
        async with connect(str(address), ssl=self.tls, proxy=None, open_timeout=TEST_TIMEOUT_SECONDS) as socket:
            await socket.send(json.dumps({"token": applicant.token, "application": self.driver.application}))
            first = await receive_frame(socket)
            await self.driver.perform_at_current_time(next(self.acts))
            async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
                while (await receive_frame(socket)).get("state") in (None, first["state"]):
                    pass
        await expect(current_step).not_to_have_text(shown, timeout=TIMEOUT_MILLISECONDS)
        await self.page.locator("#offline").wait_for(state="hidden")

    async def finish(self) -> None:
        for act in self.acts:
            await self.driver.perform_at_current_time(act)
        self.driver.is_finished = True


class UploadedScan(NamedTuple):
    applicant: str
    draft: str
    digest: str

    async def require_intact(self, http: httpx.AsyncClient) -> None:
        applicant = await log_in_with_certificate(http, self.applicant)
        response = await http.get(
            f"{DRAFTS_PATH}/{self.draft}/documents/{self.digest}",
            headers={"Authorization": f"Bearer {applicant.token}"},
            timeout=TEST_TIMEOUT_SECONDS,
        )
        assert hashlib.sha256(response.raise_for_status().content).hexdigest() == self.digest


async def upload_large_scans(http: httpx.AsyncClient, tls: ssl.SSLContext) -> list[UploadedScan]:
    """Let several applicants attach a scan at the same moment, half of them in the portal and half through the API."""
    together = asyncio.Barrier(UPLOADS_AT_ONCE)

    async def upload(index: int) -> UploadedScan:
        number = make_valid_iin_or_bin(f"7602024{index}550")
        applicant = await log_in_with_certificate(http, number)
        draft = (await applicant.command(DRAFTS_PATH, {"procedure": HARDSHIP_PROCEDURE}))["id"]
        pixels = build_png_chunk(b"IDAT", zlib.compress(os.urandom(SCAN_BYTES), level=0))
        scan = PNG_START + pixels + build_png_chunk(b"IEND", b"")
        await together.wait()
        await (_attach_in_portal(applicant, draft, scan, tls) if index % 2 else _attach_by_api(applicant, draft, scan))
        return UploadedScan(number, draft, hashlib.sha256(scan).hexdigest())

    return await asyncio.gather(*map(upload, range(UPLOADS_AT_ONCE)))


async def _attach_by_api(applicant: Client, draft: str, scan: bytes) -> None:
    files = {"file": ("scan.png", scan)}
    uploaded = await applicant.command(f"{DRAFTS_PATH}/{draft}/documents", files=files, timeout=TEST_TIMEOUT_SECONDS)
    documents = [{"code": "identity", "digest": uploaded["id"]}]
    await applicant.command(f"{DRAFTS_PATH}/{draft}/package", {"documents": documents})


async def _attach_in_portal(applicant: Client, draft: str, scan: bytes, tls: ssl.SSLContext) -> None:
    async with httpx.AsyncClient(
        base_url=applicant.http.base_url,
        cookies={"__Host-session": applicant.token},
        transport=httpx.AsyncHTTPTransport(verify=tls),
        follow_redirects=True,
        timeout=TEST_TIMEOUT_SECONDS,
    ) as browser:
        page = PlainPage(browser)
        await page.goto(f"/drafts/{draft}")
        await page.follow("[data-command=give-documents]")
        await page.submit({"documents.identity.scan": ("scan.png", scan)})
