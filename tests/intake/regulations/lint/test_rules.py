"""Tests of the lint rules: each finding disappears when its cause is fixed, and appears when the cause is introduced.

The expected findings come from reading the acts. See the table of contradictions at each finding's paragraph.
"""

import re
from typing import Any

import pytest

from reglament.law.lint.formatting import format_lint_report
from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.report import lint_procedure
from shared.procedure.act import LegalAct
from shared.procedure.format import Procedure
from shared.procedure.text_details import Section
from tests.intake.regulations.lint.acts import (
    Change,
    built_in_procedures,
    consistent_procedure,
    finding_keys,
    finding_names,
    with_changes,
)

EXPECTED_FINDINGS = {
    # 29 stated; 20 min + 2 + 1 + 10 + 3 + 1 + 1 + 10 = 28; the contract runs from the approval beside the notice: 27.
    "karaganda-2019/new-business-ideas": {
        "sum:total=29/28/27", "own-result:sitting", "no-trigger:protocol", "no-trigger:notice", "ground-and-term:contract",
        "unlisted-actor:commission", "unlisted-actor:financial-agency", "portal-branch:c1",
    },
    # 89 stated; 1 + 3 + 60 + 10 + 3 + 1 + 10 = 88; on the path 87.
    "karaganda-2019/innovation-projects": {
        "sum:total=89/88/87", "ground-and-term:contract", "moment-never-made:approve-protocol", "portal-branch:c1",
        "unlisted-actor:commission", "unlisted-actor:national-institute",
    },
    # 7 + 1 + 2 + 1 = 11 as stated, but 5 + 1 + 2 + 1 = 9.
    "karaganda-2019/infrastructure": {
        "two-terms:check-and-agenda=7-working-days/5-working-days", "sum:total=11/9", "branch-without-action:issue",
        "branch-without-action:tell-refusal", "unlisted-actor:head", "unlisted-actor:council",
    },
    # 20 + 20 minutes, 5 + 10 + 10 + 1 + 2 = 28.
    "atyrau-2019/grants": {
        "no-total:total=28-working-days-40-minutes", "branch-without-action:tell-refusal",
        "parties-without-signature:contract",
    },
    # 20 + 20 minutes, 5 + 5 + 1 = 11.
    "atyrau-2019/infrastructure": {"no-total:total=11-working-days-40-minutes", "unsigned-result:issue"},
    # 3 + 10 + 3 + 2 + 1 + 10 = 29 as stated; with the refusal's 2 days 31; beside the notice 28.
    "shymkent-2019/new-business-ideas": {
        "sum:total=29/28/31", "ground-and-term:contract", "unlisted-actor:financial-agency", "untimed-outcome:check",
        "total-and-call:convene",
    },
    # 5 + 60 + 10 + 3 + 1 + 10 = 89 as stated; 91 and 88. Nine actions in §5, eight in §6 and §10.
    "shymkent-2019/innovation-projects": {
        "sum:total=89/88/91", "ground-and-term:contract", "unlisted-actor:secretary", "unlisted-actor:financial-agency",
        "fewer-actions:annex 1 §6=8/9", "fewer-actions:annex 1 §10=8/9", "untimed-outcome:check",
    },
    # 20 minutes, 1 hour, 5 + 1 + 3 + 2 = 11.
    "shymkent-2019/infrastructure": {"no-total:total=11-working-days-1-hour-20-minutes"},
}  # fmt: skip


@pytest.mark.parametrize("code", sorted(EXPECTED_FINDINGS))
class TestBuiltInProcedureFindings:
    def test_built_in_procedure_has_exactly_the_expected_findings(self, code: str) -> None:
        assert finding_keys(built_in_procedures()[code]) == EXPECTED_FINDINGS[code]

    def test_every_finding_of_a_built_in_procedure_is_declared(self, code: str) -> None:
        assert lint_procedure(built_in_procedures()[code]).undeclared_lint_findings == []

    def test_declared_finding_keys_equal_the_actual_findings(self, code: str) -> None:
        text = built_in_procedures()[code]
        assert {key for c in text.procedure.contradictions for key in c.shows} == finding_keys(text)

    def test_findings_do_not_depend_on_action_codes_or_paragraph_numbers(self, code: str) -> None:
        rules = sorted(f.rule for f in lint_procedure(built_in_procedures()[code]).findings)
        assert (
            sorted(
                f.rule for f in lint_procedure(_with_other_codes_and_paragraphs(built_in_procedures()[code])).findings
            )
            == rules
        )


