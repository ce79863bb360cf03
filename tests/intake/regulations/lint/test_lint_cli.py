"""Tests of the `reglament lint` and `reglament procedures` commands."""

import json
import re
import shutil
from pathlib import Path

import pytest

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from tests.intake.regulations.lint.command_line import run_cli
from tests.support.cli import run_reglament

KARAGANDA = BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019"


@pytest.fixture
def act_copy(tmp_path: Path) -> Path:
    """A temporary copy of Karaganda's act that the test may modify."""
    return Path(shutil.copytree(KARAGANDA, tmp_path / "karaganda-2019"))


def replace_in_file(path: Path, old: str, new: str) -> None:
    text = path.read_text()
    assert old in text
    path.write_text(text.replace(old, new))


class TestLintOfBuiltInActs:
    def test_lint_exits_0_and_shows_each_contradictions_readings(self) -> None:
        result = run_cli("lint", "--json")
        assert result.exit_code == 0
        by_code = {p["procedure"]: p for p in json.loads(result.stdout)["procedures"]}
        assert len(by_code) == 14
        (finding,) = [f for f in by_code["karaganda-2019/infrastructure"]["findings"] if f["rule"] == "two-terms"]
        assert finding["paragraphs"] == ["annex 2 §8.2", "annex 2 §5.2"]
        assert {r["value"] for r in finding["declared"]["readings"]} == {"5-working-days", "7-working-days"}
        assert finding["declared"]["in_use"] == "7-working-days"

    def test_declared_contradiction_without_a_finding_is_shown_as_by_reading(self) -> None:
        assert "by reading  guarantees" in run_cli("lint", KARAGANDA).stdout

    def test_built_in_acts_cover_every_sub_item(self) -> None:
        result = run_cli("lint", "--coverage", "--json")
        assert result.exit_code == 0
        covered = json.loads(result.stdout)
        # Counted in the texts: actions, results, participants and portal, section by section.
        assert {c["procedure"]: len(c["sub_items"]) for c in covered} == {
            "atyrau-2019/grants": 7 + 4 + 11,
            "atyrau-2019/infrastructure": 5 + 4 + 11,
            "example-2026/competition": 2 + 3,
            "example-2026/hardship": 4 + 3 + 6 + 3,
            "example-grants-2026/innovation": 0,  # it has no text
            "karaganda-2019/infrastructure": 5 + 5 + 3 + 5 + 16,
            "karaganda-2019/innovation-projects": 8 + 8 + 3 + 8 + 6,
            "karaganda-2019/new-business-ideas": 8 + 8 + 3 + 8 + 6,
            "shymkent-2019/infrastructure": 6 + 6 + 5 + 6 + 11,
            "shymkent-2019/innovation-projects": 9 + 8 + 5 + 8 + 11,
            "social-code-2026/targeted-assistance": 0,  # the Code is not a regulation with numbered actions
            "sozak-2015/memorial-days": 12,
            "sozak-2015/hardship": 5 + 3 + 4,  # documents, grounds to refuse, grounds to stop
            "shymkent-2019/new-business-ideas": 9 + 9 + 5 + 9 + 11,
        }
        assert all(not c["missing"] and not c["astray"] for c in covered)


