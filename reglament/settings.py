"""Settings of a process in a distributed installation, read from environment variables and secret files."""

import os
import re
import ssl
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from urllib.parse import quote, urlencode

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from pydantic import BaseModel, ConfigDict, Field, FilePath, field_validator
from pydantic_core import PydanticCustomError

from shared.address import bracket_ipv6_address
from shared.environment import ConfigurationError, is_http_url, load_settings, read_secret_file
from shared.identity.tokens import load_private_key, load_public_key
from shared.paths import is_present
from shared.tls import is_other_machine
from shared.transport.cluster import KafkaCluster

LISTEN_PATTERN = r"([^:\[\]]+|\[[^\[\]]+\]):[0-9]{1,5}"
BROKER_ADDRESS_PATTERN = re.compile(r"[^,:]*(:[0-9]+)?|\[[^,\]]*\](:[0-9]+)?|[^,:]*:[^,:]*:[^,]*")
"""A host name, IPv4 address or IPv6 address, with an optional port."""


class Settings(BaseModel):
    """Settings of one process. Each field is read from the environment variable of the same name in upper case."""

    model_config = ConfigDict(frozen=True, ignored_types=(cached_property,))

    listen: str = "0.0.0.0:8000"
    listen_pem: FilePath | None = Field(None, description="the key and certificate chain for serving HTTPS")
    postgres_host: str = "postgres"
    postgres_port: int = Field(5432, ge=1, le=65535)
    postgres_prefix: str = Field("", pattern=r"^([a-z][a-z0-9_]{0,15})?$", description="database and user prefix")
    postgres_admin: str = Field("postgres", min_length=1, description="the administrator's name")
    postgres_admin_password: str = Field("", repr=False, description="replaces the secret postgres-admin")
    kafka_bootstrap: str = "kafka:9092"
    kafka_replication: int = Field(1, ge=1)
    kafka_prefix: str = Field("", pattern=r"^[A-Za-z0-9._-]{0,60}$", description="topic, group and user prefix")
    kafka_admin: str = Field("admin", description="the administrator's name")
    kafka_tls: bool = False
    kafka_ca: FilePath | None = Field(None, description="CA certificates for verifying the brokers")
    secrets: Path = Path("/run/secrets")
    demo: bool = False
    portal_interface: str = Field("http://front:8000", pattern="^https?://[^/]+$", description="the gateway's URL")
    otel_exporter_otlp_endpoint: str | None = None

    @field_validator("listen")
    @classmethod
    def _require_host_and_port(cls, listen: str) -> str:
        if not re.fullmatch(LISTEN_PATTERN, listen):
            raise PydanticCustomError("listen", "write host:port, or [IPv6 address]:port")
        return listen

    @field_validator("kafka_bootstrap")
    @classmethod
    def _validate_broker_addresses(cls, value: str) -> str:
        if not all(map(BROKER_ADDRESS_PATTERN.fullmatch, value.split(","))):
            raise PydanticCustomError("address", "write host:port,host:port, each port a number")
        return value

    @field_validator("portal_interface")
    @classmethod
    def _validate_gateway_url(cls, value: str) -> str:
        if not is_http_url(value):
            raise PydanticCustomError("address", "write http://host:port, the port a number")
        return value

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> Settings:
        """Read the settings from environment variables. Raises ConfigurationError if a value is invalid."""
        return load_settings(cls, environment)

    @property
    def requested_kind(self) -> bool | None:
        """True for a demo, False for a real installation, and None if DEMO is not set."""
        return self.demo if "demo" in self.model_fields_set else None

    @property
    def database_name_prefix(self) -> str:
        """Prefix of PostgreSQL database and role names."""
        return self.postgres_prefix

    @property
    def admin_password(self) -> str:
        """The PostgreSQL administrator's password, which is empty if none was given."""
        return self.postgres_admin_password or self.find_secret("postgres-admin") or ""

    @property
    def listen_address(self) -> tuple[str, int]:
        """Host and port on which this process listens."""
        host, _, port = self.listen.rpartition(":")
        return host.strip("[]"), int(port)

    def load_listener_tls_context(self) -> ssl.SSLContext | None:
        """Return the TLS context with which this process serves, or None for plain HTTP. Raises ConfigurationError."""
        if self.listen_pem is None:
            return None
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        try:
            context.load_cert_chain(self.listen_pem, password="")  # without one, OpenSSL would ask on the terminal
        except OSError:
            raise ConfigurationError(
                f"LISTEN_PEM: {self.listen_pem} must be readable, and hold an unencrypted key and its certificate"
            ) from None
        return context

    def find_secret(self, name: str) -> str | None:
        """Return the content of a secret file, or None if this process was not given it. Raises ConfigurationError."""
        path = self.secrets / name
        try:
            return read_secret_file(path) if is_present(path) else None
        except OSError as error:
            raise ConfigurationError(f"{path}: {error.strerror}") from None

    def require_secret(self, name: str) -> str:
        """Return the content of a secret file. Raises ConfigurationError if it is missing."""
        if (secret := self.find_secret(name)) is None:
            raise ConfigurationError(f"the secret {name} isn't in {self.secrets} (SECRETS)")
        return secret

    def load_key[KeyT](self, name: str, parse: Callable[[str], KeyT]) -> KeyT:
        """Parse the key in a secret file. Raises ConfigurationError if the file is missing, empty or damaged."""
        if text := self.require_secret(name):
            with suppress(ValueError):
                return parse(text)
        raise ConfigurationError(f"{self.secrets / name} is empty or damaged; copy it again from the home folder")

    def build_database_dsn(self, database: str, user: str = "postgres") -> str:
        """Return the connection URL of a database. Raises ConfigurationError if a password is missing.

        A role that owns a database has no password. To connect as that role, the URL logs in as the administrator and
        then switches to the role.
        """
        query: dict[str, str | int] = {"host": bracket_ipv6_address(self.postgres_host), "port": self.postgres_port}
        if not self.demo and is_other_machine(self.postgres_host):
            query["sslmode"] = "verify-full"
        if user.endswith("_owner"):
            query["role"] = self.database_name_prefix + user
        if administers := user == "postgres" or "role" in query:
            login, password = self.postgres_admin, self.admin_password
        else:
            login, password = self.database_name_prefix + user, self.require_secret(f"postgres-{user}")
        name = database if administers and database == "postgres" else self.database_name_prefix + database
        return f"postgresql://{quote(login, safe='')}:{quote(password, safe='')}@/{name}?{urlencode(query)}"

    def kafka_cluster(self, user: str) -> KafkaCluster:
        """Return the Kafka connection settings for this user. Raises ConfigurationError if the password is missing."""
        name = self.kafka_admin if user == "admin" else self.kafka_prefix + user
        password = self.require_secret(f"kafka-{user}")
        return KafkaCluster(self.kafka_bootstrap, name, password, self.kafka_prefix, self.uses_kafka_tls, self.kafka_ca)

    @property
    def uses_kafka_tls(self) -> bool:
        hosts = (re.sub(r":[0-9]+$", "", broker.strip()) for broker in self.kafka_bootstrap.split(","))
        return self.kafka_tls or self.kafka_ca is not None or (not self.demo and any(map(is_other_machine, hosts)))

    @cached_property
    def secret(self) -> bytes:
        return self.load_key("secret", bytes.fromhex)

    @cached_property
    def private_key(self) -> Ed25519PrivateKey:
        return self.load_key("signing-key.pem", lambda pem: load_private_key(pem.encode()))

    @cached_property
    def public_key(self) -> Ed25519PublicKey:
        return self.load_key("signing-key.pub", lambda pem: load_public_key(pem.encode()))
