"""Send the planned actions of the sample cases as ordinary API commands, each as the person who is responsible for it."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal
from functools import partial
from typing import Any

from reglament.client.client import Answered
from reglament.demo import step_requests
from reglament.demo.delivery import retry_until_delivered
from reglament.demo.filling import payloads
from reglament.demo.filling.cases import PlannedCase
from reglament.demo.filling.hand_overs import hand_over_earlier_notices
from reglament.demo.filling.office import DemoOffice, OfficeStaff
from reglament.demo.filling.schedule import Action
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.seed_data import ensure_commission_or_council_exists
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH, StepRequest
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import Role
from shared.kernel.runtime.priority import MIN_BULK_ITEMS
from shared.procedure.format import Procedure
from shared.telemetry.log import log

SCANNED_DOCUMENTS_PER_OPEN_CASE = 2
"""How many documents are uploaded for a sample case that stays open. Finished cases get no scans, to save requests."""
ALREADY_DONE_ERROR_CODES = ("already-done", "item-decided", "roll-call-held", "signed-already")
"""Error codes which mean that the step is already done, either before an interruption or by a user of the demo."""
ACTION_KINDS_WITHOUT_TIME_FIELD = ("answer", "note", "pay", "announce", "satisfy")
HTTP_STATUSES_MEANING_USER_CHANGED_CASE = (403, 409, 422)
"""The HTTP statuses which mean that a user has changed the case, so that its planned command no longer applies."""

PlannedActionMethod = Callable[[Action], Awaitable[None]]


async def enter_office_details(office: OfficeStaff, logins: LoggedInDemoClients) -> None:
    head = await logins.get_official_client(office.find_official_username(Role.HEAD))
    await head.command(f"{INTAKE_PATH}/offices/{office.provider}/details", office.details, method="PUT")


async def ensure_commission_exists(
    office: OfficeStaff, logins: LoggedInDemoClients, procedure: Procedure, day: datetime
) -> str:
    """Return the id of the procedure's commission whose members are the office's people. Create it if it is missing."""
    accounts = {seat: await logins.get_account_id(handle) for seat, handle in office.commission.items()}
    names = {seat: office.get_person_name(handle) for seat, handle in office.commission.items()}
    members = [seat for seat in accounts if seat != "secretary"]
    return await ensure_commission_or_council_exists(logins.operator, accounts, procedure, day, members, names)


async def sign_protocol(office: OfficeStaff, logins: LoggedInDemoClients, sitting: str, **fields: str) -> None:
    """Sign a protocol as each signer who has not done so yet."""
    secretary = await logins.get_official_client(office.secretary_username)
    protocol = await secretary.get(step_requests.get_protocol_path(sitting))
    awaited = {signer["member"] for signer in protocol["signers"] if not signer["signed"]}
    for handle in office.commission.values():
        if await logins.get_account_id(handle) in awaited:
            signer = await logins.get_official_client(handle)
            await signer.command(*step_requests.sign_protocol(sitting, protocol["digest"], **fields))


@dataclass
class ActionSender:
    """Sends the planned actions of one demo office as API commands.

    Users may work in the office while it fills. If they change a case so that its planned command is refused, the case
    is added to `abandoned` and left as it is.
    """

    office: DemoOffice
    logins: LoggedInDemoClients
    abandoned: list[int]
    _body: str = ""
    _tokens_by_case: dict[int, str] = field(default_factory=dict)
    _ids_by_receipt: dict[datetime, str] = field(default_factory=dict)
    _sittings_by_day: dict[date, str] = field(default_factory=dict)

    @property
    def methods_by_action_kind(self) -> dict[str, PlannedActionMethod]:
        return {
            "register": self.register_application,
            "assign": self.assign_executor,
            "withdraw": self.withdraw_application,
            "ask": self.send_applicant_question,
            "answer": self.answer_applicant_question,
            "note": self.add_case_note,
            "pass-on": self.forward_documents,
            "report": self.submit_report,
            "inquire": self.record_inquiry,
            "compute-income": self.compute_income,
            "convene": self.convene_sitting,
            "sit": self.record_attendance,
            "decide": self.record_votes,
            "draw-protocol": self.draw_protocol,
            "sign-protocol": self.sign_protocol,
            "determine": self.grant_or_refuse_application,
            "pay": self.send_pay_list,
            "notify": self.notify_applicant,
        }

    async def set_up_office(self, cases: int) -> None:
        """Enter the office's contact details, and raise the year's budget if it is too small for this many cases."""
        office, head = self.office, await self.logins.get_official_client(self.office.find_official_username(Role.HEAD))
        await enter_office_details(office, self.logins)
        path, needed = (
            f"{COMMISSION_PATH}/budgets/{office.provider}/{office.last_day.year}",
            cases * office.budget_per_case,
        )
        if Decimal((await head.get(path))["amount"]) < needed:
            await head.command(path, {"amount": str(needed)}, method="PUT")

    async def load_existing_records(self) -> None:
        """Look up the commission, and the cases and sittings that an interrupted run has already created."""
        office = self.office
        self._body = await ensure_commission_exists(office, self.logins, office.edition.procedure, office.start_time)
        head = await self.logins.get_official_client(office.find_official_username(Role.HEAD))
        async for page in head.pages(f"{INTAKE_PATH}/applications", procedure=office.procedure, limit=200):
            self._ids_by_receipt |= {datetime.fromisoformat(row["received_at"]): row["id"] for row in page["items"]}
        async for page in head.pages(f"{COMMISSION_PATH}/sittings", body=self._body, limit=200):
            starts = {datetime.fromisoformat(row["starts_at"]): row["id"] for row in page["items"]}
            self._sittings_by_day |= {at.astimezone(office.end_time.tzinfo).date(): id_ for at, id_ in starts.items()}

    async def send_action(self, action: Action) -> None:
        """Send the action's commands. Raises Answered if a registration is refused or the API does not work."""
        if action.kind == "register":
            await self.register_application(action)
        elif (cases := tuple(c for c in action.cases if c.index not in self.abandoned)) or not action.cases:
            async with self._abandon_cases_if_command_rejected(*(case.index for case in cases)):
                await self._perform(self.methods_by_action_kind[action.kind], replace(action, cases=cases))

    async def _perform(self, method: PlannedActionMethod, action: Action) -> None:
        await retry_until_delivered(partial(method, action), partial(self.hand_over_notices, action.at))

    async def hand_over_notices(self, now: datetime) -> None:
        clerk = await self.logins.get_official_client(self.office.find_official_username(Role.CHANCELLERY))
        await hand_over_earlier_notices(clerk, now)

    async def wait_for_effects_of_bulk_action(self, action: Action) -> None:
        """A large sitting's events give way to requests, so the read models would fall ever further behind the filling."""
        cases = [case for case in action.cases if case.index not in self.abandoned]
        if len(cases) >= MIN_BULK_ITEMS:
            async with self._abandon_cases_if_command_rejected(cases[-1].index):
                await self._fetch_case_data_after_last_command(cases[-1], "notification")

    async def _fetch_case_data_after_last_command(self, case: PlannedCase, service: str, route: str = "") -> Any:
        """Fetch data about a sample case from a service's API.

        The request waits until that service has received the events of the last command sent for the case.
        """
        token, clerk = self._tokens_by_case.get(case.index), self.office.find_official_username(Role.CHANCELLERY)
        path = f"/api/{service}/v1/applications/{self._get_application_id(case)}{route}"
        return await (await self.logins.get_official_client(clerk)).get(path, **({"after": token} if token else {}))

    @asynccontextmanager
    async def _abandon_cases_if_command_rejected(self, *indexes: int) -> AsyncIterator[None]:
        try:
            yield
        except Answered as refusal:
            are_events_late = refusal.problem.get("code") == "not-open-yet"
            if are_events_late or refusal.status not in HTTP_STATUSES_MEANING_USER_CHANGED_CASE:
                raise
            log("filling-command-refused", code=refusal.problem.get("code"), cases=len(indexes))
            self.abandoned += indexes

    async def _send(self, action: Action, handle: str, path: str, body: dict[str, Any]) -> str:
        """Send a command as this official and return the id in its response. An idempotency key makes it safe to send again."""
        body = body if action.kind in ACTION_KINDS_WITHOUT_TIME_FIELD else {**body, "at": action.at.isoformat()}
        client = await self.logins.get_official_client(handle)
        key = f"filling-{action.at.isoformat()}-{action.cases[0].index if action.cases else ''}"
        try:
            done = await client.command(path, body, key=key)
        except Answered as refusal:
            if refusal.problem.get("code") not in ALREADY_DONE_ERROR_CODES:
                raise
            return ""
        self._tokens_by_case |= {case.index: done["after"] for case in action.cases}
        return str(done["id"])

    async def _send_procedure_step_command(self, action: Action, request: StepRequest) -> None:
        """Send the API command that completes one procedure step of a sample case, as the responsible official."""
        case, step = action.cases[0], self.office.edition.procedure.steps[action.step][1]
        if step.office:
            handle = self._find_local_official_username(
                case, step.role, None if step.office == "receiver" else str(step.office)
            )
        else:
            handle = (
                self._find_executor_username(case)
                if step.role == Role.EXECUTOR
                else self.office.find_official_username(step.role)
            )
        await self._send(action, handle, *request)

    def _find_local_official_username(self, case: PlannedCase, role: Role, office_code: str | None = None) -> str:
        """Return the username of the official with this role in the applicant's settlement.

        The official works at the office `office_code`, by default at the office that received the application.
        """
        code = office_code or case.scenario.outcomes.get("register")
        return self.office.find_official_username(
            role, code and self.office.edition.act.get_role_scope_for_office(code, case.resident.unit)
        )

    def _find_executor_username(self, case: PlannedCase) -> str:
        return self.office.settlements[case.resident.unit].executor

    def _get_application_id(self, case: PlannedCase) -> str:
        return self._ids_by_receipt[case.received_at]

    def _get_case_path(self, action: Action) -> str:
        return step_requests.get_application_path(self._get_application_id(action.cases[0]))

    # -- intake

    async def register_application(self, action: Action) -> None:
        """Register the sample application, unless it is already registered."""
        case, scans = action.cases[0], {}
        if case.received_at in self._ids_by_receipt:
            return
        handle, number = self._find_local_official_username(case, Role.CHANCELLERY), case.resident.person.number
        for code in self.office.documents[:SCANNED_DOCUMENTS_PER_OPEN_CASE] if case.scenario.is_case_left_open else ():
            clerk, scan = await self.logins.get_official_client(handle), make_sample_scan_pdf(f"{case.index} {code}")
            scans[code] = await step_requests.upload_applicant_scan(clerk, number, scan)
        request = payloads.build_registration_request(self.office, case, scans)
        self._ids_by_receipt[case.received_at] = await self._send(action, handle, *request)

    async def assign_executor(self, action: Action) -> None:
        """Assign the case to the executor who is responsible for the applicant's settlement."""
        executor = await self.logins.get_account_id(self._find_executor_username(action.cases[0]))
        request = step_requests.assign_executor(self._get_application_id(action.cases[0]), executor)
        await self._send(action, self.office.find_official_username(Role.HEAD), *request)

    async def withdraw_application(self, action: Action) -> None:
        clerk = self.office.find_official_username(Role.CHANCELLERY)
        await self._send(action, clerk, *step_requests.withdraw_application(self._get_application_id(action.cases[0])))

    async def send_applicant_question(self, action: Action) -> None:
        """Send the applicant's question to the office."""
        case = action.cases[0]
        applicant = await self.logins.get_client(case.resident.person.number)
        text = payloads.choose_applicant_question(self.office, case).question[case.resident.language]
        await applicant.command(f"{self._get_case_path(action)}/messages", {"text": text}, key="filling-question")

    async def answer_applicant_question(self, action: Action) -> None:
        """Send the executor's answer to the applicant's question."""
        case = action.cases[0]
        text = payloads.choose_applicant_question(self.office, case).answer[case.resident.language]
        await self._send(
            action, self._find_executor_username(case), f"{self._get_case_path(action)}/messages", {"text": text}
        )

    async def add_case_note(self, action: Action) -> None:
        """Add the executor's note to the case."""
        case = action.cases[0]
        text = case.scenario.note[case.resident.language]
        await self._send(
            action, self._find_executor_username(case), f"{self._get_case_path(action)}/notes", {"text": text}
        )

    # -- expertise

    async def forward_documents(self, action: Action) -> None:
        """Forward the case's documents to the next participant."""
        await self._send_procedure_step_command(
            action, step_requests.forward_documents(self._get_application_id(action.cases[0]), action.step)
        )

    async def submit_report(self, action: Action) -> None:
        """Submit an official's report on the application, with the planned outcome."""
        case = action.cases[0]
        request = payloads.build_report_request(self.office, case, self._get_application_id(case), action.step)
        await self._send_procedure_step_command(action, request)

    async def record_inquiry(self, action: Action) -> None:
        """Record that a missing document was requested, or that no request was needed."""
        case = action.cases[0]
        outcome = case.scenario.outcomes.get(action.step)
        asked = payloads.choose_report_findings(self.office, case, action.step, outcome) if outcome else None
        request = step_requests.record_inquiry(self._get_application_id(case), asked)
        await self._send_procedure_step_command(action, request)

    async def compute_income(self, action: Action) -> None:
        case = action.cases[0]
        request = payloads.build_income_request(self.office, case, self._get_application_id(case), action.step)
        await self._send_procedure_step_command(action, request)

    # -- commission

    async def convene_sitting(self, action: Action) -> None:
        """Put the action's cases on the agenda of a commission sitting, creating the sitting if needed.

        Each case is added by its own executor.
        """
        code = next(code for code, (_, step) in self.office.edition.procedure.steps.items() if step.kind == "sit")
        starts_at = self.office.to_instant(action.cases[0].timeline.step_days[code], self.office.steps[code].at)
        for case in action.cases:
            executor, application = self._find_executor_username(case), self._get_application_id(case)
            async with self._abandon_cases_if_command_rejected(case.index):
                if convened := self._sittings_by_day.get(starts_at.date()):
                    path = f"{COMMISSION_PATH}/sittings/{convened}/items"
                    await self._send(replace(action, cases=(case,)), executor, path, {"application": application})
                else:
                    request = step_requests.convene_sitting(
                        self._body, starts_at, self.office.sitting_place, [application]
                    )
                    self._sittings_by_day[starts_at.date()] = await self._send(action, executor, *request)

    def _get_sitting_id(self, action: Action) -> str:
        return self._sittings_by_day[action.at.date()]

    def _list_present_members(self, action: Action) -> list[str]:
        """Return the members who attend, the chair first. The last member misses about every third sitting."""
        is_somebody_absent = action.at.day % 3 == 0
        return self.office.member_usernames[: -1 if is_somebody_absent else None]

    async def record_attendance(self, action: Action) -> None:
        """Record which members attend the commission's sitting."""
        present = [await self.logins.get_account_id(member) for member in self._list_present_members(action)]
        request = step_requests.record_attendance(self._get_sitting_id(action), present)
        await self._send(action, self.office.secretary_username, *request)

    async def record_votes(self, action: Action) -> None:
        """Record the votes on the cases that are still on the agenda. A user may have withdrawn some."""
        present = [await self.logins.get_account_id(member) for member in self._list_present_members(action)]
        path = step_requests.get_sitting_path(self._get_sitting_id(action))
        sitting = await (await self.logins.get_official_client(self.office.secretary_username)).get(path)
        undecided = {item["application"] for item in sitting["items"] if not item["off"] and not item["count"]}
        if items := [
            {
                "application": self._get_application_id(case),
                **payloads.build_vote_result_payload(self.office, case, action.step, present),
            }
            for case in action.cases
            if self._get_application_id(case) in undecided
        ]:
            await self._send(action, self.office.secretary_username, f"{path}/results", {"items": items})

    async def draw_protocol(self, action: Action) -> None:
        """Draw up the sitting's protocol (minutes), as the secretary."""
        await self._send(
            action, self.office.secretary_username, *step_requests.draw_protocol(self._get_sitting_id(action))
        )

    async def sign_protocol(self, action: Action) -> None:
        await sign_protocol(self.office, self.logins, self._get_sitting_id(action), at=action.at.isoformat())

    async def grant_or_refuse_application(self, action: Action) -> None:
        """Record the official's decision to grant or refuse the application."""
        application = self._get_application_id(action.cases[0])
        if action.cases[0].scenario.ground:
            request = step_requests.refuse_application(application, **await self._build_refusal_payload(action))
        else:
            request = step_requests.grant_application(application)
        await self._send_procedure_step_command(action, request)

    async def _build_refusal_payload(self, action: Action) -> dict[str, Any]:
        case = action.cases[0]
        return {"ground": case.scenario.ground, "reasons": case.scenario.reasons[case.resident.language]}

    async def send_pay_list(self, action: Action) -> None:
        """Send the bank a list of all payments that are due, once the head has confirmed it. It is refused if none is due."""
        path = f"{COMMISSION_PATH}/payments/{self.office.provider}/pay-lists"
        executor = self.office.find_official_username(Role.EXECUTOR)
        number = await self._send(action, executor, path, {})
        head = await self.logins.get_official_client(self.office.find_official_username(Role.HEAD))
        await step_requests.confirm_waiting_requests(head, self.office.provider, None)
        if number:
            await (await self.logins.get_official_client(executor)).file(f"{path}/{number}")

    # -- notification

    async def notify_applicant(self, action: Action) -> None:
        request = step_requests.notify_applicant(self._get_application_id(action.cases[0]), "paper")
        await self._send_procedure_step_command(action, request)
