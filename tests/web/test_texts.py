"""Every refusal has a text in three languages, and every text belongs to a refusal."""

import re
import string
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Literal
from zoneinfo import ZoneInfo

import pytest
from pydantic import BaseModel, Field, ValidationError

from docs.builder.reference.errors import find_all_refusals
from shared.contracts.topics import TOPICS
from shared.identity.number import IdentificationNumberWarning
from shared.identity.roles import Role
from shared.refusal import Refused
from shared.tables.refusals import TableImportError
from shared.texts.languages import LANGUAGES, choose_locale
from shared.texts.texts import (
    TrilingualText,
    load_display_names,
    load_field_error_texts,
    load_problem_texts,
    render_field_error_text,
    render_problem_text,
)


class Cat(BaseModel):
    kind: Literal["cat"]


class Dog(BaseModel):
    kind: Literal["dog"]


class AllConstraints(BaseModel):
    """A model with one field for each error text that includes a value from the error."""

    short: str = Field(min_length=2)
    long: str = Field(max_length=2)
    shape: str = Field(pattern="^a$")
    one: Literal["a", "b"]
    role: Role
    above: int = Field(gt=1)
    floor: int = Field(ge=1)
    below: int = Field(lt=1)
    ceiling: int = Field(le=1)
    few: list[int] = Field(min_length=1)
    many: list[int] = Field(max_length=1)
    money: Decimal = Field(decimal_places=2)
    pet: Cat | Dog = Field(discriminator="kind")


INVALID_VALUES = {
    "short": "a",
    "long": "abc",
    "shape": "b",
    "one": "c",
    "role": "x",
    "above": 1,
    "floor": 0,
    "below": 1,
    "ceiling": 2,
    "few": [],
    "many": [1, 2],
    "money": "0.001",
    "pet": {"kind": "cow"},
}
REFUSALS_WITHOUT_FIELD = {
    *("BodyTooSmall", "NobodyMayPreside", "SecretaryIsParty", "OwnBenefit", "SelfGrantForbidden"),  # several commands
    "FreshLoginNeeded",  # one of its commands has no password to enter
    *("InvalidInput", "InvalidApplicationFormAnswers", "AnswersNotValid"),  # each of its errors names its own field
    *("AnswersTooLarge", "RowsAlreadyExamined", "CorrectionChangesSteps"),  # about all answers together
    *("DateTooFarFromToday", "SumAboveCeiling", "RoleCannotBeLimited"),  # the field is set where it is raised
    *("InvalidAccountActivationCode", "PasswordCodeNotAccepted"),  # does not reveal which of three fields is wrong
    *("IdempotencyKeyReused", "SubmissionChannelNotAllowed", "RegistrationFieldNotFound"),  # about the whole request
    *("ImportFileHasInvalidRows", "UnknownEvaluationSheetRow", "InvalidLegalActFiles"),  # about a file or a query
    "CalculationFailed",  # about a formula
    "TooManyToExport",  # about all filters together
    *("CallCodeAlreadyUsed", "OpenedCallKeepsItsCode"),  # about a file, or the field is set where it is raised
    *("ProblemAtLegalActFileLine", "ProblemInLegalActFile"),  # the field is set where the file is read
    *(
        "WrongOrganisationKind",
        "ConflictingValuesInOneReport",
        "ReportedDataDoesNotMatchYear",
    ),  # about one of many facts, which the message names
}
ROOT = Path(__file__).parents[2]
NAME_KINDS = sorted(file.stem for file in (ROOT / "shared/texts/names").glob("*.yaml"))


def get_placeholders(text: TrilingualText | None) -> dict[str, set[str]]:
    if text is None:
        return {}
    by_language: dict[str, set[str]] = {}
    for language in LANGUAGES:
        by_language[language] = {name for _, name, _, _ in string.Formatter().parse(getattr(text, language)) if name}
    return by_language


