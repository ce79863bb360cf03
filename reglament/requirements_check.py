"""`reglament check`: check that PostgreSQL, Kafka and this machine meet the installation's requirements."""

import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

from deploy.kafka import requirements as kafka
from deploy.kafka.agencies import (
    find_agencies_by_sensitive_topic,
    find_agencies_file,
    load_agency_entries,
    read_agency_passwords,
)
from deploy.kafka.agency_listener import load_agency_listener
from deploy.postgres import requirements as postgres
from deploy.postgres.embedded import EmbeddedPostgres
from deploy.requirements import ServerRequirement, check_open_file_limit
from reglament.amounts_check import check_benefit_amounts
from reglament.foreground import read_host
from reglament.messaging_check import check_mail_server, check_sms_gateway
from reglament.operator_files import find_unused_reference_amounts, validate_operator_files
from reglament.settings import Settings
from reglament.stack.kafka_variables import find_stack_kafka_variables
from reglament.storage.home import is_demo_home
from reglament.storage.home_folder import InstallationHomeUnusable
from reglament.storage.postgres import open_postgres
from reglament.storage.postgres_tools import check_backup_programs
from reglament.storage.restoration import check_restoration
from reglament.storage.stores import DATABASES
from reglament.work_check import check_backup_encryption, check_second_officials
from shared.address import get_public_base_url, require_https_if_public
from shared.contracts.feed_topics import FEED_WRITER
from shared.contracts.topics import SERVICES
from shared.environment import ConfigurationError, is_http_url
from shared.operator_files import InvalidRegulation
from shared.paths import is_present
from shared.tls import is_unprotected_url

CERTIFICATE_EXPIRY_WARNING_PERIOD = timedelta(days=30)
MIN_ADVISED_PASSWORD_LENGTH = 16
UPSTREAM_VARIABLE_PREFIXES = ("UPSTREAM_", "PORTAL_UPSTREAM_", "PORTAL_INTERFACE")


async def check_requirements(home: Path) -> list[ServerRequirement]:
    """Return each requirement for PostgreSQL, Kafka and this machine, and whether it is met.

    - PostgreSQL: the server in POSTGRES_HOST is checked, or else the data folder's local server. The check is skipped
      if only KAFKA_BOOTSTRAP is set, and the folder holds no databases.
    - Kafka: the brokers in KAFKA_BOOTSTRAP are checked, or else the data folder's local brokers, if any are running.
    """
    stack_variables = find_stack_kafka_variables(home)
    environment = {"SECRETS": str(home / "secrets"), **os.environ, **stack_variables}
    requirements = [
        check_open_file_limit(),
        _check_public_address(home),
        *_check_upstreams(home),
        *_check_operator_files(find_agencies_file(environment)),
        *await check_mail_server(environment),
        *await check_sms_gateway(home, environment),
    ]
    requirements += _check_agency_listener(environment, int(stack_variables.get("KAFKA_REPLICATION", 0)) or None)
    has_postgres = os.environ.get("POSTGRES_HOST") or is_present(EmbeddedPostgres(home).data)
    if has_postgres or not os.environ.get("KAFKA_BOOTSTRAP"):
        try:
            with open_postgres(home) as cluster:
                requirements += await postgres.check_postgres_requirements(cluster, DATABASES)
                requirements += await check_backup_programs(cluster)
                requirements += await check_benefit_amounts(cluster)
                requirements += await check_restoration(cluster)
                requirements += await check_backup_encryption(cluster)
                requirements += await check_second_officials(cluster)
        except InstallationHomeUnusable as unusable:
            requirements.append(ServerRequirement("PostgreSQL", "installation", False, str(unusable)))
    if environment.get("KAFKA_BOOTSTRAP"):
        requirements += await _check_kafka(Settings.from_environment(environment), find_agencies_file(environment))
    return requirements


