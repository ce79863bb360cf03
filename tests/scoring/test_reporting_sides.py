"""Tests for facts reported by the authority and by the evaluated side, over HTTP on a real event store."""

from collections.abc import AsyncIterator
from uuid import UUID, uuid4

import pytest_asyncio

from shared.identity.roles import AccountRoleGrant, Role
from tests.scoring.harness import ScoringHarness, audits_fact, complete_facts, objects_fact, start_scoring
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
SCHOOL = "050240000025"
SETTLEMENT = {"fact": audits_fact("cars", 3, source="Act 5"), "reason": "No. 1 was the audit of another year."}


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    """Start with two conflicting car audits of the clinic, settled in favour of the one with three violations."""
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        await harness.report(CLINIC, *complete_facts(), audits_fact("cars", 3, source="Act 5"))
        await harness.send_ok(harness.evaluator_token, harness.path("organisations", CLINIC, "settlements"), SETTLEMENT)
        yield harness


async def get_car_norm_points(scoring: ScoringHarness) -> int | None:
    """Return the points of row 2.2, the norm for cars."""
    points: dict[str, int | None] = {row["number"]: row["points"] for row in (await scoring.get_sheet())["rows"]}
    return points["2.2"]


class TestAuthorityDecisions:
    async def test_settlement_overrules_a_later_report_which_is_shown_as_set_aside(
        self, scoring: ScoringHarness
    ) -> None:
        await scoring.report(CLINIC, audits_fact("cars", 0, source="Act 5"), token=scoring.reporter_token(CLINIC))
        assert await get_car_norm_points(scoring) == 0
        overruled = (await scoring.get(scoring.path("organisations", CLINIC)))["set_aside"]
        # The report from No. 1 before the settlement, and the clinic's later reading of Act 5.
        assert [(f["source"]["reference"], f["audits"][0]["violations"]) for f in overruled] == [
            ("Act 5", 0),
            ("No. 1", 0),
        ]

    async def test_organisations_with_overruled_reports_can_be_listed(self, scoring: ScoringHarness) -> None:
        await scoring.report(SCHOOL, *complete_facts())
        await scoring.get_sheet()
        page = await scoring.get(scoring.path("organisations"), set_aside=True)
        assert [(o["bin"], o["set_aside"]) for o in page["items"]] == [(CLINIC, 1)]

    async def test_sides_reading_one_source_differently_is_a_contradiction(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, audits_fact("areas", 1), token=scoring.body_token)
        [gap] = (await scoring.get_sheet())["missing"]
        assert (gap["row"], gap["why"]) == ("2.1", "contradictory")

    async def test_only_the_authority_can_reverse_an_exclusion(self, scoring: ScoringHarness) -> None:
        await scoring.report(SCHOOL, *complete_facts("-1.00"))
        await scoring.send_ok(
            scoring.evaluator_token,
            scoring.path("organisations", SCHOOL, "exclusion"),
            {"reason": "Handed over in 2021."},
        )
        await scoring.report(SCHOOL, *complete_facts(), token=scoring.reporter_token(SCHOOL))
        assert (await scoring.get_sheet())["organisations"] == 1
        inclusion_path, reason = (
            scoring.path("organisations", SCHOOL, "inclusion"),
            {"reason": "It was another school."},
        )
        await scoring.expect_refusal(scoring.body_token, inclusion_path, reason, code="wrong-role")
        await scoring.send_ok(scoring.evaluator_token, inclusion_path, reason)
        assert (await scoring.get_sheet())["organisations"] == 2


class TestCallerWithSeveralGrants:
    async def test_report_is_recorded_under_the_grant_that_allowed_it(self, scoring: ScoringHarness) -> None:
        body = UUID(scoring.body)
        several = scoring.token_with_grants(
            AccountRoleGrant(role=Role.EVALUATED_BODY, body=uuid4()),
            AccountRoleGrant(role=Role.REPORTER, body=body, provider=SCHOOL),
            AccountRoleGrant(role=Role.REPORTER, body=body, provider=CLINIC),
        )
        await scoring.report(CLINIC, objects_fact(), token=several)
        assert (await scoring.list_event_authors(CLINIC))[-1] == ("reporter", CLINIC)

    async def test_auditor_grant_does_not_allow_reporting_for_another_body(self, scoring: ScoringHarness) -> None:
        both = scoring.token_with_grants(
            AccountRoleGrant(role=Role.AUDITOR), AccountRoleGrant(role=Role.EVALUATED_BODY, body=uuid4())
        )
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
        await scoring.expect_refusal(both, scoring.path("organisations", CLINIC), payload, code="unknown-evaluation")


class TestReportWithIfMatch:
    async def test_report_with_a_stale_if_match_is_refused(self, scoring: ScoringHarness) -> None:
        path = scoring.path("organisations", CLINIC)
        if_match = {"If-Match": (await scoring.send(scoring.evaluator_token, path, method="GET")).headers["ETag"]}
        payload = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": [audits_fact("areas", 1)]}
        first = await scoring.send(scoring.evaluator_token, path, payload, headers=if_match)
        again = await scoring.send(
            scoring.evaluator_token, path, payload | {"facts": [audits_fact("areas", 2)]}, headers=if_match
        )
        assert (first.status_code, again.status_code, again.json()["code"]) == (200, 412, "stale")


class TestWhatIfPreconditions:
    async def test_what_if_is_refused_for_an_excluded_organisation(self, scoring: ScoringHarness) -> None:
        await scoring.send_ok(
            scoring.evaluator_token,
            scoring.path("organisations", CLINIC, "exclusion"),
            {"reason": "Handed over in 2021."},
        )
        supposed = {"fact": audits_fact("areas", 3)}
        await scoring.expect_refusal(
            scoring.evaluator_token,
            scoring.path("organisations", CLINIC, "effects"),
            supposed,
            code="left-out-counts-nowhere",
        )

    async def test_what_if_is_refused_while_the_read_model_is_behind(self, scoring: ScoringHarness) -> None:
        await scoring.get_sheet()
        await scoring.node.store.pool.execute("update views.organisations set version = version - 1")
        response = await scoring.send(
            scoring.evaluator_token, scoring.path("organisations", CLINIC, "effects"), {"fact": audits_fact("areas", 3)}
        )
        assert (response.json()["code"], response.headers["Retry-After"]) == ("view-behind", "1")
