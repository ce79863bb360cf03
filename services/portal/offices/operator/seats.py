"""One form creates a commission or council and fills its seats with the officials who hold the seats' roles."""

import asyncio
from collections.abc import Iterator
from dataclasses import replace
from uuid import uuid4

from services.portal.api_client import ApiError
from services.portal.api_types import AccountSelectOption, AvailableCommandResponse, CommandResult
from services.portal.form_types import FormValues, JsonSchema
from services.portal.offices.operator.bodies import COMMISSION_SEATS
from services.portal.sent_command import SentCommand, build_half_done_error, describe_refusal
from services.portal.visit import PortalRequestContext


async def add_seats_to_new_body(
    visit: PortalRequestContext, offer: AvailableCommandResponse
) -> AvailableCommandResponse:
    """A role's only holder is proposed for its seat, and so are all members. A deputy holds the chair's role."""
    provider = offer["form"]["properties"]["provider"]["const"]
    chairs, secretaries, members = await asyncio.gather(
        visit.api.read("/api/intake/v1/people", role="chair", provider=provider),
        visit.api.read("/api/intake/v1/people", role="secretary", provider=provider),
        visit.api.read("/api/intake/v1/people", role="member", provider=provider),
    )
    holders = {"chair": chairs, "deputy": chairs if chairs[1:] else [], "secretary": secretaries, "member": members}
    seats = {seat: _build_seat_field(visit, seat, people) for seat, people in holders.items() if people}
    if not seats:
        return {**offer, "effect": visit.translate("seats-nobody")}
    since = {"title": visit.translate("seats-since"), "format": "date", "default": visit.api.today}
    form = {
        **offer["form"],
        "ordered": True,
        "required": ["since"],
        "properties": offer["form"]["properties"] | seats | {"since": since | {"default_is_today": True}},
    }
    return {**offer, "effect": visit.translate("seats-effect"), "form": form}


def _build_seat_field(visit: PortalRequestContext, seat: str, people: list[AccountSelectOption]) -> JsonSchema:
    accounts = [person["const"] for person in people]
    if seat == "member":
        title = visit.translate("seats-members")
        return {"title": title, "type": "array", "items": {"oneOf": people}, "default": accounts}
    formatter = visit.build_formatter()
    title = formatter.capitalise_first_letter(formatter.get_display_name_for_code("seats", seat))
    return {"title": title, "oneOf": people, "may_be_empty": True, **({} if accounts[1:] else {"default": accounts[0]})}


async def form_body_with_seats(sent: SentCommand) -> CommandResult:
    """A refused appointment does not stop the others. The error then names everybody who was not appointed.

    A repeated form gets the same body by its key, and repeating an appointment changes nothing.
    """
    result = await replace(sent, body={name: sent.body[name] for name in ("kind", "provider")}).send()
    if sent.dry_run:
        return result
    path, since = f"{sent.offer['href']}/{result['id']}/appointments", sent.body.get("since")
    refusals: dict[str, ApiError] = {}
    for seat, person in _iter_chosen_people(sent.offer["form"], sent.body):
        appointment = {"seat": seat, "account": person["const"], "since": since}
        try:
            await sent.visit.api.send_command("POST", path, uuid4().hex, json=appointment)
        except ApiError as error:
            if error.would_repeat:
                raise build_half_done_error(sent.visit, "seats-not-filled", error) from error
            refusals[f"{person['title']}: {describe_refusal(sent.visit, error)}"] = error
    if refusals:
        raise build_half_done_error(sent.visit, "seats-not-filled", next(iter(refusals.values())), " ".join(refusals))
    return result


def _iter_chosen_people(form: JsonSchema, body: FormValues) -> Iterator[tuple[str, AccountSelectOption]]:
    for seat in (seat for seat in COMMISSION_SEATS if seat in body):
        field = form["properties"][seat]
        chosen = body[seat] if "items" in field else [body[seat]]
        yield from ((seat, person) for person in field.get("items", field)["oneOf"] if person["const"] in chosen)
