"""Who can be named as living with the applicant."""

import pytest

from services.intake.application.commands import RelativeGiven
from services.intake.application.household import against
from shared.procedure.editions import ACTS, load_act
from tests.intake.counter import IIN, OTHER_IIN

BIN = "990140000384"


@pytest.mark.parametrize(("number", "told"), [(OTHER_IIN, []), (IIN, ["named-twice"]), (BIN, ["not-of-the-household"])])
def test_a_member_of_the_household_is_another_person(number: str, told: list[str]) -> None:
    [procedure] = [p.edition.procedure for p in load_act(ACTS / "sozak-2015") if p.edition.procedure.means]
    assert [one.code() for one in against([RelativeGiven(number=number, name="Аружан")], IIN, procedure)] == told
