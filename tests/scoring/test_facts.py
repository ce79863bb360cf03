"""Tests for facts: validation, resolving several reports of one fact, and the published JSON Schema."""

import json
from typing import Any

import pytest
from jsonschema import Draft202012Validator
from pydantic import ValidationError

from services.scoring.sheet.fact_resolution import resolve_conflicting_reported_facts
from services.scoring.sheet.fact_validation import validate_reported_facts
from services.scoring.sheet.facts import NetFinancialResult, StateBodyReportedData
from services.scoring.sheet.json_schema import generate_schema_files
from tests.scoring.builders import REPORT_METADATA, build_organisation, build_organisation_json, nth_bin, parse_facts

LOSS = {"fact": "net-result", "year": 2022, "amount": "-1"}
PAYMENT = {"on": "2022-05-31", "amount": "5"}
GAIN = {"fact": "net-result", "year": 2022, "amount": "1"}


def as_assumed(fact: dict[str, Any]) -> dict[str, Any]:
    return fact | {"assumed": "The accounts burnt", "source": None}


def resolve_net_result(*reports: dict[str, Any]) -> str | None:
    """Return the net result that counts among these reports, or None if they conflict."""
    fact = resolve_conflicting_reported_facts(
        build_organisation(0, "llp-interests", without=["net-result:2022"], also=reports).facts
    )["net-result:2022"]
    assert fact is None or isinstance(fact, NetFinancialResult)
    return None if fact is None else str(fact.amount)


class TestFactResolution:
    def test_identical_reports_from_different_reporters_count_as_one(self) -> None:
        assert resolve_net_result(LOSS, LOSS | {"amount": "-1.00", "reporter": "auditor", "date": "2023-03-03"}) == "-1"

    def test_conflicting_reports_stay_unresolved_in_any_order(self) -> None:
        assert resolve_net_result(LOSS, GAIN) is None
        assert resolve_net_result(GAIN, LOSS, GAIN) is None

    def test_one_assumption_resolves_conflicting_reports(self) -> None:
        assert resolve_net_result(LOSS, as_assumed(GAIN), GAIN) == "1"

    def test_undisputed_report_wins_over_an_assumption(self) -> None:
        assert resolve_net_result(as_assumed(GAIN), LOSS) == "-1"

    def test_conflicting_assumptions_stay_unresolved(self) -> None:
        assert resolve_net_result(as_assumed(GAIN), as_assumed(LOSS)) is None

    def test_order_of_payments_does_not_make_reports_conflict(self) -> None:
        paid = [{"on": "2022-05-01", "amount": "3"}, {"on": "2022-06-01", "amount": "2"}]
        transfer = {"fact": "transfer", "due": "5", "due_by": "2022-06-01"}
        both = [transfer | {"payments": paid}, transfer | {"payments": paid[::-1]}]
        assert (
            resolve_conflicting_reported_facts(
                build_organisation(0, "llp-interests", without=["transfer"], also=both).facts
            )["transfer"]
            is not None
        )


class TestPlanWithoutIndicators:
    """Annex 1 §6 and §7.1 concern the same key indicators, so their facts can contradict each other."""

    NO_INDICATORS: dict[str, Any] = {"fact": "indicators", "indicators": []}
    NO_QUALITY: dict[str, Any] = {"fact": "plan-quality", "measurable": False, "tied": False}

    def check_resolved(self, *reports: dict[str, Any]) -> tuple[bool, bool]:
        """Return whether the plan quality fact and the indicators fact are resolved."""
        effective = resolve_conflicting_reported_facts(
            build_organisation(0, "llp-interests", without=["plan-quality", "indicators"], also=reports).facts
        )
        return effective["plan-quality"] is not None, effective["indicators"] is not None

    @pytest.mark.parametrize("quality", [{"measurable": True}, {"tied": True}])
    def test_plan_without_indicators_conflicts_with_measurable_or_tied_ones(self, quality: dict[str, Any]) -> None:
        assert self.check_resolved(self.NO_QUALITY | quality, self.NO_INDICATORS) == (False, False)
        assert self.check_resolved(self.NO_INDICATORS, self.NO_QUALITY | quality) == (False, False)

    def test_plan_without_indicators_agrees_with_negative_plan_quality(self) -> None:
        assert self.check_resolved(self.NO_QUALITY, self.NO_INDICATORS) == (True, True)

    def test_plan_conflict_is_resolved_only_by_a_consistent_assumption(self) -> None:
        tied = self.NO_QUALITY | {"tied": True}
        assert self.check_resolved(tied, self.NO_INDICATORS, as_assumed(self.NO_QUALITY)) == (True, True)
        assert self.check_resolved(tied, self.NO_INDICATORS, as_assumed(tied)) == (False, False)


