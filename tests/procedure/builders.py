"""Builders for an invented procedure and its events, to test rules that no built-in act uses yet."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

from shared.case.events import CaseEvent
from shared.case.progress import CaseProgress, calculate_progress
from shared.contracts.common import CaseFact, Decision, StepDone
from shared.procedure.act import ParticipatingOffice, RegulationEdition
from shared.procedure.editions import PublishedEdition, load_all_editions, to_published_edition
from shared.procedure.format import Procedure

START_TIME = datetime(2030, 1, 7, 4, tzinfo=UTC)
BLANK_NAMES = {"kk": "-", "ru": "-", "en": "-"}


def procedure_data(code: str = "karaganda-2019/new-business-ideas") -> dict[str, Any]:
    """Return a built-in procedure as the plain data of its file, for a test to modify."""
    return load_all_editions()[code].edition.procedure.model_dump(mode="json", by_alias=True, exclude_unset=True)


def modified_edition(
    code: str, offices: dict[str, ParticipatingOffice] | None = None, **overrides: Any
) -> PublishedEdition:
    """Return a new edition of a built-in procedure with some fields replaced."""
    act = load_all_editions()[code].edition.act.model_copy(update={"offices": offices or {}})
    return to_published_edition(
        RegulationEdition(act=act, procedure=Procedure.model_validate(procedure_data(code) | overrides))
    )


def build_action(code: str, *steps: dict[str, Any], **overrides: Any) -> dict[str, Any]:
    return {
        "code": code,
        "paragraph": "§1",
        "actor": "executor",
        "title": BLANK_NAMES,
        "steps": list(steps),
        **overrides,
    }


def build_procedure(actions: Sequence[dict[str, Any]], ends: Sequence[str] = ("notify",)) -> Procedure:
    """Build a procedure from these actions. It ends when all steps in `ends` are complete."""
    overrides = {
        "actions": list(actions),
        "ends": [{"after": list(ends), "outcome": "told", "assumed": True}],
        "withdrawal": {"until": [actions[0]["steps"][0]["kind"]], "assumed": True},
        "total": None,
    }
    return Procedure.model_validate(procedure_data() | overrides)


class EventBuilder:
    """Builds the events of one application, one minute apart, with a separate version counter for each service."""

    def __init__(self) -> None:
        self.events: list[CaseEvent] = []

    def complete_step(
        self, source: str, step: str, outcome: str = "done", rests_on: Sequence[CaseEvent] = (), **overrides: Any
    ) -> CaseEvent:
        at = overrides.pop("at", self._next_minute())
        done = StepDone(
            step=step, action="-", paragraph="§1", outcome=outcome, role="executor", happened_at=at,
            rests_on=tuple(f.id for f in rests_on), **overrides,
        )  # fmt: skip
        return self._append(source, CaseFact(happened_at=at, step=done))

    def state_moment(self, source: str, moment: str, instant: datetime) -> CaseEvent:
        return self._append(source, CaseFact(happened_at=self._next_minute(), moments={moment: instant}))

    def end_case(self, source: str, outcome: str, rests_on: Sequence[CaseEvent] = ()) -> CaseEvent:
        grounds = tuple(f.id for f in rests_on)
        return self._append(source, Decision(happened_at=self._next_minute(), ends=outcome, rests_on=grounds))

    def _next_minute(self) -> datetime:
        return START_TIME + timedelta(minutes=len(self.events))

    def _append(self, source: str, body: CaseFact) -> CaseEvent:
        version = 1 + sum(f.source == source for f in self.events)
        event = CaseEvent(UUID(int=len(self.events) + 1), source, version, "Told", body)
        self.events.append(event)
        return event


# A short procedure: register, check, hold a sitting, sign the protocol, notify.
SHORT_PROCEDURE = build_procedure(
    [
        build_action("register", {"kind": "register", "role": "chancellery"}),
        build_action("check", {"kind": "check", "role": "executor", "after": ["register"]}),
        build_action(
            "sitting",
            {"kind": "sit", "role": "secretary", "after": ["check.admitted"]},
            {"kind": "draw-protocol", "role": "secretary", "after": ["sit"]},
            term={"working_days": 10},
            **{"from": {"first": "check"}},
        ),
        build_action(
            "signing",
            {"kind": "sign-protocol", "role": "member", "after": ["draw-protocol"], "parts_from": "draw-protocol"},
            term={"working_days": 1},
            **{"from": {"latest": "sit"}},
        ),
        build_action(
            "notice",
            {"kind": "notify", "role": "chancellery", "after": ["sign-protocol"]},
            term={"working_days": 1},
            **{"from": {"first": "sit"}},
        ),
    ]
)


def done_and_open_codes(case_progress: CaseProgress) -> tuple[list[str], list[str]]:
    """Return the codes of the completed steps and of the open steps."""
    return [c.step.code for c in case_progress.done], [o.step.code for o in case_progress.open_steps]


class ShortCase(EventBuilder):
    """The events of a case of the short procedure, up to and including the sitting."""

    def __init__(self) -> None:
        super().__init__()
        self.registered = self.complete_step("intake", "register")
        self.checked = self.complete_step("intake", "check", "admitted", [self.registered])
        self.sat = self.complete_step("commission", "sit", rests_on=[self.checked])

    def draw_protocol(self, *signers: str) -> None:
        self.protocol = self.complete_step(
            "commission", "draw-protocol", "granted", [self.sat], parts={"sign-protocol": signers}
        )

    def sign_protocol(self, member: str, outcome: str = "signed") -> None:
        self.complete_step("commission", "sign-protocol", outcome, [self.protocol], part=member)

    def compute_progress(self) -> CaseProgress:
        return calculate_progress(SHORT_PROCEDURE, self.events)
