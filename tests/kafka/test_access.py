"""On a secured Kafka, a service writes only its own topics and reads only its subscriptions.

An agency reads only its grants.
"""

import asyncio
import json
from collections.abc import AsyncIterator, Iterator
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import pytest
from aiokafka import AIOKafkaConsumer
from aiokafka.errors import (
    AuthenticationFailedError,
    GroupAuthorizationFailedError,
    KafkaConnectionError,
    TopicAuthorizationFailedError,
    UnknownTopicOrPartitionError,
)
from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialDeletion,
    UserScramCredentialUpsertion,
)

from deploy.kafka.access import sync_users_and_acls
from deploy.kafka.addresses import find_free_ports
from deploy.kafka.admin_client import create_admin_client, wait_for_results
from deploy.kafka.agency_listener import load_agency_listener
from deploy.kafka.cluster import BrokerCluster
from deploy.kafka.jars import KafkaUnavailable
from deploy.kafka.requirements import check_agency_feed_topic, check_connection, check_kafka_requirements
from deploy.requirements import RequirementsNotMet
from reglament.distributed.processes import create_kafka_topics
from reglament.settings import Settings
from shared.contracts.topics import SERVICES
from shared.environment import ConfigurationError
from shared.kernel.store.event_store import EventStore
from shared.transport.cluster import KafkaCluster, cluster_id, create_topics
from shared.transport.dead_letters import DeadLetterCipher, list_dead_letters
from shared.transport.feed_topic import open_agency_feed_kafka_writer
from tests.kafka.feed_consumer import run_example_consumer
from tests.kafka.running import KafkaLink, get_comparable_fields, keep_only_sample_topics, run_loops, wait_for_copies
from tests.kafka.sample_events import append_sample_events
from tests.support.certificates import create_listener_pem
from tests.support.kafka_access import open_consumer, read_first_record, send, write_files
from tests.support.variations import variations

pytestmark = pytest.mark.server

AGENCIES = {"prosecutor": ("ContractSigned", "ApplicationAdmitted"), "taxes": ("ContractSigned",)}
PASSWORDS = {user: f"{user}-password" for user in (*SERVICES, *AGENCIES)}
ALL_ACLS_FILTER = AclBindingFilter("ANY", None, "ANY", None, None, "ANY", "ANY")  # type: ignore[arg-type]
SCRAM = ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096)
CASE_EVENTS = ("ApplicationRegistered", "ExecutorAssigned", "ApplicationAdmitted")
NAMED_TOPICS = (
    "EditionPublished",
    "CalendarPublished",
    "ContractSigned",
    "ApplicationWithdrawn.commission",
    "CaseClosed",
)


class TlsBroker(BrokerCluster):
    """One broker with the agencies' listener on the port `tls`. Clients trust `certificate`.

    The listener also stands in for a hosted Kafka, which the services reach over TLS.
    """

    def __init__(self, folder: Path) -> None:
        (self.tls,) = find_free_ports(1)
        pem, self.certificate = create_listener_pem(folder)
        variables = {"KAFKA_AGENCIES": f"127.0.0.1:{self.tls}", "KAFKA_AGENCIES_PEM": str(pem)}
        super().__init__(folder / "brokers", 1, "admin-password", load_agency_listener(1, variables))


@pytest.fixture(scope="module")
def brokers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[TlsBroker]:
    secured = TlsBroker(tmp_path_factory.mktemp("secured"))
    try:
        secured.start()
    except KafkaUnavailable as reason:
        pytest.fail(f"No broker to be refused by: {reason}")
    yield secured
    secured.kill(0)


@pytest.fixture(scope="module")
async def admin(brokers: BrokerCluster, exhaustive: bool) -> AsyncIterator[KafkaCluster]:
    """Create the installation's topics and ACLs, and yield the administrator's connection settings.

    In `make test-system`, only `tests/stack` has a secured broker with all topics.
    """
    cluster = KafkaCluster(brokers.bootstrap_servers, "admin", "admin-password")
    with pytest.MonkeyPatch.context() as patch:
        if not exhaustive:
            keep_only_sample_topics(patch, *NAMED_TOPICS)
        await create_topics(cluster)
        await sync_users_and_acls(cluster, PASSWORDS, AGENCIES)
        yield cluster


