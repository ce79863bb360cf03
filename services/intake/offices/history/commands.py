"""The request that looks up the person at the counter."""

from services.intake.identity.account.commands import IinOrBin
from shared.web.commands import Command


class SearchApplicant(Command):
    """The IIN or BIN is sent in the body, because URLs are logged."""

    who: IinOrBin
