"""Who may do what on a secured Kafka: users, and what each may write and read. What isn't granted is refused.

Others may use the same Kafka. Only users made here are changed or taken away: each has a grant by which it is known again.
"""

import asyncio
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from aiokafka.errors import ClusterAuthorizationFailedError, KafkaError
from confluent_kafka import KafkaException
from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    AclOperation,
    AclPermissionType,
    AdminClient,
    ResourcePatternType,
    ResourceType,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialDeletion,
    UserScramCredentialUpsertion,
)

from deploy.kafka.admin_client import PROPAGATION_TIMEOUT_SECONDS, create_admin_client, wait_for_results
from shared.contracts.topics import BY_NAME, SERVICES
from shared.contracts.watermark import WATERMARKS, read_by, written_by
from shared.environment import ConfigurationError
from shared.transport.cluster import KafkaCluster, cluster_id

_ALL_ACLS_FILTER = AclBindingFilter(
    ResourceType.ANY,
    None,  # type: ignore[arg-type]  # None is any, against its own types
    ResourcePatternType.ANY,
    None,  # type: ignore[arg-type]
    None,  # type: ignore[arg-type]
    AclOperation.ANY,
    AclPermissionType.ANY,
)
_SCRAM = ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096)
_MARKER_GROUP = "reglament.users"
"""A group in which nobody ever is: whoever may ask about it was made here."""
_FOREIGN_USER_MESSAGE = (
    "Kafka has a user {} that isn't Reglament's. Set a prefix for the names of Reglament's own users, topics and groups, or"
    " give that user's password as the secret of this name."
)


async def sync_users_and_acls(
    admin: KafkaCluster, passwords: Mapping[str, str], agencies: Mapping[str, Sequence[str]]
) -> None:
    """Make users and grants what they should be; what is no longer allowed is taken away, a user with his last grant.

    A service writes just the topics that it owns, reads just those it subscribes to, in the group of its own name. An
    agency reads just these topics, in groups whose names begin with its own and a dot. What others were granted, or made
    here but granted elsewhere, stays. Doing it again changes nothing.

    `passwords`: of every service and agency. Raises KeyError without one, KafkaException, TimeoutError,
    ClusterAuthorizationFailedError when this administrator grants nothing, Unset when a user is somebody else's.
    """
    users = {admin.prefix + name: passwords[name] for name in (*SERVICES, *agencies)}
    client = create_admin_client(admin)
    for user in await asyncio.to_thread(_find_unmarked_users, client, admin.prefix, users):
        if user == admin.user or not await _can_log_in(replace(admin, user=user, password=users[user])):
            raise ConfigurationError(f"KAFKA_PREFIX: {_FOREIGN_USER_MESSAGE.format(user)}")
    marker_acls = {_build_marker_acl(admin.prefix, user) for user in users}
    wanted = {*_build_service_acls(admin.prefix), *_build_agency_acls(admin.prefix, agencies), *marker_acls}
    await asyncio.to_thread(_apply_users_and_acls, client, admin.prefix, users, wanted)


def _build_service_acls(prefix: str) -> Iterator[AclBinding]:
    for service in SERVICES:
        user = prefix + service
        for topic in written_by(service):
            yield _build_allow_acl(user, AclOperation.WRITE, ResourceType.TOPIC, prefix + topic)
        for topic in read_by(service):
            yield _build_allow_acl(user, AclOperation.READ, ResourceType.TOPIC, prefix + topic)
        yield _build_allow_acl(user, AclOperation.READ, ResourceType.GROUP, user)


def _build_agency_acls(prefix: str, agencies: Mapping[str, Sequence[str]]) -> Iterator[AclBinding]:
    for agency, topics in agencies.items():
        user = prefix + agency
        for topic in topics:
            yield _build_allow_acl(user, AclOperation.READ, ResourceType.TOPIC, prefix + topic)
        yield _build_allow_acl(user, AclOperation.READ, ResourceType.GROUP, f"{user}.", ResourcePatternType.PREFIXED)


def _build_marker_acl(prefix: str, user: str) -> AclBinding:
    return _build_allow_acl(user, AclOperation.DESCRIBE, ResourceType.GROUP, prefix + _MARKER_GROUP)


