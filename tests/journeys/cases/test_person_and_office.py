"""Earlier help, a report's files, the office's contacts on documents, and what a refused applicant is told."""

from dataclasses import replace
from uuid import UUID

import pytest

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.loading import load_example_case
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.households import EXPERTISE, HARDSHIP, INTAKE, PROVIDER, register_household
from tests.journeys.installation import Installation
from tests.journeys.officials import play_between, prepare_example_case
from tests.journeys.social_assistance import prepare_short_case


def make_site_commission(installation: Installation, unit: str) -> Client:
    return installation.make_client(None, AccountRoleGrant(role=Role.EXECUTOR, provider=f"site-commission/{unit}"))


async def download(installation: Installation, reader: Client, path: str) -> bytes:
    response = await installation.send(reader, path, method="GET")
    assert response.status_code == 200, response.text
    return response.content


async def set_address(installation: Installation, address: str) -> None:
    details = {
        "address": address,
        "hours": "09:00–18:30",
        "telephone": "+77254641234",
        "head_post": "Руководитель отдела",
    }
    await installation.operator.command(f"{INTAKE}/offices/{PROVIDER}/details", details, method="PUT")
    await installation.wait_until_consistent(f"office:{PROVIDER}")


async def test_earlier_help_and_the_account_are_shown_to_the_provider_only(installation: Installation) -> None:
    await prepare_example_case(installation, HARDSHIP)
    first = await prepare_short_case(installation, what="hardship", count="60")
    await first.play_all_actions()
    second = await register_household(installation, "shu", first.applicant.name, "Шу, 14", first.applicant.number)
    head, site = await first.stage.get_client("head"), make_site_commission(installation, "shu")
    history = await head.get(f"{INTAKE}/applications/{second}/history")
    assert [(item["id"], item["outcome"], item["sum"]) for item in history["items"]] == [
        (first.application, "granted", "118920.00")  # 60 MCI of 1,982 tenge
    ]
    assert (history["helped_this_year"], history["sum_this_year"]) == (True, "118920.00")
    assert (await installation.send(site, f"{INTAKE}/applications/{second}/history", method="GET")).status_code == 403
    search, who = f"{INTAKE}/applicants/searches", {"who": first.applicant.number}
    known = await head.command(search, who)
    assert (len(known["history"]["items"]), known["history"]["sum_this_year"]) == (2, "118920.00")
    known = await site.command(search, who)
    assert ([item["id"] for item in known["history"]["items"]], known["details"]["address"]) == ([second], "Шу, 14")
    known = await make_site_commission(installation, "tasty").command(search, who)
    assert (known["details"], known["history"]["items"]) == (None, [])
    logged = "select distinct subject from openings where route like '%/applicants/searches'"
    rows = await installation.system.nodes["intake"].store.pool.fetch(logged)
    assert {row["subject"] for row in rows} >= {first.application, second}
    state = f"/api/notification/v1/applications/{second}"
    assert ((await head.get(state))["payment"]["account_ending"], (await site.get(state))["payment"]) == ("4627", None)
    await first.stage.move_demo_clock(first.parse_local_time("2016-01-05 10:00"))
    history = await head.get(f"{INTAKE}/applications/{second}/history")
    assert (len(history["items"]), history["helped_this_year"], history["sum_this_year"]) == (1, False, "0.00")


