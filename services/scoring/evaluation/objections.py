"""Objections of an evaluated state body to its evaluation sheet.

The time limit and the allowed reasons (grounds) for objecting are assumptions, configured in objections.yaml.
"""

from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.calendar.calendar import get_calendar
from shared.calendar.deadline import CalculatedDeadline, compute_deadline
from shared.calendar.term import Term
from shared.contracts.schema_names import published_as
from shared.procedure.act import LegalAct
from shared.procedure.basics import TrilingualName
from shared.texts.bundled_yaml import load_bundled_yaml


class ObjectionRules(BaseModel):
    """Rules for objecting to an evaluation: the time limit in working days, and the allowed reasons (grounds) by code.

    Working days follow the legal act's calendar.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    assumed: Literal[True]
    working_days: int
    grounds: dict[str, TrilingualName]

    def calculate_deadline(self, sent: datetime, act: LegalAct) -> CalculatedDeadline:
        """Return the deadline for objecting to an evaluation sheet that was sent at this time."""
        return compute_deadline(sent, Term(working_days=self.working_days), get_calendar(act.zone, act.calendar))


@cache
def load_objection_rules() -> ObjectionRules:
    return ObjectionRules.model_validate(load_bundled_yaml(Path(__file__).parent / "objections.yaml"))


@published_as("Answer")
class AnswerToObjection(BaseModel):
    """The evaluating authority's answer to an objection.

    If the objection is upheld (accepted), the scores must change before approval.
    """

    model_config = ConfigDict(frozen=True)

    upheld: bool
    words: str
    by: UUID
    at: datetime


class Objection(BaseModel):
    """A state body's objection to its evaluation sheet: to one row, one organisation or the whole sheet.

    - `against`: the digest of the disputed sheet.
    - `ground`: the code of the reason for objecting, from the list of allowed reasons.
    - `title`: the display name of that reason when the objection was filed.
    - `scans`: the digests of its files, without those that were removed for the `removal_reasons`.
    """

    model_config = ConfigDict(frozen=True)

    number: int
    by: UUID
    against: str
    ground: str
    title: TrilingualName
    row: str | None
    organisation: str | None
    words: str
    at: datetime
    answer: AnswerToObjection | None = None
    scans: tuple[str, ...] = ()
    removal_reasons: tuple[str, ...] = ()

    @property
    def upheld(self) -> bool:
        return self.answer is not None and self.answer.upheld

    def without_scan(self, digest: str, reason: str) -> Objection:
        scans = tuple(scan for scan in self.scans if scan != digest)
        return self.model_copy(update={"scans": scans, "removal_reasons": (*self.removal_reasons, reason)})

    def is_duplicate_of(self, other: Objection) -> bool:
        """Return True if both objections have the same content and dispute the same evaluation sheet."""
        return self.model_copy(update={"number": other.number, "at": other.at, "answer": other.answer}) == other
