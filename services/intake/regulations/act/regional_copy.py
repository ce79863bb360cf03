"""Write a region's own act as an adapted copy of an existing act.

The provider, act numbers, dates, time zone and settlements are replaced. Everything else is copied and marked for
comparison with the region's legal text.
"""

import re
import shutil
from collections.abc import Collection, Mapping, Sequence
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from typing import Any

from services.intake.regulations.act.archive import ACT_FILE_NAME
from services.intake.regulations.act.commands import CopyLegalActForRegion
from services.intake.regulations.act.units import parse_towns_and_villages
from services.intake.regulations.act.values.refusals import SettlementsRequired
from services.intake.regulations.act.yaml_files import format_yaml, load_yaml_file
from services.intake.regulations.lint.notes import COPIED_LINE_YAML_COMMENT
from shared.calendar.calendar import get_calendar
from shared.documents.templates import LEGAL_ACT_TEMPLATES_DIR
from shared.procedure import wording
from shared.procedure.act import LegalAct
from shared.procedure.checklist import load_bundled_checklists
from shared.procedure.editions import list_procedure_files, load_legal_act_display_names, read_regulation_file
from shared.procedure.figures import load_reference_amounts
from shared.procedure.format import Procedure
from shared.refusal import NotFound
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import message_in_language, translate_message

ACT_KEYS_EXEMPT_FROM_REVIEW = (
    "code",
    "number",
    "adopted",
    "registered",
    "in_force",
    "zone",
    "calendar",
    "unnamed_part",
)
PROCEDURE_KEYS_EXEMPT_FROM_REVIEW = ("code", "provider", "demonstration")
"""YAML keys that are not marked for manual review when a legal act is copied for another region.

Their values come from the request or are built in, so they need no comparison with the legal text.
"""
KEYS_NOT_COPIED = ("repealed_by", "example", "template")
REGISTRATION_STEP_OUTCOME_PREFIX = "register."
TOP_LEVEL_KEY_PATTERN = re.compile(r"(\w+):")
YAML_ACTION_LINE_PREFIX = "  - code: "


def write_regional_copy_of_act(source: Path, procedure: str, command: CopyLegalActForRegion, target: Path) -> None:
    """Write the region's act files into a folder. `source` is the folder of the act that has this procedure.

    Raise NotFound or InvalidRegulation.
    """
    procedures_by_code = {
        parsed.code: (path, parsed)
        for path in list_procedure_files(source)
        for parsed in [read_regulation_file(path, Procedure)]
    }
    codes = list(dict.fromkeys([procedure, *command.also]))
    if not procedures_by_code.keys() >= set(codes):
        raise NotFound
    act, copied = load_yaml_file(source / ACT_FILE_NAME), [procedures_by_code[code][1] for code in codes]
    if command.only_own_units and not command.units:
        _drop_settlements(act, copied)
    offices = {
        c: _prefix_office_code_with_new_provider(c, copied[0], command)
        for c, o in act.get("offices", {}).items()
        if not o.get("per_unit")
    }
    write = partial(_write_yaml_with_review_comments, needs_review=not act.get("template"))
    write(
        target / ACT_FILE_NAME,
        _adapt_act_for_region(act, copied, command, offices),
        (*ACT_KEYS_EXEMPT_FROM_REVIEW, "units") if command.units else ACT_KEYS_EXEMPT_FROM_REVIEW,
    )
    for code in codes:
        data = _replace_office_codes(offices, load_yaml_file(procedures_by_code[code][0]))
        if checklist := load_bundled_checklists().get(f"{act['code']}/{code}"):
            data.setdefault("checklist", checklist)  # the copy has another code, so it needs its own
        write(
            target / f"{code}.yaml",
            _adapt_procedure_for_region(data, act["calendar"], command),
            PROCEDURE_KEYS_EXEMPT_FROM_REVIEW,
        )
    words = wording.select_used_display_names(load_legal_act_display_names(source), *copied)
    if "repealed_by" in act:
        words = remove_eligibility(_replace_official_service_names_with_short_names(words))
    if wording_data := words.model_dump(mode="json", exclude_unset=True, exclude={"providers"}):
        write(target / wording.DISPLAY_NAMES_FILE, wording_data, ())
    _copy_document_templates(source, target, codes)


def _drop_settlements(act: dict[str, Any], copied: Sequence[Procedure]) -> None:
    if any(map(LegalAct.model_validate(act).has_office_per_settlement, copied)):
        raise SettlementsRequired
    act["units"] = {}
    act["offices"] = {code: office for code, office in act.get("offices", {}).items() if not office.get("per_unit")}


def _copy_document_templates(source: Path, target: Path, codes: list[str]) -> None:
    for folder in (LEGAL_ACT_TEMPLATES_DIR, *(LEGAL_ACT_TEMPLATES_DIR / code for code in codes)):
        for template in (source / folder).glob("*.typ"):
            (target / folder).mkdir(parents=True, exist_ok=True)
            shutil.copy(template, target / folder)


def _replace_official_service_names_with_short_names(words: wording.DisplayNamesFile) -> wording.DisplayNamesFile:
    """Replace each service's official name with its short name.

    The official names in a repealed act mention state programmes that have ended, so a copy must not keep them.
    """
    names = {code: words.procedures.get(code, name) for code, name in words.services.items()}
    return words.model_copy(update={"services": names}) if names else words


def remove_eligibility(words: wording.DisplayNamesFile) -> wording.DisplayNamesFile:
    """A repealed act's text about who qualifies cites its own paragraphs and laws of its time, so a copy starts without it."""
    return wording.DisplayNamesFile(**{part: getattr(words, part) for part in words.model_fields_set - {"eligibility"}})


