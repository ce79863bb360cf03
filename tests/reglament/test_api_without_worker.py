"""An API process that starts before its worker has built the read models."""

from collections.abc import AsyncIterator

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.distributed.processes import _open_service_node
from reglament.gateway.router import PrefixRouter
from reglament.service_apps import build_service_apps
from reglament.settings import Settings
from reglament.stack.secret_files import write_secrets
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import ensure_read_model_built
from tests.stack.gateway_helpers import not_found_app

ACCOUNTS_URL = "/api/intake/v1/accounts"


@pytest.fixture
async def api(tmp_path, embedded_postgres: EmbeddedPostgres) -> AsyncIterator[tuple[ServiceNode, httpx.AsyncClient]]:
    home = InstallationHome.open(tmp_path, demonstration=False)
    settings = Settings(
        postgres_host=str(embedded_postgres.socket), postgres_prefix="workerless_", secrets=write_secrets(home)
    )
    await stores.prepare_databases(settings, False)
    async with _open_service_node("intake", settings) as node:
        transport = httpx.ASGITransport(PrefixRouter(build_service_apps(node, settings), not_found_app))
        headers = {"Authorization": f"Bearer {home.issue_operator_token()}"}
        async with httpx.AsyncClient(transport=transport, base_url="http://api", headers=headers) as http:
            yield node, http


async def test_api_is_unavailable_only_until_its_read_models_are_built(api) -> None:
    node, http = api
    response = await http.get(ACCOUNTS_URL)
    assert (response.status_code, response.json()["code"], response.headers["Retry-After"]) == (503, "unavailable", "2")

    for projector in node.read_model_projectors:
        await ensure_read_model_built(projector)
    assert (await http.get(ACCOUNTS_URL)).status_code == 200

    for projection in node.projections:
        await node.store.pool.execute(f"drop table views.{projection.name}; create table views.{projection.name}()")
    assert (await http.get(ACCOUNTS_URL)).status_code == 500
    await node.store.pool.execute("update views set form = 'of an earlier release'")
    assert (await http.get(ACCOUNTS_URL)).status_code == 503
