"""The generated reference is complete, and says what the code does."""

import re

import pytest

from docs.builder.hooks import GENERATED_PART_PATTERN, ROOT, render_reference
from shared.contracts.topics import TOPICS
from tests.support.api_description import get_openapi_documents


def get_section(page: str, heading: str) -> str:
    """Return the text from this heading to the next one of the same level."""
    return f"\n{page}".split(f"\n{heading}\n")[1].split(f"\n{heading.split()[0]} ")[0]


@pytest.fixture(scope="module")
def routes() -> str:
    return render_reference("routes")


def test_every_reference_page_has_a_place_for_its_generated_part() -> None:
    pages = (ROOT / "docs" / "reference").glob("*.md")
    generated = {page.stem for page in pages if GENERATED_PART_PATTERN.search(page.read_text())}
    assert generated == {"cli", "errors", "events", "format", "routes"}


def test_routes_are_those_of_the_openapi_descriptions(routes: str) -> None:
    documents = {api: document for api, document in get_openapi_documents().items() if api != "demonstration"}
    for api, document in documents.items():
        listed = re.findall(r"^- `(\w+) (\S+)`", get_section(routes, f"## {api.capitalize()}"), re.MULTILINE)
        described = {(method, path) for path, methods in document["paths"].items() for method in methods}
        assert {(method.lower(), f"/api/{api}/v1{path}") for method, path in listed} == described


@pytest.mark.parametrize(
    ("route", "roles"),
    [
        ("POST /sessions", "*public*"),
        ("GET /accounts/me", "*any user*"),
        ("GET /events", "agency"),
        ("POST /applications/{application}/complaints/{complaint}/passing-on", "chancellery"),
    ],
)
def test_route_names_the_roles_that_it_admits(routes: str, route: str, roles: str) -> None:
    [item] = [line for line in routes.splitlines() if line.startswith(f"- `{route}`")]
    assert item.endswith(f"**Roles:** {roles}")


def test_command_is_described_with_its_parameters() -> None:
    draw = get_section(render_reference("cli"), "## reglament draw")
    assert "reglament draw CODE [OPTIONS]" in draw
    assert re.search(r"`--kind KIND` .* One of `directory`, `interaction`\. Default: `directory`\.", draw)


def test_error_is_listed_under_its_released_code() -> None:
    error = get_section(render_reference("errors"), "### too-large")
    assert "**413.**" in error
    assert "`{megabytes}`" in error


def test_every_topic_is_listed_with_its_publisher() -> None:
    listed = re.findall(r"by (\w+) to `(\S+)`", render_reference("events"))
    assert sorted(listed) == sorted((topic.owner, topic.name) for topic in TOPICS)


def test_key_of_a_regulation_is_explained_in_its_row() -> None:
    corrections = get_section(render_reference("format"), "### corrections")
    assert "| `times` | integer from 1 up to 10; by default `1` | The maximum number of requests. |" in corrections
    assert "| **`term`** | [time limit](#time-limit) |" in corrections
    assert "- `times`" not in corrections
