"""Request bodies of the operator's commands on an account."""

from typing import Annotated

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.identity.roles import AccountRoleGrant
from shared.web.commands import Command
from shared.web.person_fields import NameText
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR


@published_as("HoldRoles")
class ReplaceAccountRoles(Command):
    """Replace an account's roles. Any role that is not in `grants` is revoked."""

    grants: tuple[AccountRoleGrant, ...] = Field(
        max_length=1000, examples=[[{"role": "executor", "provider": "karaganda-region"}]]
    )


class Call(Command):
    """Change the name of an account's holder."""

    name: Annotated[NameText, PRINTABLE_TEXT_VALIDATOR]


@published_as("LookUp")
class SearchAccounts(Command):
    """Search for any account by its full IIN or BIN, or for officials by part of their name.

    The search text is in the request body so that it never appears in a URL.
    """

    who: str = Field(min_length=1, max_length=200, examples=["Сағатов"])
