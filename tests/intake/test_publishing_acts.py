"""An act is published as an archive: all of it, or nothing and what is wrong, with file and line."""

import io
import shutil
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from httpx import Response

from services.intake.act import reading
from services.intake.edition.editions import in_force
from services.intake.edition.refusals import NotInForce
from shared.identity.roles import Role
from shared.kernel.apart import Most
from tests.intake.archives import changed, copied, packed, packed_by_windows
from tests.intake.counter import PREFIX, Counter

CODE = "tobyl-2021/startups"
PUBLIC = "select count(*) from events where type in ('EditionPublished', 'ActPapersPublished')"


async def send(
    counter: Counter, archive: bytes, to: str = "/acts", role: Role = Role.OPERATOR, language: str = "en"
) -> Response:
    headers = counter.bearer(role, None) | {"Accept-Language": language}
    headers |= {} if to.endswith("checks") else {"Idempotency-Key": str(uuid4())}
    files = {"file": ("act.zip", archive, "application/zip")}
    return await counter.client.post(PREFIX + to, files=files, headers=headers)


async def published(counter: Counter) -> int:
    return int(await counter.node.log.pool.fetchval(PUBLIC))


@pytest.fixture
def act(tmp_path: Path) -> Path:
    return copied(tmp_path)


class TestAnArchive:
    async def test_publishes_every_procedure_with_its_words(self, counter: Counter, act: Path) -> None:
        (act / "words").mkdir()
        (act / "words/words.yaml").write_text("procedures: {startups: {kk: Стартап, ru: Старт, en: Start}}")
        answer = await send(counter, packed(act))
        assert answer.status_code == 201, answer.text
        assert (answer.json()["id"], answer.json()["procedures"]) == ("tobyl-2021", ["startups"])
        shown = (await counter.client.get(f"{PREFIX}/procedures/{CODE}")).json()
        assert shown["short"]["ru"] == "Старт"

    async def test_sent_again_changes_nothing(self, counter: Counter, act: Path) -> None:
        await send(counter, packed(act))
        before = await published(counter)
        again = await send(counter, packed(act))
        assert (again.status_code, again.json()["after"]) == (201, "")
        assert await published(counter) == before

    async def test_of_an_act_as_it_was_before_brings_that_back(self, counter: Counter, act: Path) -> None:
        first = packed(act)
        await send(counter, first)
        digest = (await counter.client.get(f"{PREFIX}/procedures/{CODE}")).json()["edition"]
        changed(act / "act.yaml", "number:", 'repealed_by: "2031-01-01 № 1"\nnumber:')
        await send(counter, packed(act))
        assert (await counter.client.get(f"{PREFIX}/procedures/{CODE}")).json()["edition"] != digest
        await send(counter, first)
        assert (await counter.client.get(f"{PREFIX}/procedures/{CODE}")).json()["edition"] == digest

    async def test_that_says_until_when_ends_the_act(self, counter: Counter, act: Path) -> None:
        await send(counter, packed(act))
        changed(act / "act.yaml", "{since: 2021-01-01}", "{since: 2021-01-01, until: 2030-01-01}")
        await send(counter, packed(act))
        assert await in_force(counter.node.log, CODE, datetime(2029, 12, 31, tzinfo=UTC))
        with pytest.raises(NotInForce):
            await in_force(counter.node.log, CODE, datetime(2030, 1, 1, tzinfo=UTC))

    async def test_without_a_procedure_that_it_had_says_that_this_goes_on(self, counter: Counter, act: Path) -> None:
        shutil.copy(act / "startups.yaml", act / "more.yaml")
        changed(act / "more.yaml", "code: startups", "code: more")
        await send(counter, packed(act))
        (act / "more.yaml").unlink()
        await send(counter, packed(act))
        acts = (await counter.get("/acts", Role.OPERATOR, provider=None)).json()
        assert [" more " in told["what"] for a in acts for told in a["undecided"]] == [True]

    async def test_is_had_back_to_be_amended(self, counter: Counter, act: Path) -> None:
        archive = packed(act)
        await send(counter, archive)
        back = await counter.get("/acts/tobyl-2021/archive", Role.OPERATOR, provider=None)
        assert (back.status_code, back.content) == (200, archive)
        assert (await counter.get("/acts/karaganda-2019/archive", Role.OPERATOR, provider=None)).status_code == 404

    async def test_is_for_the_operator_alone(self, counter: Counter, act: Path) -> None:
        assert (await send(counter, packed(act), role=Role.HEAD)).status_code == 403
        assert (await send(counter, packed(act), "/acts/checks", role=Role.HEAD)).status_code == 403

    @pytest.mark.parametrize("around", ["", "tobyl/", "a/b/c/"])
    async def test_may_have_folders_around(self, counter: Counter, act: Path, around: str) -> None:
        assert (await send(counter, packed(act, around), "/acts/checks")).status_code == 200

    async def test_may_be_packed_by_windows(self, counter: Counter, act: Path) -> None:
        assert (await send(counter, packed_by_windows(act), "/acts/checks")).status_code == 200

    @pytest.mark.parametrize("around", ["", "tobyl/"])
    async def test_may_hold_what_macos_and_git_leave(self, counter: Counter, act: Path, around: str) -> None:
        held = io.BytesIO(packed(act, around))
        with ZipFile(held, "a") as archive:
            for name in (f"__MACOSX/{around}._act.yaml", f"{around}._startups.yaml", f"{around}.github/ci.yml"):
                archive.writestr(name, b"\x00\x05\x16\x07\xff")
        assert (await send(counter, held.getvalue(), "/acts/checks")).status_code == 200

    async def test_only_checked_publishes_nothing(self, counter: Counter, act: Path) -> None:
        before = await published(counter)
        told = await send(counter, packed(act), "/acts/checks")
        assert (told.status_code, told.json()["act"], told.json()["undecided"]) == (200, "tobyl-2021", [])
        assert await published(counter) == before

    async def test_tells_what_is_still_to_be_decided_and_is_published(self, counter: Counter, act: Path) -> None:
        changed(act / "startups.yaml", "documents:", "documents: # taken over")
        line = (act / "startups.yaml").read_text().splitlines().index("documents: # taken over") + 1
        [told] = (await send(counter, packed(act), language="ru")).json()["undecided"]
        assert told["pointer"] == f"/file/startups.yaml/{line}"
        said = "documents: взято из другого акта: сверьте и уберите пометку"
        assert told["what"] == f"startups.yaml, строка {line}: {said}"
        acts = (await counter.get("/acts", Role.OPERATOR, provider=None)).json()
        assert [(a["code"], a["archive"], len(a["undecided"])) for a in acts if a["undecided"] or a["archive"]] == [
            ("tobyl-2021", True, 1)
        ]


