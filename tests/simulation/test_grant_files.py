"""The files around a grant: the standard terms, the accountant's table and a report's scans."""

from functools import partial
from io import BytesIO
from unittest.mock import AsyncMock
from uuid import UUID

import pytest
from openpyxl import load_workbook

from shared.contracts.payment_orders import build_contract_order_path
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.kernel.store.documents import delete_document
from tests.simulation.acts import build_edition
from tests.simulation.bank import Bank
from tests.simulation.inspection import verify_installation
from tests.simulation.moves import Move
from tests.simulation.office import COMMISSION, INTAKE, Office
from tests.simulation.paid_grant import PAID_INNOVATION, Grant
from tests.simulation.violations import Violation

pytestmark = pytest.mark.server


async def test_lost_standard_terms_are_found_while_they_are_in_use(office: Office) -> None:
    world = (await Grant.start(office, [])).player.world
    path = f"{COMMISSION}/procedures/{build_edition('innovation').edition.code}/standard-terms"
    await office.send(office.tokens["operator"], "POST", path, files={"file": ("a.pdf", make_sample_scan_pdf("terms"))})
    await office.system.settle()
    await verify_installation(world)
    await office.system.nodes["commission"].store.pool.execute("delete from documents")
    with pytest.raises(Violation, match="its file is missing"):
        await verify_installation(world)
    await office.command("operator", f"{path}/removal", {})
    await office.system.settle()
    await verify_installation(world)


@pytest.mark.parametrize(("first_method", "accountant_pays"), [("POST", True), ("GET", False)])
async def test_order_is_paid_by_the_accountant_or_the_treasury(
    office: Office, monkeypatch: pytest.MonkeyPatch, first_method: str, accountant_pays: bool
) -> None:
    monkeypatch.setattr(Bank, "pay_new_orders", AsyncMock())
    grant = await Grant.start(office, PAID_INNOVATION[:-2])
    await grant.do("sign-contract", "commission A")

    async def count_rows(method: str) -> int:
        path = f"{COMMISSION}/calls/{build_edition('innovation').edition.code}/autumn/orders-to-pay"
        response = await office.send(office.tokens["official"], method, path)
        return len(list(load_workbook(BytesIO(response.content)).active.values)) - 1

    with monkeypatch.context() as as_party:
        parties = "shared.case.people.parties.get_applicant_and_representative_accounts"
        as_party.setattr(parties, lambda _: {UUID(office.accounts["official"])})
        assert await count_rows("POST") == 0
    assert await count_rows(first_method) == accountant_pays
    order = await office.find("treasury", build_contract_order_path(grant.player.world.cases["A"].id))
    assert len(order["items"]) == (not accountant_pays)
    assert await count_rows("POST") == await count_rows("GET") == accountant_pays


async def test_file_of_a_report_is_guarded_like_that_of_a_message(office: Office) -> None:
    grant = await Grant.start(office, PAID_INNOVATION)
    world = grant.player.world
    case = await world.load(world.cases["A"])
    documents = f"{INTAKE}/applications/{case.subject}/documents"
    applicant = world.get_token("applicant", "intake A")
    upload = partial(
        office.send, applicant, "POST", documents, files={"file": ("a.pdf", make_sample_scan_pdf("receipt"))}
    )
    digest = (await upload()).json()["id"]

    async def download(reader: str) -> int:
        return (await office.send(office.tokens[reader], "GET", f"{documents}/{digest}")).status_code

    await grant.report_spending("600000", scans=[digest])
    assert [await download(reader) for reader in ("colleague", "member", "expert")] == [200, 404, 404]
    removals = await world.fetch_offers("official", "intake A", lambda name: name == "remove-scan")
    [removal] = [offer for offer in removals if offer["item"] == digest]
    assert await grant.player.play(Move("remove-scan", at="intake A"), removal)
    await verify_installation(world)

    await upload()
    await grant.do("return-report")
    await grant.report_spending("600000", scans=[digest])
    assert await download("colleague") == 200
    await delete_document(office.system.nodes["intake"].store.pool, case.person, digest)
    with pytest.raises(Violation, match="its file is missing"):
        await verify_installation(world)
