"""Errors that operator commands report as a short message instead of a traceback."""

import httpx
from websockets.exceptions import ConnectionClosed

from deploy.child import ServerStartFailed
from deploy.postgres.embedded import PostgresAlreadyRunning
from reglament.client.client import Answered
from reglament.client.connection import NotServing, UnknownNumber
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.home_folder import InstallationHomeUnusable
from shared.environment import ConfigurationError

EXPECTED_ERRORS = (
    NotServing,
    UnknownNumber,
    Answered,
    BackupOrRestoreError,
    PostgresAlreadyRunning,
    ServerStartFailed,
    ConnectionClosed,
    InstallationHomeUnusable,
    ConfigurationError,
    httpx.HTTPError,
    httpx.InvalidURL,
    OSError,
    UnicodeError,
)