def bomb() -> bytes:
    held = io.BytesIO()
    with ZipFile(held, "w", ZIP_DEFLATED) as archive:
        archive.writestr("act.yaml", b" " * 11_000_000)
    return held.getvalue()


def holding(**files: str) -> bytes:
    held = io.BytesIO()
    with ZipFile(held, "w") as archive:
        for name, text in files.items():
            archive.writestr(name.replace("__", "/").replace("_yaml", ".yaml"), text)
    return held.getvalue()


WRONG: dict[str, tuple[bytes, str, str]] = {
    "no archive": (b"Rar!\x1a\x07", "no-archive", "The file is not a ZIP archive"),
    "one cut off on its way": (holding(act_yaml="code: a")[:-30], "broken-archive", "can't be unpacked"),
    "a bomb": (bomb(), "archive-too-large", "The limit is 1000 files, and 10 MB unpacked."),
    "a table": (holding(xl__workbook_yaml="a: 1"), "no-act-in-archive", "It contains: xl/workbook.yaml."),
    "two acts": (holding(a__act_yaml="code: a", b__act_yaml="code: b"), "several-acts", "Their folders: a, b."),
}


class TestAWrongArchive:
    @pytest.mark.parametrize("name", WRONG)
    async def test_is_told_by_its_cause(self, counter: Counter, name: str) -> None:
        archive, code, says = WRONG[name]
        before = await published(counter)
        answer = await send(counter, archive)
        told = answer.json()
        assert (answer.status_code, told["code"]) == (422, code)
        assert says in " ".join(told.get(part) or "" for part in ("title", "detail", "fix"))
        assert await published(counter) == before


