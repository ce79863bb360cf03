"""The identity of the token in the server's home folder, which the command line uses on the installation's machine."""

from uuid import UUID

SERVER_TOKEN_ACCOUNT = UUID(int=1)
"""The account that the logs name for this token. It has no password, and no person holds it."""
