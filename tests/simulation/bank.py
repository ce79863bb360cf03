"""The treasury and its bank. It pays every order in its feed at once, and keeps its own record of the money."""

from collections import defaultdict
from dataclasses import dataclass, field
from decimal import Decimal

from shared.case.takeover import get_old_grant
from tests.faults.bank import get_event_name
from tests.simulation.office import Json
from tests.simulation.violations import require
from tests.simulation.world import KnownCase, World
from tests.support.agencies import AGENCIES_API

SIGN_BY_FEED_EVENT = {
    "payment.recorded": 1,
    "payment.returned": -1,
    "payment.return-cancelled": 1,
    "repayment.recorded": -1,
    "repayment.cancelled": 1,
}
"""The bank believes what officials record about money outside its orders, and about returns."""


@dataclass
class Transfer:
    order: str
    line: int
    chain: str
    sum: Decimal
    is_returned: bool = False


@dataclass
class Bank:
    """`received` is what each chain's payees have got and kept. `events` is the feed as it was read so far."""

    world: World
    transfers: list[Transfer] = field(default_factory=list)
    received: defaultdict[str, Decimal] = field(default_factory=lambda: defaultdict(Decimal))
    events: list[Json] = field(default_factory=list)
    _cursor: str = ""
    _seen_events: int = 0

    @property
    def returnable(self) -> list[Transfer]:
        return [transfer for transfer in self.transfers if not transfer.is_returned]

    async def pay_new_orders(self, is_at_once: bool) -> None:
        """`is_at_once` says that no account can have changed since the orders were made."""
        published = self.world.office.system.network.published
        new, self._seen_events = published[self._seen_events :], len(published)
        if any(row.source_service == "commission" and not row.type.startswith(("Sitting", "Protocol")) for row in new):
            await self.read_feed(is_at_once)

    async def read_feed(self, is_at_once: bool = False) -> None:
        page = await self.world.office.find("treasury", f"{AGENCIES_API}/events", after=self._cursor, limit=1000)
        self._cursor = page["next"]
        self.events += page["items"]
        for event in page["items"]:
            name = get_event_name(event)
            if name == "payment.ordered":
                await self._pay_order(event["data"]["order"], is_at_once)
            elif name == "case.ended":
                await self._count_payments_before_takeover(self.world.find_case(event["subject"]), event["data"])
            elif sign := SIGN_BY_FEED_EVENT.get(name):
                self.received[self.world.find_case(event["subject"]).chain] += sign * Decimal(event["data"]["sum"])

    async def _count_payments_before_takeover(self, known: KnownCase, end: Json) -> None:
        """The bank believes the office's table, until its row is reversed."""
        if grant := get_old_grant(await self.world.load(known)):
            self.received[known.chain] = Decimal(0 if end["outcome"] == "withdrawn" else grant.paid)

    async def _pay_order(self, order: str, is_at_once: bool) -> None:
        require(all(transfer.order != order for transfer in self.transfers), "order-repeated", order)
        for line in (await self.world.office.find("treasury", order))["items"]:
            case = self.world.find_case(line["application"])
            self.transfers.append(Transfer(order, line["line"], case.chain, Decimal(line["sum"])))
            self.received[case.chain] += Decimal(line["sum"])
            if is_at_once and case.kind != "list":
                shown = (await self.world.fetch_state(self.world.chains[case.chain][-1]))["payment"]
                ending = (line["iban"] or "")[-4:]
                is_latest = shown is None or ending == (shown["account_ending"] or "")
                require(is_latest, "old-account", f"{case.name} is paid to …{ending}, but the page shows {shown}")

    async def report(self, nth: int, outcome: str) -> bool:
        """Report on a transfer that the bank has not returned. Even a paid one can come back.

        Every second report has a reference.
        """
        if not (candidates := self.returnable[nth:]):
            return False
        transfer, office = candidates[0], self.world.office
        line = {"line": transfer.line, "outcome": outcome, "on": self.world.today.isoformat()}
        body = {"lines": [line | {"reference": f"ПП-{nth}"} if nth % 2 else line]}
        response = await office.send(office.tokens["treasury"], "POST", f"{transfer.order}/outcomes", json=body)
        transfer.is_returned = response.is_success and outcome == "returned"
        return response.is_success
