"""Tests of the commands available at the counter: their forms, and the messages for invalid fields."""

import json
from typing import Any

import pytest

from services.intake.main import publish_editions
from shared.contracts.canonical import canonical
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import load_all_editions, parse_edition
from tests.intake.cases.sample_requests import INNOVATION_PROCEDURE
from tests.intake.intake_client import BIN, IDEAS_PROCEDURE, OTHER_IIN, PROVIDER, SAMPLE_PDF, IntakeClient, package_body

EXECUTOR_GRANT = AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER)


async def get_available_commands(
    counter: IntakeClient, resource_path: str, language: str = "ru"
) -> dict[str, dict[str, Any]]:
    """Return the commands available for a resource, by name."""
    response = await counter.get(f"{resource_path}/commands", language=language)
    assert response.status_code == 200, response.text
    return {command["name"]: command for command in response.json()}


class TestRegistrationForm:
    async def test_procedure_without_required_documents_is_offered(self, counter: IntakeClient) -> None:
        edition = json.loads(load_all_editions()[IDEAS_PROCEDURE].text)
        edition["act"]["code"] = "no-documents"
        for document in edition["procedure"]["documents"]:
            document["required"] = False
        await publish_editions(counter.node, [published := parse_edition(canonical(edition))])
        commands = await get_available_commands(counter, f"/procedures/{published.edition.code}")
        assert commands["register"]["blocked"] is None

    async def test_registration_form_has_titles_formats_and_defaults(self, counter: IntakeClient) -> None:
        command = (await get_available_commands(counter, f"/procedures/{IDEAS_PROCEDURE}"))["register"]
        form = command["form"]["properties"]
        assert (command["method"], command["href"]) == ("POST", "/api/intake/v1/applications")
        assert form["procedure"] == {"const": IDEAS_PROCEDURE}
        assert form["receipt"]["default"] == "2019-11-25T10:10+06:00"
        amount = form["project"]["properties"]["amount"]
        assert (amount["format"], "тенге" in amount["title"]) == ("money", True)
        kinds = form["applicant"]["properties"]["kind"]["oneOf"]
        assert [kind["title"] for kind in kinds] == ["Индивидуальный предприниматель", "Юридическое лицо"]

    @pytest.mark.parametrize(
        ("language", "expected"),
        [
            ("kk", "Соманы цифрмен жазыңыз, мысалы 3000000"),
            ("ru", "Напишите сумму цифрами, например 3000000"),
            ("en", "Write the sum in digits, such as 3000000"),
        ],
    )
    async def test_invalid_amount_error_explains_the_format_in_each_language(
        self, counter: IntakeClient, language: str, expected: str
    ) -> None:
        project = {**package_body()["project"], "amount": "three millions"}
        response = await counter.post("/applications", package_body(project=project), language=language)
        errors = [(error["pointer"], error["what"]) for error in response.json()["errors"]]
        assert errors == [("/project/amount", expected)]

    async def test_registration_error_lists_each_missing_or_unknown_field(self, counter: IntakeClient) -> None:
        response = await counter.post(
            "/applications", package_body(project={"title": "Наубайхана", "amount": "1", "colour": "red"})
        )
        pointers = {error["pointer"] for error in response.json()["errors"]}
        assert pointers == {"/project/kind_of_activity", "/project/colour"}


async def list_executors(counter: IntakeClient, role: Role) -> Any:
    params = {"role": "executor", "provider": PROVIDER}
    return await counter.client.get("/api/intake/v1/people", headers=counter.auth_headers(role), params=params)


class TestListingRoleHolders:
    async def test_role_holder_list_has_only_current_holders(self, counter: IntakeClient) -> None:
        await counter.create_official(OTHER_IIN, EXECUTOR_GRANT)
        former = await counter.create_official(BIN, EXECUTOR_GRANT)
        revoked = EXECUTOR_GRANT.model_dump(mode="json")
        await counter.post(f"/accounts/{former}/revocations", revoked, Role.OPERATOR, provider=None)
        response = await list_executors(counter, Role.HEAD)
        assert [option["title"] for option in response.json()] == ["Official"]

    async def test_applicant_cannot_list_role_holders(self, counter: IntakeClient) -> None:
        response = await list_executors(counter, Role.APPLICANT)
        assert response.status_code == 403


async def test_uploading_a_scan_for_an_application_requires_access_to_it(counter: IntakeClient) -> None:
    path = f"/api/intake/v1/applications/{await counter.register_application()}/documents"
    for provider, status in ((PROVIDER, 201), ("shymkent", 403)):
        headers = counter.auth_headers(Role.CHANCELLERY, provider) | {"Idempotency-Key": provider}
        files = {"file": ("plan.pdf", SAMPLE_PDF, "application/pdf")}
        assert (await counter.client.post(path, files=files, headers=headers)).status_code == status


async def test_only_officials_can_state_an_earlier_time_for_a_withdrawal(counter: IntakeClient) -> None:
    application = await counter.register_application()
    person = await counter.node.store.pool.fetchval(
        "select data::jsonb #>> '{applicant,account}' from events where type = 'ApplicationRegistered'"
    )
    path = f"/applications/{application}/commands"
    time_fields = [
        next(c["form"]["properties"]["at"] for c in response.json() if c["name"] == "withdraw")
        for response in (
            await counter.get(path),
            await counter.get(path, Role.APPLICANT, provider=None, account=person),
        )
    ]
    assert time_fields[0]["title"] == "When it really happened"
    assert time_fields[1] == {"const": None}


@pytest.mark.parametrize(("is_scanned", "followed_by"), [(True, "send-materials"), (False, None)])
async def test_admission_is_followed_by_sending_only_if_no_scan_is_missing(
    counter: IntakeClient, is_scanned: bool, followed_by: str | None
) -> None:
    service = (await counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()
    provider, scan = service["provider"], {"digest": (await counter.upload(SAMPLE_PDF)).json()["id"]}
    first, *others = [d["code"] for d in service["procedure"]["documents"] if d.get("required", True)]
    documents = [{"code": first, **(scan if is_scanned else {"sheets": 1})}, *({"code": c, **scan} for c in others)]
    body = package_body(procedure=INNOVATION_PROCEDURE, documents=documents)
    path = f"/applications/{(await counter.post('/applications', body, provider=provider)).json()['id']}"
    executor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=provider))
    await counter.post(f"{path}/executor", {"executor": str(executor)}, Role.HEAD, provider=provider)
    commands = (await counter.get(f"{path}/commands", Role.EXECUTOR, provider=provider, account=executor)).json()
    assert [command["followed_by"] for command in commands if command["name"] == "admit"] == [followed_by]
