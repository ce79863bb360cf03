"""Tests of the regulation format: the built-in acts, rejected input, and the digests of editions."""

import json
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
import yaml
from jsonschema import Draft202012Validator
from pydantic import ValidationError

from shared.calendar.calendar import get_calendar
from shared.calendar.deadline import compute_deadline
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import (
    BUILT_IN_LEGAL_ACTS_DIR,
    InvalidRegulation,
    load_all_editions,
    load_editions_from_act_folder,
    parse_edition,
    to_published_edition,
)
from shared.procedure.format import Procedure, StepPrecondition
from shared.procedure.kinds import STEP_KINDS
from tests.procedure.builders import procedure_data

EDITIONS = {
    code: published.edition
    for code, published in load_all_editions().items()
    if (BUILT_IN_LEGAL_ACTS_DIR / code.split("/")[0]).is_dir()
}
BUSINESS_IDEAS = EDITIONS["karaganda-2019/new-business-ideas"].procedure
INFRASTRUCTURE = EDITIONS["karaganda-2019/infrastructure"].procedure
INNOVATION = EDITIONS["shymkent-2019/innovation-projects"].procedure


def list_time_limits(procedure: Procedure) -> list[str]:
    """Return one line per action, with its paragraph and time limit."""
    return [f"{a.paragraph} {a.term.count} {a.term.unit}" if a.term else f"{a.paragraph} -" for a in procedure.actions]


class TestKaragandaBusinessIdeas:
    def test_business_ideas_has_eight_actions_with_the_acts_time_limits(self) -> None:
        assert list_time_limits(BUSINESS_IDEAS) == [
            "§5.1 20 minutes", "§5.2 2 working_days", "§5.3 1 working_days", "§5.4 10 working_days",
            "§5.5 3 working_days", "§5.6 1 working_days", "§5.7 1 working_days", "§5.8 10 working_days",
        ]  # fmt: skip

    def test_total_of_29_days_against_action_sum_of_28_is_a_declared_contradiction(self) -> None:
        assert BUSINESS_IDEAS.total
        assert BUSINESS_IDEAS.total.term.count == 29
        assert sum(a.term.count for a in BUSINESS_IDEAS.actions if a.term and a.term.unit == "working_days") == 28
        assert "sum-of-actions" in {c.code for c in BUSINESS_IDEAS.contradictions}

    def test_all_members_sign_the_business_ideas_protocol(self) -> None:
        signers = BUSINESS_IDEAS.body.signers
        assert (signers.who, signers.paragraph, signers.assumed) == ("all", "§5.6", False)

    def test_contract_opens_after_the_notice_and_its_time_limit_runs_from_approval(self) -> None:
        action, step = BUSINESS_IDEAS.steps["sign-contract"]
        assert [str(a) for a in step.after] == ["approve-protocol.granted", "notify.granted"]
        assert action.runs_from
        assert action.runs_from.latest == "approve-protocol"
        assert step.parts == ("provider", "financial-agency", "applicant")


class TestKaragandaInfrastructure:
    def test_infrastructure_has_five_actions_and_a_seven_day_check(self) -> None:
        assert list_time_limits(INFRASTRUCTURE) == [
            "annex 2 §5.1 20 minutes", "annex 2 §8.2 7 working_days", "annex 2 §5.3 1 working_days",
            "annex 2 §5.4 2 working_days", "annex 2 §5.5 1 working_days",
        ]  # fmt: skip

    def test_both_contradictory_check_limits_are_declared_with_their_paragraphs(self) -> None:
        (check,) = [c for c in INFRASTRUCTURE.contradictions if c.code == "check-term"]
        assert {r.value: r.paragraph for r in check.readings} == {
            "5-working-days": "annex 2 §5.2", "7-working-days": "annex 2 §8.2",
        }  # fmt: skip
        assert check.in_use == "7-working-days"

    def test_action_limits_add_up_to_the_stated_total(self) -> None:
        assert INFRASTRUCTURE.total
        assert sum(a.term.count for a in INFRASTRUCTURE.actions if a.term and a.term.unit == "working_days") == 11
        assert INFRASTRUCTURE.total.term.count == 11

    def test_check_and_convene_are_one_action_performed_by_two_services(self) -> None:
        (action,) = {INFRASTRUCTURE.steps[code][0].code for code in ("check", "convene")}
        assert action == "check-and-agenda"
        assert {STEP_KINDS[INFRASTRUCTURE.steps[code][1].kind].service for code in ("check", "convene")} == {
            "intake",
            "commission",
        }


