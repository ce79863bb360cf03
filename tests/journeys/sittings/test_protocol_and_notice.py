"""The protocol is drafted, signed, corrected and approved. Then the applicant is notified."""

from tests.journeys.filing import (
    APPROVED_AT,
    SIGNED_AT,
    create_approved_sitting,
    create_drafted_sitting,
)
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
        await sitting.sign("member-1", "member-2")
        await sitting.approve()
        assert await filing.get_event_standings("ProtocolSigned") == ["fell"] * 4 + ["stands"] * 4
        assert await filing.get_open_steps() == ["notify"]


class TestApprovedProtocol:
    async def test_notice_of_a_refusal_ends_the_case(self, installation: Installation) -> None:
        sitting = await create_approved_sitting(installation, "against")
        filing = sitting.applications[0]
        await filing.notify_applicant()
        state = await filing.get_cabinet_state()
        result = state["result"]
        assert (state["status"]["code"], state["open"]) == ("refused", [])
        assert (result["event"], result["protocol"]) == ("ApplicantNotified", (await sitting.get_protocol())["number"])
        assert result["reasons"] == "Шарттарға сәйкестігі талқыланды."
        await installation.send_refused("head", filing.contract_path, method="GET", code="not-found", status=404)


class TestProtocolDeadlines:
    async def test_deadlines_run_from_the_draft_through_the_approval_to_the_contract(
        self, installation: Installation
    ) -> None:
        sitting = await create_drafted_sitting(installation)
        state = await sitting.applications[0].get_cabinet_state()
        # one working day from Thursday 5 December: Friday 6
        assert [(o["step"], o["due"]) for o in state["open"]] == [("sign-protocol", "2019-12-06T18:30:00+06:00")]
        await installation.set_clock(SIGNED_AT)
        await sitting.sign("member-1", "member-2")
        await sitting.approve(at=APPROVED_AT)
        action = next(
            a for a in (await sitting.applications[0].get_cabinet_state())["actions"] if a["code"] == "signing"
        )
        assert (action["completed_at"][:16], action["late"]) == ("2019-12-06T10:00", False)

        filing = await sitting.applications[0].notify_applicant()
        state = await filing.get_cabinet_state()
        # ten working days from the approval, Friday 6 December: to 13 that is 5; 16, 17 off, 18-20: 8; 23, 24: 10
        assert [(o["step"], o["due"]) for o in state["open"]] == [("sign-contract", "2019-12-24T18:30:00+06:00")]
        assert state["open"][0]["missing"] == ["provider", "financial-agency", "applicant"]
