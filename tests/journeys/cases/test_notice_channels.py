"""A notice is promised only through a channel that reaches the applicant."""

import pytest

from services.intake import main as intake
from services.intake.identity.account import notices
from tests.journeys.filing import (
    CABINET,
    INTAKE,
    ApplicationDriver,
    create_registered_application,
)
from tests.journeys.installation import Installation

NOTIFICATION = "/api/notification/v1"


async def open_cabinet(installation: Installation, filing: ApplicationDriver) -> None:
    receipt = await installation.get("clerk", f"{filing.path}/receipt")
    body = {
        "number": filing.number,
        "application": receipt["number"],
        "code": receipt["code"],
        "password": "менің құпиясөзім осы",
    }
    await installation.send_ok(installation.make_client(), f"{INTAKE}/accounts/claims", body)


async def get_channels(installation: Installation, filing: ApplicationDriver) -> dict[str, bool]:
    await installation.wait_until_consistent(filing.id)
    await installation.wait_until_consistent(str((await installation.load_case("intake", filing.id)).person))
    channels = await installation.get("clerk", f"{NOTIFICATION}/applications/{filing.id}/channels")
    return {name: channels[name] for name in ("cabinet", "email")}


async def test_cabinet_is_a_channel_only_after_the_applicant_has_opened_it(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    assert await get_channels(installation, filing) == {"cabinet": False, "email": False}

    await open_cabinet(installation, filing)
    assert await get_channels(installation, filing) == {"cabinet": True, "email": False}


async def test_email_is_promised_only_with_a_mail_server(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    filing = await create_registered_application(installation)
    await installation.wait_until_consistent(filing.id)
    path = f"{CABINET}/applications/{filing.id}/channels"
    assert not (await installation.get(filing.applicant, path))["email"]
    monkeypatch.setitem(installation.system.nodes["notification"].loops, "mail", None)
    assert (await installation.get(filing.applicant, path))["email"]


async def test_cabinet_that_an_earlier_release_opened_is_known_after_the_next_start(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    filing = await create_registered_application(installation)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(notices, "EVENTS_THAT_CHANGE_CABINET_ACCESS", ())
        await open_cabinet(installation, filing)
    assert not (await get_channels(installation, filing))["cabinet"]
    await intake.update_accounts_of_earlier_releases(installation.system.nodes["intake"])
    assert (await get_channels(installation, filing))["cabinet"]
