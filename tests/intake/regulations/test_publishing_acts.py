"""Tests of publishing an act from a ZIP archive.

It is published whole, or refused with the file and line of each error.
"""

import io
import shutil
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_ZSTANDARD, ZipFile

import pytest

from services.intake.regulations.act import parsing
from services.intake.regulations.edition.editions import load_edition_in_force
from services.intake.regulations.edition.refusals import LegalActNotInForce
from shared.identity.roles import Role
from shared.kernel.runtime.limited_subprocess import ResourceLimits
from tests.intake.archives import copy_act, replace_in_file, zip_act, zip_act_like_windows
from tests.intake.intake_client import PREFIX, IntakeClient
from tests.intake.regulations.publishing import count_published_events, upload_act

PROCEDURE_CODE = "tobyl-2021/startups"


@pytest.fixture
def act(tmp_path: Path) -> Path:
    return copy_act(tmp_path)


class TestPublishingAnArchive:
    @pytest.mark.real_subprocess
    async def test_archive_publishes_its_procedures_with_their_wording(self, counter: IntakeClient, act: Path) -> None:
        (act / "words").mkdir()
        (act / "words/words.yaml").write_text("procedures: {startups: {kk: Стартап, ru: Старт, en: Start}}")
        response = await upload_act(counter, zip_act(act))
        assert response.status_code == 201, response.text
        assert (response.json()["id"], response.json()["procedures"]) == ("tobyl-2021", ["startups"])
        procedure = (await counter.client.get(f"{PREFIX}/procedures/{PROCEDURE_CODE}")).json()
        assert procedure["short"]["ru"] == "Старт"

    async def test_publishing_the_same_archive_again_changes_nothing(self, counter: IntakeClient, act: Path) -> None:
        await upload_act(counter, zip_act(act))
        before = await count_published_events(counter)
        again = await upload_act(counter, zip_act(act))
        assert (again.status_code, again.json()["after"]) == (201, "")
        assert await count_published_events(counter) == before

    async def test_publishing_an_older_archive_restores_its_edition(self, counter: IntakeClient, act: Path) -> None:
        first = zip_act(act)
        await upload_act(counter, first)
        digest = (await counter.client.get(f"{PREFIX}/procedures/{PROCEDURE_CODE}")).json()["edition"]
        replace_in_file(act / "act.yaml", "number:", 'repealed_by: "2031-01-01 № 1"\nnumber:')
        await upload_act(counter, zip_act(act))
        assert (await counter.client.get(f"{PREFIX}/procedures/{PROCEDURE_CODE}")).json()["edition"] != digest
        await upload_act(counter, first)
        assert (await counter.client.get(f"{PREFIX}/procedures/{PROCEDURE_CODE}")).json()["edition"] == digest

    async def test_future_edition_needs_staff_after_an_expired_one_is_published(self, counter, act) -> None:
        assert (await upload_act(counter, zip_act(act))).status_code == 201
        posts = (await counter.get("/posts", Role.OPERATOR, provider=None)).json()
        assert any("tobyl" in post["provider"] for post in posts)
        replace_in_file(act / "act.yaml", "2020-12-01", "2017-12-01")
        replace_in_file(act / "act.yaml", "2020-12-10", "2017-12-10")
        for key in ("opens", "starts_on"):
            replace_in_file(act / "startups.yaml", f"{key}: 2021", f"{key}: 2018")
        replace_in_file(act / "act.yaml", "{since: 2021-01-01}", "{since: 2018-01-01, until: 2019-01-01}")
        assert (await upload_act(counter, zip_act(act))).status_code == 201
        assert (await counter.get("/posts", Role.OPERATOR, provider=None)).json() == posts

    async def test_archive_with_an_end_date_ends_the_act(self, counter: IntakeClient, act: Path) -> None:
        await upload_act(counter, zip_act(act))
        replace_in_file(act / "act.yaml", "{since: 2021-01-01}", "{since: 2021-01-01, until: 2030-01-01}")
        await upload_act(counter, zip_act(act))
        assert await load_edition_in_force(counter.node.store, PROCEDURE_CODE, datetime(2029, 12, 31, tzinfo=UTC))
        with pytest.raises(LegalActNotInForce):
            await load_edition_in_force(counter.node.store, PROCEDURE_CODE, datetime(2030, 1, 1, tzinfo=UTC))

    async def test_archive_that_drops_a_procedure_warns_that_it_continues(
        self, counter: IntakeClient, act: Path
    ) -> None:
        shutil.copy(act / "startups.yaml", act / "more.yaml")
        replace_in_file(act / "more.yaml", "code: startups", "code: more")
        await upload_act(counter, zip_act(act))
        (act / "more.yaml").unlink()
        await upload_act(counter, zip_act(act))
        acts = (await counter.get("/acts", Role.OPERATOR, provider=None)).json()
        assert [" more " in remark["what"] for a in acts for remark in a["undecided"]] == [True]

    async def test_published_archive_can_be_downloaded(self, counter: IntakeClient, act: Path) -> None:
        archive = zip_act(act)
        await upload_act(counter, archive)
        downloaded = await counter.get("/acts/tobyl-2021/archive", Role.OPERATOR, provider=None)
        assert (downloaded.status_code, downloaded.content) == (200, archive)
        assert (await counter.get("/acts/karaganda-2019/archive", Role.OPERATOR, provider=None)).status_code == 404

    async def test_only_the_operator_can_check_or_publish_an_act(self, counter: IntakeClient, act: Path) -> None:
        assert (await upload_act(counter, zip_act(act), role=Role.HEAD)).status_code == 403
        assert (await upload_act(counter, zip_act(act), "/acts/checks", role=Role.HEAD)).status_code == 403

    @pytest.mark.parametrize("folder_prefix", ["", "tobyl/", "a/b/c/"])
    async def test_archive_may_have_enclosing_folders(
        self, counter: IntakeClient, act: Path, folder_prefix: str
    ) -> None:
        assert (await upload_act(counter, zip_act(act, folder_prefix), "/acts/checks")).status_code == 200

    async def test_archive_packed_on_windows_is_accepted(self, counter: IntakeClient, act: Path) -> None:
        assert (await upload_act(counter, zip_act_like_windows(act), "/acts/checks")).status_code == 200

    @pytest.mark.parametrize("folder_prefix", ["", "tobyl/"])
    async def test_macos_and_git_files_in_the_archive_are_ignored(
        self, counter: IntakeClient, act: Path, folder_prefix: str
    ) -> None:
        buffer = io.BytesIO(zip_act(act, folder_prefix))
        with ZipFile(buffer, "a") as archive:
            for name in (
                f"__MACOSX/{folder_prefix}._act.yaml",
                f"{folder_prefix}._startups.yaml",
                f"{folder_prefix}.github/ci.yml",
            ):
                archive.writestr(name, b"\x00\x05\x16\x07\xff")
        assert (await upload_act(counter, buffer.getvalue(), "/acts/checks")).status_code == 200

    async def test_checking_an_archive_publishes_nothing(self, counter: IntakeClient, act: Path) -> None:
        before = await count_published_events(counter)
        response = await upload_act(counter, zip_act(act), "/acts/checks")
        assert (response.status_code, response.json()["act"], response.json()["undecided"]) == (200, "tobyl-2021", [])
        assert await count_published_events(counter) == before

    async def test_act_with_open_questions_is_published_and_lists_them(self, counter: IntakeClient, act: Path) -> None:
        replace_in_file(act / "startups.yaml", "documents:", "documents: # taken over")
        line = (act / "startups.yaml").read_text().splitlines().index("documents: # taken over") + 1
        [remark] = (await upload_act(counter, zip_act(act), language="ru")).json()["undecided"]
        assert remark["pointer"] == f"/file/startups.yaml/{line}"
        message = "documents: взято из другого акта: сверьте и уберите пометку"
        assert remark["what"] == f"startups.yaml, строка {line}: {message}"
        acts = (await counter.get("/acts", Role.OPERATOR, provider=None)).json()
        assert [(a["code"], a["archive"], len(a["undecided"])) for a in acts if a["undecided"] or a["archive"]] == [
            ("tobyl-2021", True, 1)
        ]


