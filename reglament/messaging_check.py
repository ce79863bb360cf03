"""The part of `reglament check` that tries the mail server and the SMS gateway. It sends nothing."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

from deploy.requirements import ServerRequirement
from reglament.storage.home import is_demo_home
from services.notification.mail.smtp import MailServerUnavailable, SmtpConnection
from services.notification.settings import check_mail_settings, check_sms_settings
from services.notification.sms.kannel import find_gateway_problem
from shared.environment import ConfigurationError

MAIL_ADVICE_BY_FAILURE = {
    "SMTPNotSupportedError": "it offers no STARTTLS or no login; enable them there, or set SMTP_TLS=1 and its port for TLS",
    "SSLCertVerificationError": "its certificate is not trusted for the name in SMTP_HOST; set SMTP_CA to its authority's",
    "SMTPAuthenticationError": "it rejects the login; see SMTP_USER and the password",
}


async def check_mail_server(environment: Mapping[str, str]) -> list[ServerRequirement]:
    build_requirement = partial(ServerRequirement, "This installation", "mail server")
    try:
        if (settings := check_mail_settings(environment)) is None:
            return []
        connection = await SmtpConnection.connect(settings)
    except ConfigurationError as invalid:
        return [build_requirement(False, str(invalid))]
    except MailServerUnavailable as failure:
        unreachable = f"it can't be reached ({failure}); see SMTP_HOST, SMTP_PORT and SMTP_TLS"
        advice = MAIL_ADVICE_BY_FAILURE.get(str(failure), unreachable)
        return [build_requirement(False, f"{advice}. E-mail waits meanwhile", to_start=False)]
    await connection.close()
    return [build_requirement(True, "it accepts the connection")]


async def check_sms_gateway(home: Path, environment: Mapping[str, str]) -> list[ServerRequirement]:
    build_requirement = partial(ServerRequirement, "This installation", "SMS gateway")
    if environment.get("SMS_URL") and is_demo_home(home):
        return [build_requirement(True, "a demo ignores SMS_URL and sends no SMS", warning=True)]
    try:
        settings = check_sms_settings(environment)
    except ConfigurationError as invalid:
        return [build_requirement(False, str(invalid))]
    if settings is None:
        return []
    if problem := await find_gateway_problem(settings):
        return [build_requirement(False, problem, to_start=False)]
    return [build_requirement(True, f"it accepts the login, and must be able to reach {settings.report_address}")]
