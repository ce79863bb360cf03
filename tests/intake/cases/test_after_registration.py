"""Tests of what follows registration: the check, corrections, withdrawal, assignment, read access and erasure."""

import asyncio
from datetime import timedelta
from unittest.mock import patch
from uuid import UUID, uuid4

import pytest
from httpx import Response

from services.intake.identity.account import accounts
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.store.event_store import Conflict
from tests.intake.cases.sample_requests import INNOVATION_PROCEDURE, REFUSAL_BODY
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, PROVIDER, SAMPLE_PDF, SECRET, IntakeClient, package_body


class TestAdmissionAndRefusal:
    async def test_the_executor_admits_and_custody_passes_on(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        admitted = await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        data = await counter.get_application(application)
        assert admitted.json()["after"] == f"intake:{application}@2"
        assert data["custodian"] == "commission"
        assert {o["step"] for o in data["open"]} == {"tell-admission", "convene"}

    async def test_admitting_again_is_refused(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        again = await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        assert (again.status_code, again.json()["code"]) == (409, "already-done")

    async def test_only_one_of_concurrent_admission_and_refusal_succeeds(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        both = await asyncio.gather(
            counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR),
            counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR),
        )
        assert sorted(a.status_code for a in both) == [200, 409]

    async def test_refusal_event_has_its_ground_and_encrypted_reasons(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR)
        event = (await counter.get_events(application))[-1]
        assert (event["type"], event["data"]["ground"]) == ("ApplicationRefused", "incomplete-package")
        assert event["data"]["step"]["outcome"] == "refused"
        assert "Бейсенов" not in str(event)
        assert event["meta"]["role"] == "executor"

    async def test_a_ground_that_the_procedure_lacks_is_refused(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        body = {**REFUSAL_BODY, "ground": "bad-mood"}
        responses = [
            await counter.post(f"/applications/{application}/refusal", body, Role.EXECUTOR, language=language_code)
            for language_code in ("kk", "ru", "en")
        ]
        assert {a.json()["code"] for a in responses} == {"unknown-ground"}
        assert len({a.json()["title"] for a in responses}) == 3

    async def test_admission_dated_before_the_registration_is_refused(self, counter: IntakeClient) -> None:
        # Registered at 10:10.
        application = await counter.register_application()
        body = {"at": "2019-11-25T10:09:00+06:00"}
        refused = await counter.post(f"/applications/{application}/admission", body, Role.EXECUTOR)
        assert (refused.status_code, refused.json()["code"]) == (422, "before-its-ground")

    async def test_the_executor_of_another_provider_is_refused(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        refused = await counter.post(
            f"/applications/{application}/admission", role=Role.EXECUTOR, provider="shymkent-city"
        )
        assert (refused.status_code, refused.json()["code"]) == (403, "not-your-provider")

    async def test_a_decision_on_an_old_version_is_refused(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/corrections", {"reason": "slip", "phone": "+77010000000"})
        refused = await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR, If_Match='"1"')
        assert (refused.status_code, refused.json()["code"]) == (412, "stale")

    async def test_only_the_head_assigns_an_executor_if_the_procedure_has_no_such_step(
        self, counter: IntakeClient
    ) -> None:
        path = f"/applications/{await counter.register_application()}"
        executor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER))
        body = {"executor": str(executor)}
        assert (await counter.post(f"{path}/executor", body, Role.EXECUTOR)).status_code == 403
        assert (await counter.post(f"{path}/executor", body, Role.HEAD)).status_code == 200
        assert (await counter.post(f"{path}/admission", role=Role.EXECUTOR)).json()["code"] == "assigned-to-another"
        assert (await counter.post(f"{path}/admission", role=Role.EXECUTOR, account=executor)).status_code == 200

    async def test_admitting_an_unknown_application_returns_404(self, counter: IntakeClient) -> None:
        refused = await counter.post(f"/applications/{uuid4()}/admission", role=Role.EXECUTOR)
        assert (refused.status_code, refused.json()["code"]) == (404, "unknown-application")


class TestCorrectingDataEntryErrors:
    async def test_the_correction_keeps_the_old_value(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        body = {"reason": "misheard", "name": "Асқар Бейсенбаев", "project": {"title": "Наубайхана мен дүкен"}}
        await counter.post(f"/applications/{application}/corrections", body)
        data = await counter.get_application(application)
        assert data["applicant"]["name"] == "Асқар Бейсенбаев"
        assert [(c["was"], c["now"]) for c in data["corrections"]] == [
            ("Асқар Бейсенов", "Асқар Бейсенбаев"),
            ("Наубайхана", "Наубайхана мен дүкен"),
        ]

    async def test_correction_removes_the_phone(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/corrections", {"reason": "a neighbour's", "phone": "жоқ"})
        assert (await counter.get_application(application))["applicant"]["phone"] is None

    async def test_correction_to_the_same_value_publishes_nothing(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        body = {"reason": "misheard", "name": "Асқар Бейсенов", "project": {"amount": "3000000.00"}}
        assert (await counter.post(f"/applications/{application}/corrections", body)).json()["after"] == ""

    async def test_a_project_that_no_longer_fits_the_form_is_refused(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        body = {"reason": "misheard", "project": {"amount": "much"}}
        refused = await counter.post(f"/applications/{application}/corrections", body)
        assert (refused.status_code, refused.json()["code"]) == (422, "form-not-met")

    async def test_correcting_the_applicants_name_renames_their_account(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        account = (await counter.get_application(application))["applicant"]["account"]
        body = {"reason": "misheard", "name": "Асқар Бейсенбаев"}
        await counter.post(f"/applications/{application}/corrections", body)
        data = await counter.get(f"/accounts/{account}", Role.AUDITOR, provider=None)
        assert (data.json()["name"], data.json()["language"]) == ("Асқар Бейсенбаев", "kk")

    async def test_after_the_hand_over_the_amount_stays_but_a_name_can_be_corrected(
        self, counter: IntakeClient
    ) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        path, reason = f"/applications/{application}/corrections", {"reason": "misheard"}
        refused = await counter.post(path, {**reason, "project": {"amount": "5000000.00"}})
        assert (refused.status_code, refused.json()["code"]) == (409, "not-in-custody")
        assert (await counter.post(path, {**reason, "name": "Асқар Бейсенбаев"})).status_code == 200
        data = await counter.get_application(application)
        assert (data["project"]["amount"], data["applicant"]["name"]) == ("3000000.00", "Асқар Бейсенбаев")

    async def test_representative_name_cannot_be_corrected_without_a_representative(
        self, counter: IntakeClient
    ) -> None:
        application = await counter.register_application()
        body = {"reason": "misheard", "representative_name": "Дана"}
        refused = await counter.post(f"/applications/{application}/corrections", body)
        assert refused.json()["code"] == "nothing-to-correct"


class TestWhenTheApplicantAsksToWithdraw:
    async def test_withdrawal_before_the_check_is_granted(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/withdrawal")
        assert [f["type"] for f in await counter.get_events(application)][1:] == [
            "WithdrawalRequested",
            "ApplicationWithdrawn",
        ]
        refused = await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        assert (refused.status_code, refused.json()["code"]) == (409, "case-ended")

    async def test_withdrawal_after_a_refusal_is_declined(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR)
        await counter.post(f"/applications/{application}/withdrawal")
        declined = (await counter.get_events(application))[-1]
        assert (declined["type"], declined["data"]["shut_by"]) == ("WithdrawalDeclined", "check")

    async def test_withdrawal_after_handover_is_recorded_once_and_left_to_the_custodian(
        self, counter: IntakeClient
    ) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR)
        await counter.post(f"/applications/{application}/withdrawal")
        again = await counter.post(f"/applications/{application}/withdrawal")
        assert again.json()["after"] == ""
        assert [f["type"] for f in await counter.get_events(application)][2:] == ["WithdrawalRequested"]

    async def test_cannot_withdraw_another_persons_application(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        applicant_account = UUID((await counter.get_application(application))["applicant"]["account"])
        path = f"/applications/{application}/withdrawal"
        stranger = await counter.post(path, role=Role.APPLICANT, provider=None)
        assert (stranger.status_code, stranger.json()["code"]) == (404, "unknown-application")
        assert (
            await counter.post(path, role=Role.APPLICANT, provider=None, account=applicant_account)
        ).status_code == 200
        request_event = next(f for f in await counter.get_events(application) if f["type"] == "WithdrawalRequested")
        assert request_event["data"]["asked_through"] == "cabinet"

    async def test_concurrent_withdrawal_and_admission_get_consistent_responses(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        withdrawn, admitted = await asyncio.gather(
            counter.post(f"/applications/{application}/withdrawal"),
            counter.post(f"/applications/{application}/admission", role=Role.EXECUTOR),
        )
        ends = [f["type"] for f in await counter.get_events(application) if f["data"].get("ends")]
        assert withdrawn.status_code == 200
        assert (admitted.status_code, ends) in [(409, ["ApplicationWithdrawn"]), (200, [])]


class TestWhenAHeadNamesTheExecutor:
    """Uses Shymkent's 2019 procedure for innovation projects: assign, check, send (annex 1 §5.2-5.4)."""

    async def test_only_the_assigned_executor_checks_and_then_sends_the_materials(self, counter: IntakeClient) -> None:
        application, provider = await self._register_application(counter)
        executor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=provider))
        path = f"/applications/{application}"
        early = await counter.post(f"{path}/admission", role=Role.EXECUTOR, provider=provider)
        assert (early.status_code, early.json()["code"]) == (409, "step-not-open-yet")
        await counter.post(f"{path}/executor", {"executor": str(executor)}, Role.HEAD, provider=provider)
        other = await counter.post(f"{path}/admission", role=Role.EXECUTOR, provider=provider)
        assert (other.status_code, other.json()["code"]) == (403, "assigned-to-another")
        await counter.post(f"{path}/admission", role=Role.EXECUTOR, provider=provider, account=executor)
        without_scans = await counter.post(f"{path}/materials", role=Role.EXECUTOR, provider=provider, account=executor)
        assert (without_scans.status_code, without_scans.json()["code"]) == (422, "documents-without-scan")
        scans = {"scans": await self._upload_scans(counter)}
        await counter.post(f"{path}/materials", scans, Role.EXECUTOR, provider=provider, account=executor)
        assert (await counter.get_events(application))[-1]["data"]["digests"] == list(scans["scans"].values())
        data = await counter.get(path, role=Role.EXECUTOR, provider=provider, account=executor)
        assert [document["digest"] for document in data.json()["documents"]] == list(scans["scans"].values())
        steps = [f["data"]["step"]["step"] for f in await counter.get_events(application) if f["data"]["step"]]
        assert steps == ["register", "assign", "check", "send"]

    async def test_reassignment_lets_the_new_executor_admit(self, counter: IntakeClient) -> None:
        application, provider = await self._register_application(counter)
        grant = AccountRoleGrant(role=Role.EXECUTOR, provider=provider)
        for number in (OTHER_IIN, BIN):
            executor = await counter.create_official(number, grant)
            body = {"executor": str(executor)}
            await counter.post(f"/applications/{application}/executor", body, Role.HEAD, provider=provider)
        path = f"/applications/{application}/admission"
        admitted = await counter.post(path, role=Role.EXECUTOR, provider=provider, account=executor)
        assert admitted.status_code == 200

    async def test_cannot_assign_an_executor_of_another_provider(self, counter: IntakeClient) -> None:
        application, provider = await self._register_application(counter)
        executor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER))
        body = {"executor": str(executor)}
        refused = await counter.post(f"/applications/{application}/executor", body, Role.HEAD, provider=provider)
        assert (refused.status_code, refused.json()["code"]) == (422, "not-an-executor")

    async def test_deputy_acts_while_the_executor_is_absent(self, counter: IntakeClient) -> None:
        application, provider = await self._register_application(counter)
        grant = AccountRoleGrant(role=Role.EXECUTOR, provider=provider)
        executor, deputy = [await counter.create_official(number, grant) for number in (OTHER_IIN, BIN)]
        await counter.post(
            f"/applications/{application}/executor", {"executor": str(executor)}, Role.HEAD, provider=provider
        )
        # Monday 25 November, the day on which everything here happens, and the day after
        absence = {"provider": provider, "deputy": str(deputy), "since": "2019-11-25", "until": "2019-11-27"}
        recorded = await counter.post(f"/executors/{executor}/absences", absence, Role.HEAD, provider=provider)
        assert recorded.status_code == 200, recorded.text
        path = f"/applications/{application}/admission"
        admitted = await counter.post(path, role=Role.EXECUTOR, provider=provider, account=deputy)
        assert admitted.status_code == 200, admitted.text
        meta = (await counter.get_events(application))[-1]["meta"]
        assert (meta["account"], meta["on_behalf"]) == (str(deputy), str(executor))

    async def test_deputy_cannot_act_after_the_executor_returns(self, counter: IntakeClient) -> None:
        application, provider = await self._register_application(counter)
        grant = AccountRoleGrant(role=Role.EXECUTOR, provider=provider)
        executor, deputy = [await counter.create_official(number, grant) for number in (OTHER_IIN, BIN)]
        await counter.post(
            f"/applications/{application}/executor", {"executor": str(executor)}, Role.HEAD, provider=provider
        )
        absence = {"provider": provider, "deputy": str(deputy), "since": "2019-11-20", "until": "2019-11-27"}
        await counter.post(f"/executors/{executor}/absences", absence, Role.HEAD, provider=provider)
        back = {"provider": provider, "day": "2019-11-25"}
        await counter.post(f"/executors/{executor}/return", back, Role.HEAD, provider=provider)
        path = f"/applications/{application}/admission"
        refused = await counter.post(path, role=Role.EXECUTOR, provider=provider, account=deputy)
        assert (refused.status_code, refused.json()["code"]) == (403, "assigned-to-another")

    async def _upload_scans(self, counter: IntakeClient) -> dict[str, str]:
        """Upload a scan of each required document and return the digests by document code."""
        codes = await self._required_document_codes(counter)
        return {code: (await counter.upload(make_sample_scan_pdf(code))).json()["id"] for code in codes}

    async def _required_document_codes(self, counter: IntakeClient) -> list[str]:
        data = (await counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()
        return [d["code"] for d in data["procedure"]["documents"] if d.get("required", True)]

    async def _register_application(self, counter: IntakeClient) -> tuple[str, str]:
        data = (await counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()
        documents = [{"code": code, "sheets": 1} for code in await self._required_document_codes(counter)]
        body = package_body(procedure=INNOVATION_PROCEDURE, documents=documents)
        response = await counter.post("/applications", body, provider=data["provider"])
        assert response.status_code == 201, response.text
        return response.json()["id"], data["provider"]


class TestApplicationReadAccess:
    async def test_official_reading_an_application_is_written_to_the_access_log(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.get_application(application)
        page = (await counter.get("/openings", Role.AUDITOR, provider=None)).json()
        [opening] = page["items"]
        assert opening["subject"] == application
        assert opening["account"] == str(counter.accounts[Role.CHANCELLERY])
        assert opening["route"] == "/api/intake/v1/applications/{application}"

    async def test_reading_the_receipt_or_events_is_written_to_the_access_log(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.get(f"/applications/{application}/receipt")
        await counter.get(f"/applications/{application}/facts", Role.HEAD)
        page = (await counter.get("/openings", Role.AUDITOR, provider=None)).json()
        prefix = "/api/intake/v1/applications/{application}"
        assert [o["route"] for o in page["items"]] == [f"{prefix}/receipt", f"{prefix}/facts"]
        assert (await counter.get("/openings", Role.OPERATOR, provider=None)).status_code == 403

    async def test_applicant_reads_only_their_own_application_without_being_logged(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        applicant_account = UUID((await counter.get_application(application))["applicant"]["account"])
        path = f"/applications/{application}"
        assert (await counter.get(path, Role.APPLICANT, provider=None, account=applicant_account)).status_code == 200
        assert (await counter.get(path, Role.APPLICANT, provider=None)).status_code == 404
        assert len((await counter.get("/openings", Role.AUDITOR, provider=None)).json()["items"]) == 1

    async def test_member_can_read_an_application_on_their_sittings_agenda(self, counter: IntakeClient) -> None:
        application, member = await counter.register_application(), uuid4()
        await counter.receive_scheduled_events(UUID(application), member)
        response = await counter.get(f"/applications/{application}", Role.MEMBER, account=member)
        assert [document["title"] for document in response.json()["documents"]][1:3] == [
            "Identity card or certificate of registration",
            "Business plan",
        ]
        assert [stop["action"] for stop in response.json()["way"] if stop["state"] == "now"] == ["check"]
        assert response.json()["applicant"]["name"] == "Асқар Бейсенов"
        refused = await counter.get(f"/applications/{application}", Role.MEMBER)
        assert refused.status_code == 404

    async def test_read_with_after_waits_for_the_other_services_event(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        after = f"commission:{application}@1"
        reading = asyncio.create_task(counter.get(f"/applications/{application}", after=after))
        await asyncio.sleep(0.1)
        assert not reading.done()
        await counter.receive_scheduled_events(UUID(application))
        response = await reading
        assert (response.json()["version"], "Reglament-Behind" in response.headers) == (2, False)

    async def test_member_cannot_read_an_application_that_is_not_on_their_agenda(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        refused = await counter.get(f"/applications/{application}", Role.MEMBER, provider=None)
        assert (refused.status_code, refused.json()["code"]) == (404, "unknown-application")


class TestWhenAPersonIsErased:
    async def test_official_in_office_cannot_be_erased(self, counter: IntakeClient) -> None:
        account = await counter.create_official(IIN, AccountRoleGrant(role=Role.HEAD, provider=PROVIDER))
        refused = await self._erase(counter, "", str(account))
        assert (refused.status_code, refused.json()["code"]) == (409, "still-in-office")
        assert "head" in refused.json()["detail"]

    async def test_erasure_is_refused_while_a_case_is_open(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        refused = await self._erase(counter, application)
        assert (refused.status_code, refused.json()["code"]) == (409, "cases-open")
        assert "KRG/2019/000001" in refused.json()["detail"]

    async def test_erasure_is_refused_during_the_retention_period(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/withdrawal")
        refused = await self._erase(counter, application)
        # Withdrawn on 25 November 2019; kept for five years.
        assert (refused.status_code, refused.json()["code"]) == (409, "retention-runs")
        assert "25 November 2024" in refused.json()["detail"]

    async def test_case_still_loads_without_personal_data_after_erasure(self, counter: IntakeClient) -> None:
        digest = (await counter.upload(SAMPLE_PDF)).json()["id"]
        documents = [*package_body()["documents"], {"code": "training-certificate", "digest": digest}]
        application = await counter.register_application(documents=documents)
        await counter.post(f"/applications/{application}/withdrawal")
        counter.node.clock.at += timedelta(days=5 * 366)  # type: ignore[attr-defined]
        assert (await self._erase(counter, application)).status_code == 200
        data = await counter.get_application(application)
        assert data["applicant"]["name"] is None
        assert data["applicant"]["number"] is None
        assert (await counter.get(f"/applications/{application}/documents/{digest}")).status_code == 404
        assert await counter.node.store.pool.fetchval("select count(*) from documents") == 0

    async def test_application_filed_during_an_erasure_stays_readable(self, counter: IntakeClient) -> None:
        # Use a retention period of zero years, because the act is no longer in force five years later.
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/withdrawal")
        account = (await counter.get_application(application))["applicant"]["account"]
        with patch("services.intake.identity.account.erasure.get_case_retention_years", lambda: 0):
            erased, filed = await asyncio.gather(
                self._erase(counter, application, account), counter.post("/applications", package_body())
            )
        assert (erased.status_code, filed.status_code) in [(200, 201), (409, 201)]
        assert (await counter.get_application(filed.json()["id"]))["applicant"]["name"] == "Асқар Бейсенов"

    async def test_opening_an_account_whose_key_was_just_deleted_raises_conflict(self, counter: IntakeClient) -> None:
        account = UUID((await counter.get_application(await counter.register_application()))["applicant"]["account"])
        await counter.node.vault.delete_key(account)
        with pytest.raises(Conflict):
            await accounts.get_or_open_account(await counter.node.begin_unit_of_work(), SECRET, IIN)

    async def test_applicant_returning_after_erasure_gets_a_new_account(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/withdrawal")
        before = (await counter.get_application(application))["applicant"]["account"]
        counter.node.clock.at += timedelta(days=5 * 366)  # type: ignore[attr-defined]
        await self._erase(counter, application, before)
        assert (await self._erase(counter, application, before)).status_code == 200
        await counter.upload(SAMPLE_PDF, IIN)
        again = await counter.post("/accounts", {"number": IIN, "name": "Асқар"}, Role.OPERATOR, provider=None)
        assert again.json()["id"] != before
        assert (await self._erase(counter, application, before)).status_code == 200

    async def _erase(self, counter: IntakeClient, application: str, account: str | None = None) -> Response:
        account = account or (await counter.get_application(application))["applicant"]["account"]
        return await counter.post(f"/persons/{account}/erasure", role=Role.OPERATOR, provider=None)


async def test_withdrawn_application_has_no_decision_to_cancel(counter: IntakeClient) -> None:
    path = f"/applications/{await counter.register_application()}"
    (await counter.post(f"{path}/withdrawal")).raise_for_status()
    response = await counter.post(f"{path}/cancellation", {"reason": "-"}, Role.HEAD)
    assert response.json()["code"] == "no-decision-to-cancel"
