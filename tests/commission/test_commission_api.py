"""The commission service from agenda to contract, over HTTP and a real event store, including its errors."""

import asyncio
import hashlib
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest

from services.commission.main import app
from services.commission.reactions import when_case_changes_then_answer_withdrawal_request
from shared.case.delivery.requests import find_invitation_to_sign
from shared.case.loading import load_case
from shared.contracts.case import WithdrawalDeclined
from shared.contracts.commission import ContractPartySigned
from shared.contracts.delivery import NoticeHandedOver
from shared.contracts.intake import WithdrawalRequested
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.store.event_store import Conflict
from shared.web.access import find_routes_without_access_rule
from shared.web.idempotency import find_routes_without_idempotency_key
from tests.commission.office import (
    AGENCY,
    ASEL,
    BOLAT,
    CHINGIZ,
    CLERK,
    DANA,
    ERLAN,
    EXECUTOR,
    FARIDA,
    HEAD,
    MEMBERS,
    OPERATOR,
    PROVIDER,
    SECRET,
    STARTS_AT,
    TOKEN_SIGNING_KEY,
    CommissionDriver,
)
from tests.support.apis import borrow_routes
from tests.support.missing_files import list_missing_files


@pytest.fixture(scope="module")
async def approved(shared_office: CommissionDriver, shared_body: str) -> tuple[str, UUID]:
    """A sitting and its granted application, whose applicant is not notified yet. Its tests change neither."""
    office = shared_office
    office.reset()
    office.body = shared_body
    office.grants[ASEL] = tuple(AccountRoleGrant(role=role, provider=PROVIDER) for role in (Role.MEMBER, Role.CHAIR))
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting)
    await office.decide_item(sitting, application)
    await office.sign_and_approve_protocol(sitting)
    return sitting, application


async def discuss_new_item(office: CommissionDriver, present: tuple[UUID, ...]) -> tuple[str, UUID]:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting, present)
    await office.discuss_item(sitting, application)
    return sitting, application


async def close_vote(office: CommissionDriver, sitting: str, application: UUID, votes: dict[UUID, str]) -> Any:
    """Cast these votes on the sitting's only item, close its vote and return the count."""
    item = f"/sittings/{sitting}/items/{application}"
    for member, choice in votes.items():
        await office.post_ok(member, f"{item}/votes", choice=choice)
    await office.post_ok(FARIDA, f"{item}/decision", reasons="-")
    return (await office.get_json(FARIDA, f"/sittings/{sitting}"))["items"][0]["count"]


class TestRoutes:
    async def test_every_route_requires_a_role_and_commands_an_idempotency_key(self, office: CommissionDriver) -> None:
        application = borrow_routes(app(office.node, TOKEN_SIGNING_KEY.public_key(), SECRET))
        assert find_routes_without_access_rule(application) == []
        assert find_routes_without_idempotency_key(application) == []


