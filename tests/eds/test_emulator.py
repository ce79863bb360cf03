"""What a demonstration has in NCALayer's place."""

import pytest

from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.ncalayer import answer
from tests.eds.keys import NOW
from tests.support.stores import FixedClock


@pytest.mark.parametrize("args", [None, {}, {"data": 1}, {"data": "қ", "signingParams": {"decode": True}}])
def test_what_it_cant_sign_is_refused_as_ncalayer_does(args: object) -> None:
    message = {"module": "kz.gov.pki.knca.basics", "method": "sign", "args": args}
    said = answer(message, DemonstrationAuthority(b"somebody's", FixedClock()), NOW)
    assert (said["status"], said["code"]) == (False, "INVOCATION_ERROR")
