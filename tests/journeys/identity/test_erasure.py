"""Erasing a person: afterwards no data identifies the person in any service."""

import asyncio

from deploy.postgres.session import open_session
from tests.journeys.filing import CABINET, INTAKE, NOTIFICATION, create_decided_sitting, create_registered_application
from tests.journeys.installation import Installation
from tests.support.waiting import TEST_TIMEOUT_SECONDS

NAME = "Алия Серікқызы"
AFTER_RETENTION = "2024-12-09 10:00"
"""A time more than five years (the assumed retention period) after these cases ended on Friday 6 December 2019."""


class TestAfterErasure:
    async def test_all_services_still_load_the_case_without_personal_data(self, installation: Installation) -> None:
        sitting = await create_decided_sitting(installation, "against")
        await sitting.draft_protocol()
        await sitting.sign("member-1", "member-2")
        await sitting.approve()
        filing = await sitting.applications[0].notify_applicant()
        assert (await filing.get_cabinet_state())["applicant"]["name"] == NAME
        await installation.set_clock(AFTER_RETENTION)
        await installation.send_ok(installation.operator, f"{INTAKE}/persons/{filing.account}/erasure")
        await installation.wait_until_consistent(filing.account)
        details = await filing.get_details()
        personal_fields = (details["applicant"]["name"], details["applicant"]["number"], details["applicant"]["phone"])
        assert (personal_fields, details["state"]) == ((None, None, None), "refused")
        item = (await sitting.get_details())["items"][0]
        assert (item["note"], item["reasons"], item["count"]["outcome"]) == (None, None, "refused")
        official = await installation.get("head", f"{NOTIFICATION}/applications/{filing.id}")
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while official["applicant"]["name"]:  # the read model may lag
                official = await installation.get("head", f"{NOTIFICATION}/applications/{filing.id}")
        assert (official["status"]["code"], official["result"]["reasons"]) == ("refused", None)
        for view in ("cabinet", "queue"):
            await installation.send_ok(installation.operator, f"{NOTIFICATION}/views/{view}/rebuild")
        for text in (NAME, filing.number, "+77015550123", "aliya@example.kz"):
            assert text not in str(await installation.get("head", f"{NOTIFICATION}/applications/{filing.id}"))
        cabinet_state = await installation.get(filing.applicant, f"{CABINET}/applications/{filing.id}")
        assert cabinet_state["applicant"]["name"] is None

        offered = [
            document["kind"]
            for service in ("intake", "expertise", "commission", "notification")
            for document in await installation.get("head", f"/api/{service}/v1/applications/{filing.id}/papers")
        ]
        assert offered == ["receipt", "protocol"]
        assert {document["digest"] for document in details["documents"]} == {None}

    async def test_deleted_key_leaves_the_vaults_table_file(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.refuse()
        await filing.get_cabinet_state()
        vault = installation.system.nodes["intake"].vault
        key = await vault.pool.fetchval("select key from keys where person = $1", filing.account)
        assert key in await read_vault_table_file(installation)
        await installation.set_clock(AFTER_RETENTION)
        await installation.send_ok(installation.operator, f"{INTAKE}/persons/{filing.account}/erasure")
        assert key not in await read_vault_table_file(installation)


async def read_vault_table_file(installation: Installation) -> bytes:
    async with open_session(installation.system.postgres.build_database_dsn("reglament_vault")) as connection:
        await connection.execute("checkpoint")
        content: bytes = await connection.fetchval("select pg_read_binary_file(pg_relation_filepath('keys'))")
        return content
