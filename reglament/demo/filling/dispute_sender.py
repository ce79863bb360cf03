"""Send the API commands for the example office: the steps of its cases, and their hearings and complaints."""

from dataclasses import dataclass, field
from typing import Any

from reglament.demo import step_requests
from reglament.demo.filling.call_sender import CompetitionActionSender
from reglament.demo.filling.cases import PlannedCase
from reglament.demo.filling.example_office import ExampleOfficePlan
from reglament.demo.filling.schedule import Action
from reglament.demo.filling.sender import ActionSender, PlannedActionMethod
from reglament.demo.step_requests import StepRequest
from shared.identity.roles import Role


@dataclass(kw_only=True)
class ExampleOfficeActionSender(ActionSender):
    """An ActionSender that also sends hearings, complaints and competitions.

    Objections and complaints are submitted on paper, so the clerk enters them.
    """

    plan: ExampleOfficePlan
    _calls: CompetitionActionSender = field(init=False)

    def __post_init__(self) -> None:
        self._calls = CompetitionActionSender(self.office, self.logins, self.plan)

    @property
    def methods_by_action_kind(self) -> dict[str, PlannedActionMethod]:
        return {
            **super().methods_by_action_kind,
            "announce": self.announce_refusal,
            "object": self.record_objection,
            "waive": self.record_hearing_waiver,
            "complain": self.record_complaint,
            "pass-complaint-on": self.forward_complaint,
            "dismiss": self.record_complaint_dismissal,
            "satisfy": self.uphold_complaint,
        }

    async def load_existing_records(self) -> None:
        await super().load_existing_records()
        await self._calls.load_existing_records()
        for case in self.plan.cases:
            if case.index in self.plan.successors and case.received_at in self._ids_by_receipt:
                await self._remember_id_of_replacing_case(case)

    async def send_action(self, action: Action) -> None:
        if action.step not in self.plan.calls:
            await super().send_action(action)
        elif (index := self.plan.call_indexes[action.step]) not in self.abandoned:
            async with self._abandon_cases_if_command_rejected(index):
                await self._perform(self._calls.methods_by_action_kind[action.kind], action)

    async def _send_command_with_scanned_document(self, action: Action, request: StepRequest) -> None:
        """Upload the scan of an applicant's objection or complaint as the clerk, and send the command that records it.

        It first waits until intake has received the notice of refusal or the decision to which the applicant responds.
        """
        case, handle = action.cases[0], self.office.find_official_username(Role.CHANCELLERY)
        await self._fetch_case_data_after_last_command(case, "intake", "/complaints")
        clerk = await self.logins.get_official_client(handle)
        scan = await step_requests.upload_case_scan(
            clerk, self._get_application_id(case), f"{case.index} {action.kind}"
        )
        await self._send(action, handle, request.path, request.body | {"scans": [scan]})

    def _get_dispute_text(self, action: Action, name: str) -> str:
        case = action.cases[0]
        return str(getattr(self.plan.disputes[case.index], name)[case.resident.language])

    # -- hearing

    async def announce_refusal(self, action: Action) -> None:
        """Announce to the applicant that the office intends to refuse the application."""
        case = action.cases[0]
        ground, reasons = self.plan.disputes[case.index].ground, self._get_dispute_text(action, "reasons")
        request = step_requests.announce_refusal(self._get_application_id(case), ground, reasons)
        await self._send(action, self.office.find_official_username(Role.HEAD), *request)

    async def record_objection(self, action: Action) -> None:
        """Record the applicant's objection to the announced refusal."""
        application, text = self._get_application_id(action.cases[0]), self._get_dispute_text(action, "objection")
        await self._send_command_with_scanned_document(action, step_requests.submit_objection(application, text))
        await self._fetch_case_data_after_last_command(action.cases[0], "commission", "/commands")

    async def record_hearing_waiver(self, action: Action) -> None:
        """Record that the applicant does not want a hearing before the refusal."""
        application = self._get_application_id(action.cases[0])
        await self._send_command_with_scanned_document(action, step_requests.waive_hearing(application))
        await self._fetch_case_data_after_last_command(action.cases[0], "commission", "/commands")

    async def _build_refusal_payload(self, action: Action) -> dict[str, Any]:
        hearing = (await self._fetch_case_data_after_last_command(action.cases[0], "notification"))["hearing"]
        objections = hearing["objections"] if hearing else ()
        answers = {objection["id"]: self._get_dispute_text(action, "answer") for objection in objections}
        return await super()._build_refusal_payload(action) | {"answers": answers}

    # -- complaint

    async def record_complaint(self, action: Action) -> None:
        """Record the applicant's complaint."""
        application, text = self._get_application_id(action.cases[0]), self._get_dispute_text(action, "complaint")
        await self._send_command_with_scanned_document(action, step_requests.file_complaint(application, text))

    async def _fetch_latest_complaint(self, action: Action) -> tuple[str, str]:
        """Return the ids of the application and of its latest complaint."""
        complaints = await self._fetch_case_data_after_last_command(action.cases[0], "intake", "/complaints")
        return self._get_application_id(action.cases[0]), complaints["items"][-1]["id"]

    async def forward_complaint(self, action: Action) -> None:
        """Forward the applicant's complaint to the higher authority."""
        application, complaint = await self._fetch_latest_complaint(action)
        request = step_requests.forward_complaint(application, complaint)
        await self._send(action, self.office.find_official_username(Role.CHANCELLERY), *request)

    async def record_complaint_dismissal(self, action: Action) -> None:
        """Record that the higher authority has dismissed the applicant's complaint."""
        application, complaint = await self._fetch_latest_complaint(action)
        request = step_requests.decide_complaint(
            application, complaint, "dismissed", self._get_dispute_text(action, "verdict")
        )
        await self._send_command_with_scanned_document(action, request)

    async def uphold_complaint(self, action: Action) -> None:
        """Uphold the applicant's complaint, as the head of the office."""
        application, complaint = await self._fetch_latest_complaint(action)
        request = step_requests.uphold_complaint(application, complaint, self._get_dispute_text(action, "verdict"))
        await self._send(action, self.office.find_official_username(Role.HEAD), *request)
        await self._remember_id_of_replacing_case(action.cases[0])

    async def _remember_id_of_replacing_case(self, case: PlannedCase) -> None:
        """If the case's decision was cancelled, remember the id of the new case that replaces it."""
        succession = (await self._fetch_case_data_after_last_command(case, "notification"))["succession"]
        if cancelled := succession and succession["cancelled"]:
            self._ids_by_receipt[self.plan.successors[case.index].received_at] = cancelled["successor"]["id"]
