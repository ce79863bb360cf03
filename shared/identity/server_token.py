"""The account id of the server token: the access token in the home folder that the local command line uses."""

from uuid import UUID

SERVER_TOKEN_ACCOUNT = UUID(int=1)
"""The account that the logs name for this token. It has no password, and no person holds it."""
