"""The pending tasks of each participant, from the convocation to the contract."""

from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

from services.commission.projections import query_unsigned_contracts
from shared.contracts.counter_scope import CounterScope
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller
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
    PROVIDER,
    STARTS_AT,
    CommissionDriver,
)

SITTING_START = "2019-12-04T10:00:00+06:00"


async def get_pending_tasks(office: CommissionDriver, account: UUID, *applications: UUID) -> list[Any]:
    """Return the account's pending tasks for these applications only, because other tests leave tasks behind."""
    await office.wait_until_processed()
    application_ids = {str(a) for a in applications}
    return [
        w for w in (await office.get_json(account, "/waiting"))["items"] if application_ids & set(w["applications"])
    ]


async def get_task_kinds(office: CommissionDriver, account: UUID, *applications: UUID) -> list[str]:
    return [w["kind"] for w in await get_pending_tasks(office, account, *applications)]


class TestUpcomingSittingTask:
    async def test_member_has_one_task_for_the_whole_agenda(self, office: CommissionDriver) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(first, second)
        [task] = await get_pending_tasks(office, BOLAT, first, second)
        assert set(task["applications"]) == {str(first), str(second)}
        assert (task["about"], task["due"], task["place"], task["overdue"]) == (
            "Bakery",
            SITTING_START,
            "room 3",
            False,
        )
        assert (task["paragraph"], task["sitting"]) == ("§5.4", sitting)
        assert task["href"] == f"/api/commission/v1/sittings/{sitting}"

    async def test_secretary_has_a_task_for_an_upcoming_sitting(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.convene_sitting(application)
        [task] = await get_pending_tasks(office, FARIDA, application)
        assert (task["kind"], task["role"], task["part"]) == ("sit", "secretary", None)

    async def test_cancelled_sitting_leaves_no_tasks(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/cancellation", reason="quarantine")
        assert [await get_task_kinds(office, account, application) for account in (BOLAT, FARIDA)] == [[], []]

    async def test_member_of_another_provider_has_no_sitting_task(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await office.convene_sitting(application)
        office.grants[BOLAT] = (AccountRoleGrant(role=Role.MEMBER, provider="atyrau-region"),)
        assert await get_task_kinds(office, BOLAT, application) == []


class TestVoteTask:
    async def test_vote_task_exists_from_the_discussion_until_the_vote(self, office: CommissionDriver) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(first, second)
        await office.begin_sitting(sitting, present=(ASEL, BOLAT, CHINGIZ, DANA))
        assert await get_task_kinds(office, BOLAT, first, second) == []
        await office.discuss_item(sitting, first)
        [task] = await get_pending_tasks(office, BOLAT, first, second)
        assert (task["title"], task["application"]) == ("Дауыс беру", str(first))
        await office.post_ok(BOLAT, f"/sittings/{sitting}/items/{first}/votes", choice="for")
        assert await get_task_kinds(office, BOLAT, first, second) == []

    async def test_absent_and_recused_members_have_no_vote_task(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting, present=(ASEL, BOLAT, CHINGIZ, DANA))
        await office.post_ok(
            CHINGIZ, f"/sittings/{sitting}/items/{application}/recusals/{CHINGIZ}", reason="a relative"
        )
        await office.discuss_item(sitting, application)
        by_account = {account: await get_task_kinds(office, account, application) for account in MEMBERS}
        assert by_account == {ASEL: ["decide"], BOLAT: ["decide"], CHINGIZ: [], DANA: ["decide"], ERLAN: []}

    async def test_secretarys_task_is_closing_votes_once_all_items_are_discussed(
        self, office: CommissionDriver
    ) -> None:
        first, second = await office.create_admitted_application(), await office.create_admitted_application()
        sitting = await office.convene_sitting(first, second)
        await office.begin_sitting(sitting)
        await office.discuss_item(sitting, first)
        [task] = await get_pending_tasks(office, FARIDA, first, second)
        assert (task["kind"], task["applications"]) == ("sit", [str(second)])
        await office.discuss_item(sitting, second)
        assert await get_task_kinds(office, FARIDA, first, second) == ["decide"]


class TestProtocolTask:
    async def test_protocol_tasks_are_signatures_first_and_approval_last(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        assert await get_task_kinds(office, FARIDA, application) == ["draw-protocol"]
        digest = await office.draft_protocol(sitting)
        [task] = await get_pending_tasks(office, BOLAT, application)
        # drawn on Wednesday 4 December 2019; one working day for all signatures: Thursday, 18:30
        assert (task["kind"], task["part"], task["due"]) == ("sign-protocol", str(BOLAT), "2019-12-05T18:30:00+06:00")
        assert await get_task_kinds(office, ASEL, application) == []
        for member in MEMBERS[1:]:
            await office.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        assert [await get_task_kinds(office, account, application) for account in (BOLAT, ASEL)] == [
            [],
            ["approve-protocol"],
        ]


class TestContractTask:
    async def test_each_party_that_has_not_signed_has_a_task(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        parties = {HEAD: "provider", AGENCY: "financial-agency", application: "applicant"}
        by_account = {account: await get_pending_tasks(office, account, application) for account in parties}
        assert {account: [w["part"] for w in tasks] for account, tasks in by_account.items()} == {
            w: [p] for w, p in parties.items()
        }
        assert by_account[HEAD][0]["href"] == f"/api/commission/v1/contracts/{application}"
        digest = await office.complete_contract(application)
        await office.post_ok(HEAD, f"/contracts/{application}/signatures", party="provider", digest=digest)
        assert [await get_task_kinds(office, account, application) for account in (HEAD, AGENCY)] == [
            [],
            ["sign-contract"],
        ]

    async def test_contract_task_is_overdue_after_its_deadline(self, office: CommissionDriver, granted: UUID) -> None:
        office.clock.at = STARTS_AT + timedelta(days=60)
        assert [w["overdue"] for w in await get_pending_tasks(office, AGENCY, granted)] == [True]

    async def test_head_of_another_provider_has_no_contract_task(self, office: CommissionDriver, granted: UUID) -> None:
        office.grants[HEAD] = (AccountRoleGrant(role=Role.HEAD, provider="atyrau-region"),)
        assert await get_task_kinds(office, HEAD, granted) == []

    async def test_limited_password_lists_only_the_contracts_that_it_covers(
        self, office: CommissionDriver, granted: UUID
    ) -> None:
        await office.wait_until_processed()
        applicant = await office.store.pool.fetchval(
            "select applicant from views.docket where subject = $1", str(granted)
        )
        for counter, is_listed in ((PROVIDER, True), ("atyrau-region", False)):
            scope = CounterScope(offices=(counter,), key=uuid4())
            caller = Caller.model_construct(account=applicant, grants=(), counter_scope=scope)
            contracts = await query_unsigned_contracts(office.store, caller)
            assert (granted in [entry.application for _, entry in contracts]) is is_listed


class TestTaskList:
    async def test_task_list_uses_the_readers_language(self, office: CommissionDriver, granted: UUID) -> None:
        await office.wait_until_processed()
        headers = office._headers(HEAD) | {"Accept-Language": "kk"}
        response = await office.client.get("/api/commission/v1/waiting", headers=headers)
        [task] = [w for w in response.json()["items"] if w["application"] == str(granted)]
        assert (task["title"], task["role_name"]) == ("Шартқа қол қою", "көрсетілетін қызметті берушінің басшысы")

    async def test_task_list_starts_with_the_most_urgent(self, office: CommissionDriver) -> None:
        await office.create_granted_application()
        await office.wait_until_processed()
        dues = [w["due"] for w in (await office.get_json(HEAD, "/waiting"))["items"]]
        assert dues == sorted(dues)

    async def test_task_list_is_refused_to_a_clerk(self, office: CommissionDriver) -> None:
        assert await office.get_refused(CLERK, "/waiting") == "wrong-role"
