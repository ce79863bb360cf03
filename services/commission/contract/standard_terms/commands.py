"""Request bodies of the commands on standard terms."""

from shared.web.commands import Command


class RemoveStandardTerms(Command):
    """Stop joining the office's standard terms to new contracts."""
