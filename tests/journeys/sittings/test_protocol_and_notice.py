"""The protocol is drafted, signed, corrected and approved, until the applicant's notice is due."""

from tests.journeys.filing import create_drafted_sitting
from tests.journeys.installation import Installation


class TestCorrectionBeforeApproval:
    async def test_correction_voids_all_signatures_and_the_protocol_is_signed_again(
        self, installation: Installation
    ) -> None:
        sitting = await create_drafted_sitting(installation)
        filing = sitting.applications[0]
        await sitting.sign("member-1", "member-2")
        old = (await sitting.get_protocol())["digest"]
        note = {"note": "Жоба таныстырылды, екі сұрақ қойылды.", "reason": "Сұрақтар жазылмай қалған."}
        await installation.send_ok("secretary", f"{sitting.path}/corrections/{filing.id}/note", note)
        state = await filing.get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"]) == (
            ["draw-protocol"],
            ["draw-protocol", "sign-protocol"],
        )
        assert (
            await filing.get_event_standings("ProtocolSigned") == ["fell"] * 4
        )  # two signatures, two reasons of the absent
        assert "protocol-reopened" in [m["template"] for m in state["messages"]]
        await installation.send_refused(
            "chair", f"{sitting.path}/protocol/approval", {"digest": old}, code="no-protocol", status=409
        )
        protocol = await sitting.draft_protocol(at="2019-12-05 15:00")
        assert protocol["digest"] != old
        # one working day from Thursday 5 December: Friday 6
        [signing] = (await filing.get_cabinet_state())["open"]
        assert (signing["step"], signing["due"]) == ("sign-protocol", "2019-12-06T18:30:00+06:00")
        await sitting.sign("member-1", "member-2")
        await sitting.approve()
        assert await filing.get_event_standings("ProtocolSigned") == ["fell"] * 4 + ["stands"] * 4
        state = await filing.get_cabinet_state()
        assert [o["step"] for o in state["open"]] == ["notify"]
        [action] = [a for a in state["actions"] if a["code"] == "signing"]
        assert (action["completed_at"][:16], action["late"]) == ("2019-12-06T10:00", False)