class TestRefusalDefinitions:
    def test_refusal_codes_are_unique(self) -> None:
        codes = [refusal.text_key() for refusal in find_all_refusals()]
        assert sorted(codes) == sorted(set(codes))

    def test_refusals_and_texts_match_one_to_one(self) -> None:
        assert {refusal.text_key() for refusal in find_all_refusals()} == set(load_problem_texts())

    def test_every_refusal_has_a_docstring(self) -> None:
        assert [refusal.__name__ for refusal in find_all_refusals() if not refusal.__doc__] == []

    def test_refusal_params_match_placeholders_in_each_language(self) -> None:
        for refusal in find_all_refusals():
            text = load_problem_texts().get(refusal.text_key())
            parts = [get_placeholders(part) for part in (text.title, text.detail, text.fix)] if text else []
            for language in LANGUAGES if text else ():
                placeholder_names = set().union(*(part.get(language, set()) for part in parts))
                assert set(refusal.param_names) == placeholder_names, (refusal.code(), language)

    def test_input_refusals_name_the_field_to_highlight(self) -> None:
        """A refusal that is a ValueError is exempt, because the field's own validator raises it."""
        of_input = {r for r in find_all_refusals() if r.status == 422 and not issubclass(r, ValueError)}
        without_field = {r.__name__ for r in of_input if not r.field and not issubclass(r, TableImportError)}
        assert without_field == REFUSALS_WITHOUT_FIELD

    def test_refusal_rejects_undeclared_params(self) -> None:
        with pytest.raises(TypeError):
            Refused(surprise=1)


DEVELOPER_ERROR_CODES = {
    "bad-after",
    "bad-cursor",
    "bad-version",
    "key-needed",
    "key-reused",
    "unknown-feed-cursor",
    "malformed",
    "method-not-allowed",
    "not-sent-before",
    "not-to-be-tried",
    "unknown-route",
}
"""Refusals that no page can cause. They are addressed to API developers, as are the field errors below."""
DEVELOPER_FIELD_ERRORS = {"json", "object", "identifier"}
TECHNICAL_WORD_PATTERN = re.compile(r"(?<![A-Za-z.])[a-z]{2,}|[A-Z][a-z]+-[A-Z]|JSON|UUID|SHA|API")
"""Matches technical names in Kazakh or Russian text: headers, and lowercase Latin words such as fields, codes and URLs.

Program names and file extensions are allowed, because users know them.
"""


class TestUserFacingTexts:
    def test_user_facing_texts_contain_no_technical_names(self) -> None:
        text_parts = [
            (t.title, t.detail, t.fix) for code, t in load_problem_texts().items() if code not in DEVELOPER_ERROR_CODES
        ]
        text_parts += [
            (text.what, text.how)
            for code, text in load_field_error_texts().items()
            if code not in DEVELOPER_FIELD_ERRORS
        ]
        sentences = [
            getattr(part, language) for parts in text_parts for part in parts if part for language in ("kk", "ru")
        ]
        assert [
            sentence for sentence in sentences if TECHNICAL_WORD_PATTERN.search(re.sub(r"{[^}]*}", "", sentence))
        ] == []

    def test_errors_of_sittings_and_benefits_have_no_latin_letters_in_kazakh_or_russian(self) -> None:
        codes = [r.text_key() for r in find_all_refusals() if r.__module__.startswith("services.commission.")]
        parts = [part for code in codes for _, part in load_problem_texts()[code] if part]
        sentences = [re.sub(r"{[^}]*}", "", sentence) for part in parts for sentence in (part.kk, part.ru)]
        assert len(sentences) > 100
        assert [sentence for sentence in sentences if re.search("[A-Za-z]", sentence)] == []