async def _check_kafka(settings: Settings, agencies_file: Path) -> list[ServerRequirement]:
    try:
        clusters = {user: settings.kafka_cluster(user) for user in ("admin", *SERVICES)}
    except ConfigurationError as unset:
        return [
            ServerRequirement("Kafka", "secrets", False, f"{unset}; `reglament secrets` creates the missing secrets")
        ]
    requirements = await kafka.check_kafka_requirements(clusters.pop("admin"), clusters)
    if requirements[0].met:  # Kafka is reachable.
        with suppress(InvalidRegulation):  # The check of the operator's files reports it.
            passwords, writer = read_agency_passwords(agencies_file), clusters[FEED_WRITER]
            for name in [agency.name for agency in load_agency_entries(agencies_file) if agency.feed]:
                password = passwords.get(name) or settings.find_secret(f"kafka-{name}") or ""
                reader = replace(writer, user=writer.prefix + name, password=password)
                requirements.append(await kafka.check_agency_feed_topic(name, reader, writer))
    return requirements


def _check_agency_listener(environment: Mapping[str, str], brokers: int | None) -> list[ServerRequirement]:
    """Check the addresses, key and certificate of the Kafka listener for outside agencies, if one is configured."""
    build_requirement = partial(ServerRequirement, "Kafka", "listener for agencies")
    try:
        listener = load_agency_listener(brokers, environment)
    except ConfigurationError as invalid:
        return [build_requirement(False, str(invalid))]
    if listener is None:
        return []
    if problems := listener.list_certificate_problems():
        return [build_requirement(False, problem, to_start=False) for problem in problems]
    expires_at = listener.keystore.expires_at
    message = f"{','.join(map(str, listener.addresses))}; its certificate expires on {expires_at:%Y-%m-%d}"
    return [
        build_requirement(True, message, warning=expires_at - datetime.now(UTC) < CERTIFICATE_EXPIRY_WARNING_PERIOD)
    ]


def _check_public_address(home: Path) -> ServerRequirement:
    """Check the ADDRESS variable. Without it, documents and e-mails cannot link to the portal, and HOST must be local."""
    unnamed = "not set, so documents and e-mails have no link; set it as ADDRESS=https://grants.example.kz"
    try:
        if not is_demo_home(home):
            require_https_if_public(read_host())
        return ServerRequirement("This installation", "address", True, get_public_base_url() or unnamed, to_start=False)
    except ConfigurationError as unset:
        return ServerRequirement("This installation", "address", False, str(unset))


def _check_upstreams(home: Path) -> list[ServerRequirement]:
    """Name each variable by which the gateway or the portal would reach another machine without TLS."""
    advice = "it names another machine; give it an https URL, and that process a certificate in LISTEN_PEM"
    return [
        ServerRequirement("This installation", name, False, advice)
        for name, value in sorted(os.environ.items())
        if name.startswith(UPSTREAM_VARIABLE_PREFIXES)
        and any(is_http_url(url) and is_unprotected_url(url) for url in value.replace(",", " ").split())
        and not is_demo_home(home)
    ]


def _check_operator_files(agencies_file: Path) -> list[ServerRequirement]:
    """Report each mistake in the operator's data files, and warn about unused amounts and insecure entries for agencies."""
    try:
        validate_operator_files()
        unused_figures, passwords = find_unused_reference_amounts(), read_agency_passwords(agencies_file)
    except InvalidRegulation as invalid:
        return [ServerRequirement("This installation", "files", False, str(fault)) for fault in invalid.errors]
    warnings = [("figures", str(figure)) for figure in unused_figures]
    warnings += [
        (f"Kafka password of {agency}", f"it is easy to guess; use {MIN_ADVISED_PASSWORD_LENGTH} or more characters")
        for agency, password in passwords.items()
        if len(password) < MIN_ADVISED_PASSWORD_LENGTH
    ]
    return _check_sensitive_topics(agencies_file) + [
        ServerRequirement("This installation", name, True, says, to_start=False, warning=True)
        for name, says in warnings
    ]


def _check_sensitive_topics(agencies_file: Path) -> list[ServerRequirement]:
    return [
        ServerRequirement(
            "This installation",
            f"topic {topic}",
            False,
            f"the agencies file grants it to {', '.join(agencies)}, but its sums and categories are encrypted; move the"
            " agency to its feed (docs/operations/kafka.md), and remove the topic from the file",
            to_start=False,
        )
        for topic, agencies in sorted(find_agencies_by_sensitive_topic(agencies_file).items())
    ]
