"""Response bodies of the agencies' feed."""

from pydantic import BaseModel, Field

from shared.contracts.agency_events import AgencyEvent


class AgencyEventPage(BaseModel):
    """A page of an agency's events, oldest first."""

    items: list[AgencyEvent]
    next: str = Field(
        description="Send it as `after` for the following events. Keep it even if the page is empty",
        examples=["370a340c-52d1-4c7e-9b0a-6f1e2d3c4b5a"],
    )
    more: bool = Field(description="If true, ask again at once, even after an empty page. If false, ask again later")