class TestShymkentInnovation:
    def test_innovation_has_nine_actions_with_the_acts_time_limits(self) -> None:
        assert list_time_limits(INNOVATION) == [
            "annex 1 §5.1 20 minutes", "annex 1 §5.2 1 hours", "annex 1 §5.3 2 working_days",
            "annex 1 §5.4 5 working_days", "annex 1 §5.5 60 working_days", "annex 1 §5.6 10 working_days",
            "annex 1 §5.7 3 working_days", "annex 1 §5.8 1 working_days", "annex 1 §5.9 10 working_days",
        ]  # fmt: skip

    def test_check_has_a_time_limit_only_for_a_refusal(self) -> None:
        assert [a.code for a in INNOVATION.actions if a.term_for] == ["check"]
        assert INNOVATION.steps["check"][0].term_for == StepPrecondition(step="check", outcome="refused")

    def test_materials_go_to_the_institute_within_five_days_of_receipt(self) -> None:
        action, _ = INNOVATION.steps["send"]
        assert action.term
        assert action.term.count == 5
        moment = action.runs_from
        assert moment
        assert moment.moment == "receipt"

    def test_decision_and_all_protocol_steps_are_one_action(self) -> None:
        steps = ("decide", "draw-protocol", "sign-protocol", "approve-protocol")
        assert {INNOVATION.steps[code][0].code for code in steps} == {"protocol"}


# Taken from the legal texts: each action's paragraph, time limit and starting moment.
EXPECTED_ACTIONS = {
    "karaganda-2019/innovation-projects": [
        "§6.1 20 minutes receipt", "§6.2 1 working_days register", "§6.3 3 working_days check",
        "§6.4 60 working_days send", "§6.5 10 working_days examine", "§6.6 3 working_days last sit",
        "§6.7 1 working_days approve-protocol", "§6.8 10 working_days last approve-protocol",
    ],
    "atyrau-2019/grants": [
        "annex 2 §5.1 20 minutes receipt", "annex 2 §5.2 20 minutes register", "annex 2 §5.3 5 working_days assign",
        "annex 2 §5.4 10 working_days convene", "annex 2 §5.5 10 working_days approve-protocol",
        "annex 2 §5.6 1 working_days prepare-result", "annex 2 §5.7 2 working_days sign-result",
    ],
    "atyrau-2019/infrastructure": [
        "annex 3 §5.1 20 minutes receipt", "annex 3 §5.2 20 minutes register", "annex 3 §5.3 5 working_days assign",
        "annex 3 §5.4 5 working_days convene", "annex 3 §5.5 1 working_days approve-protocol",
    ],
    "shymkent-2019/new-business-ideas": [
        "annex 1 §5.1 20 minutes receipt", "annex 1 §5.2 1 hours register", "annex 1 §5.3 2 working_days assign",
        "annex 1 §5.4 3 working_days call-close", "annex 1 §5.5 10 working_days convene",
        "annex 1 §5.6 3 working_days last sit", "annex 1 §5.7 2 working_days last draw-protocol",
        "annex 1 §5.8 1 working_days approve-protocol", "annex 1 §5.9 10 working_days last approve-protocol",
    ],
    "shymkent-2019/infrastructure": [
        "annex 2 §5.1 20 minutes receipt", "annex 2 §5.2 1 hours register", "annex 2 §5.3 5 working_days assign",
        "annex 2 §5.4 1 working_days convene", "annex 2 §5.5 3 working_days decide",
        "annex 2 §5.6 2 working_days sign-protocol",
    ],
}  # fmt: skip
EXPECTED_CONTRACT_PARTIES = {
    "example-grants-2026/innovation": ("provider", "applicant"),
    "example-2026/competition": ("provider", "applicant"),
    "karaganda-2019/new-business-ideas": ("provider", "financial-agency", "applicant"),
    "karaganda-2019/innovation-projects": ("provider", "national-institute", "applicant"),
    "shymkent-2019/new-business-ideas": ("provider", "financial-agency", "applicant"),
    "shymkent-2019/innovation-projects": ("provider", "financial-agency", "applicant"),
}


