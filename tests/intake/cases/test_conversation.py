"""Tests of a case's conversation, and of removing a wrong scan and annulling a wrong IIN, over intake's API."""

from functools import partial
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response

from services.intake.cases.conversation.domain import MAX_UNANSWERED_MESSAGES, Conversation
from services.intake.cases.conversation.refusals import TooManyUnansweredMessages
from shared.contracts.personal import Personal
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import Role
from shared.kernel.store.documents import delete_document
from tests.intake.intake_client import IIN, MONDAY, OTHER_IIN, IntakeClient, applicant_body, package_body
from tests.support.missing_files import list_missing_files
from tests.support.waiting import eventually

CARD, NEW_CARD = make_sample_scan_pdf("an identity card"), make_sample_scan_pdf("a sharper identity card")
REASON = {"reason": "It is the previous visitor's"}


class CaseWithScan:
    """A registered application whose identity card is a scan."""

    def __init__(self, counter: IntakeClient, application: dict[str, Any], digest: str) -> None:
        self.counter, self.digest, self.id = counter, digest, application["id"]
        self.url, self.account = f"/applications/{self.id}", UUID(application["applicant"]["account"])

    @classmethod
    async def register(cls, counter: IntakeClient, plan_sheets: int = 20, **overrides: Any) -> CaseWithScan:
        digest = (await counter.upload(CARD)).json()["id"]
        others = [d for d in package_body()["documents"] if d["code"] not in ("identity", "business-plan")]
        documents = [{"code": "identity", "digest": digest}, {"code": "business-plan", "sheets": plan_sheets}, *others]
        application = await counter.register_application(documents=documents, **overrides)
        return cls(counter, await counter.get_application(application), digest)

    async def post(self, path: str, body: Any, role: Role = Role.EXECUTOR) -> Response:
        own: dict[str, Any] = {"provider": None, "account": self.account} if role is Role.APPLICANT else {}
        return await self.counter.post(self.url + path, body, role, **own)

    async def get(self, path: str, role: Role = Role.EXECUTOR) -> Response:
        own: dict[str, Any] = {"provider": None, "account": self.account} if role is Role.APPLICANT else {}
        return await self.counter.get(self.url + path, role, **own)

    async def is_file_stored(self) -> bool:
        query = "select exists(select from documents where person = $1 and digest = $2)"
        return bool(await self.counter.node.store.pool.fetchval(query, self.account, self.digest))


async def wait_for_reactions(counter: IntakeClient) -> None:
    """Wait until the reactions and the projections have read the last integration event."""
    query = """select bool_and((tx, position)
      >= (select tx, position from events where subject is not null order by tx desc, position desc limit 1))
      from cursors where name in ('intake-reactions', 'applications', 'register')"""
    await eventually(lambda: counter.node.store.pool.fetchval(query))


def get_refusal(response: Response) -> tuple[int, str]:
    return response.status_code, response.json()["code"]


async def test_question_stays_unanswered_after_a_note_and_texts_are_stored_encrypted(counter: IntakeClient) -> None:
    case = await CaseWithScan.register(counter)
    assert (await case.post("/messages", {"text": " When is the decision? "}, Role.APPLICANT)).is_success
    assert (await case.post("/notes", {"text": "Ring the daughter"})).is_success
    assert (await case.get("/messages")).json()["unanswered"]
    assert [note["text"] for note in (await case.get("/notes")).json()["items"]] == ["Ring the daughter"]
    assert (await case.get("/notes", Role.APPLICANT)).status_code == 403
    own_notes = await counter.get(f"{case.url}/notes", Role.EXECUTOR, account=case.account)
    assert get_refusal(own_notes) == (403, "own-case")
    assert (await counter.get(f"{case.url}/messages", Role.APPLICANT, provider=None)).status_code == 404
    assert (await counter.post(f"{case.url}/messages", {"text": "?"}, Role.APPLICANT, provider=None)).status_code == 404
    assert (await case.post("/messages", {"text": " \u200b"})).status_code == 422

    assert (await case.post("/withdrawal", {}, Role.APPLICANT)).is_success
    assert (await case.post("/messages", {"text": "There will be none"})).is_success
    seen = (await case.get("/messages", Role.APPLICANT)).json()
    assert [(m["from"], m["text"], m["author"]) for m in seen["items"]] == [
        ("applicant", "When is the decision?", None),
        ("office", "There will be none", None),
    ]
    assert not seen["unanswered"]
    rows = await counter.node.store.pool.fetch(
        "select type, subject, data from events where stream like $1", f"%{case.id}"
    )
    assert not [row["type"] for row in rows if "daughter" in row["data"] or "decision?" in row["data"]]
    assert [row["subject"] for row in rows if "note" in row["type"].lower()] == [None]


