"""Demo script actions after a grant's payment: report on an obligation, review the report, demand a part back and repay."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from reglament.demo.hearing_actions import HearingActions
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import ScriptedCaseAction

REPORT_TEXT = "Есепті және растайтын құжаттарды ұсынамын."
BREACH_REASONS_TEXT = "Қаражаттың бір бөлігінің мақсатты жұмсалғаны расталмады."


@dataclass
class ObligationActions:
    case: ScriptedCase
    hearing: HearingActions

    @property
    def _path(self) -> str:
        return f"/api/intake/v1/applications/{self.case.application}"

    async def hand_in_report(self, act: ScriptedCaseAction) -> str:
        review = await self._find_review(act)
        report = {"answers": self.case.answer_typed_fields(act, review["obligation"]), "text": REPORT_TEXT}
        return await self.case.send_applicant_request(f"{self._path}/obligations/{review['id']}/reports", report)

    async def accept_report(self, act: ScriptedCaseAction) -> str:
        review = await self._find_review(act)
        return await self.case.send_command("executor", f"{self._path}/obligations/{review['id']}/acceptance", {})

    async def record_breach(self, act: ScriptedCaseAction) -> str:
        review = await self._find_review(act)
        path = f"{self._path}/obligations/{review['id']}/breach"
        return await self.case.send_command("executor", path, {"reason": BREACH_REASONS_TEXT})

    async def announce_demand(self, act: ScriptedCaseAction) -> str:
        """Without an `amount`, announce the sum that the act gives for the breach."""
        reviews = await self._list_open_reviews(act)
        breach = next((one for one in reviews if one["state"] == "breached" or one["is_overdue"]), {})
        body = {
            "obligation": breach.get("obligation", act.step),
            "sum": breach.get("repay") if act.amount is None else str(act.amount),
            "reasons": BREACH_REASONS_TEXT,
        }
        return await self.case.send_command("head", f"{self._path}/demands/announcement", body)

    async def demand_repayment(self, act: ScriptedCaseAction) -> str:
        case = self.case
        owed = _get_owed_sum(case.state)
        body = {
            "sum": None if act.amount is None else str(act.amount),
            "reasons": BREACH_REASONS_TEXT,
            "answers": self.hearing.build_objection_answers(),
        }
        after = await case.send_signed_command("head", f"{self._path}/demands", body)
        await case.wait_for_state(after, lambda state: _get_owed_sum(state) != owed)
        return after

    async def record_repayment(self, act: ScriptedCaseAction) -> str:
        """The return is voluntary if nothing is owed."""
        case = self.case
        at = case.parse_local_time(act.at)
        body = {
            "sum": str(act.amount),
            "on": at.date().isoformat(),
            "reference": f"{at:%H%M}",
            "voluntary": not _get_owed_sum(case.state),
        }
        route = "entitlements/{}/returns" if case.procedure.gives else "contracts/{}/repayments"
        path = f"/api/commission/v1/{route.format(case.application)}"
        return await case.send_confirmed_command("executor", path, body)

    async def describe_result(self) -> dict[str, str | None]:
        """Return the values that `ExpectedObligations` names."""
        shown = await self._fetch_obligations()
        review = shown["reviews"][-1] if shown["reviews"] else {}
        demands = [demand for demand in shown["demands"] if not demand["is_cancelled"]]
        return {
            "report_by": review.get("due"),
            "state": review.get("state"),
            "demanded": f"{sum(Decimal(demand['sum']) for demand in demands):.2f}",
            "repay_by": demands[-1]["repay_by"] if demands else None,
            "owed": f"{_get_owed_sum(self.case.state):.2f}",
        }

    async def _fetch_obligations(self) -> dict[str, Any]:
        executor = await self.case.stage.get_client("executor")
        return dict(await executor.get(f"{self._path}/obligations", after=self.case.after))

    async def _list_open_reviews(self, act: ScriptedCaseAction) -> list[dict[str, Any]]:
        reviews = (await self._fetch_obligations())["reviews"]
        return [one for one in reviews if not one["is_closed"] and act.step in (None, one["obligation"])]

    async def _find_review(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """If none is open, return one that does not exist, so that the API explains the script's mistake."""
        missing = {"id": "0-0", "obligation": act.step or self.case.procedure.obligations[0].code}
        return next(iter(await self._list_open_reviews(act)), missing)


def _get_owed_sum(state: dict[str, Any]) -> Decimal:
    return Decimal((state["given"] or state["grant_payment"] or {}).get("owed") or 0)