class TestLintOfAFolder:
    def test_undeclared_contradiction_exits_1(self, act_copy: Path) -> None:
        replace_in_file(
            act_copy / "infrastructure.yaml",
            '    shows: ["two-terms:check-and-agenda=7-working-days/5-working-days", "sum:total=11/9"]\n',
            "",
        )
        result = run_cli("lint", act_copy)
        assert result.exit_code == 1
        assert "UNDECLARED  two-terms:check-and-agenda" in result.stdout
        covered = run_cli("lint", act_copy, "--coverage")
        assert covered.exit_code == 1
        assert "undeclared contradictions: two-terms:check-and-agenda=7-working-days/5-working-days" in covered.stdout

    @pytest.mark.parametrize("command", [("lint",), ("act", "publish")])
    @pytest.mark.parametrize("name", ["words", "papers/infrastructure", "evaluation"])
    def test_unreadable_subfolder_does_not_pass_for_a_missing_one(
        self, act_copy: Path, command: tuple[str, ...], name: str
    ) -> None:
        """A link to itself stops root too, as missing permissions stop other users."""
        shutil.rmtree(folder := act_copy / name, ignore_errors=True)
        folder.parent.mkdir(exist_ok=True)
        folder.symlink_to(folder.name)
        result = run_reglament(*command, str(act_copy))
        expected = f"{act_copy / Path(name).parts[0]}: this folder can't be read (Too many levels of symbolic links)"
        assert (result.returncode, expected in result.stderr) == (2, True), result.stderr

    def test_uncited_sub_item_exits_1(self, act_copy: Path) -> None:
        replace_in_file(act_copy / "act.yaml", 'paragraph: "annex 2 §5", items: 5', 'paragraph: "annex 2 §5", items: 6')
        result = run_cli("lint", act_copy, "--coverage")
        assert result.exit_code == 1
        assert "sub-items without data: annex 2 §5.6" in result.stdout

    def test_citation_of_a_missing_paragraph_exits_1(self, act_copy: Path) -> None:
        replace_in_file(act_copy / "infrastructure.yaml", 'paragraph: "annex 2 §5.3"', 'paragraph: "annex 2 §5.9"')
        result = run_cli("lint", act_copy, "--coverage")
        assert result.exit_code == 1
        assert "actions.sitting (annex 2 §5.9)" in result.stdout
        plain = run_cli("lint", act_copy)
        assert plain.exit_code == 1
        expected = "karaganda-2019/infrastructure: actions.sitting is at annex 2 §5.9, which the act doesn't have"
        assert expected in plain.stdout.splitlines()

    def test_unknown_key_exits_2_with_its_location(self, act_copy: Path) -> None:
        replace_in_file(act_copy / "act.yaml", "zone:", "unknown_key: true\nzone:")
        line = (act_copy / "act.yaml").read_text().splitlines().index("unknown_key: true") + 1
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert f"act.yaml:{line}: unknown_key" in result.stderr
        (error,) = json.loads(run_cli("lint", act_copy, "--json").stdout)["errors"]
        assert (Path(error["file"]).name, error["line"]) == ("act.yaml", line)

    def test_section_for_an_unknown_procedure_is_reported_with_its_location(self, act_copy: Path) -> None:
        replace_in_file(
            act_copy / "act.yaml", "procedure: infrastructure, about: actions", "procedure: infra, about: actions"
        )
        lines = (act_copy / "act.yaml").read_text().splitlines()
        line = next(n for n, text in enumerate(lines, 1) if "procedure: infra, about" in text)
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert f"act.yaml:{line}: sections." in result.stderr
        assert (
            "procedure: the act has no procedure infra; there are: infrastructure, innovation-projects,"
            in result.stderr
        )

    @pytest.mark.parametrize(
        ("day", "call_fields", "expected"),
        [
            (
                "2019-11-24",
                "",
                "2019-11-24 is not a working day; name a working day when the act is in force and any call is open",
            ),
            ("2019-08-09", "", "2019-08-09: the act isn't in force"),
            ("2020-02-28", "opens: 2020-02-03 09:00:00, closes: 2020-02-28 00:00:00", "2020-02-28: no call is open"),
        ],
    )
    def test_demonstration_date_on_which_filing_is_impossible_is_reported(
        self, act_copy: Path, day: str, call_fields: str, expected: str
    ) -> None:
        path = act_copy / "new-business-ideas.yaml"
        replace_in_file(path, "starts_on: 2019-11-25", f"starts_on: {day}")
        shutil.rmtree(act_copy / "cases/new-business-ideas")
        path.write_text(
            path.read_text()
            + (f"calls: {{assumed: true, announced: [{{code: a, {call_fields}}}]}}\n" if call_fields else "")
        )
        line = next(n for n, text in enumerate(path.read_text().splitlines(), 1) if f"starts_on: {day}" in text)
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert f"new-business-ideas.yaml:{line}: demonstration.starts_on: {expected}" in result.stderr

    def test_working_hours_of_an_unknown_provider_are_reported(self, act_copy: Path) -> None:
        hours = '{week: [mon], hours: ["09:00", "18:00"], break: ["13:00", "14:00"], assumed: true}'
        with (act_copy / "act.yaml").open("a") as act:
            act.write(f"working_time:\n  karaganda: {hours}\n")
        line = len((act_copy / "act.yaml").read_text().splitlines())
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert f"act.yaml:{line}: working_time.karaganda: no procedure of the act has this provider" in result.stderr

    @pytest.mark.parametrize(
        ("old", "new", "expected"),
        [
            ("office: fire", "office: water", "the act has no office water; there are: sanitary, fire"),
            (
                "{kind: check,",
                "{kind: check, office: fire,",
                "check is always done by the provider",
            ),
        ],
    )
    def test_invalid_office_of_a_step_is_reported(self, tmp_path: Path, old: str, new: str, expected: str) -> None:
        folder = Path(shutil.copytree(Path(__file__).parents[3] / "reglament/mysal-2023", tmp_path / "mysal"))
        replace_in_file(folder / "guest-house.yaml", old, new)
        result = run_cli("lint", folder)
        assert result.exit_code == 2
        assert f"office: {expected}" in result.stderr

    def test_applicants_time_to_pay_is_not_counted_in_the_total(self) -> None:
        """The check has 2 days, the notice 1 day and the decision 2 working days.

        The applicant's 5 days to pay do not count.
        """
        result = run_cli("lint", Path(__file__).parents[3] / "reglament/mysal-2023")
        assert "the total, 15 days: the actions use other units, 3 days, 2 working days, 15 minutes" in result.stdout

    def test_invalid_yaml_exits_2_and_names_the_line(self, act_copy: Path) -> None:
        replace_in_file(act_copy / "act.yaml", "zone: Asia/Almaty", "zone: [Asia/Almaty")
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert re.search(r"act\.yaml:\d+: this isn't YAML", result.stderr)

    def test_all_invalid_files_of_an_act_are_reported(self, act_copy: Path) -> None:
        replace_in_file(act_copy / "act.yaml", "zone:", "unknown_key: true\nzone:")
        for name in ("infrastructure.yaml", "new-business-ideas.yaml"):
            replace_in_file(act_copy / name, "channels: [paper, portal]", "channels: [paper, pigeon]")
        result = run_cli("lint", act_copy, "--json")
        assert result.exit_code == 2
        errors = json.loads(result.stdout)["errors"]
        assert {(Path(e["file"]).name, e["where"]) for e in errors} == {
            ("act.yaml", "unknown_key"),
            ("infrastructure.yaml", "channels.1"),
            ("new-business-ideas.yaml", "channels.1"),
        }
        assert all(e["line"] for e in errors)

    def test_invalid_files_of_several_acts_are_all_reported(self, tmp_path: Path) -> None:
        for name in ("karaganda-2019", "atyrau-2019"):
            shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / name, tmp_path / name)
            replace_in_file(
                tmp_path / name / "infrastructure.yaml", "channels: [paper, portal]", "channels: [paper, pigeon]"
            )
        result = run_cli("lint", tmp_path)
        assert result.exit_code == 2
        assert [line.split("infrastructure.yaml")[0] for line in result.stderr.splitlines()] == [
            f"{tmp_path}/atyrau-2019/",
            f"{tmp_path}/karaganda-2019/",
        ]

    def test_unknown_placeholder_in_a_message_exits_2_with_its_location(self, act_copy: Path) -> None:
        valid_text = "{kk: Тіркелді, ru: Зарегистрирована, en: Registered}"
        invalid_text = "{kk: '№ {number}', ru: '№ {nummer}', en: 'No. {number}'}"
        path = act_copy / "infrastructure.yaml"
        before = len(path.read_text().splitlines())
        path.write_text(
            f"{path.read_text()}messages:\n  registered:\n    title: {valid_text}\n    text: {invalid_text}\n"
        )
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert (
            f"infrastructure.yaml:{before + 4}: messages.registered.text.ru: {{nummer}} is not available in this message"
            in result.stderr
        )

    def test_folder_without_an_act_exits_2(self, tmp_path: Path) -> None:
        result = run_cli("lint", tmp_path)
        assert result.exit_code == 2
        assert "there is no act.yaml" in result.stderr


