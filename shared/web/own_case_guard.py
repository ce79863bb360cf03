"""Stops an official from acting in a case to which they are a party, for example as the applicant or a relative.

`CommandRequest.execute` runs each handler inside this guard, so a new command is covered without any code of its own.
The guard checks after the handler and before the commit, because only then are the caller's role and the affected cases
known. Work in chunks is also checked before each chunk's cases are released.
"""

from collections.abc import Awaitable, Mapping
from dataclasses import dataclass
from functools import partial
from uuid import UUID

from asyncpg import ReadOnlySQLTransactionError

from shared.case.case import Case
from shared.case.people.parties import CallerIdentity, require_caller_not_party_to_case
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import AGENCY_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Forbidden, Refused

ROLES_ALLOWED_IN_OWN_CASE = (Role.APPLICANT, Role.REPRESENTATIVE, Role.SYSTEM, Role.OPERATOR, *AGENCY_ROLES)
"""The roles in which a user may act in their own case, because these roles perform no official step.

The operator only erases the data of cases that have ended.
"""


@dataclass(frozen=True, slots=True)
class OfficialInOwnCaseGuard:
    """Checks for one request that an official does not act in their own case.

    `is_open_to_applicants` is true if applicants may also use the route.
    """

    identity: CallerIdentity
    path_params: Mapping[str, object]
    is_open_to_applicants: bool

    async def run_handler[ResultT](self, work: UnitOfWork, handler: Awaitable[ResultT]) -> ResultT:
        """Run a command's handler. Raise OfficialIsPartyToCase if the caller acted as an official in their own case.

        This refusal replaces most others. Otherwise a party would be asked to correct or sign a command that they can
        never send.
        """
        check_affected_cases = partial(self._check_affected_cases, work)
        work.checks_before_release.append(check_affected_cases)
        try:
            result = await handler
        except Forbidden:
            raise
        except Refused, ReadOnlySQLTransactionError:  # a dry run ends at its first write
            await self._require_official_not_party_to_cases(
                work,
                [
                    case
                    for case in self._list_affected_cases(work)
                    if not self._may_caller_be_acting_as_applicant(work, case)
                ],
            )
            raise
        finally:
            work.checks_before_release.remove(check_affected_cases)
        await check_affected_cases()
        return result

    async def _check_affected_cases(self, work: UnitOfWork) -> None:
        await self._require_official_not_party_to_cases(work, self._list_affected_cases(work))

    async def _require_official_not_party_to_cases(self, work: UnitOfWork, cases: list[Case]) -> None:
        if work.actor.role not in ROLES_ALLOWED_IN_OWN_CASE:
            for case in cases:
                await require_caller_not_party_to_case(work, self.identity, case)

    def _may_caller_be_acting_as_applicant(self, work: UnitOfWork, case: Case) -> bool:
        """Return whether the caller could have sent this command as the applicant instead of as an official.

        This is needed when the command stopped early, possibly before it chose the caller's role.
        """
        return self.is_open_to_applicants and can_act_for_applicant(case, self.identity.caller, work.now)

    def _list_affected_cases(self, work: UnitOfWork) -> list[Case]:
        """Return the cases that the command targets or changes. Cases that it only reads are left out.

        The streams of a case have the application's id between colons in their names. The entitlement of a person on a
        list has an id of its own, so a command on an entitlement affects the first case that it loads.
        """
        cases = [loaded for loaded in work.loaded_subjects.values() if isinstance(loaded, Case)]
        ids = {part for row in work.pending_rows for part in row.stream.split(":")}
        if "application" in self.path_params:
            ids.add(str(UUID(str(self.path_params["application"]))))  # a URL can spell an id in several ways
        if "entitlement" in self.path_params:
            ids.update(case.subject for case in cases[:1])
        return [case for case in cases if case.subject in ids]
