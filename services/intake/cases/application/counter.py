"""Choose the service counter (reception office) that registers an application, for procedures that have several."""

from collections.abc import Iterator

from services.intake.cases.application.refusals import ApplicantTownOrVillageMissing
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.act import RegulationEdition
from shared.procedure.format import PROVIDER_OFFICE_CODE
from shared.refusal import Refused


def check_applicant_settlement(unit: str | None, edition: RegulationEdition) -> Iterator[Refused]:
    """Yield an ApplicantTownOrVillageMissing error if the application must name a known town or village but does not.

    This is required when each settlement has its own office.
    """
    if edition.act.has_office_per_settlement(edition.procedure) and unit not in edition.act.units:
        yield ApplicantTownOrVillageMissing(units=list(edition.act.units.values()))


def list_registering_office_codes(edition: RegulationEdition) -> tuple[str, ...]:
    """Return the codes of the offices that can register an application.

    If the registration step lists no offices, return the code that stands for the service provider itself.
    """
    office = edition.procedure.registration_step.office
    return office if isinstance(office, tuple) else (PROVIDER_OFFICE_CODE,)


def list_role_scopes_for_office(edition: RegulationEdition, office: str, unit: str | None = None) -> list[str]:
    """Return the codes (scopes) for which an official may hold a role in order to work in this office or provider.

    An office that exists in every town or village has one code for each of them. All these codes are returned, unless
    `unit` selects one town or village.
    """
    if office == PROVIDER_OFFICE_CODE:
        return [edition.procedure.provider.code]
    act = edition.act
    return (
        [act.get_role_scope_for_office(office, unit)]
        if unit in act.units
        else act.list_role_scopes_of_offices(office_code=office)
    )


def find_office_where_caller_may_register(
    caller: Caller, edition: RegulationEdition, role: Role, counter: str | None = None, unit: str | None = None
) -> str:
    """Return the provider or office at which the caller may register the application, or an empty string."""
    counters = [code for code in list_registering_office_codes(edition) if counter in (None, code)]
    scopes = (scope for code in counters for scope in list_role_scopes_for_office(edition, code, unit))
    return next((scope for scope in scopes if caller.has_role(role, provider=scope)), "")
