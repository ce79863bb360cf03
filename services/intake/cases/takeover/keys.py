"""Gives each row the keyed digests by which its person and its repetitions are recognised.

A reaction has no access to the installation's secret, so the command computes them and stores them with the rows.
"""

from pydantic import BaseModel, Field

from services.intake.cases.takeover.rows import (
    BenefitRow,
    CaseRow,
    GivenHelpRow,
    GrantRow,
    RunningCaseRow,
    SignedContractRow,
    SpendingRow,
    TakeoverRow,
)
from shared.identity.digests import compute_iin_or_bin_digest, compute_keyed_digest, compute_person_pseudonym
from shared.tables.iban import parse_iban

FIELDS_THAT_MAY_DIFFER = {"row", "sheet", "name", "phone", "address", "language", "household", "title", "iban"}
"""A repeated row may spell these differently. The account is compared separately, in its normal form."""


SPENT_SUFFIX = ":spent"
LOOSE_KEY_LENGTH = 24


class AnsweredText(BaseModel):
    """A text of the table that was not read, with the head's answer. The topic `row` is about the row as a whole."""

    topic: str = Field(examples=["column"])
    heading: str
    text: str
    answer: str | None = Field(examples=["ended"])


class KeyedRow(BaseModel):
    """- `keys`: what only one live row may have. The first names the row's fact, and the last its old number, if any.
    - `content`: tells a repeated row from one with other values.
    - `holders` and `marks`: the digests and pseudonyms of the applicant and then of the household.
    - `family_keys`: one for each of them with the row's benefit. A later row finds a family's grant by any of them.
      A spending that stands for a person's row has that row's `keys_as_spending` here.
    - `loose_keys`: each still finds a grant's row after its IIN, its benefit or its day was corrected.
    - `is_resemblance_known`: the head was told that one of those finds a spending.
    - `answers`: what the head said about the row, if a second official will see it.
    - `day_key`: shared by the spendings of one day and sum. The first check turns it into a numbered key in `keys`.
    """

    row: TakeoverRow
    keys: tuple[str, ...]
    content: str
    holders: tuple[str, ...] = ()
    marks: tuple[str, ...] = ()
    family_keys: tuple[str, ...] = ()
    day_key: str = ""
    loose_keys: tuple[str, ...] = ()
    is_resemblance_known: bool = False
    answers: tuple[AnsweredText, ...] = ()

    @property
    def keys_as_spending(self) -> tuple[str, ...]:
        """The keys of a spending that holds what this row has paid."""
        return (self.keys[0] + SPENT_SUFFIX, *self.loose_keys) if isinstance(self.row, GrantRow) else ()


def add_keys_to_row(secret: bytes, provider: str, row: TakeoverRow) -> KeyedRow:
    def digest(*parts: object) -> str:
        """Leave the act out of the procedure's code, so that a row is still known under the act's replacement."""
        return compute_keyed_digest(secret, "takeover", provider, row.procedure.rpartition("/")[2], *map(str, parts))

    if isinstance(row, SpendingRow):
        key = digest(row.kind, row.benefit, row.spent_on, f"{row.sum:.2f}", row.reference.casefold())
        return KeyedRow(row=row, keys=(key,), content=key, day_key=digest("day", row.spent_on, f"{row.sum:.2f}"))
    numbers = (row.number, *(member.number for member in row.household))
    benefit = row.benefit if isinstance(row, BenefitRow | GivenHelpRow) else None
    return KeyedRow(
        row=row,
        keys=tuple(digest(*identity) for identity in _list_identities(row)),
        content=digest(*_list_compared_values(row)),
        holders=tuple(compute_iin_or_bin_digest(secret, number) for number in numbers),
        marks=tuple(compute_person_pseudonym(secret, number) for number in numbers),
        family_keys=tuple(digest("family", benefit, number) for number in numbers) if benefit else (),
        loose_keys=tuple(digest(*identity)[:LOOSE_KEY_LENGTH] for identity in _list_loose_identities(row, benefit)),
    )


def _list_loose_identities(row: CaseRow, benefit: str | None) -> list[tuple[object, ...]]:
    if isinstance(row, RunningCaseRow):
        return []
    amount = f"{row.sum:.2f}"
    return [
        ("any IIN", amount, row.name.casefold(), benefit, row.decided_on),
        ("any benefit", amount, row.number, row.decided_on),
        ("any day", amount, row.number, benefit, row.decided_on.year),
    ]


def _list_identities(row: CaseRow) -> list[tuple[object, ...]]:
    """Offices start their numbers again each year, so an old number counts together with its year."""
    if isinstance(row, RunningCaseRow):
        fact, year = ("case", row.number, row.received_on), row.received_on.year
    else:
        what = "" if isinstance(row, SignedContractRow) else row.benefit
        fact, year = (f"grant {what}", row.number, row.decided_on), (row.received_on or row.decided_on).year
    identities: list[tuple[object, ...]] = [fact]
    if isinstance(row, SignedContractRow) and (contract := normalise_old_number(row.decision_number)):
        identities.append(("contract", row.number, row.decided_on.year, contract))
    if old_number := normalise_old_number(row.old_number):
        identities.append(("number", year, old_number))
    return identities


def normalise_old_number(number: str | None) -> str:
    return "".join((number or "").casefold().replace("№", "").split())


def _list_compared_values(row: CaseRow) -> list[str]:
    values = {name: value for name, value in row if name not in (*FIELDS_THAT_MAY_DIFFER, "procedure")}
    sums = {name: f"{values[name]:.2f}" for name in ("sum", "paid", "amount") if values.get(name) is not None}
    months = {
        name: f"{values[name]:%Y-%m}" for name in ("first_month", "last_month", "paid_through") if values.get(name)
    }
    normal = values | sums | months | {"iban": parse_iban(row.iban or "")}
    return [f"{name}={value}" for name, value in sorted(normal.items()) if value]
