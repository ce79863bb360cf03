"""Tests of what the portal tells its script to ask of NCALayer."""

import json
from types import SimpleNamespace
from typing import Any

import pytest

from services.portal.eds import signing_request_for_command
from tests.eds.keys import IIN


@pytest.mark.parametrize(("production", "whose"), [(True, {"iin": IIN}), (False, {"iin": IIN, "chain": []})])
async def test_ncalayer_checks_the_key_itself_for_production_authorities(production: bool, whose: Any) -> None:
    async def read(path: str) -> dict[str, Any]:
        return {"production": production} if path.endswith("/sessions/authority") else {"number": IIN}

    response = await signing_request_for_command(SimpleNamespace(api=SimpleNamespace(read=read)), "a", None)
    assert json.loads(response.body) == {"text": "a", "whose": whose, "stamp": True}
