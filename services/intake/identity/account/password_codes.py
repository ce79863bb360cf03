"""One-time codes with which people set their password, and clerks' requests to issue such a code or change a name."""

from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple
from uuid import UUID

from shared.contracts.personal import Personal

PASSWORD_CODE_LIFETIME = timedelta(days=7)


class IdentifiedBy(StrEnum):
    """How the identity of the person who chose a password was checked.

    `COUNTER` is the weakest check, because the clerk saw the one-time code and could have set the password.
    """

    COUNTER = "counter"
    OPERATOR = "operator"
    CERTIFICATE = "certificate"


class OneTimePasswordSetupCode(NamedTuple):
    """A one-time code with which an account's holder sets a password.

    - `id`: the text that the user types is derived from this id and the installation's secret.
    - `until`: when the code expires.
    - `application`: the application on whose receipt a counter clerk printed the code, if any.
    - `first`: true if a counter clerk issued the code to a person who has not applied yet.
    - `offices`: the offices for which a counter clerk issued the code. Empty in codes of earlier releases.
    """

    id: UUID
    until: datetime
    application: UUID | None = None
    first: bool = False
    offices: tuple[str, ...] = ()

    @property
    def is_issued_at_office_counter(self) -> bool:
        return self.first or self.application is not None


class CounterRequest(NamedTuple):
    """A clerk's request to change an account that is also used outside the clerk's office. A second official must confirm it.

    If `name` is set, the request is to rename the holder. Otherwise it is to issue a one-time password code, and that
    code gets the same id as the request.
    """

    id: UUID
    application: UUID
    office: str
    clerk: UUID
    until: datetime
    name: Personal | None = None