def _with_other_codes_and_paragraphs(text: ProcedureLintInput) -> ProcedureLintInput:
    """Return a copy with every action renamed and every paragraph number increased by twenty."""

    def rename(data: Any) -> Any:
        if isinstance(data, dict):
            return {k: f"x-{v}" if k == "starts" else rename(v) for k, v in data.items()}
        if isinstance(data, list):
            return [rename(item) for item in data]
        return re.sub(r"§(\d+)", lambda m: f"§{int(m[1]) + 20}", data) if isinstance(data, str) else data

    def apply(procedure: Procedure) -> Procedure:
        data = rename(procedure.model_dump(mode="json", by_alias=True, exclude_unset=True))
        for action in data["actions"]:
            action["code"] = f"x-{action['code']}"
        return Procedure.model_validate(data)

    act = LegalAct.model_validate(rename(text.act.model_dump(mode="json")))
    return ProcedureLintInput(act, apply(text.procedure), tuple(map(apply, text.siblings)))


def action(data: dict[str, Any], code: str) -> dict[str, Any]:
    return next(a for a in data["actions"] if a["code"] == code)


def total(days: int) -> Change:
    return lambda p: p.update(
        total={"term": {"working_days": days}, "from": {"moment": "receipt"}, "paragraph": "annex 2 §5"}
    )


KARAGANDA = "karaganda-2019/new-business-ideas"
INNOVATION = "karaganda-2019/innovation-projects"
COUNCIL = "karaganda-2019/infrastructure"
ATYRAU = "atyrau-2019/grants"
SHYMKENT = "shymkent-2019/innovation-projects"
SHYMKENT_IDEAS = "shymkent-2019/new-business-ideas"

FIXES: list[tuple[str, str, Change]] = [
    ("two-terms:check-and-agenda", COUNCIL,
     lambda p: action(p, "check-and-agenda")["also"][0].update(term={"working_days": 7})),
    ("sum:total", COUNCIL, lambda p: action(p, "check-and-agenda")["also"][0].update(term={"working_days": 7})),
    ("own-result:sitting", KARAGANDA, lambda p: action(p, "sitting")["result"].update(starts="protocol")),
    ("no-trigger:notice", KARAGANDA, lambda p: action(p, "signing")["result"].update(starts="notice")),
    ("ground-and-term:contract", KARAGANDA, lambda p: action(p, "contract").update({"from": {"first": "notify"}})),
    ("unlisted-actor:financial-agency", KARAGANDA, lambda p: p["participants"]["listed"].append("financial-agency")),
    ("portal-branch:c1", KARAGANDA, lambda p: p["portal"].append(
        p["portal"][4] | {"code": "p9", "after": ["c1.no"], "ends": "refusal"})),
    ("moment-never-made:approve-protocol", INNOVATION,
     lambda p: action(p, "protocol")["steps"][2].pop("assumed")),
    ("branch-without-action:tell-refusal", ATYRAU, lambda p: action(p, "check")["steps"][1].pop("assumed")),
    ("parties-without-signature:contract", ATYRAU, lambda p: action(p, "issue")["steps"].append(
        {"kind": "sign-contract", "role": "head", "parts": ["provider", "applicant"], "after": ["issue.granted"]})),
    ("no-total:total", ATYRAU, total(28)),
    ("unsigned-result:issue", "atyrau-2019/infrastructure", lambda p: action(p, "result")["steps"].insert(
        1, {"kind": "sign-result", "role": "head", "after": ["prepare-result"]})),
    ("fewer-actions:annex 1 §10", SHYMKENT,
     lambda p: action(p, "contract").update(also=[{"paragraph": "annex 1 §10.9"}])),
    ("untimed-outcome:check", SHYMKENT, lambda p: action(p, "check").pop("term_for")),
    ("total-and-call:convene", SHYMKENT_IDEAS, lambda p: action(p, "convene").update({"from": {"first": "check"}})),
]  # fmt: skip


