"""Lists the bundled example cases, and compares a played case with its hand-calculated result."""

from reglament.demo.case_runner import build_example_case_json_output, compare_case_with_expected_result
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ExampleCase
from reglament.examples.loading import find_example_case_files
from shared.procedure.editions import PublishedEdition, load_all_editions

BUNDLED_CASES = [(code, name) for code in sorted(load_all_editions()) for name in sorted(find_example_case_files(code))]
CASES_OF_TODAY = [
    (code, name)
    for code, name in BUNDLED_CASES
    if code.startswith(("example-2026/", "example-grants-2026/", "social-code-2026/"))
]
"""The cases under today's general law, with its hearings and complaints."""
ALL_EXAMPLE_CASES = [case for case in BUNDLED_CASES if case not in CASES_OF_TODAY]
PORTAL_CASES = [(code, name) for code, name in ALL_EXAMPLE_CASES if name.startswith("portal-")]
"""The cases filed through the portal. In embedded mode, test_by_certificate.py plays them."""


async def play_and_compare(published: PublishedEdition, example_case: ExampleCase, driver: ExampleCaseDriver) -> None:
    result = build_example_case_json_output(await driver.play_all_actions(), published, seconds=0)
    differences = compare_case_with_expected_result(result, published, example_case)
    assert not differences, differences
    assert result["cabinet"]["status"] == example_case.expect.outcome
