"""The code with which whoever starts a new installation becomes its operator, in the browser."""

from reglament.client.client import Client
from reglament.client.connection import PATIENCE, opened
from reglament.storage.home import Home
from shared.identity.digests import derive_installation_code


def told(url: str, home: Home) -> str:
    return f"The first operator begins at {url}/operator\nwith the code {derive_installation_code(home.secret)}"


async def told_if_needed(url: str, home: Home) -> str:
    """Nothing for an installation that has an operator, and for a demonstration, where one takes that role with a click."""
    if home.demonstration:
        return ""
    async with opened(url, PATIENCE) as http:
        installation = await Client(http).get("/api/intake/v1/installation")
    return "" if installation["operated"] else f"\n\n{told(url, home)}"
