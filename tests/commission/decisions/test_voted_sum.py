"""An official signs the sum that the commission voted for, or confirms the difference.

The application is of November 2019, and the sitting of 4 December. The MCI is 2,525 tenge in 2019 and 2,651 in 2020.
Two months of 4 MCI are 20,200 and 21,208 tenge.
"""

import json
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import pytest

from shared.case.money.held_grant import find_grant_already_awarded_to_applicant
from shared.contracts.intake import FigureSet
from shared.contracts.successors import Predecessor
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.commission.office import (
    EXECUTOR,
    FARIDA,
    HEAD,
    MEMBERS,
    CommissionDriver,
    build_registration,
    load_test_edition,
)
from tests.commission.regions import Region, open_region
from tests.support.law_today import local_time


@pytest.fixture
async def region(office: CommissionDriver, request: pytest.FixtureRequest) -> Region:
    """A region whose head grants a monthly benefit, once a year, on the commission's advice.

    A parameter changes the benefit, which is then not limited to once a year.
    """
    edition = json.loads(load_test_edition().text)
    edition["act"]["code"] = f"act-{uuid4().hex[:8]}"
    procedure = edition["procedure"]
    del procedure["actions"][-1]
    procedure["actions"][-1]["steps"][0] |= {
        "code": "determine",
        "kind": "determine",
        "role": "head",
        "automatic": False,
    }
    procedure["ends"] = [
        procedure["ends"][0],
        {"after": ["determine.refused"], "outcome": "refused", "assumed": True},
        {"after": ["determine.granted"], "outcome": "assistance", "assumed": True},
    ]
    monthly = {"code": "monthly", "mci": "4", "every": "month", "title": procedure["title"], "assumed": True}
    procedure["gives"] = {"what": [monthly], "once_a_year": {"assumed": True}}
    if hasattr(request, "param"):
        procedure["gives"] = {"what": [monthly | request.param]}
    procedure["gives"]["stops"] = [{"code": "moved-away", "title": procedure["title"], "assumed": True}]
    return await open_region(office, edition)


async def vote_for_benefit(region: Region, applied: str = "2019-11-25", sits: str = "2019-12-04") -> UUID:
    """Register an application of the region's only applicant, and take it to the head's decision."""
    office, application = region.office, uuid4()
    await office.vault.create_key(application)
    registered = build_registration(application, "portal")
    changes: dict[str, Any] = {"provider": region.code, "edition": region.edition}
    changes["applicant"] = registered.applicant.model_copy(update={"mark": region.code})
    changes["moments"] = {"receipt": registered.moments["receipt"], "applied": local_time(f"{applied} 10:00")}
    await office.deliver_event("intake", str(application), registered.model_copy(update=changes))
    await office.admit(application)
    return await hold_sitting(office, application, sits)


async def hold_sitting(office: CommissionDriver, application: UUID, sits: str) -> UUID:
    office.clock.at, starts_at = local_time(f"{sits} 09:00"), local_time(f"{sits} 10:00")
    sitting = await office.post_ok(
        EXECUTOR, "/sittings", body=office.body, starts_at=starts_at, place="3", agenda=[application]
    )
    office.clock.at, row = starts_at, {"application": application, "what": "monthly", "votes": "for"}
    await office.post_ok(FARIDA, f"/sittings/{sitting}/results", present=MEMBERS, items=[row])
    form: dict[str, Any] = {"digest": await office.draft_protocol(sitting), "members": [str(m) for m in MEMBERS[1:]]}
    path = f"/sittings/{sitting}/protocol/paper-signatures"
    (await office.upload(FARIDA, path, make_sample_scan_pdf(sitting), approved="true", **form)).raise_for_status()
    return application


async def get_grant_command(office: CommissionDriver, application: UUID) -> Any:
    commands = await office.get_json(HEAD, f"/applications/{application}/commands")
    return next(command for command in commands if command["name"] == "grant-service")


async def get_voted_sum(office: CommissionDriver, application: UUID) -> Any:
    return (await office.get_json(HEAD, f"/applications/{application}/verdict"))["sum"]


