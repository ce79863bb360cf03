"""Instructions for creating the first operator of a new installation in the browser, with the installation code."""

from reglament.client.client import Client
from reglament.client.connection import PATIENCE, opened
from reglament.storage.home import InstallationHome
from shared.identity.digests import derive_first_operator_setup_code


def told(url: str, home: InstallationHome) -> str:
    """Return the URL and the installation code that the first operator needs to sign up."""
    return f"Create the first operator at {url}/operator\nwith the code {derive_first_operator_setup_code(home.secret)}"


async def told_if_needed(url: str, home: InstallationHome) -> str:
    """Return the sign-up instructions if the installation has no operator yet, otherwise an empty string.

    A demo never needs them, because anyone can take the operator role with one click.
    """
    if home.demonstration:
        return ""
    async with opened(url, PATIENCE) as http:
        installation = await Client(http).get("/api/intake/v1/installation")
    return "" if installation["operated"] else f"\n\n{told(url, home)}"
