"""The registration form's input is carried over to the form that turns a package away."""

from services.portal.cases.incomplete.prefill import prefill_missing_documents_form


def test_required_documents_without_sheets_or_a_file_are_ticked() -> None:
    options = [{"const": code, "needed": code != "optional"} for code in ("paper", "scan", "zero", "empty", "optional")]
    register = {"form": {"properties": {"documents": {"items": {"oneOf": options}}}}}
    typed = {"paper.sheets": "10", "scan.kept": "digest:scan.pdf", "zero.sheets": "0", "empty.sheets": " "}
    submitted = {f"documents.{name}": [value] for name, value in typed.items()}
    assert prefill_missing_documents_form(register, submitted)["missing"] == ["zero", "empty"]
