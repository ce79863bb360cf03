"""Tests of who may be listed as a member of the applicant's household."""

import pytest

from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_editions_from_act_folder
from shared.web.household import HouseholdMemberInput, check_household
from tests.intake.intake_client import IIN, OTHER_IIN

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
