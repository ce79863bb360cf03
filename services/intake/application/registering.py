"""Registering a package: the edition in force, the checks, the package's one taker, the number, the account."""

from collections.abc import Iterable
from dataclasses import replace
from uuid import UUID, uuid4

from services.intake.account import accounts
from services.intake.application import submission
from services.intake.application.commands import RegisterApplication
from services.intake.application.counter import counter_of
from services.intake.application.domain import Application, SignedApplication
from services.intake.application.household import with_household
from services.intake.application.package import Package, package_digest
from services.intake.application.publish import public
from services.intake.application.registration import APPLICATION_FORM, DocumentFiled, Registration
from services.intake.application.representing import account_of, let_act, must_run
from services.intake.edition import editions
from services.intake.numbers import next_number
from shared.case.case import Case
from shared.case.facts import Fact
from shared.case.read_case import case_of
from shared.case.refusals import InTheFuture
from shared.case.slips import must_be_near
from shared.contracts.intake import AnyRegistered
from shared.identity.tokens import Caller
from shared.kernel import documents
from shared.kernel.work import SYSTEM, UnitOfWork
from shared.procedure.editions import Published
from shared.web.commands import Acting
from shared.web.performing import who


async def register_application(work: UnitOfWork, acting: Acting, secret: bytes, command: RegisterApplication) -> str:
    """At the counter. Returns the application's id."""
    case, draft = await considered(work, secret, command, acting.caller)
    return await registered(work, secret, command, case, draft)


async def registered(
    work: UnitOfWork,
    secret: bytes,
    command: RegisterApplication,
    case: Case,
    draft: Registration,
    signed: SignedApplication | None = None,
) -> str:
    """What was considered gets its number. Everything that may refuse comes before a number, a key or an account is made."""
    package = _package(secret, command)
    holder = await _holder(work, package)
    day = draft.happened_at.astimezone(case.calendar.zone).date()
    number = await next_number(work.log.pool, case.procedure.provider, day)
    papers = _with_form(draft.documents, signed.file) if signed else draft.documents
    registration = draft.model_copy(update={"number": number, "documents": papers})
    case.registered = public(registration)
    account = await accounts.open_for(work, secret, command.applicant.number, case.person)
    if not account.offices:  # a clerk doesn't rename an official who applies
        account.call(draft.applicant.name, command.applicant.language)
    account.apply(case.application)
    if holder:
        holder.take(case.application, number)
    else:
        holder = Package(package=package, application=case.application, number=number)
    work.who = replace(work.who, on_behalf=case.person)
    work.seen[case.subject] = case
    if command.representative and registration.representative:
        await let_act(work, secret, case.application, command.representative, registration.representative)
    for aggregate in (account, holder, Application(case.application, registration, command.consent, signed)):
        work.save(aggregate)
    return case.subject


def _with_form(package: Iterable[DocumentFiled], file: str) -> tuple[DocumentFiled, ...]:
    """With the application as it was drawn from what was filled in."""
    form = DocumentFiled(code=APPLICATION_FORM, digest=file, media_type="application/pdf")
    return tuple(form if document.code == APPLICATION_FORM else document for document in package)


async def considered(
    work: UnitOfWork,
    secret: bytes,
    command: RegisterApplication,
    caller: Caller | None,
    application: UUID | None = None,
    under: Published | None = None,
) -> tuple[Case, Registration]:
    """The case and its registration, but for the number, when the procedure and its data allow them. `caller`: None where the
    system registers what came over the portal; `application`: its id, where that is chosen already; `under`: its edition,
    where it was signed before."""
    at = command.at or work.now
    published = under or await editions.in_force(work.log, command.procedure, at)
    procedure = published.edition.procedure
    step = next(step for _, step in procedure.steps.values() if step.kind == "register")
    provider, channel = procedure.provider.code, submission.AT_THE_COUNTER if caller else submission.FROM_HOME
    place = counter_of(caller, published.edition, step.role, command) if caller else provider
    work.who = who(caller, step.role, provider=place) if caller else replace(SYSTEM, provider=provider)
    submission.check(command, published.edition, channel)
    number = command.applicant.number
    await work.expect((), [accounts.stream_of(secret, number), Package.create_id(_package(secret, command))])
    person = await accounts.person_of(work, secret, number)
    scans = [d.digest for d in command.documents if d.digest]
    kept = await documents.kept(work.log.pool, person, scans)
    represented_by = await account_of(work, secret, command.representative) if command.representative else None
    draft = submission.draft(command, published, person, at, kept, represented_by, channel)
    draft = draft.model_copy(update={"received_by": None if place == provider else place})
    draft = with_household(draft, secret, command, procedure)
    case = _opening(work, application or uuid4(), public(draft), published)
    if command.receipt > work.now:
        raise InTheFuture(stated=case.local(command.receipt), now=case.local(work.now)).about("/receipt")
    must_be_near(command.receipt, work.now, "/receipt")
    must_run(command.representative, number, case.calendar.day_of(at))
    case.open_for(step.code, caller, at, work.now)
    return case, draft


def _package(secret: bytes, command: RegisterApplication) -> str:
    return package_digest(secret, command.applicant.number, command.procedure, command.documents, command.what)


async def _holder(work: UnitOfWork, package: str) -> Package | None:
    """Who took the package last, if anybody did and has come to an end. Raises SamePackage."""
    holder = await work.find(Package, Package.create_id(package))
    if holder:
        earlier = await case_of(work, holder.application)
        holder.must_be_free(ended=earlier.progress.ended is not None)
    return holder


def _opening(work: UnitOfWork, application: UUID, draft: AnyRegistered, published: Published) -> Case:
    """The case when only the receipt is known, before its registration is a fact."""
    receipt = Fact(UUID(int=0), work.service.name, 0, draft.name(), draft)
    return Case(work.service.name, str(application), [receipt], draft, published)