class TestInvalidFact:
    def test_fact_needs_a_source_or_an_assumption_reason(self) -> None:
        with pytest.raises(ValidationError, match="name the source"):
            build_organisation(0, "llp-interests", instead=[LOSS | {"source": None}])

    @pytest.mark.parametrize("amount", [-1.5, 1, "1e3", "1,5", " 1", "1.005", "NaN", "", True])
    def test_amount_must_be_a_decimal_string(self, amount: object) -> None:
        with pytest.raises(ValidationError, match="write the number as text"):
            build_organisation(0, "llp-interests", instead=[LOSS | {"amount": amount}])

    def test_transfer_with_an_amount_due_needs_a_deadline(self) -> None:
        with pytest.raises(ValidationError, match="give due_by"):
            build_organisation(
                0, "llp-interests", instead=[{"fact": "transfer", "due": "5", "due_by": None, "payments": []}]
            )

    def test_payment_must_not_be_negative(self) -> None:
        payments = [{"on": "2022-04-10", "amount": "-5"}]
        transfer = {"fact": "transfer", "due": "5", "due_by": "2022-04-15", "payments": payments}
        with pytest.raises(ValidationError, match="write the number as text"):
            build_organisation(0, "llp-interests", instead=[transfer])

    def test_amount_due_must_not_be_negative(self) -> None:
        with pytest.raises(ValidationError, match="write the number as text"):
            build_organisation(
                0, "llp-interests", instead=[{"fact": "transfer", "due": "-5", "due_by": None, "payments": []}]
            )

    @pytest.mark.parametrize("better", [{}, {"better": None}, {"better": "higher"}])
    def test_indicator_must_say_whether_more_or_less_is_better(self, better: dict[str, Any]) -> None:
        waiting = {"name": "Waiting days", "planned": "9", "reached": "12"} | better
        with pytest.raises(ValidationError, match="better"):
            build_organisation(0, "llp-interests", instead=[{"fact": "indicators", "indicators": [waiting]}])

    @pytest.mark.parametrize("word", [{"points": 2}, {"solvent": "yes"}, {"solvent": 1}])
    def test_fact_with_an_unknown_field_or_wrong_type_is_rejected(self, word: dict[str, Any]) -> None:
        with pytest.raises(ValidationError, match=r"Extra inputs|valid boolean"):
            build_organisation(0, "llp-interests", instead=[{"fact": "solvency", "solvent": True} | word])


