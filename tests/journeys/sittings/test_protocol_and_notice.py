"""The protocol is drafted, signed, corrected and approved. Then the applicant is notified."""

from tests.journeys.filing import (
    APPROVED_AT,
    SIGNED_AT,
    create_approved_sitting,
    create_convened_sitting,
    create_decided_sitting,
    create_discussed_sitting,
    create_drafted_sitting,
)
from tests.journeys.installation import Installation


class TestProtocolSigning:
    async def test_drafted_protocol_lists_its_signers_and_approver(self, installation: Installation) -> None:
        sitting = await create_decided_sitting(installation)
        protocol = await sitting.draft_protocol()
        # all members sign (§5.6), but the chair, who presided and approves
        signers = {s["member"] for s in protocol["signers"]}
        assert signers == {installation.get_account_id(m) for m in ("deputy", "member-1", "member-2", "member-3")}
        assert (protocol["approver"], protocol["approved"]) == (installation.get_account_id("chair"), False)
        state = await sitting.applications[0].get_cabinet_state()
        assert [o["step"] for o in state["open"]] == ["sign-protocol"]

    async def test_protocol_cannot_be_drafted_before_every_item_is_decided(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await installation.send_refused("secretary", f"{sitting.path}/protocol", {}, code="items-undecided", status=409)

    async def test_signature_of_another_digest_is_refused(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        path = f"{sitting.path}/protocol/signatures"
        await installation.send_refused(
            "member-1", path, {"digest": "0" * 64}, code="protocol-text-changed", status=409
        )

    async def test_approver_is_not_a_signer(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        request = {"digest": (await sitting.get_protocol())["digest"]}
        await installation.send_refused(
            "chair", f"{sitting.path}/protocol/signatures", request, code="not-signer", status=403
        )

    async def test_secretary_records_why_absent_members_do_not_sign(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        answers = {s["member"]: (s["signed"], s["reason"]) for s in (await sitting.get_protocol())["signers"]}
        absent = {installation.get_account_id(m): (False, "Отырысқа қатысқан жоқ.") for m in ("deputy", "member-3")}
        assert answers == {
            **absent,
            **{installation.get_account_id(m): (False, None) for m in ("member-1", "member-2")},
        }

    async def test_the_chair_approves_last(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        await sitting.sign("member-1")
        path, request = f"{sitting.path}/protocol/approval", {"digest": (await sitting.get_protocol())["digest"]}
        await installation.send_refused("chair", path, request, code="signatures-missing", status=409)
        await sitting.sign("member-2")
        await installation.send_refused("member-1", path, request, code="not-presiding", status=403)
        await sitting.approve()
        assert await sitting.applications[0].get_open_steps() == ["notify"]

    async def test_refusal_to_sign_is_recorded_with_its_reason(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        path = f"{sitting.path}/protocol/refusals"
        refuses = {"member": installation.get_account_id("member-2"), "reason": "Іссапарда."}
        await installation.send_refused("member-1", path, refuses, code="wrong-role", status=403)
        await installation.send_ok("secretary", path, refuses)
        await sitting.sign("member-1")
        await installation.send_refused(
            "secretary",
            path,
            {"member": installation.get_account_id("member-1"), "reason": "…"},
            code="signed-already",
            status=409,
        )
        await sitting.approve()
        answers = {s["member"]: (s["signed"], s["reason"]) for s in (await sitting.get_protocol())["signers"]}
        assert answers[installation.get_account_id("member-1")] == (True, None)
        assert answers[installation.get_account_id("member-2")] == (False, "Іссапарда.")

    async def test_dissenting_opinion_is_shown_with_the_signature(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        await sitting.sign("member-1", dissent="Сома тым көп.")
        signers = (await sitting.get_protocol())["signers"]
        (signer,) = (s for s in signers if s["member"] == installation.get_account_id("member-1"))
        assert (signer["signed"], signer["dissent"]) == (True, "Сома тым көп.")

    async def test_signing_again_changes_nothing(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        await sitting.sign("member-1")
        version = (await sitting.get_protocol())["version"]
        await sitting.sign("member-1")
        assert (await sitting.get_protocol())["version"] == version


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

    async def test_vote_correction_that_reverses_the_outcome_needs_new_reasons(
        self, installation: Installation
    ) -> None:
        sitting = await create_drafted_sitting(installation)  # the chair for, two abstaining
        filing = sitting.applications[0]
        path = f"{sitting.path}/corrections/{filing.id}/vote"
        correction = {
            "member": installation.get_account_id("member-2"),
            "choice": "against",
            "reason": "Қате жазылған.",
        }
        await installation.send_ok("secretary", path, correction)  # 1 to 1, and the chair breaks the tie: still granted
        reversing_correction = {
            "member": installation.get_account_id("member-1"),
            "choice": "against",
            "reason": "Қате жазылған.",
        }
        await installation.send_refused("secretary", path, reversing_correction, code="reasons-needed", status=422)
        await installation.send_ok("secretary", path, {**reversing_correction, "reasons": "Көпшілік қарсы."})
        await sitting.draft_protocol(at="2019-12-05 15:00")
        state = await filing.get_cabinet_state()
        outcomes = [e["outcome"] for e in state["timeline"] if e["event"] == "ApplicationDecided"]
        assert (outcomes[-1], [o["step"] for o in state["open"]]) == ("refused", ["sign-protocol"])

    async def test_a_roll_call_corrected_below_the_quorum_leaves_no_decision(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)  # three of five were there
        roll_call = {
            "present": [installation.get_account_id("chair"), installation.get_account_id("member-1")],
            "reason": "Қатыспаған.",
        }
        await installation.send_ok("secretary", f"{sitting.path}/corrections/roll-call", roll_call)
        assert await sitting.applications[0].get_open_steps() == ["convene"]

    async def test_correction_reopens_the_protocol_for_every_application(self, installation: Installation) -> None:
        sitting = await (await create_convened_sitting(installation, 2)).call_roll()
        await sitting.discuss()
        await sitting.vote(dict.fromkeys(sitting.present, "for"))
        first, second = sitting.applications
        await sitting.decide(first)
        await sitting.decide(second)
        await sitting.draft_protocol()
        reasons = {"reasons": "Шарттарға сай келеді.", "reason": "Толық жазылмаған."}
        await installation.send_ok("secretary", f"{sitting.path}/corrections/{first.id}/reasons", reasons)
        assert (await first.get_open_steps(), await second.get_open_steps()) == (["draw-protocol"], ["draw-protocol"])


class TestApprovedProtocol:
    async def test_approved_protocol_cannot_be_corrected(self, installation: Installation) -> None:
        sitting = await create_approved_sitting(installation)
        note = {"note": "Басқа.", "reason": "Қате."}
        path = f"{sitting.path}/corrections/{sitting.applications[0].id}/note"
        await installation.send_refused("secretary", path, note, code="protocol-final", status=409)

    async def test_notice_of_a_grant_opens_the_contract_step(self, installation: Installation) -> None:
        filing = (await create_approved_sitting(installation)).applications[0]
        await filing.notify_applicant()
        state = await filing.get_cabinet_state()
        # ten working days from the approval, Friday 6 December: to 13 that is 5; 16, 17 off, 18-20: 8; 23, 24: 10
        assert [(o["step"], o["due"]) for o in state["open"]] == [("sign-contract", "2019-12-24T18:30:00+06:00")]
        assert state["open"][0]["missing"] == ["provider", "financial-agency", "applicant"]

    async def test_repeated_notice_adds_no_event(self, installation: Installation) -> None:
        filing = await (await create_approved_sitting(installation)).applications[0].notify_applicant()
        await filing.notify_applicant()
        notices = [e for e in (await filing.get_cabinet_state())["timeline"] if e["event"] == "ApplicantNotified"]
        assert [t["step"] for t in notices] == ["tell-admission", "notify"]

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

    async def test_only_the_chancellery_notifies_the_applicant(self, installation: Installation) -> None:
        filing = (await create_approved_sitting(installation)).applications[0]
        await installation.send_refused(
            "executor", filing.notices_path, {"channel": "paper"}, code="not-your-provider", status=403
        )

    async def test_applicant_cannot_be_notified_before_the_approval(self, installation: Installation) -> None:
        sitting = await create_drafted_sitting(installation)
        filing = sitting.applications[0]
        await filing.get_cabinet_state()
        problem = await installation.send_refused(
            "clerk", filing.notices_path, {"channel": "paper"}, code="step-not-open-yet", status=409
        )
        assert "Signing and approving the protocol" in problem["detail"]


class TestProtocolDeadlines:
    async def test_signing_is_due_a_day_after_drafting_and_ends_with_the_approval(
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
