"""Load agencies directly from the event store. There is no read model, so a change takes effect as soon as it commits."""

import re

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.refusals import UnknownAgency
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.access_log import AgencyReadingPersonalData
from shared.kernel.store.read_scope import fetch_once_per_scope

AGENCY_NAME_PATTERN = re.compile(r"[a-z][a-z0-9-]{0,62}")
"""Matches a valid agency name. It is strict, because the name is also a Kafka user name and part of a topic's name."""
SELECT_AGENCY_STREAMS_SQL = "select stream from events where type = 'agency.added' order by stream"


async def find_agency(work: UnitOfWork, name: str) -> Agency | None:
    """Return the agency with this name, even if its access was ended. Return None for an unknown or invalid name."""
    return await work.find_aggregate(Agency, Agency.create_id(name)) if AGENCY_NAME_PATTERN.fullmatch(name) else None


async def load_agency(work: UnitOfWork, name: str) -> Agency:
    """Return the agency with this name, even if its access was ended. Raise UnknownAgency if there is none."""
    if (agency := await find_agency(work, name)) is None:
        raise UnknownAgency
    return agency


async def list_agencies(work: UnitOfWork, *, include_ended: bool = False) -> list[Agency]:
    """Return the agencies in the order of their names."""
    streams = [row["stream"] for row in await fetch_once_per_scope(work.store, SELECT_AGENCY_STREAMS_SQL)]
    await work.prefetch_events([], streams)
    agencies = [await work.load_aggregate(Agency, stream) for stream in streams]
    return [agency for agency in agencies if include_ended or not agency.is_ended]


def build_agency_identity_for_access_log(agency: Agency) -> AgencyReadingPersonalData:
    settings = agency.settings
    return AgencyReadingPersonalData(
        account=agency.account, name=agency.name, title=settings.title, ground=settings.ground
    )
