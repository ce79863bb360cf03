"""Finds the applicant's home address, and whether a procedure includes a home visit by an official."""

from shared.case.case import Case
from shared.contracts.payment_details import ApplicantDetailsGiven
from shared.procedure.act import RegulationEdition
from shared.procedure.format import ProcedureStep


def get_applicant_address(case: Case) -> str | None:
    """Return the applicant's home address, including any later correction. It is None if none was given, and after an erasure."""
    bodies = (event.body for event in sorted(case.events.values(), key=lambda event: event.version, reverse=True))
    return next((b.address.text for b in bodies if isinstance(b, ApplicantDetailsGiven) and b.address), None)


def is_home_visit(edition: RegulationEdition, step: ProcedureStep) -> bool:
    """Any step in which the office of the applicant's own town or village writes a report counts as a home visit."""
    office = step.fixed_office_code if step.kind == "report" else None
    return bool(office and edition.act.offices[office].per_unit)


def does_procedure_include_home_visit(edition: RegulationEdition) -> bool:
    return any(is_home_visit(edition, step) for _, step in edition.procedure.steps.values())
