"""Errors that operator commands report as a short message instead of a traceback."""

import httpx
from asyncpg import PostgresError
from websockets.exceptions import ConnectionClosed

from deploy.child import ServerStartFailed
from deploy.postgres.home_lock import PostgresAlreadyRunning
from deploy.requirements import RequirementsNotMet
from reglament.client.client import Answered
from reglament.client.connection import NotServing, UnknownNumber
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.home import WrongInstallationKind
from reglament.storage.home_folder import InstallationHomeUnusable
from shared.environment import ConfigurationError
from shared.operator_files import InvalidRegulation

EXPECTED_ERRORS = (
    NotServing,
    UnknownNumber,
    Answered,
    BackupOrRestoreError,
    PostgresAlreadyRunning,
    ServerStartFailed,
    RequirementsNotMet,
    PostgresError,
    ConnectionClosed,
    InstallationHomeUnusable,
    WrongInstallationKind,
    ConfigurationError,
    InvalidRegulation,
    httpx.HTTPError,
    httpx.InvalidURL,
    OSError,
    UnicodeError,
)