class TestBuiltInActsMatchTheirTexts:
    @pytest.mark.parametrize("code", EXPECTED_ACTIONS)
    def test_actions_have_the_time_limits_and_moments_of_the_legal_text(self, code: str) -> None:
        assert [
            f"{a.paragraph} {a.term.count} {a.term.unit} {moment.moment or moment.first or f'last {moment.latest}'}"
            for a in EDITIONS[code].procedure.actions
            if a.term and (moment := a.runs_from)
        ] == EXPECTED_ACTIONS[code]

    @pytest.mark.parametrize("code", sorted(EDITIONS))
    def test_contract_parties_match_the_legal_text(self, code: str) -> None:
        parties = [s.parts for _, s in EDITIONS[code].procedure.steps.values() if s.kind == "sign-contract"]
        assert parties == ([EXPECTED_CONTRACT_PARTIES[code]] if code in EXPECTED_CONTRACT_PARTIES else [])

    def test_shymkent_infrastructure_has_two_days_for_a_refusal_and_no_approval(self) -> None:
        steps = EDITIONS["shymkent-2019/infrastructure"].procedure.steps
        (other,) = steps["check"][0].other_terms
        assert (str(other.outcome), other.term.count) == ("check.refused", 2)
        assert "approve-protocol" not in steps

    def test_atyrau_head_signs_the_result_only_for_grants(self) -> None:
        assert "sign-result" in EDITIONS["atyrau-2019/grants"].procedure.steps
        assert "sign-result" not in EDITIONS["atyrau-2019/infrastructure"].procedure.steps


class TestSozakHardship:
    def test_hardship_actions_have_the_acts_time_limits(self) -> None:
        procedure = EDITIONS["sozak-2015/hardship"].procedure
        assert list_time_limits(procedure) == [
            "§13 -", "§15 1 working_days", "§16 2 working_days", "§16 2 working_days", "§19 1 working_days",
            "§20 2 working_days", "§21 8 working_days", "§22 3 working_days",
        ]  # fmt: skip

    def test_decision_has_twenty_days_if_another_body_was_consulted(self) -> None:
        (other,) = EDITIONS["sozak-2015/hardship"].procedure.steps["determine"][0].other_terms
        assert (str(other.outcome), other.term.count) == ("inquire.asked", 20)
        assert other.runs_from
        assert other.runs_from.moment == "receipt"

    def test_hardship_benefits_have_the_acts_amounts_in_mci(self) -> None:
        gives = EDITIONS["sozak-2015/hardship"].procedure.gives
        assert gives
        assert {benefit.paragraph: str(benefit.mci) for benefit in gives.what if benefit.code != "wheelchair-indoor"} == {
            "§9.1": "50", "§9.2": "1", "§9.3": "21.9", "§9.4": "72", "§9.5": "1", "§9.6": "15", "§9.7": "100",
            "§9.8": "26", "§9.10": "1", "§9.11": "300", "§9.12": "100",
        }  # fmt: skip
        assert [benefit.paragraph for benefit in gives.what if benefit.up_to] == ["§9.10", "§9.11", "§9.12"]


