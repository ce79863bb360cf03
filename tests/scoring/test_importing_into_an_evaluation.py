"""Tests for importing a file of facts into an evaluation, over HTTP on a real event store."""

import asyncio
import hashlib
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest
import pytest_asyncio
from httpx import Response

from services.scoring.importing import upload
from services.scoring.importing.check import read_validated_rows, validate_import_file
from services.scoring.organisation.projections import ORGANISATIONS_PROJECTION
from services.scoring.reporting import handlers
from services.scoring.sheet.facts import OrganisationWithReportedData
from shared.identity.roles import Role
from shared.identity.tokens import verify_token
from shared.kernel.commands.unit_of_work import EventActor
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.tables.check import TableValidationResult
from shared.tables.check_process import AsyncProgressCallback
from shared.web.commands import ActorContext
from tests.scoring.builders import make_bins
from tests.scoring.harness import SIGNING_KEY, ScoringHarness, net_result_fact, start_scoring
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

HEADINGS = (
    "bin,name,kind,region,date,reporter,source,net-result,net-result-before,"
    "audits-areas,audits-cars,audits-telephones-furniture,objects-inventory,objects-passporting,objects-revaluation"
)
EXAMPLES = Path(__file__).parents[2] / "shared/regulations/evaluation-2022/examples"
CLEAN_AUDIT = "2022-10-03: 0"


def make_csv_row(bin: str, now: str = "100.00", areas: str = CLEAN_AUDIT, source: str = "register: 47") -> str:
    """Return a CSV row with all facts required of a state institution."""
    prefix = f"{bin},Organisation {bin},state institution,KZ-35,2023-02-01,accounting department,{source}"
    return f"{prefix},{now},50.00,{areas},{CLEAN_AUDIT},{CLEAN_AUDIT},0,0,0"


def make_csv(*rows: str) -> bytes:
    return "\n".join([HEADINGS, *rows]).encode()


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        yield harness


@pytest.fixture(autouse=True)
def validate_in_process(monkeypatch: pytest.MonkeyPatch) -> None:
    """Validate in this process, since a subprocess costs a second per table. test_validation_subprocess covers that."""

    async def validate_in_thread(
        validate: partial[TableValidationResult], _: AsyncProgressCallback
    ) -> TableValidationResult:
        return await asyncio.to_thread(validate)

    monkeypatch.setattr(upload, "validate_table_in_subprocess", validate_in_thread)


async def upload_file(scoring: ScoringHarness, content: bytes, token: str | None = None, **headers: Any) -> Response:
    file = {"file": ("facts.csv", content, "text/csv")}
    return await scoring.send(token or scoring.evaluator_token, scoring.path("imports"), files=file, **headers)


async def count_events(scoring: ScoringHarness) -> int:
    count: int = await scoring.node.store.pool.fetchval("select count(*) from events")
    return count


