"""The auditor sees who logged in and who granted what. A citizen sees which office opened their data."""

import html
import re

import httpx
import pytest

from reglament.demo.people import DEMO_PASSWORD
from services.portal.identity.logs import security_log as log_page
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.filing import COMMISSION, INTAKE, create_registered_application, form_separate_body
from tests.journeys.identity.role_holders import AUDITOR, EXECUTOR, Official
from tests.journeys.installation import Installation

ADDRESS = "203.0.113.7"
BEHIND_PROXY = {"X-Forwarded-For": ADDRESS}
DISCLOSURES = f"{INTAKE}/accounts/me/disclosures"


def get_visible_text(response: httpx.Response) -> str:
    assert response.status_code == 200, response.text
    main = response.text.partition("<main")[2].partition("</main>")[0]
    return " ".join(html.unescape(re.sub("<[^>]*>", "", main)).split())


async def test_log_shows_logins_failures_refusals_and_grants_with_their_source(installation: Installation) -> None:
    official = await Official.create(installation, EXECUTOR | {"role": "chancellery"})
    async with httpx.AsyncClient(base_url=installation.url, headers=BEHIND_PROXY, trust_env=False) as browser:
        for password in ("қате құпиясөз", DEMO_PASSWORD):
            await browser.post("/login", data={"number": official.number, "password": password})
        assert (await browser.get("/")).status_code == 200
        assert [(await browser.get("/system")).status_code for _ in range(2)] == [403, 403]
        await browser.post("/logout")
    log = await installation.operator.get(f"{INTAKE}/security-log", account=official.account)
    entries = [(e["kind"], e["source"], e["way"]) for e in reversed(log["items"])]
    assert [*dict.fromkeys(entries)] == [
        ("role-granted", "127.0.0.1", None),
        ("password-set", "127.0.0.1", None),
        ("login-failed", ADDRESS, "password"),
        ("login", ADDRESS, "password"),
        ("access-refused", ADDRESS, None),
        ("logout", ADDRESS, None),
    ]
    routes = [e["details"]["route"] for e in log["items"] if e["kind"] == "access-refused"]
    assert len(routes) == len(set(routes))
    assert official.number not in str(log)
    in_commission = await installation.operator.get(f"{COMMISSION}/security-log", account=official.account)
    assert not [
        e for e in in_commission["items"] if e["details"]["route"].endswith("/current-work")
    ]  # the home page tried it
    operator = installation.make_client(None, AccountRoleGrant(role=Role.OPERATOR))
    await installation.send_refused(operator, f"{INTAKE}/security-log", method="GET", code="wrong-role", status=403)


async def test_auditors_pages_show_roles_and_seats_that_were_given_back(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    official = await Official.create(installation, EXECUTOR)
    seat = {"account": official.account, "seat": "member"}
    body = f"{COMMISSION}/bodies/{await form_separate_body(installation, ['chair'])}"
    await installation.operator.command(f"{body}/appointments", seat | {"since": "2019-01-01"})
    await official.change("revocations", EXECUTOR)
    await installation.operator.command(f"{body}/reliefs", seat | {"until": "2019-02-01"})
    browser = await (await Official.create(installation, AUDITOR)).open_browser()
    person = get_visible_text(await browser.get(f"/people/{official.account}"))
    assert re.search("Past roles Executor.*Granted: .* command line Revoked: .* command line", person)

    monkeypatch.setattr(log_page, "ENTRIES_PER_PAGE", 3)
    found = await browser.post("/audit/log", data={"who": official.number, "kind": "roles", "since": "2020-01-01"})
    first = await browser.get(found.headers["location"])
    second = await browser.get(
        "/audit/log" + html.unescape(re.findall(r'href="(\?[^"]*from=[^"]*)">Next', first.text)[0])
    )
    assert [re.findall(r"(\w+ \w+): Дана Ермекова", get_visible_text(page)) for page in (first, second)] == [
        ["Seat removed", "Role revoked", "Seat granted"],
        ["Role granted"],
    ]
    assert "No matching entries" in get_visible_text(await browser.get("/audit/log?until=2020-01-01"))
    for period in ("since=2026-02-02&until=2026-02-01", "since=yesterday", "until=9999-12-31"):
        refused = await browser.get(f"/audit/log?{period}")
        assert (refused.status_code, "The period isn&#39;t valid" in refused.text) == (422, True)
    await browser.aclose()


async def test_citizen_sees_which_office_opened_their_data_but_not_the_official(installation: Installation) -> None:
    filing, other_filing = (
        await create_registered_application(installation),
        await create_registered_application(installation),
    )
    await installation.wait_until_consistent(filing.id)
    citizen, stranger = (installation.make_applicant_client(f.account) for f in (filing, other_filing))
    await citizen.get(filing.path)
    await installation.get("head", f"/api/notification/v1/applications/{filing.id}")
    await installation.operator.get(f"{INTAKE}/accounts/{filing.account}")

    own = await citizen.get(DISCLOSURES)
    [link] = [link for link in own["elsewhere"] if link.startswith("/api/notification")]
    [by_head] = (await installation.send(citizen, link, method="GET")).json()["items"]
    assert (own["items"][0]["reader"], own["items"][0]["what"]) == ("operator, auditor", "the account")
    assert (by_head["reader"], by_head["application"]) == ("head of the provider", filing.id)
    assert "Karaganda" in by_head["office"]
    assert all(item["office"] == by_head["office"] for item in own["items"][1:])
    assert installation.get_account_id("head") not in str(by_head)
    assert (await installation.send(stranger, link, method="GET")).status_code == 404

    async with httpx.AsyncClient(
        base_url=installation.url, cookies={"session": citizen.token}, trust_env=False
    ) as browser:
        page = get_visible_text(await browser.get("/account/disclosures?lang=en"))
    assert page.index("Operator, auditor") < page.index("Head") < page.index(by_head["office"][1:])

    grants = [
        AccountRoleGrant(role=Role.HEAD, provider="karaganda-region"),
        AccountRoleGrant(role=Role.EXECUTOR, provider="atyrau-region"),
    ]
    await installation.make_client(None, *grants).get(filing.path)
    latest = (await citizen.get(DISCLOSURES))["items"][0]
    assert (latest["reader"], latest["number"]) == ("head of the provider", by_head["number"])
