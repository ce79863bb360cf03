"""The procedures and marks that the tests of diagrams draw."""

from functools import cache
from itertools import cycle
from pathlib import Path
from random import Random
from typing import Any

from shared.diagrams.build import build_diagram, list_diagram_kinds
from shared.diagrams.marks import NODE_MARK_STATES, Mark
from shared.diagrams.model import Diagram
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions
from shared.texts.languages import Language
from tests.journeys.generated.procedures import generate_accepted_procedure

GRANT = "karaganda-2019/new-business-ideas"
ACTORS = ("chancellery", "head", "executor", "secretary", "provider", "village")
SYSTEMS = ("applicant", "portal", "payment-gateway", "state-database", "gateway", "provider")


@cache
def get_editions() -> dict[str, RegulationEdition]:
    return {code: published.edition for code, published in load_all_editions().items()}


def build_all_diagrams(language: Language) -> dict[str, Diagram]:
    return {
        f"{code} {kind}": build_diagram(edition, kind, language)
        for code, edition in get_editions().items()
        for kind in list_diagram_kinds(edition)
    }


def mark_every_node(diagram: Diagram) -> dict[str, Mark]:
    codes = [node.code for node in diagram.nodes if node.steps or node.code.startswith("end_")]
    notes = ("25.11.2019", "12 waiting · median 2.5 days")
    return {code: Mark(state, notes) for code, state in zip(codes, cycle(NODE_MARK_STATES))}


def dump_edition(edition: RegulationEdition) -> dict[str, Any]:
    return edition.model_dump(mode="json", by_alias=True, exclude_unset=True)


def generate_edition(folder: Path, seed: int) -> RegulationEdition:
    """Return a random procedure that lint accepts, with random actors and a random workflow of the portal."""
    random = Random(seed)
    data = dump_edition(generate_accepted_procedure(folder / "generated", random).edition)
    actors = random.sample(ACTORS, random.randint(1, len(ACTORS)))
    for action in data["procedure"]["actions"]:
        action["actor"] = random.choice(actors)
    data["procedure"]["portal"] = generate_portal_steps(random)
    return RegulationEdition.model_validate(data)


def generate_portal_steps(random: Random) -> list[dict[str, Any]]:
    """Return processes and conditions that branch and meet again. Some refusals lead back, to try again."""
    steps: list[dict[str, Any]] = []
    exits: list[str] = []
    for number in range(1, random.randint(2, 14)):
        is_condition = random.random() < 0.35
        code = f"{'c' if is_condition else 'p'}{number}"
        after = [exits.pop(random.randrange(len(exits))) for _ in range(min(len(exits), random.choice([1, 1, 1, 2])))]
        title = dict.fromkeys(("kk", "ru", "en"), " ".join(["Тексеру"] * random.randint(1, 9)))
        step = {"code": code, "paragraph": f"§9.{number}", "where": random.choice(SYSTEMS), "title": title}
        steps.append(step | {"kind": "condition" if is_condition else "process", "after": after})
        if is_condition:
            exits += [f"{code}.yes", f"{code}.no"]
        elif exits and random.random() < 0.4:
            steps[-1]["ends"] = "refusal"
        elif exits and random.random() < 0.3:
            random.choice(steps)["after"].append(code)
        else:
            exits.append(code)
    return steps