class TestFixingAFinding:
    @pytest.mark.parametrize(("key", "code", "change"), FIXES, ids=[m[0] for m in FIXES])
    def test_finding_disappears_when_its_cause_is_fixed(self, key: str, code: str, change: Change) -> None:
        assert key in finding_names(built_in_procedures()[code])
        assert key not in finding_names(with_changes(built_in_procedures()[code], change))


INJECTED_CONTRADICTIONS: list[tuple[str, Change]] = [
    ("two-terms:protocol", lambda p: (
        action(p, "protocol").pop("term"), action(p, "protocol").pop("from"), total(8)(p))),  # printed in §8.5 alone
    ("two-terms:check:check.refused", lambda p: action(p, "check")["also"][0].update(
        other_terms=[{"for": "check.refused", "term": {"working_days": 3}}])),
    ("two-terms:protocol:decide.refused", lambda p: action(p, "protocol")["also"][0].update(
        other_terms=[{"for": "decide.refused", "term": {"working_days": 1}}])),  # and nowhere in §5
    ("two-actors:protocol", lambda p: action(p, "protocol")["also"][0].update(actor="executor")),
    ("two-moments:protocol", lambda p: action(p, "protocol")["also"][0].update({"from": {"latest": "sit"}})),
    ("two-terms:protocol", lambda p: action(p, "protocol")["also"][0].update(term={"working_days": 9})),
    ("sum:total", total(12)),
    ("no-total:total", lambda p: p.pop("total")),
    ("own-result:sitting", lambda p: action(p, "sitting")["result"].update(starts="sitting")),
    ("no-trigger:protocol", lambda p: action(p, "sitting")["result"].pop("starts")),
    ("ground-and-term:extract", lambda p: action(p, "extract").update({"from": {"latest": "decide"}})),
    ("moment-never-made:sign-protocol", lambda p: (
        action(p, "protocol")["steps"][1].update(assumed=True),
        action(p, "extract").update({"from": {"latest": "sign-protocol"}}))),
    ("branch-without-action:issue", lambda p: action(p, "extract")["steps"][1].update(assumed=True)),
    ("unlisted-actor:council", lambda p: p["participants"]["listed"].remove("council")),
    ("fewer-actions:annex 2 §8", lambda p: action(p, "extract").pop("also")),
    ("untimed-outcome:check", lambda p: action(p, "check").update(term_for="check.refused", other_terms=[])),
    ("total-and-call:sitting", lambda p: action(p, "sitting").update({"from": {"moment": "call-close"}})),
    ("parties-without-signature:contract", lambda p: (
        p.update(result="contract"), p["ends"][2].update(outcome="contract"))),
    ("portal-branch:c1", lambda p: p["portal"].pop(4)),
]  # fmt: skip


def add_parallel_actions(p: dict[str, Any]) -> None:
    """Add a 1-day action that runs in parallel to the 2-day preparation of the extract, and an action that waits for
    both.
    """
    extract = action(p, "extract")
    issue = extract["steps"].pop()
    register = {
        "code": "registering",
        "paragraph": "annex 2 §5.7",
        "actor": "chancellery",
        "title": extract["title"],
        "term": {"working_days": 1},
        "from": extract["from"],
        "also": [{"paragraph": "annex 2 §8.7", "term": {"working_days": 1}}],
        "result": {"paragraph": "annex 2 §6.7"},
        "steps": [{"kind": "register-result", "role": "chancellery", "after": extract["steps"][0]["after"]}],
    }
    hand_out = register | {"code": "handing-out", "paragraph": "annex 2 §5.8", "result": {"paragraph": "annex 2 §6.8"}}
    hand_out |= {"also": [{"paragraph": "annex 2 §8.8"}], "term": {"hours": 1}, "from": {"first": "prepare-result"}}
    hand_out["also"][0]["term"] = {"minutes": 60}
    hand_out["steps"] = [issue | {"after": ["prepare-result", "register-result"]}]
    p["actions"] += [register, hand_out]
    action(p, "protocol")["result"]["starts"] = ["extract", "registering"]
    extract["result"]["starts"] = register["result"]["starts"] = "handing-out"