class TestTextCatalog:
    def test_every_text_differs_in_each_language(self) -> None:
        texts = [part for text in load_problem_texts().values() for part in (text.title, text.detail, text.fix) if part]
        texts += [part for text in load_field_error_texts().values() for part in (text.what, text.how)]
        assert [text for text in texts if len({text.kk, text.ru, text.en}) < 3] == []

    def test_field_texts_have_the_same_placeholders_in_each_language(self) -> None:
        for text in load_field_error_texts().values():
            for part in (text.what, text.how):
                assert len({frozenset(placeholder_names) for placeholder_names in get_placeholders(part).values()}) == 1

    def test_field_texts_can_be_filled_from_the_validation_error(self) -> None:
        with pytest.raises(ValidationError) as raised:
            AllConstraints.model_validate(INVALID_VALUES)
        errors = raised.value.errors()
        assert len(errors) == len(INVALID_VALUES)
        for error in errors:
            for language in LANGUAGES:
                assert "{" not in "".join(render_field_error_text(error["type"], language, error.get("ctx", {})))

    def test_each_field_error_type_has_only_one_text(self) -> None:
        types = [error_type for text in load_field_error_texts().values() for error_type in text.types]
        assert sorted(types) == sorted(set(types))

    @pytest.mark.parametrize("kind", NAME_KINDS)
    def test_every_names_file_loads(self, kind: str) -> None:
        assert load_display_names(kind)

    def test_every_role_and_every_warning_has_a_name(self) -> None:
        assert set(load_display_names("roles")) == set(Role)
        assert set(load_display_names("number-warnings")) == set(IdentificationNumberWarning)


class TestTextParameters:
    def test_codes_are_shown_by_their_translated_names(self) -> None:
        ended = {"outcome": "refused", "ended_at": "2019-12-10T18:30:00+06:00"}
        assert render_problem_text("case-ended", "ru", ended).detail == (
            "Завершено: 10 декабря 2019\u202fг., 18:30. Исход: Отказано."
        )

    def test_people_without_names_are_shown_as_a_count(self) -> None:
        text_parts = render_problem_text("opinions-missing", "en", {"experts": ["an-id", "another"]})
        assert text_parts.detail == "Opinions still to come: 2."

    def test_roles_are_shown_by_their_translated_names(self) -> None:
        text_parts = render_problem_text("wrong-role", "ru", {"roles": (Role.HEAD, Role.EXECUTOR)})
        assert text_parts.detail == "Нужные роли: руководитель услугодателя, ответственный исполнитель."

    def test_utc_time_is_shown_with_its_zone(self) -> None:
        text_parts = render_problem_text("stale", "en", {"current": datetime(2019, 3, 14, 18, 30, tzinfo=UTC)})
        assert text_parts.detail == "Its version is now 14 March 2019, 18:30 UTC."

    def test_local_time_is_shown_without_a_zone(self) -> None:
        text_parts = render_problem_text(
            "stale", "en", {"current": datetime(2019, 3, 14, 18, 30, tzinfo=ZoneInfo("Asia/Almaty"))}
        )
        assert text_parts.detail == "Its version is now 14 March 2019, 18:30."


def test_every_integration_event_has_a_display_name() -> None:
    assert set(load_display_names("events")) == {topic.fact.name() for topic in TOPICS}


class TestAcceptLanguage:
    @pytest.mark.parametrize(
        ("header", "language"),
        [
            (None, "kk"),
            ("", "kk"),
            ("de, fr;q=0.5", "kk"),
            ("*", "kk"),
            ("ru", "ru"),
            ("ru-KZ,ru;q=0.9,en;q=0.8", "ru"),
            ("en;q=0.3, ru;q=0.7", "ru"),
            ("de, en;q=0.1", "en"),
            ("ru;q=0, en;q=0.1", "en"),
            ("en, ru", "en"),
            ("ru;q=x, kk;q=2, en;q=nan", "kk"),
            (";;,,;q=", "kk"),
        ],
    )
    def test_most_preferred_supported_language_is_chosen(self, header: str | None, language: str) -> None:
        assert choose_locale(header) == language