class TestValidFile:
    async def test_valid_file_is_imported_and_scored(self, scoring: ScoringHarness) -> None:
        first, second, third = make_bins(3)
        response = await upload_file(
            scoring,
            make_csv(
                make_csv_row(first), make_csv_row(second, now="-1.00"), make_csv_row(third, areas="2022-10-03: 2")
            ),
        )
        # each row: two net results, three audits, one count of objects
        status = {k: v for k, v in response.json().items() if k != "file"}
        assert status == {"rows": 3, "organisations": 3, "facts": 18, "new": 3, "again": False, "remarks": []}
        sheet = await scoring.get_sheet()
        # one loss and none the year before: 0; one violation: 0; the others kept at an audit: 2, 2; nothing to passport: 2
        assert {r["number"]: r["points"] for r in sheet["rows"]} == {"1": 0, "2.1": 0, "2.2": 2, "2.3": 2, "3": 2}
        assert (sheet["total"], sheet["organisations"]) == (6, 3)

    async def test_reimporting_a_file_changes_nothing_and_returns_the_first_result(
        self, scoring: ScoringHarness
    ) -> None:
        content = make_csv(*[make_csv_row(n) for n in make_bins(3)])
        first = await upload_file(scoring, content)
        before = await count_events(scoring)
        again = await upload_file(scoring, content)
        assert (again.json(), await count_events(scoring)) == ({**first.json(), "again": True}, before)

    async def test_reimporting_a_file_does_not_undo_a_correction_or_exclusion(self, scoring: ScoringHarness) -> None:
        corrected, excluded = make_bins(2)
        content = make_csv(make_csv_row(corrected), make_csv_row(excluded))
        await upload_file(scoring, content)
        await scoring.report(
            corrected, {**net_result_fact(2022, "-3.00"), "source": {"kind": "register", "reference": "47"}}
        )
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("organisations", excluded, "exclusion"), {"reason": "Another body's."}
        )
        before = await count_events(scoring)
        assert (await upload_file(scoring, content)).json()["again"]
        assert await count_events(scoring) == before

    async def test_same_file_from_the_other_side_is_a_new_import(self, scoring: ScoringHarness) -> None:
        [number] = make_bins(1)
        content = make_csv(make_csv_row(number))
        await upload_file(scoring, content, scoring.reporter_token(number))
        assert not (await upload_file(scoring, content)).json()["again"]

    async def test_imported_file_is_recognised_after_reporting_is_closed(self, scoring: ScoringHarness) -> None:
        content = make_csv(make_csv_row(make_bins(1)[0]))
        await upload_file(scoring, content)
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        assert (await upload_file(scoring, content)).json()["again"]

    async def test_organisation_split_across_batches_is_counted_once(self, scoring: ScoringHarness) -> None:
        many = make_bins(upload.ROWS_PER_BATCH)
        prefix = (
            f"{many[0]},Organisation {many[0]},state institution,KZ-35,2023-02-01,accounting department,register: 48"
        )
        response = await upload_file(
            scoring, make_csv(*[make_csv_row(n)[: -len(",0,0,0")] + ",,," for n in many], f"{prefix},,,,,,1,0,0")
        )
        assert [response.json()[k] for k in ("rows", "organisations", "new")] == [
            upload.ROWS_PER_BATCH + 1,
            *[upload.ROWS_PER_BATCH] * 2,
        ]

    async def test_corrected_file_updates_only_the_changed_organisations(self, scoring: ScoringHarness) -> None:
        first, second = make_bins(2)
        await upload_file(scoring, make_csv(make_csv_row(first), make_csv_row(second)))
        response = await upload_file(scoring, make_csv(make_csv_row(first), make_csv_row(second, now="-3.00")))
        assert response.json()["new"] == 1
        detail = await scoring.get(scoring.path("organisations", second))
        assert [f["amount"] for f in detail["facts"] if f.get("year") == 2022] == ["-3"]

    async def test_finished_import_is_listed_as_done(self, scoring: ScoringHarness) -> None:
        await upload_file(scoring, make_csv(*[make_csv_row(n) for n in make_bins(upload.ROWS_PER_BATCH + 1)]))
        [status] = await scoring.get(scoring.path("imports"))
        assert (status["stage"], status["done"], status["rows"]) == (
            "done",
            upload.ROWS_PER_BATCH + 1,
            upload.ROWS_PER_BATCH + 1,
        )

    async def test_reporter_may_import_only_their_own_organisations(self, scoring: ScoringHarness) -> None:
        first, second = make_bins(2)
        assert (await upload_file(scoring, make_csv(make_csv_row(first)), scoring.reporter_token(first))).is_success
        response = await upload_file(
            scoring, make_csv(make_csv_row(first), make_csv_row(second)), scoring.reporter_token(first)
        )
        assert [(e["pointer"], e["code"]) for e in response.json()["errors"]] == [("/file/A3", "not-your-organisation")]

    async def test_uploader_is_recorded_as_the_reporter_whatever_the_file_says(self, scoring: ScoringHarness) -> None:
        [first] = make_bins(1)
        await upload_file(scoring, make_csv(make_csv_row(first)), scoring.reporter_token(first))
        detail = await scoring.get(scoring.path("organisations", first))
        assert {UUID(f["reporter"]) for f in detail["facts"]} == {scoring.accounts[Role.REPORTER]}

    async def test_error_in_the_second_batch_prevents_the_whole_import(self, scoring: ScoringHarness) -> None:
        *good, bad = make_bins(upload.ROWS_PER_BATCH + 1)
        other = make_csv_row(bad).replace("state institution", "state enterprise")
        before = await count_events(scoring)
        response = await upload_file(scoring, make_csv(*[make_csv_row(n) for n in good], other))
        [error] = response.json()["errors"]
        # One full batch of valid rows follows the heading row.
        assert (error["pointer"], error["code"]) == (
            f"/file/C{upload.ROWS_PER_BATCH + 2}",
            "other-kind-of-organisation",
        )
        assert await count_events(scoring) == before
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))

    @pytest.mark.parametrize("role", [Role.EVALUATOR, Role.AUDITOR])
    async def test_import_template_can_be_downloaded(self, scoring: ScoringHarness, role: Role) -> None:
        response = await scoring.send(
            scoring.token(role), scoring.path("imports/template.xlsx"), method="GET", params={"lang": "kk"}
        )
        assert response.content.startswith(b"PK")


