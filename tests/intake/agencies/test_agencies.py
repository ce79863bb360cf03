"""Tests of the routes that manage agencies, and of the token route."""

from base64 import b64encode
from typing import Any

import pytest
from fastapi import Request
from httpx import ASGITransport, AsyncClient

from reglament.client.client import Answered
from reglament.gateway.cors import add_cors
from services.intake.agencies.agency.access import load_calling_agency, require_agency_permission
from services.intake.agencies.agency.refusals import AgencyLacksRight
from services.intake.main import create_agencies_app
from shared.identity.agencies import AgencyRight
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import TokenRevoked, verify_token
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, PREFIX, PROVIDER, SECRET, IntakeClient
from tests.support.agencies import AGENCIES_API, DEFAULT_SETTINGS, MANAGEMENT_API, add_agency

TOKEN_PATH = f"{AGENCIES_API}/token"
GRANT = {"grant_type": "client_credentials"}


async def list_security_entries(counter: IntakeClient) -> list[dict[str, Any]]:
    return list(reversed((await counter.get("/security-log", Role.AUDITOR)).json()["items"]))


async def test_agency_gets_tokens_from_its_addition_until_its_end(counter: IntakeClient) -> None:
    first = await add_agency(counter.operator, "cases", "pay", name="treasury", title="Қазынашылық")
    response = await first.request_token()
    token = response.json()["access_token"]
    assert response.json() == {"access_token": token, "token_type": "Bearer", "expires_in": 300}
    assert (response.headers["Cache-Control"], response.headers["Pragma"]) == ("no-store", "no-cache")
    caller = verify_token(counter.key.public_key(), token)
    assert caller.grants == (AccountRoleGrant(role=Role.AGENCY), AccountRoleGrant(role=Role.PAYER, provider=PROVIDER))
    assert caller.agency
    assert (caller.agency.title, caller.agency.procedures) == ("Қазынашылық", (IDEAS_PROCEDURE,))

    request = Request({"type": "http", "app": counter.app})
    require_agency_permission(await load_calling_agency(request, caller), AgencyRight.PEOPLE, AgencyRight.PAY)
    await first.change(rights=["cases"])
    with pytest.raises(AgencyLacksRight):
        require_agency_permission(await load_calling_agency(request, caller), AgencyRight.PAY)

    second = await first.renew()
    for valid in (first, second):
        assert not verify_token(counter.key.public_key(), (await valid.log_in()).token).has_role(Role.PAYER)
    await second.end()
    assert (await second.request_token()).json() == {"error": "invalid_client"}
    with pytest.raises(TokenRevoked):
        await load_calling_agency(request, caller)
    with pytest.raises(Answered, match="409 agency-name-taken"):
        await add_agency(counter.operator, "cases", name="treasury")

    entries = await list_security_entries(counter)
    assert " ".join(entry["kind"] for entry in entries) == (
        "agency-added login agency-changed agency-renewed agency-ended login-failed"
    )
    assert entries[0]["details"] == {"agency": "treasury", "rights": "cases pay", "procedures": IDEAS_PROCEDURE}
    assert {entry["subject"] for entry in entries} == {str(caller.account)}


async def test_only_a_prompt_retry_repeats_the_secrets_and_nothing_stores_them(counter: IntakeClient) -> None:
    operator, body = counter.operator, {"name": "treasury", "rights": ["cases"], **DEFAULT_SETTINGS}
    secrets = await operator.command(MANAGEMENT_API, body, key="once")
    assert await operator.command(MANAGEMENT_API, body, key="once") == secrets
    await operator.command(f"{MANAGEMENT_API}/treasury/renewals")
    with pytest.raises(Answered, match="agency-secrets-already-issued"):
        await operator.command(MANAGEMENT_API, body, key="once")

    stored = [str(await operator.get(MANAGEMENT_API))]
    for table in ("events", "answers", "security_log"):
        stored.append(await counter.node.store.pool.fetchval(f"select string_agg(t::text, ' ') from {table} t"))
    assert [text for text in stored if secrets["client_secret"] in text or secrets["hook_secret"] in text] == []


