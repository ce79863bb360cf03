"""What the operator may do about bodies: form those that procedures need, fill their seats, and end them."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from uuid import UUID

from services.commission import api
from services.commission.body import api as bodies
from services.commission.body.domain import Body, Seat
from services.commission.body.needed import NeededBody
from shared.identity.roles import Role
from shared.texts.texts import names
from shared.web.offers.offer import Offer

ROLES = {Seat.CHAIR: Role.CHAIR, Seat.DEPUTY: Role.CHAIR, Seat.SECRETARY: Role.SECRETARY, Seat.MEMBER: Role.MEMBER}
"""In which role somebody acts who has the seat."""
PEOPLE = "/api/intake/v1/people?role={role}&provider={provider}"


def to_form(needed: Mapping[tuple[str, str], NeededBody], formed: Iterable[Body]) -> Iterator[Offer]:
    """Those that nobody has formed yet."""
    there = {(body.kind, body.provider) for body in formed}
    for (kind, provider), called in needed.items():
        if (kind, provider) not in there:
            given = {"kind": kind, "provider": provider}
            says = {"kind": called.title, "provider": called.provider_title}
            yield Offer("form-body", bodies.form, {}, given, item=f"{provider}.{kind}", says=says)


def of_body(body: Body, today: date, somebody: UUID) -> Iterator[Offer]:
    """`somebody`: with whom an appointment is tried."""
    about, held = {"body": body.body}, [tenure for tenure in body.tenures if tenure.until is None]
    for seat, role in ROLES.items():
        if seat is Seat.MEMBER or not any(tenure.seat == seat for tenure in held):
            yield Offer(
                "appoint",
                api.give_seat,
                about,
                given={"seat": seat, "name": None},
                choices={"account": PEOPLE.format(role=role, provider=body.provider)},
                schema={"since": {"type": "string", "format": "date", "default": today.isoformat()}},
                example={"account": str(somebody)},
                item=seat,
                says={"seat": names("seats")[seat]},
            )
    for tenure in held:
        name = body.names.get(tenure.account)
        earliest = max(today, tenure.since).isoformat()
        yield Offer(
            "relieve",
            bodies.end_seat,
            about,
            given={"account": str(tenure.account), "seat": tenure.seat},
            schema={"until": {"type": "string", "format": "date", "default": earliest}},
            example={"until": earliest},
            item=f"{tenure.seat}.{tenure.account}",
            says={"account": (name and name.text) or "–", "seat": names("seats")[tenure.seat]},
        )