class TestFactsInPeriod:
    def test_facts_of_the_period_and_last_years_result_are_valid(self) -> None:
        assert list(validate_reported_facts(parse_facts(build_organisation_json(0, "llp-interests")))) == []

    def test_net_result_of_another_year_is_invalid(self) -> None:
        old = {"fact": "net-result", "year": 2020, "amount": "1"}
        (fault,) = validate_reported_facts(parse_facts(build_organisation_json(0, "llp-interests", also=[old])))
        assert fault.loc == ("organisations", 0, "facts", 13, "year")
        assert "the year before" in fault.message

    def test_null_net_result_is_invalid_for_the_evaluated_year(self) -> None:
        unborn = [{"fact": "net-result", "year": year, "amount": None} for year in (2021, 2022)]
        (fault,) = validate_reported_facts(parse_facts(build_organisation_json(0, "llp-interests", instead=unborn)))
        assert fault.loc == ("organisations", 0, "facts", 12, "amount")
        assert "didn't exist in the period" in fault.message

    @pytest.mark.parametrize(
        ("field", "fact"),
        [
            ("audits", {"fact": "audits", "norm": "cars", "audits": [{"on": "2023-01-01", "violations": 1}]}),
            ("due_by", {"fact": "transfer", "due": "5", "due_by": "2015-06-01", "payments": []}),
            ("submissions", {"fact": "plans", "submissions": [{"due_by": "2021-12-31", "given_on": None}]}),
            ("submissions", {"fact": "reports", "submissions": [{"due_by": "2023-01-01", "given_on": None}]}),
        ],
    )
    def test_audit_or_deadline_outside_the_period_is_invalid(self, field: str, fact: dict[str, Any]) -> None:
        (fault,) = validate_reported_facts(parse_facts(build_organisation_json(0, "llp-interests", instead=[fact])))
        assert fault.loc == ("organisations", 0, "facts", 12, field)
        assert "in the period" in fault.message

    @pytest.mark.parametrize(
        ("field", "fact"),
        [
            ("payments", {"fact": "transfer", "due": "5", "due_by": "2022-06-01"} | {"payments": [PAYMENT]}),
            ("submissions", {"fact": "plans", "submissions": [{"due_by": "2022-02-01", "given_on": "2099-01-01"}]}),
            ("audits", {"fact": "audits", "norm": "cars", "audits": [{"on": "2022-03-03", "violations": 0}]}),
        ],
    )
    def test_dates_later_than_the_facts_own_date_are_invalid(self, field: str, fact: dict[str, Any]) -> None:
        payload = REPORT_METADATA | fact
        known = [payload | {"date": day} for day in ("2022-03-02", "2099-01-01")]
        early, late = (
            parse_facts(build_organisation_json(0, "llp-interests") | {"facts": [report]}) for report in known
        )
        (fault,) = validate_reported_facts(early)
        assert fault.loc[-1] == field
        assert "later than the fact's own date" in fault.message
        assert list(validate_reported_facts(late)) == []

    def test_same_bin_with_different_details_is_invalid(self) -> None:
        both = (build_organisation_json(0, "llp-interests"), build_organisation_json(0, "state-enterprises"))
        (fault,) = validate_reported_facts(parse_facts(*both))
        assert fault.loc == ("organisations", 1, "kind")


class TestPublishedFactsSchema:
    ((_, TEXT),) = generate_schema_files().items()
    VALIDATOR = Draft202012Validator(json.loads(TEXT))

    def build_payload(self, *organisations: dict[str, Any]) -> dict[str, Any]:
        return {"period": 2022, "organisations": list(organisations)}

    def test_published_facts_schema_is_up_to_date(self) -> None:
        ((path, text),) = generate_schema_files().items()
        assert path.read_text() == text, "run `python -m reglament.published` and look at the difference"

    def test_facts_schema_accepts_valid_and_empty_organisation_lists(self) -> None:
        self.VALIDATOR.validate(self.build_payload(build_organisation_json(0, "llp-interests")))
        self.VALIDATOR.validate(self.build_payload())

    def test_facts_schema_accepts_the_models_output(self) -> None:
        parsed = StateBodyReportedData.model_validate_json(
            json.dumps(self.build_payload(build_organisation_json(0, "llp-interests")))
        )
        self.VALIDATOR.validate(parsed.model_dump(mode="json"))

    @pytest.mark.parametrize(
        "fact",
        [LOSS | {"amount": -1.5}, LOSS | {"source": None}, {"fact": "score", "points": 2}, LOSS | {"points": 2}],
    )
    def test_facts_schema_rejects_what_the_models_reject(self, fact: dict[str, Any]) -> None:
        payload = self.build_payload(build_organisation_json(0, "llp-interests", instead=[fact]))
        assert not self.VALIDATOR.is_valid(payload)
        with pytest.raises(ValidationError):
            StateBodyReportedData.model_validate_json(json.dumps(payload))

    def test_facts_schema_rejects_an_incomplete_bin(self) -> None:
        payload = self.build_payload(build_organisation_json(0, "llp-interests") | {"bin": nth_bin(0)[:11]})
        assert not self.VALIDATOR.is_valid(payload)


def test_fact_needs_a_reporter() -> None:
    with pytest.raises(ValidationError, match="reporter"):
        build_organisation(0, "llp-interests", instead=[LOSS | {"reporter": " "}])
    assert REPORT_METADATA["reporter"] == build_organisation(0, "llp-interests").facts[0].reporter
