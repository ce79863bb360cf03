"""The treasury and its bank. It pays every order in its feed at once, and keeps its own record of the transfers."""

from dataclasses import dataclass, field
from decimal import Decimal

from tests.faults.bank import get_event_name
from tests.simulation.office import Json
from tests.simulation.world import World
from tests.support.agencies import AGENCIES_API


@dataclass
class Transfer:
    order: str
    line: int
    chain: str
    payee: str
    iban: str | None
    sum: Decimal
    outcome: str = ""


@dataclass
class Bank:
    """`events` is the feed as it was read so far."""

    world: World
    transfers: list[Transfer] = field(default_factory=list)
    events: list[Json] = field(default_factory=list)
    _cursor: str = ""
    _seen_events: int = 0

    @property
    def unreported(self) -> list[Transfer]:
        return [transfer for transfer in self.transfers if not transfer.outcome]

    async def pay_new_orders(self) -> None:
        published = self.world.office.system.network.published
        new, self._seen_events = published[self._seen_events :], len(published)
        if any(row.source_service == "commission" and not row.type.startswith(("Sitting", "Protocol")) for row in new):
            await self.read_feed()

    async def read_feed(self) -> None:
        page = await self.world.office.find("treasury", f"{AGENCIES_API}/events", after=self._cursor, limit=1000)
        self._cursor = page["next"]
        self.events += page["items"]
        for event in page["items"]:
            if get_event_name(event) == "payment.ordered":
                await self._pay_order(event["data"]["order"])

    async def _pay_order(self, order: str) -> None:
        for line in (await self.world.office.find("treasury", order))["items"]:
            chain = self.world.find_case(line["application"]).chain
            self.transfers.append(
                Transfer(order, line["line"], chain, line["number"], line["iban"], Decimal(line["sum"]))
            )

    async def report(self, nth: int, outcome: str) -> bool:
        """Report on one transfer that has not come back. Even a paid one can be returned."""
        candidates = [transfer for transfer in self.transfers if transfer.outcome != "returned"][nth:]
        if not candidates:
            return False
        transfer, office = candidates[0], self.world.office
        report = {"line": transfer.line, "outcome": outcome, "on": self.world.today.isoformat()}
        response = await office.send(
            office.tokens["treasury"], "POST", f"{transfer.order}/outcomes", json={"lines": [report]}
        )
        if response.is_success:
            transfer.outcome = outcome
        return response.is_success
