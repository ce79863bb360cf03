"""Tests for an evaluation's lifecycle from opening to approval, over HTTP on a real event store."""

import asyncio
import json
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from html import unescape
from io import BytesIO
from typing import Any
from uuid import UUID, uuid4

import pytest
import pytest_asyncio
from openpyxl import load_workbook

from services.scoring.evaluation import handlers
from services.scoring.organisation import projections
from shared.identity.roles import Role
from tests.scoring.builders import make_bins
from tests.scoring.harness import (
    APRIL_2023,
    EDUCATION_DEPARTMENT,
    HEALTH_DEPARTMENT,
    Json,
    ScoringHarness,
    audits_fact,
    complete_facts,
    make_fact,
    net_result_fact,
    objects_fact,
    start_scoring,
)
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
SCHOOL = "050240000025"
ARCHIVE = "050340000039"


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    """Start the service with one open evaluation: state institutions, 2022."""
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        yield harness


def get_points_by_row(sheet: Json) -> dict[str, int | None]:
    return {row["number"]: row["points"] for row in sheet["rows"]}


class TestOpenEvaluation:
    async def test_opening_the_same_body_period_and_part_returns_the_same_evaluation(
        self, scoring: ScoringHarness
    ) -> None:
        first = scoring.evaluation
        await scoring.open_evaluation()
        assert scoring.evaluation == first

    async def test_cannot_open_an_evaluation_before_the_year_ends(self, scoring: ScoringHarness) -> None:
        # in Almaty, six hours ahead, 2023 ends at 18:00 UTC on 31 December
        scoring.clock.at = datetime(2023, 12, 31, 17, 59, tzinfo=UTC)
        request = {"body": scoring.body, "period": 2023, "part": "state-institutions"}
        refusal = await scoring.expect_refusal(scoring.evaluator_token, "/evaluations", request, code="period-not-over")
        assert refusal["detail"] == "Period: 2023."
        scoring.clock.at += timedelta(minutes=1)
        await scoring.send_ok(scoring.evaluator_token, "/evaluations", request)

    async def test_reported_facts_are_scored(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        # one institution, nothing negative, every norm kept at an audit, nothing to passport: all five rows at 2
        assert get_points_by_row(await scoring.get_sheet()) == {"1": 2, "2.1": 2, "2.2": 2, "2.3": 2, "3": 2}

    async def test_sheet_lists_a_missing_fact_with_its_supplier(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts()[:-1])
        sheet = await scoring.get_sheet()
        assert (get_points_by_row(sheet)["3"], sheet["total"]) == (None, None)
        [gap] = sheet["missing"]
        assert (gap["row"], gap["organisation"], gap["fact"], gap["why"]) == (
            "3",
            CLINIC,
            "objects",
            "not-reported",
        )
        assert gap["from"]

    async def test_repeating_a_report_changes_nothing(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        response = await scoring.send(scoring.evaluator_token, scoring.path("organisations", CLINIC), {
            "name": f"Organisation {CLINIC}", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts(),
        })  # fmt: skip
        assert response.is_success
        assert (await scoring.get(scoring.path("organisations", CLINIC)))["version"] == 2  # enrolled, then reported

    async def test_correction_from_the_same_source_replaces_the_fact_and_keeps_its_history(
        self, scoring: ScoringHarness
    ) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.report(CLINIC, net_result_fact(2022, "-5.00"))
        detail = await scoring.get(scoring.path("organisations", CLINIC))
        assert [f["amount"] for f in detail["facts"] if f["fact"] == "net-result" and f["year"] == 2022] == ["-5"]
        payload = [h["said"]["facts"] for h in detail["history"] if h["what"] == "organisation.facts-reported"]
        assert [f["amount"] for facts in payload for f in facts if f.get("year") == 2022] == ["100", "-5"]

    async def test_conflicting_source_blocks_the_row_until_settled(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts(), audits_fact("cars", 1, source="No. 2"))
        [gap] = (await scoring.get_sheet())["missing"]
        assert (gap["fact"], gap["why"]) == ("audits:cars", "contradictory")
        settled = {"fact": audits_fact("cars", 1, source="No. 2"), "reason": "No. 1 was the audit of another year."}
        await scoring.send_ok(scoring.evaluator_token, scoring.path("organisations", CLINIC, "settlements"), settled)
        assert get_points_by_row(await scoring.get_sheet())["2.2"] == 0

    async def test_fact_of_another_period_is_refused(self, scoring: ScoringHarness) -> None:
        for misplaced in (net_result_fact(2019, "1.00"), net_result_fact(2022, None)):
            payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": [misplaced]}
            await scoring.expect_refusal(
                scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="misplaced-fact"
            )

    async def test_organisation_of_another_kind_is_refused(self, scoring: ScoringHarness) -> None:
        payload = {"name": "Plant", "kind": "llp", "region": "KZ-35", "facts": []}
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="other-kind-of-organisation"
        )

    async def test_conflicting_facts_from_one_source_in_one_report_are_refused(self, scoring: ScoringHarness) -> None:
        facts = [net_result_fact(2022, "1.00"), net_result_fact(2022, "2.00")]
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": facts}
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="said-twice"
        )

    async def test_invalid_fact_field_is_reported_with_its_pointer(self, scoring: ScoringHarness) -> None:
        payload = {
            "name": "Clinic",
            "kind": "state-institution",
            "region": "KZ-35",
            "facts": [net_result_fact(2022, "1,00")],
        }
        problem = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="invalid-input"
        )
        assert [e["pointer"] for e in problem["errors"]] == ["/facts/0/amount"]
        assert '"-1250000.50"' in problem["errors"][0]["how"]
        unpaid = make_fact("transfer", due="5.00", due_by=None, payments=[])
        payload["facts"] = [
            net_result_fact(2022, "1.00", source=None),
            unpaid,
            make_fact("objects", inventory=0, passporting=0),
        ]
        problem = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="invalid-input"
        )
        pointers = ["/facts/0", "/facts/1", "/facts/2/revaluation"]
        assert [e["pointer"] for e in problem["errors"]] == pointers
        assert ["Name the source" in e["how"] or "the last day" in e["how"] for e in problem["errors"]] == [
            True,
            True,
            False,
        ]

    async def test_excluded_organisation_no_longer_counts(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.report(SCHOOL, *complete_facts("-1.00"))
        assert get_points_by_row(await scoring.get_sheet())["1"] == 0
        left = {"reason": "Handed over to the ministry in 2021."}
        await scoring.send_ok(scoring.evaluator_token, scoring.path("organisations", SCHOOL, "exclusion"), left)
        assert get_points_by_row(await scoring.get_sheet())["1"] == 2

    async def test_cannot_compute_figures_while_reporting_is_open(self, scoring: ScoringHarness) -> None:
        await scoring.expect_refusal(scoring.evaluator_token, scoring.path("computation"), code="still-open")

    async def test_what_if_shows_the_changed_rows_without_saving(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.get_sheet()
        supposed = {"fact": audits_fact("areas", 3)}
        [change] = (
            await scoring.send(scoring.evaluator_token, scoring.path("organisations", CLINIC, "effects"), supposed)
        ).json()
        # a violation found: row 2.1 falls from none (2) to violated (0); nothing else changes
        assert (change["row"], change["before"]["points"], change["after"]["points"]) == ("2.1", 2, 0)
        assert get_points_by_row(await scoring.get_sheet())["2.1"] == 2
        # A fact that could not be reported cannot be simulated either.
        other = {"fact": make_fact("audits", norm="areas", audits=[{"on": "2021-03-03", "violations": 1}])}
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC, "effects"), other, code="misplaced-fact"
        )

    async def test_organisations_that_cost_points_are_listed(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.report(SCHOOL, *complete_facts())
        await scoring.report(SCHOOL, audits_fact("areas", 2))
        await scoring.report(ARCHIVE, *complete_facts()[:-1])
        await scoring.get_sheet()
        costing = await scoring.get(scoring.path("organisations"), standing="against", row="2.1")
        assert [(o["bin"], o["against"]) for o in costing["items"]] == [(SCHOOL, ["2.1"])]
        waiting = await scoring.get(scoring.path("organisations"), standing="missing")
        assert [(o["bin"], o["missing"]) for o in waiting["items"]] == [(ARCHIVE, ["3"])]
        for number, concerned in (("2.1", SCHOOL), ("3", ARCHIVE)):
            either = await scoring.get(scoring.path("organisations"), row=number)
            assert [o["bin"] for o in either["items"]] == [concerned]
        refusal = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations?row=99"), code="unknown-row", method="GET"
        )
        assert refusal["detail"] == "Rows: 1, 2.1, 2.2, 2.3, 3."
        for path in ("/ranking?period=2022&part=nosuch", f"/comparison?body={scoring.body}&part=nosuch"):
            await scoring.expect_refusal(scoring.evaluator_token, path, code="unknown-part", method="GET")

    async def test_missing_last_year_result_is_listed_only_when_it_is_needed(self, scoring: ScoringHarness) -> None:
        now, _, *others = complete_facts()
        await scoring.report(CLINIC, now, *others)
        # nobody has a negative result: the year before isn't asked for
        assert (await scoring.get_sheet())["total"] == 10
        assert (await scoring.get(scoring.path("organisations"), standing="missing"))["items"] == []
        await scoring.report(SCHOOL, *complete_facts("-1.00"))
        [gap] = (await scoring.get_sheet())["missing"]
        assert (gap["row"], gap["organisation"]) == ("1", CLINIC)
        for row in ({"row": "1"}, {}):
            waiting = await scoring.get(scoring.path("organisations"), standing="missing", **row)
            assert [(o["bin"], o["missing"]) for o in waiting["items"]] == [(CLINIC, ["1"])]

    async def test_draft_sheet_page_is_available_and_notes_uncounted_organisations(
        self, scoring: ScoringHarness
    ) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.get_sheet()
        page = await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET")
        assert (page.status_code, page.headers["content-type"]) == (200, "text/html; charset=utf-8")
        behind = "<dt>Organisations whose newest facts aren't counted yet</dt><dd>1</dd>"
        assert behind not in unescape(page.text)
        # Simulate a read model that does not have the school's facts yet.
        await scoring.report(SCHOOL, *complete_facts())
        await scoring.get_sheet()
        await scoring.node.store.pool.execute("delete from views.organisations where bin = $1", SCHOOL)
        assert behind in unescape(
            (await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET")).text
        )
        of_periods = {"body": scoring.body, "part": "state-institutions"}
        chart = await scoring.send(scoring.body_token, "/comparison.svg", method="GET", params=of_periods)
        assert chart.status_code == 404

    async def test_whole_sheet_marks_parts_that_were_not_opened(self, scoring: ScoringHarness) -> None:
        await scoring.open_evaluation("joint-stock-companies")
        document = await scoring.send(scoring.body_token, scoring.path("whole-sheet.pdf"), method="GET")
        assert document.headers["content-type"] == "application/pdf"
        book = await scoring.send(scoring.body_token, scoring.path("whole-sheet.xlsx"), method="GET")
        payload = [cell for row in load_workbook(BytesIO(book.content)).worksheets[0].values for cell in row]
        # enterprises and LLPs weren't opened; of the others, with 5 and 9 rows and a total each, there is no organisation
        assert payload.count("this part isn't evaluated") == 2
        assert payload.count("no such organisation") == 5 + 1 + 9 + 1
        assert "not enough data" not in payload

    @pytest.mark.parametrize(
        ("number", "name"),
        [("990140000385", "Clinic"), (CLINIC, "Cli\0nic")],
        ids=["a number with a wrong check digit", "a name that can't be kept"],
    )
    async def test_invalid_bin_or_name_is_refused_with_422(
        self, scoring: ScoringHarness, number: str, name: str
    ) -> None:
        payload = {"name": name, "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        refusal = await scoring.send(scoring.evaluator_token, scoring.path(f"organisations/{number}"), payload)
        assert (refusal.status_code, refusal.headers["content-type"]) == (422, "application/problem+json")

    async def test_body_name_must_be_printable_in_documents(self, scoring: ScoringHarness) -> None:
        for name in ("A\0B", "A\x01B", "A\nB", "A\N{WAVING HAND SIGN}B", " ", "x" * 501):
            submitted = {
                "bin": "990140000384",
                "name": {**HEALTH_DEPARTMENT, "kk": name},
                "kind": "local-executive-body",
            }
            refusal = await scoring.expect_refusal(scoring.evaluator_token, "/bodies", submitted, code="invalid-input")
            assert [e["pointer"] for e in refusal["errors"]] == ["/name/kk"]
        letters = "«Әә Ғғ Ққ Ңң Өө Ұұ Үү Һһ Іі» – № 1, ŞşŪūŊŋ"
        submitted = {
            "bin": "990140000384",
            "name": {**HEALTH_DEPARTMENT, "kk": letters},
            "kind": "local-executive-body",
            "must_be_new": False,
        }
        await scoring.send_ok(scoring.evaluator_token, "/bodies", submitted)
        for document in ("sheet.pdf", "sheet.xlsx"):
            data = await scoring.send(scoring.body_token, scoring.path(document), method="GET", params={"lang": "kk"})
            assert data.is_success


class TestClosedEvaluation:
    async def test_cannot_report_facts_after_closing(self, scoring: ScoringHarness) -> None:
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations", CLINIC), payload, code="reporting-closed"
        )

    async def test_reports_racing_with_closing_are_either_counted_or_refused(self, scoring: ScoringHarness) -> None:
        """Send twenty reports and the closing concurrently. Accepted reports are counted; later ones are refused."""
        bins = make_bins(20)
        payload = {"kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        reports = [
            scoring.send(scoring.evaluator_token, scoring.path("organisations", n), {"name": n, **payload})
            for n in bins
        ]
        closing = scoring.send(scoring.evaluator_token, scoring.path("closing"))
        *answers, closed = await asyncio.gather(*reports[:10], *reports[10:], closing)
        assert closed.is_success
        taken = [n for n, response in zip(bins, answers, strict=True) if response.is_success]
        refusal = {response.json()["code"] for response in answers if not response.is_success}
        assert refusal <= {"reporting-closed"}
        log = await scoring.node.store.pool.fetch(
            "select stream, tx::text::bigint as tx from events order by tx, position"
        )
        assert len([r for r in log if r["stream"].startswith("organisation:")]) == 2 * len(taken)
        assert (await scoring.get_sheet())["organisations"] == len(taken)

    async def test_cannot_compute_figures_with_a_missing_fact(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts()[:-1])
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        problem = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("computation"), code="facts-missing"
        )
        assert problem["detail"].startswith("Rows: 3;")

    async def test_computation_error_names_a_dead_lettered_organisation(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        await scoring.get_sheet()  # Wait until the projection has processed the organisation.
        stream = f"organisation:{scoring.evaluation}:{CLINIC}"
        await scoring.node.store.pool.execute(
            "insert into held(reader, subject, tx, position, fact, error) values('organisations', $1, '1', 1, $2, 'ValueError')",
            stream,
            uuid4(),
        )
        problem = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("computation"), code="cant-be-counted"
        )
        assert problem["detail"] == f"BIN: {CLINIC}."

    async def test_missing_fact_can_be_assumed_with_a_reason(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts()[:-1])
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("reopening"), {"reason": "The objects of the clinic are missing."}
        )
        assumed = {**objects_fact(), "assumed": "Its books were lost in a fire."}
        del assumed["source"]
        await scoring.report(CLINIC, assumed)
        await scoring.close_and_compute()
        sheet = await scoring.get_sheet()
        [row] = [row for row in sheet["rows"] if row["number"] == "3"]
        assert (row["points"], row["assumed"], sheet["total"]) == (2, 1, 10)

    async def test_figures_are_computed_from_one_snapshot_of_the_read_model(
        self, scoring: ScoringHarness, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Change the read model between two queries of the computation, as a rebuild could."""
        await scoring.report(CLINIC, *complete_facts())

        async def check_then_change_read_model(connection: Any, evaluation: UUID) -> None:
            await projections.require_read_model_up_to_date(connection, evaluation)
            await scoring.node.store.pool.execute(
                "update views.organisations set standings = replace(standings, '+..', '-..')"
            )

        monkeypatch.setattr(handlers, "require_read_model_up_to_date", check_then_change_read_model)
        await scoring.close_and_compute()
        assert (await scoring.get_sheet())["total"] == 10

    async def test_recomputing_the_same_facts_gives_the_same_digest(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.close_and_compute()
        first = (await scoring.get_evaluation())["to_sign"]["digest"]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("computation"))
        assert (await scoring.get_evaluation())["to_sign"]["digest"] == first


class TestSentEvaluation:
    async def test_body_may_object_for_ten_working_days(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        # sent on Monday 3 April 2023: 4, 5, 6, 7, 10, 11, 12, 13, 14 April are nine working days, Monday the 17th the tenth
        assert (await scoring.get_evaluation())["due"][:10] == "2023-04-17"

    async def test_cannot_approve_during_the_objection_period(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
        digest = (await scoring.get_evaluation())["to_sign"]["digest"]
        refusal = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("approval"), {"digest": digest}, code="objections-may-come"
        )
        # the end of the working day in Almaty, six hours ahead
        assert "17 April 2023, 18:30" in refusal["detail"]

    async def test_can_approve_after_the_objection_deadline(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
        scoring.clock.at = APRIL_2023 + timedelta(days=15)
        await scoring.approve()
        assert (await scoring.get_evaluation())["stage"] == "approved"

    async def test_sheet_sent_event_has_the_deadline_and_grounds_but_no_figures(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        [data] = await scoring.list_published_events("SheetSent")
        assert (data["body"], data["number"], data["due"][:10]) == (scoring.body, 1, "2023-04-17")
        assert data["digest"] == (await scoring.get_evaluation())["to_sign"]["digest"]
        assert "fact-wrong" in [ground["code"] for ground in data["grounds"]]
        assert not {"rows", "total"} & set(data)

    async def test_sheet_page_shows_the_objection_deadline(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        page = await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET", params={"lang": "en"})
        assert "from the day of delivery" in page.text
        await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
        page = await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET", params={"lang": "en"})
        assert "<dd>17 April 2023</dd>" in page.text

    async def test_objection_must_be_answered_before_approval(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        submitted = {"ground": "fact-wrong", "words": "The audit was withdrawn.", "row": "2.1", "organisation": CLINIC}
        await scoring.send_ok(scoring.body_token, scoring.path("objections"), submitted)
        await scoring.send_ok(scoring.body_token, scoring.path("objections"), submitted)
        for row in ("99", "\0"):
            await scoring.expect_refusal(
                scoring.body_token, scoring.path("objections"), submitted | {"row": row}, code="unknown-row"
            )
        nobody = submitted | {"organisation": SCHOOL}
        await scoring.expect_refusal(
            scoring.body_token, scoring.path("objections"), nobody, code="unknown-organisation"
        )
        [objection] = (await scoring.get_evaluation())["objections"]
        assert objection["title"] == "A fact is wrong"
        scoring.clock.at = APRIL_2023 + timedelta(days=15)
        digest = (await scoring.get_evaluation())["to_sign"]["digest"]
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("approval"), {"digest": digest}, code="objections-unanswered"
        )
        reply = {"upheld": False, "words": "The act of the audit stands."}
        await scoring.send_ok(scoring.evaluator_token, scoring.path("objections", "1", "answer"), reply)
        await scoring.approve()

    async def test_upheld_objection_must_be_corrected_before_approval(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts("-7.00"))
        await scoring.advance_to_sent()
        submitted = {"ground": "fact-wrong", "words": "The result was positive."}
        await scoring.send_ok(scoring.body_token, scoring.path("objections"), submitted)
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("objections", "1", "answer"), {"upheld": True, "words": "So it was."}
        )
        await scoring.send_ok(scoring.body_token, scoring.path("agreement"))
        digest = (await scoring.get_evaluation())["to_sign"]["digest"]
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("approval"), {"digest": digest}, code="objection-upheld"
        )
        await scoring.send_ok(scoring.evaluator_token, scoring.path("reopening"), {"reason": "Objection 1 was upheld."})
        await scoring.report(CLINIC, net_result_fact(2022, "7.00"))
        await scoring.advance_to_approved()
        assert (await scoring.get_sheet())["total"] == 10

    async def test_reopening_does_not_remove_an_objection(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        submitted = {"ground": "fact-wrong", "words": "The result is another."}
        await scoring.send_ok(scoring.body_token, scoring.path("objections"), submitted)
        against = (await scoring.get_evaluation())["to_sign"]["digest"]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("reopening"), {"reason": "To look again."})
        await scoring.report(CLINIC, net_result_fact(2022, "7.00"))
        await scoring.advance_to_sent()
        await scoring.send_ok(scoring.body_token, scoring.path("agreement"))
        detail = await scoring.get_evaluation()
        assert [(o["number"], o["against"], o["answer"]) for o in detail["objections"]] == [(1, against, None)]
        signed = {"digest": detail["to_sign"]["digest"]}
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("approval"), signed, code="objections-unanswered"
        )
        await scoring.send_ok(
            scoring.evaluator_token,
            scoring.path("objections", "1", "answer"),
            {"upheld": True, "words": "So it is; corrected."},
        )
        await scoring.approve()

    async def test_cannot_resend_figures_after_an_objection_to_them_was_upheld(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts("-7.00"))
        await scoring.advance_to_sent()
        await scoring.send_ok(
            scoring.body_token,
            scoring.path("objections"),
            {"ground": "fact-wrong", "words": "The result was positive."},
        )
        await scoring.send_ok(scoring.evaluator_token, scoring.path("reopening"), {"reason": "To look again."})
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("objections", "1", "answer"), {"upheld": True, "words": "So it was."}
        )
        await scoring.close_and_compute()
        refusal = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("sending"), code="objection-upheld"
        )
        assert refusal["detail"] == "Numbers: 1."

    async def test_approval_with_the_wrong_digest_is_refused(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        await scoring.send_ok(scoring.body_token, scoring.path("agreement"))
        await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("approval"), {"digest": "0" * 64}, code="figures-changed"
        )

    async def test_cannot_object_after_the_deadline(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
        scoring.clock.at = APRIL_2023 + timedelta(days=15)
        submitted = {"ground": "fact-wrong", "words": "Too late."}
        await scoring.expect_refusal(scoring.body_token, scoring.path("objections"), submitted, code="objections-over")


class TestApprovedEvaluation:
    async def test_approval_event_carries_the_signed_digest(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        result = await scoring.advance_to_approved()
        assert result["after"] == f"scoring:{scoring.evaluation}@2"  # after SheetSent
        [payload] = await scoring.list_published_events("EvaluationApproved")
        assert (payload["number"], payload["total"], payload["max"]) == (1, 10, 10)
        assert payload["digest"] == (await scoring.get_evaluation())["approvals"][0]["digest"]
        assert payload["body_name"]["ru"] == "Управление здравоохранения"

    async def test_correcting_an_approved_evaluation_creates_a_new_version(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_approved()
        await scoring.expect_refusal(scoring.body_token, scoring.path("agreement"), code="evaluation-is-approved")
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("reopening"), {"reason": "The audit report was corrected."}
        )
        await scoring.report(CLINIC, audits_fact("areas", 1))
        await scoring.advance_to_approved()
        first, second = await scoring.list_published_events("EvaluationApproved")
        assert (first["total"], second["total"], second["number"]) == (10, 8, 2)
        assert (second["corrects"], second["reason"]) == (first["digest"], "The audit report was corrected.")
        first_version = await scoring.get_sheet(number=1)
        assert (first_version["total"], first_version["digest"]) == (10, first["digest"])

    async def test_approved_sheet_keeps_the_bodys_name_after_a_rename(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_approved()
        renamed = {"bin": "990140000384", "name": EDUCATION_DEPARTMENT, "kind": "local-executive-body"}
        await scoring.send_ok(scoring.evaluator_token, "/bodies", renamed | {"must_be_new": False})
        [data] = await scoring.list_published_events("EvaluationApproved")
        [approval] = (await scoring.get_evaluation())["approvals"]
        assert json.loads(approval["text"])["name"] == data["body_name"] == HEALTH_DEPARTMENT
        page = await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET", params={"lang": "ru"})
        assert HEALTH_DEPARTMENT["ru"] in page.text

    async def test_earlier_version_still_lists_its_deciding_organisations(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.report(SCHOOL, *complete_facts("-1.00"))
        await scoring.advance_to_approved()
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("reopening"), {"reason": "The school's loss was a gain."}
        )
        await scoring.report(SCHOOL, net_result_fact(2022, "1.00"))
        await scoring.advance_to_approved()
        [first, *_] = (await scoring.get_sheet(number=1))["rows"]
        [now, *_] = (await scoring.get_sheet())["rows"]
        assert (first["points"], first["organisations"], first["decided"]) == (0, [SCHOOL], 1)
        assert (now["points"], now["organisations"], now["decided"]) == (2, [CLINIC, SCHOOL], 2)
        page = await scoring.send(scoring.body_token, scoring.path("sheet.html"), method="GET", params={"number": 1})
        assert f"<td>{SCHOOL}</td>" in page.text

    async def test_reopening_reason_is_limited_to_1000_characters(self, scoring: ScoringHarness) -> None:
        long = {"reason": "x" * 1001}
        refusal = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("reopening"), long, code="invalid-input"
        )
        assert [e["pointer"] for e in refusal["errors"]] == ["/reason"]

    async def test_bodies_are_ranked_and_periods_compared(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_approved()
        first = scoring.body
        await scoring.open_evaluation(bin="990240000398")
        await scoring.report(CLINIC, *complete_facts("-1.00"))
        await scoring.advance_to_approved()
        scoring.clock.at = APRIL_2023 + timedelta(days=366)
        await scoring.open_evaluation(bin="990240000398", period=2023)
        unaudited = [make_fact("audits", norm=n, audits=[]) for n in ("areas", "cars", "telephones-furniture")]
        await scoring.report(
            CLINIC, net_result_fact(2023, "1.00"), net_result_fact(2022, "1.00"), *unaudited, objects_fact()
        )
        await scoring.advance_to_approved()

        async def fetch_ranking() -> list[Json]:
            rows: list[Json] = await scoring.get("/ranking", period=2022, part="state-institutions")
            return rows

        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(await fetch_ranking()) < 2:
                await asyncio.sleep(0.01)
        assert [(r["place"], r["body"] == first, r["total"]) for r in await fetch_ranking()] == [
            (1, True, 10),
            (2, False, 8),
        ]
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(periods := await scoring.get("/comparison", body=scoring.body, part="state-institutions")) < 2:
                await asyncio.sleep(0.01)
        # 2022: one of one with a loss, none the year before: 0 + 2 + 2 + 2 + 2; 2023: not audited, 2 + 1 + 1 + 1 + 2
        assert [(p["period"], p["total"]) for p in periods] == [(2022, 8), (2023, 7)]

    @pytest.mark.parametrize(
        ("name", "kind", "begins"),
        [
            ("sheet.xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", b"PK"),
            ("sheet.pdf", "application/pdf", b"%PDF-"),
            ("sheet.html", "text/html; charset=utf-8", b"<!doctype html>"),
            ("sheet/points.svg", "image/svg+xml; charset=utf-8", b"<svg"),
        ],
    )
    async def test_approved_sheet_is_available_in_every_document_format(
        self, scoring: ScoringHarness, name: str, kind: str, begins: bytes
    ) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_approved()
        response = await scoring.send(scoring.body_token, scoring.path(name), method="GET", params={"lang": "kk"})
        assert (response.status_code, response.headers["content-type"]) == (200, kind)
        assert response.content.lstrip().startswith(begins)


class TestAccessByRole:
    async def test_reporter_sees_only_their_own_organisations(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.report(SCHOOL, *complete_facts(), token=scoring.reporter_token(SCHOOL))
        await scoring.get_sheet()
        own = await scoring.get(scoring.path("organisations"), scoring.reporter_token(SCHOOL))
        assert [o["bin"] for o in own["items"]] == [SCHOOL]
        path = scoring.path("organisations", CLINIC)
        await scoring.expect_refusal(scoring.reporter_token(SCHOOL), path, code="not-your-organisation", method="GET")
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        await scoring.expect_refusal(scoring.reporter_token(SCHOOL), path, payload, code="not-your-organisation")
        await scoring.expect_refusal(
            scoring.reporter_token(SCHOOL), scoring.path("sheet"), code="wrong-role", method="GET"
        )

    async def test_reporter_sees_no_objections_or_unapproved_figures(self, scoring: ScoringHarness) -> None:
        await scoring.report(SCHOOL, *complete_facts())
        await scoring.advance_to_sent()
        await scoring.send_ok(
            scoring.body_token, scoring.path("objections"), {"ground": "fact-wrong", "words": "The act was withdrawn."}
        )
        detail = await scoring.get(scoring.path(), scoring.reporter_token(SCHOOL))
        assert (detail["stage"], detail["objections"], detail["to_sign"]) == ("sent", [], None)

        async def list_stages_and_totals(token: str) -> list[tuple[str, int | None]]:
            return [(line["stage"], line["computed"]) for line in (await scoring.get("/evaluations", token))["items"]]

        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while await list_stages_and_totals(scoring.evaluator_token) != [("sent", 10)]:
                await asyncio.sleep(0.01)
        assert await list_stages_and_totals(scoring.reporter_token(SCHOOL)) == [("sent", None)]

    async def test_body_cannot_learn_that_another_body_is_evaluated(self, scoring: ScoringHarness) -> None:
        other = scoring.token(Role.EVALUATED_BODY, body=uuid4())
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        clinic = scoring.path("organisations", CLINIC)
        for path in (scoring.path(), scoring.path("sheet"), scoring.path("organisations"), clinic):
            await scoring.expect_refusal(other, path, code="unknown-evaluation", method="GET")
        await scoring.expect_refusal(other, clinic, payload, code="unknown-evaluation")
        await scoring.expect_refusal(other, scoring.path("agreement"), code="unknown-evaluation")
        assert (await scoring.get("/evaluations", other))["items"] == []

    async def test_auditor_can_read_the_sheet_but_cannot_close_reporting(self, scoring: ScoringHarness) -> None:
        auditor = scoring.token(Role.AUDITOR)
        assert (await scoring.get(scoring.path("sheet"), auditor))["stage"] == "open"
        await scoring.expect_refusal(auditor, scoring.path("closing"), code="wrong-role")

    async def test_only_the_authority_may_assume_a_fact(self, scoring: ScoringHarness) -> None:
        assumed = {**objects_fact(), "assumed": "Surely there are none."}
        payload = {"name": "School", "kind": "state-institution", "region": "KZ-35", "facts": [assumed]}
        await scoring.expect_refusal(
            scoring.reporter_token(SCHOOL), scoring.path("organisations", SCHOOL), payload, code="assumed-by-others"
        )

    async def test_caller_is_recorded_as_the_reporter(self, scoring: ScoringHarness) -> None:
        await scoring.report(
            SCHOOL, objects_fact() | {"reporter": "somebody else"}, token=scoring.reporter_token(SCHOOL)
        )
        [data] = (await scoring.get(scoring.path("organisations", SCHOOL)))["facts"]
        assert UUID(data["reporter"]) == scoring.accounts[Role.REPORTER]
