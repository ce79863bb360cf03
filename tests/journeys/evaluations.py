"""A test driver that takes an evaluation from its opening to its approval."""

from dataclasses import dataclass

from reglament.client.client import Client
from reglament.demo import evaluation as demonstration
from reglament.demo.people import DEMO_PASSWORD
from tests.journeys.installation import Installation, Json

SCORING = "/api/scoring/v1"
INTAKE = "/api/intake/v1"
CODE = "evaluation-2022/state-enterprises"
NAME = {"kk": "Ауыл шаруашылығы басқармасы", "ru": "Управление сельского хозяйства", "en": "Agriculture department"}


@dataclass
class EvaluationDriver:
    """Drives the evaluation of one body, with clients for the evaluating authority and for the body itself."""

    installation: Installation
    authority: Client
    body_client: Client
    body: str
    evaluation: str

    def path(self, *more: str) -> str:
        return "/".join([f"{SCORING}/evaluations/{self.evaluation}", *more])

    async def import_table(self) -> Json:
        table = demonstration.load_sample_evaluations()[CODE].table
        return await self.authority.command(self.path("imports"), files={"file": (table.name, table.read_bytes())})

    async def compute_and_send(self) -> None:
        for step in ("closing", "computation", "sending"):
            await self.authority.command(self.path(step))

    async def run_to_approval(self) -> Json:
        await self.import_table()
        await self.compute_and_send()
        return await self.agree_and_approve()

    async def agree_and_approve(self) -> Json:
        await self.body_client.command(self.path("agreement"))
        digest = (await self.authority.get(self.path()))["to_sign"]["digest"]
        return await self.authority.command(self.path("approval"), {"digest": digest})


async def open_evaluation(installation: Installation) -> EvaluationDriver:
    await installation.set_clock("2023-04-03 11:00")
    request = {"bin": installation.new_iin(), "name": NAME, "kind": "local-executive-body"}
    body = (await installation.operator.command(f"{SCORING}/bodies", request))["id"]
    authority = await create_and_log_in(installation, {"role": "evaluator"})
    itself = await create_and_log_in(installation, {"role": "evaluated-body", "body": body})
    evaluation_request = {"body": body, "period": 2022, "part": "state-enterprises"}
    evaluation = (await authority.command(f"{SCORING}/evaluations", evaluation_request))["id"]
    return EvaluationDriver(installation, authority, itself, body, evaluation)


async def create_and_log_in(installation: Installation, *grants: Json) -> Client:
    number = installation.new_iin()
    account = {"number": number, "name": "Айгүл Сәрсен", "password": DEMO_PASSWORD, "grants": grants}
    await installation.operator.command(f"{INTAKE}/accounts", account)
    return await installation.operator.log_in(number, DEMO_PASSWORD)
