"""Send the API commands for the example office's competition, from announcing a call for applications to the contracts."""

from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from reglament.client.client import Client
from reglament.demo import step_requests
from reglament.demo.competition_actions import split_score_among_criteria
from reglament.demo.filling.example_office import COMPETITION_ACTION_TIME_OF_DAY, ExampleOfficePlan, load_example_office
from reglament.demo.filling.office import DemoOffice
from reglament.demo.filling.schedule import Action
from reglament.demo.filling.sender import PlannedActionMethod, ensure_commission_exists, sign_protocol
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions


@dataclass
class CompetitionActionSender:
    """Sends the API commands that create the demo's sample competitions (calls for applications).

    A call has at most one action a day. The commands carry no time of their own, so they take effect at the time of
    that day's last action in the office.
    """

    office: DemoOffice
    logins: LoggedInDemoClients
    plan: ExampleOfficePlan
    _body: str = ""
    _ids_by_day: dict[date, str] = field(default_factory=dict)
    _sittings_by_day: dict[date, str] = field(default_factory=dict)

    @property
    def methods_by_action_kind(self) -> dict[str, PlannedActionMethod]:
        return {
            "announce": self.announce_call_for_applications,
            "enter": self.register_and_admit_application,
            "convene": self.convene_sitting,
            "score": self.record_attendance_and_points,
            "rank": self.close_ranking_and_sign_protocol,
            "approve": self.approve_protocol_and_notify_applicants,
            "conclude": self.sign_contracts,
        }

    @property
    def _edition(self) -> RegulationEdition:
        return load_all_editions()[load_example_office().competition].edition

    async def load_existing_records(self) -> None:
        """Look up the commission, and the applications and sittings that an interrupted run has already created."""
        self._body = await ensure_commission_exists(
            self.office, self.logins, self._edition.procedure, self.office.start_time
        )
        head, to_date = await self._get_client(Role.HEAD), self._edition.provider_calendar.to_local_date
        async for page in head.pages(f"{INTAKE_PATH}/applications", procedure=self._edition.code, limit=200):
            self._ids_by_day |= {to_date(datetime.fromisoformat(r["received_at"])): r["id"] for r in page["items"]}
        async for page in head.pages(f"{COMMISSION_PATH}/sittings", body=self._body, limit=200):
            self._sittings_by_day |= {to_date(datetime.fromisoformat(r["starts_at"])): r["id"] for r in page["items"]}

    async def _get_client(self, role: Role) -> Client:
        return await self.logins.get_official_client(self.office.find_official_username(role))

    async def _send_command(self, action: Action, client: Client, path: str, body: Any = None, **options: Any) -> str:
        """Send a command and return the id in its response. An idempotency key makes it safe to send again."""
        key = f"filling-{action.step}-{action.at.date()}-{'-'.join(path.split('/')[-2:])}"
        return str((await client.command(path, body, key=key, **options))["id"])

    def _get_sitting_id(self, action: Action) -> str:
        return self._sittings_by_day[self.plan.calls[action.step].days["score"]]

    def _list_applications(self, action: Action) -> list[str]:
        return [self._ids_by_day[project.day] for project in self.plan.calls[action.step].projects]

    async def announce_call_for_applications(self, action: Action) -> None:
        """Announce a call for applications."""
        body = {"code": action.step, **(self.plan.calls[action.step].announced or {})}
        await self._send_command(
            action, self.logins.operator, f"{INTAKE_PATH}/procedures/{self._edition.code}/calls", body
        )

    async def register_and_admit_application(self, action: Action) -> None:
        """Register the competing application that is planned for this day, and admit it to the competition."""
        project = next(p for p in self.plan.calls[action.step].projects if p.day == action.at.date())
        clerk, entrant, documents = await self._get_client(Role.CHANCELLERY), self.plan.entrants[project], []
        person = {"number": entrant.person.number, "name": entrant.person.name}
        for document in self._edition.procedure.documents:
            scan = make_sample_scan_pdf(f"{project.day} {document.code}")
            digest = await step_requests.upload_applicant_scan(clerk, person["number"], scan)
            documents.append({"code": document.code, "digest": digest, "compared": True})
        request = step_requests.register_application(
            self._edition.code,
            action.at,
            documents,
            applicant={"kind": "entrepreneur", **person, "phone": entrant.phone, "language": entrant.language},
            unit=entrant.unit,
            project={"title": getattr(project.title, self.logins.operator.language), "amount": str(project.amount)},
        )
        self._ids_by_day[project.day] = id_ = await self._send_command(action, clerk, *request)
        await self._send_command(action, await self._get_client(Role.EXECUTOR), *step_requests.admit_application(id_))

    async def convene_sitting(self, action: Action) -> None:
        """Schedule a commission sitting with all of the competition's applications on its agenda."""
        day = self.plan.calls[action.step].days["score"]
        starts_at = datetime.combine(day, COMPETITION_ACTION_TIME_OF_DAY, action.at.tzinfo)
        request = step_requests.convene_sitting(
            self._body, starts_at, self.office.sitting_place, self._list_applications(action)
        )
        self._sittings_by_day[day] = await self._send_command(action, await self._get_client(Role.EXECUTOR), *request)

    async def record_attendance_and_points(self, action: Action) -> None:
        """Record who attends the sitting, and enter each member's points as the secretary."""
        secretary, sitting = await self._get_client(Role.SECRETARY), self._get_sitting_id(action)
        members = [await self.logins.get_account_id(handle) for handle in self.office.member_usernames]
        await self._send_command(action, secretary, *step_requests.record_attendance(sitting, members))
        scores = self._edition.procedure.scores
        assert scores
        rows = [
            {
                "application": self._ids_by_day[p.day],
                "member": member,
                "points": split_score_among_criteria(total, scores.criteria),
            }
            for p in self.plan.calls[action.step].projects
            for member, total in zip(members, p.points, strict=False)
        ]
        await self._send_command(action, secretary, f"{step_requests.get_sitting_path(sitting)}/points", {"rows": rows})

    async def close_ranking_and_sign_protocol(self, action: Action) -> None:
        """Close the ranking, then draw up and sign the sitting's protocol."""
        secretary, sitting = await self._get_client(Role.SECRETARY), self._get_sitting_id(action)
        await self._send_command(action, secretary, *step_requests.close_ranking(sitting))
        await self._send_command(action, secretary, *step_requests.draw_protocol(sitting))
        await sign_protocol(self.office, self.logins, sitting)

    async def approve_protocol_and_notify_applicants(self, action: Action) -> None:
        """Approve the sitting's protocol (minutes) and notify every applicant of the result.

        This action is planned for a day after the deadline for objections.
        """
        chair, sitting = await self._get_client(Role.CHAIR), self._get_sitting_id(action)
        digest = (await chair.get(step_requests.get_protocol_path(sitting)))["digest"]
        await self._send_command(action, chair, *step_requests.approve_protocol(sitting, digest))
        for application in self._list_applications(action):
            request = step_requests.notify_applicant(application, "paper")
            await self._send_command(action, await self._get_client(Role.CHANCELLERY), *request)

    async def sign_contracts(self, action: Action) -> None:
        """Sign the winners' contracts."""
        head, clerk = await self._get_client(Role.HEAD), await self._get_client(Role.CHANCELLERY)
        for row in (await head.get(f"{step_requests.get_sitting_path(self._get_sitting_id(action))}/ranking"))["rows"]:
            if row["outcome"] == "granted":
                application = row["application"]
                digest = (await head.get(step_requests.get_contract_path(application)))["digest"]
                await self._send_command(action, clerk, **step_requests.sign_contract_on_paper(application, digest))
                await self._send_command(action, head, *step_requests.sign_contract(application, "provider", digest))
