"""A package that is turned away as incomplete leaves a record and gives the applicant a written list."""

import pytest

from services.intake.identity.account.refusals import NameDiffersInForm
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.downloads import download
from tests.journeys.filing import INTAKE, REGISTERED_AT, create_registered_application
from tests.journeys.installation import Installation, Json
from tests.support.whole_system import PROCEDURE

PACKAGES = f"{INTAKE}/incomplete-packages"


def build_request(number: str, **overrides: object) -> Json:
    missing = ["business-plan", "identity"]
    return {"procedure": PROCEDURE, "number": number, "name": "Ержан Бекұлы", "missing": missing, **overrides}


async def search(installation: Installation, number: str) -> list[Json]:
    return list((await installation.send_ok("executor", f"{PACKAGES}/searches", {"number": number}))["items"])


@pytest.mark.typesets
async def test_record_at_the_counter_is_encrypted_found_printed_and_erased(installation: Installation) -> None:
    await installation.set_clock(REGISTERED_AT)
    number, store = installation.new_iin(), installation.system.nodes["intake"].store
    package = (await installation.send_ok("clerk", PACKAGES, build_request(number, note="Сметасы жоқ")))["id"]
    [found] = await search(installation, number)
    assert (found["id"], found["at"][:16], found["procedure"]) == (package, "2019-11-25T10:10", PROCEDURE)
    assert [document["code"] for document in found["missing"]] == ["identity", "business-plan"]
    text = extract_pdf_text(await download(await installation.stage.get_client("clerk"), f"{PACKAGES}/{package}/paper"))
    assert all(words in text for words in ("Ержан Бекұлы", number, "Бизнес-жоспар", "Бизнес-план", "Сметасы жоқ"))
    [stored] = await store.read_stream(f"incomplete-package:{package}")
    assert stored.subject is None
    assert not any(words in stored.data for words in ("Ержан", number, "business-plan", "Сметасы"))

    [account] = (await installation.operator.command(f"{INTAKE}/accounts/searches", {"who": number}))["items"]
    await installation.operator.command(f"{INTAKE}/persons/{account['account']}/erasure", {})
    erased = await installation.get("clerk", f"{PACKAGES}/{package}")
    assert [erased[name] for name in ("number", "name", "missing", "note")] == [None, None, [], None]
    assert await search(installation, number) == []


async def test_filing_an_incomplete_draft_is_refused_as_before_and_recorded_once(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    started = await installation.send_ok(filing.applicant, f"{INTAKE}/drafts", {"procedure": PROCEDURE})
    draft = f"{INTAKE}/drafts/{started['id']}"
    digest = (await filing.applicant.get(draft))["digest"]
    for consent, records in ((False, 0), (True, 1), (True, 1)):
        body = {"digest": digest, "consent": consent}
        await installation.send_refused(filing.applicant, f"{draft}/filing", body, code="draft-incomplete", status=409)
        assert len(await search(installation, filing.number)) == records
    [own] = (await filing.applicant.get(f"{PACKAGES}/mine"))["items"]
    assert [document["code"] for document in own["missing"]] == ["identity", "business-plan", "no-tax-arrears"]
    assert (await installation.send_ok(filing.applicant, f"{draft}/incomplete-package", {}))["id"] == own["id"]


async def test_iin_that_is_known_under_another_name_must_be_confirmed(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    body = build_request(filing.number, same_person=False)
    await installation.send_refused("clerk", PACKAGES, body, code=NameDiffersInForm.code(), status=422)
    assert await search(installation, filing.number) == []
    await installation.send_ok("clerk", PACKAGES, build_request(filing.number, same_person=True))


async def test_document_of_another_procedure_is_refused(installation: Installation) -> None:
    await installation.set_clock(REGISTERED_AT)
    body = build_request(installation.new_iin(), missing=["passport"])
    await installation.send_refused("clerk", PACKAGES, body, code="unknown-documents", status=422)


async def test_pages_of_the_office_hold_each_record_once(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.intake.cases.incomplete.queries.RECORDS_PER_PAGE", 2)
    await installation.set_clock(REGISTERED_AT)
    made = [
        (await installation.send_ok("clerk", PACKAGES, build_request(installation.new_iin())))["id"] for _ in range(3)
    ]
    first = await installation.get("head", PACKAGES)
    second = await installation.get("head", PACKAGES, cursor=first["next"])
    assert [item["id"] for item in (*first["items"], second["items"][0])] == made[::-1]
