"""Find or open the account of a portal's user, and record that the portal was given access to it."""

from datetime import datetime, time
from functools import partial
from uuid import UUID

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import build_agency_identity_for_access_log
from services.intake.agencies.token_exchange.id_token import IdTokenClaims, IdTokenRefused
from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.notices import save_account
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.representation import is_applicant_represented_by
from shared.contracts.disclosures import DisclosedPerson
from shared.contracts.personal import Personal
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, EventActor, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.access_log import record_agency_access
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind, write_security_entry
from shared.texts.languages import Language
from shared.web.agency_readings import record_names_disclosed_to_agency

SELECT_ALREADY_LOGGED_ACCESSES_SQL = (
    "select subject from openings where subject = any($1::text[]) and account = $2 and route = $3 and at >= $4"
)


async def find_or_create_portal_user_account(
    node: ServiceNode, secret: bytes, portal: Agency, user: IdTokenClaims, language: Language
) -> Account:
    """Return the account of an outside portal's user. Open the account, or set its missing name, if needed.

    Unlike a login by certificate, this does not activate the cabinet or cancel a password set with a clerk's code. A
    login through a portal must not affect the user's other ways to log in, or make a notice in the cabinet count as
    delivered. Raise IdTokenRefused if neither the account nor the token has a name.
    """
    while True:
        account = await accounts.find_account_by_iin_or_bin(await node.begin_unit_of_work(), secret, user.iin)
        if account and account.name and not account.erased:
            return account
        if user.name is None:
            raise IdTokenRefused("has no valid claim name, given_name or family_name, which a new user needs")
        command = partial(
            _open_account_and_set_missing_name, secret=secret, iin=user.iin, name=user.name, language=language
        )
        await node.execute_command(command, EventActor(None, Role.APPLICANT, via=portal.name))


async def _open_account_and_set_missing_name(
    work: UnitOfWork, secret: bytes, iin: str, name: str, language: Language
) -> str:
    account = await accounts.get_or_open_account(work, secret, iin)
    if account.name is None:
        account.set_name(Personal(person=account.account, text=name), language)
    await save_account(work, account)
    return str(account.account)


async def record_token_exchange(node: ServiceNode, portal: Agency, account: Account, route: str) -> None:
    """Record that an outside portal got an access token for this account.

    It is logged as a login, and as access to the data of the account's holder and of the applicants whom the holder
    represents. The portal can now read these people's cases, so it will be told if one of them is erased.
    """
    pool, person = node.store.pool, account.account
    represented = await _load_cases_where_user_is_representative(await node.begin_unit_of_work(), account)
    cases = (*account.applications, *account.list_part_by_application, *(case.application for case in represented))
    people = [
        *(DisclosedPerson(application=application, person=person) for application in cases),
        *(DisclosedPerson(application=case.application, person=case.person) for case in represented),
    ]
    if people:
        await node.execute_command(
            partial(record_names_disclosed_to_agency, agency=portal.name, people=people), SYSTEM_ACTOR
        )
    await _log_access_once_a_day(pool, portal, [person, *(case.application for case in represented)], route)
    await write_security_entry(
        pool, SecurityEntryKind.LOGIN, actor=portal.account, subject=person, way=LoginWay.PORTAL, agency=portal.name
    )


async def _load_cases_where_user_is_representative(work: UnitOfWork, account: Account) -> list[Case]:
    """Return the cases in which this user currently represents the applicant. Erased applicants' cases are left out."""
    await work.prefetch_events(map(str, account.represented_applications))
    cases = [await load_case(work, application) for application in account.represented_applications]
    return [
        case for case in cases if is_applicant_represented_by(case, account.account, work.now) and not case.is_erased
    ]


async def _log_access_once_a_day(pool: DbPool, portal: Agency, subjects: list[UUID], route: str) -> None:
    midnight = datetime.combine(datetime.now(DEFAULT_TIME_ZONE), time(), DEFAULT_TIME_ZONE)
    rows = await pool.fetch(SELECT_ALREADY_LOGGED_ACCESSES_SQL, [*map(str, subjects)], portal.account, route, midnight)
    unlogged = set(subjects).difference(UUID(row["subject"]) for row in rows)
    await record_agency_access(pool, build_agency_identity_for_access_log(portal), dict.fromkeys(unlogged), route)