class TestImportListAccess:
    async def test_reporter_sees_own_imports_and_auditor_sees_all(self, scoring: ScoringHarness) -> None:
        first, second = make_bins(2)
        await upload_file(scoring, make_csv(make_csv_row(first)))
        own = await upload_file(scoring, make_csv(make_csv_row(second)), scoring.reporter_token(second))
        [seen] = await scoring.get(scoring.path("imports"), scoring.reporter_token(second))
        assert seen["file"] == own.json()["file"]
        assert len(await scoring.get(scoring.path("imports"), scoring.token(Role.AUDITOR))) == 2


class TestImportIdempotency:
    async def test_import_repeated_with_the_same_key_returns_the_first_response(self, scoring: ScoringHarness) -> None:
        content, headers = make_csv(make_csv_row(make_bins(1)[0])), {"Idempotency-Key": "one"}
        first = await upload_file(scoring, content, headers=headers)
        assert (await upload_file(scoring, content, headers=headers)).json() == first.json()

    async def test_another_file_with_the_same_idempotency_key_is_refused(self, scoring: ScoringHarness) -> None:
        first, second = make_bins(2)
        headers = {"Idempotency-Key": "one"}
        await upload_file(scoring, make_csv(make_csv_row(first)), headers=headers)
        response = await upload_file(scoring, make_csv(make_csv_row(second)), headers=headers)
        assert response.json()["code"] == "key-reused"

    async def test_import_with_a_stale_if_match_is_refused(self, scoring: ScoringHarness) -> None:
        [number] = make_bins(1)
        version = (await scoring.get_evaluation())["version"]
        response = await upload_file(scoring, make_csv(make_csv_row(number)), headers={"If-Match": f'"{version + 1}"'})
        assert response.json()["code"] == "stale"
        headers = {"If-Match": f'"{version}"', "Idempotency-Key": "one"}
        assert (await upload_file(scoring, make_csv(make_csv_row(number)), headers=headers)).is_success
        assert (await upload_file(scoring, make_csv(make_csv_row(number)), headers=headers)).is_success


class PausedValidation:
    """Replacement for table validation that reports progress, then waits until the test lets it continue."""

    def __init__(self) -> None:
        self.started, self.resume = asyncio.Event(), asyncio.Event()

    async def __call__(
        self, validate: partial[TableValidationResult], on_progress: AsyncProgressCallback
    ) -> TableValidationResult:
        await on_progress(500, 1000)
        self.started.set()
        await self.resume.wait()
        return validate()


