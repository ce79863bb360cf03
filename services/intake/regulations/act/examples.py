"""Load the example acts and templates. An operator can copy one for a region, even if it has not been published."""

from services.intake.regulations.edition.editions import load_regulation_editions
from shared.kernel.store.event_store import EventStore
from shared.procedure.editions import PublishedEdition, load_all_editions


def list_example_editions() -> list[PublishedEdition]:
    """Return an edition of each procedure of the examples and templates. They are read from files, and may be unpublished."""
    return [published for published in load_all_editions().values() if published.edition.act.is_only_for_copying]


async def load_published_or_example_editions(store: EventStore, procedure: str) -> list[PublishedEdition]:
    """Return the published editions of `act/procedure`. For an unpublished example, return the edition from its files."""
    published = await load_regulation_editions(store, procedure)
    return published or [example for example in list_example_editions() if example.edition.code == procedure]
