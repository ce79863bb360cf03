"""Reads the address, hours and telephone of offices from the events that intake has published."""

from collections.abc import Collection

from shared.contracts.offices import OfficeDetailsSet
from shared.kernel.commands.unit_of_work import UnitOfWork


def build_subject_id_for_office(office: str) -> str:
    return f"office:{office}"


async def load_office_details(work: UnitOfWork, office: str) -> OfficeDetailsSet | None:
    """Return the latest details (such as address and contacts) of a government office, or None if nobody has entered them."""
    rows = await work.load_events(build_subject_id_for_office(office))
    return work.parse_event(OfficeDetailsSet, max(rows, key=lambda row: row.version)) if rows else None


async def load_details_of_offices(work: UnitOfWork, offices: Collection[str]) -> dict[str, OfficeDetailsSet | None]:
    """Return the latest details of several offices, with one query."""
    await work.prefetch_events(map(build_subject_id_for_office, offices))
    return {office: await load_office_details(work, office) for office in offices}
