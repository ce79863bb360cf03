"""One form creates a commission or council and fills its seats with the officials who hold the seats' roles."""

import asyncio
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from uuid import uuid4

from services.portal.api_client import ApiError
from services.portal.api_types import AccountSelectOption, AvailableCommandResponse, CommandResult, RequestFieldError
from services.portal.form_types import FormValues, JsonSchema
from services.portal.offices.operator.bodies import COMMISSION_SEATS
from services.portal.sent_command import SentCommand, build_half_done_error, describe_refusal
from services.portal.visit import PortalRequestContext


async def add_seats_to_new_body(
    visit: PortalRequestContext, offer: AvailableCommandResponse
) -> AvailableCommandResponse:
    """A role's only holder is proposed for its seat, and so are all other members. A deputy holds the chair's role."""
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
    if "member" in seats:
        proposed = [field.get("default") for seat, field in seats.items() if seat != "member"]
        seats["member"]["default"] = [person["const"] for person in members if person["const"] not in proposed]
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
        hint = visit.translate("seats-members-hint")
        return {"title": title, "description": hint, "type": "array", "items": {"oneOf": people}}
    formatter = visit.build_formatter()
    title = formatter.capitalise_first_letter(formatter.get_display_name_for_code("seats", seat))
    return {"title": title, "oneOf": people, "may_be_empty": True, **({} if accounts[1:] else {"default": accounts[0]})}


async def form_body_with_seats(sent: SentCommand) -> CommandResult:
    """A refused appointment does not stop the others. The error then names everybody who was not appointed.

    A repeated form gets the same body by its key, and repeating an appointment changes nothing.
    """
    if errors := [*_check_seats(sent)]:
        raise ApiError(422, {"title": sent.visit.translate("seats-not-formed"), "errors": errors})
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


def _check_seats(sent: SentCommand) -> Iterator[RequestFieldError]:
    form, body = sent.offer["form"], sent.body
    for seat in (seat for seat in COMMISSION_SEATS if seat in body):
        if set(_list_chosen_accounts(body, seat)) - {person["const"] for person in _get_choices(form, seat)}:
            yield {"pointer": f"/{seat}", "what": sent.visit.translate("seats-not-offered")}
    if "deputy" in body and body["deputy"] == body.get("chair"):
        yield {"pointer": "/deputy", "what": sent.visit.translate("seats-own-deputy")}
    if "since" in form["properties"] and not _is_date(body.get("since", "")):
        yield {"pointer": "/since", "what": sent.visit.translate("seats-no-day")}


def _is_date(text: str) -> bool:
    try:
        return date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False


def _get_choices(form: JsonSchema, seat: str) -> list[AccountSelectOption]:
    field = form["properties"][seat]
    people: list[AccountSelectOption] = field.get("items", field)["oneOf"]
    return people


def _list_chosen_accounts(body: FormValues, seat: str) -> list[str]:
    return list(body[seat]) if seat == "member" else [body[seat]]


def _iter_chosen_people(form: JsonSchema, body: FormValues) -> Iterator[tuple[str, AccountSelectOption]]:
    """Whoever is chosen for another seat gets no member's seat, because that box may have been ticked in advance."""
    officers = {body.get(seat) for seat in COMMISSION_SEATS if seat != "member"}
    for seat in (seat for seat in COMMISSION_SEATS if seat in body):
        chosen = set(_list_chosen_accounts(body, seat)) - (officers if seat == "member" else set())
        yield from ((seat, person) for person in _get_choices(form, seat) if person["const"] in chosen)