async def test_requested_document_is_replaced_once_and_no_deadline_moves(counter: IntakeClient) -> None:
    case = await CaseWithScan.register(counter)
    before, digest = await counter.get_application(case.id), (await counter.upload(NEW_CARD)).json()["id"]
    replacement, request = {"documents": [{"code": "identity", "digest": digest}]}, {"text": "Blurred"}
    assert get_refusal(await case.post("/replacements", replacement, Role.APPLICANT)) == (409, "document-not-requested")
    by_applicant = await case.post("/messages", {**request, "document": "identity"}, Role.APPLICANT)
    assert get_refusal(by_applicant) == (403, "only-office-requests-documents")
    assert get_refusal(await case.post("/messages", {**request, "document": "diploma"})) == (422, "unknown-documents")

    assert (await case.post("/messages", {**request, "document": "identity"})).is_success
    on_paper = {"documents": [{"code": "identity", "sheets": 1}]}
    assert (await case.post("/replacements", on_paper, Role.APPLICANT)).status_code == 422
    self_compared = {"documents": [{"code": "identity", "digest": digest, "compared": True}]}
    assert (await case.post("/replacements", self_compared, Role.APPLICANT)).is_success
    assert (await case.post("/replacements", replacement, Role.APPLICANT)).status_code == 409

    after = await counter.get_application(case.id)
    assert (after["documents"][0]["digest"], after["documents"][0]["compared"]) == (digest, False)
    assert (after["open"], after["total_due"]) == (before["open"], before["total_due"])
    [change] = (await case.get("/messages")).json()["changes"]
    assert (change["digests"], change["earlier_digests"]) == ([digest], [case.digest])
    assert (await case.get(f"/documents/{case.digest}")).content == CARD


def test_applicant_writes_again_only_after_an_answer_once_the_limit_is_reached() -> None:
    conversation, text = Conversation(uuid4()), Personal(person=uuid4(), text="?")
    for _ in range(MAX_UNANSWERED_MESSAGES):
        conversation.post_message("applicant", text, None, MONDAY)
    with pytest.raises(TooManyUnansweredMessages):
        conversation.post_message("applicant", text, None, MONDAY)
    conversation.post_message("office", text, None, MONDAY)
    conversation.post_message("applicant", text, None, MONDAY)


async def test_removed_scan_is_gone_and_its_file_is_deleted_with_its_last_use(counter: IntakeClient) -> None:
    first, second = await CaseWithScan.register(counter), await CaseWithScan.register(counter, plan_sheets=5)
    scan = f"/documents/{first.digest}"
    assert (await first.post(f"{scan}/removal", {}, Role.CHANCELLERY)).status_code == 422
    assert (await first.post(f"{scan}/removal", REASON, Role.CHANCELLERY)).is_success
    await wait_for_reactions(counter)
    assert get_refusal(await first.get(scan, Role.APPLICANT)) == (410, "scan-removed")
    assert (await counter.get_application(first.id))["documents"][0]["digest"] is None
    seen = (await first.get("/messages", Role.APPLICANT)).json()
    assert (seen["requested"], seen["changes"][0]["reason"]) == (["identity"], None)
    assert (await second.get(scan)).content == CARD

    assert (await second.post(f"{scan}/removal", REASON)).is_success
    await wait_for_reactions(counter)
    assert not await second.is_file_stored()
    assert await list_missing_files(counter.node.store, counter.node.vault) == []

    await counter.upload(CARD)
    again = {"documents": [{"code": "identity", "digest": second.digest}]}
    assert (await second.post("/replacements", again, Role.CHANCELLERY)).is_success
    assert (await second.get(scan)).content == CARD


