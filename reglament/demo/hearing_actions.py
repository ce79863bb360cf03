"""Demo script actions for the hearing before a refusal: announce the refusal, object, or waive the hearing."""

from dataclasses import dataclass
from typing import Any

from reglament.demo import step_requests
from reglament.demo.scripted_case import ScriptedCase
from reglament.demo.step_requests import StepRequest
from reglament.examples.format import ScriptedCaseAction

INTENDED_REFUSAL_REASONS_TEXT = "Ұсынылған құжаттар бойынша қағидалардың талабы орындалмайды."
OBJECTION_TEXT = "Келіспеймін: талапты орындаймын, оны растайтын құжатты көрсете аламын."
ANSWER_TO_OBJECTION = "Қарсылық қаралды. Онда шешімді өзгертетін жаңа мәлімет жоқ."


@dataclass
class HearingActions:
    case: ScriptedCase

    async def announce_refusal(self, act: ScriptedCaseAction) -> str:
        """Announce the intention to refuse, at the step that the case has reached: the document check or the decision."""
        case, ground = self.case, act.ground or self._choose_refusal_ground(act)
        kinds = {step.kind for _, step in case.procedure.steps.values()}
        path, payload = step_requests.announce_refusal(case.application, ground, INTENDED_REFUSAL_REASONS_TEXT)
        if "check" in kinds and not any(entry["kind"] == "check" for entry in case.state["timeline"]):
            kind, path = "check", f"/api/intake/v1/applications/{case.application}/hearing/announcements"
        elif "determine" in kinds:
            kind = "determine"
        else:
            return await self._record_commission_refusal_ground(act.ground)
        after = await case.send_signed_command(case.find_username_for_step_kind(kind), path, payload)
        case.announced_ground = ground
        return after

    async def _record_commission_refusal_ground(self, ground: str | None) -> str:
        """Record the ground for refusal in a procedure where the commission makes the final decision.

        The commission's vote itself announces the refusal, so this only corrects the ground of an announcement already
        made.
        """
        case, earlier = self.case, self.case.announced_ground
        case.announced_ground = ground or earlier
        if case.state["hearing"] is None or ground in (None, earlier) or case.procedure.scores:
            return ""
        path = f"/api/commission/v1/sittings/{case.sitting}/corrections/{case.application}/reasons"
        payload = {"ground": ground, "reasons": INTENDED_REFUSAL_REASONS_TEXT, "reason": "Бас тарту негізі нақтыланды."}
        return await case.send_command("secretary", path, payload)

    def _choose_refusal_ground(self, act: ScriptedCaseAction) -> str:
        """Return the legal ground of the next refusal in the example's script, or else a default ground."""
        acts = self.case.example_case.acts
        later = acts[acts.index(act) :] if act in acts else ()
        scripted = (other.ground for other in later if other.outcome == "refused" and other.ground)
        return next(scripted, None) or self.choose_default_refusal_ground()

    def choose_default_refusal_ground(self, shown_by: str | None = None) -> str:
        """Choose a legal ground for refusal when the example's script names none.

        `shown_by` names a kind of procedure step, such as `decide`. Prefer a ground that follows from the outcome of
        such a step. The second choice is a ground that depends on no step.
        """
        procedure = self.case.procedure
        kinds = {g.code: g.shown_by and procedure.steps[g.shown_by.step][1].kind for g in procedure.refusal_grounds}
        return min(kinds, key=lambda code: (kinds[code] != shown_by, kinds[code] is not None))

    async def submit_objection(self, act: ScriptedCaseAction) -> str:
        """Send the applicant's objection to the announced refusal."""
        return await self._send_objection_or_hearing_waiver(
            step_requests.submit_objection(self.case.application, OBJECTION_TEXT)
        )

    async def waive_hearing(self, act: ScriptedCaseAction) -> str:
        return await self._send_objection_or_hearing_waiver(step_requests.waive_hearing(self.case.application))

    async def _send_objection_or_hearing_waiver(self, request: StepRequest) -> str:
        """Send the applicant's objection or waiver to intake, and wait until the commission service has received it.

        First wait until intake has received the announcement of the refusal.
        """
        case = self.case
        await case.wait_until_service_has_events("intake", case.after)
        after = await case.send_applicant_request(*request)
        await case.wait_until_service_has_events("commission", after)
        return after

    def build_refusal_fields(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """Return the request fields for refusing an application: the legal ground and an answer to each objection.

        The ground defaults to the one that was announced to the applicant.
        """
        answers = self.build_objection_answers()
        return {"ground": act.ground or self.case.announced_ground, **({"answers": answers} if answers else {})}

    def build_objection_answers(self) -> dict[str, str]:
        hearing = self.case.state.get("hearing")
        objections = hearing["objections"] if hearing and hearing["state"] == "open" else ()
        return {objection["id"]: ANSWER_TO_OBJECTION for objection in objections}

    async def answer_objections_to_commission_refusal(self) -> None:
        """Record the commission's answers to the applicant's objections. The protocol cannot become final without them."""
        case = self.case
        if (answers := self.build_objection_answers()) and case.is_commission_decision_final:
            path = f"/api/commission/v1/sittings/{case.sitting}/items/{case.application}/answers"
            await case.send_command("secretary", path, {"answers": answers})