def _prefix_office_code_with_new_provider(code: str, copied: Procedure, command: CopyLegalActForRegion) -> str:
    """Return an office or settlement code, prefixed with the code of the new service provider.

    Roles are granted by these codes. Without the prefix, two districts would share one akimat (local government), which
    would decide the cases of both.
    """
    source_provider = copied.provider.code
    return (
        code
        if source_provider == command.provider_code
        else f"{command.provider_code}-{code.removeprefix(f'{source_provider}-')}"
    )


def _adapt_act_for_region(
    act: dict[str, Any], copied: Sequence[Procedure], command: CopyLegalActForRegion, offices: Mapping[str, str]
) -> dict[str, Any]:
    """Return the act's data with the region's details. `offices` maps the codes of region-wide offices to new codes."""
    new_codes = {code: offices.get(code, code) for code in act.get("offices", {})} | {
        copied[0].provider.code: command.provider_code
    }
    units = {
        f"{command.provider_code}-{code}": names.model_dump()
        for code, names in parse_towns_and_villages(command.units or "").items()
    }
    source_units = {
        _prefix_office_code_with_new_provider(code, copied[0], command): names
        for code, names in act.get("units", {}).items()
    }
    office_titles = {
        code: {"title": names.text_by_language} for code, names in command.offices.items() if code in offices
    }
    overrides = {
        "code": command.code,
        **({} if act.get("template") else _describe_own_act(command)),
        "in_force": {"since": command.since},
        "zone": command.zone,
        "sections": [s for s in act.get("sections", ()) if s["procedure"] in {procedure.code for procedure in copied}],
        "working_time": {
            new_codes[code]: hours for code, hours in act.get("working_time", {}).items() if code in new_codes
        },
        "offices": {
            new_codes[code]: office | office_titles.get(code, {}) for code, office in act.get("offices", {}).items()
        },
        "units": source_units and (units or source_units),
    }
    return {name: value for name, value in (act | overrides).items() if name not in KEYS_NOT_COPIED and value}


def _describe_own_act(command: CopyLegalActForRegion) -> dict[str, Any]:
    title = translate_message("Act no. {number}, {day}", number=command.number, day=command.adopted)
    return {
        "title": {language: message_in_language(language, title) for language in LANGUAGES},
        "number": command.number,
        "adopted": command.adopted,
        "registered": command.registered and {"day": command.registered, "number": command.registered_as},
    }


def _replace_office_codes(offices: Mapping[str, str], data: Any, key: str = "") -> Any:
    """Return a procedure's YAML data with the old office codes replaced by the new ones.

    Codes are replaced where they say who performs an action, and in conditions that test which office registered the
    application.
    """
    if isinstance(data, dict):
        return {name: _replace_office_codes(offices, value, name) for name, value in data.items()}
    if isinstance(data, list):
        return [_replace_office_codes(offices, value, key) for value in data]
    if isinstance(data, str) and data.startswith(REGISTRATION_STEP_OUTCOME_PREFIX):
        return REGISTRATION_STEP_OUTCOME_PREFIX + _replace_office_codes(
            offices, data.removeprefix(REGISTRATION_STEP_OUTCOME_PREFIX), "office"
        )
    return offices.get(data, data) if key in ("office", "actor") else data


def _adapt_procedure_for_region(
    procedure: dict[str, Any], calendar_name: str, command: CopyLegalActForRegion
) -> dict[str, Any]:
    """Return a procedure's YAML data, adapted for the service provider of another region.

    Announced calls for applications are removed, and the region gets its own reference amounts. The operator announces
    calls and enters those amounts later.
    """
    procedure["provider"] |= {
        "code": command.provider_code,
        "title": command.name.text_by_language,
        "number_prefix": command.prefix,
    }
    if "calls" in procedure:
        procedure["calls"]["announced"] = []
    use_regional_reference_for_income_limit(procedure)
    return procedure | {
        "demonstration": {"starts_on": find_first_working_day(command.since, command.zone, calendar_name)}
    }


def use_regional_reference_for_income_limit(procedure: dict[str, Any]) -> None:
    """Make a copied procedure calculate its income limit from the new region's own reference amount.

    An example of such an amount is the region's subsistence minimum. The procedure's data is changed in place, and only
    if the limit refers to an amount of the original region.
    """
    if limit := (procedure.get("means") or {}).get("at_most"):
        limit["of"] = load_reference_amounts()[limit["of"]].elsewhere or limit["of"]


def find_first_working_day(since: date, zone: str, calendar_name: str) -> date:
    while not get_calendar(zone, calendar_name).is_working_day(since):
        since += timedelta(days=1)
    return since


def _write_yaml_with_review_comments(
    path: Path, data: Mapping[str, Any], unmarked_keys: Collection[str], *, needs_review: bool
) -> None:
    """Write a YAML file and mark each top-level key for review, except `unmarked_keys`.

    Each action is marked separately. A template needs no review, because the region has no text of its own.
    """
    path.parent.mkdir(parents=True, exist_ok=True)
    section, lines = "", list[str]()
    for line in format_yaml(dict(data)).splitlines():
        key_match = TOP_LEVEL_KEY_PATTERN.match(line)
        section = key_match[1] if key_match else section
        if key_match and line.endswith(":") and lines:
            lines.append("")
        marked = (key_match and section != "actions") or (
            section == "actions" and line.startswith(YAML_ACTION_LINE_PREFIX)
        )
        lines.append(
            f"{line} {COPIED_LINE_YAML_COMMENT}" if needs_review and marked and section not in unmarked_keys else line
        )
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