class TestConvening:
    async def test_convening_schedules_several_applications(self, office: CommissionDriver) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        await office.convene_sitting(first, second)
        assert await office.get_event_names(first) == await office.get_event_names(second) == ["ApplicationScheduled"]

    async def test_convening_completes_the_step_with_its_deadline(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.convene_sitting(application)
        done = (await office.load_case(application)).progress.get_step_completion("convene")
        assert done is not None
        assert done.events[0].step is not None
        # admitted on Tuesday 26 November 2019; one working day after it: Wednesday the 27th, 18:30 at +06:00
        assert done.events[0].step.due is not None
        assert done.events[0].step.due.isoformat() == "2019-11-27T12:30:00+00:00"

    async def test_convening_an_already_scheduled_application_is_refused(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.convene_sitting(application)
        body = {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [application]}
        assert await office.post_refused(EXECUTOR, "/sittings", **body) == "already-done"

    async def test_convening_an_unknown_application_is_refused(self, office: CommissionDriver) -> None:
        body = {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [uuid4()]}
        assert await office.post_refused(EXECUTOR, "/sittings", **body) == "unknown-application"

    async def test_sitting_in_the_past_is_refused(self, office: CommissionDriver) -> None:
        application, past = await office.create_admitted_application(), office.clock.at - timedelta(minutes=1)
        body = {"body": office.body, "starts_at": past, "place": "room 3", "agenda": [application]}
        response = await office.post(EXECUTOR, "/sittings", **body)
        assert (response.status_code, response.json()["code"]) == (422, "sitting-not-ahead")

    async def test_members_cannot_convene(self, office: CommissionDriver) -> None:
        body = {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [uuid4()]}
        assert await office.post_refused(BOLAT, "/sittings", **body) == "wrong-role"

    async def test_repeated_idempotency_key_convenes_no_second_sitting(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        body = {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [application]}
        first = await office.post(EXECUTOR, "/sittings", key="once", **body)
        again = await office.post(EXECUTOR, "/sittings", key="once", **body)
        assert first.json() == again.json()

    async def test_listed_convocation_is_delivered_and_opened_one_is_read(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        await office.wait_until_processed()
        listed = (await office.get_json(BOLAT, "/convocations?limit=200"))["items"]
        assert {c["sitting"]: c["delivered"] for c in listed}[sitting]
        await office.get_json(CHINGIZ, f"/convocations/{sitting}")
        details = await office.get_json(FARIDA, f"/sittings/{sitting}")
        assert details["delivered"] == [str(BOLAT), str(CHINGIZ)]
        assert details["read"] == [str(CHINGIZ)]

    @pytest.mark.usefixtures("own_body")
    async def test_new_member_is_invited_at_once_and_no_step_reopens(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        newcomer = uuid4()
        await office.vault.create_key(newcomer)
        await office.appoint(newcomer, "member", since="2019-11-27")
        details = await office.get_json(FARIDA, f"/sittings/{sitting}")
        assert str(newcomer) in details["composition"]["members"]
        assert (await office.load_case(application)).progress.reopened == ()
        office.grants[newcomer] = (AccountRoleGrant(role=Role.MEMBER, provider=PROVIDER),)
        assert (await office.get_json(newcomer, f"/convocations/{sitting}"))["read"]

    @pytest.mark.usefixtures("own_body")
    async def test_member_appointed_after_the_sittings_day_is_not_invited(self, office: CommissionDriver) -> None:
        sitting, newcomer = await office.convene_sitting(await office.create_admitted_application()), uuid4()
        await office.vault.create_key(newcomer)
        await office.appoint(newcomer, "member", since="2019-12-05")
        assert str(newcomer) not in (await office.get_json(FARIDA, f"/sittings/{sitting}"))["composition"]["members"]

    async def test_command_with_a_stale_if_match_version_is_refused(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        headers = office._headers(EXECUTOR) | {"Idempotency-Key": "k", "If-Match": '"99"'}
        path = f"/api/commission/v1/sittings/{sitting}/cancellation"
        response = await office.client.post(path, json={"reason": "quarantine"}, headers=headers)
        assert response.status_code == 412


class TestRescheduling:
    async def test_postponing_to_a_date_schedules_the_application_again(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        later = STARTS_AT + timedelta(days=2)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/postponement", starts_at=later, reason="no heating")
        assert await office.get_event_names(application) == ["ApplicationScheduled"] * 2
        assert (await office.load_case(application)).progress.get_open_step("sit")

    async def test_postponing_without_a_date_reopens_the_convene_step(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/postponement", reason="no heating")
        assert (await office.load_case(application)).progress.reopened == ("convene",)
        await office.convene_sitting(application)
        assert (await office.load_case(application)).progress.get_step_completion("convene")
        assert await office.post_refused(FARIDA, f"/sittings/{sitting}/roll-call", present=MEMBERS) == "sitting-over"

    async def test_cancelling_reopens_the_convene_step(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/cancellation", reason="quarantine")
        assert (await office.load_case(application)).progress.get_open_step("convene")

    async def test_missing_quorum_reopens_the_convene_step(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting, present=(ASEL, BOLAT))
        assert (await office.load_case(application)).progress.get_open_step("convene")

    async def test_item_moved_after_its_discussion_is_discussed_again(self, office: CommissionDriver) -> None:
        application, other = await office.create_admitted_application(), await office.create_admitted_application()
        first, second = await office.convene_sitting(application), await office.convene_sitting(other)
        await office.begin_sitting(first)
        await office.discuss_item(first, application)
        await office.post_ok(EXECUTOR, f"/sittings/{first}/items/{application}/transfer", sitting=second)
        state = (await office.load_case(application)).progress
        assert state.get_open_step("sit")
        assert state.reopened == ("sit",)

    async def test_moved_item_is_on_only_one_agenda(self, office: CommissionDriver) -> None:
        application, other, third = [await office.create_admitted_application() for _ in range(3)]
        first, second, elsewhere = [await office.convene_sitting(a) for a in (application, other, third)]
        path = f"/sittings/{first}/items/{application}/transfer"
        await office.post_ok(EXECUTOR, path, sitting=second)
        before = await office.get_event_names(application)
        await office.post_ok(EXECUTOR, path, sitting=second)  # a repetition
        assert await office.get_event_names(application) == before
        assert await office.post_refused(EXECUTOR, path, sitting=elsewhere) == "not-on-agenda"
        agendas = [(await office.get_json(EXECUTOR, f"/sittings/{s}"))["items"] for s in (first, second, elsewhere)]
        live = [[i["application"] for i in items if not i["off"]] for items in agendas]
        assert [str(application) in on for on in live] == [False, True, False]

    async def test_moving_an_item_to_its_own_sitting_is_refused(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        path = f"/sittings/{sitting}/items/{application}/transfer"
        assert await office.post_refused(EXECUTOR, path, sitting=sitting) == "same-sitting"

    async def test_item_moved_back_and_forth_stays_on_the_last_agenda(self, office: CommissionDriver) -> None:
        application, other = await office.create_admitted_application(), await office.create_admitted_application()
        first, second = await office.convene_sitting(application), await office.convene_sitting(other)
        await office.post_ok(EXECUTOR, f"/sittings/{first}/items/{application}/transfer", sitting=second)
        await office.post_ok(EXECUTOR, f"/sittings/{second}/items/{application}/transfer", sitting=first)
        await office.post_ok(EXECUTOR, f"/sittings/{first}/items/{application}/transfer", sitting=second)
        items = (await office.get_json(EXECUTOR, f"/sittings/{second}"))["items"]
        assert {i["application"]: i["off"] for i in items}[str(application)] is None

    async def test_a_withdrawn_application_is_not_put_back_by_moving_it(self, office: CommissionDriver) -> None:
        application, other = await office.create_admitted_application(), await office.create_admitted_application()
        first, second = await office.convene_sitting(application), await office.convene_sitting(other)
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        path = f"/sittings/{first}/items/{application}/transfer"
        assert await office.post_refused(EXECUTOR, path, sitting=second) == "not-on-agenda"

    async def test_convocation_to_a_cancelled_sitting_is_not_marked_delivered(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/cancellation", reason="quarantine")
        await office.wait_until_processed()
        listed = (await office.get_json(BOLAT, "/convocations?limit=200"))["items"]
        assert {c["sitting"]: c["delivered"] for c in listed}[sitting] is False

    @pytest.mark.usefixtures("own_body")
    async def test_convocation_list_works_for_a_member_dropped_by_a_postponement(
        self, office: CommissionDriver
    ) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        await office.wait_until_processed()
        relief = {"account": CHINGIZ, "seat": "member", "until": "2019-12-05"}
        await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", **relief)
        later = STARTS_AT + timedelta(days=2)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/postponement", starts_at=later, reason="no heating")
        # the read model may still list the sitting for this member
        listed = (await office.get_json(CHINGIZ, "/convocations?limit=200"))["items"]
        assert sitting not in {c["sitting"] for c in listed}

    async def test_removing_an_item_reopens_the_convene_step_of_that_application_only(
        self, office: CommissionDriver
    ) -> None:
        off, stays = [await office.create_admitted_application() for _ in range(2)]
        sitting = await office.convene_sitting(off, stays)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/items/{off}/removal")
        assert (await office.load_case(off)).progress.get_open_step("convene")
        assert (await office.load_case(stays)).progress.get_open_step("sit")


class TestSitting:
    async def test_only_the_secretary_can_call_the_roll(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        assert await office.post_refused(BOLAT, f"/sittings/{sitting}/roll-call", present=[]) == "wrong-role"

    async def test_sitting_cannot_begin_before_its_start_time(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        assert (
            await office.post_refused(FARIDA, f"/sittings/{sitting}/roll-call", present=MEMBERS) == "sitting-not-begun"
        )

    async def test_sitting_decides_by_open_vote(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application, "for", "against", "against", "against", "abstain")
        done = (await office.load_case(application)).progress.get_step_completion("decide")
        assert done is not None
        assert done.outcome == "refused"

    async def test_more_for_than_against_grants(self, office: CommissionDriver) -> None:
        sitting, application = await discuss_new_item(office, (ASEL, CHINGIZ, DANA))
        count = await close_vote(office, sitting, application, {ASEL: "for", CHINGIZ: "for", DANA: "against"})
        assert count == {"outcome": "granted", "in_favour": 2, "against": 1, "abstained": 0, "chair_broke_tie": False}
        assert (await office.load_case(application)).progress.get_open_step("draw-protocol")

    async def test_secretary_does_not_vote(self, office: CommissionDriver) -> None:
        sitting, application = await discuss_new_item(office, MEMBERS)
        office.grants[FARIDA] = tuple(
            AccountRoleGrant(role=r, provider=PROVIDER) for r in (Role.SECRETARY, Role.MEMBER)
        )
        path = f"/sittings/{sitting}/items/{application}/votes"
        assert await office.post_refused(FARIDA, path, choice="for") == "not-member"

    async def test_deputy_breaks_the_tie_and_approves_for_an_absent_chair(self, office: CommissionDriver) -> None:
        office.grants[BOLAT] = tuple(AccountRoleGrant(role=r, provider=PROVIDER) for r in (Role.MEMBER, Role.CHAIR))
        sitting, application = await discuss_new_item(office, MEMBERS[1:])
        votes = {BOLAT: "against", CHINGIZ: "for", DANA: "for", ERLAN: "against"}
        count = await close_vote(office, sitting, application, votes)
        assert (count["outcome"], count["chair_broke_tie"]) == ("refused", True)
        digest, protocol = await office.draft_protocol(sitting), f"/sittings/{sitting}/protocol"
        assert (await office.get_json(FARIDA, protocol))["approver"] == str(BOLAT)
        await office.post_ok(FARIDA, f"{protocol}/refusals", member=ASEL, reason="absent")
        for member in MEMBERS[2:]:
            await office.post_ok(member, f"{protocol}/signatures", digest=digest)
        assert await office.post_refused(ASEL, f"{protocol}/approval", digest=digest) == "not-presiding"
        await office.post_ok(BOLAT, f"{protocol}/approval", digest=digest)
        assert (await office.load_case(application)).progress.get_open_step("notify")

    async def test_deputy_breaks_the_tie_for_a_recused_chair_who_still_approves(self, office: CommissionDriver) -> None:
        sitting, application = await discuss_new_item(office, (ASEL, BOLAT, CHINGIZ))
        await office.post_ok(ASEL, f"/sittings/{sitting}/items/{application}/recusals/{ASEL}", reason="kinship")
        count = await close_vote(office, sitting, application, {BOLAT: "for", CHINGIZ: "against"})
        assert (count["outcome"], count["chair_broke_tie"]) == ("granted", True)
        await office.draft_protocol(sitting)
        assert (await office.get_json(FARIDA, f"/sittings/{sitting}/protocol"))["approver"] == str(ASEL)

    async def test_decision_may_be_backdated_but_not_dated_in_the_future(self, office: CommissionDriver) -> None:
        """The item is discussed at 10:05."""
        sitting, application = await discuss_new_item(office, MEMBERS)
        path = f"/sittings/{sitting}/items/{application}/decision"
        closing: dict[str, Any] = {"reasons": "-", "silent": MEMBERS}
        office.clock.at = STARTS_AT + timedelta(hours=23)
        ahead = (await office.post(FARIDA, path, at="2019-12-05T09:30:00+06:00", **closing)).json()
        assert ahead["code"] == "in-the-future"
        assert "09:00" in ahead["detail"]  # The present time has the offset of the stated one, and is not in UTC.
        assert await office.post_refused(FARIDA, path, at=STARTS_AT, **closing) == "before-its-ground"
        await office.post_ok(FARIDA, path, at=STARTS_AT + timedelta(hours=1), **closing)
        done = (await office.load_case(application)).progress.get_step_completion("decide")
        assert done is not None
        assert done.events[0].at == STARTS_AT + timedelta(hours=1)

    async def test_member_cannot_recuse_another_member(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        path = f"/sittings/{sitting}/items/{application}/recusals/{BOLAT}"
        assert await office.post_refused(CHINGIZ, path, reason="kinship") == "not-your-body"

    async def test_a_recusal_is_recorded_by_the_member_or_by_the_secretary(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        path = f"/sittings/{sitting}/items/{application}/recusals"
        await office.post_ok(BOLAT, f"{path}/{BOLAT}", reason="kinship")
        await office.post_ok(FARIDA, f"{path}/{DANA}", reason="kinship")
        recused = (await office.get_json(FARIDA, f"/sittings/{sitting}"))["items"][0]["recused"]
        assert recused == {str(BOLAT): "kinship", str(DANA): "kinship"}

    async def test_concurrent_votes_are_all_recorded(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.discuss_item(sitting, application)
        path = f"/sittings/{sitting}/items/{application}/votes"
        await asyncio.gather(*(office.post_ok(member, path, choice="for") for member in MEMBERS))
        votes = (await office.get_json(FARIDA, f"/sittings/{sitting}"))["items"][0]["votes"]
        assert set(votes) == {str(m) for m in MEMBERS}


class TestProtocol:
    async def test_signed_and_approved_protocol_grants_and_drafts_the_contract(
        self, office: CommissionDriver, approved: tuple[str, UUID]
    ) -> None:
        _, application = approved
        done = (await office.load_case(application)).progress.get_step_completion("approve-protocol")
        assert done is not None
        assert done.outcome == "granted"
        assert (await office.get_event_names(application))[-2:] == ["ProtocolApproved", "ContractDrawn"]

    async def test_approving_the_protocol_again_changes_nothing(
        self, office: CommissionDriver, approved: tuple[str, UUID]
    ) -> None:
        sitting, application = approved
        office.clock.at = STARTS_AT + timedelta(hours=1)
        before = await office.get_event_names(application)
        digest = (await office.get_json(ASEL, f"/sittings/{sitting}/protocol"))["digest"]
        await office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)
        assert await office.get_event_names(application) == before

    async def test_correcting_one_item_reopens_the_protocol_for_all_applications(
        self, office: CommissionDriver
    ) -> None:
        applications = [await office.create_admitted_application() for _ in range(2)]
        sitting = await office.convene_sitting(*applications)
        await office.begin_sitting(sitting)
        for application in applications:
            await office.decide_item(sitting, application)
        await office.draft_and_sign_protocol(sitting)
        path = f"/sittings/{sitting}/corrections/{applications[0]}/note"
        await office.post_ok(FARIDA, path, note="heard the applicant", reason="left out")
        for application in applications:
            state = (await office.load_case(application)).progress
            assert state.get_open_step("draw-protocol")
            assert set(state.reopened) == {"draw-protocol", "sign-protocol"}

    async def test_vote_that_is_corrected_to_a_refusal_is_approved_without_a_contract(
        self, office: CommissionDriver
    ) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application, "for", "for", "for", "against", "against")
        await office.draft_and_sign_protocol(sitting)
        path = f"/sittings/{sitting}/corrections/{application}/vote"
        correction = {"member": CHINGIZ, "choice": "against", "reason": "misheard"}
        assert await office.post_refused(FARIDA, path, **correction) == "reasons-needed"
        await office.post_ok(FARIDA, path, reasons="not feasible", **correction)
        await office.sign_and_approve_protocol(sitting)
        done = (await office.load_case(application)).progress.get_step_completion("approve-protocol")
        assert done is not None
        assert done.outcome == "refused"
        assert "ContractDrawn" not in await office.get_event_names(application)

    async def test_protocol_can_be_approved_again_after_a_roll_call_correction(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_and_sign_protocol(sitting)
        present = (ASEL, BOLAT, CHINGIZ, DANA)
        await office.post_ok(
            FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=present, reason="Erlan had left"
        )
        state = (await office.load_case(application)).progress
        assert state.get_step_completion("sit")
        assert state.get_step_completion("decide")
        assert state.get_open_step("draw-protocol")
        digest = await office.draft_protocol(sitting)
        for member in (BOLAT, CHINGIZ, DANA):
            await office.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        assert (
            await office.post_refused(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)
            == "signatures-missing"
        )
        await office.post_ok(FARIDA, f"/sittings/{sitting}/protocol/refusals", member=ERLAN, reason="had left")
        await office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)
        assert (await office.load_case(application)).progress.get_step_completion("approve-protocol")

    async def test_correction_that_removes_the_quorum_requires_a_new_sitting(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_and_sign_protocol(sitting)
        present = (ASEL, BOLAT)
        await office.post_ok(
            FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=present, reason="three had left"
        )
        assert (await office.load_case(application)).progress.get_open_step("convene")

    async def test_member_recorded_as_not_signing_can_still_sign(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        digest = await office.draft_protocol(sitting)
        await office.post_ok(FARIDA, f"/sittings/{sitting}/protocol/refusals", member=ERLAN, reason="ill")
        for member in (BOLAT, CHINGIZ, DANA):
            await office.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        assert (await office.load_case(application)).progress.get_step_completion("sign-protocol")
        signing = {"digest": digest, "dissent": "too dear"}
        path = f"/sittings/{sitting}/protocol/signatures"
        assert (
            await office.post_refused(ERLAN, path, at=STARTS_AT - timedelta(days=1), **signing) == "before-its-ground"
        )
        await office.post_ok(ERLAN, f"/sittings/{sitting}/protocol/signatures", **signing)
        assert (await office.load_case(application)).progress.get_step_completion("sign-protocol")
        signers = (await office.get_json(FARIDA, f"/sittings/{sitting}/protocol"))["signers"]
        assert {s["member"]: s["dissent"] for s in signers}[str(ERLAN)] == "too dear"
        await office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)

    async def test_reason_for_not_signing_is_stored_encrypted(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_protocol(sitting)
        await office.post_ok(FARIDA, f"/sittings/{sitting}/protocol/refusals", member=ERLAN, reason="in hospital")
        signers = (await office.get_json(FARIDA, f"/sittings/{sitting}/protocol"))["signers"]
        assert {s["member"]: s["reason"] for s in signers}[str(ERLAN)] == "in hospital"
        streams = (f"sitting:{sitting}", f"commission:{application}")
        written = [row.data for stream in streams for row in await office.store.read_stream(stream)]
        assert not any("in hospital" in data for data in written)


class TestEventMetadata:
    async def test_metadata_names_the_bodys_provider_if_the_caller_has_several(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        office.grants[EXECUTOR] = (
            AccountRoleGrant(role=Role.EXECUTOR, provider="shymkent-city"),
            AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER),
        )
        await office.convene_sitting(application)
        assert (await office.get_last_event_metadata(application))["provider"] == PROVIDER

    async def test_metadata_of_an_approval_names_the_chair_role(
        self, office: CommissionDriver, approved: tuple[str, UUID]
    ) -> None:
        """The chair also has a member's role."""
        _, application = approved
        assert (await office.get_last_event_metadata(application))["role"] == "chair"


class TestOutOfRangeTimestamp:
    @pytest.mark.parametrize("at", ["0001-01-01T00:00:00+14:00", "9999-12-31T23:59:59-14:00"])
    async def test_out_of_range_timestamp_is_refused_by_every_command(self, office: CommissionDriver, at: str) -> None:
        application = await office.create_admitted_application()
        convening = await office.post(
            EXECUTOR, "/sittings", body=office.body, starts_at=at, place="room 3", agenda=[application]
        )
        assert convening.status_code == 422
        sitting = await office.convene_sitting(application)
        postponement = {"starts_at": at, "reason": "no heating"}
        assert (await office.post(EXECUTOR, f"/sittings/{sitting}/postponement", **postponement)).status_code == 422
        roll_call = await office.post(FARIDA, f"/sittings/{sitting}/roll-call", present=MEMBERS, at=at)
        assert roll_call.status_code == 422
        path = f"/contracts/{application}/paper-signature"
        assert (await office.upload(CLERK, path, make_sample_scan_pdf(""), digest="0" * 64, at=at)).status_code == 422


class TestContract:
    async def test_contract_cannot_be_signed_before_the_applicant_is_notified(
        self, office: CommissionDriver, approved: tuple[str, UUID]
    ) -> None:
        _, application = approved
        office.clock.at = STARTS_AT + timedelta(hours=1)
        digest = await office.complete_contract(application)
        path = f"/contracts/{application}/signatures"
        assert await office.post_refused(HEAD, path, party="provider", digest=digest) == "step-not-open-yet"

    async def test_contract_signed_by_all_three_parties_ends_the_case(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        digest, path = await office.complete_contract(application), f"/contracts/{application}/signatures"
        await office.post_ok(application, path, party="applicant", digest=digest)
        await office.post_ok(HEAD, path, party="provider", digest=digest)
        await office.post_ok(AGENCY, path, party="financial-agency", digest=digest)
        assert (await office.get_event_names(application))[-3:] == [
            "ContractPartySigned",
            "ContractPartySigned",
            "ContractSigned",
        ]
        ended = (await office.load_case(application)).progress.ended
        assert ended is not None
        assert ended.outcome == "contract"

    async def test_signature_may_state_an_earlier_signing_time(self, office: CommissionDriver) -> None:
        application, hour = await office.create_granted_application(), timedelta(hours=1)
        path, signed_at = f"/contracts/{application}/signatures", office.clock.at + hour
        signing: dict[str, Any] = {"party": "provider", "digest": await office.complete_contract(application)}
        assert await office.post_refused(HEAD, path, at=signed_at, **signing) == "in-the-future"
        office.clock.at += 2 * hour
        await office.post_ok(HEAD, path, at=signed_at, **signing)
        signed = (await office.load_case(application)).get_latest_event(ContractPartySigned)
        assert signed is not None
        assert signed.happened_at == signed_at

    async def test_signing_the_contract_again_changes_nothing(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        digest, path = await office.complete_contract(application), f"/contracts/{application}/signatures"
        await office.post_ok(HEAD, path, party="provider", digest=digest)
        before = await office.get_event_names(application)
        await office.post_ok(HEAD, path, party="provider", digest=digest)
        assert await office.get_event_names(application) == before

    async def test_contract_cannot_be_signed_for_another_party(self, office: CommissionDriver, granted: UUID) -> None:
        digest, path = await office.complete_contract(granted), f"/contracts/{granted}/signatures"
        assert await office.post_refused(HEAD, path, party="financial-agency", digest=digest) == "wrong-role"
        for party in ("provider", "financial-agency"):
            assert await office.post_refused(granted, path, party=party, digest=digest) == "wrong-role"

    async def test_another_applicant_cannot_sign_or_read_the_contract(
        self, office: CommissionDriver, granted: UUID
    ) -> None:
        stranger = uuid4()
        digest, path = await office.complete_contract(granted), f"/contracts/{granted}/signatures"
        assert await office.post_refused(stranger, path, party="applicant", digest=digest) == "signs-for-another"
        response = await office.client.get(f"/api/commission/v1/contracts/{granted}", headers=office._headers(stranger))
        assert response.json()["code"] == "unknown-application"

    async def test_paper_applicant_signs_the_contract_with_a_scan(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application("paper")
        digest = await office.complete_contract(application)
        content = make_sample_scan_pdf("signed")
        refusal = await office.upload(EXECUTOR, f"/contracts/{application}/paper-signature", content, digest=digest)
        assert refusal.json()["code"] == "wrong-role"
        response = await office.upload(CLERK, f"/contracts/{application}/paper-signature", content, digest=digest)
        assert response.is_success, response.text
        [signature] = (await office.get_json(HEAD, f"/contracts/{application}"))["signatures"]
        assert (signature["party"], signature["by"]) == ("applicant", str(CLERK))
        meta = await office.get_last_event_metadata(application)
        assert (meta["role"], meta["provider"], meta["on_behalf"]) == ("chancellery", PROVIDER, str(application))
        headers = office._headers(HEAD)
        scan = await office.client.get(f"/api/commission/v1/contracts/{application}/scan", headers=headers)
        assert (scan.content, scan.headers["content-type"]) == (content, "application/pdf")

    async def test_scan_of_a_contract_may_consist_of_several_files_of_known_formats(
        self, office: CommissionDriver
    ) -> None:
        application = await office.create_granted_application("paper")
        digest, path = await office.complete_contract(application), f"/contracts/{application}"
        pages = [make_sample_scan_pdf(f"page {number}") for number in range(21)]
        for files, code in (
            (pages, "too-many-files"),
            ([b"MZ"], "unknown-format"),
            ([pages[0], b"MZ"], "unknown-format"),
        ):
            assert (await office.upload(CLERK, f"{path}/paper-signature", *files, digest=digest)).json()["code"] == code
        assert (await office.upload(CLERK, f"{path}/paper-signature", *pages[:2], digest=digest)).is_success
        first, second, third = [
            await office.client.get(f"/api/commission/v1{path}/scan?file={number}", headers=office._headers(HEAD))
            for number in (1, 2, 3)
        ]
        assert ([first.content, second.content], third.status_code) == (pages[:2], 404)
        before = await list_missing_files(office.store, office.vault)
        lost = hashlib.sha256(pages[1]).hexdigest()
        await office.store.pool.execute("delete from documents where person = $1 and digest = $2", application, lost)
        after = await list_missing_files(office.store, office.vault)
        assert [problem.subject for problem in after if problem not in before] == [f"contract:{application}"]

    async def test_replaced_scan_is_hidden_from_the_applicant_and_kept_for_officials(
        self, office: CommissionDriver
    ) -> None:
        application = applicant = await office.create_granted_application("paper")
        digest, path = await office.complete_contract(application), f"/contracts/{application}"
        wrong, extra, right = map(make_sample_scan_pdf, ("wrong", "extra", "right"))

        async def download(reader: UUID, **query: int) -> bytes | int:
            response = await office.client.get(
                f"/api/commission/v1{path}/scan", params=query, headers=office._headers(reader)
            )
            return response.content if response.is_success else response.status_code

        assert (await office.upload(CLERK, f"{path}/scan", right)).json()["code"] == "contract-not-signed-on-paper"
        assert (await office.upload(CLERK, f"{path}/paper-signature", wrong, extra, digest=digest)).is_success
        for signer, party in ((HEAD, "provider"), (AGENCY, "financial-agency")):
            await office.post_ok(signer, f"{path}/signatures", party=party, digest=digest)
        assert (await office.upload(CLERK, f"{path}/scan", b"MZ")).json()["code"] == "unknown-format"
        for _ in range(2):
            assert (await office.upload(CLERK, f"{path}/scan", right)).is_success

        assert [await download(applicant, **query) for query in ({}, {"file": 2}, {"replaced": 1})] == [right, 404, 404]
        assert [await download(HEAD, replaced=number, file=2) for number in (1, 2)] == [extra, 404]
        office.grants[applicant] = (AccountRoleGrant(role=Role.HEAD, provider=PROVIDER),)
        assert [await download(reader, replaced=1) for reader in (AGENCY, applicant)] == [404, 404]
        assert [scan["by"] for scan in (await office.get_json(HEAD, path))["replaced_scans"]] == [str(CLERK)]
        await office.store.pool.execute("delete from documents where digest = $1", hashlib.sha256(right).hexdigest())
        assert f"contract:{application}" in {
            one.subject for one in await list_missing_files(office.store, office.vault)
        }

    async def test_scan_of_a_refused_signature_is_not_stored(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application("paper")
        path = f"/contracts/{application}/paper-signature"
        early = {"digest": await office.complete_contract(application), "at": "2019-11-26T10:00:00+06:00"}
        response = await office.upload(CLERK, path, make_sample_scan_pdf("signed"), digest="0" * 64)
        assert response.json()["code"] == "contract-text-changed"
        response = await office.upload(CLERK, path, make_sample_scan_pdf("signed"), **early)
        assert response.json()["code"] == "before-its-ground"
        scan = hashlib.sha256(make_sample_scan_pdf("signed")).hexdigest()
        count_query = "select count(*) from documents where person = $1 and digest = $2"
        assert await office.store.pool.fetchval(count_query, application, scan) == 0

    async def test_paper_applicant_declining_at_the_counter_ends_the_case(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application("paper")
        declined = {"reason": "found an investor", "at": office.clock.at}
        office.clock.at += timedelta(hours=2)
        await office.post_ok(CLERK, f"/contracts/{application}/decline", **declined)
        ended = (await office.load_case(application)).progress.ended
        assert ended is not None
        assert (ended.outcome, ended.at) == ("declined", declined["at"])
        assert (await office.get_last_event_metadata(application))["on_behalf"] == str(application)

    async def test_portal_applicant_cannot_decline_at_the_counter(
        self, office: CommissionDriver, granted: UUID
    ) -> None:
        assert await office.post_refused(CLERK, f"/contracts/{granted}/decline") == "not-on-paper"

    async def test_only_the_applicant_can_end_the_case_by_declining(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        decline = f"/contracts/{application}/decline"
        assert await office.post_refused(HEAD, decline) == "wrong-role"
        assert await office.post_refused(uuid4(), decline) == "signs-for-another"
        await office.post_ok(application, decline, reason="found an investor")
        ended = (await office.load_case(application)).progress.ended
        assert ended is not None
        assert ended.outcome == "declined"
        digest = await office.get_contract_digest(application)
        path = f"/contracts/{application}/signatures"
        assert await office.post_refused(HEAD, path, party="provider", digest=digest) == "contract-over"

    @pytest.mark.usefixtures("delivery_rule")
    async def test_time_to_sign_runs_from_the_invitations_delivery(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application("paper")
        case, path = await office.load_case(application), f"/contracts/{application}/closure"
        now = office.clock.at = STARTS_AT.replace(day=23)
        assert await office.post_refused(HEAD, path, reason="unsigned") == "notice-not-delivered-yet"
        notice = find_invitation_to_sign(case).notice
        record = NoticeHandedOver(happened_at=now, message=notice, way="post", told_at=now.replace(day=9))
        await office.deliver_event("notification", str(application), record)
        office.clock.at = now.replace(day=25, hour=12, minute=30)  # 10 to 13, 18 to 20 and 23 to 25 December
        assert await office.post_refused(HEAD, path, reason="unsigned") == "time-runs-from-delivery"
        office.clock.at += timedelta(seconds=1)
        await office.post_ok(HEAD, path, reason="unsigned")

    @pytest.mark.usefixtures("delivery_rule")
    async def test_online_winner_who_is_told_late_still_has_time_to_sign(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application("portal")
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application, *["for"] * len(MEMBERS))
        await office.sign_and_approve_protocol(sitting)
        now = office.clock.at = STARTS_AT.replace(day=23)
        await office.notify_applicant(application, "granted")
        case = await office.load_case(application)
        assert (
            await office.post_refused(HEAD, f"/contracts/{application}/closure", reason="-")
            == "time-runs-from-delivery"
        )
        assert find_invitation_to_sign(case).told_due > now

    async def test_head_closes_an_unsigned_contract_only_after_the_deadline(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        path = f"/contracts/{application}/closure"
        assert await office.post_refused(HEAD, path, reason="unsigned") == "term-not-over"
        # approved on Wednesday 4 December 2019; ten working days after it, over the holidays of 16 and 17 December:
        # 5, 6, 9, 10, 11, 12, 13, 18, 19, 20 December, 18:30
        office.clock.at = STARTS_AT.replace(day=20, hour=12, minute=30)
        assert await office.post_refused(HEAD, path, reason="unsigned") == "term-not-over"
        office.clock.at += timedelta(seconds=1)
        await office.post_ok(HEAD, path, reason="unsigned")
        ended = (await office.load_case(application)).progress.ended
        assert ended is not None
        assert ended.outcome == "closed"


class TestWithdrawal:
    async def test_withdrawal_before_the_decision_removes_the_agenda_item(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        ended = (await office.load_case(application)).progress.ended
        assert ended is not None
        assert ended.outcome == "withdrawn"
        details = await office.get_json(FARIDA, f"/sittings/{sitting}")
        assert details["items"][0]["off"] == "withdrawn"

    async def test_withdrawal_during_the_vote_takes_only_its_item_off_the_agenda(
        self, office: CommissionDriver
    ) -> None:
        withdrawn, remaining = [await office.create_admitted_application() for _ in range(2)]
        sitting = await office.convene_sitting(withdrawn, remaining)
        await office.begin_sitting(sitting)
        await office.discuss_item(sitting, withdrawn)
        votes = f"/sittings/{sitting}/items/{withdrawn}/votes"
        await office.post_ok(ASEL, votes, choice="for")
        await office.ask_to_withdraw(withdrawn)
        await office.wait_until_processed()
        assert await office.post_refused(BOLAT, votes, choice="for") == "not-on-agenda"
        items = (await office.get_json(FARIDA, f"/sittings/{sitting}"))["items"]
        assert {UUID(item["application"]): item["off"] for item in items} == {withdrawn: "withdrawn", remaining: None}
        await office.decide_item(sitting, remaining)
        assert (await office.load_case(remaining)).progress.get_open_step("draw-protocol")

    async def test_withdrawal_after_the_decision_is_declined(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        decided_at = office.clock.at
        office.clock.at += timedelta(minutes=5)
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        assert (await office.get_event_names(application))[-1] == "WithdrawalDeclined"
        case = await office.load_case(application)
        declined = case.get_latest_event(WithdrawalDeclined)
        assert declined is not None
        assert (declined.shut_at, declined.asked_at) == (decided_at, office.clock.at)
        assert case.progress.ended is None

    @pytest.mark.parametrize(("choice", "possible"), [("for", True), ("against", False)])
    async def test_declined_withdrawal_mentions_the_contract_only_if_one_can_follow(
        self, office: CommissionDriver, choice: str, possible: bool
    ) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application, *[choice] * 5)
        await office.ask_to_withdraw(application)  # requested at the instant of the decision, but received after it
        await office.wait_until_processed()
        declined = (await office.load_case(application)).get_latest_event(WithdrawalDeclined)
        assert declined is not None
        assert declined.contract_can_be_declined is possible

    async def test_withdrawal_request_is_answered_even_if_the_case_has_ended(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application, *["against"] * 5)
        await office.sign_and_approve_protocol(sitting)
        await office.notify_applicant(application, "refused")
        assert (await office.load_case(application)).progress.ended
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        assert (await office.get_event_names(application))[-1] == "WithdrawalDeclined"

    async def test_withdrawal_racing_with_the_decision_has_one_consistent_answer(
        self, office: CommissionDriver
    ) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.discuss_item(sitting, application)
        closing = office.post(
            FARIDA, f"/sittings/{sitting}/items/{application}/decision", reasons="feasible", silent=MEMBERS
        )
        await asyncio.gather(closing, office.ask_to_withdraw(application))
        await office.wait_until_processed()
        event_names = await office.get_event_names(application)
        assert ("ApplicationDecided" in event_names) == ("WithdrawalDeclined" in event_names)
        assert ("ApplicationDecided" in event_names) != ("ApplicationWithdrawn" in event_names)

    async def test_withdrawal_reaction_on_a_stale_case_asks_for_a_reload(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.discuss_item(sitting, application)
        work = await office.node.begin_unit_of_work()
        asked = WithdrawalRequested(happened_at=office.clock.at, asked_through="cabinet")
        (await load_case(work, application)).add_event(uuid4(), 99, asked)
        path = f"/sittings/{sitting}/items/{application}/decision"
        await office.post_ok(FARIDA, path, reasons="feasible", silent=MEMBERS)
        row = (await office.store.read_stream(f"intake:{application}"))[-1]
        await when_case_changes_then_answer_withdrawal_request(work, row)
        with pytest.raises(Conflict):
            await work.commit()

    async def test_repeated_withdrawal_request_is_answered_once(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.ask_to_withdraw(application)
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        assert await office.get_event_names(application) == ["ApplicationWithdrawn"]

    async def test_withdrawal_request_before_the_admission_waits_for_custody(self, office: CommissionDriver) -> None:
        application = await office.create_registered_application()
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        assert await office.get_event_names(application) == []
        await office.admit(application)
        await office.wait_until_processed()
        assert await office.get_event_names(application) == ["ApplicationWithdrawn"]

    async def test_withdrawn_application_cannot_be_convened(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.ask_to_withdraw(application)
        await office.wait_until_processed()
        body = {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [application]}
        assert await office.post_refused(EXECUTOR, "/sittings", **body) == "case-ended"


class TestAppointing:
    async def test_appointing_a_person_without_an_account_is_refused(self, office: CommissionDriver) -> None:
        seat = {"account": uuid4(), "seat": "member", "since": "2019-11-01"}
        assert await office.post_refused(OPERATOR, f"/bodies/{office.body}/appointments", **seat) == "unknown-person"

    @pytest.mark.parametrize(
        ("kind", "provider", "code"),
        [
            ("commission", "karaganda-region", "unknown-kind-of-body"),
            ("competition-commission", "karaganda", "unknown-provider"),
        ],
    )
    async def test_body_that_no_procedure_needs_cannot_be_formed(
        self, office: CommissionDriver, kind: str, provider: str, code: str
    ) -> None:
        assert await office.post_refused(OPERATOR, "/bodies", kind=kind, provider=provider) == code

    async def test_a_second_chair_is_refused(self, office: CommissionDriver) -> None:
        seat = {"account": BOLAT, "seat": "chair", "since": "2019-11-01"}
        assert await office.post_refused(OPERATOR, f"/bodies/{office.body}/appointments", **seat) == "seat-taken"

    @pytest.mark.usefixtures("own_body")
    async def test_relieved_secretary_cannot_call_the_roll(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        relief = {"account": FARIDA, "seat": "secretary", "until": "2019-12-01"}
        await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", **relief)
        office.clock.at = STARTS_AT
        assert await office.post_refused(FARIDA, f"/sittings/{sitting}/roll-call", present=[]) == "not-your-body"


class TestReading:
    async def test_list_of_bodies_shows_their_members(self, office: CommissionDriver) -> None:
        (body,) = [b for b in await office.get_json(OPERATOR, "/bodies") if b["id"] == office.body]
        assert body["today"]["chair"] == str(ASEL)
        assert {s["name"] for s in body["seats"]} == {"A. B."}

    @pytest.mark.usefixtures("own_body")
    async def test_sittings_are_listed_by_pages(self, office: CommissionDriver) -> None:
        sittings = [await office.convene_sitting(await office.create_admitted_application()) for _ in range(3)]
        await office.wait_until_processed()
        first = await office.get_json(EXECUTOR, f"/sittings?limit=2&body={office.body}")
        rest = await office.get_json(EXECUTOR, f"/sittings?limit=2&body={office.body}&cursor={first['next']}")
        assert {s["id"] for s in first["items"] + rest["items"]} == set(sittings)
        assert rest["next"] is None

    async def test_list_of_a_bodys_sittings_shows_their_state(self, office: CommissionDriver) -> None:
        await office.convene_sitting(await office.create_admitted_application())
        await office.form_body()
        begun, off = [await office.convene_sitting(await office.create_admitted_application()) for _ in range(2)]
        await office.post_ok(EXECUTOR, f"/sittings/{off}/cancellation", reason="Жылу жоқ.")
        office.clock.at = STARTS_AT
        await office.post_ok(FARIDA, f"/sittings/{begun}/roll-call", present=MEMBERS)
        await office.wait_until_processed()
        listed = (await office.get_json(EXECUTOR, f"/sittings?body={office.body}"))["items"]
        assert {s["id"]: (s["state"], len(s["agenda"])) for s in listed} == {begun: ("begun", 1), off: ("cancelled", 0)}

    async def test_calendar_file_has_the_same_uid_and_title_as_the_emailed_one(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        file = await office.get_ok(BOLAT, f"/sittings/{sitting}/calendar")
        assert f"UID:{sitting}@reglament\r\nSEQUENCE:1\r\n" in file.text
        assert "SUMMARY:Competition commission\r\n" in file.text

    async def test_reading_a_sitting_is_recorded_in_the_access_log(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.get_json(EXECUTOR, f"/sittings/{sitting}")
        rows = await office.store.pool.fetch("select account from openings where subject = $1", str(application))
        assert [r["account"] for r in rows] == [EXECUTOR]

    @pytest.mark.usefixtures("own_body")
    async def test_person_without_a_seat_cannot_read_the_sitting(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        assert await office.get_refused(OPERATOR, f"/sittings/{sitting}") == "wrong-role"
        relief = {"account": DANA, "seat": "member", "until": "2019-11-20"}
        await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", **relief)
        assert await office.get_refused(DANA, f"/sittings/{sitting}") == "not-your-body"

    @pytest.mark.usefixtures("own_body")
    async def test_member_on_the_sittings_day_can_still_read_it_later(self, office: CommissionDriver) -> None:
        relief = {"account": DANA, "seat": "member", "until": "2019-12-05"}
        await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", **relief)
        sitting = await office.convene_sitting(await office.create_admitted_application())
        office.clock.at = STARTS_AT + timedelta(days=30)
        assert (await office.get_json(DANA, f"/sittings/{sitting}"))["id"] == sitting

    @pytest.mark.usefixtures("own_body")
    async def test_the_protocol_is_numbered_within_the_year(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        assert (await office.get_json(FARIDA, f"/sittings/{sitting}"))["number"] == "1/2019"
        assert UUID(sitting)
