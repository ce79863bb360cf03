"""Play an example case through the API.

For each action in the script: move the simulated clock, send the requests as the responsible user, and wait for the
result.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime
from decimal import Decimal
from itertools import cycle
from typing import Any

from reglament.client.client import Answered
from reglament.demo.competition_actions import CompetitionActions
from reglament.demo.complaint_actions import ComplaintActions
from reglament.demo.expertise_actions import ExpertiseActions
from reglament.demo.hearing_actions import HearingActions
from reglament.demo.intake_actions import IntakeActions
from reglament.demo.legal_clock import are_overdue_steps_escalated
from reglament.demo.obligation_actions import ObligationActions
from reglament.demo.result_actions import ResultActions
from reglament.demo.scripted_case import ScriptedCase
from reglament.demo.seed_data import enter_figures_of_example_case
from reglament.demo.sitting_actions import SittingActions
from reglament.examples.format import ScriptedCaseAction

RIVAL_APPLICANT_NAMES = ("Бауыржан Қасымов", "Ольга Вебер", "Сәуле Нұрғалиева", "Дамир Ысқақов", "Жанар Төреханова")
STEP_KINDS_SHARED_WITH_RIVALS = (
    "assign", "check", "send", "bring", "examine", "report", "pass-on", "inquire", "compute-income", "notify",
)  # fmt: skip
"""The kinds of step that the script repeats for each competing application. A sitting covers all of them at once."""

ActionMethod = Callable[[ScriptedCaseAction], Awaitable[str]]
CaseStateCallback = Callable[[dict[str, Any]], None]


class ScriptedRefusalMissing(Exception):
    """The API accepted an action that an example case's script expects it to reject."""