async def test_annulled_case_leaves_the_wrong_account_and_fills_the_next_registration(counter: IntakeClient) -> None:
    case = await CaseWithScan.register(counter, applicant=applicant_body(name="Самат Оспанов"))
    receipt = (await case.get("/receipt", Role.CHANCELLERY)).json()
    assert (await case.post("/annulment", REASON, Role.CHANCELLERY)).is_success
    await wait_for_reactions(counter)

    assert (await counter.get_application(case.id))["state"] == "withdrawn"
    for path in ("", "/messages", f"/documents/{case.digest}"):
        assert (await case.get(path, Role.APPLICANT)).status_code == 404
    claim = {
        "number": IIN,
        "application": receipt["number"],
        "code": receipt["code"],
        "password": "a long enough one 17",
    }
    assert (await counter.post("/accounts/claims", claim)).is_client_error
    assert get_refusal(await case.post("/messages", {"text": "?"})) == (409, "registration-annulled")
    assert (await counter.get("/applications/counts")).json()["all"] == 0
    assert not await counter.node.store.pool.fetch("select from views.register")

    [again] = [c for c in (await case.get("/commands", Role.CHANCELLERY)).json() if c["name"] == "register-again"]
    fields = again["form"]["properties"]
    assert fields["receipt"]["default"] == "2019-11-25T10:05:00+06:00"
    assert fields["applicant"]["properties"]["name"]["default"] == "Самат Оспанов"
    assert "default" not in fields["applicant"]["properties"]["number"]
    await counter.register_application(applicant=applicant_body(number=OTHER_IIN, name="Самат Оспанов"))
    await counter.register_application(same_person=False)  # the holder is no longer known under the other's name


async def test_file_of_a_message_is_verified_until_it_is_removed(counter: IntakeClient) -> None:
    case = await CaseWithScan.register(counter)
    assert (await case.post("/withdrawal", {}, Role.APPLICANT)).is_success
    await wait_for_reactions(counter)
    case.digest = (await counter.upload(NEW_CARD)).json()["id"]
    assert (await case.post("/messages", {"text": "A receipt", "scans": [case.digest]}, Role.APPLICANT)).is_success
    assert (await case.get(f"/documents/{case.digest}")).content == NEW_CARD
    assert case.digest in (await counter.get(f"{case.url}/papers", Role.EXECUTOR, scope="file")).text

    verify = partial(list_missing_files, counter.node.store, counter.node.vault)
    await delete_document(counter.node.store.pool, case.account, case.digest)
    assert f"conversation:{case.id}" in str(await verify())
    await counter.upload(NEW_CARD)
    assert (await case.post(f"/documents/{case.digest}/removal", REASON)).is_success
    await wait_for_reactions(counter)
    assert not await case.is_file_stored()
    assert await verify() == []
    [message] = (await case.get("/messages")).json()["items"]
    assert (message["scans"], message["removed_scans"]) == ([], 1)


async def test_message_needs_a_text_or_a_file(counter: IntakeClient) -> None:
    case = await CaseWithScan.register(counter)
    refused = await case.post("/messages", {"text": " "})
    assert (refused.status_code, refused.json()["code"]) == (422, "message-is-empty")
    assert (await case.post("/messages", {"scans": [case.digest]})).is_success
    [message] = (await case.get("/messages")).json()["items"]
    assert (message["text"], message["scans"]) == ("", [case.digest])
