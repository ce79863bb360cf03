"""Filing from home: filled in on any device, signed, registered by the system at that very instant."""

import asyncio
from base64 import b64encode
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
from pypdf import PdfReader

from reglament.demo.certificates import Holder
from services.intake.account import drafts
from services.intake.draft.filing import file_what_waits
from services.intake.draft.scans import forget_scans
from shared.eds.evidence import Evidence
from shared.eds.notary import Notary
from shared.eds.pen import Pen
from shared.eds.trust import Trust, nobody_answers
from shared.papers.enclosed import enclosed_in
from shared.papers.press import Press
from tests.intake.counter import IIN, OTHER_IIN, SECRET, package
from tests.intake.home import NEEDED, OWN, PROJECT, Visitor
from tests.intake.test_calls_announced import announced
from tests.papers.reading import words

WEDNESDAY = datetime(2019, 11, 27, 12, 40, tzinfo=UTC)
"""18:40 in Almaty."""
ENDINGS = {"signature": "p7s", "issuer": "cer", "answer": "ocsp"}
IN_CALLS = "shymkent-2019/new-business-ideas"


async def registered(visitor: Visitor) -> dict:
    answer = await visitor.file()
    assert answer.status_code == 200, answer.text
    return await visitor.counter.shown(answer.json()["id"])


