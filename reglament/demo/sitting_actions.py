"""Demo script actions for a commission's or council's sitting, from convening it to approving its protocol."""

from dataclasses import dataclass
from typing import Any

from reglament.demo import step_requests
from reglament.demo.competition_actions import CompetitionActions
from reglament.demo.hearing_actions import HearingActions
from reglament.demo.people import (
    VOTING_ORDER,
)
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import (
    ScriptedCaseAction,
)
from shared.procedure.general_law import find_complaint_time_limits


@dataclass
class SittingActions:
    case: ScriptedCase
    hearing: HearingActions
    competition: CompetitionActions

    @property
    def path(self) -> str:
        return step_requests.get_sitting_path(self.case.sitting)

    @property
    def agenda_item_api_path(self) -> str:
        return f"{self.path}/items/{self.case.application}"

    async def convene_sitting(self, act: ScriptedCaseAction) -> str:
        """Schedule a commission sitting with the application on its agenda."""
        starts_at = self.case.parse_local_time(act.sitting or act.at)
        items = [self.case.application, *self.case.active_competing_applications.values()]
        body = await self.case.stage.find_or_create_deciding_body(
            self.case.example_case.member_usernames, self.case.parse_local_time(act.at)
        )
        executor = await self.case.stage.get_client(self.case.find_username_for_step_kind("convene"))
        result = await executor.command(
            *step_requests.convene_sitting(body, starts_at, self.case.texts.sitting_place, items)
        )
        self.case.sitting = result["id"]
        return str(result["after"])

    async def hold_sitting(self, act: ScriptedCaseAction) -> str:
        """Hold the sitting: record attendance, a note on the application and the proposed benefit, if any."""
        self.case.present = self.case.example_case.member_usernames[: self.case.example_case.members - act.absent]
        present_accounts = [self.case.stage.accounts[m] for m in self.case.present]
        await self.case.send_command("secretary", *step_requests.record_attendance(self.case.sitting, present_accounts))
        noted = {"note": self.case.texts.discussion}
        result = await self.case.send_command("secretary", f"{self.agenda_item_api_path}/note", noted)
        if self.case.procedure.gives:
            await self.case.send_command(
                "secretary", f"{self.agenda_item_api_path}/proposal", self.case.build_benefit_fields(act)
            )
        return result

    async def decide_agenda_item(self, act: ScriptedCaseAction) -> str:
        """Cast the votes given in the example's script, and record the commission's decision.

        In a competition nobody votes, so close the ranking instead.
        """
        if self.case.procedure.scores:
            return await self.competition.close_ranking(act)
        voters = [member for member in VOTING_ORDER if member in self.case.present]
        for index, member in enumerate(voters):
            choice = "for" if index < act.in_favour else "against" if index < act.in_favour + act.against else "abstain"
            await self.case.send_command(member, f"{self.agenda_item_api_path}/votes", {"choice": choice})
        payload = {"reasons": self.case.texts.reasons}
        if self.case.is_commission_decision_final and (
            act.ground or find_complaint_time_limits(self.case.parse_local_time(act.at).date())
        ):
            ground = act.ground or self.case.announced_ground or self.hearing.choose_default_refusal_ground("decide")
            payload["ground"] = self.case.announced_ground = ground
        return await self.case.send_command("secretary", f"{self.agenda_item_api_path}/decision", payload)

    async def draw_protocol(self, act: ScriptedCaseAction) -> str:
        """Draw up the sitting's protocol (minutes), as the secretary."""
        return await self.case.send_command(
            "secretary", *step_requests.draw_protocol(self.case.sitting, **self.case.build_backdated_time_field(act))
        )

    async def sign_protocol(self, act: ScriptedCaseAction) -> str:
        """Sign the sitting's protocol as each signer, or record that the signer was absent."""
        await self.hearing.answer_objections_to_commission_refusal()
        protocol, after = await self.fetch_protocol(), ""
        for signer in protocol["signers"]:
            after = await self.sign_or_record_absence(signer["member"], protocol["digest"])
        return after

    async def sign_or_record_absence(self, member: str, digest: str) -> str:
        """Sign the sitting's protocol (minutes) as an attending member or the secretary.

        For an absent member, record why the signature is missing.
        """
        handle = next(h for h, account in self.case.stage.accounts.items() if account == member)
        if handle in (*self.case.present, "secretary"):
            return await self.case.send_signed_command(handle, *step_requests.sign_protocol(self.case.sitting, digest))
        absent = {"member": member, "reason": "Отырысқа қатысқан жоқ."}
        return await self.case.send_command("secretary", f"{self.path}/protocol/refusals", absent)

    async def approve_protocol(self, act: ScriptedCaseAction) -> str:
        """Approve the sitting's protocol, as the chair."""
        await self.hearing.answer_objections_to_commission_refusal()
        digest = (await self.fetch_protocol())["digest"]
        request = step_requests.approve_protocol(self.case.sitting, digest, **self.case.build_backdated_time_field(act))
        return await self.case.send_signed_command("chair", *request)

    async def fetch_protocol(self) -> dict[str, Any]:
        return dict(await (await self.case.stage.get_client("secretary")).get(f"{self.path}/protocol"))