def make_zip_bomb() -> bytes:
    buffer = io.BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        archive.writestr("act.yaml", b" " * 11_000_000)
    return buffer.getvalue()


def make_zip(**files: str) -> bytes:
    buffer = io.BytesIO()
    with ZipFile(buffer, "w") as archive:
        for name, text in files.items():
            archive.writestr(name.replace("__", "/").replace("_yaml", ".yaml"), text)
    return buffer.getvalue()


def make_damaged_zstandard_zip() -> bytes:
    """The central directory claims a compression that the entry does not have."""
    archive = bytearray(make_zip(act_yaml="code: a"))
    archive[archive.index(b"PK\x01\x02") + 10] = ZIP_ZSTANDARD
    return bytes(archive)


INVALID_ARCHIVES: dict[str, tuple[bytes, str, str]] = {
    "no archive": (b"Rar!\x1a\x07", "no-archive", "The file is not a ZIP archive"),
    "one cut off on its way": (make_zip(act_yaml="code: a")[:-30], "broken-archive", "can't be unpacked"),
    "damaged Zstandard": (make_damaged_zstandard_zip(), "broken-archive", "can't be unpacked"),
    "a bomb": (make_zip_bomb(), "archive-too-large", "The limit is 1000 files, and 10 MB unpacked."),
    "a table": (make_zip(xl__workbook_yaml="a: 1"), "no-act-in-archive", "It contains: xl/workbook.yaml."),
    "two acts": (make_zip(a__act_yaml="code: a", b__act_yaml="code: b"), "several-acts", "Their folders: a, b."),
}


class TestInvalidArchive:
    @pytest.mark.parametrize("name", INVALID_ARCHIVES)
    async def test_invalid_archive_is_refused_with_its_cause(self, counter: IntakeClient, name: str) -> None:
        archive, code, expected_text = INVALID_ARCHIVES[name]
        before = await count_published_events(counter)
        response = await upload_act(counter, archive)
        problem = response.json()
        assert (response.status_code, problem["code"]) == (422, code)
        assert expected_text in " ".join(problem.get(part) or "" for part in ("title", "detail", "fix"))
        assert await count_published_events(counter) == before