@dataclass
class ExampleCaseDriver(ScriptedCase):
    """Plays the script of one example case, and takes its competing applications (rivals) through the same steps.

    `get_action_method` maps each kind of scripted action to a method in a group of actions, such as `intake`. The
    method returns the consistency token (`after`) of its last command, or an empty string.

    `seen` is called after each action with the case's state, as the applicant sees it. The state's extra key `script`
    holds the latest complaint, the ranking, the cancelled cases and the actions that were refused as expected.
    """

    seen: CaseStateCallback = lambda _: None
    _rival_drivers: list[ExampleCaseDriver] = field(default_factory=list, init=False)
    _refusals: list[dict[str, str]] = field(default_factory=list, init=False)

    def __post_init__(self) -> None:
        super().__post_init__()
        self.hearing, self.complaints = HearingActions(self), ComplaintActions(self)
        self.intake, self.expertise = IntakeActions(self, self.hearing), ExpertiseActions(self)
        self.competition, self.results = CompetitionActions(self), ResultActions(self, self.hearing)
        self.sittings = SittingActions(self, self.hearing, self.competition)
        self.obligations = ObligationActions(self, self.hearing)

    async def play_all_actions(self) -> dict[str, Any]:
        """Perform every action in the example case's script, and return the case's final state as the applicant sees it."""
        state: dict[str, Any] = {}
        await enter_figures_of_example_case(self.stage.operator, self.stage.published.edition, self.example_case)
        reserved_before = await self._fetch_reserved_budget()
        for act in self.example_case.acts:
            state = await self.perform_action(act)
            self.seen(state)
        if self.example_case.expect.obligations:
            result = {"obligations": await self.obligations.describe_result()}
            state = state | {"script": state.get("script", {}) | result}
        if reserved_before is not None and (reserved := await self._fetch_reserved_budget()) is not None:
            return state | {"script": state.get("script", {}) | {"reserved": f"{reserved - reserved_before:.2f}"}}
        return state

    async def _fetch_reserved_budget(self) -> Decimal | None:
        """Return the amount reserved in the budget of the example case's first year, or None if the example does not check it.

        Other cases use the same budget, so the caller compares the amounts before and after the script.
        """
        gives = self.procedure.gives
        if self.example_case.expect.reserved is None or not (gives and gives.budget):
            return None
        year, head = self.parse_local_time(self.example_case.acts[0].at).year, await self.stage.get_client("head")
        return Decimal((await head.get(f"/api/commission/v1/budgets/{self.stage.provider_code}/{year}"))["reserved"])

    async def perform_action(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """Move the simulated clock to the time of one scripted action, perform it, and return the case's state as the
        applicant sees it.

        Raise Answered on an unexpected refusal, and ScriptedRefusalMissing if an expected refusal does not happen.
        """
        await self._file_competing_applications_before(act)
        await self.move_clock(act.at)
        try:
            await self.perform_action_now(act)
            await self._repeat_for_competing_applications(act)
        except Answered as error:
            if act.refused_with is None or act.refused_with not in _list_error_codes(error):
                error.add_note(f"The script stopped at {act.do}, {act.at}.")
                raise
            self._refusals.append({"do": act.do, "at": act.at, "code": act.refused_with, "says": str(error)})
        else:
            if act.refused_with:
                raise ScriptedRefusalMissing(f"{act.do} at {act.at} was accepted, but {act.refused_with} was expected")
        script = {
            "complaint": self.complaints.latest,
            "ranking": self.competition.ranking,
            "predecessors": list(self.predecessors),
            "refusals": list(self._refusals),
        }
        return self.state | {"script": script} if any(script.values()) else self.state

    async def perform_action_now(self, act: ScriptedCaseAction) -> None:
        after = await self.get_action_method(act.do)(act)
        self.after, self.state = after or self.after, await self.wait_for_automatic_steps(after)

    async def wait_for_escalation(self, act: ScriptedCaseAction) -> str:
        """Wait until the periodic deadline check has escalated every overdue open step of the case."""
        now = self.parse_local_time(act.at)
        await self.wait_for_state("", lambda state: are_overdue_steps_escalated(state, now))
        return ""

    def get_action_method(self, kind: str) -> ActionMethod:
        """Return the method that performs this kind of action in an example case's script."""
        return (self._methods_by_step_kind | self._methods_by_non_step_kind)[kind]

    @property
    def _methods_by_step_kind(self) -> dict[str, ActionMethod]:
        return {
            "register": self.intake.file_application,
            "assign": self.intake.assign_executor,
            "check": self.intake.check_documents,
            "send": self.intake.send_documents_for_review,
            "bring": self.intake.bring_requested_documents,
            "examine": self.expertise.run_expert_review,
            "pass-on": self.expertise.forward_documents,
            "inquire": self.expertise.record_inquiry,
            "report": self.expertise.submit_report,
            "compute-income": self.expertise.compute_income,
            "convene": self.sittings.convene_sitting,
            "sit": self.sittings.hold_sitting,
            "decide": self.sittings.decide_agenda_item,
            "draw-protocol": self.sittings.draw_protocol,
            "sign-protocol": self.sittings.sign_protocol,
            "approve-protocol": self.sittings.approve_protocol,
            "determine": self.results.grant_or_refuse_application,
            "pay": self.results.record_payment,
            "prepare-result": self.results.prepare_result,
            "sign-result": self.results.sign_result,
            "register-result": self.results.register_result,
            "issue": self.results.issue_result,
            "sign-contract": self.results.sign_contract,
            "notify": self.results.notify_applicant,
        }

    @property
    def _methods_by_non_step_kind(self) -> dict[str, ActionMethod]:
        return {
            "ask-for-corrections": self.intake.ask_for_corrections,
            "correct-package": self.intake.correct_package,
            "withdraw": self.intake.withdraw_application,
            "decline": self.results.decline_contract,
            "close": self.results.close_case_with_unsigned_contract,
            "intend-refusal": self.hearing.announce_refusal,
            "object": self.hearing.submit_objection,
            "waive-hearing": self.hearing.waive_hearing,
            "complain": self.complaints.file_complaint,
            "decide-complaint": self.complaints.decide_complaint,
            "score": self.competition.score_competing_applications,
            "exclude": self.competition.exclude_application,
            "hand-in-report": self.obligations.hand_in_report,
            "accept-report": self.obligations.accept_report,
            "record-breach": self.obligations.record_breach,
            "intend-demand": self.obligations.announce_demand,
            "demand-repayment": self.obligations.demand_repayment,
            "repay": self.obligations.record_repayment,
            "overdue": self.wait_for_escalation,
        }

    async def _file_competing_applications_before(self, act: ScriptedCaseAction) -> None:
        """Register the competing applications that are due before this action.

        If one is due at the same time as the example's own application, the example's own is registered first.
        """
        rivals = self.example_case.rivals
        if len(self.rivals) == len(rivals):
            return
        own_time = next(a.at for a in reversed(self.example_case.acts) if a.do == "register")
        now, named = datetime.fromisoformat(act.at), zip(rivals, cycle(RIVAL_APPLICANT_NAMES))
        for rival, name in sorted(named, key=lambda pair: datetime.fromisoformat(pair[0].at or own_time)):
            at = rival.at or own_time
            if rival not in self.rivals and (datetime.fromisoformat(at) < now or act.do != "register"):
                await self.move_clock(at)
                other = self._create_rival_driver(name, rival.name)
                filing = ScriptedCaseAction(do="register", at=at, amount=rival.amount, answers=rival.answers)
                await other.perform_action_now(filing)
                self.rivals[rival] = other.application
                self._rival_drivers.append(other)

    def _create_rival_driver(self, applicant_name: str, project_title: str) -> ExampleCaseDriver:
        channel = "paper" if "paper" in self.procedure.channels else "portal"
        script = self.example_case.model_copy(update={"channel": channel, "rivals": ()})
        other = ExampleCaseDriver(self.stage, script, by_certificate=self.by_certificate, is_rival=True)
        project = other.applicant.project | {"title": project_title}
        other.applicant = replace(other.applicant, name=applicant_name, project=project)
        return other

    async def _repeat_for_competing_applications(self, act: ScriptedCaseAction) -> None:
        if (
            self.active_competing_applications
            and act.do in STEP_KINDS_SHARED_WITH_RIVALS
            and act.outcome not in ("refused", "missed")
        ):
            for rival in self._rival_drivers:
                await rival.perform_action_now(act)


def _list_error_codes(error: Answered) -> list[str]:
    """Return the code of an API error, followed by the codes of the errors in individual fields."""
    return [problem["code"] for problem in (error.problem, *(error.problem.get("errors") or ())) if "code" in problem]
