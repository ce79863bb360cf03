"""Read the Kafka cluster's id cheaply, and notice when it may have changed.

Gaps (aiokafka 0.15.0):

- `describe_cluster()` is the only public source of the id, and it downloads the metadata of every topic.
- A client reconnects silently. It offers no way to learn that another cluster now answers at the same address.
- Only a connection knows which requests the broker supports.
"""

from aiokafka.admin import AIOKafkaAdminClient
from aiokafka.conn import AIOKafkaConnection


async def fetch_cluster_id(admin: AIOKafkaAdminClient) -> str:
    """Return the cluster's id, using a metadata request for no topics."""
    return str((await admin._get_cluster_metadata(topics=[])).cluster_id)


def get_open_kafka_connections(admin: AIOKafkaAdminClient) -> dict[object, AIOKafkaConnection]:
    """Return the client's live table of connections. The table changes when a connection opens or breaks."""
    connections: dict[object, AIOKafkaConnection] = admin._client._conns
    return connections


def list_supported_api_keys(admin: AIOKafkaAdminClient) -> list[int]:
    """The client must have sent a request."""
    connection, *_ = get_open_kafka_connections(admin).values()
    return list(connection._versions)
