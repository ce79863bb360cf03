"""What the portal marks on diagrams. Cases are simulated, and their diagrams come from a stub API."""

import re
from typing import Any

import pytest
from starlette.responses import JSONResponse

from reglament.examples.loading import load_example_case
from services.intake.regulations.diagram.changes import build_edition_diagrams_and_changes
from services.intake.regulations.diagram.schemas import list_diagram_responses
from services.portal.formatting import PageFormatter
from services.portal.regulations.diagrams.changes import highlight_changed_diagram_boxes
from services.portal.regulations.diagrams.load import find_bottleneck, format_working_duration
from services.portal.regulations.diagrams.progress import CaseProgressHighlighter
from services.portal.visit import WORDS_BY_LANGUAGE
from shared.case.case import Case
from shared.case.deadlines.limits import list_time_limits
from shared.case.deadlines.step_states import describe_case_step_states_and_ending
from shared.case.deadlines.timeline import list_case_deadlines
from shared.diagrams.build import build_diagram
from shared.diagrams.marks import Mark
from shared.procedure.editions import load_all_editions
from tests.case.histories import GRANT, HARDSHIP, History, at, visit_home
from tests.portal.stubs import CASE_ID, fake_token, portal_browser, stub_api
from tests.procedure.builders import build_action, modified_edition, procedure_data
from tests.procedure.simulation import SimulatedCase

EDITIONS = load_all_editions()
SAY = PageFormatter("en", None, WORDS_BY_LANGUAGE["en"])
NOT_TAKEN = Mark("not-taken")


def build_state(case: Case, **fields: Any) -> dict[str, Any]:
    limits = list_time_limits(case) if case.registered else []
    state = {
        "path": describe_case_step_states_and_ending(case),
        "deadlines": list_case_deadlines(case, limits),
        "open": [],
    }
    return state | {"state": case.progress.ended.outcome if case.progress.ended else "running"} | fields


def mark_case(case: Case, today: str = "11-23", **fields: Any) -> dict[str, Mark]:
    say = PageFormatter("en", at(today).isoformat(), WORDS_BY_LANGUAGE["en"])
    return CaseProgressHighlighter(
        build_state(case, **fields), build_diagram(case.edition, "directory", "en"), say
    ).build_node_highlights()


def simulate_case(name: str, without_last_acts: int = 0) -> Case:
    published, example = load_example_case(GRANT, name)
    acts = example.acts[: len(example.acts) - without_last_acts]
    return SimulatedCase(published, example.model_copy(update={"acts": acts})).case


class TestProgressOfCase:
    def test_running_case_shows_late_skipped_overdue_and_later_actions(self) -> None:
        """The visit had 2 working days, the income has 1, and the decision 8 from the registration."""
        assert mark_case(visit_home("11-26").build_case(), today="12-07") == {
            "register": Mark("done", ("23 November",)),
            "send": Mark("done", ("23 November",)),
            "household": Mark("done", ("26 November", "Missed the deadline of 25 November")),
            "akim": NOT_TAKEN,
            "inquire": Mark("overdue", ("It was due by 27 November",)),
            "determine": Mark("overdue", ("It was due by 4 December", "Not begun yet")),
        }

    def test_step_that_was_sent_back_is_current_again_and_names_a_pause(self) -> None:
        history = visit_home("11-24")
        history.do("household", "11-24", undone=True)
        pauses = [{"start": at("11-24").isoformat(), "end": at("11-30").isoformat()}]
        marks = mark_case(history.build_case(), "11-25", reopened=["household"], pauses=pauses)
        assert marks["household"].state == "current"
        assert marks["household"].notes[-2:] == ("It is being done again", "The time limit is paused until 30 November")
        assert "inquire" not in marks

    def test_box_that_a_withdrawal_interrupted_is_not_done(self) -> None:
        history = visit_home("11-24")
        for step, outcome in (("inquire", "complete"), ("income", "done"), ("convene", "done")):
            history.do(step, "11-24", outcome)
        history.end_case("commission", "withdrawn", [history.last])
        marks = mark_case(history.build_case())
        assert (marks["convene"].state, marks["determine"].state) == ("stopped", "not-taken")
        assert marks["convene"].notes[0].startswith("The application was withdrawn")
        assert not {"end_1", "end_2"} & marks.keys()

    def test_refusal_reaches_its_own_end_and_says_that_it_was_cancelled(self) -> None:
        cancelled = {"cancelled": {"at": "2020-01-10T10:00:00+06:00"}}
        marks = mark_case(simulate_case("refused-by-commission"), succession=cancelled)
        assert (marks["end_2"].state, marks["end_2"].notes[1]) == (
            "refused",
            "The decision was cancelled on 10 January 2020",
        )
        assert (marks["sign-contract"], "end_1" in marks) == (NOT_TAKEN, False)

    def test_refusal_does_not_show_before_the_applicant_is_told(self) -> None:
        marks = mark_case(simulate_case("refused-by-commission", without_last_acts=1))
        assert list(marks)[-1] == "notify"
        assert [mark.state for mark in marks.values()] == ["done"] * 6 + ["current"]


