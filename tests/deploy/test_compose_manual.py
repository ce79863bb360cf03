"""The manual's commands for Docker exist. `make test-docker` runs them."""

from tests.deploy.manual_commands import BACK_UP, INSTALL, RESTORE, UPGRADE
from tests.support.invocations import is_valid_invocation


def test_maintenance_container_is_given_existing_commands() -> None:
    manual = (*INSTALL, *BACK_UP, *UPGRADE, *RESTORE)
    lines = [line.partition(" maintenance ")[2] for line in manual if " maintenance " in line]
    assert [is_valid_invocation(line.split()) for line in lines] == [True] * 5
