"""Play enough example cases in a browser to submit every form. The journeys play all of them through the API."""

from collections.abc import AsyncIterator, Collection

import pytest
import pytest_asyncio

from reglament.demo.case_runner import build_example_case_json_output, compare_case_with_expected_result
from reglament.examples.format import ExampleCase, ScriptedCaseAction, parse_local_time
from reglament.examples.loading import find_example_case_files, load_example_case
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES
from tests.browser.case_player import BrowserCasePlayer
from tests.browser.input_methods import KeyboardInput, PointerInput
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors
from tests.browser.walker import PageWalker
from tests.journeys.installation import Installation
from tests.support.variations import variations
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

ALL_COUNTER_CASES = [
    (code, name)
    for code in sorted(load_all_editions())
    for name in sorted(find_example_case_files(code))
    if not name.startswith("portal-") and not code.startswith("example-")
]
"""All example cases of real acts that start at the counter. Online filing is covered by test_filing.py."""
CASE_WITHOUT_JAVASCRIPT = ("karaganda-2019/new-business-ideas", "granted")
SHORT_CASE = ("shymkent-2019/innovation-projects", "refused")
CASES_BY_KEYBOARD = [SHORT_CASE, ("shymkent-2019/new-business-ideas", "granted")]
PLAYED_CASES = [
    CASE_WITHOUT_JAVASCRIPT,
    *CASES_BY_KEYBOARD,
    ("atyrau-2019/grants", "granted"),
    ("atyrau-2019/infrastructure", "withdrawn"),
    ("karaganda-2019/infrastructure", "refused-by-council"),
    ("karaganda-2019/innovation-projects", "granted"),
    ("karaganda-2019/new-business-ideas", "declined"),
    ("karaganda-2019/new-business-ideas", "late-sitting-and-protocol"),
    ("shymkent-2019/infrastructure", "late"),
    ("social-code-2026/targeted-assistance", "withdrawn"),
    ("sozak-2015/hardship", "by-akim"),
    ("sozak-2015/hardship", "papers-asked"),
    ("sozak-2015/hardship", "refused"),
    ("sozak-2015/memorial-days", "granted"),
]
STEPS_THAT_STATE_THE_DECISION = ("decide", "approve-protocol", "prepare-result", "sign-result", "issue", "notify")


Form = tuple[object, ...]


def identify_form(code: str, example: ExampleCase, act: ScriptedCaseAction) -> Form:
    """Identify a form by its step and by what changes its fields. Every procedure has its own registration form."""
    return (
        act.do,
        act.party,
        act.outcome,
        act.stated and "backdated",
        act.counter and "at another counter",
        act.what and "with a benefit",
        act.do == "register" and code,
        act.do in STEPS_THAT_STATE_THE_DECISION and example.expect.outcome == "refused",
    )


def list_submitted_forms(cases: list[tuple[str, str]]) -> set[Form]:
    examples = [(code, load_example_case(code, name)[1]) for code, name in cases]
    return {identify_form(code, example, act) for code, example in examples for act in example.acts}


def test_played_cases_submit_every_form_of_all_cases() -> None:
    """The announcement of a refusal is no step, and the tests of hearings submit its form."""
    unplayed = list_submitted_forms(ALL_COUNTER_CASES) - list_submitted_forms(PLAYED_CASES)
    assert {form[0] for form in unplayed} == {"intend-refusal"}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    """An installation whose clock is moved only by the example cases."""
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("clicked")) as installation:
        yield installation


async def play_and_compare(
    installation: Installation,
    visitors: Visitors,
    code: str,
    name: str,
    look: DisplaySettings,
    plain_forms: Collection[Form] = (),
) -> None:
    """Submit `plain_forms` over plain HTTP, and all others in Chromium."""
    hands = KeyboardInput() if (code, name) in CASES_BY_KEYBOARD else PointerInput()
    published, example_case = load_example_case(code, name)
    stage = await installation.get_stage(code, parse_local_time("2015-01-05 09:00", "Asia/Almaty"))  # before any case

    def choose_input_method(act: ScriptedCaseAction) -> PointerInput | None:
        return None if identify_form(code, example_case, act) in plain_forms else hands

    state = await BrowserCasePlayer(
        installation, stage, example_case, PageWalker(visitors, look), choose_input_method
    ).play()
    assert (
        compare_case_with_expected_result(
            build_example_case_json_output(state, published, seconds=0), published, example_case
        )
        == []
    )
    assert state["status"]["code"] == example_case.expect.outcome


async def test_whole_case_needs_only_links_and_forms(installation: Installation, visitors: Visitors) -> None:
    forms = list_submitted_forms([CASE_WITHOUT_JAVASCRIPT])
    await play_and_compare(installation, visitors, *CASE_WITHOUT_JAVASCRIPT, DisplaySettings(), plain_forms=forms)


@pytest.mark.parametrize(("code", "name"), variations(PLAYED_CASES, always=[SHORT_CASE]))
async def test_example_case_gives_the_expected_result(
    installation: Installation, visitors: Visitors, code: str, name: str
) -> None:
    """The cases take turns at the languages and the screen widths.

    A form that an earlier case of the list submits in Chromium is repeated there only by keyboard.
    """
    place, widths = PLAYED_CASES.index((code, name)), list(VIEWPORT_HEIGHT_BY_WIDTH)
    look = DisplaySettings(LANGUAGES[place % 3], widths[place % 2], has_script=(code, name) != CASE_WITHOUT_JAVASCRIPT)
    repeated = () if (code, name) in CASES_BY_KEYBOARD else list_submitted_forms(PLAYED_CASES[:place])
    await play_and_compare(installation, visitors, code, name, look, plain_forms=repeated)


@pytest.mark.exhaustive
@pytest.mark.parametrize("mode", ["kafka"], indirect=True)
async def test_example_case_gives_the_expected_result_over_kafka(
    installation: Installation, visitors: Visitors
) -> None:
    await play_and_compare(
        installation, visitors, "shymkent-2019/innovation-projects", "granted", DisplaySettings("ru")
    )
