"""The data of the evaluation story, from `story.yaml`, and its fictional users."""

from collections.abc import Iterator
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Literal

from reglament.demo.people import DemoUser, make_valid_iin_or_bin
from shared.identity.roles import Role
from shared.procedure.basics import RegulationModel, TrilingualName
from shared.texts.bundled_yaml import load_bundled_yaml

SheetStage = Literal[
    "not-begun", "empty", "missing", "complete", "computed", "undelivered", "received", "on-paper", "objected", "agreed",
    "approved",
]  # fmt: skip
CELLS_LEFT_OUT_WHILE_MISSING = ("audits-areas", "audits-cars")
EVALUATOR = DemoUser("evaluator", make_valid_iin_or_bin("78041640030"), "Жанар Бейсенова", (Role.EVALUATOR,))


class StoryPart(RegulationModel):
    names: tuple[str, ...]
    cells: dict[str, str]


class StoryBody(RegulationModel):
    """`brand` starts the names of the body's organisations, and `user` names its only user."""

    name: TrilingualName
    brand: str
    user: str
    faults: dict[int, tuple[str, ...]]
    stages: tuple[SheetStage, ...]


class EvaluationStory(RegulationModel):
    days: dict[int, datetime]
    region: str
    parts: dict[str, StoryPart]
    faults: dict[str, dict[str, str]]
    objection: dict[str, str]
    bodies: tuple[StoryBody, ...]

    @property
    def last_year(self) -> int:
        return max(self.days)

    def get_stages(self, body: StoryBody, year: int) -> dict[str, SheetStage]:
        if year < self.last_year:
            return dict.fromkeys(self.parts, "approved")
        return dict(zip(self.parts, body.stages, strict=True))

    def make_bin(self, body: StoryBody) -> str:
        return make_valid_iin_or_bin(f"970140{self.bodies.index(body):02d}000")

    def make_user(self, body: StoryBody) -> DemoUser:
        """The first body's user is `evaluated-body`, the second's `evaluated-body-2`, and so on."""
        number = self.bodies.index(body) + 1
        handle, iin = f"evaluated-body-{number}".removesuffix("-1"), make_valid_iin_or_bin(f"8203{number:02d}30040")
        return DemoUser(handle, iin, body.user, (Role.EVALUATED_BODY,))

    def build_reports(self, body: StoryBody, year: int, part: str) -> Iterator[dict[str, object]]:
        """Yield the request that reports each organisation of a sheet."""
        faults = {code: cell for fault in body.faults[year] for code, cell in self.faults[fault].items()}
        left_out = CELLS_LEFT_OUT_WHILE_MISSING if self.get_stages(body, year)[part] == "missing" else ()
        prefix = f"050140{self.bodies.index(body):02d}{list(self.parts).index(part)}"
        for position, name in enumerate(self.parts[part].names):
            cells = {
                code: cell if position else faults.get(code, cell) for code, cell in self.parts[part].cells.items()
            }
            yield {
                "bin": make_valid_iin_or_bin(f"{prefix}{position}0"),
                "name": name.format(name=body.brand),
                "region": self.region,
                "date": f"{year + 1}-02-01",
                "source": {"kind": "document", "reference": f"{year} жылғы есеп"},
                "cells": {code: cell.format(year=year) for code, cell in cells.items() if code not in left_out},
            }


@cache
def load_evaluation_story() -> EvaluationStory:
    return EvaluationStory.model_validate(load_bundled_yaml(Path(__file__).with_name("story.yaml")))


def list_evaluation_users() -> dict[str, DemoUser]:
    """Return the story's users by username. They have no passwords, and log in with a demo certificate."""
    story = load_evaluation_story()
    return {user.handle: user for user in (EVALUATOR, *map(story.make_user, story.bodies))}
