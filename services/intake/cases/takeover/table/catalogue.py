"""Collects what a provider's rows can name, and builds the blank template that offers it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from services.intake.cases.takeover.steps import list_reachable_steps
from services.intake.cases.takeover.table.choices import Catalogue, Choice, Service
from services.intake.cases.takeover.table.headings import load_table_definition
from services.intake.cases.takeover.table.vocabulary import CHOICE_FIELDS, ChoiceField, load_vocabulary
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_step_title
from shared.tables.template import build_template_of_sheets
from shared.texts.languages import Language


def build_catalogue(editions: Sequence[RegulationEdition], today: date) -> Catalogue:
    """`editions` has the current edition of each of the provider's procedures."""
    choices: dict[ChoiceField, list[Choice]] = {name: [] for name in CHOICE_FIELDS}
    choices["kind"] += (Choice(code, kind.title, also=kind.also) for code, kind in load_vocabulary().kinds.items())
    services = []
    for edition in sorted(editions, key=lambda one: not one.act.in_force.includes_day(today)):
        code, procedure, names = edition.code, edition.procedure, get_display_names(edition)
        is_in_force = edition.act.in_force.includes_day(today)
        needs_settlement = edition.act.has_office_per_settlement(procedure) and len(edition.act.units) > 1
        services.append(Service(code, is_in_force, procedure.awards_sum, bool(procedure.people), needs_settlement))
        official = (*procedure.title.text_by_language.values(), *names.service.text_by_language.values())
        choices["service"].append(Choice(code, names.short, code, official))
        choices["benefit"] += (
            Choice(benefit.code, benefit.title, code, is_recurring=bool(benefit.every))
            for benefit in (procedure.gives.what if procedure.gives else ())
            if not benefit.valid
        )
        choices["step"] += (
            Choice(step.code, get_step_title(procedure, step.code), code) for step in list_reachable_steps(procedure)
        )
        choices["settlement"] += (Choice(unit, title, code) for unit, title in edition.act.units.items())
    return Catalogue(today, services, choices)


def list_titles_by_code(catalogue: Catalogue, name: ChoiceField, language: Language) -> dict[str, str]:
    """A code that several services word differently gets all their titles."""
    titles: dict[str, dict[str, None]] = {}
    for choice in catalogue.choices[name]:
        titles.setdefault(choice.code, {})[choice.title.text_by_language[language]] = None
    return {code: " / ".join(own) for code, own in titles.items()}


def list_steps_by_service(catalogue: Catalogue, language: Language) -> dict[str, list[str]]:
    titles = list_titles_by_code(catalogue, "service", language)
    steps: dict[str, list[str]] = {}
    for choice in catalogue.choices["step"]:
        steps.setdefault(titles[choice.service], []).append(choice.code)
    return steps


def build_blank_workbook(catalogue: Catalogue, language: Language) -> bytes:
    """Return a template with a sheet for each kind of row that the provider can have."""
    table, has_benefits = load_table_definition(), bool(catalogue.choices["benefit"])
    has_contracts = any(service.has_contracts for service in catalogue.services)
    is_possible = {"benefit": has_benefits, "help": has_benefits, "contract": has_contracts}
    kinds = [kind for code, kind in load_vocabulary().kinds.items() if is_possible.get(code, True)]
    lists: dict[str, list[str]] = {
        name: list(dict.fromkeys(choice.title.text_by_language[language] for choice in catalogue.choices[name]))
        for name in CHOICE_FIELDS
    }
    by_code = {column.code: column for column in table.columns if lists.get(column.code, True)}
    sheets = [(kind.title, [by_code[code] for code in kind.columns if code in by_code]) for kind in kinds]
    offered = {column.code: column for _, columns in sheets for column in columns}
    return build_template_of_sheets(replace(table, columns=tuple(offered.values())), sheets, language, {}, lists)
