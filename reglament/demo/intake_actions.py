"""The actions of an example case's script that the intake service handles: filing, checking, correcting and withdrawing."""

from dataclasses import dataclass, replace
from typing import Any

from reglament.demo import step_requests
from reglament.demo.hearing_actions import HearingActions
from reglament.demo.online_filing import DRAFTS_PATH, fill_draft_application
from reglament.demo.people import (
    DEMO_USERNAME_BY_ROLE,
)
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import (
    ScriptedCaseAction,
)
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.procedure.checklist import list_checklist_questions


@dataclass
class IntakeActions:
    case: ScriptedCase
    hearing: HearingActions

    async def file_application(self, act: ScriptedCaseAction) -> str:
        """File the application, online or at the counter."""
        if act.answers is not None:
            plain = {
                k: text
                for k, text in self.case.applicant.project.items()
                if not self.case.procedure.form.is_typed_path(k)
            }
            self.case.applicant = replace(self.case.applicant, project=plain | self.case.answer_typed_fields(act, None))
        if act.amount is not None:
            self.case.applicant = replace(
                self.case.applicant, project=self.case.applicant.project | {"amount": f"{act.amount:.2f}"}
            )
        return await (
            self._file_application_online() if self.case.is_filed_online else self._file_application_at_counter(act)
        )

    async def _file_application_online(self) -> str:
        cabinet = await self.case.get_applicant_client()
        draft = await fill_draft_application(cabinet, self.case.applicant, self.case.stage.published.edition)
        read = {"digest": (await cabinet.get(f"{DRAFTS_PATH}/{draft}"))["digest"], "consent": True}
        after, self.case.application = (
            await self.case.send_command_signed_by_applicant(f"{DRAFTS_PATH}/{draft}/filing", read),
            draft,
        )
        return after

    async def _file_application_at_counter(self, act: ScriptedCaseAction) -> str:
        clerk = await self.case.stage.get_client(self.case.find_username_for_step_kind("register"))
        documents = []
        for code, content in self.case.applicant.documents:
            digest = await step_requests.upload_applicant_scan(clerk, self.case.applicant.number, content)
            documents.append({"code": code, "digest": digest, "compared": True})
        edition, extra_fields = self.case.stage.published.edition, dict[str, Any]()
        if edition.act.units:
            extra_fields = {"unit": next(iter(edition.act.units)), "counter": act.counter}
        if edition.procedure.people:
            extra_fields["what"] = self.case.build_benefit_fields(act)["what"]
        if household := self.case.applicant.list_household(edition.procedure):
            extra_fields["household"] = household
        request = step_requests.register_application(
            edition.code,
            self.case.parse_local_time(act.receipt or act.at),
            documents,
            applicant=self.case.applicant.to_payload(),
            project=self.case.applicant.project,
            **extra_fields,
            **self.case.applicant.build_payment_fields(edition.procedure),
        )
        result = await clerk.command(*request)
        self.case.application = result["id"]
        if edition.procedure.people:
            file = {"table": ("list.csv", self.case.applicant.build_beneficiary_csv(), "text/csv")}
            result = await clerk.command(f"/api/intake/v1/applications/{self.case.application}/people", files=file)
        return str(result["after"])

    async def check_documents(self, act: ScriptedCaseAction) -> str:
        """Record the result of the document check: admit the application, or refuse it for the example case's reason."""
        if act.outcome == "admitted":
            answers = {question.code: True for question in list_checklist_questions(self.case.stage.published.edition)}
            body = {**({"checklist": answers} if answers else {}), **self.case.build_backdated_time_field(act)}
            body |= self.case.build_answers_field(act)
            return await self.case.send_command(
                self.case.find_username_for_step_kind("check"),
                *step_requests.admit_application(self.case.application, **body),
            )
        reasons = "Топтамада бизнес-жоспардың сметасы жоқ."
        return await self.case.send_signed_command(
            self.case.find_username_for_step_kind("check"),
            f"{step_requests.get_application_path(self.case.application)}/refusal",
            {
                **self.hearing.build_refusal_fields(act),
                "reasons": reasons,
                **self.case.build_backdated_time_field(act),
                **self.case.build_answers_field(act, "field_answers"),
            },
        )

    async def assign_executor(self, act: ScriptedCaseAction) -> str:
        """Assign the application to the demo executor."""
        request = step_requests.assign_executor(self.case.application, self.case.stage.accounts["executor"])
        return await self.case.send_command(self.case.find_username_for_step_kind("assign"), *request)

    async def send_documents_for_review(self, act: ScriptedCaseAction) -> str:
        """Send the application's documents on for review, as the demo user responsible for the `send` step."""
        return await self.case.send_command(
            self.case.find_username_for_step_kind("send"), *step_requests.send_materials(self.case.application)
        )

    async def ask_for_corrections(self, act: ScriptedCaseAction) -> str:
        """Ask the applicant to correct the first document of the application."""
        procedure = self.case.procedure
        assert procedure.corrections, "the procedure does not allow corrections"
        path = f"/api/intake/v1/applications/{self.case.application}/correction-requests"
        payload = {"documents": [self.case.applicant.documents[0][0]], "reasons": "Құжатта қол жоқ."}
        return await self.case.send_command(DEMO_USERNAME_BY_ROLE[procedure.corrections.role], path, payload)

    async def correct_package(self, act: ScriptedCaseAction) -> str:
        """Act as the applicant and upload a new scan of the document that must be corrected."""
        return await self._submit_documents("corrected-documents", self.case.applicant.documents[0][0])

    async def bring_requested_documents(self, act: ScriptedCaseAction) -> str:
        """Submit the requested documents as the applicant, or record that the applicant did not bring them."""
        if act.outcome == "missed":
            return await self.case.send_command(
                "executor", f"/api/intake/v1/applications/{self.case.application}/missed-documents", {}
            )
        steps = self.case.procedure.steps.values()
        return await self._submit_documents(
            "brought-documents", *next(s.documents for _, s in steps if s.kind == "bring")
        )

    async def _submit_documents(self, route: str, *codes: str) -> str:
        cabinet, documents = await self.case.get_applicant_client(), []
        for code in codes:
            scan = make_sample_scan_pdf(f"{code} {route}")
            digest = await step_requests.upload_applicant_scan(cabinet, self.case.applicant.number, scan)
            documents.append({"code": code, "digest": digest})
        path = f"/api/intake/v1/applications/{self.case.application}/{route}"
        return str((await cabinet.command(path, {"documents": documents}))["after"])

    async def withdraw_application(self, act: ScriptedCaseAction) -> str:
        """Ask to withdraw the application, as the applicant."""
        result = await (await self.case.get_applicant_client()).command(
            *step_requests.withdraw_application(self.case.application)
        )
        return str(result["after"])
