"""The docket read model: each case's title and open steps, also when rebuilt from an old installation's events."""

from typing import Any
from uuid import UUID

from services.commission.projections import (
    COMMISSION_CASES_PROJECTION,
    CommissionCaseEntry,
    query_commission_case_entries,
)
from shared.contracts.intake import ApplicantErased, RegistrationCorrected
from shared.contracts.personal import Personal
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.commission.office import EXECUTOR, CommissionDriver


async def get_docket_entry(office: CommissionDriver, application: UUID) -> CommissionCaseEntry:
    await office.wait_until_processed()
    return (await query_commission_case_entries(office.store, [application]))[application]


async def correct_project_title(office: CommissionDriver, application: UUID, title: str) -> None:
    was, now = (Personal(person=application, text=text) for text in ("Bakery", title))
    correction = RegistrationCorrected(
        happened_at=office.clock.at, field="project.title", was=was, now=now, reason="a slip"
    )
    await office.deliver_case_event("intake", application, lambda _: correction)


class TestDocketEntry:
    async def test_docket_entry_shows_the_open_commission_step(self, office: CommissionDriver) -> None:
        summary = (await get_docket_entry(office, await office.create_admitted_application())).summary
        assert (summary["number"], summary["about"], summary["amount"]) == ("KRG/2019/000001", "Bakery", "3000000.00")
        # admitted on Tuesday 26 November 2019; one working day after it: Wednesday, 18:30
        assert {kind: step["due"] for kind, step in summary["steps"].items()} == {
            "convene": "2019-11-27T18:30:00+06:00"
        }

    async def test_docket_entry_uses_the_corrected_title(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await correct_project_title(office, application, "Aliya's bakery")
        assert (await get_docket_entry(office, application)).summary["about"] == "Aliya's bakery"

    async def test_corrected_title_is_erased_with_its_applicant(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        await correct_project_title(office, application, "Aliya's bakery")
        await office.wait_until_processed()
        await office.vault.delete_key(application)
        await office.deliver_event("intake", str(application), ApplicantErased(happened_at=office.clock.at))
        assert (await get_docket_entry(office, application)).summary["about"] == "Bakery"

    async def test_docket_entry_has_no_sitting_after_removal_from_the_agenda(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        assert str((await get_docket_entry(office, application)).sitting) == sitting
        await office.post_ok(EXECUTOR, f"/sittings/{sitting}/items/{application}/removal")
        assert (await get_docket_entry(office, application)).sitting is None


class TestDocketRebuild:
    async def test_rebuilt_docket_has_the_same_rows(self, office: CommissionDriver) -> None:
        """The first start of a release with a new docket rebuilds it like this, from all earlier events."""
        await office.convene_sitting(await office.create_admitted_application())
        await office.create_registered_application()
        await office.wait_until_processed()
        before = await fetch_docket_rows(office)
        assert await rebuild_read_model(Projector(COMMISSION_CASES_PROJECTION, office.store, office.vault)) == len(
            before
        )
        assert await fetch_docket_rows(office) == before


async def fetch_docket_rows(office: CommissionDriver) -> list[Any]:
    return [dict(row) for row in await office.store.pool.fetch("select * from views.docket order by subject")]
