"""The expertise and commission services calculate with the figures that the operator enters in intake."""

from pathlib import Path

from tests.journeys.social_assistance import prepare_hardship_case
from tests.support.whole_system import run_installation


async def test_running_case_uses_figures_entered_after_it_began(
    mode: str, bootstrap: str | None, tmp_path: Path
) -> None:
    """60 % of 30 000 is 18 000, and 60 MCI of 2 000 is 120 000.

    The test has its own installation, because entered figures apply to every case.
    """
    async with run_installation(mode, bootstrap, tmp_path) as installation:
        case = await prepare_hardship_case(installation)
        first, *rest = case.example_case.acts
        state = await case.perform_action(first)
        for figure, tenge in (("mci", "2000"), ("minimum-south-kazakhstan", "30000")):
            request = {"figure": figure, "tenge": tenge, "since": "2015-11-25", "source": "an invented law"}
            await installation.operator.command("/api/intake/v1/acts/sozak-2015/figures", request)
        await installation.wait_until_consistent("figures:sozak-2015")
        for act in rest:
            state = await case.perform_action(act)
        secretary = await case.stage.get_client("secretary")
        sitting = await secretary.get(f"/api/commission/v1/sittings/{state['sitting']['id']}")
    assert sitting["items"][0]["proposed"].endswith("60 MCI")
    assert state["given"]["gives"]["sum"].startswith("120\N{NO-BREAK SPACE}000 tenge")
    assert state["reports"][-1]["income"]["at_most"] == "18000.00"
