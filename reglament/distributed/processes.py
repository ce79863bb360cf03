"""Main functions of the `reglament process` commands. Each runs in its own container, or all on one machine."""

import asyncio
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from functools import partial
from typing import Any

import uvloop
from starlette.types import ASGIApp

from deploy.kafka import requirements as kafka
from deploy.kafka.access import sync_users_and_acls
from deploy.kafka.admin_client import skip_if_not_permitted
from deploy.kafka.agencies import load_agency_entries, read_agency_passwords
from deploy.kafka.feeds import create_feed_topics
from deploy.kafka.retention import enforce_retention
from deploy.postgres.requirements import CONNECTION_ERRORS, check_postgres_requirements
from deploy.requirements import RequirementsNotMet, enforce_requirements
from reglament.foreground import read_host, stop_on_sigterm
from reglament.gateway.cors import add_cors
from reglament.gateway.proxies import ServiceProxies, read_portal_upstream_urls, read_upstream_urls
from reglament.gateway.router import PrefixRouter
from reglament.http_server import bind_socket, serve_app
from reglament.interpreter import tune_interpreter_after_startup
from reglament.process_app import NON_PORTAL_PATH_PREFIXES, build_health_and_demo_app
from reglament.service_apps import (
    build_portal_app,
    build_service_apps,
    build_service_node,
    build_signature_verifier,
    load_demo,
)
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.home import WrongInstallationKind
from reglament.storage.installation_kind import REAL_STARTED_AS_DEMO, require_stored_kind
from reglament.storage.passwords import DEMO_OPERATOR_TOKEN_FILE, POSTGRES_SERVICE_ROLES
from reglament.storage.pending_restore import PENDING_RESTORE_FILE, PENDING_RESTORE_MESSAGE
from reglament.storage.restoration import require_unshared_topics
from shared.address import bracket_ipv6_address, require_https_if_public
from shared.calendar.clock import Clock, SystemClock
from shared.contracts.topics import SERVICES, topics_read_by
from shared.environment import ConfigurationError
from shared.identity.digests import derive_portal_signing_key
from shared.identity.source_address import SourceAddressMiddleware
from shared.kernel.node import ServiceNode
from shared.kernel.store.restore_guard import RestoredBehind
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.telemetry.log import configure_logging, log
from shared.telemetry.recording import record_spans
from shared.tls import is_unprotected_url, list_container_hosts
from shared.transport.cluster import CREATE_TOPICS_TIMEOUT_SECONDS, KafkaCluster, create_topics
from shared.transport.dead_letters import DeadLetterCipher
from shared.transport.receiver import run_kafka_event_receiver
from shared.transport.relay import run_outbox_relay
from shared.web.connection_capacity import raise_open_file_limit
from shared.web.load_shedding import HEALTH_AND_METRICS_PATHS
from shared.web.service_app import create_health_and_metrics_app

MAX_KAFKA_READY_CHECKS = 10


def run_process_main(main: Callable[[Settings], Coroutine[Any, Any, None]]) -> None:
    """Run a process's main function until it returns or the process is stopped. Raises ConfigurationError for a bad setting."""
    configure_logging()
    stop_on_sigterm()
    raise_open_file_limit()
    settings = Settings.from_environment()
    with (
        record_spans(settings.otel_exporter_otlp_endpoint),
        asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner,
    ):
        runner.run(main(settings))


async def provision_databases(settings: Settings) -> None:
    """Create databases and roles and apply migrations. Run it before the first start and after every upgrade.

    Raises RequirementsNotMet or WrongInstallationKind.
    """
    if settings.find_secret(PENDING_RESTORE_FILE):
        raise RequirementsNotMet(PENDING_RESTORE_MESSAGE)
    demo_token = settings.find_secret(DEMO_OPERATOR_TOKEN_FILE)
    is_real_home = None if demo_token is None else not demo_token
    is_demo = bool(demo_token) if settings.requested_kind is None else settings.demo
    if is_real_home and is_demo:
        raise WrongInstallationKind(f"the secrets in {settings.secrets} belong to {REAL_STARTED_AS_DEMO}")
    enforce_requirements(await check_postgres_requirements(settings, stores.DATABASES))
    passwords = {role: settings.require_secret(f"postgres-{role}") for role in POSTGRES_SERVICE_ROLES}
    await stores.prepare_databases(settings, is_demo, passwords, is_real_home=is_real_home)
    log("provisioned")


