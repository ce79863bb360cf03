"""The commands available to each participant, from admission to contract.

The example cases test that they are accepted.
"""

from datetime import timedelta
from typing import Any
from uuid import UUID

import pytest
from fastapi import Request

from shared.identity.tokens import Caller
from shared.refusal import DatabaseUnavailable
from shared.web import access
from shared.web.idempotency import DRY_RUN_HEADER
from tests.commission.office import (
    AGENCY,
    ASEL,
    BOLAT,
    CHINGIZ,
    CLERK,
    EXECUTOR,
    FARIDA,
    HEAD,
    MEMBERS,
    PREFIX,
    STARTS_AT,
    CommissionDriver,
)


async def get_available_commands(office: CommissionDriver, account: UUID, path: str) -> dict[str, Any]:
    """Return the account's available commands by name. A command that is not possible yet comes with its reason."""
    await office.wait_until_processed()
    return {c["name"]: c for c in await office.get_json(account, f"{path}/commands")}


async def get_unblocked_command_names(office: CommissionDriver, account: UUID, path: str) -> set[str]:
    return {
        name
        for name, command in (await get_available_commands(office, account, path)).items()
        if not command["blocked"]
    }


def get_field_choices(command: dict[str, Any], field: str) -> dict[str, str]:
    schema = command["form"]["properties"][field]
    return {c["const"]: c["title"] for c in schema.get("items", schema)["oneOf"]}


