"""A portal exchanges its user's ID token, and gets no more than an applicant's token."""

import json
from typing import Any
from uuid import uuid4

import pytest
from authlib.integrations.base_client import OAuthError

from reglament.client.client import Client
from services.intake.identity.account.revocations import relay_pending_token_revocations
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller, verify_token
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, OTHER_IIN, PREFIX, PROVIDER, IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.support.identity_provider import IdentityProvider, Portal, add_portal

PASSWORD = "correct horse battery"
DRAFTS = f"{PREFIX}/drafts"


@pytest.fixture
async def portal(counter: IntakeClient) -> Portal:
    return await add_portal(counter.operator)


def read_token(counter: IntakeClient, client: Client) -> Caller:
    return verify_token(counter.key.public_key(), str(client.token))


async def get_refusal_code(client: Client, path: str, body: Any = None) -> str:
    headers = {"Authorization": f"Bearer {client.token}", "Idempotency-Key": str(uuid4())}
    response = await client.http.request("GET" if body is None else "POST", path, json=body, headers=headers)
    return str(response.json()["code"])


async def log_in_by_password(counter: IntakeClient) -> Client:
    session = await Client(counter.client).command(f"{PREFIX}/sessions", {"number": IIN, "password": PASSWORD})
    return Client(counter.client, session["token"], "en")


async def set_password_at_counter(counter: IntakeClient) -> Client:
    issued = await counter.post("/accounts/first-codes", {"number": IIN, "name": "Counter Name", "identity_seen": True})
    redeeming = {"number": IIN, "code": issued.json()["code"], "password": PASSWORD}
    await Client(counter.client).command(f"{PREFIX}/accounts/passwords", redeeming)
    return await log_in_by_password(counter)


async def test_executors_iin_gets_only_an_applicants_token(counter: IntakeClient, portal: Portal) -> None:
    executor = await counter.create_official(IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER))
    issued = await portal.exchange(portal.provider.issue_id_token(IIN))
    assert (issued["token_type"], issued["expires_in"], issued["scope"]) == ("Bearer", 300, "applicant")
    assert issued["issued_token_type"] == "urn:ietf:params:oauth:token-type:access_token"
    assert "refresh_token" not in issued
    user = Client(counter.client, issued["access_token"])
    caller = read_token(counter, user)
    assert (caller.account, caller.grants) == (executor, (AccountRoleGrant(role=Role.APPLICANT),))
    assert await user.get(DRAFTS) == []
    assert await get_refusal_code(user, f"{PREFIX}/applications") == "wrong-role"
    for path in ("sessions", "accounts/me", "accounts/me/security", "accounts/me/disclosures"):
        assert await get_refusal_code(user, f"{PREFIX}/{path}") == "account-closed-to-portals"
    new_password = {"old": "", "new": PASSWORD}
    assert await get_refusal_code(user, f"{PREFIX}/accounts/me/password", new_password) == "account-closed-to-portals"
    with pytest.raises(OAuthError, match="invalid_request: The ID token is for another audience"):
        await portal.log_in(IIN, aud="another-portal")


async def test_refuses_requests_with_the_standards_errors(portal: Portal) -> None:
    id_token, token_type = portal.provider.issue_id_token(IIN), "urn:ietf:params:oauth:token-type"
    for error, parameters in (
        ("invalid_request", {"subject_token": ""}),
        ("invalid_request", {"subject_token_type": f"{token_type}:saml2"}),
        ("invalid_request", {"requested_token_type": f"{token_type}:refresh_token"}),
        ("invalid_request", {"actor_token": id_token, "actor_token_type": f"{token_type}:jwt"}),
        ("invalid_target", {"audience": "treasury"}),
        ("invalid_target", {"resource": "http://intake.example.kz/"}),
    ):
        with pytest.raises(OAuthError, match=error):
            await portal.exchange(id_token, **parameters)
    assert await portal.exchange(id_token, resource="http://intake/api/cabinet/v1")
    await portal.agency.change(rights=["cases"])
    with pytest.raises(OAuthError, match="unauthorized_client"):
        await portal.exchange(id_token)


async def test_only_a_new_user_needs_a_name_in_the_token(counter: IntakeClient) -> None:
    portal = await add_portal(counter.operator, iin_claim="sub")
    with pytest.raises(OAuthError, match="which a new user needs"):
        await portal.log_in(OTHER_IIN, sub=IIN, name=None)
    first = await portal.log_in(OTHER_IIN, sub=IIN, name=None, given_name="Асқар", family_name="Бейсенов")
    again = await portal.log_in(IIN, sub=IIN, name=None)
    assert read_token(counter, first).account == read_token(counter, again).account
    await portal.agency.change(rights=["cases"])
    assert (await counter.operator.get(portal.agency.management_path))["iin_claim"] is None


