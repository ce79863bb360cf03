"""Words what the recipient of a benefit has to do, for the decision and its notice."""

from shared.case.case import Case
from shared.case.money.benefit_texts import TextByLanguage
from shared.contracts.calculation import Calculation
from shared.procedure.benefits import Duty
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import format_paragraph_reference


def list_recipient_duties(case: Case, calculation: Calculation | None) -> list[TextByLanguage]:
    """Return a sentence for each duty that applies by the answers of the decision's calculation."""
    answers = calculation.answers if calculation else {}
    duties = case.procedure.gives.duties if case.procedure.gives else ()
    return [
        {language: _word_duty(duty, language) for language in LANGUAGES}
        for duty in duties
        if duty.only_if is None or answers.get(duty.only_if) == "true"
    ]


def _word_duty(duty: Duty, language: Language) -> str:
    sentence = duty.title.text_by_language[language].rstrip(".")
    source = f" ({format_paragraph_reference(duty.paragraph, language)})" if duty.paragraph else ""
    return f"{sentence}{source}."
