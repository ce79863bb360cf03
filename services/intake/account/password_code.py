"""A one-time code of an account."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID


class PasswordCode(NamedTuple):
    """With which the holder chooses a password, once; what is typed is made of the id and the installation's secret.
    `application`: of the receipt on which it stands, where it was given at the counter; `first`: it was given there to
    somebody who has filed nothing yet."""

    id: UUID
    until: datetime
    application: UUID | None = None
    first: bool = False
