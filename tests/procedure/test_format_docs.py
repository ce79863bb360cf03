"""Tests that the format's documentation and JSON Schema match the code: the example loads, and every act validates."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
from jsonschema import Draft202012Validator

from reglament.examples.loading import read_example_case
from services.intake.regulations.lint.coverage import list_subparagraph_coverage
from services.intake.regulations.lint.report import lint_procedure, load_procedures_for_lint
from shared.case.deadlines.completed_steps import list_completed_actions
from shared.identity.roles import Role
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_editions_from_act_folder
from shared.procedure.kinds import STEP_KINDS
from shared.procedure.schema import render_schema_files
from shared.texts.bundled_yaml import load_bundled_yaml
from tests.procedure.simulation import SimulatedCase
from tests.support.api_description import compile_schema

FORMAT_DOCS = "".join(
    (BUILT_IN_LEGAL_ACTS_DIR.parents[1] / "docs/regulations" / name).read_text()
    for name in ("example.md", "procedures.md")
)


@pytest.fixture
def example_act(tmp_path: Path) -> Path:
    """A folder with the example act, procedure and case, copied from the documentation."""
    act, procedure, case = re.findall(r"```yaml\n(.*?)```", FORMAT_DOCS, re.S)[:3]
    (tmp_path / "act.yaml").write_text(act)
    (tmp_path / "support.yaml").write_text(procedure)
    (tmp_path / "cases/support").mkdir(parents=True)
    (tmp_path / "cases/support/refused.yaml").write_text(case)
    return tmp_path


class TestDocumentedExample:
    def test_documented_example_loads_without_undeclared_lint_findings(self, example_act: Path) -> None:
        (text,) = load_procedures_for_lint(example_act)
        assert lint_procedure(text).undeclared_lint_findings == []

    def test_documented_example_covers_every_sub_item_of_its_act(self, example_act: Path) -> None:
        (text,) = load_procedures_for_lint(example_act)
        assert [c.paragraph for c in list_subparagraph_coverage(text) if not c.entries] == []

    def test_documented_example_case_has_the_expected_outcome_and_deadlines(self, example_act: Path) -> None:
        (published,) = load_editions_from_act_folder(example_act)
        example_case = read_example_case(example_act / "cases/support/refused.yaml", published.edition.procedure)
        simulated = SimulatedCase(published, example_case)
        ended = simulated.case.progress.ended
        assert ended
        assert ended.outcome == example_case.expect.outcome
        completed = list_completed_actions(published.edition.procedure, simulated.events, simulated.case.progress)
        assert [(a.action.code, a.started_at, a.due_at, a.completed_at) for a in completed] == [
            (e.code, *(simulated.parse_instant(at) for at in (e.started_at, e.due_at, e.completed_at)))
            for e in example_case.expect.actions
        ]


class TestFormatDocumentation:
    def test_docs_list_every_step_kind_with_its_service(self) -> None:
        for kind, step_kind in STEP_KINDS.items():
            assert re.search(rf"\| .*`{kind}`.* \| .*{step_kind.service}.* \|", FORMAT_DOCS), kind

    def test_docs_list_the_allowed_roles_of_each_step_kind(self) -> None:
        rows = [row for row in FORMAT_DOCS.splitlines() if row.startswith("| `")]
        officials = {Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY}
        for kind, step_kind in STEP_KINDS.items():
            (row,) = [r for r in rows if f"`{kind}`" in r.split("|")[1] and step_kind.service in r.split("|")[2]]
            roles_cell = row.split("|")[3].strip()
            listed = officials if roles_cell == "official" else set(re.findall(r"`(.*?)`", roles_cell))
            assert listed == set(step_kind.roles) - {Role.SYSTEM}, kind

    def test_docs_mention_every_role_of_the_built_in_procedures(self) -> None:
        roles = {s["role"] for _, data in ACT_FILES for a in data.get("actions", ()) for s in a["steps"]}
        assert roles <= set(Role)
        assert all(f"`{role}`" in FORMAT_DOCS for role in roles)


def _load_act_files() -> list[tuple[Path, dict[str, Any]]]:
    """Load every YAML file of the built-in acts, with dates as strings."""
    return [
        (p, json.loads(json.dumps(load_bundled_yaml(p), default=str)))
        for p in sorted(BUILT_IN_LEGAL_ACTS_DIR.glob("*/*.yaml"))
    ]


ACT_FILES = _load_act_files()


class TestPublishedSchema:
    @pytest.mark.parametrize("name", ["act.schema.json", "procedure.schema.json"])
    def test_schema_is_valid(self, name: str) -> None:
        Draft202012Validator.check_schema(json.loads((BUILT_IN_LEGAL_ACTS_DIR / name).read_text()))

    @pytest.mark.parametrize(("path", "data"), ACT_FILES, ids=lambda v: v.stem if isinstance(v, Path) else "")
    def test_every_built_in_file_validates_against_the_schema(self, path: Path, data: dict[str, Any]) -> None:
        name = "act.schema.json" if path.name == "act.yaml" else "procedure.schema.json"
        schema = json.loads((BUILT_IN_LEGAL_ACTS_DIR / name).read_text())
        assert [e.message for e in compile_schema(schema).iter_errors(data)] == []

    def test_schema_rejects_an_unknown_key(self) -> None:
        schema = json.loads((BUILT_IN_LEGAL_ACTS_DIR / "procedure.schema.json").read_text())
        data = next(data for path, data in ACT_FILES if path.name != "act.yaml")
        assert not Draft202012Validator(schema).is_valid(data | {"deadline": 3})

    @pytest.mark.parametrize("path", render_schema_files(), ids=lambda p: p.name)
    def test_committed_schema_matches_the_code(self, path: Path) -> None:
        assert path.read_text() == render_schema_files()[path], "run python -m reglament.published"