async def create_kafka_topics(settings: Settings) -> None:
    """Create the Kafka topics and access rights that the configured Kafka administrator has permission to create.

    Raises RequirementsNotMet.
    """
    admin, agencies = settings.kafka_cluster("admin"), load_agency_entries()
    granted, feeds = {a.name: a.readable_topics for a in agencies}, [a.name for a in agencies if a.feed]
    passwords = read_agency_passwords()
    passwords |= {u: settings.require_secret(f"kafka-{u}") for u in (*SERVICES, *granted) if u not in passwords}
    enforce_requirements([await kafka.check_connection(admin, CREATE_TOPICS_TIMEOUT_SECONDS)])
    with skip_if_not_permitted("topics"):
        await create_topics(admin, replication=settings.kafka_replication)
    with skip_if_not_permitted("feed topics"):
        await create_feed_topics(admin, feeds, settings.kafka_replication)
    with skip_if_not_permitted("retention"):
        await enforce_retention(admin)
    with skip_if_not_permitted("grants"):
        await sync_users_and_acls(admin, passwords, granted)
    await _wait_for_kafka_grants(admin, {service: settings.kafka_cluster(service) for service in SERVICES})
    log("topics-granted")


async def _wait_for_kafka_grants(admin: KafkaCluster, services: dict[str, KafkaCluster]) -> None:
    """Wait until all Kafka brokers know the new access rights, which reach the brokers one by one.

    Raises RequirementsNotMet.
    """
    found = await kafka.check_kafka_requirements(admin, services)
    for _ in range(MAX_KAFKA_READY_CHECKS):
        if all(need.met or not need.to_start for need in found):
            break
        await asyncio.sleep(0.3)
        found = await kafka.check_kafka_requirements(admin, services)
    enforce_requirements(found)


async def run_api(service: str, settings: Settings) -> None:
    """Serve the HTTP API of one service. Background work is left to the service's worker."""
    settings = await _adopt_stored_kind(settings, service)
    async with _open_service_node(service, settings) as node:
        notifications = partial(send_and_receive_commit_notifications, node.store)
        await node.calendar_follower.load()
        node.start_background_loops(
            {"bells": notifications, "calendar": node.calendar_follower.run, **node.loops_in_every_process}
        )
        answering = build_service_apps(node, settings, build_signature_verifier(node, settings.secret))
        await _serve_http(
            settings,
            PrefixRouter(
                answering, build_health_and_demo_app(node.clock, settings, partial(find_readiness_problems, node))
            ),
        )


async def run_worker(service: str, settings: Settings) -> None:
    """Run the background work of one service: outbox relay, Kafka consumer, event handlers (reactions) and
    projections.
    """
    settings = await _adopt_stored_kind(settings, service)
    if service == "notification":
        from services.notification.settings import check_mail_settings, check_sms_settings

        check_mail_settings()
        if not settings.demo:
            check_sms_settings()
    async with _open_service_node(service, settings) as node:
        cluster = settings.kafka_cluster(service)
        await require_unshared_topics(node, cluster)
        node.loops["bells"] = partial(send_and_receive_commit_notifications, node.store)
        node.loops["relay"] = partial(run_outbox_relay, node.store, cluster)
        if topics_read_by(service):
            node.loops["receiver"] = partial(
                run_kafka_event_receiver, node.store, cluster, DeadLetterCipher(settings.secret)
            )
        await node.start(shares_duties=True)
        if service == "intake":
            from services.intake.agencies.delivery.kafka import KafkaTransport
            from services.intake.main import begin

            notary = build_signature_verifier(node, settings.secret)
            await begin(node, settings.secret, notary, KafkaTransport(cluster))
            if demo := load_demo(node.clock, settings.secret):
                await demo.add_agencies(node)
        await _serve_http(
            settings, build_health_and_demo_app(SystemClock(), settings, partial(find_readiness_problems, node))
        )


async def run_gateway(settings: Settings) -> None:
    """Serve all APIs at one address. In a demo, also serve the API of the simulated clock.

    A real installation's gateway may have no route to PostgreSQL. So the stored kind is checked only if the variables or
    the secrets are a demo's.
    """
    if settings.demo or settings.find_secret(DEMO_OPERATOR_TOKEN_FILE):
        settings = await _adopt_stored_kind(settings, "demonstration")
    if not settings.demo:
        _require_https_for_gateway(settings)
    async with _open_clock(settings) as clock, ServiceProxies(read_upstream_urls(is_demo=settings.demo)) as proxy:
        operator = partial(settings.require_secret, DEMO_OPERATOR_TOKEN_FILE)
        own = dict.fromkeys(
            NON_PORTAL_PATH_PREFIXES, build_health_and_demo_app(clock, settings, proxy.find_unready_services, operator)
        )
        router = PrefixRouter(add_cors({**proxy.api_proxies_by_prefix, **own}), proxy.portal_proxy)
        await _serve_http(
            settings, SourceAddressMiddleware(router, derive_portal_signing_key(settings.secret).encode())
        )


