"""Grants targeted social assistance to one family, at a provider of its own."""

from typing import Any

from reglament.demo.people import make_valid_iin_or_bin
from shared.contracts.canonical import canonical
from shared.procedure.editions import parse_edition
from tests.journeys.installation import Installation
from tests.journeys.successors import INTAKE, Chain
from tests.support.law_today import prepare_case, take_over_procedure

FAMILY = [
    {"born": "1984-03-12"},
    {"born": "1986-11-02"},
    {"born": "2019-02-20"},
    {"born": "2006-09-09", "away": "conscript"},
]
NEWBORN = {"number": make_valid_iin_or_bin("26021150001"), "name": "Әлихан Маратұлы"}
INCOMES = {"conditional": True, "household": [{"income": "300000"}, {"income": "0"}, {"income": "0"}, {}]}
ACTS: tuple[dict[str, Any], ...] = (
    {"do": "register", "receipt": "2026-02-10 10:00", "at": "2026-02-10 10:10", "answers": {"household": FAMILY}},
    {"do": "pass-on", "step": "send", "at": "2026-02-10 11:00"},
    {"do": "report", "step": "inspection", "at": "2026-02-11 10:00", "outcome": "positive"},
    {"do": "inquire", "at": "2026-02-11 11:00", "outcome": "complete"},
    {"do": "report", "step": "income", "at": "2026-02-11 12:00", "outcome": "positive", "answers": INCOMES},
)


async def prepare_assistance(installation: Installation, name: str, until: str | None = None) -> Chain:
    edition = take_over_procedure("social-code-2026/targeted-assistance", name)
    edition["act"] |= {"template": False, "in_force": {"since": "2026-01-01", "assumed": True}}
    edition["procedure"]["gives"]["what"][0] |= {"until": until} if until else {}
    chain = Chain(installation, await prepare_case(installation, parse_edition(canonical(edition)), ACTS))
    await enter_poverty_line(chain, "2026-01-01", "37060")
    return chain


async def grant_assistance(installation: Installation, name: str, until: str | None = None) -> Chain:
    """Grant the case in which a child turns seven in February, at a poverty line of 37,060 tenge."""
    chain = await prepare_assistance(installation, name, until)
    await chain.play(*ACTS)
    await chain.decide("2026-02-12")
    return chain


async def enter_poverty_line(chain: Chain, since: str, tenge: str) -> None:
    act, installation = chain.driver.stage.published.edition.act.code, chain.installation
    entry = {"figure": "poverty-line", "since": since, "tenge": tenge, "source": "Invented", "change_confirmed": True}
    await installation.send_ok(installation.operator, f"{INTAKE}/acts/{act}/figures", entry)
    await installation.wait_until_consistent(f"figures:{act}")