def add_assumed_action(p: dict[str, Any]) -> None:
    """Add an assumed action that does not appear in the act's text."""
    notify = {
        "code": "tell-admission",
        "kind": "notify",
        "role": "system",
        "after": ["check.admitted"],
        "automatic": True,
    }
    title = p["actions"][0]["title"]
    p["actions"].append({"code": "telling", "assumed": True, "actor": "executor", "title": title, "steps": [notify]})


HARMLESS_CHANGES: dict[str, Change] = {
    "two actions side by side that a third waits for, and a total that is right on the path": add_parallel_actions,
    "an assumed action without a paragraph": add_assumed_action,
    "an hour in one place and sixty minutes in another": lambda p: action(p, "assign")["also"][0].update(
        term={"minutes": 60}
    ),
}

# The terms are 20 minutes, 1 hour, 5, 1, 3 and 2 working days; the refusal's 2 days end the case and don't count.
TOTAL_CASES: list[tuple[dict[str, Any], str | None]] = [
    ({"term": {"working_days": 11}, "from": {"moment": "receipt"}}, None),
    ({"term": {"working_days": 12}, "from": {"moment": "receipt"}}, "12/11"),
    ({"term": {"working_days": 11}, "from": {"first": "register"}}, None),
    # from the sitting on: 3 + 2
    ({"term": {"working_days": 5}, "from": {"latest": "decide"}}, None),
    ({"term": {"working_days": 6}, "from": {"latest": "decide"}}, "6/5"),
    # months cannot be converted to days
    ({"term": {"months": 1}, "from": {"moment": "receipt"}}, None),
]