def _build_allow_acl(
    user: str,
    operation: AclOperation,
    kind: ResourceType,
    name: str,
    pattern: ResourcePatternType = ResourcePatternType.LITERAL,
) -> AclBinding:
    """Whoever may write or read also sees the topic, and a writer may do so idempotently: Kafka adds that itself."""
    return AclBinding(kind, name, pattern, f"User:{user}", "*", operation, AclPermissionType.ALLOW)


def _find_unmarked_users(client: AdminClient, prefix: str, users: Iterable[str]) -> list[str]:
    """Those of these users that are there and weren't made here, or by a release that didn't mark them.

    Whether it may be asked for users comes first: librdkafka 2.16 ends the process when it is refused that.
    """
    (description,) = wait_for_results([client.describe_cluster(include_authorized_operations=True)])
    if not {AclOperation.ALTER, AclOperation.DESCRIBE} <= {*(description.authorized_operations or ())}:
        raise ClusterAuthorizationFailedError
    (existing,) = wait_for_results([client.describe_user_scram_credentials()])  # type: ignore[list-item]  # of all users it is one
    granted = _list_acls(client)
    return [user for user in users if user in existing and _build_marker_acl(prefix, user) not in granted]


async def _can_log_in(user: KafkaCluster) -> bool:
    """Whether the password is the user's."""
    try:
        return bool(await cluster_id(user))
    except KafkaError:
        return False


def _apply_users_and_acls(
    client: AdminClient, prefix: str, passwords: Mapping[str, str], wanted: set[AclBinding]
) -> None:
    users = [UserScramCredentialUpsertion(user, _SCRAM, password.encode()) for user, password in passwords.items()]
    wait_for_results(client.alter_user_scram_credentials([*users]).values())
    existing = _list_acls(client)
    if missing := wanted - existing:
        wait_for_results(client.create_acls(list(missing)).values())
    our_principals = {grant.principal for grant in existing | wanted if grant.name == prefix + _MARKER_GROUP}
    obsolete = {
        grant for grant in existing - wanted if grant.principal in our_principals and _is_managed_acl(prefix, grant)
    }
    if obsolete:
        wait_for_results(client.delete_acls([_build_exact_filter(grant) for grant in obsolete]).values())
        _delete_users(client, our_principals - {grant.principal for grant in (existing | wanted) - obsolete})
    _wait_for_acls(client, wanted, obsolete)


def _list_acls(client: AdminClient) -> set[AclBinding]:
    """All that anybody may do with topics and groups."""
    return {
        acl
        for acl in client.describe_acls(_ALL_ACLS_FILTER).result()
        if acl.restype in (ResourceType.TOPIC, ResourceType.GROUP)
    }


def _is_managed_acl(prefix: str, grant: AclBinding) -> bool:
    """Whether it is about a topic of ours, the user's own groups or the mark."""
    user = grant.principal.removeprefix("User:")
    return grant.name in {prefix + name for name in (*BY_NAME, *WATERMARKS, _MARKER_GROUP)} | {user, f"{user}."}


def _delete_users(client: AdminClient, principals: Iterable[str]) -> None:
    names = [principal.removeprefix("User:") for principal in principals]
    deletions = [UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_512) for name in names]
    for deleted in client.alter_user_scram_credentials([*deletions]).values() if deletions else ():
        with suppress(KafkaException):  # who has no password any more
            deleted.result()


def _build_exact_filter(grant: AclBinding) -> AclBindingFilter:
    return AclBindingFilter(
        grant.restype,
        grant.name,
        grant.resource_pattern_type,
        grant.principal,
        grant.host,
        grant.operation,
        grant.permission_type,
    )


def _wait_for_acls(client: AdminClient, wanted: set[AclBinding], revoked: set[AclBinding]) -> None:
    """A broker learns of new grants a moment after they are kept."""
    deadline = time.monotonic() + PROPAGATION_TIMEOUT_SECONDS
    while not wanted <= (existing := _list_acls(client)) or existing & revoked:
        if time.monotonic() > deadline:
            raise TimeoutError("the brokers don't know the grants yet")
        time.sleep(0.02)
