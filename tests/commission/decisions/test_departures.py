"""A contract or a list that departs from the calculation. Its ground of refusal always holds."""

from uuid import UUID

import pytest

from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District
from tests.commission.office import AGENCY, EXECUTOR, HEAD, CommissionDriver
from tests.commission.sitting.held_sitting import build_edition_decided_by_head, hold_sitting
from tests.commission.successors import TITLE

GROUND = {"code": "wrong-formula", "when": "year_of(received) > 2000", **TITLE}


class TestContract:
    @pytest.fixture
    async def departed(self, office: CommissionDriver) -> tuple[UUID, str]:
        """The application, and the path of the request that waits."""
        edition = build_edition_decided_by_head()
        edition["procedure"]["refusal_grounds"].append(GROUND)
        sitting = await hold_sitting(office, edition)
        await sitting.record_votes()
        await office.sign_and_approve_protocol(sitting.id)
        await office.hold_requests(sitting.region.code)
        await office.post_ok(HEAD, f"/determinations/{sitting.winner}/grant", departure="The formula is wrong.")
        [request] = await get_waiting_paths(District(office, sitting.region.code))
        return sitting.winner, request

    async def test_nothing_is_ordered_before_the_confirmation(
        self, office: CommissionDriver, departed: tuple[UUID, str]
    ) -> None:
        application, request = departed
        path, digest = f"/contracts/{application}", await office.complete_contract(application)
        await office.post_ok(application, f"{path}/signatures", party="applicant", digest=digest)
        refusal = await office.post_refused(HEAD, f"{path}/signatures", party="provider", digest=digest)
        assert refusal == "departure-not-confirmed"
        assert "1000000.00" in [line["value"] for line in (await office.get_json(EXECUTOR, request))["says"]]
        assert await office.post_refused(HEAD, f"{request}/approval") == "second-official-needed"
        await office.post_ok(EXECUTOR, f"{request}/approval")
        for account, party in ((HEAD, "provider"), (AGENCY, "financial-agency")):
            await office.post_ok(account, f"{path}/signatures", party=party, digest=digest)
        assert (await office.get_json(HEAD, f"{path}/money"))["sent"] == "1000000.00"

    async def test_request_is_rejected_only_once_the_grant_has_ended(
        self, office: CommissionDriver, departed: tuple[UUID, str]
    ) -> None:
        application, request = departed
        assert await office.post_refused(EXECUTOR, f"{request}/rejection", reason="-") == "departure-still-grants"
        await office.post_ok(application, f"/contracts/{application}/decline")
        await office.post_ok(EXECUTOR, f"{request}/rejection", reason="-")

    async def test_head_corrects_a_departure_that_nobody_confirms(
        self, office: CommissionDriver, departed: tuple[UUID, str]
    ) -> None:
        application, request = departed
        path, refusal = f"/determinations/{application}", {"ground": GROUND["code"], "reasons": "-"}
        await office.post_ok(HEAD, f"{path}/announcements", **refusal)
        await office.waive_hearings(application)
        await office.post_ok(HEAD, f"{path}/corrections/refusal", correction="-", **refusal)
        assert (await office.get_json(HEAD, request))["state"] == "replaced"


class TestList:
    @pytest.fixture
    async def district(self, office: CommissionDriver) -> District:
        district = await District(office).set_up()
        await district.publish_edition(True, grounds=[GROUND])
        return district

    @pytest.fixture
    async def listed(self, district: District) -> UUID:
        application = await district.propose_list([0, 1])
        await hold_requests(district)
        await district.office.post_ok(HEAD, f"/determinations/{application}/grant", departure="The formula is wrong.")
        await hold_requests(district, on=False)
        await district.office.wait_until_processed()
        return application

    async def test_nobody_is_paid_before_the_confirmation(self, district: District, listed: UUID) -> None:
        office, [request] = district.office, await get_waiting_paths(district)
        assert await office.post_refused(EXECUTOR, f"/lists/{listed}/payment") == "departure-not-confirmed"
        assert await office.post_refused(EXECUTOR, f"{request}/rejection", reason="-") == "departure-still-grants"
        await office.post_ok(EXECUTOR, f"{request}/approval")
        await office.wait_until_processed()
        assert await district.pay_approved_list(listed) == [(0, "10605.00"), (1, "10605.00")]