class TestADraft:
    async def test_goes_on_where_it_was_left_on_another_device(self, visitor: Visitor) -> None:
        first = (await visitor.begin()).draft
        await visitor.done("project", {"project": PROJECT})
        again = await Visitor(visitor.counter, visitor.authority).begin()
        assert again.draft == first
        states = {part["command"]: part["state"] for part in (await again.shown())["parts"]}
        assert states == {
            "give-own-data": "asked",
            "give-project": "done",
            "give-documents": "asked",
            "give-draft-representative": "if-any",
        }

    @pytest.mark.parametrize(("days", "status"), [(59, 200), (61, 404)])
    async def test_is_forgotten_sixty_days_after_its_last_change(
        self, visitor: Visitor, days: int, status: int
    ) -> None:
        await visitor.begin()
        pool = visitor.counter.node.log.pool
        await pool.execute("update drafts set saved = now() - $1::interval", timedelta(days=days))
        await drafts.forget_old(pool)
        assert (await visitor.get("")).status_code == status

    @pytest.mark.parametrize(("then", "stay"), [("waits", NEEDED), ("is filed", NEEDED), ("is discarded", ())])
    async def test_leaves_no_scan_behind_that_nothing_names(self, visitor: Visitor, then: str, stay) -> None:
        await (await visitor.begin()).fill()
        scans = {one["digest"]: one["code"] for one in (await visitor.shown())["documents"] if one["digest"]}
        scans[(await visitor.upload(b"%PDF-1.7 by mistake")).json()["id"]] = "never attached"
        if then != "waits":
            await (visitor.file(signs=None) if then == "is filed" else visitor.done("end", {}))
        node, there = visitor.counter.node, []
        for hours in (23, 25):
            await node.log.pool.execute("update draft_scans set seen = now() - $1::interval", timedelta(hours=hours))
            await forget_scans(node)
            kept = await node.log.pool.fetch("select digest from documents")
            there.append({scans[row["digest"]] for row in kept if row["digest"] in scans})
        assert there == [{*NEEDED, "never attached"}, set(stay)]

    async def test_takes_no_scan_along_that_was_brought_to_the_counter_since(self, visitor: Visitor) -> None:
        scan, node = b"%PDF-1.7 a plan", visitor.counter.node
        digest = (await (await visitor.begin()).upload(scan)).json()["id"]
        await visitor.done("end", {})
        await node.log.pool.execute("update draft_scans set seen = now() - interval '25 hours'")
        await visitor.counter.upload(scan)
        await forget_scans(node)
        assert await node.log.pool.fetchval("select count(*) from documents where digest = $1", digest) == 1

    async def test_is_nobody_elses(self, visitor: Visitor) -> None:
        await visitor.begin()
        await visitor.caller(OTHER_IIN)
        assert (await visitor.get("")).status_code == 404

    async def test_isnt_overwritten_by_another_device(self, visitor: Visitor) -> None:
        await visitor.begin()
        forms = (await visitor.get("commands")).json()
        [seen] = [one["form"]["properties"]["digest"]["const"] for one in forms if one["name"] == "give-project"]
        await visitor.done("project", {"project": PROJECT, "digest": seen})
        late = await visitor.post("project", {"project": PROJECT | {"title": "Дүкен"}, "digest": seen})
        assert (late.status_code, late.json()["code"]) == (409, "draft-changed")

    async def test_keeps_both_parts_that_two_devices_save_at_once(self, visitor: Visitor) -> None:
        await visitor.begin()
        await asyncio.gather(visitor.done("own-data", OWN), visitor.done("project", {"project": PROJECT}))
        assert [part["state"] for part in (await visitor.shown())["parts"]][:2] == ["done", "done"]

    async def test_can_be_read_and_discarded_after_its_act_has_ended(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        visitor.counter.node.clock.at = datetime(2025, 1, 9, tzinfo=UTC)
        assert [one["id"] for one in (await visitor.get("/drafts")).json()] == [visitor.draft]
        assert (await visitor.file(signs=None)).json()["code"] == "not-in-force"
        await visitor.done("end", {})

    async def test_names_each_empty_field_once(self, visitor: Visitor) -> None:
        told = (await (await visitor.begin()).post("project", {"project": {}})).json()
        assert [error["pointer"] for error in told["errors"]] == [f"/project/{name}" for name in PROJECT]

    @pytest.mark.parametrize("content", [b"", b"PK\x03\x04 plan.docx"])
    async def test_takes_no_file_that_is_no_scan(self, visitor: Visitor, content: bytes) -> None:
        assert (await (await visitor.begin()).upload(content)).json()["code"] == "unknown-format"

    async def test_refuses_a_field_in_the_words_of_the_counter(self, visitor: Visitor) -> None:
        await visitor.begin()
        wrong = {**PROJECT, "amount": "көп"}
        at_home = await visitor.post("project", {"project": wrong})
        at_the_counter = await visitor.counter.post("/applications", {**package(), "project": wrong})
        assert at_home.json()["errors"] == at_the_counter.json()["errors"]

    async def test_takes_documents_one_by_one_and_out_again(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        await visitor.done("package", {"removed": ["business-plan"]})
        there = {document["code"] for document in (await visitor.shown())["documents"] if document["digest"]}
        assert there == set(NEEDED) - {"business-plan"}


class TestFiling:
    async def test_registers_at_that_instant_and_the_terms_run_from_it(self, visitor: Visitor) -> None:
        """Wednesday 27 November 2019, 18:40, after work. 29 working days: 29 November is the first, 31 December the 20th, Sunday
        5 January is worked, 16 January is the last."""
        visitor.counter.node.clock.at = WEDNESDAY
        shown = await registered(await (await visitor.begin()).fill())
        assert (shown["channel"], shown["number"]) == ("portal", "KRG/2019/000001")
        told = [shown[name] for name in ("received_at", "registered_at", "total_due")]
        assert told == ["2019-11-27T12:40:00Z", "2019-11-27T12:40:00Z", "2020-01-16T18:30:00+06:00"]
        [fact] = [f for f in await visitor.counter.facts(shown["id"]) if f["type"] == "ApplicationRegistered"]
        assert fact["data"]["step"]["due"] == "2019-11-28T03:20:00Z"  # Thursday, 09:20
        assert (fact["meta"]["role"], fact["meta"].get("account")) == ("system", None)

    async def test_is_done_once_however_often_it_is_sent(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        digest = (await visitor.shown())["digest"]
        first, again = [await visitor.post("filing", {"digest": digest, "consent": True}) for _ in range(2)]
        assert first.json()["id"] == again.json()["id"] == visitor.draft
        assert (await visitor.get("")).status_code == 404
        assert (await visitor.get("/drafts")).json() == []

    async def test_without_consent_is_refused_and_the_draft_stays(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        answer = await visitor.file(consent=False)
        assert (answer.status_code, answer.json()["code"]) == (422, "consent-needed")
        assert (await visitor.shown())["complete"]

    async def test_by_somebody_elses_key_is_refused(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        assert (await visitor.file(signs=OTHER_IIN)).json()["code"] == "other-iin"

    async def test_with_what_is_no_signature_is_refused(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        for signature in ("қол", " ", "0000", "-----BEGIN CMS-----", (await visitor.signed("-"))[:400]):
            assert (await visitor.file(signs=None, signature=signature)).json()["code"] == "signature-broken"

    async def test_by_account_alone_says_so_on_the_paper(self, visitor: Visitor) -> None:
        await (await (await visitor.begin()).fill()).file(signs=None)
        assert "без ЭЦП" in words((await visitor.get(f"/applications/{visitor.draft}/application/paper")).content)

    async def test_of_what_changed_since_it_was_read_is_refused(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        answer = await visitor.file(digest="0" * 64)
        assert answer.json()["code"] == "draft-changed"

    @pytest.mark.parametrize(("signatures", "status"), [("either", 200), ("eds", 409)])
    async def test_by_account_alone_is_the_operators_choice(self, visitor: Visitor, signatures, status: int) -> None:
        await (await visitor.begin()).fill()
        trust = replace(visitor.authority.trust, signatures=signatures)
        visitor.counter.app.state.notary = Notary(trust)
        assert (await visitor.file(signs=None)).status_code == status

    async def test_is_offered_once_all_is_there(self, visitor: Visitor) -> None:
        await visitor.begin()
        assert "file-application" not in await _offered(visitor)
        await visitor.fill()
        assert "file-application" in await _offered(visitor)


class TestOnPaper:
    async def test_it_is_signed_as_it_was_read_and_anybody_can_check_the_signature(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        read = await visitor.get("paper")
        filed = await registered(visitor)
        [paper, _] = (await visitor.get(f"/applications/{filed['id']}/papers")).json()
        assert (paper["kind"], paper["title"]) == ("application", "application")
        printed = (await visitor.counter.client.get(paper["href"], headers=visitor.headers())).content
        assert printed.startswith(read.content[: read.content.index(b"startxref")])
        enclosed = {name: content for name, [content] in PdfReader(BytesIO(printed)).attachments.items()}
        proofs = {name: b64encode(enclosed[f"1.{e}"]) for name, e in ENDINGS.items()}
        signed, _ = Evidence.model_validate(proofs).as_of_its_day(enclosed["text.json"].decode())
        assert signed.holder.iin == IIN
        form = next(d for d in filed["documents"] if d["code"] == "application-form")
        assert form["digest"] in enclosed["text.json"].decode()

    async def test_what_a_representative_may_do_is_signed_too(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        named = {"name": "Дана Омарова", "number": OTHER_IIN, "until": "2020-06-01", "signs": True}
        await visitor.done("representative", {"representative": named})
        scan = (await visitor.upload(b"%PDF-1.7 power")).json()["id"]
        await visitor.done("package", {"documents": [{"code": "power-of-attorney", "digest": scan}]})
        assert (await visitor.shown())["parts"][-1]["says"][0]["value"] == "Дана Омарова"
        assert "Вправе подписать договор" in words((await visitor.get("paper")).content)

    async def test_the_receipt_names_no_clerk(self, visitor: Visitor) -> None:
        await (await visitor.begin()).fill()
        filed = await registered(visitor)
        paper = await visitor.get(f"/applications/{filed['id']}/receipt/paper")
        assert "зарегистрирована системой" in words(paper.content)


async def _offered(visitor: Visitor) -> list[str]:
    return [command["name"] for command in (await visitor.get("commands")).json()]


@pytest.mark.parametrize(("signatures", "asked"), [("recorded", False), ("either", True), ("eds", True)])
async def test_a_signature_is_asked_for_where_the_operator_takes_any(visitor: Visitor, signatures, asked) -> None:
    await (await visitor.begin()).fill()
    visitor.counter.app.state.notary = Notary(replace(visitor.authority.trust, signatures=signatures))
    [filing] = [c for c in (await visitor.get("commands")).json() if c["name"] == "file-application"]
    assert ("signature" in filing["form"]["properties"]) is asked
    assert ("signature" in filing["form"]["required"]) is (signatures == "eds")


class TestWhileTheAuthorityIsSilent:
    """The call of Shymkent closes on 15 November 2019 at 18:00."""

    BEFORE, LATER = datetime(2019, 11, 15, 11, 59, tzinfo=UTC), timedelta(minutes=21)

    @pytest.fixture
    async def handed_in(self, visitor: Visitor) -> Visitor:
        visitor.counter.node.clock.at = self.BEFORE
        await (await visitor.begin(IN_CALLS)).fill()
        visitor.counter.app.state.notary = Notary(replace(visitor.authority.trust, ask=nobody_answers))
        answer = await visitor.file()
        assert (answer.status_code, answer.json()["after"]) == (200, "")
        return visitor

    async def test_the_call_closes_to_the_second(self, visitor: Visitor) -> None:
        clock, closes = visitor.counter.node.clock, self.BEFORE + timedelta(minutes=1)
        clock.at = closes - timedelta(seconds=1)
        await (await visitor.begin(IN_CALLS)).fill()
        visitor.counter.app.state.notary = Notary(replace(visitor.authority.trust, ask=nobody_answers))
        said = {"digest": (await visitor.shown())["digest"], "consent": True}
        said["signature"] = await visitor.signed(
            (await visitor.post("filing", said, Reglament_Trial="text")).json()["text"]
        )
        clock.at = closes
        assert (await visitor.post("filing", said)).json()["code"] == "no-call-open"
        clock.at = closes - timedelta(seconds=1)
        await visitor.done("filing", said)
        assert (await visitor.shown())["handed_in"] == "2019-11-15T17:59:59+06:00"

    async def test_what_another_device_changes_meanwhile_isnt_handed_in(self, visitor: Visitor) -> None:
        async def meanwhile(question: bytes) -> bytes:
            await visitor.done("project", {"project": PROJECT | {"title": "Дүкен"}})
            return await nobody_answers(question)

        await (await visitor.begin()).fill()
        visitor.counter.app.state.notary = Notary(replace(visitor.authority.trust, ask=meanwhile))
        assert (await visitor.file()).json()["code"] == "draft-changed"

    async def test_it_waits_for_a_day_and_then_comes_back(self, handed_in: Visitor) -> None:
        silent = replace(handed_in.authority.trust, ask=nobody_answers)
        await self.answered(handed_in, silent, timedelta(hours=24))
        assert (await handed_in.shown())["handed_in"]
        await self.answered(handed_in, silent, timedelta(hours=25))
        assert (await handed_in.shown())["refused"]["title"] == "The certification authority doesn't answer"

    async def test_it_counts_as_handed_in_and_waits(self, handed_in: Visitor) -> None:
        assert (await handed_in.shown())["handed_in"] == "2019-11-15T17:59:00+06:00"
        assert (await handed_in.get("/drafts")).json()[0]["handed_in"] == "2019-11-15T17:59:00+06:00"
        assert (await handed_in.post("project", {"project": PROJECT})).json()["code"] == "draft-handed-in"

    async def test_it_is_registered_when_the_authority_answers_after_the_calls_close(self, handed_in: Visitor) -> None:
        await self.answered(handed_in, handed_in.authority.trust)
        shown = await handed_in.counter.get(f"/applications/{handed_in.draft}", provider="shymkent-entrepreneurship")
        assert shown.json()["received_at"] == "2019-11-15T11:59:00Z"

    async def test_it_is_registered_as_it_was_signed_whatever_changes_meanwhile(
        self, handed_in: Visitor, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Another call is another edition, and with another address the paper would be another file."""
        assert await announced(handed_in.counter) == (200, "")
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        await self.answered(handed_in, handed_in.authority.trust)
        paper = await handed_in.get(f"/applications/{handed_in.draft}/application/paper")
        found = enclosed_in(paper.content)
        assert (found.names_pages, [signed.holder.iin for signed, _ in found.signatures]) == (True, [IIN])

    async def test_it_comes_back_with_the_reason_when_the_certificate_was_revoked(self, handed_in: Visitor) -> None:
        authority: Holder = handed_in.authority.itself

        async def revoked(question: bytes) -> bytes:
            now = await handed_in.counter.node.clock.now()
            return authority.answer(question, now, {"revoked": {"revocation_time": now}})

        await self.answered(handed_in, replace(handed_in.authority.trust, ask=revoked))
        shown = await handed_in.shown()
        assert (shown["handed_in"], shown["complete"]) == (None, True)
        assert shown["refused"]["title"] == "The certificate was revoked"
        assert (await handed_in.get("/drafts")).json()[0]["refused"] == shown["refused"]

    async def answered(self, visitor: Visitor, trust: Trust, later: timedelta = LATER) -> None:
        visitor.counter.node.clock.at = self.BEFORE + later
        await file_what_waits(visitor.counter.node, Press(Pen(Notary(trust), SECRET)))
