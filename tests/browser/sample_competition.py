"""A competition of its own provider, with the applications of worked example 9, at the start of its sitting."""

from dataclasses import dataclass, replace

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES
from tests.journeys.installation import Installation
from tests.support.law_today import build_competition, local_time, prepare_case, prepare_stage

SITTINGS_PATH = "/api/commission/v1/sittings"
PROJECTS = (
    ("Наубайхана", "1297500", 17),
    ("Тігін шеберханасы", "1000000", 15),
    ("Жылыжай", "900000", 15),
    ("Шаштараз", "600000", 12),
    ("Кофехана", "500000", 9),
)
"""The title, the requested tenge, and the points that each member gives. The call has 3,000,000 tenge."""


@dataclass(frozen=True)
class SampleCompetition:
    stage: DemoEnvironment
    sitting: str
    cases: list[ExampleCaseDriver]

    @property
    def applications(self) -> list[str]:
        return [case.application for case in self.cases]

    async def score_all(self, member: str) -> None:
        client = await self.stage.get_client(member)
        for application, (_, _, total) in zip(self.applications, PROJECTS, strict=False):
            points = {"need": total // 2, "plan": total - total // 2}
            await client.command(f"{SITTINGS_PATH}/{self.sitting}/items/{application}/points", {"points": points})


async def create_sample_competition(
    installation: Installation, name: str, count: int = len(PROJECTS), user_text: str = ""
) -> SampleCompetition:
    """Admit the first `count` projects, and call the roll with all five members. `user_text` replaces their titles."""
    published, cases = build_competition(name), list[ExampleCaseDriver]()
    stage = await prepare_stage(installation, published, "2019-01-08 09:00")  # other samples move the clock to 2019
    for day, (title, amount, _) in enumerate(PROJECTS[:count], start=2):
        at = f"2026-03-0{day} 10:00"
        acts = ({"do": "register", "at": at}, {"do": "check", "at": at, "outcome": "admitted"})
        case = await prepare_case(installation, published, acts)
        project = case.applicant.project | {"title": user_text or title, "amount": amount}
        case.applicant = replace(case.applicant, project=project)
        await case.play_all_actions()
        await installation.wait_until_consistent(case.application)
        cases.append(case)
    applications = [case.application for case in cases]
    await stage.move_demo_clock(local_time("2026-03-16 10:00"))
    agenda = {
        "body": stage.body,
        "starts_at": "2026-03-19T10:00:00+05:00",
        "place": "3-кабинет",
        "agenda": applications,
    }
    sitting = (await (await stage.get_client("executor")).command(SITTINGS_PATH, agenda))["id"]
    await stage.move_demo_clock(local_time("2026-03-19 12:00"))
    present = [stage.accounts[member] for member in COMMISSION_MEMBER_USERNAMES]
    await (await stage.get_client("secretary")).command(f"{SITTINGS_PATH}/{sitting}/roll-call", {"present": present})
    for subject in (sitting, *applications):  # A member can read an application only once intake knows of the sitting.
        await installation.wait_until_consistent(subject)
    return SampleCompetition(stage, sitting, cases)
