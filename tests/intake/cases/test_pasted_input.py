"""Tests that numbers and codes are accepted with the invisible marks, spaces and dashes that pasting brings along."""

from collections.abc import Callable
from datetime import UTC, date, datetime
from typing import Any

import pytest
from pydantic import TypeAdapter, ValidationError

from services.intake.cases.application.commands import Phone
from services.intake.cases.draft.commands import SetDraftFormAnswers
from services.intake.cases.draft.content import DraftContent, list_documents_to_upload
from services.intake.identity.account.commands import Email
from shared.identity.digests import normalize_one_time_code
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file
from shared.tables.iban import parse_iban
from shared.texts.pasted_numbers import keep_only_case_numbers
from shared.web.commands import InputDate, PlausibleDate
from shared.web.person_fields import IinOrBin

INVISIBLE_MARKS = "\u202a\u202c\u200b\u200e\u2066\u2069\ufeff\u00ad\u2060\u061c\ufe0f"


def make_reader(field_type: Any) -> Callable[[str], Any]:
    return TypeAdapter(field_type).validate_python


def read_event_date(text: str) -> str:
    return SetDraftFormAnswers(project={"happened_on": text}).project["happened_on"]


@pytest.mark.parametrize(
    ("read", "typed", "expected"),
    [
        (make_reader(Phone), "\uff0b7\u00a0701\u2009555\u221201\u201123", "+77015550123"),
        (make_reader(IinOrBin), "900101\u2013300\u202f01\uff17", "900101300017"),
        (make_reader(Email), "as\u2011kar@example.kz\u00a0", "as-kar@example.kz"),
        (make_reader(PlausibleDate), "2019\u201112\u201105", date(2019, 12, 5)),
        (make_reader(InputDate), "2019\u201112\u201105", date(2019, 12, 5)),
        (read_event_date, "15.11.2015", "15.11.2015"),
        (parse_iban, "KZ86\u2011125K\u00a0ZT50 0410 0100", "KZ86125KZT5004100100"),
        (normalize_one_time_code, "7k3qd\u2014m0xrt\u00a09ab", "7K3QDM0XRT9AB"),
        (keep_only_case_numbers, "KRG/2019/ 000042", "KRG/2019/000042"),
    ],
)
def test_marks_are_dropped_around_and_inside(read: Callable[[str], Any], typed: str, expected: object) -> None:
    assert {read(f"{mark}{typed[:4]}{mark}{typed[4:]}{mark}") for mark in INVISIBLE_MARKS} == {expected}


@pytest.mark.parametrize("typed", ["+7 701 555 01 2", "+7 701 555 01 234", "007 701 555 01 2", "8 701 555 01 2"])
def test_phone_needs_exactly_ten_digits_after_the_seven(typed: str) -> None:
    with pytest.raises(ValidationError):
        make_reader(Phone)(typed)


def test_foreign_phone_may_have_another_length() -> None:
    assert make_reader(Phone)("+998 90 123 45 67") == "+998901234567"


def test_draft_that_was_stored_with_a_short_phone_can_still_be_filed() -> None:
    procedure = load_procedure_file(BUILT_IN_LEGAL_ACTS_DIR / "karaganda-2019/infrastructure.yaml").edition.procedure
    content = DraftContent(
        applicant={"kind": "citizen", "name": "Әлия", "phone": "+7701555012", "language": "kk", "household": []},
        project={"title": "Нан"},
        documents={document.code: "0" * 64 for document in list_documents_to_upload(procedure.documents)},
    )
    command = content.to_registration_command(
        procedure.documents, "a/b", "900101300017", datetime(2019, 12, 2, tzinfo=UTC)
    )
    assert command.applicant.phone == "+7701555012"
