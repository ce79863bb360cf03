"""Tests of registration at the counter: a package is registered, or refused immediately in the caller's language."""

import asyncio
import json
from datetime import UTC, datetime
from typing import Any

import pytest

from reglament.demo.people import make_valid_iin_or_bin
from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.submission import check_iin_or_bin_fits_applicant_kind
from shared.identity.roles import Role
from shared.procedure.editions import load_all_editions
from shared.texts.pasted_numbers import keep_only_case_numbers
from tests.intake.intake_client import (
    BIN,
    IDEAS_PROCEDURE,
    IIN,
    MONDAY,
    OTHER_IIN,
    SAMPLE_PDF,
    IntakeClient,
    applicant_body,
    package_body,
)
from tests.intake.online_applicant import APPLICANT_DETAILS, OnlineApplicant
from tests.support.stores import FixedClock

INVALID_PACKAGES: dict[str, tuple[dict[str, Any], str]] = {
    "an unknown procedure": ({"procedure": "karaganda-2019/nothing"}, "unknown-procedure"),
    "no consent": ({"consent": False}, "consent-needed"),
    "a document of no procedure": (
        {"documents": [*package_body()["documents"], {"code": "horoscope", "sheets": 1}]},
        "unknown-documents",
    ),
    "a package without its business plan": (
        {"documents": [d for d in package_body()["documents"] if d["code"] != "business-plan"]},
        "missing-documents",
    ),
    "a scan that nobody uploaded": (
        {"documents": [*package_body()["documents"], {"code": "training-certificate", "digest": "0" * 64}]},
        "documents-not-uploaded",
    ),
    "a project without an amount": (
        {"project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру"}},
        "form-not-met",
    ),
    "a representative without a power of attorney": (
        {"representative": {"name": "Дана Серікова", "number": OTHER_IIN}},
        "power-of-attorney-missing",
    ),
    "a receipt later than now": ({"receipt": "2019-11-25T10:11:00+06:00"}, "in-the-future"),
    "a receipt of another year": ({"receipt": "2018-11-25T10:05:00+06:00"}, "far-from-now"),
    "an applicant whose name is a blank": ({"applicant": applicant_body(name=" ")}, "invalid-input"),
    "a project whose title is a blank": ({"project": {**package_body()["project"], "title": " "}}, "form-not-met"),
    "a registration before its receipt": ({"at": "2019-11-25T10:04:00+06:00"}, "before-its-ground"),
}


@pytest.mark.parametrize("typed", ["krg/2019/000001", " KRG/2019/ 000001 ", "\u041aRG/2019/000001"])
def test_typed_application_number_is_normalised(typed: str) -> None:
    """The last example starts with a Cyrillic letter."""
    assert keep_only_case_numbers(typed) == "KRG/2019/000001"


JOINT_BUSINESS_BIN = make_valid_iin_or_bin("10016400000")