class TestConvenerCommands:
    async def test_convener_chooses_from_all_cases_awaiting_a_sitting(self, office: CommissionDriver) -> None:
        first, second, registered = (
            await office.create_admitted_application(),
            await office.create_admitted_application(),
            await office.create_registered_application(),
        )
        [convene] = (await get_available_commands(office, EXECUTOR, f"/applications/{first}")).values()
        agenda = get_field_choices(convene, "agenda")
        assert agenda[str(second)] == "Bakery, KRG/2019/000001"
        assert next(iter(agenda)) == str(first)
        assert str(registered) not in agenda

    async def test_only_the_procedures_role_is_offered_convening(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        assert [
            await get_unblocked_command_names(office, account, f"/applications/{application}")
            for account in (HEAD, CLERK, FARIDA)
        ] == [set()] * 3

    @pytest.mark.usefixtures("own_body")
    async def test_convener_arranges_the_agenda_until_the_sitting_begins(self, office: CommissionDriver) -> None:
        application, other = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        arranging = {"postpone-sitting", "cancel-sitting", "add-item", "take-off-item"}
        assert await get_unblocked_command_names(office, EXECUTOR, f"/sittings/{sitting}") == arranging
        elsewhere = await office.convene_sitting(other)
        move = (await get_available_commands(office, EXECUTOR, f"/applications/{application}"))["move-item"]
        assert get_field_choices(move, "sitting") == {elsewhere: "2019\u202fж. 4 желтоқсан, 10:00, room 3"}
        await office.begin_sitting(sitting)
        assert await get_unblocked_command_names(office, EXECUTOR, f"/sittings/{sitting}") == {
            "move-item",
            "take-off-item",
        }


class TestSecretaryCommands:
    async def test_secretary_can_call_the_roll_from_the_start_time(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        early = (await get_available_commands(office, FARIDA, f"/sittings/{sitting}"))["call-roll"]
        assert early["blocked"]["title"] == "Отырыс әлі басталған жоқ"
        office.clock.at = STARTS_AT
        call = (await get_available_commands(office, FARIDA, f"/sittings/{sitting}"))["call-roll"]
        assert (call["blocked"], call["step"]["paragraph"]) == (None, "§5.4")
        assert get_field_choices(call, "present") == {str(m): "A. B." for m in MEMBERS}

    async def test_secretary_is_offered_one_item_after_the_other(self, office: CommissionDriver) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(first, second)
        await office.begin_sitting(sitting)
        commands = await get_available_commands(office, FARIDA, f"/sittings/{sitting}")
        assert commands["discuss"]["item"] == str(first)
        assert commands["draw-protocol"]["blocked"]["detail"] == "Қалғаны: 2."
        await office.discuss_item(sitting, first)
        await office.post_ok(BOLAT, f"/sittings/{sitting}/items/{first}/votes", choice="for")
        commands = await get_available_commands(office, FARIDA, f"/sittings/{sitting}")
        assert (commands["discuss"]["item"], commands["close-vote"]["item"]) == (str(second), str(first))
        assert set(get_field_choices(commands["close-vote"], "silent")) == {str(m) for m in MEMBERS if m != BOLAT}
        assert commands["close-vote"]["says"] == [{"name": "for", "title": "Қолдады", "value": "A. B.", "format": None}]

    async def test_secretary_can_correct_until_the_protocol_is_approved(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        corrections = {"correct-roll-call", "correct-note", "correct-vote", "correct-reasons", "vote-again"}
        assert await get_unblocked_command_names(office, FARIDA, f"/applications/{application}") == {
            "draw-protocol",
            *corrections,
        }
        digest = await office.draft_and_sign_protocol(sitting)
        assert await get_unblocked_command_names(office, FARIDA, f"/applications/{application}") == corrections | {
            "record-paper-approval"
        }
        await office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)
        assert await get_unblocked_command_names(office, FARIDA, f"/applications/{application}") == set()


class TestMemberCommands:
    async def test_member_can_recuse_before_and_vote_after_the_discussion(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        assert await get_unblocked_command_names(office, BOLAT, f"/sittings/{sitting}") == {"recuse"}
        await office.begin_sitting(sitting)
        vote = (await get_available_commands(office, BOLAT, f"/sittings/{sitting}"))["vote"]
        assert vote["blocked"]["title"] == "Мәселе әлі талқыланбаған"
        await office.discuss_item(sitting, application)
        assert await get_unblocked_command_names(office, BOLAT, f"/sittings/{sitting}") == {"vote", "recuse"}
        await office.post_ok(BOLAT, f"/sittings/{sitting}/items/{application}/votes", choice="for")
        assert await get_unblocked_command_names(office, BOLAT, f"/sittings/{sitting}") == set()

    async def test_member_is_offered_signing_the_protocol_only_once(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        digest = await office.draft_protocol(sitting)
        sign = (await get_available_commands(office, CHINGIZ, f"/sittings/{sitting}"))["sign-protocol"]
        assert sign["form"]["properties"]["digest"] == {"const": digest}
        await office.post_ok(CHINGIZ, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        assert await get_unblocked_command_names(office, CHINGIZ, f"/sittings/{sitting}") == set()

    async def test_database_outage_during_the_dry_runs_does_not_hide_a_command(
        self, office: CommissionDriver, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Each dry run checks the token again, which fails if the revocation list has meanwhile become unreadable."""
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_protocol(sitting)
        authenticate = access.authenticate

        async def fail_in_dry_runs(request: Request, token: str) -> Caller:
            if DRY_RUN_HEADER in request.headers:
                raise DatabaseUnavailable
            return await authenticate(request, token)

        monkeypatch.setattr(access, "authenticate", fail_in_dry_runs)
        response = await office.client.get(f"{PREFIX}/sittings/{sitting}/commands", headers=office._headers(CHINGIZ))
        assert (response.status_code, response.json()["code"]) == (503, "unavailable")

    async def test_approval_is_blocked_until_all_members_have_signed(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_protocol(sitting)
        approve = (await get_available_commands(office, ASEL, f"/sittings/{sitting}"))["approve-protocol"]
        assert approve["blocked"]["detail"] == "Күтілетін қолдар: 4."


class TestContractCommands:
    async def test_each_party_is_offered_signing_only_once(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application(channel="paper")
        digest = await office.complete_contract(application)
        path = f"/applications/{application}"
        parties = {
            account: await get_unblocked_command_names(office, account, path)
            for account in (HEAD, AGENCY, CLERK, BOLAT)
        }
        counter, head = (
            {"record-signature", "decline-contract"},
            {"sign-contract", "complete-contract"},
        )
        assert parties == {HEAD: head, AGENCY: {"sign-contract"}, CLERK: counter, BOLAT: set()}
        await office.post_ok(HEAD, f"/contracts/{application}/signatures", party="provider", digest=digest)
        assert await get_unblocked_command_names(office, HEAD, path) == set()

    async def test_head_can_close_the_case_after_the_signing_deadline(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        close = (await get_available_commands(office, HEAD, f"/applications/{application}"))["close-case"]
        assert close["blocked"]["title"] == "Қол қою мерзімі әлі аяқталған жоқ"
        office.clock.at = STARTS_AT + timedelta(days=60)
        assert "close-case" in await get_unblocked_command_names(office, HEAD, f"/applications/{application}")