async def test_new_year_changes_only_the_index_and_the_head_confirms_that(region: Region) -> None:
    office, application = region.office, await vote_for_benefit(region)
    assert "difference_confirmed" not in (await get_grant_command(office, application))["form"]["required"]
    office.clock.at, grant = local_time("2020-01-06 10:00"), f"/determinations/{application}/grant"
    command = await get_grant_command(office, application)
    assert [line["value"] for line in command["says"] if line["format"] == "money"] == ["21208.00", "20200.00"]
    assert (command["blocked"], "difference_confirmed" in command["form"]["required"]) == (None, True)
    assert await get_voted_sum(office, application) == "20200.00"
    assert await office.post_refused(HEAD, grant, total="21208") == "sum-differs-from-vote"
    await office.post_ok(HEAD, grant, total="21208", difference_confirmed=True)
    assert await get_voted_sum(office, application) == "20200.00"


@pytest.mark.parametrize("region", [{}, {"indexed": True}], indirect=True)
async def test_months_that_another_grant_takes_after_the_vote_need_confirmation(region: Region) -> None:
    """The other grant is stopped from December, so it keeps November and leaves one month: 10,100 tenge."""
    office, application = region.office, await vote_for_benefit(region)
    other = await vote_for_benefit(region, "2019-11-26", "2019-12-05")
    await office.post_ok(HEAD, f"/determinations/{other}/grant")
    await office.post_ok(EXECUTOR, f"/entitlements/{other}/stop", ground="moved-away", since="2019-12-02")
    command, grant = await get_grant_command(office, application), f"/determinations/{application}/grant"
    assert [line["value"] for line in command["says"] if line["format"] == "money"] == ["10100.00", "20200.00"]
    assert await office.post_refused(HEAD, grant) == "sum-differs-from-vote"
    await office.post_ok(HEAD, grant, total="10100", difference_confirmed=True)
    assert await get_voted_sum(office, application) == "20200.00"


async def test_last_years_months_do_not_use_up_the_new_year(region: Region) -> None:
    """Twelve months of 4 MCI in 2020 are 127,248 tenge."""
    office, first = region.office, await vote_for_benefit(region)
    office.clock.at = local_time("2020-01-06 10:00")
    await office.post_ok(HEAD, f"/determinations/{first}/grant", total="21208", difference_confirmed=True)
    second = await vote_for_benefit(region, "2020-01-08", "2020-01-15")
    await office.post_ok(HEAD, f"/determinations/{second}/grant")
    assert await get_voted_sum(office, second) == "127248.00"


async def test_successor_keeps_the_year_of_a_grant_decided_after_new_year(region: Region) -> None:
    """The grant for 2020 neither bars the successor, nor is it barred."""
    office, first = region.office, await vote_for_benefit(region)
    office.clock.at = local_time("2020-01-06 10:00")
    await office.post_ok(HEAD, f"/determinations/{first}/grant", total="21208", difference_confirmed=True)
    successor, case = uuid4(), await office.load_case(first)
    changes = {
        "applicant": build_registration(successor, "portal").applicant.model_copy(update={"mark": region.code}),
        "moments": case.registered.moments | {"first-decision": office.clock.at},
        "anew_of": first,
        "predecessors": (Predecessor(application=first, number=case.registered.number),),
        "held": find_grant_already_awarded_to_applicant(case),
    }
    registered = case.registered.model_copy(update=changes)
    await office.vault.create_key(successor)
    await office.deliver_event("intake", str(successor), registered)
    await office.admit(successor)
    await hold_sitting(office, successor, "2020-01-09")
    assert await get_voted_sum(office, successor) == "21208.00"
    second = await vote_for_benefit(region, "2020-01-10", "2020-01-15")
    await office.post_ok(HEAD, f"/determinations/{second}/grant", total="127248")
    await office.post_ok(HEAD, f"/determinations/{successor}/grant", total="21208")


async def test_index_that_is_corrected_after_the_vote_needs_confirmation(region: Region) -> None:
    office, application = region.office, await vote_for_benefit(region)
    act = (await office.load_case(application)).edition.act.code
    figure = FigureSet(happened_at=office.clock.at, figure="mci", since=date(2019, 1, 1), tenge="25250.00", source="-")
    await office.deliver_event("intake", f"figures:{act}", figure)
    assert await get_voted_sum(office, application) == "20200.00"
    grant = f"/determinations/{application}/grant"
    assert await office.post_refused(HEAD, grant) == "sum-differs-from-vote"