async def test_token_route_follows_oauth(counter: IntakeClient) -> None:
    agency, post = await add_agency(counter.operator, "cases", name="tax-office"), counter.client.post
    right, in_form = (
        (agency.name, agency.client_secret),
        {"client_id": agency.name, "client_secret": agency.client_secret},
    )
    assert (await post(TOKEN_PATH, data=GRANT | in_form)).status_code == 200
    assert (await post(TOKEN_PATH, data=GRANT, auth=("tax%2Doffice", agency.client_secret))).status_code == 200

    form_type = {"Content-Type": "application/x-www-form-urlencoded"}
    requests: list[tuple[str, dict[str, Any]]] = [
        ("invalid_client", {"data": GRANT}),
        ("invalid_client", {"data": GRANT, "auth": (agency.name, agency.hook_secret)}),
        ("invalid_client", {"data": GRANT, "auth": ("nobody\x00", "құпия")}),
        ("invalid_client", {"data": GRANT, "auth": (agency.name, "құпия")}),
        ("invalid_client", {"data": GRANT, "headers": {"Authorization": "Basic ???"}}),
        ("invalid_client", {"data": GRANT, "headers": {"Authorization": f"Basic {b64encode(b'no colon').decode()}"}}),
        ("invalid_request", {"auth": right}),
        ("invalid_request", {"json": GRANT, "auth": right}),
        ("invalid_request", {"data": GRANT | in_form, "auth": right}),
        ("invalid_request", {"data": {"grant_type": ["client_credentials"] * 2}, "auth": right}),
        ("invalid_request", {"content": b"grant_type=%ff", "headers": form_type, "auth": right}),
        ("unsupported_grant_type", {"data": {"grant_type": "password"}, "auth": right}),
    ]
    for error, request in requests:
        response = await post(TOKEN_PATH, **request)
        assert (response.status_code, response.json()["error"]) == (401 if error == "invalid_client" else 400, error)
        assert ("WWW-Authenticate" in response.headers) == (error == "invalid_client")
    assert (await post(TOKEN_PATH, data=GRANT | {"scope": "x" * 40_000}, auth=right)).status_code == 413


async def test_wrong_secrets_are_throttled_without_locking_the_agency_out(counter: IntakeClient) -> None:
    agency = await add_agency(counter.operator, "cases")
    responses = [await counter.client.post(TOKEN_PATH, data=GRANT, auth=(agency.name, "wrong")) for _ in range(11)]
    assert [response.status_code for response in responses] == [401] * 10 + [429]
    assert 0 < int(responses[-1].headers["Retry-After"]) <= 300
    assert (await agency.request_token()).status_code == 200
    kinds = [entry["kind"] for entry in await list_security_entries(counter)]
    assert kinds == ["agency-added", *["login-failed"] * 10, "locked-out", "login"]


async def test_accounts_and_agencies_cannot_take_each_others_roles(counter: IntakeClient) -> None:
    for role in (Role.AGENCY, Role.PAYER):
        account = {"number": IIN, "name": "Official", "grants": [{"role": role, "provider": PROVIDER}]}
        with pytest.raises(Answered, match="422 role-only-for-agencies"):
            await counter.operator.command(f"{PREFIX}/accounts", account)
    client = await (await add_agency(counter.operator, "people", "pay")).log_in()
    with pytest.raises(Answered, match="403 wrong-role"):
        await client.get(f"{PREFIX}/accounts/me")
    with pytest.raises(Answered, match="403 wrong-role"):
        await client.command(f"{PREFIX}/sessions/current/end")


async def test_only_listed_sites_call_the_api_from_a_browser(
    counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    site, agency = "https://egov.example.kz", await add_agency(counter.operator, "cases")
    monkeypatch.setenv("ORIGINS", site)
    app = add_cors({AGENCIES_API: create_agencies_app(counter.node, counter.key, SECRET)})[AGENCIES_API]
    async with AsyncClient(transport=ASGITransport(app), base_url="http://intake") as http:
        for origin, allowed in ((site, site), ("https://other.example.kz", None)):
            asked = {"Access-Control-Request-Method": "POST", "Access-Control-Request-Headers": "authorization"}
            preflight = await http.options(TOKEN_PATH, headers={"Origin": origin, **asked})
            credentials = (agency.name, agency.client_secret)
            issued = await http.post(TOKEN_PATH, data=GRANT, auth=credentials, headers={"Origin": origin})
            for response in (preflight, issued):
                assert response.headers.get("Access-Control-Allow-Origin") == allowed
                assert "Access-Control-Allow-Credentials" not in response.headers
