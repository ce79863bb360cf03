"""An applicant files, follows and withdraws an application through another agency's portal."""

import json

from reglament.client.client import Client
from reglament.demo.certificate_authority import DemoCertificateAuthority
from tests.intake.intake_client import PREFIX, IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.journeys.installation import Installation
from tests.journeys.live import watch_cabinet
from tests.journeys.outside_agencies import DISCLOSURES_SQL
from tests.support.identity_provider import add_portal

PORTAL_EVENTS_SQL = "select type, meta from events where subject = $1 and type = any($2::text[]) order by version"


def make_online_applicant(installation: Installation, user: Client) -> OnlineApplicant:
    intake, home = installation.system.nodes["intake"], installation.home
    counter = IntakeClient(installation.http, intake, home.private_key, app=None)
    return OnlineApplicant(counter, DemoCertificateAuthority(home.secret, intake.clock), user.token)


async def test_portal_files_follows_and_withdraws_until_it_is_ended(installation: Installation) -> None:
    await installation.set_clock("2019-11-25 10:00")
    portal, number = await add_portal(installation.operator), installation.new_iin()
    user = await portal.log_in(number)
    applicant = await (await make_online_applicant(installation, user).start_draft()).fill_draft()
    [filing] = [c for c in (await applicant.get("commands")).json() if c["name"] == "file-application"]
    assert "signature" in filing["form"]["required"]
    assert (await applicant.file_draft(signer_iin=None)).json()["code"] == "signature-needed"
    assert (await applicant.file_draft(signer_iin=installation.new_iin())).json()["code"] == "other-iin"
    filed = (await applicant.file_draft(signer_iin=number)).json()
    pool = installation.system.nodes["intake"].store.pool
    [disclosed] = await pool.fetch(DISCLOSURES_SQL, portal.agency.name)  # for a later erasure
    assert filed["id"] in disclosed["data"]

    cabinet = await user.get("/api/cabinet/v1/applications", after=filed["after"])
    assert len(cabinet["items"]) == 1
    async with watch_cabinet(installation, user.token) as live:
        registered = await live.receive_frame()
        await installation.send_ok(user, f"{PREFIX}/applications/{filed['id']}/withdrawal", {})
        assert (await live.wait_for_version(registered["version"] + 1))["application"] == filed["id"]
        await portal.agency.end()
        assert await live.wait_closed() == (4401, "token-revoked")

    types = ["ApplicationRegistered", "WithdrawalRequested"]
    rows = await pool.fetch(PORTAL_EVENTS_SQL, filed["id"], types)
    assert [(row["type"], json.loads(row["meta"])["via"]) for row in rows] == [(t, portal.agency.name) for t in types]
