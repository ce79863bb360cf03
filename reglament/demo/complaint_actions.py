"""The actions with which an example case's script files a complaint and decides it."""

from dataclasses import dataclass
from typing import Any

from reglament.demo import step_requests
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import ScriptedCaseAction

COMPLAINT_TEXT = "Шешіммен келіспеймін: менің жағдайым толық ескерілмеген. Қайта қарауды сұраймын."
REASONS_BY_COMPLAINT_OUTCOME = {
    "cancelled": "Өтініш берушінің құжаттары толық ескерілмеген.",
    "dismissed": "Шешім қағидаларға сай қабылданған.",
    "unconsidered": "Осы мәселе бойынша шағым бұрын қаралған.",
}


@dataclass
class ComplaintActions:
    """Files and decides complaints for an example case's script. `latest` is the last complaint, as the API returns it."""

    case: ScriptedCase
    latest: dict[str, Any] | None = None
    _application: str = ""

    async def file_complaint(self, act: ScriptedCaseAction) -> str:
        """File the applicant's complaint about the case."""
        self._application = self.case.application
        await self._fetch_latest_complaint(self.case.after)  # Intake must know how the case has ended.
        after = await self.case.send_applicant_request(*step_requests.file_complaint(self._application, COMPLAINT_TEXT))
        await self._fetch_latest_complaint(after)
        return after

    async def decide_complaint(self, act: ScriptedCaseAction) -> str:
        """Decide the example case's latest complaint, with the outcome that its script states.

        For the outcome `cancelled`, the head of the office upholds the complaint. If the complaint was about the case's
        decision, the script continues with the new case that replaces the cancelled one. For any other outcome, the
        clerk forwards the complaint to the higher authority and records that authority's decision.
        """
        assert self.latest, "the script has no complaint"
        case, outcome = self.case, act.outcome or "cancelled"
        application, complaint, reasons = self._application, self.latest["id"], REASONS_BY_COMPLAINT_OUTCOME[outcome]
        if outcome == "cancelled":
            after = await case.send_command("head", *step_requests.uphold_complaint(application, complaint, reasons))
        else:
            if self.latest["passed_on_at"] is None:
                await case.send_command("clerk", *step_requests.forward_complaint(application, complaint))
            scans = [await case.upload_scan("clerk", outcome)]
            after = await case.send_command(
                "clerk", *step_requests.decide_complaint(application, complaint, outcome, reasons, scans=scans)
            )
        await self._fetch_latest_complaint(after)
        if outcome == "cancelled" and self.latest["about"] == "decision":
            await self._continue_with_replacing_case(after)
            return ""
        return after

    async def _continue_with_replacing_case(self, after: str) -> None:
        """Continue the example in the new case that replaces the one whose decision was just cancelled.

        If the old case had a contract waiting for signatures, the new case appears only a moment later, so this waits
        for it.
        """
        case = self.case
        ended = await case.wait_for_state(after, lambda state: bool((state.get("succession") or {}).get("cancelled")))
        case.predecessors.append(ended)
        case.application = ended["succession"]["cancelled"]["successor"]["id"]
        case.sitting, case.announced_ground = "", None
        await case.wait_until_service_has_events("commission", after)

    async def _fetch_latest_complaint(self, after: str) -> None:
        clerk = await self.case.stage.get_client("clerk")
        listed = await clerk.get(
            step_requests.get_complaints_path(self._application), **({"after": after} if after else {})
        )
        self.latest = listed["items"][-1] if listed["items"] else None
