"""The actions of an example case's script that end the case: the decision, contract, payment, result and notice."""

from dataclasses import dataclass

from reglament.demo import step_requests
from reglament.demo.hearing_actions import HearingActions
from reglament.demo.people import (
    DEMO_USERNAME_BY_ROLE,
)
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import (
    ScriptedCaseAction,
)
from shared.case.money.payment_details import pays_by_contract
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY


@dataclass
class ResultActions:
    case: ScriptedCase
    hearing: HearingActions

    @property
    def contract_path(self) -> str:
        return step_requests.get_contract_path(self.case.application)

    @property
    def _result_path(self) -> str:
        return f"/api/commission/v1/results/{self.case.application}"

    @property
    def _delivery_channel(self) -> str:
        return "cabinet" if self.case.is_filed_online else "paper"

    async def grant_or_refuse_application(self, act: ScriptedCaseAction) -> str:
        """Record the official's decision to grant or refuse the application."""
        application, procedure = self.case.application, self.case.procedure
        if act.outcome == "refused":
            fields = self.hearing.build_refusal_fields(act)
            request = step_requests.refuse_application(application, reasons="Талаптар орындалмаған.", **fields)
        elif procedure.gives and not (procedure.body or procedure.people):
            request = step_requests.grant_application(application, **self.case.build_benefit_fields(act))
        else:
            request = step_requests.grant_application(application)
        return await self.case.send_signed_command(self.case.find_username_for_step_kind("determine"), *request)

    async def sign_contract(self, act: ScriptedCaseAction) -> str:
        """Sign the contract as the party that the example case names. An applicant who filed at the counter signs on paper."""
        contract = await (await self.case.stage.get_client("head")).get(f"{self.contract_path}")
        request = step_requests.sign_contract(self.case.application, act.party, contract["digest"])
        if act.party != "applicant":
            handle = DEMO_USERNAME_BY_ROLE[SIGNER_ROLE_BY_CONTRACT_PARTY[act.party or ""]]
            return await self.case.send_signed_command(handle, *request)
        if self.case.is_filed_online:
            return await self.case.send_command_signed_by_applicant(*request)
        form = step_requests.sign_contract_on_paper(self.case.application, contract["digest"])
        return await self.case.send_command("clerk", **form)

    async def decline_contract(self, act: ScriptedCaseAction) -> str:
        """Decline the contract, as the applicant."""
        result = await (await self.case.get_applicant_client()).command(f"{self.contract_path}/decline", {})
        return str(result["after"])

    async def close_case_with_unsigned_contract(self, act: ScriptedCaseAction) -> str:
        """Close the case because the contract was not signed in time."""
        return await self.case.send_command(
            "head", f"{self.contract_path}/closure", {"reason": "Мерзімі өтті, шартқа қол қойылмады."}
        )

    async def record_payment(self, act: ScriptedCaseAction) -> str:
        """Record that the money was paid to the people on the application's list, or else to the applicant."""
        case = self.case
        if pays_by_contract(case.procedure):
            return await self.record_contract_payment(act)
        if case.procedure.people:
            path = f"/api/commission/v1/lists/{case.application}/payment"
            return await case.send_confirmed_command(
                case.find_username_for_step_kind("pay"), path, {"unbanked": "stay-due"}
            )
        await case.wait_until_service_has_events("commission", case.after)
        path = f"/api/commission/v1/entitlements/{case.application}/payments"
        return await case.send_confirmed_command("executor", path, {})

    async def record_contract_payment(self, act: ScriptedCaseAction) -> str:
        request = step_requests.record_contract_payment(
            self.case.application, self.case.parse_local_time(act.at).date()
        )
        return await self.case.send_confirmed_command("executor", *request)

    async def prepare_result(self, act: ScriptedCaseAction) -> str:
        """Prepare the result documents, and sign them if the procedure has no separate signing step."""
        steps = self.case.procedure.steps.values()
        give = (
            self.case.send_command
            if any(step.kind == "sign-result" for _, step in steps)
            else self.case.send_signed_command
        )
        return await give(self.case.find_username_for_step_kind("prepare-result"), self._result_path, {})

    async def sign_result(self, act: ScriptedCaseAction) -> str:
        """Sign the prepared result documents."""
        documents = (await (await self.case.stage.get_client("clerk")).get(self._result_path))["papers"]
        payload = {"papers": {paper["paper"]: paper["digest"] for paper in documents}}
        return await self.case.send_signed_command(
            self.case.find_username_for_step_kind("sign-result"), f"{self._result_path}/signature", payload
        )

    async def register_result(self, act: ScriptedCaseAction) -> str:
        """Record that the office has registered the documents that the applicant will receive as the case's result."""
        return await self.case.send_command(
            self.case.find_username_for_step_kind("register-result"), f"{self._result_path}/registration", {}
        )

    async def issue_result(self, act: ScriptedCaseAction) -> str:
        """Issue the result to the applicant, in the cabinet or on paper."""
        return await self.case.send_command(
            self.case.find_username_for_step_kind("issue"),
            f"{self._result_path}/issue",
            {"channel": self._delivery_channel},
        )

    async def notify_applicant(self, act: ScriptedCaseAction) -> str:
        """Send the applicant a signed notice of the decision, in the cabinet or on paper."""
        request = step_requests.notify_applicant(self.case.application, self._delivery_channel)
        return await self.case.send_signed_command(self.case.find_username_for_step_kind("notify"), *request)