class TestImportInProgress:
    @pytest.fixture
    def paused(self, monkeypatch: pytest.MonkeyPatch) -> PausedValidation:
        validation = PausedValidation()
        monkeypatch.setattr(upload, "validate_table_in_subprocess", validation)
        return validation

    async def test_running_import_shows_its_progress(self, scoring: ScoringHarness, paused: PausedValidation) -> None:
        sending = asyncio.create_task(upload_file(scoring, make_csv(make_csv_row(make_bins(1)[0]))))
        await paused.started.wait()
        [status] = await scoring.get(scoring.path("imports"))
        assert (status["stage"], status["done"], status["rows"]) == ("checking", 500, 1000)
        paused.resume.set()
        assert (await sending).is_success

    async def test_same_file_cannot_be_imported_twice_concurrently(
        self, scoring: ScoringHarness, paused: PausedValidation
    ) -> None:
        content = make_csv(make_csv_row(make_bins(1)[0]))
        sending = asyncio.create_task(upload_file(scoring, content))
        await paused.started.wait()
        second = await upload_file(scoring, content)
        assert (second.json()["code"], second.headers["Retry-After"]) == ("import-under-way", "10")
        paused.resume.set()
        assert (await sending).is_success

    async def test_third_concurrent_import_is_refused_with_retry_after(
        self, scoring: ScoringHarness, paused: PausedValidation
    ) -> None:
        sending = [asyncio.create_task(upload_file(scoring, make_csv(make_csv_row(n)))) for n in make_bins(2)]
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(await scoring.get(scoring.path("imports"))) < 2:
                await asyncio.sleep(0.01)
        third = await upload_file(scoring, make_csv(make_csv_row(make_bins(3)[2])))
        assert (third.json()["code"], third.headers["Retry-After"]) == ("overloaded", "10")
        paused.resume.set()
        # With two concurrent files for one evaluation, the second may be refused until the first is complete.
        assert {(await task).status_code for task in sending} <= {200, 409}

    async def test_cancelled_import_is_marked_broken_off(
        self, scoring: ScoringHarness, paused: PausedValidation
    ) -> None:
        sending = asyncio.create_task(upload_file(scoring, make_csv(make_csv_row(make_bins(1)[0]))))
        await paused.started.wait()
        sending.cancel()
        with pytest.raises(asyncio.CancelledError):
            await sending
        [status] = await scoring.get(scoring.path("imports"))
        assert status["stage"] == "broken-off"

    async def test_import_without_a_heartbeat_is_listed_as_broken_off(
        self, scoring: ScoringHarness, paused: PausedValidation
    ) -> None:
        sending = asyncio.create_task(upload_file(scoring, make_csv(make_csv_row(make_bins(1)[0]))))
        await paused.started.wait()
        await scoring.node.store.pool.execute("update imports set at = now() - interval '1 minute'")
        [status] = await scoring.get(scoring.path("imports"))
        assert status["stage"] == "broken-off"
        paused.resume.set()
        assert (await sending).is_success


class TestSampleWorkbook:
    async def test_sample_workbook_is_imported_unchanged(self, scoring: ScoringHarness) -> None:
        await scoring.open_evaluation("state-enterprises")
        response = await upload_file(scoring, (EXAMPLES / "state-enterprises.xlsx").read_bytes())
        assert (response.json()["rows"], response.json()["facts"]) == (4, 48)


class TestInvalidFile:
    async def test_invalid_file_lists_each_bad_cell_and_imports_nothing(self, scoring: ScoringHarness) -> None:
        first, second, third = make_bins(3)
        before = await count_events(scoring)
        response = await upload_file(
            scoring, make_csv(make_csv_row(first), make_csv_row(second, now="much"), make_csv_row(third[:-1] + "x"))
        )
        problem = response.json()
        assert (response.status_code, problem["code"]) == (422, "wrong-file")
        # the headings are in row 1; the net result stands in column H, the BIN in A
        assert [e["pointer"] for e in problem["errors"]] == ["/file/H3", "/file/A4"]
        assert await count_events(scoring) == before
        [status] = await scoring.get(scoring.path("imports"))
        assert status["stage"] == "refused"

    async def test_import_errors_are_in_the_callers_language(self, scoring: ScoringHarness) -> None:
        kazakh = {"Accept-Language": "kk"}
        response = await upload_file(scoring, make_csv(make_csv_row(make_bins(1)[0], now="much")), headers=kazakh)
        assert response.json()["title"].startswith("Файлда қате жолдар бар")