async def test_new_keys_and_the_end_revoke_the_users_tokens(counter: IntakeClient, portal: Portal) -> None:
    before, bystander = await portal.log_in(IIN), await (await add_portal(counter.operator)).log_in(IIN)
    rotated = Portal(portal.agency, IdentityProvider())
    await portal.agency.change(keys=rotated.provider.key_set)
    with pytest.raises(OAuthError, match="kid"):
        await portal.log_in(IIN)
    after = await rotated.log_in(IIN)
    await relay_pending_token_revocations(counter.node)
    assert (await get_refusal_code(before, DRAFTS), await after.get(DRAFTS)) == ("token-revoked", [])
    await portal.agency.end()
    await relay_pending_token_revocations(counter.node)
    assert (await get_refusal_code(after, DRAFTS), await bystander.get(DRAFTS)) == ("token-revoked", [])
    with pytest.raises(OAuthError, match="invalid_client"):
        await rotated.log_in(IIN)


async def test_counters_password_neither_is_voided_nor_reads_the_portals_draft(
    counter: IntakeClient, portal: Portal
) -> None:
    """Whoever chose that password may be the clerk. Its holder also sees one disclosure for the day's two exchanges."""
    by_password = await set_password_at_counter(counter)
    counter_draft = (await by_password.command(DRAFTS, {"procedure": IDEAS_PROCEDURE}))["id"]
    await portal.log_in(IIN)
    user = await portal.log_in(IIN, name="Another Name")
    portal_draft = (await user.command(DRAFTS, {"procedure": IDEAS_PROCEDURE}))["id"]
    by_password = await log_in_by_password(counter)
    assert await get_refusal_code(user, f"{DRAFTS}/{counter_draft}") == "not-found"
    assert await get_refusal_code(by_password, f"{DRAFTS}/{portal_draft}") == "not-found"
    assert (await by_password.get(f"{PREFIX}/accounts/me"))["name"] == "Counter Name"
    [disclosure] = (await by_password.get(f"{PREFIX}/accounts/me/disclosures"))["items"]
    assert (disclosure["agency"], disclosure["ground"]) == ("Citizens' portal", "Agreement 7 of 2026")
    assert disclosure["what"].endswith("logged in through this portal")


async def test_user_can_sign_up_later_at_a_counter_or_by_certificate(
    counter: IntakeClient, portal: Portal, visitor: OnlineApplicant
) -> None:
    user = await portal.log_in(IIN)
    draft = (await user.command(DRAFTS, {"procedure": IDEAS_PROCEDURE}))["id"]
    assert await (await set_password_at_counter(counter)).get(DRAFTS) == []
    assert (await visitor.log_in_as_caller()).account == read_token(counter, user).account
    assert [listed["id"] for listed in (await visitor.get("/drafts")).json()] == [draft]


async def test_erasure_revokes_the_token_and_the_next_exchange_starts_afresh(
    counter: IntakeClient, portal: Portal
) -> None:
    user = await portal.log_in(IIN)
    await user.command(DRAFTS, {"procedure": IDEAS_PROCEDURE})
    erased = read_token(counter, user).account
    await counter.operator.command(f"{PREFIX}/persons/{erased}/erasure")
    await relay_pending_token_revocations(counter.node)
    assert await get_refusal_code(user, DRAFTS) == "token-revoked"
    returned = await portal.log_in(IIN)
    assert read_token(counter, returned).account != erased
    assert await returned.get(DRAFTS) == []


async def test_portal_acts_only_in_its_procedures(counter: IntakeClient) -> None:
    application = f"{PREFIX}/applications/{await counter.register_application()}"
    portal = await add_portal(counter.operator, procedures=["sozak-2015/hardship"])
    user, withdrawal = await portal.log_in(IIN), (f"{application}/withdrawal", {})
    assert await get_refusal_code(user, DRAFTS, {"procedure": IDEAS_PROCEDURE}) == "procedure-closed-to-portal"
    assert await get_refusal_code(user, *withdrawal) == "procedure-closed-to-portal"
    assert await get_refusal_code(await portal.log_in(OTHER_IIN), *withdrawal) == "unknown-application"
    assert await user.get(application)
    assert await user.get(f"{application}/commands") == []
    disclosed = await counter.node.store.pool.fetch("select data from events where type = 'NamesDisclosed'")
    assert [json.loads(row["data"])["agency"] for row in disclosed] == [portal.agency.name]  # for a later erasure
    await portal.agency.change(procedures=["karaganda-2019/new-business-ideas"])
    assert await (await portal.log_in(IIN)).command(*withdrawal)
