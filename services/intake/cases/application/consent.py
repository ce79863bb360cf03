"""The form field with which an applicant consents to the processing of personal data (law 94-V, article 8)."""

from typing import Any

from services.intake.identity.account.erasure import get_case_retention_years
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.available_commands.fields import checkbox_field
from shared.web.household import needs_household_data


def build_data_consent_checkbox_schema(
    edition: RegulationEdition, language: Language, *, at_counter: bool
) -> dict[str, Any]:
    """Return the JSON schema of the checkbox with which an applicant consents to the processing of personal data.

    The text says who processes which data, for what purpose, who receives it and how long it is kept. If the procedure
    asks about the household, the applicant also confirms that its members have agreed. The last paragraph confirms the
    contacts for notices.
    """
    texts, has_household = load_display_names("consent"), needs_household_data(edition.procedure)
    rows = edition.procedure.form.household_rows
    params = {
        "provider": edition.procedure.provider.title,
        "service": get_display_names(edition).service,
        "years": get_case_retention_years(),
        "columns": "; ".join(getattr(column.title, language) for column in rows.fields) if rows else "",
    }
    household = ["household-answers"] if rows else ["household"] if has_household else []
    parts = ("operator", "purpose", "data", *household, "recipients", "period", "contacts")
    title = texts["applicant-and-household" if at_counter else "own-and-household"]
    return checkbox_field(
        title=title.render(language, {}) if has_household else None,
        description="\n\n".join(texts[part].render(language, params) for part in parts),
    )
