"""Tests that each error in a regulation file is reported once, with its line, in the terms of the format's
documentation.
"""

from pathlib import Path

import pytest

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, InvalidRegulation, load_procedure_file
from shared.procedure.kinds import STEP_KINDS

KARAGANDA_DIR = BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019"


def load_errors_after_edit(tmp_path: Path, name: str, old: str, new: str) -> tuple[list[str], int]:
    """Edit a copy of the Karaganda act and load it. Return the error messages and the number of the edited line."""
    for file in ("act.yaml", "new-business-ideas.yaml"):
        (tmp_path / file).write_text((KARAGANDA_DIR / file).read_text())
    text = (tmp_path / name).read_text()
    assert old in text
    (tmp_path / name).write_text(text.replace(old, new, 1))
    with pytest.raises(InvalidRegulation) as raised:
        load_procedure_file(tmp_path / "new-business-ideas.yaml")
    assert {error.path.name for error in raised.value.errors} == {name}
    return [f"{e.line}: {e.key_path}: {e.message}" for e in raised.value.errors], text[: text.index(old)].count(
        "\n"
    ) + 1


class TestErrorMessages:
    @pytest.mark.parametrize(
        ("old", "new", "key_path", "message"),
        [
            ("executor, after: [check.admitted]", "executor, after: [chek.admitted]", "actions.2.steps.0.after.0",
             "chek.admitted: there is no step chek; available: register, check, "),
            ("executor, after: [check.admitted]", "executor, after: [check.accepted]", "actions.2.steps.0.after.0",
             "check.accepted: a step of this kind never ends accepted; write one of: admitted, refused"),
            ("from: {first: register}", "from: {first: registered}", "actions.1.from.first",
             "there is no step registered; available: register,"),
            ("parts_from: draw-protocol", "parts_from: drawn", "actions.5.steps.0.parts_from", "there is no step drawn;"),
            ("{kind: sit, role: secretary, after: [convene]}", "{kind: convene, role: secretary, after: [convene]}",
             "actions.3.steps.0", "two steps have the same code, convene; give one of them a code of its own"),
            ("until: [check.refused, decide]", "until: [checked]", "withdrawal.until.0", "checked: there is no step checked;"),
            ("kind: convene, role: executor", "kind: convene, role: deputy-head", "actions.2.steps.0.role",
             "deputy-head can't do convene; name one of: chancellery, executor, head, secretary"),
        ],
    )  # fmt: skip
    def test_broken_step_reference_is_reported_on_its_line(
        self, tmp_path: Path, old: str, new: str, key_path: str, message: str
    ) -> None:
        errors, line = load_errors_after_edit(tmp_path, "new-business-ideas.yaml", old, new)
        assert [error for error in errors if error.startswith(f"{line}: {key_path}: {message}")]

    @pytest.mark.parametrize(
        ("name", "old", "new", "message"),
        [
            ("act.yaml", "zone: Asia/Almaty", "zone: Asia/Aktau",
             "zone: unknown time zone 'Asia/Aktau'; use a name of the tz database such as Asia/Almaty"),
            ("act.yaml", "calendar: kz-2015", "calendar: kz-2024", "calendar: unknown calendar 'kz-2024'; known: kz-2015"),
            ("new-business-ideas.yaml", "kind: convene,", "kind: resolve,",
             f"actions.2.steps.0.kind: unknown kind resolve; known: {', '.join(STEP_KINDS)}"),
            ("new-business-ideas.yaml", 'paragraph: "§5.3"', 'paragraph: "paragraph 5"',
             "actions.2.paragraph: 'paragraph 5' has the wrong format: write a paragraph as §5.3, or as annex 2 §8.2 if it "
             "is in another part"),
        ],
    )  # fmt: skip
    def test_invalid_value_is_reported_once_on_its_line(
        self, tmp_path: Path, name: str, old: str, new: str, message: str
    ) -> None:
        errors, line = load_errors_after_edit(tmp_path, name, old, new)
        assert errors == [f"{line}: {message}"]

    def test_unknown_role_error_lists_the_valid_roles(self, tmp_path: Path) -> None:
        new = "extension: {role: deputy-head, actions: {check: {working_days: 9}}, assumed: true}\nresult: contract"
        errors, line = load_errors_after_edit(tmp_path, "new-business-ideas.yaml", "result: contract", new)
        assert errors == [
            f"{line}: extension.role: unknown party deputy-head; available: chancellery, executor, head, "
            "secretary, applicant, institute-expert, member, chair, system, financial-agency, institute-head"
        ]


def test_number_with_leading_zero_is_decimal_not_octal(tmp_path: Path) -> None:
    sozak = BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015"
    (tmp_path / "act.yaml").write_text((sozak / "act.yaml").read_text())
    text = (sozak / "hardship.yaml").read_text()
    zeros = text.replace('mci: "50"', "mci: 050").replace("working_days: 20", "working_days: 020")
    (tmp_path / "hardship.yaml").write_text(zeros)
    assert load_procedure_file(tmp_path / "hardship.yaml").digest == load_procedure_file(sozak / "hardship.yaml").digest