GRANT_PROCEDURES = sorted(code for code, e in EDITIONS.items() if "amount" in e.procedure.form.project["properties"])


@pytest.mark.parametrize("code", GRANT_PROCEDURES)
class TestGrantProcedures:
    def test_form_and_documents_from_the_service_standard_are_marked_assumed(self, code: str) -> None:
        procedure = EDITIONS[code].procedure
        is_in_own_text = EDITIONS[code].act.code == "example-2026"
        assert any(entry.assumed for entry in procedure.documents) == procedure.form.assumed != is_in_own_text

    def test_form_schema_is_valid_and_takes_the_amount_as_decimal_text(self, code: str) -> None:
        schema = EDITIONS[code].procedure.form.project
        Draft202012Validator.check_schema(schema)
        texts = dict.fromkeys(schema["required"], "Су құбыры")
        assert Draft202012Validator(schema).is_valid(texts | {"amount": "3000000.00"})
        for invalid_amount in (3000000.0, "3 000 000", "-1", "0.5", "1.005", "1e6", ""):
            assert not Draft202012Validator(schema).is_valid(texts | {"amount": invalid_amount})


@pytest.mark.parametrize("code", sorted(EDITIONS))
class TestBuiltInProcedures:
    def test_act_is_in_force_on_its_demonstration_day(self, code: str) -> None:
        edition = EDITIONS[code]
        assert edition.act.in_force.includes_day(edition.procedure.demonstration.starts_on)

    def test_documents_and_grounds_cite_a_paragraph_or_are_marked_assumed(self, code: str) -> None:
        procedure = EDITIONS[code].procedure
        assert all(entry.assumed or entry.paragraph for entry in (*procedure.documents, *procedure.refusal_grounds))
        assert procedure.body is None or procedure.body.rules.assumed or EDITIONS[code].act.example

    def test_all_deadlines_can_be_computed_in_the_acts_calendar(self, code: str) -> None:
        edition = EDITIONS[code]
        days = get_calendar(edition.act.zone, edition.act.calendar)
        starts_on = edition.procedure.demonstration.starts_on
        assert days.is_working_day(starts_on)
        opening = days.get_working_intervals(starts_on)[0][0]
        timed = [action.term for action in edition.procedure.actions if action.term]
        assert timed or [action.until for action in edition.procedure.actions if action.until]
        assert all(compute_deadline(opening, term, days).at > opening for term in timed)

    def test_procedure_can_end_with_a_refusal_or_its_result(self, code: str) -> None:
        procedure = EDITIONS[code].procedure
        assert {end.outcome for end in procedure.ends} == {"refused", procedure.result}

    def test_procedure_has_its_official_names_in_kazakh(self, code: str) -> None:
        procedure = EDITIONS[code].procedure
        body = [procedure.body.title] if procedure.body else []
        for names in (procedure.title, procedure.provider.title, *body):
            assert names.kk == "Арнайы комиссия" or set(names.kk.lower()) & set("әғқңөұүһі")
            assert names.ru != names.kk != names.en


Change = Callable[[dict[str, Any]], object]

