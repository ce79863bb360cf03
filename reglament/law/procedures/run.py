"""`reglament procedures`: list procedures, show one, or compare two."""

from typing import Any

from reglament.law.input import load_input_or_exit, parse_language
from reglament.law.lint import formatting
from reglament.law.procedures import compare, find
from reglament.law.procedures import formatting as shown
from reglament.output import print_json, print_lines
from services.intake.regulations.lint.report import lint_procedure
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions


def print_procedure_list(as_json: bool) -> None:
    published = load_input_or_exit(load_all_editions, as_json)
    if as_json:
        print_json(
            [
                _build_procedure_list_entry(code, p.edition.act.in_force, p.edition.procedure.title.en)
                for code, p in sorted(published.items())
            ]
        )
    else:
        print_lines(_format_procedure_list_line(code, p.edition) for code, p in sorted(published.items()))


def _format_procedure_list_line(code: str, edition: RegulationEdition) -> str:
    interval = edition.act.in_force
    return f"{code}  in force {interval.since} to {interval.until or '…'}  {edition.procedure.title.en}"


def _build_procedure_list_entry(code: str, in_force: Any, title: str) -> dict[str, Any]:
    return {"code": code, "title": title, "in_force": in_force.model_dump(mode="json")}


def print_procedure(code: str, lang: str, as_json: bool) -> None:
    language = load_input_or_exit(lambda: parse_language(lang), as_json)
    text = load_input_or_exit(lambda: find.find_procedure_and_others_in_same_act(code), as_json)
    found, edition = lint_procedure(text), text.edition
    if as_json:
        print_json({**edition.model_dump(mode="json", by_alias=True, exclude_unset=True), "lint": found.to_dict()})
    else:
        print_lines(
            [
                *shown.format_procedure(edition, language),
                *(f"  {line}" for line in formatting.format_lint_report(found)),
            ]
        )


def print_diff(old: str, new: str, as_json: bool) -> None:
    before, after = load_input_or_exit(
        lambda: (find.find_procedure_edition(old), find.find_procedure_edition(new)), as_json
    )
    found = compare.compare_regulation_editions(before, after)
    if as_json:
        print_json([{"whom": c.affects, "says": c.description} for c in found])
    else:
        print_lines((f"{c.affects}: {c.description}" for c in found) if found else ["Nothing changed."])
