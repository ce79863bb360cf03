"""Response bodies about standard terms."""

from pydantic import AwareDatetime, BaseModel, Field


class StandardTermsResponse(BaseModel):
    """The office's terms that are joined to a procedure's new contracts. The sample contract shows them."""

    pages: int = Field(description="Zero if there are no terms")
    uploaded_at: AwareDatetime | None
    max_megabytes: int = Field(description="The size limit of an upload")
