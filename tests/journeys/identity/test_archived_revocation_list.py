"""An operator downloads a revocation list that is too large to be embedded in a signed document."""

import pytest

from reglament.operate.eds import _fetch_archived_revocation_list
from shared.eds.revocation_list_archive import archive_revocation_list
from shared.eds.revocation_lists import verify_revocation_list
from tests.eds.keys import FakeAuthority, build_list_entries, build_revocation_list
from tests.journeys.installation import Installation


@pytest.mark.parametrize("entries", [2000, pytest.param(800_000, marks=pytest.mark.exhaustive)])
async def test_list_is_found_in_the_service_that_stored_it(installation: Installation, entries: int) -> None:
    root = FakeAuthority("rsa").root
    content = build_revocation_list(root, encoded_entries=build_list_entries(entries))
    stored = verify_revocation_list(content, [root.certificate])
    assert await _fetch_archived_revocation_list(installation.operator, stored.digest) is None
    await archive_revocation_list(installation.system.nodes["commission"].store.pool, stored)
    assert (
        await _fetch_archived_revocation_list(installation.operator, stored.digest) == content
    ) is True  # no diff of megabytes
