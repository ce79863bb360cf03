"""Play an example case through the API.

For each action in the script: move the simulated clock, send the requests as the responsible user, and wait for the
result.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any
from uuid import uuid4

from reglament.client.client import PATIENCE, Answered, Client
from reglament.demo import signing
from reglament.demo.competition_actions import CompetitionActions
from reglament.demo.complaint_actions import ComplaintActions
from reglament.demo.environment import DemoEnvironment, FictionalApplicant
from reglament.demo.example_case import (
    COMPLAINT_ACTIONS,
    HEARING_ACTIONS,
    SCORE_ACTION,
    ExampleCase,
    ScriptedCaseAction,
    parse_local_time,
)
from reglament.demo.hearing_actions import HearingActions
from reglament.demo.legal_clock import are_overdue_steps_escalated
from reglament.demo.online_filing import DRAFTS_PATH, fill_draft_application
from reglament.demo.people import (
    COMMISSION_MEMBER_USERNAMES,
    DEMO_PASSWORD,
    DEMO_USERNAME_BY_ROLE,
    DEMO_USERS,
    EXPERT_USERNAMES,
    VOTING_ORDER,
)
from reglament.demo.policies import apply_policies
from shared.documents.sample_scan import make_scan_pdf
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.checklist import list_checklist_questions
from shared.procedure.format import Procedure, ProcedureStep
from shared.procedure.general_law import find_complaint_rule
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY

CaseStateCallback = Callable[[dict[str, Any]], None]


class ScriptedRefusalMissing(Exception):
    """An action that the script expects to be refused was accepted."""


@dataclass
class ExampleCaseDriver:
    """Plays the script of one example case through the API.

    Each kind of scripted action has a method of the same name, here or in `hearing`, `complaints` or `competition`. The
    method returns the consistency token (`after`) of its last command, or an empty string.

    - `seen`: called after each action with the case's state, as the applicant sees it. Its key `script` holds what the
      script has caused beside the case's steps.
    - `predecessors`: the last states of the cases whose decisions were cancelled, oldest first.
    - `by_certificate`: if true, officials sign with digital certificates. If the application is filed online, everyone
      signs with certificates regardless of this flag.
    """

    stage: DemoEnvironment
    example_case: ExampleCase
    seen: CaseStateCallback = lambda _: None
    by_certificate: bool = False
    applicant: FictionalApplicant = field(init=False)
    application: str = ""
    sitting: str = ""
    present: tuple[str, ...] = COMMISSION_MEMBER_USERNAMES
    is_rival: bool = False
    state: dict[str, Any] = field(default_factory=dict)
    after: str = ""
    predecessors: list[dict[str, Any]] = field(default_factory=list)
    hearing: HearingActions = field(init=False, repr=False, compare=False)
    complaints: ComplaintActions = field(init=False, repr=False, compare=False)
    competition: CompetitionActions = field(init=False, repr=False, compare=False)
    _refusals: list[dict[str, str]] = field(default_factory=list)
    _cabinet: Client | None = None
    _last_action_time: str = ""

    def __post_init__(self) -> None:
        self.applicant = FictionalApplicant.generate_applicant(uuid4().hex, self.stage.published)
        self.hearing, self.complaints = HearingActions(self), ComplaintActions(self)
        self.competition = CompetitionActions(self)

    @property
    def is_filed_online(self) -> bool:
        return self.example_case.channel == "portal"

    @property
    def procedure(self) -> Procedure:
        return self.stage.published.edition.procedure

    @property
    def has_body_last_word(self) -> bool:
        return all(step.kind != "determine" for _, step in self.procedure.steps.values())

    def create_rival_driver(self) -> "ExampleCaseDriver":
        channel = "paper" if "paper" in self.procedure.channels else "portal"
        script = self.example_case.model_copy(update={"channel": channel, "rivals": ()})
        return ExampleCaseDriver(self.stage, script, by_certificate=self.by_certificate, is_rival=True)

    async def play_all_actions(self) -> dict[str, Any]:
        """Perform every action in the example case's script, under its policies, and return the final state of the
        case, as the applicant sees it.
        """
        state: dict[str, Any] = {}
        async with apply_policies(self.stage.operator, self.stage.provider_code, self.example_case.policies):
            for act in self.example_case.acts:
                state = await self.perform_action(act)
                self.seen(state)
        return state

    async def perform_action(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """Move the simulated clock to the time of one scripted action, perform it, and return the case's state as the
        applicant sees it.

        Raise Answered if the API refuses the action other than expected, and ScriptedRefusalMissing if it should have.
        """
        await self.competition.file_rivals_before(act)
        await self.move_clock(act.at)
        try:
            await self.perform_action_now(act)
            await self.competition.repeat_for_rivals(act)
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

    async def move_clock(self, at: str) -> None:
        # The clock keeps running, so setting the same minute again would move it back.
        if at != self._last_action_time:
            await self.stage.move_demo_clock(self.parse_local_time(at))
        self._last_action_time = at

    async def perform_action_now(self, act: ScriptedCaseAction) -> None:
        after = await self.get_action_method(act.do)(act)
        self.after, self.state = after or self.after, await self.wait_for_automatic_steps(after)

    async def continue_with_successor(self, after: str) -> None:
        """Leave the case whose decision was just cancelled, and go on with the one that replaces it.

        If a contract was waiting, the successor comes a moment later.
        """
        ended = await self.fetch_case_state(after)
        async with asyncio.timeout(PATIENCE):
            while not (ended.get("succession") or {}).get("cancelled"):
                await asyncio.sleep(0.05)
                ended = await self.fetch_case_state(after)
        self.predecessors.append(ended)
        self.application = ended["succession"]["cancelled"]["successor"]["id"]
        self.sitting, self.hearing = "", HearingActions(self)
        await self.wait_until_known_to("commission", after)

    async def wait_until_known_to(self, service: str, after: str) -> None:
        """Wait until a service has received the events of the command that returned `after`."""
        if after:
            clerk = await self.stage.get_client("clerk")
            await clerk.get(f"/api/{service}/v1/applications/{self.application}/commands", after=after)

    async def wait_for_automatic_steps(self, after: str) -> dict[str, Any]:
        """Wait until the system has finished the case's automatic steps, then return the case's state.

        Only then is it safe to move the demo clock.
        """
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            state = await self.fetch_case_state(after)
            is_busy = state["withdrawal"] or any(step["role"] == "system" for step in state["open"])
            if not is_busy or asyncio.get_running_loop().time() > deadline:
                return state
            await asyncio.sleep(0.02)

    async def fetch_case_state(self, after: str) -> dict[str, Any]:
        """Return the case's state from the applicant's cabinet. A rival has none, so the clerk reads its state."""
        api = "notification" if self.is_rival else "cabinet"
        reader = await (self.stage.get_client("clerk") if self.is_rival else self.get_applicant_client())
        path, params = f"/api/{api}/v1/applications/{self.application}", {"after": after} if after else {}
        return dict(await reader.get(path, **params))

    async def get_applicant_client(self) -> Client:
        """Return an API client that is logged in as the applicant.

        It logs in with the one-time code printed on the application's receipt, or with a certificate if the application
        was filed online.
        """
        if self._cabinet is None and self.is_filed_online:
            self._cabinet = await signing.log_in_with_certificate(self.stage.http, self.applicant.number)
        if self._cabinet is None:
            clerk = await self.stage.get_client(self.find_username_for_step_kind("register"))
            receipt = await clerk.get(f"/api/intake/v1/applications/{self.application}/receipt")
            opening = {"number": self.applicant.number, "application": receipt["number"], "code": receipt["code"]}
            claims = "/api/intake/v1/accounts/claims"
            await Client(self.stage.http).command(claims, {**opening, "password": DEMO_PASSWORD})
            self._cabinet = await self.stage.operator.log_in(self.applicant.number, DEMO_PASSWORD)
        return self._cabinet

    def parse_local_time(self, text: str) -> datetime:
        return parse_local_time(text, self.stage.time_zone)

    def build_backdated_time_field(self, act: ScriptedCaseAction) -> dict[str, str]:
        """Return `{"at": time}` if the scripted action is recorded later than it really happened, or else an empty
        dict.
        """
        return {"at": self.parse_local_time(act.stated).isoformat()} if act.stated else {}

    def get_action_method(self, kind: str) -> Callable[[ScriptedCaseAction], Awaitable[str]]:
        """Return the method that performs scripted actions of this kind. It has the same name as the kind."""
        owners = {
            **dict.fromkeys(HEARING_ACTIONS, self.hearing),
            **dict.fromkeys(COMPLAINT_ACTIONS, self.complaints),
            SCORE_ACTION: self.competition,
        }
        done: Callable[[ScriptedCaseAction], Awaitable[str]] = getattr(owners.get(kind, self), kind.replace("-", "_"))
        return done

    async def overdue(self, act: ScriptedCaseAction) -> str:
        """Wait until the periodic deadline check has escalated every overdue open step of the case."""
        deadline, now = asyncio.get_running_loop().time() + PATIENCE, self.parse_local_time(act.at)
        while not are_overdue_steps_escalated(await self.fetch_case_state(""), now):
            if asyncio.get_running_loop().time() > deadline:
                break
            await asyncio.sleep(0.05)
        return ""

    async def send_command(self, handle: str, path: str, body: Any = None, **options: Any) -> str:
        """Send a command as this demo user.

        Return the consistency token (`after`), which lets a later read wait for the command's result.
        """
        done = await (await self.stage.get_client(handle)).command(path, body, **options)
        return str(done["after"])

    async def send_signed_command(self, handle: str, path: str, body: dict[str, Any]) -> str:
        """Sign and send a command as this demo user, and return the command's consistency token (`after`)."""
        if self.by_certificate or self.is_filed_online:
            body = await signing.add_signature(
                await self.stage.get_client(handle), DEMO_USERS[handle].number, path, body
            )
        return await self.send_command(handle, path, body)

    async def sign_as_applicant(self, path: str, body: dict[str, Any]) -> str:
        cabinet = await self.get_applicant_client()
        done = await cabinet.command(path, await signing.add_signature(cabinet, self.applicant.number, path, body))
        return str(done["after"])

    async def send_applicant_request(self, path: str, text: str | None) -> str:
        """Send a request from the cabinet if the case was filed online, or else as the clerk, with a scan of it."""
        payload: dict[str, Any] = {"text": text} if text else {}
        if self.is_filed_online:
            return str((await (await self.get_applicant_client()).command(path, payload))["after"])
        return await self.send_command("clerk", path, payload | {"scans": [await self.upload_scan("clerk", path)]})

    async def upload_scan(self, handle: str, subject: str) -> str:
        """Upload an invented scan for the application, and return its digest."""
        file = {"file": ("scan.pdf", make_scan_pdf(f"{subject} {uuid4().hex}"), "application/pdf")}
        path = f"/api/intake/v1/applications/{self.application}/documents"
        return str((await (await self.stage.get_client(handle)).command(path, files=file))["id"])

    def find_step_for_action(self, act: ScriptedCaseAction) -> ProcedureStep:
        """Return the procedure step that a scripted action performs."""
        steps = self.procedure.steps.values()
        return next(s for _, s in steps if s.kind == act.do and act.step in (None, s.code))

    def build_benefit_fields(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """Return the request fields for the benefit that a scripted action proposes or grants.

        If the script names no benefit, use the full amount of the procedure's first benefit.
        """
        gives = self.procedure.gives
        benefit = gives and gives.find_benefit(act.what or gives.what[0].code)
        max_count = str(benefit.max_amount) if benefit and benefit.up_to else None
        return {"what": benefit.code if benefit else act.what, "count": act.count or max_count}

    def find_username_for_step_kind(self, kind: str) -> str:
        """Return the username of the demo user whose role performs procedure steps of this kind."""
        steps = self.procedure.steps.values()
        return next(DEMO_USERNAME_BY_ROLE[step.role] for _, step in steps if step.kind == kind and not step.automatic)

    # -- intake

    async def register(self, act: ScriptedCaseAction) -> str:
        """File the application, online or at the counter."""
        if act.amount is not None:
            self.applicant = replace(self.applicant, project=self.applicant.project | {"amount": f"{act.amount:.2f}"})
        return await (
            self._file_application_online() if self.is_filed_online else self._file_application_at_counter(act)
        )

    async def _file_application_online(self) -> str:
        cabinet = await self.get_applicant_client()
        draft = await fill_draft_application(cabinet, self.applicant, self.stage.published.edition)
        read = {"digest": (await cabinet.get(f"{DRAFTS_PATH}/{draft}"))["digest"], "consent": True}
        after, self.application = await self.sign_as_applicant(f"{DRAFTS_PATH}/{draft}/filing", read), draft
        return after

    async def _file_application_at_counter(self, act: ScriptedCaseAction) -> str:
        clerk = await self.stage.get_client(self.find_username_for_step_kind("register"))
        documents = []
        for code, content in self.applicant.documents:
            file = {"file": ("scan.pdf", content, "application/pdf")}
            owner = {"number": self.applicant.number}
            upload = await clerk.command("/api/intake/v1/documents", data=owner, files=file)
            documents.append({"code": code, "digest": upload["id"], "compared": True})
        edition, extra_fields = self.stage.published.edition, dict[str, Any]()
        if edition.act.units:
            extra_fields = {"unit": next(iter(edition.act.units)), "counter": act.counter}
        if edition.procedure.people:
            extra_fields["what"] = self.build_benefit_fields(act)["what"]
        if edition.procedure.means:
            extra_fields["household"] = [{"number": self.applicant.relative, "name": "Марат Серікқызы"}]
        package = {
            **extra_fields,
            **self.applicant.build_payment_fields(edition.procedure),
            "procedure": self.stage.published.edition.code,
            "receipt": self.parse_local_time(act.receipt or act.at).isoformat(),
            "applicant": self.applicant.to_payload(),
            "project": self.applicant.project,
            "consent": True,
            "documents": documents,
        }
        result = await clerk.command("/api/intake/v1/applications", package)
        self.application = result["id"]
        if edition.procedure.people:
            file = {"table": ("list.csv", self.applicant.build_beneficiary_csv(), "text/csv")}
            result = await clerk.command(f"/api/intake/v1/applications/{self.application}/people", files=file)
        return str(result["after"])

    async def check(self, act: ScriptedCaseAction) -> str:
        """Record the result of the document check: admit the application, or refuse it for the reason in the script."""
        path = f"/api/intake/v1/applications/{self.application}"
        if act.outcome == "admitted":
            answers = {question.code: True for question in list_checklist_questions(self.stage.published.edition)}
            body = {**({"checklist": answers} if answers else {}), **self.build_backdated_time_field(act)}
            return await self.send_command(self.find_username_for_step_kind("check"), f"{path}/admission", body)
        reasons = "Топтамада бизнес-жоспардың сметасы жоқ."
        return await self.send_signed_command(
            self.find_username_for_step_kind("check"),
            f"{path}/refusal",
            {**self.hearing.build_refusal_fields(act), "reasons": reasons, **self.build_backdated_time_field(act)},
        )

    async def assign(self, act: ScriptedCaseAction) -> str:
        """Assign the application to the demo executor."""
        path = f"/api/intake/v1/applications/{self.application}/executor"
        return await self.send_command(
            self.find_username_for_step_kind("assign"), path, {"executor": self.stage.accounts["executor"]}
        )

    async def send(self, act: ScriptedCaseAction) -> str:
        """Send the application's documents on for review, as the demo user responsible for the `send` step."""
        return await self.send_command(
            self.find_username_for_step_kind("send"), f"/api/intake/v1/applications/{self.application}/materials", {}
        )

    async def ask_for_corrections(self, act: ScriptedCaseAction) -> str:
        """Ask the applicant to correct the first document of the application."""
        procedure = self.procedure
        assert procedure.corrections, "the procedure does not allow corrections"
        path = f"/api/intake/v1/applications/{self.application}/correction-requests"
        payload = {"documents": [self.applicant.documents[0][0]], "reasons": "Құжатта қол жоқ."}
        return await self.send_command(DEMO_USERNAME_BY_ROLE[procedure.corrections.role], path, payload)

    async def correct_package(self, act: ScriptedCaseAction) -> str:
        """Act as the applicant and upload a new scan of the document that must be corrected."""
        return await self._submit_documents("corrected-documents", self.applicant.documents[0][0])

    async def bring(self, act: ScriptedCaseAction) -> str:
        """Submit the requested documents as the applicant, or record that the applicant did not bring them."""
        if act.outcome == "missed":
            return await self.send_command(
                "executor", f"/api/intake/v1/applications/{self.application}/missed-documents", {}
            )
        steps = self.procedure.steps.values()
        return await self._submit_documents(
            "brought-documents", *next(s.documents for _, s in steps if s.kind == "bring")
        )

    async def _submit_documents(self, route: str, *codes: str) -> str:
        cabinet, documents = await self.get_applicant_client(), []
        for code in codes:
            file = {"file": ("scan.pdf", make_scan_pdf(f"{code} {route}"), "application/pdf")}
            upload = await cabinet.command(
                "/api/intake/v1/documents", data={"number": self.applicant.number}, files=file
            )
            documents.append({"code": code, "digest": upload["id"]})
        path = f"/api/intake/v1/applications/{self.application}/{route}"
        return str((await cabinet.command(path, {"documents": documents}))["after"])

    async def withdraw(self, act: ScriptedCaseAction) -> str:
        """Ask to withdraw the application, as the applicant."""
        result = await (await self.get_applicant_client()).command(
            f"/api/intake/v1/applications/{self.application}/withdrawal", {}
        )
        return str(result["after"])

    # -- expertise

    async def examine(self, act: ScriptedCaseAction) -> str:
        """Run the expert review of the application: appoint the experts, submit their opinions, and file the lead
        expert's conclusion.
        """
        path = f"/api/expertise/v1/expertises/{self.application}"
        experts = [self.stage.accounts[e] for e in EXPERT_USERNAMES]
        await self.send_command("institute-head", f"{path}/experts", {"experts": experts, "lead": experts[0]})
        expertise_rules = self.procedure.expertise
        points = {c.code: c.most for c in (expertise_rules.criteria if expertise_rules else ())}
        payload = {"points": points, "recommended": True, "words": "Жоба жаңа, орындалуға жарамды."}
        for expert in EXPERT_USERNAMES:
            await self.send_command(expert, f"{path}/opinions", payload)
        return await self.send_signed_command(EXPERT_USERNAMES[0], f"{path}/conclusion", payload)

    async def report(self, act: ScriptedCaseAction) -> str:
        """Submit a signed report on the application, with the outcome that the example case's script states."""
        step = self.find_step_for_action(act)
        payload = {"step": step.code, "outcome": act.outcome, "findings": "Үй-жай орнында қаралды."}
        return await self.send_signed_command(
            DEMO_USERNAME_BY_ROLE[step.role], f"/api/expertise/v1/applications/{self.application}/reports", payload
        )

    async def pass_on(self, act: ScriptedCaseAction) -> str:
        """Forward the case's documents to whoever handles them next, as the demo user responsible for this step."""
        step = self.find_step_for_action(act)
        path = f"/api/expertise/v1/applications/{self.application}/passed-papers"
        return await self.send_command(DEMO_USERNAME_BY_ROLE[step.role], path, {"step": step.code})

    async def inquire(self, act: ScriptedCaseAction) -> str:
        """Record that a missing document was requested, or that no request was needed."""
        payload = {"asked": "Мұрағаттан тұрғын үй туралы анықтама сұратылды."} if act.outcome == "asked" else {}
        return await self.send_command(
            self.find_username_for_step_kind("inquire"),
            f"/api/expertise/v1/applications/{self.application}/inquiries",
            payload,
        )

    async def compute_income(self, act: ScriptedCaseAction) -> str:
        """Report the income of a two-person household with one earner.

        The income is clearly below or far above the legal threshold for the benefit.
        """
        means = self.procedure.means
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
        payload = {"incomes": earned, "findings": "Үш айдағы табыс туралы анықтамалар бойынша."}
        return await self.send_signed_command(
            self.find_username_for_step_kind("compute-income"),
            f"/api/expertise/v1/applications/{self.application}/income",
            payload,
        )

    # -- commission

    async def convene(self, act: ScriptedCaseAction) -> str:
        """Schedule a commission sitting with the application on its agenda."""
        starts_at = self.parse_local_time(act.sitting or act.at).isoformat()
        items = [self.application, *(rival.application for rival in self.competition.running_rivals.values())]
        body = await self.stage.find_body(self.example_case.member_usernames, self.parse_local_time(act.at))
        agenda = {"body": body, "starts_at": starts_at, "place": "3-кабинет", "agenda": items}
        executor = await self.stage.get_client(self.find_username_for_step_kind("convene"))
        result = await executor.command("/api/commission/v1/sittings", agenda)
        self.sitting = result["id"]
        return ""

    async def sit(self, act: ScriptedCaseAction) -> str:
        """Hold the sitting: record attendance, a note on the application and the proposed benefit, if any."""
        self.present = self.example_case.member_usernames[: self.example_case.members - act.absent]
        present_accounts = [self.stage.accounts[m] for m in self.present]
        await self.send_command(
            "secretary", f"{self._commission_sitting_api_path}/roll-call", {"present": present_accounts}
        )
        noted = {"note": "Жоба таныстырылды, сұрақтарға жауап берілді."}
        result = await self.send_command("secretary", f"{self._agenda_item_path}/note", noted)
        if self.procedure.gives:
            await self.send_command("secretary", f"{self._agenda_item_path}/proposal", self.build_benefit_fields(act))
        return result

    async def decide(self, act: ScriptedCaseAction) -> str:
        """Cast the members' scripted votes and record the commission's decision, or close its ranking."""
        if self.procedure.scores:
            return await self.competition.close_ranking(act)
        voters = [member for member in VOTING_ORDER if member in self.present]
        for index, member in enumerate(voters):
            choice = "for" if index < act.in_favour else "against" if index < act.in_favour + act.against else "abstain"
            await self.send_command(member, f"{self._agenda_item_path}/votes", {"choice": choice})
        payload = {"reasons": "Шарттарға сәйкестігі талқыланды."}
        if self.has_body_last_word and (act.ground or find_complaint_rule(self.parse_local_time(act.at).date())):
            self.hearing.ground = act.ground or self.hearing.ground or self.hearing.choose_default_ground("decide")
            payload["ground"] = self.hearing.ground
        return await self.send_command("secretary", f"{self._agenda_item_path}/decision", payload)

    async def draw_protocol(self, act: ScriptedCaseAction) -> str:
        """Draw up the sitting's protocol (minutes), as the secretary."""
        return await self.send_command(
            "secretary", f"{self._commission_sitting_api_path}/protocol", self.build_backdated_time_field(act)
        )

    async def sign_protocol(self, act: ScriptedCaseAction) -> str:
        """Sign the sitting's protocol as each signer, or record that the signer was absent."""
        await self.hearing.answer_objections_to_vote()
        protocol, after = await self._fetch_commission_sitting_minutes(), ""
        for signer in protocol["signers"]:
            after = await self.sign_or_record_absence(signer["member"], protocol["digest"])
        return after

    async def sign_or_record_absence(self, member: str, digest: str) -> str:
        """Sign the sitting's protocol (minutes) as an attending member or the secretary.

        For an absent member, record why the signature is missing.
        """
        handle = next(h for h, account in self.stage.accounts.items() if account == member)
        if handle in (*self.present, "secretary"):
            return await self.send_signed_command(
                handle, f"{self._commission_sitting_api_path}/protocol/signatures", {"digest": digest}
            )
        absent = {"member": member, "reason": "Отырысқа қатысқан жоқ."}
        return await self.send_command("secretary", f"{self._commission_sitting_api_path}/protocol/refusals", absent)

    async def approve_protocol(self, act: ScriptedCaseAction) -> str:
        """Approve the sitting's protocol, as the chair."""
        await self.hearing.answer_objections_to_vote()
        payload = {"digest": (await self._fetch_commission_sitting_minutes())["digest"]}
        return await self.send_signed_command(
            "chair",
            f"{self._commission_sitting_api_path}/protocol/approval",
            {**payload, **self.build_backdated_time_field(act)},
        )

    async def sign_contract(self, act: ScriptedCaseAction) -> str:
        """Sign the contract as the scripted party. An applicant who filed at the counter signs on paper."""
        contract = await (await self.stage.get_client("head")).get(f"{self._contract_path}")
        payload = {"party": act.party, "digest": contract["digest"]}
        if act.party != "applicant":
            handle = DEMO_USERNAME_BY_ROLE[SIGNER_ROLE_BY_CONTRACT_PARTY[act.party or ""]]
            return await self.send_signed_command(handle, f"{self._contract_path}/signatures", payload)
        if self.is_filed_online:
            return await self.sign_as_applicant(f"{self._contract_path}/signatures", payload)
        file = {"scan": ("contract.pdf", make_scan_pdf(contract["digest"]), "application/pdf")}
        signed = {"digest": contract["digest"]}
        return await self.send_command("clerk", f"{self._contract_path}/paper-signature", data=signed, files=file)

    async def decline(self, act: ScriptedCaseAction) -> str:
        """Decline the contract, as the applicant."""
        result = await (await self.get_applicant_client()).command(f"{self._contract_path}/decline", {})
        return str(result["after"])

    async def close(self, act: ScriptedCaseAction) -> str:
        """Close the case because the contract was not signed in time."""
        return await self.send_command(
            "head", f"{self._contract_path}/closure", {"reason": "Мерзімі өтті, шартқа қол қойылмады."}
        )

    async def determine(self, act: ScriptedCaseAction) -> str:
        """Record the official's decision to grant or refuse the application."""
        path, procedure = (
            f"/api/commission/v1/determinations/{self.application}",
            self.procedure,
        )
        if act.outcome == "refused":
            refusal = {**self.hearing.build_refusal_fields(act), "reasons": "Талаптар орындалмаған."}
            return await self.send_signed_command(
                self.find_username_for_step_kind("determine"), f"{path}/refusal", refusal
            )
        payload = self.build_benefit_fields(act) if procedure.gives and not (procedure.body or procedure.people) else {}
        return await self.send_signed_command(self.find_username_for_step_kind("determine"), f"{path}/grant", payload)

    async def pay(self, act: ScriptedCaseAction) -> str:
        """Record that the benefit was paid to the people on the application's list, or else to the applicant."""
        if not self.procedure.people:
            await self.wait_until_known_to("commission", self.after)
            return await self.send_command(
                "executor", f"/api/commission/v1/entitlements/{self.application}/payments", {}
            )
        return await self.send_command(
            self.find_username_for_step_kind("pay"), f"/api/commission/v1/lists/{self.application}/payment", {}
        )

    async def prepare_result(self, act: ScriptedCaseAction) -> str:
        """Prepare the result documents, and sign them if the procedure has no separate signing step."""
        steps = self.procedure.steps.values()
        give = self.send_command if any(step.kind == "sign-result" for _, step in steps) else self.send_signed_command
        return await give(self.find_username_for_step_kind("prepare-result"), self._case_result_api_path, {})

    async def sign_result(self, act: ScriptedCaseAction) -> str:
        """Sign the prepared result documents."""
        documents = (await (await self.stage.get_client("clerk")).get(self._case_result_api_path))["papers"]
        payload = {"papers": {paper["paper"]: paper["digest"] for paper in documents}}
        return await self.send_signed_command(
            self.find_username_for_step_kind("sign-result"), f"{self._case_result_api_path}/signature", payload
        )

    async def register_result(self, act: ScriptedCaseAction) -> str:
        """Record that the office has registered the documents that the applicant will receive as the case's result."""
        return await self.send_command(
            self.find_username_for_step_kind("register-result"), f"{self._case_result_api_path}/registration", {}
        )

    async def issue(self, act: ScriptedCaseAction) -> str:
        """Issue the result to the applicant, in the cabinet or on paper."""
        return await self.send_command(
            self.find_username_for_step_kind("issue"),
            f"{self._case_result_api_path}/issue",
            {"channel": self._delivery_channel},
        )

    # -- notification

    async def notify(self, act: ScriptedCaseAction) -> str:
        """Send the applicant a signed notice of the decision, in the cabinet or on paper."""
        path = f"/api/notification/v1/applications/{self.application}/notices"
        return await self.send_signed_command(
            self.find_username_for_step_kind("notify"), path, {"channel": self._delivery_channel}
        )

    @property
    def _delivery_channel(self) -> str:
        return "cabinet" if self.is_filed_online else "paper"

    # -- API paths

    @property
    def _commission_sitting_api_path(self) -> str:
        return f"/api/commission/v1/sittings/{self.sitting}"

    @property
    def _agenda_item_path(self) -> str:
        return f"{self._commission_sitting_api_path}/items/{self.application}"

    @property
    def _contract_path(self) -> str:
        return f"/api/commission/v1/contracts/{self.application}"

    @property
    def _case_result_api_path(self) -> str:
        return f"/api/commission/v1/results/{self.application}"

    async def _fetch_commission_sitting_minutes(self) -> dict[str, Any]:
        return dict(
            await (await self.stage.get_client("secretary")).get(f"{self._commission_sitting_api_path}/protocol")
        )


def _list_error_codes(error: Answered) -> list[str]:
    """Return the code of an error, and those of its single fields."""
    return [problem["code"] for problem in (error.problem, *(error.problem.get("errors") or ())) if "code" in problem]