@pytest.fixture
async def restore_acls(admin: KafkaCluster) -> AsyncIterator[None]:
    """Restore the users and ACLs after a test that changes them."""
    yield
    await sync_users_and_acls(admin, PASSWORDS, AGENCIES)


def as_user(admin: KafkaCluster, user: str) -> KafkaCluster:
    return replace(admin, user=user, password=PASSWORDS[user])


class TestSecuredCluster:
    def test_files_with_the_password_are_readable_only_by_owner(self, brokers: BrokerCluster) -> None:
        files = [p for p in brokers._root.rglob("*") if p.is_file()]
        files_with_password = [p for p in files if b"admin-password" in p.read_bytes()]
        assert [(p.name, p.stat().st_mode & 0o777) for p in files_with_password] == [("server.properties", 0o600)]
        assert brokers._root.stat().st_mode & 0o777 == 0o700

    @pytest.mark.usefixtures("restore_acls")
    async def test_services_exchange_events_over_tls(
        self,
        admin: KafkaCluster,
        brokers: TlsBroker,
        intake: EventStore,
        commission: EventStore,
        cipher: DeadLetterCipher,
        tmp_path: Path,
    ) -> None:
        tls_variables = {"KAFKA_BOOTSTRAP": f"127.0.0.1:{brokers.tls}", "KAFKA_CA": str(brokers.certificate)}
        settings = build_settings(admin, tmp_path, KAFKA_PREFIX="tls.", **tls_variables)  # Other tests leave records.
        await create_kafka_topics(settings)
        intake_link, commission_link = (
            KafkaLink(settings.kafka_cluster(service), cipher) for service in ("intake", "commission")
        )
        subject_id = uuid4()
        async with run_loops(
            intake_link.relay(intake),
            intake_link.receive(intake),
            commission_link.relay(commission),
            commission_link.receive(commission),
        ):
            rows = await append_sample_events(intake, *CASE_EVENTS, subject=subject_id)
            at_commission = await wait_for_copies(commission, 3)
            back = await append_sample_events(commission, "ApplicationScheduled", subject=subject_id)
            at_intake = await wait_for_copies(intake, 1)
        assert sorted(map(get_comparable_fields, at_commission)) == sorted(map(get_comparable_fields, rows))
        assert [get_comparable_fields(row) for row in at_intake] == [get_comparable_fields(row) for row in back]
        assert await list_dead_letters(intake) == await list_dead_letters(commission) == []

    async def test_anonymous_client_is_rejected(self, admin: KafkaCluster) -> None:
        with pytest.raises(KafkaConnectionError):
            await send(KafkaCluster(admin.bootstrap), "ApplicationAdmitted")

    @pytest.mark.parametrize("user", variations(["intake", "admin", "nobody"], always=["intake"]))
    async def test_wrong_password_is_rejected(self, admin: KafkaCluster, user: str) -> None:
        with pytest.raises((KafkaConnectionError, AuthenticationFailedError)):
            await send(replace(admin, user=user, password="guessed"), "ApplicationAdmitted")


