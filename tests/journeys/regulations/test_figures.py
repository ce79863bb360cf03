"""The expertise and commission services calculate with the figures that the operator enters in intake."""

import pytest

from services.intake.offices.register.projections import REGISTER_PROJECTION
from shared.kernel.projections.projection import Projector
from tests.journeys.installation import Installation
from tests.support.law_today import HARDSHIP_ACTS, build_hardship, prepare_case, remove_examination

GRANT = ({"do": "determine", "at": "2026-03-11 10:00"}, {"do": "notify", "at": "2026-03-12 10:00"})


@pytest.mark.usefixtures("paper_sittings")
async def test_running_case_uses_figures_entered_after_it_began(installation: Installation) -> None:
    """60 % of 30 000 is 18 000, and 15 MCI of 5 000 is 75 000.

    The test has its own act, because entered figures apply to all cases of an act.
    """
    case = await prepare_case(installation, build_hardship("figures"), (*HARDSHIP_ACTS, *GRANT))
    await case.play_until("register")
    for figure, tenge in (("mci", "5000"), ("regional-minimum", "30000")):
        request = {"figure": figure, "tenge": tenge, "since": "2026-03-03", "source": "an invented law"}
        await installation.operator.command(
            "/api/intake/v1/acts/sozak-figures/figures", request | {"change_confirmed": True}
        )
    await installation.wait_until_consistent("figures:sozak-figures")
    state = await case.play_all_actions()
    secretary = await case.stage.get_client("secretary")
    sitting = await secretary.get(f"/api/commission/v1/sittings/{state['sitting']['id']}")
    assert sitting["items"][0]["proposed"].endswith("15 MCI")
    assert state["given"]["gives"]["sum"].startswith("75\N{NO-BREAK SPACE}000 tenge")
    assert state["reports"][-1]["income"]["at_most"] == "18000.00"


@pytest.mark.usefixtures("paper_sittings")
async def test_register_keeps_the_sum_that_was_voted(installation: Installation) -> None:
    """15 MCI of 4 325 is 64 875."""
    published = remove_examination(build_hardship("corrected"))
    case = await prepare_case(installation, published, (HARDSHIP_ACTS[0], *HARDSHIP_ACTS[5:]))
    await case.play_all_actions()
    request = {"figure": "mci", "tenge": "4400", "since": "2026-03-03", "source": "an invented law"}
    await installation.operator.command("/api/intake/v1/acts/sozak-corrected/figures", request)
    await installation.wait_until_consistent(case.application)
    intake = installation.system.nodes["intake"]
    source = await Projector(REGISTER_PROJECTION, intake.store, intake.vault).load_projection_input([case.application])
    [row] = REGISTER_PROJECTION.fold(case.application, source.events_by_subject[case.application], source.context)
    assert row["proposed"] == "64875.00"