@pytest.mark.typesets
async def test_corrected_report_keeps_its_files_and_adds_new_ones(installation: Installation) -> None:
    case = await prepare_example_case(installation, HARDSHIP)
    await case.stage.move_demo_clock(case.parse_local_time("2015-11-23 10:00"))
    application = await register_household(installation, "shu", "Ким Ольга", "с. Шу, ул. Новая, 27")
    site, path = make_site_commission(installation, "shu"), f"/applications/{application}"
    first, second = [
        (await site.command(f"{INTAKE}{path}/documents", files={"file": ("a.pdf", make_sample_scan_pdf(text))}))["id"]
        for text in ("first", "second")
    ]
    report = {"step": "household", "outcome": "positive", "findings": "Угля нет."}
    too_many = [{"digest": "0" * 64, "more_digests": [f"{n:064}" for n in range(1, 20)]}, first]
    refused = {"code": "too-many-files", "status": 422}
    await installation.send_refused(site, f"{EXPERTISE}{path}/reports", report | {"attachments": too_many}, **refused)
    await installation.send_ok(site, f"{EXPERTISE}{path}/reports", report | {"attachments": [first, first]})
    correction = report | {"reason": "Акт подписан позже", "attachments": [{"code": "act", "digest": second}]}
    corrections = f"{EXPERTISE}{path}/reports/corrections"
    await installation.send_refused(
        site, corrections, correction | {"files_seen": []}, code="materials-changed", status=409
    )
    await installation.send_ok(site, corrections, correction | {"files_seen": [first]})
    await installation.wait_until_consistent(application)
    [filed] = (await site.get(INTAKE + path))["reports"]
    assert [(file["title"], file["digest"]) for file in filed["attachments"]] == [
        ("Attachment", first),
        ("Signed act", second),
    ]
    assert await download(installation, site, f"{INTAKE}{path}/documents/{second}") == make_sample_scan_pdf("second")
    printed = extract_pdf_text(await download(installation, site, f"{EXPERTISE}{path}/reports/household/paper"))
    assert "ул. Новая, 27" in printed
    assert second in printed


@pytest.mark.usefixtures("paper_sittings")
@pytest.mark.typesets
async def test_refusal_has_a_letterhead_and_remedies_and_never_changes(installation: Installation) -> None:
    case = await prepare_example_case(installation, HARDSHIP)
    case = ExampleCaseDriver(case.stage, load_example_case(HARDSHIP, "refused")[1])
    case.applicant = replace(case.applicant, name="Сейітова Күләш")
    await set_address(installation, "ул. Абая, 12")
    await play_between(case, "register")
    await installation.wait_until_consistent(case.application)
    applicant, path = await case.get_applicant_client(), f"/applications/{case.application}"
    papers = [
        p for api in ("intake", "commission", "cabinet") for p in await applicant.get(f"/api/{api}/v1{path}/papers")
    ]
    href = {paper["kind"]: paper["href"] for paper in papers}
    refusal = await download(installation, applicant, href["refusal"])
    text = extract_pdf_text(refusal)
    for expected in ("ул. Абая, 12", "+7 725 464 12 34", "Руководитель отдела", "№ 241), §24.3", "Ваше заявление"):
        assert expected in text
    await set_address(installation, "ул. Новая, 1")
    assert await download(installation, applicant, href["refusal"]) == refusal
    for kind, address in (("receipt", "ул. Новая, 1"), ("notice", "ул. Абая, 12")):  # the clerk has signed the notice
        text = extract_pdf_text(await download(installation, applicant, href[kind]))
        assert address in text
        assert "заявк" not in text.lower()
    assert "Как обжаловать" in text
    work, notice = (
        await installation.system.nodes["notification"].begin_unit_of_work(),
        UUID(href["notice"].split("/")[-2]),
    )
    email = await compose_email_to_applicant(work, MailSettings(host="127.0.0.1"), case.application, notice)
    assert email is not None
    for expected in ("ул. Новая, 1", "+7 725 464 12 34", "§24.3"):
        assert expected in email.get_content()
    member = await case.stage.get_client("member-1")
    page = await installation.http.get(f"/cases/{case.application}", headers={"Cookie": f"session={member.token}"})
    assert (page.status_code, "§24.3" in page.text) == (200, True)
    remedies = (await applicant.get(INTAKE + path))["remedies"]
    assert "§24.3" in remedies["basis"]
    assert (remedies["term"], remedies["complain_by"]) == (None, None)  # the Code was not yet in force in 2015