class TestLintOfExampleCases:
    BREAKING_EDITS = (
        ("do: check,", "do: ceck,", "acts.1.do: unknown action ceck; known: register, assign, check"),
        ("do: check,", "do: assign,", "acts.1.do: no action of this procedure has a step of the kind assign"),
        ("do: register,", "do: check,", "acts.0.do: a case begins with register"),
        (
            "outcome: refused, ground",
            "outcome: denied, ground",
            "acts.1.outcome: Input should be 'admitted', 'missed', 'positive', 'negative', 'complete', 'asked', 'granted',",
        ),
        ("outcome: refused, ground: inc", "ground: inc", "acts.1.do: give the outcome of check"),
        ("ground: incomplete-package", "ground: late", "acts.1.ground: name the ground of the refusal, one of:"),
        (
            'at: "2019-11-27 17:00"',
            'at: "27 November"',
            'acts.1.at: write the date and time as "2019-11-25 10:00"',
        ),
        ('at: "2019-11-27 17:00"', 'at: "2019-11-27T17:00Z"', "acts.1.at: write the local time"),
        ("acts:", "deeds:", "deeds: Extra inputs are not permitted: unknown key"),
        ("{code: check,", "{code: checking,", "expect.actions.1.code: there is no action checking"),
    )

    @pytest.mark.parametrize(("old", "new", "expected"), BREAKING_EDITS, ids=[w[2] for w in BREAKING_EDITS])
    def test_invalid_example_case_is_reported_with_file_line_and_fix(
        self, act_copy: Path, old: str, new: str, expected: str
    ) -> None:
        case = act_copy / "cases/new-business-ideas/refused.yaml"
        replace_in_file(case, old, new)
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        line = next(n for n, text in enumerate(case.read_text().splitlines(), 1) if new in text)
        assert f"refused.yaml:{line}: {expected}" in result.stderr

    def test_cases_folder_of_an_unknown_procedure_is_reported(self, act_copy: Path) -> None:
        (act_copy / "cases/infrastructure").rename(act_copy / "cases/infra")
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert "cases/infra: the act has no procedure of this name; there are: infrastructure," in result.stderr

    def test_unknown_contract_party_is_reported(self, act_copy: Path) -> None:
        replace_in_file(
            act_copy / "cases/new-business-ideas/granted.yaml", "party: financial-agency", "party: national-institute"
        )
        assert "name who signs, one of: provider, financial-agency, applicant" in run_cli("lint", act_copy).stderr

    def test_backdating_a_step_that_cannot_be_backdated_is_reported(self, act_copy: Path) -> None:
        replace_in_file(
            act_copy / "cases/new-business-ideas/granted.yaml",
            "{do: notify, ",
            '{do: notify, stated: "2019-12-06 11:00", ',
        )
        assert (
            "only these actions can be backdated: check, draw-protocol, approve-protocol"
            in run_cli("lint", act_copy).stderr
        )


