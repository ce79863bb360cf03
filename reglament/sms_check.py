"""The part of `reglament check` that tries the SMS gateway. It sends no SMS."""

from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from deploy.requirements import ServerRequirement
from reglament.storage.home import read_demo_flag
from services.notification.settings import check_sms_settings
from services.notification.sms.kannel import find_gateway_problem
from shared.environment import ConfigurationError

LOOPBACK_HOSTS = ("127.0.0.1", "::1", "localhost")


async def check_sms_gateway(home: Path, environment: Mapping[str, str]) -> list[ServerRequirement]:
    build_requirement = partial(ServerRequirement, "This installation", "SMS gateway")
    with suppress(OSError, ValueError):  # The data folder is new, or another check reports its fault.
        if environment.get("SMS_URL") and read_demo_flag(home):
            return [build_requirement(True, "a demo ignores SMS_URL and sends no SMS", warning=True)]
    try:
        settings = check_sms_settings(environment)
    except ConfigurationError as invalid:
        return [build_requirement(False, str(invalid))]
    if settings is None:
        return []
    if problem := await find_gateway_problem(settings):
        return [build_requirement(False, problem, to_start=False)]
    url = urlsplit(settings.url)
    if url.scheme == "http" and url.hostname not in LOOPBACK_HOSTS:
        warning = "it accepts the login, but the password and the numbers reach it unencrypted; use https"
        return [build_requirement(True, warning, warning=True)]
    return [build_requirement(True, f"it accepts the login, and must be able to reach {settings.report_address}")]
