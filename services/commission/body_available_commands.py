"""The operator's available commands for commissions and councils: create one, appoint a person, remove a person."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from uuid import UUID

from services.commission import handlers
from services.commission.body.domain import DecidingBody, DecidingBodySeat
from services.commission.body.handlers import create_deciding_body, remove_from_deciding_body
from services.commission.body.refusals import MemberHasAccount, MemberNumberRequired
from services.commission.body.titles import DecidingBodyTitles
from shared.identity.roles import Role
from shared.texts.texts import load_display_names
from shared.web.available_commands.fields import today_field
from shared.web.available_commands.offer import CandidateCommand

ROLE_BY_SEAT = {
    DecidingBodySeat.CHAIR: Role.CHAIR,
    DecidingBodySeat.DEPUTY: Role.CHAIR,
    DecidingBodySeat.SECRETARY: Role.SECRETARY,
    DecidingBodySeat.MEMBER: Role.MEMBER,
}
"""The access role for each position in a commission or council."""
PEOPLE_BY_ROLE_URL_TEMPLATE = "/api/intake/v1/people?role={role}&provider={provider}"


def offer_create_deciding_body_commands(
    required: Mapping[tuple[str, str], DecidingBodyTitles], formed: Iterable[DecidingBody]
) -> Iterator[CandidateCommand]:
    """Yield a "form-body" command for each commission or council that a procedure requires but that does not exist
    yet.
    """
    existing = {(body.kind, body.provider) for body in formed}
    for (kind, provider), titles in required.items():
        if (kind, provider) not in existing:
            preset_fields = {"kind": kind, "provider": provider}
            summary = {"kind": titles.title, "provider": titles.provider_title}
            yield CandidateCommand(
                "form-body",
                create_deciding_body,
                {},
                preset_fields,
                item=f"{provider}.{kind}",
                summary_values=summary,
            )


def offer_membership_commands(body: DecidingBody, today: date, sample_account: UUID) -> Iterator[CandidateCommand]:
    """Yield the commands that appoint people to a commission or council or remove them.

    The appointment command is tried without saving (a dry run) to see whether it is available. `sample_account` is the
    person appointed in that try.
    """
    path_params, current_tenures = {"body": body.body}, [tenure for tenure in body.tenures if tenure.until is None]
    for seat, role in ROLE_BY_SEAT.items():
        if seat is DecidingBodySeat.MEMBER or not any(tenure.seat == seat for tenure in current_tenures):
            yield CandidateCommand(
                "appoint",
                handlers.appoint_to_deciding_body,
                path_params,
                preset_fields={"seat": seat, "name": None},
                choices={"account": PEOPLE_BY_ROLE_URL_TEMPLATE.format(role=role, provider=body.provider)},
                schema={"since": today_field(today)},
                example={"account": str(sample_account)},
                item=seat,
                summary_values={"seat": load_display_names("seats")[seat]},
            )
            if seat is not DecidingBodySeat.SECRETARY:
                yield _offer_to_appoint_person_without_account(body, seat, today)
    yield from _offer_to_end_appointments(body, today)


def _offer_to_end_appointments(body: DecidingBody, today: date) -> Iterator[CandidateCommand]:
    for tenure in body.tenures:
        is_latest = tenure is body.find_latest_tenure(tenure.account, tenure.seat)
        if not (is_latest and tenure.is_seat_held_on_or_after(today)):
            continue
        name = body.names.get(tenure.account)
        earliest = max(today, tenure.since)
        yield CandidateCommand(
            "relieve",
            remove_from_deciding_body,
            {"body": body.body},
            preset_fields={"account": str(tenure.account), "seat": tenure.seat},
            schema={"until": today_field(earliest)},
            example={"until": earliest.isoformat()},
            item=f"{tenure.seat}.{tenure.account}",
            summary_values={"account": (name and name.text) or "–", "seat": load_display_names("seats")[tenure.seat]},
        )


def _offer_to_appoint_person_without_account(
    body: DecidingBody, seat: DecidingBodySeat, today: date
) -> CandidateCommand:
    return CandidateCommand(
        "appoint-by-name",
        handlers.appoint_member_without_account,
        {"body": body.body},
        preset_fields={"seat": seat},
        schema={"since": today_field(today)},
        example_refusals=(MemberHasAccount, MemberNumberRequired),
        item=seat,
        summary_values={"seat": load_display_names("seats")[seat]},
    )