class TestInterruptedImport:
    async def simulate_interrupted_import(self, scoring: ScoringHarness, content: bytes, folder: Path) -> None:
        """Import only the first batch of a file, as if the process had then crashed."""
        first = make_bins(1)
        caller = verify_token(SIGNING_KEY.public_key(), scoring.evaluator_token)
        all_rows = _parse_organisations(content, folder)
        acting, name = ActorContext(caller), hashlib.sha256(content).hexdigest()
        part = [o for o in all_rows if o.bin in first]
        evaluation = UUID(scoring.evaluation)
        who = EventActor(caller.account, Role.EVALUATOR)
        await scoring.node.execute_command(
            lambda w: handlers.import_batch(w, acting, evaluation, name, len(all_rows), part), who
        )

    async def test_interrupted_import_blocks_closing_and_other_files(
        self, scoring: ScoringHarness, tmp_path: Path
    ) -> None:
        await self.simulate_interrupted_import(scoring, make_csv(*[make_csv_row(n) for n in make_bins(3)]), tmp_path)
        await scoring.expect_refusal(scoring.evaluator_token, scoring.path("closing"), code="other-import-under-way")
        other = await upload_file(scoring, make_csv(make_csv_row(make_bins(3)[2], now="7.00")))
        assert other.json()["code"] == "other-import-under-way"

    async def test_interrupted_import_is_resumed_with_the_same_file(
        self, scoring: ScoringHarness, tmp_path: Path
    ) -> None:
        content = make_csv(*[make_csv_row(n) for n in make_bins(3)])
        await self.simulate_interrupted_import(scoring, content, tmp_path)
        assert (await upload_file(scoring, content)).json()["new"] == 2
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))

    async def test_interrupted_import_can_be_abandoned_with_a_reason(
        self, scoring: ScoringHarness, tmp_path: Path
    ) -> None:
        await self.simulate_interrupted_import(scoring, make_csv(*[make_csv_row(n) for n in make_bins(3)]), tmp_path)
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("import/abandonment"), {"reason": "The file was lost."}
        )
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))


class TestOrganisationsReadModel:
    async def test_sheet_is_unchanged_after_rebuilding_the_read_model(self, scoring: ScoringHarness) -> None:
        content = make_csv(*[make_csv_row(n, now="-1.00" if i % 2 else "1.00") for i, n in enumerate(make_bins(60))])
        await upload_file(scoring, content)
        before = await scoring.get_sheet()
        projector = Projector(ORGANISATIONS_PROJECTION, scoring.node.store, scoring.node.vault)
        assert await rebuild_read_model(projector) == 60
        assert await scoring.get_sheet() == before

    async def test_concurrent_imports_of_one_organisation_count_it_once(self, scoring: ScoringHarness) -> None:
        [first] = make_bins(1)
        await upload_file(scoring, make_csv(make_csv_row(first)))
        again = [upload_file(scoring, make_csv(make_csv_row(first, now=f"{n}.00"))) for n in range(2)]
        answers = await asyncio.gather(*again)
        assert {response.status_code for response in answers} <= {200, 409}
        sheet = await scoring.get_sheet()
        assert sheet["organisations"] == 1


def _parse_organisations(content: bytes, folder: Path) -> list[OrganisationWithReportedData]:
    file, rows_file = folder / "file", folder / "kept"
    file.write_bytes(content)
    assert validate_import_file(file, 2022, rows_file).problems == ()
    return list(read_validated_rows(rows_file))