def _require_https_for_gateway(settings: Settings) -> None:
    """A container listens on all of its addresses, and Docker opens the port on HOST."""
    if list_container_hosts():
        require_https_if_public(read_host())
    elif not settings.listen_pem:
        require_https_if_public(settings.listen_address[0], "LISTEN")


async def run_portal(settings: Settings) -> None:
    """Serve the portal's pages. The portal uses only the public APIs, like any other client."""
    from reglament.gateway.direct_reads import DirectReadTransport
    from services.portal.http_client import create_http_client

    if not settings.demo and is_unprotected_url(settings.portal_interface):
        raise ConfigurationError("PORTAL_INTERFACE: write https:// for a gateway on another machine")
    direct_reads = DirectReadTransport(read_portal_upstream_urls(is_demo=settings.demo))
    async with create_http_client(settings.portal_interface, direct_reads) as http:
        answering = build_portal_app(http, settings.load_key("portal-secret", str))
        await _serve_http(
            settings, PrefixRouter(dict.fromkeys(HEALTH_AND_METRICS_PATHS, create_health_and_metrics_app()), answering)
        )


async def find_readiness_problems(node: ServiceNode) -> dict[str, str]:
    """Return the failing readiness checks that should keep requests away from this process.

    The failure `RestoredBehind` is left out. It means that the service was restored from an old backup and lacks events
    that other services have. Such a service must stay reachable, so that operators can ask which events are missing.
    The service's own /ready route still reports this failure.
    """
    return {
        component: reason
        for component, reason in (await node.check_readiness()).items()
        if reason != RestoredBehind.__name__
    }


async def _adopt_stored_kind(settings: Settings, database: str) -> Settings:
    """Return the settings with the kind that this database stores. Raises WrongInstallationKind if DEMO contradicts it."""
    with _explain_connection_failure(settings):
        is_demo = await require_stored_kind(settings, database, settings.requested_kind)
    return settings.model_copy(update={"demo": is_demo})


@asynccontextmanager
async def _open_service_node(service: str, settings: Settings) -> AsyncIterator[ServiceNode]:
    async with AsyncExitStack() as exit_stack:
        clock = await exit_stack.enter_async_context(_open_clock(settings))
        with _explain_connection_failure(settings):
            event_store = await stores.open_event_store(settings, service)
            vault = await stores.open_encryption_key_vault(settings, service)
        exit_stack.push_async_callback(event_store.close)
        exit_stack.push_async_callback(vault.close)
        node = build_service_node(service, event_store, vault, clock, settings.secret)
        exit_stack.push_async_callback(node.stop)
        yield node


@asynccontextmanager
async def _open_clock(settings: Settings) -> AsyncIterator[Clock]:
    if not settings.demo:
        yield SystemClock()
        return
    with _explain_connection_failure(settings):
        clock = await stores.open_demo_clock(settings)
    try:
        yield clock
    finally:
        await clock.pool.close()


@contextmanager
def _explain_connection_failure(settings: Settings) -> Iterator[None]:
    """Turn a failure to open a database into RequirementsNotMet, which names the settings to check."""
    try:
        yield
    except CONNECTION_ERRORS as error:
        address = f"{bracket_ipv6_address(settings.postgres_host)}:{settings.postgres_port}"
        raise RequirementsNotMet(
            f"PostgreSQL, connection: the database at {address} can't be opened"
            f" ({str(error) or type(error).__name__}); see the POSTGRES_* and PGSSL* variables and the passwords in"
            f" {settings.secrets}, and check that `reglament process provision` has run"
        ) from None


async def _serve_http(settings: Settings, app: ASGIApp) -> None:
    try:
        listener = bind_socket(*settings.listen_address)
    except (OSError, OverflowError) as error:
        raise ConfigurationError(f"LISTEN: this process cannot listen on {settings.listen} ({error})") from None
    tune_interpreter_after_startup()
    with listener:
        async with serve_app(app, listener, settings.load_listener_tls_context()) as server:
            await server
