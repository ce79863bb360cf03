"""An available command's `body_schema` agrees with its route about which bodies are acceptable."""

from typing import Any

import pytest

from services.intake.cases.application.body_rules import build_form_answers_rules
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.intake.intake_client import IDEAS_PROCEDURE, OTHER_IIN, PREFIX, IntakeClient, package_body
from tests.intake.online_applicant import APPLICANT_DETAILS, PROJECT, OnlineApplicant
from tests.support.body_schemas import find_body_violations

Json = dict[str, Any]


async def get_draft_commands(visitor: OnlineApplicant) -> dict[str, Json]:
    return {command["name"]: command for command in (await visitor.get("commands")).json()}


def list_draft_bodies(scan: str, draft_digest: str) -> list[tuple[str, Json, bool]]:
    """Return each command's name, a body and whether it is acceptable."""
    return [
        ("give-own-data", APPLICANT_DETAILS | {"phone": "8 701 555 01 23", "address": None}, True),
        ("give-own-data", APPLICANT_DETAILS | {"kind": "citizen"}, False),
        ("give-project", {"project": PROJECT | {"amount": "3 000 000 тг", "other": ""}}, True),
        ("give-project", {"project": PROJECT | {"other": "x"}}, False),
        ("give-project", {"project": PROJECT | {"title": ""}}, False),
        ("give-project", {"project": PROJECT | {"title": "x" * 301}}, False),
        ("give-project", {"project": {"title": "x"}}, False),
        ("give-documents", {"documents": [{"code": "identity", "digest": scan}]}, True),
        ("give-documents", {"removed": ["training-certificate"]}, True),
        ("give-documents", {"documents": ["identity"]}, False),
        ("give-documents", {"documents": [{"code": "passport", "digest": scan}]}, False),
        ("give-documents", {"removed": ["passport"]}, False),
        ("give-draft-representative", {"representative": {"name": "Дана", "number": OTHER_IIN}}, True),
        ("give-draft-representative", {"representative": None}, True),
        ("give-draft-representative", {"representative": {"name": "Дана"}}, False),
        ("file-application", {"digest": draft_digest, "consent": True}, True),
        ("file-application", {"digest": draft_digest, "consent": False}, False),
        ("discard-draft", {}, True),
    ]


async def test_draft_routes_and_their_schemas_accept_the_same_bodies(visitor: OnlineApplicant) -> None:
    await (await visitor.start_draft()).fill_draft()
    upload = (await visitor.upload(make_sample_scan_pdf("card"))).json()
    commands = await get_draft_commands(visitor)
    draft_digest = commands["file-application"]["body_schema"]["properties"]["digest"]["default"]
    assert upload["digest"] == upload["id"]
    for name, body, is_acceptable in list_draft_bodies(upload["digest"], draft_digest):
        response = await visitor.post(commands[name]["href"].removeprefix(PREFIX), body, Reglament_Trial="1")
        assert (response.is_success, not find_body_violations(commands[name], body)) == (is_acceptable,) * 2, body


async def test_schema_has_the_forms_titles(visitor: OnlineApplicant) -> None:
    commands = await get_draft_commands(await visitor.start_draft())
    fields = [("give-project", "project", "amount"), ("give-draft-representative", "representative", "number")]
    for name, group, field in fields:
        form, schema = (
            commands[name][key]["properties"][group]["properties"][field] for key in ("form", "body_schema")
        )
        assert schema["title"] == form["title"]


async def test_registration_schema_has_the_rules_of_todays_edition(counter: IntakeClient) -> None:
    listed = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands")).json()
    register, body = next(command for command in listed if command["name"] == "register"), package_body()
    incomplete = body | {"documents": body["documents"][:1]}
    assert find_body_violations(register, body) == []
    assert find_body_violations(register, incomplete)
    assert find_body_violations(register, incomplete | {"at": "2019-11-22T10:00:00+06:00"}) == []


@pytest.mark.parametrize("limit", [{"pattern": "^[a-z]$"}, {"enum": ["a"]}])
def test_optional_answer_may_be_empty(limit: Json) -> None:
    command = {"body_schema": build_form_answers_rules({"properties": {"kind": {"minLength": 1, **limit}}})}
    assert [not find_body_violations(command, {"kind": answer}) for answer in ("a", "", "1")] == [True, True, False]


async def test_minimal_response_has_no_schemas_even_in_a_batch(visitor: OnlineApplicant) -> None:
    await visitor.start_draft()
    path, headers = f"{PREFIX}/drafts/{visitor.draft}/commands", visitor.headers() | {"Prefer": "return=minimal"}
    [part] = (await visitor.counter.client.get(f"{PREFIX}/reads", params={"path": path}, headers=headers)).json()
    assert {command["body_schema"] for command in part["body"]} == {None}