class TestServiceAcls:
    async def test_service_can_write_its_own_topics(self, admin: KafkaCluster) -> None:
        await send(as_user(admin, "intake"), "ApplicationAdmitted")
        await send(as_user(admin, "intake"), "watermark.intake")

    @pytest.mark.parametrize("topic", ["ContractSigned", "ApplicationWithdrawn.commission", "watermark.commission"])
    async def test_service_cannot_write_another_services_topics(self, admin: KafkaCluster, topic: str) -> None:
        with pytest.raises(TopicAuthorizationFailedError):
            await send(as_user(admin, "intake"), topic)

    async def test_service_can_read_its_subscribed_topics(self, admin: KafkaCluster) -> None:
        await send(as_user(admin, "commission"), "ContractSigned")
        assert await read_first_record(as_user(admin, "intake"), "ContractSigned", "intake")

    async def test_service_cannot_read_unsubscribed_topic(self, admin: KafkaCluster) -> None:
        with pytest.raises(TopicAuthorizationFailedError):
            await read_first_record(as_user(admin, "intake"), "ApplicationAdmitted", "intake")

    async def test_service_cannot_use_another_services_group(self, admin: KafkaCluster) -> None:
        with pytest.raises(GroupAuthorizationFailedError):
            await read_first_record(as_user(admin, "intake"), "ContractSigned", "commission")

    async def test_service_cannot_create_topics(self, admin: KafkaCluster) -> None:
        with pytest.raises(TopicAuthorizationFailedError):
            await create_topics(replace(as_user(admin, "intake"), prefix="more."))


class TestAgencyAcls:
    async def test_agency_can_read_granted_topics_in_its_own_groups(self, admin: KafkaCluster) -> None:
        await send(as_user(admin, "commission"), "ContractSigned")
        for agency, group in (("prosecutor", "prosecutor.one"), ("prosecutor", "prosecutor.two"), ("taxes", "taxes.1")):
            assert await read_first_record(as_user(admin, agency), "ContractSigned", group)

    async def test_agency_cannot_read_other_topics(self, admin: KafkaCluster) -> None:
        with pytest.raises(TopicAuthorizationFailedError):
            await read_first_record(as_user(admin, "taxes"), "ApplicationAdmitted", "taxes.1")

    @pytest.mark.parametrize("group", ["commission", "prosecutor.one", "taxes"])
    async def test_agency_cannot_use_other_users_groups(self, admin: KafkaCluster, group: str) -> None:
        with pytest.raises(GroupAuthorizationFailedError):
            await read_first_record(as_user(admin, "taxes"), "ContractSigned", group)

    async def test_agency_cannot_write(self, admin: KafkaCluster) -> None:
        with pytest.raises(TopicAuthorizationFailedError):
            await send(as_user(admin, "taxes"), "ContractSigned", idempotent=False)


@pytest.mark.usefixtures("restore_acls")
class TestSyncAclsAgain:
    async def test_syncing_acls_again_changes_nothing(self, admin: KafkaCluster) -> None:
        before = await _list_acls(admin)
        await sync_users_and_acls(admin, PASSWORDS, AGENCIES)
        assert await _list_acls(admin) == before
        await send(as_user(admin, "intake"), "ApplicationAdmitted")

    async def test_removed_permission_is_revoked_at_once(self, admin: KafkaCluster) -> None:
        await send(as_user(admin, "commission"), "ContractSigned")
        async with open_consumer(as_user(admin, "prosecutor"), "ContractSigned", "prosecutor.one") as consumer:
            assert await consumer.getone()
            await sync_users_and_acls(
                admin, PASSWORDS, {"prosecutor": ("ApplicationAdmitted",), "taxes": ("ContractSigned",)}
            )
            with pytest.raises(TopicAuthorizationFailedError):
                await _consume_forever(consumer)

    async def test_removed_agency_loses_its_user(self, admin: KafkaCluster) -> None:
        await sync_users_and_acls(admin, PASSWORDS, {"prosecutor": AGENCIES["prosecutor"]})
        with pytest.raises((KafkaConnectionError, AuthenticationFailedError)):
            await read_first_record(as_user(admin, "taxes"), "ContractSigned", "taxes.1")

    async def test_new_password_replaces_the_old_one(self, admin: KafkaCluster) -> None:
        await sync_users_and_acls(admin, {**PASSWORDS, "taxes": "another"}, AGENCIES)
        with pytest.raises((KafkaConnectionError, AuthenticationFailedError)):
            await read_first_record(as_user(admin, "taxes"), "ContractSigned", "taxes.1")
        await send(as_user(admin, "commission"), "ContractSigned")
        assert await read_first_record(replace(admin, user="taxes", password="another"), "ContractSigned", "taxes.1")

    async def test_installations_with_different_prefixes_keep_their_acls(self, admin: KafkaCluster) -> None:
        before = await _list_acls(admin)
        other_installation = replace(admin, prefix="beside.")
        await sync_users_and_acls(other_installation, PASSWORDS, {})
        after = await _list_acls(admin)
        assert before < after
        assert {name.startswith("beside.") for *_, name in after - before} == {True}
        await sync_users_and_acls(other_installation, PASSWORDS, {})
        assert await _list_acls(admin) == after