INVALID_PROCEDURES: list[tuple[str, Change, str]] = [
    ("a word that the format doesn't know", lambda p: p.update(deadline=3), "Extra inputs are not permitted"),
    ("an action without paragraph", lambda p: p["actions"][1].pop("paragraph"), "name the paragraph"),
    ("a term without its moment", lambda p: p["actions"][1].pop("from"), "a time limit and the moment"),
    ("a moment without a term", lambda p: p["actions"][1].pop("term"), "a time limit and the moment"),
    ("two units in a term", lambda p: p["actions"][1]["term"].update(hours=1), "exactly one of"),
    ("two moments", lambda p: p["actions"][1]["from"].update(latest="check"), "exactly one of moment, first, latest"),
    ("a kind that no service carries", lambda p: p["actions"][1]["steps"][0].update(kind="bless"), "unknown kind"),
    ("a step after none", lambda p: p["actions"][1]["steps"][0].update(after=["bless"]), "no step bless"),
    ("an outcome that its kind never has", lambda p: p["ends"][2].update(after=["check.signed"]), "never ends signed"),
    ("two steps of one code", lambda p: p["actions"].append(p["actions"][0]), "two steps have the same code"),
    ("a term from no step", lambda p: p["actions"][1].update({"from": {"first": "bless"}}), "no step bless"),
    ("parts from no step", lambda p: p["actions"][5]["steps"][0].update(parts_from="bless"), "no step bless"),
    ("a role that nobody has", lambda p: p["actions"][1].update(actor="bishop"), "actor"),
    ("no reading in use", lambda p: p["contradictions"][0].update(in_use="other"), "not one of the readings"),
    ("a contradiction of one reading", lambda p: p["contradictions"][0]["readings"].pop(), "at least 2 items"),
    ("a name without Kazakh", lambda p: p["title"].pop("kk"), "title.kk"),
    ("a name that says nothing in Russian", lambda p: p["title"].update(ru=""), "title.ru"),
    ("a paragraph in words", lambda p: p["actions"][1].update(paragraph="paragraph 5"), "write a paragraph as §5.3"),
]  # fmt: skip


