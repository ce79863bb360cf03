"""The record of a one-time code for setting an account's password."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID


class PasswordCode(NamedTuple):
    """A one-time code with which an account's holder sets a password.

    The text that the user types is derived from `id` and the installation's secret. `application` is set if the code
    was issued at the counter and printed on that application's receipt. `first` is true if it was issued at the counter
    to a person who has not applied yet.
    """

    id: UUID
    until: datetime
    application: UUID | None = None
    first: bool = False