BREAKING_EDITS = {
    "a word that isn't known": ("act.yaml", "zone:", "zones:", "такого слова в формате нет"),
    "no YAML": ("startups.yaml", "channels: [", "\tchannels: [", "это не YAML"),
    "deep nesting": ("act.yaml", "zone:", f"deep: {'[' * 100_000}{']' * 100_000}\nzone:", "вложенность глубже 50"),
    "a character that no text has": ("startups.yaml", "channels: [", "channels: \x07[", "здесь стоит знак"),
    "a step that isn't there": ("startups.yaml", "after: [register]", "after: [registered]", "шага registered нет"),
    "a fraction of a day": ("startups.yaml", "working_days: 5", "working_days: 5.5", "нужно целое число"),
    "a field that nobody can fill": ("startups.yaml", "[title, amount]", "[title, amount, titel]", "titel обязательно"),
    "a prefix that is taken": ("startups.yaml", "number_prefix: TBL", "number_prefix: KRG", "Карагандинской области"),
}
"""Edits that break an act, by name: the file, the old text, the new text and the expected error message."""


class TestInvalidAct:
    @pytest.mark.parametrize("name", BREAKING_EDITS)
    async def test_invalid_act_is_refused_with_file_and_line(self, counter: IntakeClient, act: Path, name: str) -> None:
        file, old, new, expected_text = BREAKING_EDITS[name]
        replace_in_file(act / file, old, new)
        line = next(n for n, text in enumerate((act / file).read_text().splitlines(), 1) if new.splitlines()[0] in text)
        before = await count_published_events(counter)
        response = await upload_act(counter, zip_act(act), language="ru")
        assert response.status_code == 422
        errors: list[dict[str, Any]] = response.json()["errors"]
        assert [
            error["what"]
            for error in errors
            if expected_text in error["what"] and f"{file}, строка {line}" in error["what"]
        ]
        assert await count_published_events(counter) == before

    async def test_duplicate_procedure_file_is_refused_with_both_names(self, counter: IntakeClient, act: Path) -> None:
        shutil.copy(act / "startups.yaml", act / "startups - copy.yaml")
        [error] = (await upload_act(counter, zip_act(act))).json()["errors"]
        assert ("startups.yaml" in error["what"], "startups - copy.yaml" in error["what"]) == (True, True)

    async def test_a_file_in_another_encoding_is_refused_with_its_name(self, counter: IntakeClient, act: Path) -> None:
        path = act / "startups.yaml"
        path.write_bytes(path.read_text().replace("ә", "а").encode("cp1251", "replace"))
        [error] = (await upload_act(counter, zip_act(act))).json()["errors"]
        assert error["what"] == "File startups.yaml: the text isn't in UTF-8; save it again as UTF-8"

    @pytest.mark.parametrize(
        ("file", "content", "pointer"),
        [
            ("act.yaml", b"code: a\nadopted: 2021-02-30", "act.yaml/2"),
            ("act.yaml", b"code: a\nnumber: {{number}}", "act.yaml/2"),
            ("act.yaml", b'code: a\nnumber: "\\0"', "act.yaml/2"),
            ("papers/contract.typ", "Договор".encode("cp1251"), "papers~1contract.typ"),
            ("second.yaml.txt", b"code: second", "second.yaml.txt"),
        ],
    )
    async def test_typo_or_editor_mistake_is_reported_with_its_location(
        self, counter: IntakeClient, act: Path, file: str, content: bytes, pointer: str
    ) -> None:
        (act / file).parent.mkdir(exist_ok=True)
        (act / file).write_bytes(content)
        assert f"/file/{pointer}" in [
            error["pointer"] for error in (await upload_act(counter, zip_act(act))).json()["errors"]
        ]

    async def test_misplaced_file_is_refused_with_its_name(self, counter: IntakeClient, act: Path) -> None:
        (act / "contract.typ").write_text("= Шарт")
        [error] = (await upload_act(counter, zip_act(act))).json()["errors"]
        assert error["pointer"] == "/file/contract.typ"

    @pytest.mark.real_subprocess
    async def test_yaml_alias_bomb_is_stopped_by_the_time_limit(
        self, counter: IntakeClient, act: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(parsing, "ACT_PARSING_RESOURCE_LIMITS", ResourceLimits(1 << 30, 3))
        parts = "".join(f"    a{n}: &a{n} [*a{n - 1}, *a{n - 1}]\n" for n in range(1, 40))
        replace_in_file(act / "startups.yaml", "    properties:\n", f"    a0: &a0 [x, x]\n{parts}    properties:\n")
        assert (await upload_act(counter, zip_act(act))).json()["code"] == "act-takes-too-much"

    async def test_act_with_the_code_of_a_built_in_act_is_refused(self, counter: IntakeClient, act: Path) -> None:
        replace_in_file(act / "act.yaml", "code: tobyl-2021", "code: karaganda-2019")
        assert (await upload_act(counter, zip_act(act))).json()["code"] == "act-of-the-product"
