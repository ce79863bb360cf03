"""Tests of the members of the applicant's household."""

from typing import Any

import pytest

from services.intake.cases.application.documents import build_unsigned_application_pdf
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_editions_from_act_folder
from shared.web.household import HouseholdMemberInput, check_household
from tests.intake.agencies.registers import read_case
from tests.intake.intake_client import IIN, OTHER_IIN, IntakeClient

BIN = "990140000384"


@pytest.mark.parametrize(
    ("number", "expected_codes"), [(OTHER_IIN, []), (IIN, ["named-twice"]), (BIN, ["not-of-the-household"])]
)
def test_household_member_cannot_be_the_applicant_or_an_organisation(number: str, expected_codes: list[str]) -> None:
    [procedure] = [
        p.edition.procedure
        for p in load_editions_from_act_folder(BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015")
        if p.edition.procedure.means
    ]
    assert [
        refusal.code()
        for refusal in check_household([HouseholdMemberInput(number=number, name="Аружан")], IIN, procedure)
    ] == expected_codes


async def test_application_form_names_the_household(counter: IntakeClient, hardship_body: dict[str, Any]) -> None:
    body = hardship_body | {"counter": "provider", "household": [{"number": OTHER_IIN, "name": "Аружан"}]}
    application = (await counter.post("/applications", body, provider="sozak-social")).json()["id"]
    form = build_unsigned_application_pdf(await read_case(counter, application), specimen=True)
    assert f"Аружан ({OTHER_IIN})" in str(form.values)