class TestFictionalProcedure:
    def test_consistent_procedure_has_no_findings(self) -> None:
        assert finding_names(consistent_procedure()) == set()

    @pytest.mark.parametrize(("case_name", "change"), HARMLESS_CHANGES.items(), ids=list(HARMLESS_CHANGES))
    def test_harmless_change_causes_no_finding(self, case_name: str, change: Change) -> None:
        assert finding_names(with_changes(consistent_procedure(), change)) == set()

    @pytest.mark.parametrize(("stated", "numbers"), TOTAL_CASES)
    def test_stated_total_is_compared_from_its_starting_moment(
        self, stated: dict[str, Any], numbers: str | None
    ) -> None:
        text = with_changes(consistent_procedure(), lambda p: p.update(total={"paragraph": "annex 2 §5", **stated}))
        assert [f.numbers for f in lint_procedure(text).findings] == ([numbers] if numbers else [])

    def test_total_in_hours_with_actions_in_days_is_reported_as_not_compared(self) -> None:
        total = {"term": {"hours": 160}, "from": {"moment": "receipt"}, "paragraph": "annex 2 §5"}
        lint_report = lint_procedure(with_changes(consistent_procedure(), lambda p: p.update(total=total)))
        expected = "the total, 160 hours: the actions use other units, 11 working days, 1 hour, 20 minutes"
        assert (lint_report.findings, lint_report.not_compared) == ((), (expected,))
        assert f"  not compared  {expected}" in format_lint_report(lint_report)
        assert lint_procedure(consistent_procedure()).not_compared == ()

    @pytest.mark.parametrize(("key", "change"), INJECTED_CONTRADICTIONS, ids=[m[0] for m in INJECTED_CONTRADICTIONS])
    def test_injected_contradiction_is_found(self, key: str, change: Change) -> None:
        assert key in finding_names(with_changes(consistent_procedure(), change))

    def test_unsigned_result_is_found_if_a_sibling_procedure_has_a_signature(self) -> None:
        text = consistent_procedure()
        with_sibling = ProcedureLintInput(text.act, text.procedure, (built_in_procedures()[COUNCIL].procedure,))
        assert "unsigned-result:issue" in finding_names(with_sibling)

    def test_time_limit_of_a_continuing_outcome_counts_in_the_total(self) -> None:
        # 7 instead of 5 once admitted: 13, beside the 11; the refusal's 2 end the case
        longer = {"for": "check.admitted", "term": {"working_days": 7}}
        text = with_changes(consistent_procedure(), lambda p: action(p, "check")["other_terms"].append(longer))
        assert finding_keys(text) == {"sum:total=11/13"}

    def test_sum_for_a_missing_total_includes_months(self) -> None:
        # 5 + 1 + 3 working days, 1 hour and 20 minutes
        month = {"term": {"months": 1}, "also": [{"paragraph": "annex 2 §8.6"}]}
        text = with_changes(consistent_procedure(), lambda p: (action(p, "extract").update(month), p.pop("total")))
        assert finding_keys(text) == {"no-total:total=1-month-9-working-days-1-hour-20-minutes"}

    def test_section_with_more_sub_items_exposes_the_shorter_lists(self) -> None:
        text = consistent_procedure()
        numbered = Section.model_validate(
            {"procedure": "support", "about": "actions", "paragraph": "annex 2 §8", "items": 7}
        )
        counted = ProcedureLintInput(text.act.model_copy(update={"sections": (numbered,)}), text.procedure)
        assert finding_keys(counted) == {"fewer-actions:annex 2 §5=6/7", "fewer-actions:annex 2 §6=6/7"}

    def test_action_missing_from_one_of_two_full_lists_is_found(self) -> None:
        text = with_changes(
            consistent_procedure(), lambda p: action(p, "check").update(paragraph="annex 2 §8.3", also=[])
        )
        assert finding_keys(text) == {"fewer-actions:annex 2 §5=5/6"}

    def test_list_continued_in_another_section_causes_no_finding(self) -> None:
        text = with_changes(
            consistent_procedure(),
            lambda p: [a.pop("also", None) for a in p["actions"]],
            _move_last_actions_to_another_section,
        )
        assert finding_keys(text) == set()


def _move_last_actions_to_another_section(p: dict[str, Any]) -> None:
    for number, last in enumerate(p["actions"][3:], 1):
        last["paragraph"] = f"annex 2 §6-1.{number}"


class TestADeclaredContradiction:
    """A declaration covers only the numbers that it names. These tests misprint key numbers in the built-in acts."""

    @pytest.mark.parametrize(
        ("code", "action_code", "days", "key"),
        [
            # 2 + 1 + 25 + 3 + 1 + 1 + 10 = 43, beside the notice 42
            (KARAGANDA, "sitting", 25, "sum:total=29/43/42"),
            # 30 + 1 + 2 + 1 = 34, with the five of §5.2 nine
            (COUNCIL, "check-and-agenda", 30, "sum:total=11/34/9"),
            # 5 + 10 + 20 + 1 + 2 = 38
            (ATYRAU, "result", 20, "no-total:total=38-working-days-40-minutes"),
        ],
    )
    def test_declaration_does_not_cover_a_different_time_limit(
        self, code: str, action_code: str, days: int, key: str
    ) -> None:
        def misprint(p: dict[str, Any]) -> None:
            action(p, action_code).update(term={"working_days": days})
            for mention in action(p, action_code).get("also", ()) if code == KARAGANDA else ():
                mention["term"] = {"working_days": days}

        assert key in {
            f.key for f in lint_procedure(with_changes(built_in_procedures()[code], misprint)).undeclared_lint_findings
        }

    def test_declaration_does_not_cover_a_different_total(self) -> None:
        other = {"term": {"working_days": 30}, "from": {"moment": "receipt"}, "paragraph": "§5"}
        text = with_changes(built_in_procedures()[KARAGANDA], lambda p: p.update(total=other))
        assert [f.key for f in lint_procedure(text).undeclared_lint_findings] == ["sum:total=30/28/27"]
