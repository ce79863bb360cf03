"""A document may consist of several files: in a draft, at the counter and in later submissions."""

import json
from functools import partial
from typing import Any

import pytest

from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.cases.sample_requests import INNOVATION_PROCEDURE
from tests.intake.intake_client import OTHER_IIN, IntakeClient, package_body
from tests.intake.online_applicant import OnlineApplicant
from tests.support.missing_files import list_missing_files

PAGES = [make_sample_scan_pdf(f"page {number}") for number in range(21)]


async def upload_pages(sender: IntakeClient | OnlineApplicant, count: int) -> list[str]:
    return [(await sender.upload(page)).json()["id"] for page in PAGES[:count]]


def get_files(owner: dict[str, Any], code: str = "identity") -> list[str]:
    [document] = [document for document in owner["documents"] if document["code"] == code]
    return [document["digest"], *document["more_digests"]] if document["digest"] else []


def build_package(*identity: dict[str, Any]) -> list[dict[str, Any]]:
    others = [document for document in package_body()["documents"] if document["code"] != "identity"]
    return [*({"code": "identity", **entry} for entry in identity), *others]


async def test_draft_files_are_appended_removed_singly_and_replaced(visitor: OnlineApplicant) -> None:
    a, b, c = await upload_pages(await visitor.start_draft(), 3)
    steps = [
        ({"documents": [{"code": "identity", "digest": a, "append": True}]}, [a]),
        ({"documents": [{"code": "identity", "digest": b, "more_digests": [a, c], "append": True}]}, [a, b, c]),
        ({"removed_files": [{"code": "identity", "digest": a}]}, [b, c]),
        ({"documents": [{"code": "identity", "digest": a}]}, [a]),
        ({"removed_files": [{"code": "identity", "digest": a}]}, []),
    ]
    for command, expected in steps:
        await visitor.post_ok("package", command)
        assert get_files(await visitor.get_draft()) == expected


async def test_draft_refuses_the_twenty_first_file_and_one_that_was_not_uploaded(visitor: OnlineApplicant) -> None:
    first, *more, last = await upload_pages(await visitor.start_draft(), 21)
    await visitor.post_ok("package", {"documents": [{"code": "identity", "digest": first, "more_digests": more}]})
    for entry, code in (
        ({"append": True}, "too-many-files"),
        ({"more_digests": [first, *more]}, "too-many-files"),
        ({"more_digests": ["0" * 64]}, "documents-not-uploaded"),
    ):
        refused = await visitor.post("package", {"documents": [{"code": "identity", "digest": last, **entry}]})
        assert (refused.status_code, refused.json()["code"]) == (422, code)


async def test_signature_covers_every_file_and_officials_open_them_all(visitor: OnlineApplicant) -> None:
    await (await visitor.start_draft()).fill_draft()
    front, back = await upload_pages(visitor, 2)
    await visitor.post_ok("package", {"documents": [{"code": "identity", "digest": front, "more_digests": [back]}]})
    draft = await visitor.get_draft()
    asked = await visitor.post("filing", {"digest": draft["digest"], "consent": True}, Reglament_Trial="text")
    signed = json.loads(asked.json()["text"])["documents"]
    assert (signed["identity"], [signed["business-plan"]]) == ([front, back], get_files(draft, "business-plan"))
    application = (await visitor.file_draft()).json()["id"]
    assert get_files(await visitor.counter.get_application(application)) == [front, back]
    assert (await visitor.counter.get(f"/applications/{application}/documents/{back}")).content == PAGES[1]


@pytest.mark.typesets
async def test_counter_joins_entries_with_one_code_and_the_receipt_counts_them(counter: IntakeClient) -> None:
    a, b, c = await upload_pages(counter, 3)
    package = build_package({"digest": a, "more_digests": [b]}, {"digest": c})
    application = await counter.register_application(documents=package)
    assert get_files(await counter.get_application(application)) == [a, b, c]
    assert "файлов: 3" in extract_pdf_text((await counter.get(f"/applications/{application}/receipt/paper")).content)


async def test_materials_include_every_file_of_scanned_and_paper_documents(counter: IntakeClient) -> None:
    a, b, c, d = await upload_pages(counter, 4)
    data = (await counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()
    scanned, on_paper, *others = [item["code"] for item in data["procedure"]["documents"]]
    package = [
        {"code": scanned, "digest": a, "more_digests": [b]},
        *({"code": code, "sheets": 2} for code in (on_paper, *others)),
    ]
    send = partial(counter.post, provider=data["provider"])
    application = (await send("/applications", package_body(procedure=INNOVATION_PROCEDURE, documents=package))).json()[
        "id"
    ]
    executor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=data["provider"]))
    path, scans = f"/applications/{application}", {on_paper: [c, d], **dict.fromkeys(others, a)}
    await send(f"{path}/executor", {"executor": str(executor)}, Role.HEAD)
    await send(f"{path}/admission", {}, Role.EXECUTOR, account=executor)
    assert (await send(f"{path}/materials", {"scans": scans}, Role.EXECUTOR, account=executor)).is_success
    shown = (await counter.get(path, provider=data["provider"])).json()
    assert [get_files(shown, code) for code in (scanned, on_paper, others[0])] == [[a, b], [c, d], [a]]
    assert (await counter.get(f"{path}/documents/{d}", provider=data["provider"])).content == PAGES[3]


async def test_consistency_check_reports_a_lost_further_file(counter: IntakeClient) -> None:
    front, back = await upload_pages(counter, 2)
    application = await counter.register_application(documents=build_package({"digest": front, "more_digests": [back]}))
    node = counter.node
    assert await list_missing_files(node.store, node.vault) == []
    await node.store.pool.execute("delete from documents where digest = $1", back)
    [problem] = await list_missing_files(node.store, node.vault)
    assert f"application:{application}" in str(problem)
