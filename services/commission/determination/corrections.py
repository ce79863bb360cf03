"""A slip is put right by determining anew, until the applicant is told. No text says so: a wrong click would else be paid.

The later determination stands in the place of the earlier in one commit, so the case is never undecided in between.
"""

from services.commission.determination.refusals import DeterminationStands, NothingDetermined
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.procedure.format import Step


def list_determinations(case: Case) -> list[ApplicationDetermined]:
    """In their order: the last one stands."""
    events = sorted(case.events.values(), key=lambda event: event.version)
    return [event.body for event in events if isinstance(event.body, ApplicationDetermined)]


def copy_without_determinations(case: Case) -> Case:
    """As it would stand if nobody had determined yet."""
    other_events = (event for event in case.events.values() if not isinstance(event.body, ApplicationDetermined))
    return Case(case.service, case.subject, other_events, case.registered, case.published)


def get_correctable_determination(case: Case, step: Step) -> ApplicationDetermined:
    """Not once something follows from it: a list is given, and an automatic notice goes out, at once. Raises NothingDetermined,
    DeterminationStands."""
    if (latest := case.get_latest_event(ApplicationDetermined)) is None:
        raise NothingDetermined
    followed = any(after.step == step.code for done in case.progress.done for after in done.step.after)
    takes_effect_at_once = case.procedure.people or any(
        open_step.step.automatic for open_step in case.progress.open_steps
    )
    if followed or takes_effect_at_once or case.progress.ended or not case.has_custody:
        raise DeterminationStands
    return latest
