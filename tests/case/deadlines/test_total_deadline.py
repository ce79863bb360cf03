"""The act's total time limit, which pauses while the case waits for the applicant."""

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any
from uuid import UUID

from shared.case.case import Case
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions, to_published_edition
from shared.procedure.format import Procedure
from tests.procedure.builders import EventBuilder, build_action, build_procedure


def march(day: int, hour: int) -> datetime:
    return datetime(2024, 3, day, hour, tzinfo=UTC)


FEE_PROCEDURE = build_procedure(
    [
        build_action("register", {"kind": "register", "role": "chancellery"}),
        build_action(
            "fee",
            {
                "code": "fee",
                "kind": "bring",
                "role": "applicant",
                "documents": ["business-plan"],
                "after": ["register"],
            },
            term={"days": 15},
            **{"from": {"first": "register"}},
        ),
        build_action("decision", {"kind": "determine", "role": "head", "after": ["fee"]}),
    ],
    ends=["determine"],
)
TOTAL_TIME_LIMIT = {"term": {"days": 30}, "from": {"moment": "receipt"}, "paragraph": "§5"}


def build_case_from_history(history: EventBuilder) -> Case:
    definition = FEE_PROCEDURE.model_dump(mode="json", by_alias=True, exclude_unset=True) | {"total": TOTAL_TIME_LIMIT}
    act = load_all_editions()["karaganda-2019/new-business-ideas"].edition.act
    published = to_published_edition(RegulationEdition(act=act, procedure=Procedure.model_validate(definition)))
    registered: Any = SimpleNamespace(
        provider="karaganda-region",
        moments={"receipt": march(4, 5)},
        total_due=datetime(2024, 4, 3, 13, 30, tzinfo=UTC),
        total_because=(),
    )
    return Case("intake", str(UUID(int=1)), history.events, registered, published)


def get_total_due_date(history: EventBuilder) -> str:
    at, _ = get_overall_case_deadline(build_case_from_history(history))
    assert at
    return at.date().isoformat()


def test_total_time_limit_pauses_until_the_applicant_delivers() -> None:
    history = EventBuilder()
    registered = history.complete_step("intake", "register", at=march(13, 5))
    # asked for on the 13th, until the 28th; brought on the 19th: 7 days, 13 to 19 March
    history.complete_step(
        "intake", "fee", rests_on=[registered], at=march(19, 6), since=march(13, 5), due=march(28, 13)
    )
    # 30 days from 4 March: 3 April; and 7 more
    assert get_total_due_date(history) == "2024-04-10"


def test_pause_ends_at_the_applicants_own_deadline() -> None:
    history = EventBuilder()
    registered = history.complete_step("intake", "register", at=march(13, 5))
    history.complete_step(
        "intake", "fee", "missed", [registered], at=march(30, 6), since=march(13, 5), due=march(28, 13)
    )
    # 13 to 28 March are 16 days: 19 April
    assert get_total_due_date(history) == "2024-04-19"


def test_deadline_that_an_earlier_release_did_not_store_runs_from_the_close_of_the_call() -> None:
    """47 working days from Friday 17 April 2026 pass over 1, 7, 11 and 27 May."""
    published = load_all_editions()["example-grants-2026/innovation"]
    moments = {"call-close": datetime(2026, 4, 17, 13, tzinfo=UTC)}
    registered: Any = SimpleNamespace(provider="provider", moments=moments, total_due=None, total_because=())
    due, _ = get_overall_case_deadline(Case("intake", str(UUID(int=1)), [], registered, published))
    assert due == datetime(2026, 6, 29, 13, 30, tzinfo=UTC)