def _without_sections(act: Path) -> list[str]:
    return [
        line for line in (act / "act.yaml").read_text().splitlines() if "procedure:" not in line and line != "sections:"
    ]


class TestLintOfAFolderOfActs:
    @pytest.fixture
    def acts_folder(self, act_copy: Path) -> Path:
        """A folder that contains Karaganda's act. Tests add other acts to it."""
        return act_copy.parent

    def test_subfolder_with_yaml_but_no_act_file_is_refused(self, acts_folder: Path) -> None:
        (acts_folder / "rubbish").mkdir()
        (acts_folder / "rubbish/infrastructure.yaml").write_text("code: infrastructure\n")
        result = run_cli("lint", acts_folder)
        assert result.exit_code == 2
        assert "rubbish: there are YAML files here but no act.yaml" in result.stderr

    def test_file_with_the_yml_extension_is_refused(self, act_copy: Path) -> None:
        (act_copy / "infrastructure.yaml").rename(act_copy / "infrastructure.yml")
        result = run_cli("lint", act_copy)
        assert result.exit_code == 2
        assert "infrastructure.yml: the file name must end in .yaml; rename it" in result.stderr

    def test_duplicate_act_folder_is_refused(self, acts_folder: Path, act_copy: Path) -> None:
        shutil.copytree(act_copy, acts_folder / "again")
        result = run_cli("lint", acts_folder)
        assert result.exit_code == 2
        assert "karaganda-2019/infrastructure already exists" in result.stderr

    def test_two_acts_with_the_same_code_are_refused(self, acts_folder: Path, act_copy: Path) -> None:
        other = Path(shutil.copytree(act_copy, acts_folder / "more"))
        for path in other.glob("*.yaml"):
            if path.name != "infrastructure.yaml":
                path.unlink()
        (other / "act.yaml").write_text("\n".join(_without_sections(act_copy)))
        replace_in_file(other / "infrastructure.yaml", "code: infrastructure", "code: roads")
        shutil.rmtree(other / "cases")
        shutil.rmtree(other / "words")
        result = run_cli("lint", acts_folder)
        assert result.exit_code == 2
        assert f"the act karaganda-2019 already exists in {act_copy}; give this one another code" in result.stderr

    def test_copy_of_a_built_in_act_is_linted_with_a_warning(self, acts_folder: Path) -> None:
        result = run_cli("lint", acts_folder, "--json")
        assert result.exit_code == 0
        warnings = json.loads(result.stdout)["beside"]
        assert len(warnings) == 3
        assert all("already exists" in message for message in warnings)

    def test_two_providers_with_the_same_number_prefix_are_refused(self, acts_folder: Path) -> None:
        other = Path(shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "atyrau-2019", acts_folder / "atyrau-2019"))
        for path in (other / "grants.yaml", other / "infrastructure.yaml"):
            path.write_text(re.sub("number_prefix: [A-Z]+", "number_prefix: KRG", path.read_text()))
        result = run_cli("lint", acts_folder)
        assert result.exit_code == 2
        assert re.search("the prefix KRG is already used by (atyrau|karaganda)[a-z-]+; choose another", result.stderr)

    def test_subfolder_without_yaml_files_is_ignored(self, acts_folder: Path) -> None:
        (acts_folder / "notes").mkdir()
        (acts_folder / "notes/letter.txt").write_text("…")
        assert run_cli("lint", acts_folder).exit_code == 0


