"""Shortens a sitting that only prepares a test: the secretary enters all votes and signatures in two commands."""

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.sitting_actions import SittingActions
from reglament.examples.format import ScriptedCaseAction
from tests.journeys.filing import build_scan_upload


class PaperSittingActions(SittingActions):
    async def decide_agenda_item(self, act: ScriptedCaseAction) -> str:
        if act.in_favour != len(self.case.present):
            return await super().decide_agenda_item(act)
        present = [self.case.stage.accounts[member] for member in self.case.present]
        results = {"present": present, "items": [{"application": self.case.application, "votes": "for"}]}
        return await self.case.send_command("secretary", f"{self.path}/results", results)

    async def sign_protocol(self, act: ScriptedCaseAction) -> str:
        protocol, path = await self.fetch_protocol(), f"{self.path}/protocol/paper-signatures"
        form = {"digest": protocol["digest"], "members": [signer["member"] for signer in protocol["signers"]]}
        return await self.case.send_command("secretary", path, data=form, files=build_scan_upload("scan"))


def hold_sittings_on_paper(case: ExampleCaseDriver) -> None:
    """Do for one case what `paper_sittings` does, in a fixture that several tests share."""
    case.sittings = PaperSittingActions(case, case.hearing, case.competition)


@pytest.fixture
def paper_sittings(monkeypatch: pytest.MonkeyPatch) -> None:
    """Applies to every `ExampleCaseDriver` that the test creates."""
    monkeypatch.setattr("reglament.demo.driver.SittingActions", PaperSittingActions)
