import re
from datetime import datetime
from string import Formatter
from typing import get_args
from zoneinfo import ZoneInfo

import pytest

from shared.calendar import explanation
from shared.calendar.reason import DeadlineReason, DeadlineReasonCode, Locale, load_deadline_explanation_texts

ALMATY = ZoneInfo("Asia/Almaty")
LANGUAGES = {"kk", "ru", "en"}


def render_plain(reason: DeadlineReason, locale: Locale) -> str:
    """Render a reason with ordinary spaces. Babel puts narrow no-break spaces before "г." and "ж."."""
    return reason.render(locale, ALMATY).replace("\u202f", " ")


class TestReasonTexts:
    def test_reason_codes_and_sentences_match_exactly(self) -> None:
        assert set(get_args(DeadlineReasonCode)) == set(load_deadline_explanation_texts()["sentences"])

    @pytest.mark.parametrize("part", ["sentences", "units", "holidays"])
    def test_reason_texts_exist_in_three_languages(self, part: str) -> None:
        assert {name: set(words) for name, words in load_deadline_explanation_texts()[part].items()} == dict.fromkeys(
            load_deadline_explanation_texts()[part], LANGUAGES
        )

    def test_reason_uses_the_same_placeholders_in_each_language(self) -> None:
        for code, words in load_deadline_explanation_texts()["sentences"].items():
            fields = {frozenset((f, s) for _, f, s, _ in Formatter().parse(text) if f) for text in words.values()}
            assert len(fields) == 1, code

    def test_no_letter_is_attached_to_a_placeholder(self) -> None:
        for words in load_deadline_explanation_texts()["sentences"].values():
            for text in words.values():
                assert not re.search(r"\}[\w'’-]|[\w'’-]\{", text), text


class TestReasonWithInstant:
    REASON = DeadlineReason(code="due", params={"at": "2019-03-14T12:30:00Z"})

    @pytest.mark.parametrize(
        ("locale", "sentence"),
        [
            ("kk", "Мерзімнің соңы: 2019 ж. 14 наурыз, 18:30"),
            ("ru", "Срок истекает: 14 марта 2019 г., 18:30"),
            ("en", "Due 14 March 2019, 18:30"),
        ],
    )
    def test_instant_is_rendered_in_local_time(self, locale: Locale, sentence: str) -> None:
        assert render_plain(self.REASON, locale) == sentence

    def test_instant_shows_seconds_only_if_not_zero(self) -> None:
        reason = DeadlineReason(code="due", params={"at": "2019-03-14T12:30:05Z"})
        assert render_plain(reason, "en") == "Due 14 March 2019, 18:30:05"


class TestReasonWithNumber:
    @pytest.mark.parametrize(
        ("count", "ru", "en"),
        [
            ("1", "1 рабочий день", "1 working day"),
            ("3", "3 рабочих дня", "3 working days"),
            ("11", "11 рабочих дней", "11 working days"),
        ],
    )
    def test_number_uses_the_plural_form_of_the_language(self, count: str, ru: str, en: str) -> None:
        reason = DeadlineReason(code="term-working-days", params={"count": count})
        assert render_plain(reason, "ru") == f"Срок: {ru}"
        assert render_plain(reason, "en") == f"Term: {en}"
        assert render_plain(reason, "kk") == f"Мерзімі: {count} жұмыс күні"


class TestReasonWithHoliday:
    def test_holiday_is_named_in_each_language(self) -> None:
        reason = DeadlineReason(code="holiday", params={"days": "2019-03-21/2019-03-23", "holiday": "nauryz"})
        assert render_plain(reason, "kk").endswith("2019 ж. 21 наурыз – 2019 ж. 23 наурыз, Наурыз мейрамы")
        assert (
            render_plain(reason, "ru") == "Праздник не считается: 21 марта 2019 г. – 23 марта 2019 г., Наурыз мейрамы"
        )
        assert render_plain(reason, "en") == "Holiday, not counted: 21 March 2019 – 23 March 2019, Nauryz"


class TestStoredReason:
    def test_reason_round_trips_through_json(self) -> None:
        reason = DeadlineReason(code="first-day-not-counted", params={"days": "2019-03-20"})
        assert DeadlineReason.model_validate_json(reason.model_dump_json()) == reason

    def test_instants_are_stored_as_iso_text_in_utc(self) -> None:
        assert (
            datetime.fromisoformat(explanation.format_utc(datetime(2019, 3, 14, 18, 30, tzinfo=ALMATY))).utcoffset()
            is not None
        )
        assert explanation.format_utc(datetime(2019, 3, 14, 18, 30, tzinfo=ALMATY)) == "2019-03-14T12:30:00Z"
