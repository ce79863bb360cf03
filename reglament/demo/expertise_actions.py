"""The actions of an example case's script that the expertise service handles: opinions, reports, inquiries and incomes."""

from dataclasses import dataclass

from reglament.demo import step_requests
from reglament.demo.people import (
    DEMO_USERNAME_BY_ROLE,
    EXPERT_USERNAMES,
)
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import (
    ScriptedCaseAction,
)
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE


@dataclass
class ExpertiseActions:
    case: ScriptedCase

    async def run_expert_review(self, act: ScriptedCaseAction) -> str:
        """Run the expert review of the application: appoint the experts, submit their opinions, and file the lead
        expert's conclusion.
        """
        await self.name_experts(act)
        await self.give_opinions(act)
        return await self.file_conclusion(act)

    async def name_experts(self, act: ScriptedCaseAction) -> str:
        experts = [self.case.stage.accounts[expert] for expert in EXPERT_USERNAMES]
        request = step_requests.name_experts(self.case.application, experts)
        return await self.case.send_command("institute-head", *request)

    async def give_opinions(self, act: ScriptedCaseAction) -> str:
        path = f"{step_requests.get_expertise_path(self.case.application)}/opinions"
        return [await self.case.send_command(expert, path, self._build_findings()) for expert in EXPERT_USERNAMES][-1]

    async def file_conclusion(self, act: ScriptedCaseAction) -> str:
        path = f"{step_requests.get_expertise_path(self.case.application)}/conclusion"
        return await self.case.send_signed_command(EXPERT_USERNAMES[0], path, self._build_findings())

    def _build_findings(self) -> dict[str, object]:
        rules = self.case.procedure.expertise
        points = {criterion.code: criterion.most for criterion in (rules.criteria if rules else ())}
        return {"points": points, "recommended": True, "words": self.case.texts.opinion}

    async def submit_report(self, act: ScriptedCaseAction) -> str:
        """Submit a signed report on the application, with the outcome that the example case's script states."""
        step = self.case.find_step_for_action(act)
        request = step_requests.submit_report(self.case.application, step.code, act.outcome, "Үй-жай орнында қаралды.")
        return await self.case.send_signed_command(
            DEMO_USERNAME_BY_ROLE[step.role], request.path, request.body | self.case.build_answers_field(act)
        )

    async def forward_documents(self, act: ScriptedCaseAction) -> str:
        """Forward the case's documents to the next participant, as the demo user responsible for this step."""
        step = self.case.find_step_for_action(act)
        request = step_requests.forward_documents(self.case.application, step.code)
        return await self.case.send_command(DEMO_USERNAME_BY_ROLE[step.role], *request)

    async def record_inquiry(self, act: ScriptedCaseAction) -> str:
        """Record that a missing document was requested, or that no request was needed."""
        asked = "Мұрағаттан тұрғын үй туралы анықтама сұратылды." if act.outcome == "asked" else None
        request = step_requests.record_inquiry(self.case.application, asked)
        return await self.case.send_command(self.case.find_username_for_step_kind("inquire"), *request)

    async def compute_income(self, act: ScriptedCaseAction) -> str:
        """Report the income of a two-person household with one earner.

        The income is clearly below or far above the legal threshold for the benefit.
        """
        means = self.case.procedure.means
        assert means
        low_income = (
            0
            if means.at_most.of == MONTHLY_CALCULATION_INDEX_CODE
            else means.at_most.percent * means.months * 1000 // 3
        )
        earned = {
            "0": str(low_income if act.outcome == "positive" else means.at_most.percent * means.months * 5000),
            "1": "0",
        }
        request = step_requests.compute_income(
            self.case.application, earned, "Үш айдағы табыс туралы анықтамалар бойынша."
        )
        return await self.case.send_signed_command(self.case.find_username_for_step_kind("compute-income"), *request)
