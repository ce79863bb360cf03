"""Tests of the NCALayer emulator that demonstrations use."""

import pytest

from reglament.demo.certificate_authority import DemoCertificateAuthority
from reglament.demo.ncalayer import handle_ncalayer_message
from tests.eds.keys import NOW
from tests.support.stores import FixedClock


@pytest.mark.parametrize("args", [None, {}, {"data": 1}, {"data": "қ", "signingParams": {"decode": True}}])
def test_emulator_refuses_invalid_requests_like_ncalayer(args: object) -> None:
    message = {"module": "kz.gov.pki.knca.basics", "method": "sign", "args": args}
    response = handle_ncalayer_message(message, DemoCertificateAuthority(b"somebody's", FixedClock()), NOW)
    assert (response["status"], response["code"]) == (False, "INVOCATION_ERROR")
