"""A case is granted while another request has read it as undecided."""

from services.commission.benefits.entitlement.grant_coverage import load_coverage_in_force
from shared.case.loading import load_case
from shared.case.money.coverage import Coverage
from tests.commission.district import District
from tests.commission.office import HEAD


async def test_grant_that_is_newer_than_the_loaded_case_covers_nothing_yet(shared_office):
    district = await District(shared_office).set_up()
    application = await district.create_application(0)
    work = await shared_office.node.begin_unit_of_work()
    undecided = await load_case(work, application)
    await shared_office.post_ok(HEAD, f"/determinations/{application}/grant", what="monthly")
    later = await shared_office.node.begin_unit_of_work()
    assert await load_coverage_in_force(later, undecided) == Coverage()
    assert await load_coverage_in_force(later, await load_case(later, application)) != Coverage()