@pytest.fixture
async def foreign_user(admin: KafkaCluster) -> AsyncIterator[KafkaCluster]:
    """Create another system's user. Also give the administrator an ordinary ACL of its own, which must survive."""
    payroll = AclBinding("TOPIC", "salaries", "LITERAL", "User:payroll", "*", "ALL", "ALLOW")
    everything = AclBinding("TOPIC", "*", "LITERAL", "User:admin", "*", "ALL", "ALLOW")
    reads_ours = AclBinding("TOPIC", "ContractSigned", "LITERAL", "User:payroll", "*", "READ", "ALLOW")
    client, acls = create_admin_client(admin), [payroll, everything, reads_ours]
    password = UserScramCredentialUpsertion("payroll", SCRAM, b"payroll-password")
    wait_for_results([*client.alter_user_scram_credentials([password]).values(), *client.create_acls(acls).values()])
    yield replace(admin, user="payroll", password="payroll-password")
    wait_for_results(
        client.delete_acls([AclBindingFilter("ANY", None, "ANY", "User:payroll", None, "ANY", "ANY")]).values()
    )
    wait_for_results(
        client.delete_acls([AclBindingFilter("ANY", None, "ANY", "User:admin", None, "ANY", "ANY")]).values()
    )
    wait_for_results(
        client.alter_user_scram_credentials([UserScramCredentialDeletion("payroll", SCRAM.mechanism)]).values()
    )


@pytest.mark.usefixtures("restore_acls")
class TestSharedKafka:
    async def test_foreign_and_administrator_acls_are_preserved(
        self, admin: KafkaCluster, foreign_user: KafkaCluster
    ) -> None:
        before = await _list_acls(admin)
        await sync_users_and_acls(admin, PASSWORDS, {"taxes": AGENCIES["taxes"]})
        assert {acl[0] for acl in before - await _list_acls(admin)} == {"User:prosecutor"}
        for user in (foreign_user, admin):
            assert await cluster_id(user)

    async def test_foreign_user_is_not_taken_over_by_agency_of_same_name(
        self, admin: KafkaCluster, foreign_user: KafkaCluster
    ) -> None:
        with pytest.raises(ConfigurationError, match=r"^KAFKA_PREFIX: Kafka has a user payroll that isn't Reglament's"):
            await sync_users_and_acls(admin, {**PASSWORDS, "payroll": "ours"}, {"payroll": ("CaseClosed",)})
        assert await cluster_id(foreign_user)

    async def test_foreign_user_used_as_agency_keeps_its_own_acls(
        self, admin: KafkaCluster, foreign_user: KafkaCluster
    ) -> None:
        for agencies in ({"payroll": ("CaseClosed",)}, {}):
            await sync_users_and_acls(admin, {**PASSWORDS, "payroll": "payroll-password"}, agencies)
        assert {name for user, *_, name in await _list_acls(admin) if user == "User:payroll"} == {"salaries"}
        assert await cluster_id(foreign_user)


def build_settings(admin: KafkaCluster, folder: Path, **extra_variables: str) -> Settings:
    """Build an installation's settings with this administrator, and write its secrets to the folder."""
    for user, password in {**PASSWORDS, "admin": admin.password or ""}.items():
        (folder / f"kafka-{user}").write_text(password)
    variables = {"SECRETS": str(folder), "KAFKA_BOOTSTRAP": admin.bootstrap, "KAFKA_ADMIN": admin.user or ""}
    return Settings.from_environment(variables | extra_variables)


