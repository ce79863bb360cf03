"""Imports rows of old work, so that a history can start from a case or a grant that was taken over."""

from decimal import Decimal
from random import Random

from services.intake.cases.takeover.steps import list_reachable_steps
from tests.simulation.acts import CALLS, PROVIDER, build_edition
from tests.simulation.forms import SUMS
from tests.simulation.model.law import CONTRACT_KINDS, RANKED_KINDS
from tests.simulation.office import INTAKE, Json, Office

IMPORTS = f"{INTAKE}/providers/{PROVIDER}/imports"
FILE = {"name": "old.xlsx", "digest": "ab" * 32}


def choose_row(kind: str, number: str, random: Random) -> Json:
    """Return a row of this kind of procedure, in which people, accounts and days have their names in a history."""
    row = {"of": kind, "number": number} | random.choice(({"iban": "account-7"}, {"cash": True}, {}))
    if kind == "calculated":
        stated = {"kind": "benefit", "benefit": "assistance", "sum": random.choice(("20000", "58400"))}
        return row | stated | {"decided_on": "2026-10-14", "paid_through": random.choice((None, "2026-10-01"))}
    if random.random() < 0.35:
        steps = list_reachable_steps(build_edition(kind).edition.procedure)
        return row | build_running_case(kind, random.choice(steps).code)
    if kind in CONTRACT_KINDS:
        paid = random.choice(("0", "200000", SUMS[3]))
        return row | {"kind": "contract", "decided_on": "2026-06-01", "sum": SUMS[3], "paid": paid}
    if random.random() < 0.3:
        row |= random.choice(({}, {"paid": str(Decimal(SUMS[1]) // 2)}))
        return row | {"kind": "help", "benefit": "hardship", "decided_on": "2026-05-12", "sum": SUMS[1]}
    benefit = {"kind": "benefit", "benefit": "taught-at-home", "decided_on": "2026-03-20", "sum": "4325"}
    return row | benefit | {"paid_through": random.choice((None, "2026-08-01", "2026-10-01"))}


def build_running_case(kind: str, step: str) -> Json:
    row = {
        "kind": "case",
        "step": step,
        "received_on": CALLS[0]["opens"][:10] if kind in RANKED_KINDS else "2026-10-05",
    }
    amount = {"amount": SUMS[2]} if kind in CONTRACT_KINDS else {}
    return row | amount


def build_body(*rows: Json) -> Json:
    """`of` names the kind of each row's procedure."""
    typed = [
        {"row": place, "procedure": build_edition(row["of"]).edition.code}
        | ({} if row["kind"] == "spending" else {"name": "Text"})
        | {name: value for name, value in row.items() if name != "of"}
        for place, row in enumerate(rows, 2)
    ]
    return {"file": FILE, "rows": typed}


async def import_rows(office: Office, *rows: Json, is_rejected: bool = False) -> str | None:
    """Confirm the rows, and have a colleague decide on them. Return None if they are refused."""
    response = await office.send(office.tokens["official"], "POST", IMPORTS, json=build_body(*rows))
    if not response.is_success:
        return None
    path = f"{IMPORTS}/{response.json()['id']}"
    await office.command("colleague", f"{path}/{'rejection' if is_rejected else 'approval'}", {})
    return path


async def reverse_spending(office: Office, path: str) -> None:
    [row] = (await office.find("official", path))["items"]
    await office.command(
        "official", f"{INTAKE}/providers/{PROVIDER}/spendings/{row['record']}/reversal", {"reason": "Typo"}
    )
    await decide_waiting_reversals(office)


async def decide_waiting_reversals(office: Office) -> None:
    """Have a second official approve each waiting reversal, or else reject it."""
    for waiting in await office.find("official", IMPORTS, waiting=True):
        path = f"{IMPORTS}/{waiting['id']}"
        for reversal in (await office.find("official", path))["reversals_to_approve"]:
            own = f"{path}/reversals/{reversal['record']}"
            if not (await office.send(office.tokens["substitute"], "POST", f"{own}/approval")).is_success:
                await office.command("substitute", f"{own}/rejection", {})