class TestPictureOfCase:
    def stub_case(self):
        diagrams = [d.model_dump() for d in list_diagram_responses(EDITIONS[HARDSHIP].edition, "en")]
        state = build_state(History().build_case(), procedure=HARDSHIP, edition="old", number="SZK/1", way=[])
        state |= {"project": {"title": "Fire"}, "applicant": {}}
        return stub_api(**{CASE_ID: JSONResponse(state), "diagrams": {"diagrams": diagrams}})

    async def list_images(self, browser) -> list[tuple[str, str, str]]:
        page = (await browser.get(f"/cases/{CASE_ID}/diagram?lang=en")).raise_for_status().text
        return re.findall(r'<img src="(/diagrams/[^"]+)" width="(\d+)" height="(\d+)"', page)

    async def test_images_show_the_progress_at_the_size_that_the_page_reserved(self) -> None:
        api, requests = self.stub_case()
        browser = portal_browser(api, session=fake_token(role="member"))
        wide, narrow = await self.list_images(browser)
        assert await self.list_images(browser) == [wide, narrow]  # Otherwise the browser could not cache them.
        assert int(narrow[1]) <= 360 < int(wide[1])
        browser.cookies.clear()
        browser.cookies.update({"session": fake_token(role="member"), "lang": "kk"})
        for address, width, height in (wide, narrow):
            image = await browser.get(address)
            assert image.headers["content-type"] == "image/svg+xml"
            assert f'width="{width}" height="{height}"' in image.text
            assert 'data-steps="send" data-state="current"' in image.text
        assert sum(path.endswith("/diagrams") for _, path, _ in requests) == 1

    async def test_address_opens_only_unchanged_and_for_its_own_user(self) -> None:
        api, _ = self.stub_case()
        browser = portal_browser(api, session=fake_token(role="member"))
        (address, _, _), _ = await self.list_images(browser)
        assert (await portal_browser(api).get(address)).status_code == 404
        for wrong in (
            address[:-4],
            address.replace("wide", "tall"),
            "/diagrams/wide.svg",
            "/diagrams/wide.svg?picture=ә",
        ):
            assert (await browser.get(wrong)).status_code == 404


@pytest.mark.parametrize(("api_status", "status"), [(200, 200), (422, 404)])
async def test_download_keeps_its_file_name_and_an_unknown_format_is_not_found(api_status: int, status: int) -> None:
    name = 'attachment; filename="hardship.svg"'
    api, _ = stub_api(directory=JSONResponse({}, api_status, {"Content-Disposition": name}))
    file = await portal_browser(api).get(f"/services/{HARDSHIP}/diagrams/directory.svg")
    assert (file.status_code, file.headers.get("content-disposition")) == (status, name if status == 200 else None)


class TestLoadOfOffice:
    def test_bottleneck_is_the_longest_queue_and_of_equals_the_slowest(self) -> None:
        lines = [{"waiting": n, "median_minutes": m} for n, m in ((1, 9000), (4, None), (4, 60), (3, 900))]
        assert (find_bottleneck(lines), find_bottleneck(lines[:1])) == (lines[2], None)

    def test_time_is_given_in_the_largest_unit_that_it_reaches(self) -> None:
        times = [format_working_duration(SAY, minutes, 480) for minutes in (None, 0, 90, 481, 720)]
        assert times == ["", "0 min", "1.5 h", "1 working day", "1.5 working days"]


class TestChangesOfEdition:
    def test_added_changed_and_removed_steps_are_found_and_renumbering_is_no_change(self) -> None:
        data = procedure_data(GRANT)
        actions = {action["code"]: action for action in data["actions"]}
        actions["check"]["steps"][0]["after"] = ["assign"]
        actions["check"]["term"] = {"working_days": 3}
        assign = build_action("assign", {"kind": "assign", "role": "head", "after": ["register"]})
        portal = [{**step, "optional": True} if step["code"] == "p1" else step for step in data["portal"]]
        changes = {"actions": [data["actions"][0], assign, *data["actions"][1:]], "portal": portal}
        new = modified_edition(GRANT, **changes, documents=data["documents"][:-1])
        old = modified_edition(GRANT)

        preview = build_edition_diagrams_and_changes(new.edition, old, "en").model_dump()
        assert highlight_changed_diagram_boxes(
            SAY, build_diagram(new.edition, "directory", "en"), preview["changes"]
        ) == {
            "assign": Mark("added"),
            "check": Mark(
                "changed", ("Earlier time limit: 2 working days", "Its place in the order or its condition changed")
            ),
        }
        assert list(
            highlight_changed_diagram_boxes(SAY, build_diagram(new.edition, "interaction", "en"), preview["changes"])
        ) == ["p1"]
        assert preview["other_changes"] == ["the documents"]
        reverted = build_edition_diagrams_and_changes(old.edition, new, "en").changes
        assert [change.step for change in reverted if change.change == "removed"] == ["assign"]

    def test_new_step_in_an_existing_box_changes_the_box(self) -> None:
        change = {"diagram": "directory", "step": "decide", "change": "added", "title": "Voting", "notes": []}
        marks = highlight_changed_diagram_boxes(
            SAY, build_diagram(EDITIONS[GRANT].edition, "directory", "en"), [change]
        )
        assert marks == {"sit": Mark("changed", ("The step “Voting” is added",))}