class TestRegistration:
    async def test_application_gets_a_number_with_provider_prefix_and_year(self, counter: IntakeClient) -> None:
        data = await counter.get_application(await counter.register_application())
        assert data["number"] == "KRG/2019/000001"
        assert data["applicant"]["name"] == "Асқар Бейсенов"
        assert data["project"]["amount"] == "3000000.00"
        assert [o["step"] for o in data["open"]] == ["check"]

    async def test_the_check_is_due_two_working_days_after_the_registration(self, counter: IntakeClient) -> None:
        # Registered Monday 25 November: Tuesday 26 and Wednesday 27 are the two days; 18:30.
        [check] = (await counter.get_application(await counter.register_application()))["open"]
        assert check["due"] == "2019-11-27T18:30:00+06:00"
        assert check["paragraph"] == "§5.2"

    async def test_receipt_shows_the_registration_and_total_deadlines(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        receipt = (await counter.get(f"/applications/{application}/receipt")).json()
        # 20 minutes from 10:05 end at 10:25 (+06:00).
        assert receipt["register_by"]["due"] == "2019-11-25T04:25:00Z"
        # 29 working days after 25 November: 4 in November (26-29); 2 December is off for Sunday the 1st: 3-6 (8), 9-13
        # (13); 16 and 17 are holidays: 18-20 (16), 23-27 (21), 30-31 (23); 1-2 January are holidays, the 3rd or, where it
        # was moved, Sunday the 5th (24), the 6th (25); the 7th is a holiday; 8-10 (28), Monday the 13th (29); 18:30.
        assert receipt["total"]["due"] == "2020-01-13T12:30:00Z"
        assert receipt["total"]["because"]
        assert receipt["registered_by"] == str(counter.accounts[Role.CHANCELLERY])

    @pytest.mark.parametrize("fields", [{}, {"sheets": 1, "digest": "0" * 64}])
    async def test_document_needs_either_a_scan_or_a_sheet_count(
        self, counter: IntakeClient, fields: dict[str, object]
    ) -> None:
        """The error is reported only for the document, and not also for the list that contains it."""
        response = await counter.post("/applications", package_body(documents=[{"code": "identity", **fields}]))
        assert [(e["pointer"], e["code"]) for e in response.json()["errors"]] == [("/documents/0", "scan-or-sheets")]

    @pytest.mark.parametrize(
        ("kind", "number", "holder"),
        [
            ("legal-entity", IIN, "the IIN of a person"),
            ("legal-entity", JOINT_BUSINESS_BIN, "the BIN of a joint business"),
            ("entrepreneur", BIN, "the BIN of a legal entity"),
        ],
    )
    async def test_number_of_another_kind_of_applicant_is_refused(
        self, counter: IntakeClient, kind: str, number: str, holder: str
    ) -> None:
        body = package_body(applicant=applicant_body(kind=kind, number=number))
        problem = (await counter.post("/applications", body, language="en")).json()
        assert problem["code"] == "number-of-other-applicant-kind"
        assert problem["detail"].endswith(f"But this number is {holder}.")

    async def test_joint_business_applies_as_an_entrepreneur(self, counter: IntakeClient) -> None:
        assert await counter.register_application(applicant=applicant_body(number=JOINT_BUSINESS_BIN))

    @pytest.mark.parametrize(("number", "is_refused"), [(IIN, False), (BIN, False), (JOINT_BUSINESS_BIN, True)])
    def test_list_of_recipients_may_carry_the_iin_of_whoever_hands_it_in(self, number: str, is_refused: bool) -> None:
        procedure = load_all_editions()["sozak-2015/memorial-days"].edition.procedure
        assert any(check_iin_or_bin_fits_applicant_kind(number, "legal-entity", procedure)) == is_refused

    async def test_draft_refuses_a_kind_that_the_account_cannot_be(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        problem = (await visitor.post("own-data", APPLICANT_DETAILS | {"kind": "legal-entity"})).json()
        assert (problem["code"], problem["errors"][0]["pointer"]) == ("number-of-other-applicant-kind", "/kind")

    async def test_the_receipt_is_the_same_each_time_and_not_for_another_provider(self, counter: IntakeClient) -> None:
        path = f"/applications/{await counter.register_application()}/receipt"
        assert (await counter.get(path)).json() == (await counter.get(path)).json()
        refused = await counter.get(path, provider="shymkent-city")
        assert (refused.status_code, refused.json()["code"]) == (403, "not-your-provider")

    async def test_a_legal_entity_may_apply_too(self, counter: IntakeClient) -> None:
        data = await counter.get_application(
            await counter.register_application(applicant=applicant_body(kind="legal-entity", number=BIN))
        )
        assert data["applicant"]["kind"] == "legal-entity"

    async def test_phone_and_email_are_normalised(self, counter: IntakeClient) -> None:
        fields = applicant_body(phone="8 701 000 00 01", email=" askar@example.kz ")
        data = (await counter.get_application(await counter.register_application(applicant=fields)))["applicant"]
        assert (data["phone"], data["email"]) == ("+77010000001", "askar@example.kz")

    @pytest.mark.parametrize("typed", [{}, {"phone": ""}, {"phone": "Нет телефона"}])
    async def test_applicant_without_a_phone_can_apply(self, counter: IntakeClient, typed: dict[str, str]) -> None:
        fields = {name: value for name, value in applicant_body().items() if name != "phone"} | typed
        data = await counter.get_application(await counter.register_application(applicant=fields))
        assert data["applicant"]["phone"] is None

    async def test_applicant_without_an_email_can_apply(self, counter: IntakeClient) -> None:
        fields = {name: value for name, value in applicant_body().items() if name != "email"}
        assert (await counter.get_application(await counter.register_application(applicant=fields)))["applicant"][
            "email"
        ] is None

    async def test_a_representative_comes_with_a_power_of_attorney(self, counter: IntakeClient) -> None:
        documents = [*package_body()["documents"], {"code": "power-of-attorney", "sheets": 1}]
        representative = {"name": "Дана Серікова", "number": OTHER_IIN}
        data = await counter.get_application(
            await counter.register_application(documents=documents, representative=representative)
        )
        assert data["representative"]["name"] == "Дана Серікова"

    async def test_published_events_contain_no_readable_personal_data(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        rows = await counter.node.store.pool.fetch("select data, meta from events where subject = $1", application)
        stored_text = "".join(r["data"] + r["meta"] for r in rows)
        assert not any(secret in stored_text for secret in (IIN, "Бейсенов", "77015550123", "askar@"))


class TestRepeatedIdempotencyKey:
    async def test_repeated_idempotency_key_registers_once(self, counter: IntakeClient) -> None:
        first = await counter.post("/applications", package_body(), Idempotency_Key="once")
        again = await counter.post("/applications", package_body(), Idempotency_Key="once")
        assert first.json() == again.json()

    async def test_repeated_idempotency_key_with_another_body_is_refused(self, counter: IntakeClient) -> None:
        await counter.post("/applications", package_body(), Idempotency_Key="once")
        other = await counter.post("/applications", package_body(consent=False), Idempotency_Key="once")
        assert (other.status_code, other.json()["code"]) == (422, "key-reused")


class TestWhenAScanIsUploaded:
    async def test_uploaded_scan_can_be_registered_and_downloaded(self, counter: IntakeClient) -> None:
        digest = (await counter.upload(SAMPLE_PDF)).json()["id"]
        documents = [d for d in package_body()["documents"] if d["code"] != "business-plan"]
        application = await counter.register_application(
            documents=[*documents, {"code": "business-plan", "digest": digest}]
        )
        downloaded = await counter.get(f"/applications/{application}/documents/{digest}", Role.EXECUTOR)
        assert (downloaded.content, downloaded.headers["content-type"]) == (SAMPLE_PDF, "application/pdf")

    async def test_a_pdf_may_begin_with_an_empty_line(self, counter: IntakeClient) -> None:
        assert (await counter.upload(b"\r\n" + SAMPLE_PDF)).status_code == 201
        assert (await counter.upload(b" " * 1024 + SAMPLE_PDF)).json()["code"] == "unknown-format"

    async def test_scan_cannot_be_used_by_another_applicant(self, counter: IntakeClient) -> None:
        digest = (await counter.upload(SAMPLE_PDF, OTHER_IIN)).json()["id"]
        documents = [*package_body()["documents"], {"code": "training-certificate", "digest": digest}]
        refused = await counter.post("/applications", package_body(documents=documents))
        assert refused.json()["code"] == "documents-not-uploaded"

    async def test_upload_of_an_unknown_format_is_refused_despite_its_name(self, counter: IntakeClient) -> None:
        refused = await counter.upload(b"MZ a program")
        assert (refused.status_code, refused.json()["code"]) == (422, "unknown-format")

    async def test_scan_over_twenty_megabytes_is_refused(self, counter: IntakeClient) -> None:
        for megabytes in (20, 21):  # at 21 MB the request is rejected before the file is read
            refused = await counter.upload(SAMPLE_PDF + b" " * megabytes * 1_000_000)
            assert (refused.status_code, refused.json()["code"]) == (413, "too-large")
            assert "20 MB" in refused.json()["detail"]


class TestRefusedRegistration:
    @pytest.mark.parametrize("scenario", INVALID_PACKAGES)
    async def test_invalid_package_is_refused_in_each_language(self, counter: IntakeClient, scenario: str) -> None:
        overrides, code = INVALID_PACKAGES[scenario]
        responses = [
            await counter.post("/applications", package_body(**overrides), language=language_code)
            for language_code in ("kk", "ru", "en")
        ]
        assert {a.json()["code"] for a in responses} == {code}, responses[0].text
        assert len({a.json()["title"] for a in responses}) == 3
        assert (await counter.get("/applications")).json()["items"] == []

    async def test_all_errors_of_a_package_are_reported_together(self, counter: IntakeClient) -> None:
        without_plan = [d for d in package_body()["documents"] if d["code"] != "business-plan"]
        refused = await counter.post(
            "/applications", package_body(consent=False, documents=without_plan, project={"title": "Наубайхана"})
        )
        errors = {e["pointer"]: e["what"] for e in refused.json()["errors"]}
        assert list(errors) == ["/consent", "/documents", "/project/kind_of_activity", "/project/amount"]
        assert errors["/documents"] == "The package isn't complete. Missing: Business plan"

    async def test_wrong_check_digit_is_reported_on_its_field(self, counter: IntakeClient) -> None:
        # The right last digit of 900101300017 is 7.
        refused = await counter.post("/applications", package_body(applicant=applicant_body(number="900101300018")))
        [field] = refused.json()["errors"]
        assert (refused.status_code, field["pointer"], field["code"]) == (422, "/applicant/number", "wrong-check-digit")

    async def test_overlong_text_is_reported_with_its_character_limit(self, counter: IntakeClient) -> None:
        project = {**package_body()["project"], "title": "ұ" * 2001}
        refused = await counter.post("/applications", package_body(project=project))
        [field] = refused.json()["errors"]
        assert (field["pointer"], field["what"]) == ("/project/title", "The text is too long, at most 2000 characters")

    async def test_form_marks_the_amount_field_as_money(self, counter: IntakeClient) -> None:
        [command, *_] = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands")).json()
        fields = command["form"]["properties"]["project"]["properties"]
        assert (fields["amount"]["format"], "format" in fields["title"]) == ("money", False)

    @pytest.mark.parametrize("day", [datetime(2019, 8, 9, 5, tzinfo=UTC), datetime(2020, 8, 8, 5, tzinfo=UTC)])
    async def test_an_act_not_in_force_is_refused_with_its_interval(self, counter: IntakeClient, day: datetime) -> None:
        # In force from 10 August 2019 until, not including, 8 August 2020.
        counter.node.clock = FixedClock(day)
        refused = await counter.post("/applications", package_body(receipt=day.isoformat()))
        assert (refused.status_code, refused.json()["code"]) == (422, "not-in-force")
        assert "10 August 2019 – 7 August 2020" in refused.json()["detail"]

    async def test_another_providers_clerk_is_refused(self, counter: IntakeClient) -> None:
        refused = await counter.post("/applications", package_body(), provider="shymkent-city")
        assert (refused.status_code, refused.json()["code"]) == (403, "not-your-provider")

    @pytest.mark.parametrize(
        "receipt", ["0001-01-01T00:00:00+14:00", "9999-12-31T23:59:59-12:00", "2019-11-25T10:05:00"]
    )
    async def test_invalid_receipt_time_is_reported_on_its_field(self, counter: IntakeClient, receipt: str) -> None:
        refused = await counter.post("/applications", package_body(receipt=receipt))
        assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/receipt")

    async def test_text_with_a_nul_character_is_reported_on_its_field(self, counter: IntakeClient) -> None:
        refused = await counter.post(
            "/applications", package_body(project={**package_body()["project"], "title": "a\0b"})
        )
        assert (refused.status_code, refused.json()["errors"][0]["pointer"]) == (422, "/project/title")

    async def test_executor_cannot_register_an_application(self, counter: IntakeClient) -> None:
        refused = await counter.post("/applications", package_body(), Role.EXECUTOR)
        assert (refused.status_code, refused.json()["code"]) == (403, "wrong-role")


class TestDuplicatePackage:
    async def test_duplicate_package_is_refused_with_the_earlier_number(self, counter: IntakeClient) -> None:
        await counter.register_application()
        refused = await counter.post("/applications", package_body(), language="ru")
        assert (refused.status_code, refused.json()["code"]) == (409, "same-package")
        assert "KRG/2019/000001" in refused.json()["detail"]

    async def test_only_one_of_concurrent_duplicate_packages_is_registered(self, counter: IntakeClient) -> None:
        responses = await asyncio.gather(*(counter.post("/applications", package_body()) for _ in range(6)))
        assert sorted(a.status_code for a in responses) == [201, 409, 409, 409, 409, 409]

    async def test_different_package_of_the_same_applicant_is_accepted(self, counter: IntakeClient) -> None:
        await counter.register_application()
        more = [*package_body()["documents"], {"code": "training-certificate", "sheets": 1}]
        assert await counter.register_application(documents=more)

    async def test_same_package_is_accepted_again_after_withdrawal(self, counter: IntakeClient) -> None:
        first = await counter.register_application()
        await counter.post(f"/applications/{first}/withdrawal")
        assert await counter.register_application() != first


class TestTheListOfApplications:
    async def test_pages_run_from_the_newest_receipt_to_the_oldest(self, counter: IntakeClient) -> None:
        for minute in range(3):
            number = {0: IIN, 1: OTHER_IIN, 2: JOINT_BUSINESS_BIN}[minute]
            receipt = MONDAY.replace(minute=minute).isoformat()
            await counter.register_application(receipt=receipt, applicant=applicant_body(number=number))
        await _wait_for_list_size(counter, 3)
        first = (await counter.get("/applications", limit="2")).json()
        rest = (await counter.get("/applications", limit="2", cursor=first["next"])).json()
        numbers = [line["number"] for line in first["items"] + rest["items"]]
        assert numbers == ["KRG/2019/000003", "KRG/2019/000002", "KRG/2019/000001"]
        assert rest["next"] is None

    async def test_other_provider_does_not_see_the_application_in_its_list(self, counter: IntakeClient) -> None:
        await counter.register_application()
        await _wait_for_list_size(counter, 1)
        assert (await counter.get("/applications", provider="shymkent-city")).json()["items"] == []


async def _wait_for_list_size(counter: IntakeClient, count: int) -> None:
    """Wait until the list of applications has this many items."""
    for _ in range(1000):
        if len((await counter.get("/applications")).json()["items"]) == count:
            return
        await asyncio.sleep(0.01)
    pytest.fail("the list doesn't catch up")


async def test_field_name_with_a_lone_surrogate_is_reported_on_that_field(counter: IntakeClient) -> None:
    fields = json.dumps(package_body(project={**package_body()["project"], "a\ud800": "x"}))
    headers = counter.auth_headers(Role.CHANCELLERY) | {"Idempotency-Key": "first", "Content-Type": "application/json"}
    response = await counter.client.post(f"{INTAKE_API_PREFIX}/applications", content=fields, headers=headers)
    assert (response.status_code, [error["pointer"] for error in response.json()["errors"]]) == (422, ["/project/a?"])
