"""Signs that officials paste are printed, and a sign that cannot be is reported before the document is signed."""

from dataclasses import replace

import pytest
from pydantic import ValidationError

from services.commission.decisions.determination.commands import GrantApplication, RefuseApplication
from services.commission.sitting import commands as sitting
from services.expertise.report.commands import SubmitOfficialReport
from services.intake.cases.application.commands import RefuseApplicationAtIntake
from services.intake.cases.draft.commands import SetDraftFormAnswers
from services.intake.regulations.lint.signs import find_unprintable_characters_in_act
from shared.documents.fonts import find_unprintable_characters
from shared.documents.rendering import render_sample_pdf
from shared.documents.samples import build_sample_document
from shared.texts.pasted_signs import PRINTABLE_EQUIVALENT_BY_CHARACTER
from shared.texts.texts import render_problem_text
from tests.documents.pdf_text import extract_pdf_text
from tests.documents.sample_edition import EDITION


def test_pasted_signs_are_printed():
    signs = "≤≥≠≈±×√∞→⇒✓✗☑•▪►№₸½⅓²–—ĞİıÑŞŪ"
    reasons = f"{signs}\n\uf0b7\uf0a7\uf0fc\uf0d8\uf0a3✅✔\ufe0f⑪и\u0306"
    document = build_sample_document(EDITION, "refusal")
    text = extract_pdf_text(render_sample_pdf(replace(document, values={**document.values, "reasons": reasons})))
    assert f"{signs}•▪✓➢≤✓✔(11)й" in "".join(text.split())
    assert find_unprintable_characters(reasons) == []


def test_every_equivalent_of_a_pasted_sign_is_in_a_font():
    equivalents = set(PRINTABLE_EQUIVALENT_BY_CHARACTER.values())
    assert (
        find_unprintable_characters("".join(equivalents)),
        equivalents & PRINTABLE_EQUIVALENT_BY_CHARACTER.keys(),
    ) == ([], set())


@pytest.mark.parametrize(
    ("command", "field"),
    [
        (RefuseApplicationAtIntake, "reasons"),
        (RefuseApplication, "reasons"),
        (GrantApplication, "in_kind"),
        (SubmitOfficialReport, "findings"),
        (sitting.ConveneSitting, "place"),
        (sitting.RecordAgendaItemDiscussion, "note"),
        (sitting.CloseVote, "reasons"),
        (sitting.SignProtocol, "dissent"),
    ],
)
def test_official_is_told_the_field_and_the_sign_that_cannot_be_printed(command, field):
    with pytest.raises(ValidationError) as invalid:
        command.model_validate({field: "≤ 10 % 🚀"})
    [refused] = [error["ctx"]["error"] for error in invalid.value.errors() if error["loc"] == (field,)]
    assert render_problem_text(refused.code(), "en", refused.params).fix.endswith(": 🚀 (U+1F680).")


def test_applicant_may_write_any_sign():
    assert SetDraftFormAnswers(project={"title": "Наубайхана 🥖"}).project == {"title": "Наубайхана 🥖"}


def test_lint_names_the_line_of_an_unprintable_sign_unless_it_is_in_a_comment(tmp_path):
    (tmp_path / "act.yaml").write_text("code: act  # 📌\ntitle: {ru: Грант ≥ 🚀}\n")
    [warning] = find_unprintable_characters_in_act(tmp_path)
    assert (warning.line, warning.message) == (2, "a document can't print 🚀 (U+1F680); use words or other signs")