BROKEN = {
    "a word that isn't known": ("act.yaml", "zone:", "zones:", "такого слова в формате нет"),
    "no YAML": ("startups.yaml", "channels: [", "\tchannels: [", "это не YAML"),
    "a character that no text has": ("startups.yaml", "channels: [", "channels: \x07[", "здесь стоит знак"),
    "a step that isn't there": ("startups.yaml", "after: [register]", "after: [registered]", "шага registered нет"),
    "a fraction of a day": ("startups.yaml", "working_days: 5", "working_days: 5.5", "нужно целое число"),
    "a field that nobody can fill": ("startups.yaml", "[title, amount]", "[title, amount, titel]", "titel обязательно"),
    "a prefix that is taken": ("startups.yaml", "number_prefix: TBL", "number_prefix: KRG", "Карагандинской области"),
}
"""By name: the file, what stands there, what is to stand there instead, and what is said of that."""


class TestAnActWith:
    @pytest.mark.parametrize("name", BROKEN)
    async def test_is_refused_with_file_and_line(self, counter: Counter, act: Path, name: str) -> None:
        file, old, new, says = BROKEN[name]
        changed(act / file, old, new)
        line = next(n for n, text in enumerate((act / file).read_text().splitlines(), 1) if new in text)
        before = await published(counter)
        answer = await send(counter, packed(act), language="ru")
        assert answer.status_code == 422
        told: list[dict[str, Any]] = answer.json()["errors"]
        assert [error["what"] for error in told if says in error["what"] and f"{file}, строка {line}" in error["what"]]
        assert await published(counter) == before

    async def test_a_copy_of_a_file_beside_it_is_refused_with_both_names(self, counter: Counter, act: Path) -> None:
        shutil.copy(act / "startups.yaml", act / "startups - copy.yaml")
        [error] = (await send(counter, packed(act))).json()["errors"]
        assert ("startups.yaml" in error["what"], "startups - copy.yaml" in error["what"]) == (True, True)

    async def test_a_file_in_another_encoding_is_refused_with_its_name(self, counter: Counter, act: Path) -> None:
        path = act / "startups.yaml"
        path.write_bytes(path.read_text().replace("ә", "а").encode("cp1251", "replace"))
        [error] = (await send(counter, packed(act))).json()["errors"]
        assert error["what"] == "File startups.yaml: the text isn't in UTF-8; save it again as UTF-8"

    @pytest.mark.parametrize(
        ("file", "content", "place"),
        [
            ("act.yaml", b"code: a\nadopted: 2021-02-30", "act.yaml/2"),
            ("act.yaml", b"code: a\nnumber: {{number}}", "act.yaml/2"),
            ("act.yaml", b'code: a\nnumber: "\\0"', "act.yaml/2"),
            ("papers/contract.typ", "Договор".encode("cp1251"), "papers~1contract.typ"),
            ("second.yaml.txt", b"code: second", "second.yaml.txt"),
        ],
    )
    async def test_a_slip_of_hand_or_editor_is_told_with_its_place(
        self, counter: Counter, act: Path, file: str, content: bytes, place: str
    ) -> None:
        (act / file).parent.mkdir(exist_ok=True)
        (act / file).write_bytes(content)
        assert f"/file/{place}" in [wrong["pointer"] for wrong in (await send(counter, packed(act))).json()["errors"]]

    async def test_a_file_where_nobody_looks_is_refused_with_its_name(self, counter: Counter, act: Path) -> None:
        (act / "contract.typ").write_text("= Шарт")
        [error] = (await send(counter, packed(act))).json()["errors"]
        assert error["pointer"] == "/file/contract.typ"

    async def test_a_part_that_multiplies_itself_is_given_up(
        self, counter: Counter, act: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(reading, "MOST", Most(1 << 30, 3))
        parts = "".join(f"    a{n}: &a{n} [*a{n - 1}, *a{n - 1}]\n" for n in range(1, 40))
        changed(act / "startups.yaml", "    properties:\n", f"    a0: &a0 [x, x]\n{parts}    properties:\n")
        assert (await send(counter, packed(act))).json()["code"] == "act-takes-too-much"

    async def test_the_code_of_one_that_comes_along_is_refused(self, counter: Counter, act: Path) -> None:
        changed(act / "act.yaml", "code: tobyl-2021", "code: karaganda-2019")
        assert (await send(counter, packed(act))).json()["code"] == "act-of-the-product"
