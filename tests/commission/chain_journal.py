"""Keeps the events of a chain in memory, and lets the product's journal post them."""

import json
from collections import defaultdict
from datetime import timedelta
from itertools import count
from types import SimpleNamespace
from typing import Any
from uuid import uuid4

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.payments.journal.benefits import post_entitlement
from services.commission.payments.journal.entries import Entry
from services.commission.payments.journal.posting import Ledger
from services.commission.payments.journal.sources import Step
from shared.case.case import Case
from tests.commission.entitlements import NOW


class ChainJournal:
    def __init__(self, case: Case) -> None:
        self.case = case
        self.members: list[Entitlement] = []
        self.steps: dict[str, list[Step]] = defaultdict(list)
        self.positions = count(1)

    def record_command(self, members: list[Entitlement]) -> None:
        self.members = members
        meta = json.dumps({"correlation": str(uuid4())})
        for member in members:
            for event in member.collect_events():
                position = next(self.positions)
                row: Any = SimpleNamespace(
                    id=uuid4(), stream=member.id, meta=meta, at=NOW + timedelta(microseconds=position)
                )
                row.position = row.global_position = position
                self.steps[member.id].append(Step(row, event))

    def post_entries(self) -> list[Entry]:
        """All entries get the same day, so only their years and sums mean something."""
        subject = self.case.subject
        sources: Any = SimpleNamespace(
            parse=lambda _, stream: self.steps[stream],
            find_day=lambda *_: NOW.date(),
            applications={subject: [str(member.application) for member in self.members]},
            posted_until=0,
        )
        entries = []
        earlier = None
        for member in self.members:
            ledger = Ledger(sources, subject, self.case, member.application)
            earlier = post_entitlement(ledger, earlier)
            entries += ledger.entries
        return entries
