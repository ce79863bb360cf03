"""A session continues after its first access token expires, in every service and on an open page."""

import pytest

from reglament.demo.people import DEMO_PASSWORD
from tests.journeys.filing import CABINET, INTAKE, create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.live import watch_cabinet
from tests.support.sockets import record_socket_expiries, renew_token


class TestTokenRenewal:
    async def test_renewed_token_keeps_the_cabinet_and_its_socket_open(
        self, installation: Installation, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        expiries = record_socket_expiries(monkeypatch)
        filing = await create_registered_application(installation)
        receipt = await installation.get("clerk", f"{filing.path}/receipt")
        credentials = {"number": filing.number, "password": DEMO_PASSWORD}
        claim = {**credentials, "application": receipt["number"], "code": receipt["code"]}
        await installation.send_ok(installation.make_client(), f"{INTAKE}/accounts/claims", claim)
        session = (await installation.http.post(f"{INTAKE}/sessions", json=credentials)).json()
        await installation.wait_until_consistent(filing.id)
        async with watch_cabinet(
            installation, installation.make_applicant_client(filing.account, lifetime_seconds=300).token
        ) as page:
            await page.wait_for_version(1)
            request = {"renewal": session["renewal"]}
            renewed = (await installation.http.post(f"{INTAKE}/sessions/renewals", json=request)).json()
            await renew_token(page.socket, renewed["token"], *expiries)
            await filing.refuse()
            assert (await page.wait_for_version(2))["application"] == filing.id
        bearer = {"Authorization": f"Bearer {renewed['token']}"}
        applications = (await installation.http.get(f"{CABINET}/applications", headers=bearer)).json()
        assert [item["id"] for item in applications["items"]] == [filing.id]
