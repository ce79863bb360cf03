"""A test driver for the expertise service over HTTP and real PostgreSQL. Other services' events are given, not played."""

from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.expertise.access import API_PREFIX
from shared.contracts import intake
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import PublishedEdition, load_all_editions, load_procedure_file
from tests.support.service_driver import ServiceDriver

INNOVATION_PROCEDURE = "shymkent-2019/innovation-projects"
INVENTED_ACTS_DIR = Path(__file__).parents[1] / "reglament"
SENT_AT = datetime.fromisoformat("2019-11-13 11:00+06:00")

LEAD, COLLEAGUE, INSTITUTE_HEAD, EXECUTOR, HEAD = (UUID(int=n) for n in range(1, 6))
ROLES = {
    LEAD: Role.INSTITUTE_EXPERT,
    COLLEAGUE: Role.INSTITUTE_EXPERT,
    INSTITUTE_HEAD: Role.INSTITUTE_HEAD,
    EXECUTOR: Role.EXECUTOR,
    HEAD: Role.HEAD,
}


class ExpertiseDriver(ServiceDriver):
    """The accounts in `ROLES` work on Shymkent's innovation projects. Other procedures need `create_official`."""

    prefix = API_PREFIX
    provider = "shymkent-entrepreneurship"
    roles = ROLES
    signing_key = Ed25519PrivateKey.generate()

    def create_official(self, role: Role, office: str) -> UUID:
        account = uuid4()
        self.grants[account] = (AccountRoleGrant(role=role, provider=office),)
        return account

    async def create_registered_project(self) -> UUID:
        self.clock.at = SENT_AT
        project = {"title": "Bakery", "amount": "3000000.00"}
        return await self.deliver_registration(load_all_editions()[INNOVATION_PROCEDURE], project=project)

    async def create_sent_project(self) -> UUID:
        """Create a project whose materials are with the institute."""
        application = await self.create_registered_project()
        await self.deliver_step("intake", application, "assign", intake.ExecutorAssigned, executor=EXECUTOR)
        await self.deliver_step("intake", application, "check", intake.ApplicationAdmitted, "admitted")
        await self.deliver_step("intake", application, "send", intake.MaterialsSent, digests=("a" * 64,))
        return application

    async def create_examined_project(self) -> UUID:
        """Create a project whose two experts give their opinions an hour after they are assigned."""
        application = await self.create_sent_project()
        await self.post_ok(INSTITUTE_HEAD, f"/expertises/{application}/experts", experts=[LEAD, COLLEAGUE], lead=LEAD)
        self.clock.at = SENT_AT.replace(hour=12)
        for expert in (LEAD, COLLEAGUE):
            await self.post_ok(expert, f"/expertises/{application}/opinions", **build_findings())
        return application

    async def create_concluded_project(self) -> UUID:
        application = await self.create_examined_project()
        await self.post_ok(LEAD, f"/expertises/{application}/conclusion", **build_findings())
        return application

    async def create_admitted_application(self, file: str, at: str) -> UUID:
        """Create an application under a procedure of an invented act."""
        self.clock.at = datetime.fromisoformat(at)
        application = await self.deliver_registration(_load_invented_procedure(file))
        await self.deliver_step("intake", application, "check", intake.ApplicationAdmitted, "admitted")
        return application


def build_findings() -> dict[str, Any]:
    expertise = load_all_editions()[INNOVATION_PROCEDURE].edition.procedure.expertise
    assert expertise
    points = {criterion.code: criterion.most for criterion in expertise.criteria}
    return {"recommended": True, "words": "Жоба жаңа.", "points": points}


@cache
def _load_invented_procedure(file: str) -> PublishedEdition:
    return load_procedure_file(INVENTED_ACTS_DIR / file)
