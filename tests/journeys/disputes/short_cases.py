"""Applications of 2 March 2026 with the fewest steps that a dispute needs. Most have no sitting."""

from decimal import Decimal

from tests.journeys.complaints import NOTICE, ContestedCase
from tests.journeys.installation import Installation, Json
from tests.journeys.successors import Chain, build_heard_refusal
from tests.support.hearing import HeardCase, prepare_heard_case
from tests.support.law_today import HARDSHIP_ACTS, build_short_hardship, prepare_case

REGISTRATION = HARDSHIP_ACTS[0]
DECISION = {"do": "determine", "at": "2026-03-11 10:00"}


async def play_case(installation: Installation, *acts: Json) -> ContestedCase:
    """Register an application, and then play these acts."""
    driver = await prepare_case(installation, build_short_hardship(), (REGISTRATION, *acts))
    await driver.play_all_actions()
    return await ContestedCase.of(installation, driver)


async def play_refusal(installation: Installation) -> ContestedCase:
    return await play_case(installation, *build_heard_refusal("not-resident"), NOTICE)


async def play_monthly_grant(installation: Installation) -> ContestedCase:
    """Grant 1 MCI, 4,325 tenge, a month from March on."""
    return await play_case(installation, DECISION | {"what": "taught-at-home"}, NOTICE)


async def begin_heard_case(installation: Installation) -> HeardCase:
    return await prepare_heard_case(installation, build_short_hardship("hearing"), (REGISTRATION,))


async def begin_chain(installation: Installation, budget: int = 1_000_000) -> Chain:
    """Register an application at a provider that has this much left in its budget."""
    chain = Chain(installation, await prepare_case(installation, build_short_hardship("successor"), [REGISTRATION]))
    await chain.play(REGISTRATION)
    await chain.leave_in_budget(Decimal(budget))
    return chain


async def begin_unpaid_grant(installation: Installation, budget: int = 1_000_000) -> Chain:
    """Grant 60 MCI, 259,500 tenge, out of this budget."""
    chain = await begin_chain(installation, budget)
    await chain.play(DECISION | {"what": "living-alone", "count": "60"}, NOTICE)
    return chain
