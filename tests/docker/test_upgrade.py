"""The manual's commands upgrade an installation of the previous release under Docker."""

import pytest

from tests.benchmarks.releases import PREVIOUS_COMMIT, extract_release
from tests.deploy.manual_commands import INSTALL, UPGRADE
from tests.docker.host import open_docker_host
from tests.docker.office import FIRST_OPERATOR, install, list_granted_cases, play_case, read_first_operators_name

pytestmark = [pytest.mark.exhaustive, pytest.mark.server, pytest.mark.timeout(2400)]


async def test_cases_and_accounts_survive_an_upgrade():
    async with open_docker_host() as host:
        with extract_release(PREVIOUS_COMMIT) as release:
            release.chmod(0o755)
            host.environment["PYTHONPATH"] = str(release)
            host.check_out(PREVIOUS_COMMIT, umask="022")  # That release's containers cannot read a stricter clone.
            casework = await install(host, release, [line for line in INSTALL if "maintenance" not in line])
            earlier = await play_case(host, casework)
        del host.environment["PYTHONPATH"]

        stop, *upgrade = UPGRADE
        host.note_leftovers()
        host.run(stop)
        host.check_out()
        await host.follow(upgrade)

        later = await play_case(host, casework)
        assert await list_granted_cases(host, casework) == {earlier, later}
        assert await read_first_operators_name(host) == FIRST_OPERATOR["name"]
