"""Builds the options for the filters of the register of cases: providers, procedures, places, steps and executors."""

from collections.abc import Sequence

from services.intake.offices.register.holders import find_holder_title
from services.intake.offices.register.projections import list_executors
from services.intake.offices.register.rows import build_name_sort_key
from services.intake.offices.register.schemas import RegisterChoices
from services.intake.offices.search.projections import list_providers
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.officials import load_names_of_officials
from shared.case.people.read_access import CasePart, list_offices_where_caller_reads_all_cases
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_step_title
from shared.texts.languages import Language


async def build_register_filter_choices(
    work: UnitOfWork, caller: Caller, language: Language, holder: str | None
) -> RegisterChoices:
    editions = await _load_readable_editions(work, caller)
    names = {edition.code: get_display_names(edition) for edition in editions}
    providers = {e.procedure.provider.code: getattr(names[e.code].provider, language) for e in editions}
    accounts = await list_executors(work.store, list(providers))
    executors = sorted(
        (await load_names_of_officials(work, accounts)).values(), key=lambda one: build_name_sort_key(one.name)
    )
    units = {code: getattr(title, language) for e in editions for code, title in e.act.units.items()}
    # Regions give their services the same names.
    name_parts = ("short", "provider") if len(providers) > 1 else ("short",)
    executor_names = {str(official.account): official.name for official in executors}
    holders = {}
    if holder:
        titles = (find_holder_title(e, holder, language, with_provider=len(providers) > 1) for e in reversed(editions))
        title = executor_names.get(holder) or next(filter(None, titles), None)
        holders = {holder: title} if title else {}
    return RegisterChoices(
        provider=providers,
        procedure={
            code: " · ".join(getattr(getattr(words, part), language) for part in name_parts)
            for code, words in names.items()
        },
        unit=dict(sorted(units.items(), key=lambda unit: build_name_sort_key(unit[1]))),
        step=_list_steps_where_cases_wait(editions, language),
        executor=executor_names,
        holder=holders,
    )


async def _load_readable_editions(work: UnitOfWork, caller: Caller) -> list[RegulationEdition]:
    """Return the regulation editions in which one of the caller's offices takes part.

    A caller who may read every office, such as an auditor, gets the editions of all providers that have cases.
    """
    offices = list_offices_where_caller_reads_all_cases(caller, CasePart.PROGRESS)
    wanted = set(await list_providers(work.store) if offices is None else offices)
    return [
        edition
        for edition in await load_regulation_edition_contents(work.store)
        if edition.procedure.provider.code in wanted or wanted.intersection(edition.act.list_role_scopes_of_offices())
    ]


def _list_steps_where_cases_wait(editions: Sequence[RegulationEdition], language: Language) -> dict[str, str]:
    """Return the steps at which a case can wait, in the order of their procedures."""
    steps: dict[str, str] = {}
    for edition in editions:
        for code, (_, step) in edition.procedure.steps.items():
            if step.after and not step.automatic:
                steps.setdefault(code, getattr(get_step_title(edition.procedure, code), language))
    return steps
