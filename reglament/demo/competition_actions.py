"""Demo script actions for a grant competition: entering the commission's points and closing the ranking."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from reglament.demo import step_requests
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import SCORE_ACTION, ScriptedCaseAction
from shared.procedure.scores import ScoringCriterion


def split_score_among_criteria(total: int, criteria: Sequence[ScoringCriterion]) -> dict[str, int]:
    """Divide a commission member's total score among the criteria, in proportion to each criterion's maximum."""
    points, most = {}, sum(criterion.most for criterion in criteria)
    for criterion in criteria:
        points[criterion.code] = -(-total * criterion.most // most)
        total, most = total - points[criterion.code], most - criterion.most
    return points


@dataclass
class CompetitionActions:
    """Performs an example case's actions in a competition. `ranking` holds the result once the ranking is closed."""

    case: ScriptedCase
    ranking: dict[str, Any] | None = None
    _scored_sitting: str = ""

    async def score_competing_applications(self, act: ScriptedCaseAction) -> str:
        """Enter the commission members' points for the competing applications, then close the ranking.

        The ranking stays open if the script has another `score` or `decide` action before its next `draw-protocol`.
        """
        after, acts = await self._score_all_applications(act.points), self.case.example_case.acts
        later = [other.do for other in acts[acts.index(act) + 1 :]] if act in acts else []
        following = next((do for do in later if do in (SCORE_ACTION, "decide", "draw-protocol")), None)
        return after if following in (SCORE_ACTION, "decide") else await self.close_ranking(act)

    async def close_ranking(self, act: ScriptedCaseAction) -> str:
        """Close the ranking of the competing applications, and store the result in `ranking`.

        If no points were entered at this sitting, enter them first. The example's own application gets the maximum.
        """
        case, request = self.case, step_requests.close_ranking(self.case.sitting)
        if self._scored_sitting != case.sitting:
            await self._score_all_applications(None)
        return await self._read_ranking(await case.send_command("secretary", *request))

    async def exclude_application(self, act: ScriptedCaseAction) -> str:
        path = f"/api/commission/v1/sittings/{self.case.sitting}/items/{self.case.application}/exclusion"
        body = {"ground": act.ground, "reasons": "Комиссия мұны іс материалдары бойынша анықтады."}
        after = await self.case.send_command("secretary", path, body)
        return await self._read_ranking(after) if self.ranking else after

    async def _read_ranking(self, after: str) -> str:
        case = self.case
        ranking = await (await case.stage.get_client("secretary")).get(step_requests.close_ranking(case.sitting).path)
        names = {application: rival.name for rival, application in case.rivals.items()}
        keys = ("number", "title", "points", "place", "sum", "outcome", "ground_title")
        rows = [{"name": names.get(row["application"]), **{key: row[key] for key in keys}} for row in ranking["rows"]]
        self.ranking = {"rows": rows, "left": ranking["left"]}
        await case.wait_until_service_has_events("commission", after)
        return after

    async def _score_all_applications(self, own_points: Sequence[int] | None) -> str:
        """Enter points for the example's application and its competitors on the sitting's agenda.

        An application that keeps its points from an earlier, cancelled case is skipped.
        """
        case, after = self.case, ""
        assert case.procedure.scores
        totals = {application: rival.points for rival, application in case.active_competing_applications.items()}
        totals[case.application] = tuple(own_points or [case.procedure.scores.most] * len(case.present))
        chair = await case.stage.get_client("chair")
        for item in (await chair.get(f"/api/commission/v1/sittings/{case.sitting}/points"))["items"]:
            if item["is_scored_here"] and item["application"] in totals:
                after = await self._score_application(item["application"], totals[item["application"]])
        self._scored_sitting = case.sitting
        return after

    async def _score_application(self, application: str, totals: Sequence[int]) -> str:
        case, after = self.case, ""
        assert case.procedure.scores
        path = f"/api/commission/v1/sittings/{case.sitting}/items/{application}"
        for member, total in zip(case.present, totals, strict=False):
            points = split_score_among_criteria(total, case.procedure.scores.criteria)
            after = await case.send_command(member, f"{path}/points", {"points": points})
        for member in case.present[len(totals) :]:
            recusal = f"{path}/recusals/{case.stage.accounts[member]}"
            after = await case.send_command("secretary", recusal, {"reason": "Өтініш берушінің туысы."})
        return after
