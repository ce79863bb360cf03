"""Acts with typed fields: a copy of targeted social assistance, and a service with free rows, a check and conditions."""

import json
from functools import cache
from typing import Any

from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from tests.journeys.installation import Installation
from tests.support.law_today import prepare_stage

DAY = "2026-02-10"


def _copy_assistance(code: str, prefix: str) -> dict[str, Any]:
    edition: dict[str, Any] = json.loads(load_all_editions()["social-code-2026/targeted-assistance"].text)
    edition["act"]["code"] = code
    edition["procedure"]["provider"] |= {"code": code, "number_prefix": prefix}
    return edition


def _name(code: str, **keys: Any) -> dict[str, Any]:
    return {"code": code, "title": dict.fromkeys(("kk", "ru", "en"), code.replace("_", " ").capitalize()), **keys}


@cache
def build_assistance() -> PublishedEdition:
    return parse_edition(canonical(_copy_assistance("typed-assistance", "TAS")))


@cache
def build_earlier_assistance() -> PublishedEdition:
    """The same procedure, in force in the years of the repealed acts."""
    edition = _copy_assistance("earlier-assistance", "EAS")
    edition["act"]["in_force"]["since"] = "2015-01-01"
    return parse_edition(canonical(edition))


@cache
def build_hives() -> PublishedEdition:
    """Imported hives need a certificate and a check. `address` and `unit` are also the names of built-in fields."""
    edition = _copy_assistance("typed-hives", "THV")
    procedure, origins = edition["procedure"], [_name("local"), _name("abroad")]
    columns = [
        _name("tag", type="text"),
        _name("origin", type="choice", options=origins, default="local"),
        _name("arrived", type="date", when="imported"),
        _name("price", type="tenge"),
        _name("unit", type="integer", when="price > 100000"),
        _name("healthy", type="yes-no", when="imported", entered_in="check"),
    ]
    procedure["form"]["fields"] = [
        _name("hives", type="rows", min=1, fields=columns),
        _name("rented", type="yes-no"),
        _name("address", type="text", when="rented"),
    ]
    procedure["rules"] = [_name("imported", value='origin == "abroad"', assumed=True, **{"for": "hives"})]
    procedure["documents"][1:] = [_name("certificate", when="any(hives.imported)", assumed=True)]
    procedure["refusal_grounds"] = [_name("unhealthy", assumed=True)]
    procedure["gives"]["what"] = [_name("subsidy", amount="sum(hives.price) / 2", assumed=True)]
    register, *_, decision, notice = procedure["actions"]
    del register["steps"][0]["office"], decision["other_terms"], procedure["contradictions"]
    del edition["act"]["units"], edition["act"]["offices"]
    step = {"kind": "check", "role": "executor", "after": ["register"], "when": "any(hives.imported)", "assumed": True}
    check = _name("check", actor="provider", steps=[step], assumed=True)
    decision["steps"][0]["after"] = ["check"]
    procedure["actions"] = [register, check, decision, notice]
    procedure["ends"].insert(0, {"after": ["check.refused"], "outcome": "refused", "assumed": True})
    return parse_edition(canonical(edition))


async def enter_poverty_line(installation: Installation) -> None:
    stage = await prepare_stage(installation, build_assistance(), f"{DAY} 09:00")
    entry = {"figure": "poverty-line", "since": "2026-01-01", "tenge": "37060", "source": "Test"}
    await stage.operator.command("/api/intake/v1/acts/typed-assistance/figures", entry)
