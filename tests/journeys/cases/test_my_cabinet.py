"""The applicant's cabinet: limited to the applicant's own applications, and updated live."""

from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.filing import (
    CABINET,
    INTAKE,
    NOTIFICATION,
    create_admitted_application,
    create_registered_application,
)
from tests.journeys.installation import Installation
from tests.journeys.live import watch_cabinet
from tests.support.messages import list_step_messages


class TestCabinetContent:
    async def test_invalid_after_token_is_refused(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        path = f"{CABINET}/applications/{filing.id}?after=soon"
        await installation.send_refused(filing.applicant, path, method="GET", code="bad-after", status=400)

    async def test_timeline_shows_role_time_paragraph_and_deadline_reasons(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        state = await filing.get_cabinet_state()
        entries = [(e["event"], e["role"], e["paragraph"], e["at"][:16], e["late"]) for e in state["timeline"]]
        assert entries == [
            ("ApplicationRegistered", "chancellery", "§5.1", "2019-11-25T10:10", False),
            ("ApplicationAdmitted", "executor", "§5.2", "2019-11-26T15:00", False),
            ("ApplicantNotified", "system", "§5.2", "2019-11-26T15:00", False),
        ]
        assert state["timeline"][1]["due"] == "2019-11-27T18:30:00+06:00"  # two working days from Monday
        assert all(e["because"] for e in state["timeline"])
        assert [m["template"] for m in list_step_messages(state)] == ["registered", "check-admitted"]

    async def test_cabinet_uses_the_requested_language(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        await filing.get_cabinet_state()
        titles = {}
        for language in ("kk", "ru", "en"):
            headers = {"Accept-Language": language}
            path = f"{CABINET}/applications/{filing.id}"
            answer = await installation.send(filing.applicant, path, method="GET", headers=headers)
            assert answer.headers["content-language"] == language
            titles[language] = answer.json()["open"][0]["title"]
        assert titles == {
            "kk": "Күн тәртібі және мүшелерді хабардар ету",
            "ru": "Повестка дня и извещение членов",
            "en": "Agenda and notice to the members",
        }

    async def test_officials_of_another_provider_cannot_see_the_application(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.get_cabinet_state()
        elsewhere = installation.make_client(None, AccountRoleGrant(role=Role.EXECUTOR, provider="shymkent"))
        for path in (f"{NOTIFICATION}/applications/{filing.id}", filing.path):
            await installation.send_refused(elsewhere, path, method="GET", code="not-your-provider", status=403)
        page = await installation.get(elsewhere, f"{INTAKE}/applications")
        assert page["items"] == []


class TestLiveCabinet:
    async def test_each_frame_holds_a_complete_newer_state(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.get_cabinet_state()
        async with watch_cabinet(installation, filing.applicant.token, language="ru") as reader:
            first = await reader.receive_frame()
            assert (first["application"], first["state"]["status"]["title"]) == (filing.id, "На рассмотрении")
            await filing.refuse()
            last = await reader.wait_for_version((await filing.get_cabinet_state())["version"])
        assert last["state"]["status"]["code"] == "refused"
        assert reader.versions == sorted(set(reader.versions))

    async def test_socket_follows_a_case_to_its_end_without_duplicates(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.get_cabinet_state()
        async with watch_cabinet(installation, filing.applicant.token, application=filing.id) as reader:
            await reader.receive_frame()
            await filing.withdraw()
            await reader.wait_for_version((await filing.get_cabinet_state())["version"])
        assert reader.frames[-1]["state"]["result"]["outcome"] == "withdrawn"
        assert len(reader.versions) == len(set(reader.versions))
