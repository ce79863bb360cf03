"""The result type and the timeout that all consistency checks share."""

from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

from shared.contracts.schema_names import published_as

CONSISTENCY_CHECK_TIMEOUT_SECONDS = 600.0
"""How long a data consistency check may take to respond. Some checks scan the whole event store."""


@published_as("Wrong")
@dataclass(frozen=True, slots=True)
class ConsistencyProblem:
    """A problem that a data consistency check found: the check's name, the affected event or record, and a
    description.
    """

    check: Annotated[str, Field(examples=["stream"])]
    subject: Annotated[str, Field(examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e@3"])]
    what: Annotated[str, Field(examples=["the event does not match its hash"])]
