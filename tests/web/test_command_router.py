"""What a handler's signature publishes. The services' tests run such routes."""

from uuid import UUID

import pytest
from fastapi import FastAPI

from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.web.command_router import CommandRouter
from shared.web.commands import Command


class Sign(Command):
    digest: str


async def sign(work, acting, secret: bytes, sitting_id: UUID, command: Sign, issuer: DocumentIssuer) -> str:
    """A note for developers."""
    return ""


def describe(handler, **options):
    app, router = FastAPI(), CommandRouter(prefix="/sittings/{sitting}")
    assert router.command("/signatures", "Sign", roles=[Role.MEMBER], **options)(handler) is handler
    app.include_router(router)
    return app.openapi()["paths"]["/sittings/{sitting}/signatures"]["post"]


def test_caller_supplies_only_the_path_and_the_body():
    operation = describe(sign)
    assert [(p["name"], p["in"]) for p in operation["parameters"] if p["in"] != "header"] == [("sitting", "path")]
    assert operation["requestBody"]["content"]["application/json"]["schema"] == {"$ref": "#/components/schemas/Sign"}


def test_handlers_docstring_is_not_published():
    assert "description" not in describe(sign)


@pytest.mark.parametrize("dry_run", [True, False])
def test_dry_run_header_is_described_only_where_it_works(dry_run):
    headers = {parameter["name"].lower() for parameter in describe(sign, dry_run=dry_run)["parameters"]}
    assert ("reglament-trial" in headers) is dry_run


def test_internal_option_of_a_handler_cannot_become_a_query_parameter():
    async def pay(work, acting, sitting: UUID, is_confirmed: bool = False) -> str:
        return ""

    with pytest.raises(TypeError, match="is_confirmed"):
        describe(pay)
