"""What a check finds wrong."""

from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

CHECK_TIMEOUT_SECONDS = 600.0
"""Seconds that a check may take for an answer: some look through a whole log."""


@dataclass(frozen=True, slots=True)
class Wrong:
    """Something that isn't as it has to be."""

    check: Annotated[str, Field(examples=["stream"])]
    subject: Annotated[str, Field(examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e@3"])]
    what: Annotated[str, Field(examples=["it isn't as it was written"])]