class TestProceduresCommand:
    def test_procedures_are_listed_by_code(self) -> None:
        result = run_cli("procedures", "list", "--json")
        assert [p["code"] for p in json.loads(result.stdout)][:2] == [
            "atyrau-2019/grants",
            "atyrau-2019/infrastructure",
        ]

    def test_procedures_are_listed_with_their_period_in_force(self) -> None:
        output_lines = run_cli("procedures", "list").stdout.splitlines()
        assert any(
            line.startswith("karaganda-2019/infrastructure  in force 2019-08-10 to 2020-08-08  ")
            for line in output_lines
        )

    def test_show_includes_portal_steps_and_contradictions(self) -> None:
        output = run_cli("procedures", "show", "shymkent-2019/new-business-ideas").stdout
        assert "annex 1 §5.4 convene" in output
        assert "3 working days from the close of the call" in output
        assert "portal p6 (annex 1 §11.10)" in output
        assert "in use from-the-close (annex 1 §5.4)" in output

    def test_show_includes_who_signs_the_protocol(self) -> None:
        assert (
            "signed by all members (§5.6)" in run_cli("procedures", "show", "karaganda-2019/new-business-ideas").stdout
        )
        council = run_cli("procedures", "show", "shymkent-2019/infrastructure").stdout
        assert "signed by the members present and the secretary (annex 2 §5.5, assumed)" in council

    def test_show_names_the_annex_of_unqualified_paragraphs(self) -> None:
        output = run_cli("procedures", "show", "karaganda-2019/new-business-ideas").stdout
        assert "paragraphs named without a part are those of annex 1" in output
        assert "without a part" not in run_cli("procedures", "show", "shymkent-2019/infrastructure").stdout

    def test_show_includes_lint_findings(self, act_copy: Path) -> None:
        output = run_cli("procedures", "show", "karaganda-2019/new-business-ideas").stdout
        assert "declared  own-result:sitting" in output
        replace_in_file(
            act_copy / "new-business-ideas.yaml", "    shows: [own-result:sitting, no-trigger:protocol]\n", ""
        )
        assert (
            "UNDECLARED  own-result:sitting"
            in run_cli("procedures", "show", act_copy / "new-business-ideas.yaml").stdout
        )

    def test_show_refuses_an_unknown_language(self) -> None:
        result = run_cli("procedures", "show", "atyrau-2019/grants", "--lang", "xx")
        assert result.exit_code == 2
        assert "there is no language xx; there are: kk, ru, en" in result.stderr

    def test_show_refuses_an_unknown_procedure_and_lists_the_known_ones(self) -> None:
        result = run_cli("procedures", "show", "astana-2019/grants")
        assert result.exit_code == 2
        assert "there are: atyrau-2019/grants" in result.stderr

    def test_diff_describes_the_change_between_two_editions(self, act_copy: Path) -> None:
        new = act_copy / "new-business-ideas.yaml"
        replace_in_file(
            new,
            "    term: {working_days: 2}\n    from: {first: register}",
            "    term: {hours: 4}\n    from: {first: register}",
        )
        result = run_cli("procedures", "diff", "karaganda-2019/new-business-ideas", new)
        assert result.exit_code == 0
        assert result.stdout.splitlines() == [
            "executor: action check (§5.2), time limit: changed from 2 working days to 4 hours"
        ]

    def test_diff_of_the_same_edition_reports_no_change(self) -> None:
        code = "atyrau-2019/grants"
        assert run_cli("procedures", "diff", code, code).stdout.strip() == "Nothing changed."
