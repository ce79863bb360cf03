"""Setting up the demo's people and body in an installation that already has others."""

from datetime import timedelta

from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES
from shared.procedure.editions import load_all_editions
from tests.journeys.installation import Installation, parse_karaganda_time
from tests.support.whole_system import PROCEDURE

EARLIER = parse_karaganda_time("2017-11-01 09:00")
"""A time before any other seat in this installation begins."""


class TestDemoBodyAmongOthers:
    async def test_demo_people_get_their_own_body_once(self, installation: Installation) -> None:
        published = load_all_editions()[PROCEDURE]
        procedure = published.edition.procedure
        request = {"kind": procedure.body.kind, "provider": procedure.provider.code}
        empty = await installation.send_ok(installation.operator, "/api/commission/v1/bodies", request)

        stage = await DemoEnvironment(installation.http, installation.operator, published).prepare_demo_data(EARLIER)

        body = await installation.get(installation.operator, f"/api/commission/v1/bodies/{stage.body}")
        assert stage.body != empty["id"]
        assert {seat["account"] for seat in body["seats"]} >= {
            stage.accounts[member] for member in COMMISSION_MEMBER_USERNAMES
        }
        assert {seat["since"] for seat in body["seats"]} == {(EARLIER - timedelta(days=365)).date().isoformat()}

        again = DemoEnvironment(installation.http, installation.operator, published)
        assert (await again.prepare_demo_data(EARLIER + timedelta(days=10))).body == stage.body
