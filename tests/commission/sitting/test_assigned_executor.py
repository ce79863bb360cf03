"""When the head has assigned an executor, only that executor or a deputy can convene a sitting for the application."""

from datetime import date
from uuid import UUID, uuid4

from shared.contracts.intake import Absence, AbsencesRecorded, ExecutorAssigned
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.office import EXECUTOR, PROVIDER, STARTS_AT, CommissionDriver

GULNAR = UUID(int=21)
"""Another executor of the provider."""


async def create_assigned_application(office: CommissionDriver, executor: UUID) -> UUID:
    """Create an admitted application that the head has assigned to this executor."""
    application = await office.create_admitted_application()
    assignment = ExecutorAssigned(happened_at=office.clock.at, executor=executor)
    await office.deliver_case_event("intake", application, lambda _: assignment)
    office.grants[GULNAR] = (AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER),)
    return application


async def record_absence(office: CommissionDriver, executor: UUID, deputy: UUID, until: date) -> None:
    absence = Absence(deputy=deputy, since=date(2019, 11, 25), until=until)
    absences = AbsencesRecorded(happened_at=office.clock.at, provider=PROVIDER, absences=(absence,))
    await office.deliver_event("intake", str(executor), absences)


def build_convene_request(office: CommissionDriver, application: UUID) -> dict[str, object]:
    return {"body": office.body, "starts_at": STARTS_AT, "place": "room 3", "agenda": [application]}


class TestAssignedExecutor:
    async def test_other_executor_cannot_convene_for_the_application(self, office: CommissionDriver) -> None:
        application = await create_assigned_application(office, EXECUTOR)
        assert (
            await office.post_refused(GULNAR, "/sittings", **build_convene_request(office, application))
            == "assigned-to-another"
        )

    async def test_assigned_executor_can_convene(self, office: CommissionDriver) -> None:
        application = await create_assigned_application(office, EXECUTOR)
        assert await office.convene_sitting(application)

    async def test_only_the_last_assigned_executor_can_convene(self, office: CommissionDriver) -> None:
        application = await create_assigned_application(office, EXECUTOR)
        assignment = ExecutorAssigned(happened_at=office.clock.at, executor=GULNAR)
        await office.deliver_case_event("intake", application, lambda _: assignment)
        assert (
            await office.post_refused(EXECUTOR, "/sittings", **build_convene_request(office, application))
            == "assigned-to-another"
        )
        assert await office.post_ok(GULNAR, "/sittings", **build_convene_request(office, application))

    async def test_deputy_convenes_on_behalf_of_the_absent_executor(self, office: CommissionDriver) -> None:
        absent = uuid4()
        application = await create_assigned_application(office, absent)
        await record_absence(office, absent, GULNAR, until=date(2019, 12, 2))
        await office.post_ok(GULNAR, "/sittings", **build_convene_request(office, application))
        meta = await office.get_last_event_metadata(application)
        assert (meta["account"], meta["on_behalf"]) == (str(GULNAR), str(absent))

    async def test_deputy_cannot_convene_once_the_executor_is_back(self, office: CommissionDriver) -> None:
        absent = uuid4()
        application = await create_assigned_application(office, absent)
        # everything here happens on 26 November
        await record_absence(office, absent, GULNAR, until=date(2019, 11, 26))
        assert (
            await office.post_refused(GULNAR, "/sittings", **build_convene_request(office, application))
            == "assigned-to-another"
        )

    async def test_other_executor_adds_own_items_but_cannot_remove_others(self, office: CommissionDriver) -> None:
        theirs, own = (
            await create_assigned_application(office, EXECUTOR),
            await create_assigned_application(office, GULNAR),
        )
        sitting = await office.convene_sitting(theirs)
        assert (
            await office.post_refused(GULNAR, f"/sittings/{sitting}/cancellation", reason="-") == "assigned-to-another"
        )
        await office.post_ok(GULNAR, f"/sittings/{sitting}/items", application=own)
        removal = f"/sittings/{sitting}/items/{theirs}/removal"
        assert await office.post_refused(GULNAR, removal) == "assigned-to-another"
        await office.post_ok(GULNAR, f"/sittings/{sitting}/cancellation", reason="no room")

    async def test_agenda_offers_only_the_executors_own_cases(self, office: CommissionDriver) -> None:
        first, second, theirs = [await create_assigned_application(office, who) for who in (GULNAR, GULNAR, EXECUTOR)]
        await office.wait_until_processed()
        commands = await office.get_json(GULNAR, f"/applications/{first}/commands")
        [agenda] = [c["form"]["properties"]["agenda"]["default"] for c in commands if c["name"] == "convene"]
        assert (str(second) in agenda, str(theirs) in agenda) == (True, False)
