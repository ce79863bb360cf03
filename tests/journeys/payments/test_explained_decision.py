"""A calculation is explained before the decision, in the hearing and afterwards, to officials and to the applicant."""

from typing import Any

import pytest

from shared.contracts.canonical import canonical
from shared.procedure.editions import parse_edition
from tests.journeys.erasure import erase_applicant, open_path
from tests.journeys.installation import Installation, Json
from tests.journeys.successors import COMMISSION, INTAKE, Chain, read_document, send_as_applicant
from tests.journeys.targeted_assistance import ACTS, FAMILY, INCOMES, enter_poverty_line
from tests.support.hearing import waive_hearing
from tests.support.law_today import HARDSHIP_ACTS, prepare_case, take_over_procedure

CHILDREN = [{"born": born} for born in ("2012-05-05", "2021-07-07", "2023-08-08")]
WHY = "Табыстың бір бөлігі есепке кірмеген."
TITLE = {"kk": "Шығын", "ru": "Расходы", "en": "Costs"}


async def file_family_of_seven(installation: Installation, name: str) -> Chain:
    """Play the case up to the report on incomes."""
    edition = take_over_procedure("social-code-2026/targeted-assistance", name)
    edition["act"] |= {"template": False, "in_force": {"since": "2026-01-01", "assumed": True}}
    acts = (ACTS[0] | {"answers": {"household": [*FAMILY, *CHILDREN]}}, *ACTS[1:-1])
    chain = Chain(installation, await prepare_case(installation, parse_edition(canonical(edition)), acts))
    await enter_poverty_line(chain, "2026-01-01", "37060")
    await chain.play(*acts)
    return chain


async def read_page(chain: Chain, official: str | None, path: str = "") -> str:
    await chain.installation.wait_until_consistent(chain.application)
    reader = await (chain.driver.stage.get_client(official) if official else chain.driver.get_applicant_client())
    response = await open_path(chain.installation, reader, f"/cases/{chain.application}{path}")
    assert response.status_code == 200
    return " ".join(response.text.split())


async def list_bases_for_applicant(chain: Chain) -> list[str]:
    await chain.installation.wait_until_consistent(chain.application)
    path = f"{COMMISSION}/applications/{chain.application}/calculations?current=true"
    return [one["basis"] for one in await (await chain.driver.get_applicant_client()).get(path)]


async def list_commands(chain: Chain, api: str, official: str) -> dict[str, Json]:
    await chain.installation.wait_until_consistent(chain.application)
    return {one["name"]: one for one in await chain.get(official, f"{api}/applications/{chain.application}/commands")}


@pytest.mark.typesets
async def test_departing_refusal_is_explained_at_every_stage(installation: Installation) -> None:
    chain = await file_family_of_seven(installation, "explained")
    assert "The calculation lacks these answers" in await read_page(chain, "executor")
    incomes: Any = INCOMES["household"]
    await chain.play(ACTS[-1] | {"answers": INCOMES | {"household": [*incomes, *[{"income": "0"}] * 3]}})
    assert "141 824" in await read_page(chain, "head", "/grant-service")
    assert "Sum of each payment" in await read_page(chain, "head", "/grant-departing")
    assert await list_bases_for_applicant(chain) == []

    path = f"{COMMISSION}/determinations/{chain.application}"
    refusal = {"ground": "above-poverty-line", "reasons": "Табыс жоғары."}
    assert "intend-refusal-departing" in await list_commands(chain, COMMISSION, "head")
    assert await chain.send_refused("head", f"{path}/announcements", **refusal) == "ground-does-not-apply"
    await chain.send("head", f"{path}/announcements", **refusal, departure=WHY)
    await enter_poverty_line(chain, "2026-01-01", "38060")
    page = await read_page(chain, None)
    assert all(part in page for part in ("141 824", WHY))
    text, _ = await read_document(chain, COMMISSION, "preliminary-decision")
    assert all(part in text for part in ("141 824", WHY)), text
    await send_as_applicant(chain, "hearing/waiver")
    assert WHY in await read_page(chain, "head", "/refuse-departing")
    await chain.send("head", f"{path}/refusal", **refusal, departure=WHY)
    assert await list_bases_for_applicant(chain) == []
    await chain.play({"do": "notify", "at": "2026-02-12 11:00"})
    assert await list_bases_for_applicant(chain) == ["decision"]
    text, _ = await read_document(chain, COMMISSION, "refusal")
    assert all(part in text for part in ("147 824", WHY)), text
    head = await chain.driver.stage.get_client("head")
    assert WHY in (await open_path(installation, head, f"/payments/{chain.driver.stage.provider_code}/review")).text

    await erase_applicant(installation, chain.driver, at="2031-05-06 10:00")
    page = await read_page(chain, "head")
    assert not any(part in page for part in ("147 824", WHY))


def build_procedure_with_costs(name: str) -> dict[str, Any]:
    edition = take_over_procedure("example-2026/hardship", name)
    edition["act"]["example"] = False
    edition["procedure"]["form"]["fields"] = [{"code": "costs", "type": "tenge", "title": TITLE}]
    return edition


@pytest.mark.typesets
async def test_check_cannot_refuse_on_a_false_ground(installation: Installation) -> None:
    edition = build_procedure_with_costs("checked-formula")
    procedure, named = edition["procedure"], {"title": TITLE, "assumed": True}
    procedure["actions"][0]["steps"].append(
        {"kind": "check", "role": "executor", "after": ["register"], "assumed": True}
    )
    procedure["actions"][1]["steps"][0]["after"] = ["check.admitted"]
    procedure["ends"].append({"after": ["check.refused"], "outcome": "refused", "assumed": True})
    procedure["refusal_grounds"] += [
        {"code": "low", "when": "costs < 100", **named},
        {"code": "high", "when": "costs > 20000", **named},
    ]
    acts = [HARDSHIP_ACTS[0] | {"answers": {"costs": "24690"}}]
    chain = Chain(installation, await prepare_case(installation, parse_edition(canonical(edition)), acts))
    await chain.play(*acts)
    offered = (await list_commands(chain, INTAKE, "executor"))["intend-refusal"]["form"]["properties"]["ground"][
        "oneOf"
    ]
    assert {"low", "high"} & {option["const"] for option in offered} == {"high"}
    path = f"{INTAKE}/applications/{chain.application}"
    announcement = f"{path}/hearing/announcements"
    assert await chain.send_refused("executor", announcement, ground="low", reasons="-") == "ground-does-not-apply"
    await chain.send("executor", announcement, ground="high", reasons="-")
    await waive_hearing(installation, chain.driver)
    await chain.send("executor", f"{path}/refusal", ground="high", reasons="-")
    assert await list_bases_for_applicant(chain) == ["decision"]
    assert "24 690" in (await read_document(chain, INTAKE, "refusal"))[0]
