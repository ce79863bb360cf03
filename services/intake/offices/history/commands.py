"""The request that looks up the person at the counter."""

from shared.web.commands import Command
from shared.web.person_fields import IinOrBin


class SearchApplicant(Command):
    """The IIN or BIN is sent in the body, because URLs are logged."""

    who: IinOrBin
