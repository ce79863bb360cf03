"""A sitting's table where the commission grants a sum, signatures on paper, and who finds a sitting in the list."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from shared.contracts.intake import Representative, RepresentativeNamed
from shared.contracts.personal import Personal
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.office import ASEL, BOLAT, CHINGIZ, EXECUTOR, FARIDA, HEAD, MEMBERS, STARTS_AT, CommissionDriver
from tests.commission.regions import Region
from tests.support.service_driver import get_refusal


async def test_rows_share_the_budget_and_a_revote_frees_its_sum(region: Region) -> None:
    office, first, second = region.office, await region.admit("5000000.00"), await region.admit("1500000.00")
    await region.set_budget("4000000")
    path = f"/sittings/{await region.begin_sitting(first, second)}"
    rows = [{"application": first, "sum": "3 000 000", "votes": "for"}, {"application": second, "votes": "for"}]
    problem = (await office.post(FARIDA, f"{path}/results", items=rows)).json()
    assert [error["pointer"] for error in problem["errors"]] == ["/items/1/sum"]

    rows[1]["sum"] = "900000"
    preview = (await office.post(FARIDA, f"{path}/results/preview", items=rows)).json()
    assert (preview["total"], preview["budget_left"]) == ("3900000.00", "100000.00")
    assert await region.get_budget() == ("0.00", "0.00", "4000000.00")
    await office.post_ok(FARIDA, f"{path}/results", items=rows)
    assert await region.get_budget() == ("3900000.00", "0.00", "4000000.00")
    await office.post_ok(FARIDA, f"{path}/items/{first}/revote", reason="The sum was misheard.")
    assert await region.get_budget() == ("900000.00", "0.00", "4000000.00")


async def test_members_own_vote_is_never_overwritten(office: CommissionDriver) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting)
    await office.discuss_item(sitting, application)
    await office.post_ok(BOLAT, f"/sittings/{sitting}/items/{application}/votes", choice="against")
    results = f"/sittings/{sitting}/results"
    row: dict[str, Any] = {"application": application, "reasons": "-"}
    for change, code in (
        ({"votes": {str(member): "for" for member in MEMBERS}}, "voted-already"),
        ({"votes": {str(ASEL): "for"}}, "votes-missing"),
        ({"votes": "for", "sum": "1000"}, "proposed-before"),
    ):
        assert get_refusal(await office.post(FARIDA, results, present=MEMBERS, items=[row | change])) == (409, code)
    await office.post_ok(FARIDA, results, present=MEMBERS, items=[row | {"votes": "for"}])
    [item] = (await office.get_json(FARIDA, f"/sittings/{sitting}"))["items"]
    assert (item["count"]["in_favour"], item["count"]["against"]) == (4, 1)
    assert item["note"] == "heard"


async def test_signatures_on_paper_mix_with_a_dissent_and_an_approval_in_the_system(office: CommissionDriver) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting)
    await office.post_ok(FARIDA, f"/sittings/{sitting}/results", items=[{"application": application, "votes": "for"}])
    digest, protocol, scan = (
        await office.draft_protocol(sitting),
        f"/sittings/{sitting}/protocol",
        make_sample_scan_pdf("1"),
    )

    async def record_signatures(*members: UUID) -> str | None:
        form: dict[str, Any] = {"digest": digest, "members": [str(member) for member in members]}
        code: str | None = (
            (await office.upload(FARIDA, f"{protocol}/paper-signatures", scan, **form)).json().get("code")
        )
        return code

    assert await record_signatures(BOLAT, ASEL) == "not-signer"
    assert await record_signatures(BOLAT, CHINGIZ) is None
    assert await office.post_refused(ASEL, f"{protocol}/approval", digest=digest) == "signatures-missing"
    assert await record_signatures(*MEMBERS[1:]) is None
    [offered] = await office.get_json(CHINGIZ, f"/sittings/{sitting}/commands")
    assert (offered["name"], offered["blocked"]) == ("add-dissent", None)
    assert "dissent" in offered["form"]["required"]
    assert offered["form"]["properties"]["dissent"]["send_blank"]
    for _ in range(2):
        await office.post_ok(CHINGIZ, f"{protocol}/signatures", digest=digest, dissent="The plan is too risky.")
    assert await office.get_json(CHINGIZ, f"/sittings/{sitting}/commands") == []
    assert (await office.get_json(HEAD, protocol))["signers"][1]["dissent"] == "The plan is too risky."
    await office.post_ok(ASEL, f"{protocol}/approval", digest=digest)
    [file] = (await office.get_json(HEAD, protocol))["signers"][0]["scans"]
    assert (await office.get_ok(HEAD, f"{protocol}/scans/{file}")).content == scan
    assert await office.get_refused(HEAD, f"{protocol}/scans/{'0' * 64}") == "not-found"


async def test_signer_who_has_become_a_party_does_not_sign_on_paper_either(office: CommissionDriver) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting)
    await office.post_ok(FARIDA, f"/sittings/{sitting}/results", items=[{"application": application, "votes": "for"}])
    form: dict[str, Any] = {"digest": await office.draft_protocol(sitting), "members": [str(BOLAT)]}
    text = Personal(person=application, text="Bolat")
    representative = Representative(name=text, number=text, power_of_attorney="power", account=BOLAT)
    named = RepresentativeNamed(happened_at=STARTS_AT, representative=representative)
    await office.deliver_event("intake", str(application), named)
    response = await office.upload(
        FARIDA, f"/sittings/{sitting}/protocol/paper-signatures", make_sample_scan_pdf("1"), **form
    )
    assert response.json()["code"] == "not-signer"


@pytest.mark.usefixtures("own_body")
async def test_own_sittings_are_those_that_the_caller_may_open(office: CommissionDriver) -> None:
    sitting, village_clerk = await office.convene_sitting(await office.create_admitted_application()), uuid4()
    office.grants[village_clerk] = (AccountRoleGrant(role=Role.CHANCELLERY, provider="sozak-social"),)
    await office.wait_until_processed()

    async def list_sittings(account: UUID, query: str) -> list[str]:
        return [row["id"] for row in (await office.get_json(account, f"/sittings?body={office.body}{query}"))["items"]]

    assert [await list_sittings(account, "&mine=true") for account in (HEAD, BOLAT, village_clerk)] == [
        [sitting],
        [sitting],
        [],
    ]
    assert await list_sittings(village_clerk, "") == [sitting]


@pytest.mark.usefixtures("own_body")
async def test_list_of_unfinished_sittings_keeps_one_that_is_over(office: CommissionDriver) -> None:
    application = await office.create_admitted_application()
    for _ in range(2):
        cancelled = await office.convene_sitting(application)
        await office.post_ok(EXECUTOR, f"/sittings/{cancelled}/cancellation", reason="Кворум жоқ.")
    await office.convene_sitting(application)
    await office.wait_until_processed()
    listed = await office.get_json(HEAD, f"/sittings?body={office.body}&unfinished=true")
    assert sorted(row["state"] for row in listed["items"]) == ["cancelled", "scheduled"]