async def list_unmet_requirements(settings: Settings) -> dict[str, str]:
    services = {service: settings.kafka_cluster(service) for service in SERVICES}
    return {
        requirement.name: requirement.says
        for requirement in await check_kafka_requirements(settings.kafka_cluster("admin"), services)
        if not requirement.met
    }


class TestKafkaOverTls:
    @pytest.mark.parametrize("extra_variables", [{}, {"KAFKA_TLS": "1"}])
    async def test_tls_broker_is_unreachable_without_tls_or_trusted_ca(
        self, admin: KafkaCluster, brokers: TlsBroker, tmp_path: Path, extra_variables: dict[str, str]
    ) -> None:
        with pytest.raises(
            RequirementsNotMet, match=r"cannot log in as admin at .* over SASL_\w+; .*check .*, KAFKA_TLS and KAFKA_CA$"
        ):
            await create_kafka_topics(
                build_settings(admin, tmp_path, KAFKA_BOOTSTRAP=f"127.0.0.1:{brokers.tls}", **extra_variables)
            )


@pytest.mark.usefixtures("restore_acls")
class TestFeedTopic:
    """The agency `taxes` reads `ContractSigned` in `AGENCIES`. Here it gets a feed, as does the new `treasury`."""

    ENTRIES = (
        "- {name: taxes, feed: true, topics: [ContractSigned]}\n- {name: treasury, feed: true, password: pass.txt}"
    )

    async def test_agencies_read_only_their_feeds_over_tls_until_their_entries_are_removed(
        self, admin: KafkaCluster, brokers: TlsBroker, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        outside = KafkaCluster(f"127.0.0.1:{brokers.tls}", "treasury", "from a file", "", True, brokers.certificate)
        intake, taxes = as_user(admin, "intake"), as_user(admin, "taxes")
        await send(as_user(admin, "commission"), "ContractSigned")
        async with open_consumer(taxes, "ContractSigned", "taxes.moving") as consumer:
            first = await consumer.getone()  # The offset is committed when the consumer stops.
        await send(as_user(admin, "commission"), "ContractSigned")
        assert "process topics" in (await check_agency_feed_topic("treasury", outside, intake)).says

        write_files(tmp_path, {"agencies.yaml": self.ENTRIES, "pass.txt": "from a file\n"})
        monkeypatch.setenv("REGLAMENT_AGENCIES", str(tmp_path / "agencies.yaml"))
        await create_kafka_topics(build_settings(admin, tmp_path))
        assert (await read_first_record(taxes, "ContractSigned", "taxes.moving")).offset == first.offset + 1
        assert (await check_agency_feed_topic("treasury", outside, intake)).met
        assert _read_topic_setting(admin, "agency.treasury", "retention.ms") == str(30 * 24 * 3600 * 1000)

        event = {"type": "reglament.case.ended.v1", "subject": "case", "time": "2019-12-12T06:00:00Z"}
        async with open_agency_feed_kafka_writer(intake, "treasury") as topic:
            await topic.write(("case", json.dumps(event | {"id": id_}).encode()) for id_ in "abac")
        assert [event["id"] for event in await run_example_consumer(outside, tmp_path, count=3)] == ["a", "b", "c"]
        record = await read_first_record(outside, "agency.treasury")
        assert (record.key, record.headers) == (b"case", (("content-type", b"application/cloudevents+json"),))
        assert {acl[1:] for acl in await _list_acls(admin) if acl[0] == "User:treasury"} == {
            ("AclOperation.READ", "ResourceType.TOPIC", "agency.treasury"),
            ("AclOperation.READ", "ResourceType.GROUP", "treasury."),
            ("AclOperation.DESCRIBE", "ResourceType.GROUP", "reglament.users"),
        }
        with pytest.raises(TopicAuthorizationFailedError):
            await read_first_record(outside, "agency.taxes")

        await sync_users_and_acls(admin, PASSWORDS, AGENCIES)
        assert [acl for acl in await _list_acls(admin) if acl[0] == "User:treasury" or "agency." in acl[3]] == []
        assert not (await check_connection(outside)).met
        with pytest.raises(UnknownTopicOrPartitionError):
            async with open_agency_feed_kafka_writer(intake, "treasury"):
                pass


async def test_connection_check_waits_for_starting_kafka() -> None:
    (port,) = find_free_ports(1)
    connection_check = asyncio.ensure_future(
        check_connection(KafkaCluster(f"127.0.0.1:{port}", "admin", "a password"), timeout_seconds=10)
    )
    await asyncio.sleep(0.3)
    assert not connection_check.done()
    async with await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", port):
        assert not (await connection_check).met  # it isn't Kafka


@pytest.mark.usefixtures("restore_acls")
class TestMisconfiguredTopics:
    @pytest.fixture
    async def misconfigured_topic(self, admin: KafkaCluster) -> None:
        await _set_topic_config(
            admin, {"retention.ms": "604800000", "cleanup.policy": "compact", "max.message.bytes": "1000"}
        )

    async def test_wrong_retention_is_reported_and_repaired(
        self, admin: KafkaCluster, misconfigured_topic: None, tmp_path: Path
    ) -> None:
        settings = build_settings(admin, tmp_path)
        assert (await list_unmet_requirements(settings))["retention of topics"] == (
            "events would be lost in CaseClosed; set cleanup.policy=delete, max.message.bytes=540672, retention.ms=-1,"
            " or grant the administrator AlterConfigs"
        )
        await create_kafka_topics(settings)
        assert await list_unmet_requirements(settings) == {}


@pytest.mark.usefixtures("restore_acls")
class TestRestrictedAdministrator:
    """On a hosted Kafka, the administrator may only see topics. Topics, users and ACLs are created elsewhere."""

    @pytest.fixture
    async def restricted_admin(self, admin: KafkaCluster, foreign_user: KafkaCluster) -> KafkaCluster:
        client = create_admin_client(admin)
        wait_for_results(
            client.create_acls([AclBinding("TOPIC", "*", "LITERAL", "User:payroll", "*", "DESCRIBE", "ALLOW")]).values()
        )
        return foreign_user

    async def test_restricted_administrator_accepts_existing_setup(
        self, restricted_admin: KafkaCluster, tmp_path: Path
    ) -> None:
        await create_kafka_topics(build_settings(restricted_admin, tmp_path))

    async def test_restricted_administrator_reports_what_is_missing(
        self, restricted_admin: KafkaCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("reglament.distributed.processes.MAX_KAFKA_READY_CHECKS", 1)
        with pytest.raises(RequirementsNotMet) as raised:
            await create_kafka_topics(build_settings(restricted_admin, tmp_path, KAFKA_PREFIX="more."))
        about_topics, about_rights = str(raised.value).splitlines()
        assert about_topics.startswith(
            "Kafka, topics: payroll cannot see or create more.EditionPublished, more.CalendarPublished,"
        )
        assert about_rights.startswith("Kafka, rights: more.intake cannot log in with the secret kafka-intake,")


def _read_topic_setting(admin: KafkaCluster, topic: str, name: str) -> str:
    client = create_admin_client(admin)
    (settings,) = wait_for_results(client.describe_configs([ConfigResource("TOPIC", topic)]).values())
    return str(settings[name].value)


async def _set_topic_config(admin: KafkaCluster, settings: dict[str, str]) -> None:
    entries = [ConfigEntry(n, v, incremental_operation=AlterConfigOpType.SET) for n, v in settings.items()]
    client = create_admin_client(admin)
    wait_for_results(
        client.incremental_alter_configs([ConfigResource("TOPIC", "CaseClosed", incremental_configs=entries)]).values()
    )


async def _list_acls(admin: KafkaCluster) -> set[tuple[str, ...]]:
    """Return all ACLs in the cluster."""
    client = create_admin_client(admin)
    acls = await asyncio.wrap_future(client.describe_acls(ALL_ACLS_FILTER))
    return {(a.principal, str(a.operation), str(a.restype), a.name) for a in acls}


async def _consume_forever(consumer: AIOKafkaConsumer) -> None:
    while True:
        await consumer.getone()
