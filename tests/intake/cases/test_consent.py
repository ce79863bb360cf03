"""The consent field says who processes which data, why and for how long."""

import pytest

from services.intake.cases.application.consent import build_data_consent_checkbox_schema
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES, Language
from shared.web.household import needs_household_data

EDITIONS = {code: published.edition for code, published in load_all_editions().items()}
GRANT = EDITIONS["karaganda-2019/new-business-ideas"]
HARDSHIP = next(edition for edition in EDITIONS.values() if needs_household_data(edition.procedure))


@pytest.mark.parametrize("language", LANGUAGES)
def test_consent_names_the_provider_the_service_and_the_period(language: Language) -> None:
    description = build_data_consent_checkbox_schema(GRANT, language, at_counter=False)["description"]
    assert getattr(GRANT.procedure.provider.title, language) in description
    assert getattr(get_display_names(GRANT).service, language) in description
    assert " 5 " in description


def test_form_confirms_the_contacts() -> None:
    assert "contacts are correct" in build_data_consent_checkbox_schema(GRANT, "en", at_counter=True)["description"]


@pytest.mark.parametrize("at_counter", [True, False])
def test_household_is_mentioned_only_where_the_procedure_asks_about_it(at_counter: bool) -> None:
    assert (
        "household members agreed" in build_data_consent_checkbox_schema(HARDSHIP, "en", at_counter=at_counter)["title"]
    )
    assert "household" not in str(build_data_consent_checkbox_schema(GRANT, "en", at_counter=at_counter))