class TestInvalidProcedure:
    @pytest.mark.parametrize(
        ("description", "change", "message"), INVALID_PROCEDURES, ids=[r[0] for r in INVALID_PROCEDURES]
    )
    def test_invalid_procedure_is_rejected_with_its_file_name(
        self, description: str, change: Change, message: str, tmp_path: Path
    ) -> None:
        data = procedure_data()
        change(data)
        (tmp_path / "act.yaml").write_text((BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/act.yaml").read_text())
        (tmp_path / "wrong.yaml").write_text(yaml.safe_dump(data))
        with pytest.raises(InvalidRegulation, match=message) as refused:
            load_editions_from_act_folder(tmp_path)
        assert {error.path.name for error in refused.value.errors} == {"wrong.yaml"}

    def test_key_that_yaml_reads_as_boolean_is_rejected(self, tmp_path: Path) -> None:
        text = (BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/act.yaml").read_text().replace("{day:", "{on:")
        (tmp_path / "act.yaml").write_text(text)
        with pytest.raises(InvalidRegulation, match="registered"):
            load_editions_from_act_folder(tmp_path)


WORKING_TIME_YAML = (
    'working_time: {karaganda-region: {week: [mon], hours: ["09:00", "18:00"], break: ["13:00", "14:00"]}}'
)


class TestInvalidAct:
    @pytest.mark.parametrize(
        ("old", "new", "message"),
        [
            ("zone: Asia/Almaty", "zone: Asia/Nowhere", "unknown time zone"),
            ("calendar: kz-2015", "calendar: kz-1999", "kz-1999"),
            ("until: 2020-08-08", "until: 2019-08-10", "must be after since"),
            ("zone:", f"{WORKING_TIME_YAML}\nzone:", "name the paragraph, or mark it assumed"),
            ("zone:", WORKING_TIME_YAML.replace('"09:00"', "9") + "\nzone:", "write the hour in quotes"),
        ],
    )
    def test_act_with_invalid_zone_calendar_dates_or_hours_is_rejected(
        self, old: str, new: str, message: str, tmp_path: Path
    ) -> None:
        text = (BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/act.yaml").read_text()
        assert old in text
        (tmp_path / "act.yaml").write_text(text.replace(old, new))
        with pytest.raises(InvalidRegulation, match=message):
            load_editions_from_act_folder(tmp_path)


class TestEdition:
    def test_edition_digest_does_not_depend_on_key_order(self) -> None:
        edition = EDITIONS["karaganda-2019/new-business-ideas"]
        backwards = dict(reversed(procedure_data().items()))
        again = RegulationEdition(act=edition.act, procedure=Procedure.model_validate(backwards))
        assert to_published_edition(again).digest == to_published_edition(edition).digest

    def test_edition_digest_changes_when_a_time_limit_changes(self) -> None:
        edition = EDITIONS["karaganda-2019/new-business-ideas"]
        changed = procedure_data()
        changed["actions"][1]["term"] = {"working_days": 3}
        other = RegulationEdition(act=edition.act, procedure=Procedure.model_validate(changed))
        assert to_published_edition(other).digest != to_published_edition(edition).digest

    @pytest.mark.parametrize("code", sorted(EDITIONS))
    def test_edition_round_trips_through_its_canonical_text(self, code: str) -> None:
        published = to_published_edition(EDITIONS[code])
        assert parse_edition(published.text).edition == EDITIONS[code]
        assert to_published_edition(published.edition).digest == published.digest
        assert json.loads(published.text)["procedure"]["code"] == code.split("/")[1]

    def test_procedure_is_immutable(self) -> None:
        with pytest.raises(ValidationError, match="frozen"):
            BUSINESS_IDEAS.code = "other"  # type: ignore[misc]


class TestLegacyEdition:
    """Older editions give the protocol's signers as two readings, one of which is in use."""

    def test_edition_with_legacy_signer_readings_still_loads(self) -> None:
        data = json.loads(to_published_edition(EDITIONS["karaganda-2019/new-business-ideas"]).text)
        readings = [{"value": "all", "paragraph": "§5.6"}, {"value": "present", "assumed": True}]
        data["procedure"]["body"]["signers"] = {"code": "signers", "readings": readings, "in_use": "present"}
        signers = parse_edition(json.dumps(data)).edition.procedure.body.signers
        assert (signers.who, signers.paragraph, signers.assumed) == ("present", None, True)


class TestKaragandaAct:
    def test_act_is_in_force_from_its_first_day_to_the_day_before_its_end(self) -> None:
        # Published on 30 July 2019 (assumed): ten days pass, 31 July to 9 August; the repeal likewise, 28 July 2020.
        in_force = EDITIONS["karaganda-2019/new-business-ideas"].act.in_force
        days = [date(2019, 8, 9), date(2019, 8, 10), date(2020, 8, 7), date(2020, 8, 8)]
        assert [in_force.includes_day(day) for day in days] == [False, True, True, False]
        assert in_force.assumed


class TestOperatorRegulationsFolder:
    def test_regulations_folder_without_an_act_is_an_error(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("REGLAMENT_REGULATIONS", str(tmp_path))
        with pytest.raises(InvalidRegulation, match=r"there is no act\.yaml in this folder"):
            load_all_editions()

    def test_operator_act_cannot_reuse_a_built_in_code(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        (tmp_path / "act.yaml").write_text((BUILT_IN_LEGAL_ACTS_DIR / "atyrau-2019/act.yaml").read_text())
        (tmp_path / "grants.yaml").write_text((BUILT_IN_LEGAL_ACTS_DIR / "atyrau-2019/grants.yaml").read_text())
        monkeypatch.setenv("REGLAMENT_REGULATIONS", str(tmp_path))
        with pytest.raises(InvalidRegulation, match="atyrau-2019/grants already exists"):
            load_all_editions()

    def test_operator_acts_are_loaded_with_the_built_in_ones(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        act = (
            (BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/act.yaml")
            .read_text()
            .replace("code: karaganda-2019", "code: invented-2030")
        )
        (tmp_path / "act.yaml").write_text(act)
        (tmp_path / "ideas.yaml").write_text(yaml.safe_dump(procedure_data()))
        monkeypatch.setenv("REGLAMENT_REGULATIONS", str(tmp_path))
        assert set(load_all_editions()) == {*EDITIONS, "invented-2030/new-business-ideas"}
