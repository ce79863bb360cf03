"""Cursor pagination. An opaque cursor holds the sort key after which the next page starts."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Annotated

from fastapi import Query
from pydantic import BaseModel, Field, TypeAdapter
from pydantic_core import to_json

from shared.refusal import InvalidPaginationCursor

PageSize = Annotated[int, Query(ge=1, le=200, description="The maximum number of items")]
Cursor = Annotated[str | None, Query(max_length=1000, description="`next` from the previous page; omit for page one")]


class Page[ItemT](BaseModel):
    """One page of a list. `next` is the cursor of the next page, and is absent on the last page."""

    items: list[ItemT]
    next: str | None = Field(default=None, description="Cursor of the next page; absent on the last one")


def encode_cursor(*sort_key: object) -> str:
    """Encode the sort key of a page's last item as an opaque cursor."""
    return urlsafe_b64encode(to_json(sort_key)).decode().rstrip("=")


def decode_cursor[ItemT](text: str, key_type: type[ItemT]) -> ItemT:
    """Decode a cursor into a sort key of a tuple type such as `tuple[datetime, UUID]`.

    Raises InvalidPaginationCursor if it is invalid.
    """
    try:
        return TypeAdapter(key_type).validate_json(urlsafe_b64decode(text + "=" * (-len(text) % 4)))
    except ValueError as error:
        raise InvalidPaginationCursor from error
