"""Registry of the services and their ASGI apps, shared by the single-process and distributed modes."""

from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Protocol

import httpx
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from fastapi import FastAPI
from starlette.types import ASGIApp, Receive, Scope, Send

from reglament.operator_files import validate_operator_files
from shared.address import is_public_address_https
from shared.calendar.clock import Clock
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import load_trust_config
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from shared.telemetry.service import use_service_name
from shared.telemetry.viewer import get_trace_viewer_url
from shared.web.request_context import RequestContextMiddleware

if TYPE_CHECKING:
    from reglament.demo.attachment import DemoAttachment


class TokenSigningKeys(Protocol):
    """Keys with which the APIs verify and issue tokens. Only the intake service reads the private key."""

    @property
    def public_key(self) -> Ed25519PublicKey: ...

    @property
    def private_key(self) -> Ed25519PrivateKey: ...

    @property
    def secret(self) -> bytes: ...


def import_service(name: str) -> ModuleType:
    """Return the main module of a service or of the portal. A process imports only its own, to save memory."""
    return import_module(f"services.{name}.main")


def load_demo(clock: Clock, secret: bytes) -> DemoAttachment | None:
    """Return what a demo adds to a process. A real installation gets None, and never imports the demo's code."""
    if not isinstance(clock, DemonstrationClock):
        return None
    from reglament.demo.attachment import DemoAttachment

    return DemoAttachment(clock, secret)


def build_signature_verifier(node: ServiceNode, secret: bytes) -> SignatureVerifier:
    """Trust the authorities in the operator's trust file, or in a demo only its own. Raises InvalidRegulation."""
    demo = load_demo(node.clock, secret)
    return SignatureVerifier(demo.build_authority().trust_configuration if demo else load_trust_config())


def build_service_node(service: str, store: EventStore, vault: KeyVault, clock: Clock, secret: bytes) -> ServiceNode:
    """Build a service's node for this installation, whose `secret` seals documents. Raises InvalidRegulation."""
    validate_operator_files()
    node: ServiceNode = import_service(service).build(store, vault, clock)
    node.document_secret = secret
    if service == "intake" and (demo := load_demo(clock, secret)):
        demo.add_reactions(node)
    return node


def build_service_apps(
    node: ServiceNode, keys: TokenSigningKeys, notary: SignatureVerifier | None = None
) -> dict[str, ASGIApp]:
    """Return a service's API apps by path prefix. `notary` verifies signatures; without it, none is accepted."""
    apps_by_prefix = _create_apps(node, keys)
    for app in apps_by_prefix.values() if notary else ():
        app.state.notary = notary
    return {**apps_by_prefix}


def _create_apps(node: ServiceNode, keys: TokenSigningKeys) -> dict[str, FastAPI]:
    match node.service.name:
        case "intake":
            from services.intake import main as intake

            return {
                "/api/intake/v1": intake.app(node, keys.private_key, keys.secret),
                "/api/agencies/v1": intake.create_agencies_app(node, keys.private_key, keys.secret),
            }
        case "expertise":
            from services.expertise import main as expertise

            return {"/api/expertise/v1": expertise.app(node, keys.public_key, keys.secret)}
        case "commission":
            from services.commission import main as commission

            return {"/api/commission/v1": commission.app(node, keys.public_key, keys.secret)}
        case "scoring":
            from services.scoring import main as scoring

            return {"/api/scoring/v1": scoring.app(node, keys.public_key, keys.secret)}
        case "notification":
            from services.notification import main as notification

            return {
                "/api/notification/v1": notification.create_notification_app(node, keys.public_key, keys.secret),
                "/api/cabinet/v1": notification.create_applicant_account_api_app(node, keys.public_key, keys.secret),
            }
        case unknown:
            raise ValueError(f"unknown service {unknown}")


def build_portal_app(http: httpx.AsyncClient, secret: str) -> ASGIApp:
    """Build the portal's app, with the same request logging and metrics as a service. `http` calls the public APIs."""
    from services.portal import main as portal

    instrumented = RequestContextMiddleware(
        portal.create_portal_app(http, secret.encode(), is_public_address_https(), get_trace_viewer_url())
    )

    async def portal_app(scope: Scope, receive: Receive, send: Send) -> None:
        with use_service_name("portal"):
            await instrumented(scope, receive, send)

    return portal_app
