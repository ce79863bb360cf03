"""A test driver that follows one application from a cancelled decision into its successor."""

import re
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.step_requests import confirm_waiting_requests
from reglament.examples.format import ScriptedCaseAction
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation, Json
from tests.support.confirming import send_confirmed
from tests.support.law_today import local_time

INTAKE = "/api/intake/v1"
COMMISSION = "/api/commission/v1"


def build_heard_refusal(ground: str = "unreliable-data") -> tuple[Json, Json]:
    """Return the acts that announce a refusal on Thursday 5 March 2026, and make it after three working days."""
    return (
        {"do": "intend-refusal", "at": "2026-03-05 15:00", "ground": ground},
        {"do": "determine", "at": "2026-03-11 10:00", "outcome": "refused"},
    )


@dataclass
class Chain:
    """`driver` plays the newest case. Officials are named by their demo usernames."""

    installation: Installation
    driver: ExampleCaseDriver

    @property
    def application(self) -> str:
        return self.driver.application

    @property
    def budget_path(self) -> str:
        return f"{COMMISSION}/budgets/{self.driver.stage.published.edition.procedure.provider.code}/2026"

    async def play(self, *acts: dict[str, Any]) -> Json:
        """Play these acts of a worked case, and return the case's state."""
        for act in acts:
            state = await self.driver.perform_action(ScriptedCaseAction.model_validate(act))
            await self.installation.wait_until_consistent(self.application)
        return state

    async def decide(self, day: str) -> None:
        await self.play({"do": "determine", "at": f"{day} 10:00"}, {"do": "notify", "at": f"{day} 11:00"})

    async def get(self, official: str, path: str) -> Any:
        return await (await self.driver.stage.get_client(official)).get(path)

    async def send(self, official: str, path: str, **body: Any) -> Json:
        return await self.installation.send_ok(await self.driver.stage.get_client(official), path, body)

    async def send_confirmed(self, path: str, **body: Any) -> Json:
        return await send_confirmed(self.driver.stage, path, body)

    async def confirm_heads_request(self) -> None:
        """Confirm, as the executor, what a raise or a ruling has queued."""
        await self.installation.wait_until_consistent(self.application)
        stage = self.driver.stage
        assert await confirm_waiting_requests(await stage.get_client("executor"), stage.provider_code, self.application)

    async def send_refused(self, official: str, path: str, **body: Any) -> str:
        """Send a command that must be refused, and return the error code."""
        return str(
            (await self.installation.send(await self.driver.stage.get_client(official), path, body)).json()["code"]
        )

    async def leave_in_budget(self, left: Decimal) -> None:
        """Set the budget so that this much is left, whatever other tests have reserved."""
        await self.set_budget(Decimal(await self.get_reserved()) + left)

    async def set_budget(self, amount: Decimal) -> None:
        head = await self.driver.stage.get_client("head")
        await head.command(self.budget_path, {"amount": str(amount)}, method="PUT")

    async def get_reserved(self) -> str:
        return str((await self.get("head", self.budget_path))["reserved"])

    async def get_budget_left(self) -> str:
        return str((await self.get("head", self.budget_path))["left"])

    async def pay(self) -> str:
        """Pay all that is due, and return the sum that the applicant is told."""
        paid = await self.send_confirmed(f"{COMMISSION}/entitlements/{self.application}/payments")
        return str((await self.driver.fetch_case_state(paid["after"]))["given"]["payments"][-1]["sum"])

    async def download_documents(self, application: str) -> list[bytes]:
        """Return the files of the decision and of its notice."""
        applicant, files = await self.driver.get_applicant_client(), []
        for api in ("commission", "cabinet"):
            for paper in await applicant.get(f"/api/{api}/v1/applications/{application}/papers"):
                response = await self.installation.http.get(
                    paper["href"], headers={"Authorization": f"Bearer {applicant.token}"}
                )
                files.append(response.raise_for_status().content)
        assert files
        return files

    async def cancel_refusal(self, moment: str) -> Json:
        """Cancel the refusal unasked, move on to the successor and return its state."""
        await self.driver.stage.move_demo_clock(local_time(moment))
        await self.send(
            "head", f"{INTAKE}/applications/{self.application}/cancellation", reason="Табыс екі рет есептелген."
        )
        return await self.move_to_successor()

    async def cancel_on_complaint(self, moment: str) -> Json:
        """Complain and satisfy the complaint, move on to the successor and return its state."""
        await self.driver.stage.move_demo_clock(local_time(moment))
        path = f"{INTAKE}/applications/{self.application}/complaints"
        filed = await (await self.driver.get_applicant_client()).command(
            path, {"about": "decision", "text": "Сома аз."}
        )
        await self.send("head", f"{path}/{filed['id']}/satisfaction", reasons="Шығын толық ескерілмеген.")
        return await self.move_to_successor()

    async def move_to_successor(self) -> Json:
        await self.installation.wait_until_consistent(self.application)
        self.driver.application = (await self.driver.fetch_case_state(""))["succession"]["cancelled"]["successor"]["id"]
        await self.installation.wait_until_consistent(self.application)
        return await self.driver.fetch_case_state("")


async def get_state(chain: Chain) -> Json:
    await chain.installation.wait_until_consistent(chain.application)
    return await chain.driver.fetch_case_state("")


async def send_as_applicant(chain: Chain, path: str, **body: Any) -> Json:
    applicant = await chain.driver.get_applicant_client()
    return await applicant.command(f"{INTAKE}/applications/{chain.application}/{path}", body)


async def read_document(chain: Chain, api: str, kind: str) -> tuple[str, Json]:
    """Return the text of the applicant's document, and what its verification code shows to anybody."""
    applicant = await chain.driver.get_applicant_client()
    [link] = [
        one for one in await applicant.get(f"{api}/applications/{chain.application}/papers") if one["kind"] == kind
    ]
    content = (await applicant.file(link["href"]))[1]
    text = extract_pdf_text(content)
    return text, await look_up_printed_code(chain, api, text)


async def look_up_printed_code(chain: Chain, api: str, text: str) -> Json:
    code = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", text)[0]
    return (await chain.installation.http.post(f"{api}/papers/codes/searches", json={"code": code})).json()
