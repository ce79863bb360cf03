"""The reference of the services' routes and the roles that they admit."""

from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from fastapi import FastAPI
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts

from docs.builder.reference.markup import escape_text
from reglament.service_apps import build_service_apps, import_service
from reglament.storage.home import InstallationHome
from shared.calendar.clock import SystemClock
from shared.contracts.topics import SERVICES
from shared.identity.roles import ACCOUNT_ROLES, Role
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault
from shared.web.access import RoleGuard, ValidTokenGuard
from shared.web.fastapi_internals import iter_dependencies


def render_blocks() -> Iterator[str]:
    for prefix, app in _build_apps():
        name = prefix.split("/")[2].capitalize()
        yield f"## {name}"
        yield f"These paths start with `{prefix}`."
        for tag, items in sorted(_group_items_by_tag(prefix, app).items()):
            if tag:
                yield f"### {name}: {tag}"
            yield "\n".join(items)


def _build_apps() -> Iterator[tuple[str, FastAPI]]:
    """Yield each API with its prefix. The apps are never started, so they need no database."""
    with TemporaryDirectory() as folder:
        keys = InstallationHome.open(Path(folder))
        for service in SERVICES:
            node = import_service(service).build(EventStore(service, ""), DisabledKeyVault(), SystemClock())
            for prefix, app in build_service_apps(node, keys).items():
                assert isinstance(app, FastAPI)
                yield prefix, app


def _group_items_by_tag(prefix: str, app: FastAPI) -> dict[str, list[str]]:
    items: dict[str, list[str]] = defaultdict(list)
    for route in sorted(iter_route_contexts(app.routes), key=lambda route: str(route.path_format)):
        if isinstance(route.original_route, APIRoute) and route.include_in_schema:
            path = str(route.path_format).removeprefix(prefix)
            purpose = f"{route.summary}{' (deprecated)' if route.deprecated else ''}"
            items[str(route.tags[0]) if route.tags else ""] += [
                f"- `{method} {path}`<br>{escape_text(purpose)}<br>**Roles:** {_describe_roles(route)}"
                for method in sorted(route.methods or ())
            ]
    return items


def _describe_roles(route: RouteContext) -> str:
    guards = [call for call in iter_dependencies(route) if isinstance(call, RoleGuard)]
    if not guards:
        return "*public*"
    allowed = [ACCOUNT_ROLES if isinstance(guard, ValidTokenGuard) else guard.roles for guard in guards]
    roles = set(Role).intersection(*allowed)
    if roles.issuperset(ACCOUNT_ROLES):
        return ", ".join(["*any user*", *sorted(roles.difference(ACCOUNT_ROLES))])
    return ", ".join(sorted(roles))
