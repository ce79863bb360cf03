"""The documentation agrees with the code: its links, paths, commands and environment variables exist."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from docs.builder.hooks import render_reference
from reglament.settings import Settings
from services.notification.settings import MailSettings, SmsSettings
from tests.architecture.sources import FRONTENDS, ROOT, list_services, list_sources
from tests.support.invocations import CLI, is_valid_invocation

TOP_FOLDERS = ("docs", "services", "shared", "reglament", "deploy", "tests")
MAX_LINE_LENGTH = 130
MAX_WORDS_OF_RELEASE = 600
MAX_WORDS_OF_LIMITS = 500
GENERATED_PAGES = (ROOT / "tests" / "benchmarks" / "RESULTS.md",)
CODE_BLOCK_PATTERN = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
PATH_PATTERN = re.compile(rf"(?<![\w./-])(?:{'|'.join(TOP_FOLDERS)})/[\w./*-]*[\w*]")
VARIABLE_PATTERN = re.compile(r"[A-Z][A-Z0-9_]+")
POSTGRES_NAMES = {"pg_dumpall", "plan_cache_mode"}
"""PostgreSQL's own names that only the docs mention."""
REMOVED_NAMES = {"cash_apart", "confirms_receipt", "marked_apart", "must_be_delivered"}
"""The parameters that an upgrade page tells programs to remove."""


@cache
def list_all_files() -> list[Path]:
    paths = [*ROOT.iterdir(), *(path for folder in TOP_FOLDERS for path in (ROOT / folder).rglob("*"))]
    return sorted(
        path for path in paths if path.suffix != ".pyc" and "node_modules" not in path.parts and path.is_file()
    )


def find_files(*suffixes: str) -> list[Path]:
    return [path for path in list_all_files() if path.suffix in suffixes]


PAGES = find_files(".md")
DECISIONS = sorted((ROOT / "docs" / "decisions").glob("[0-9]*.md"))


def strip_code_blocks(text: str) -> str:
    return CODE_BLOCK_PATTERN.sub("", text)


def find_links(text: str) -> list[str]:
    """Return the targets of all links that point into the repository."""
    return [link for link in re.findall(r"\]\(([^)\s]+)\)", strip_code_blocks(text)) if "://" not in link]


@cache
def find_anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub generates for the page's headings, and those that the page sets itself."""
    headings = re.findall(r"^#+ (.+)", strip_code_blocks(page.read_text()), re.MULTILINE)
    own_anchors = set(re.findall(r'^<a id="(.+?)">', page.read_text(), re.MULTILINE))
    return own_anchors | {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def find_broken_links(text: str, page: Path) -> Iterator[str]:
    for link in find_links(text):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if not target.exists() or (anchor and anchor not in find_anchors(target)):
            yield link


def find_missing_paths(text: str) -> list[str]:
    """Return the repository paths and `python -m` modules that the text names but that do not exist."""
    without_link_targets = re.sub(r"\]\([^)]*\)", "", text)
    paths = [path for path in PATH_PATTERN.findall(without_link_targets) if not any(ROOT.glob(path))]
    modules = re.findall(r"python -m ([\w.]+\w)", text)
    return paths + [module for module in modules if not (ROOT / f"{module.replace('.', '/')}.py").exists()]


def find_invocations(text: str, program: str) -> Iterator[list[str]]:
    """Yield the arguments of each call of the program in inline code or in a shell code block."""
    blocks = [body for language, body in CODE_BLOCK_PATTERN.findall(text) if language == "sh"]
    lines = [line for block in blocks for line in block.replace("\\\n", " ").splitlines()]
    for line in lines + re.findall(r"`([^`]+)`", strip_code_blocks(text)):
        command = re.sub(r'"[^"]*"|\s#.*', "", line)
        if call := re.match(rf"\s*(?:[A-Z_]+=\S*\s+)*(?:\.venv/bin/)?{program}\s(.*)", command, re.DOTALL):
            yield call[1].split()


def find_unknown_commands(text: str) -> list[str]:
    return [" ".join(call) for call in find_invocations(text, "reglament") if not is_valid_invocation(call)]


def find_unknown_make_targets(text: str) -> list[str]:
    targets = re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE)
    return [word for call in find_invocations(text, "make") for word in call if "=" not in word and word not in targets]


def list_commands(command: Any, name: str) -> list[str]:
    """Return the full name of every command below this one, such as `reglament parked list`."""
    if not hasattr(command, "commands"):
        return [name]
    return [leaf for word, child in command.commands.items() for leaf in list_commands(child, f"{name} {word}")]


def find_variables_read(tree: ast.AST) -> Iterator[str]:
    """Yield the environment variables that the code reads by a literal name."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and node.args:
            source, key = ast.unparse(node.func), node.args[0]
        elif isinstance(node, ast.Subscript):
            source, key = ast.unparse(node.value), node.slice
        else:
            continue
        if isinstance(key, ast.Constant) and VARIABLE_PATTERN.fullmatch(name := str(key.value)):
            # The XDG variables are passed to a helper function, which reads them.
            is_read = re.search(r"(environ\w*(\.get)?|getenv)$", source) or name.startswith("XDG_")
            yield from [name] if is_read else []


def generalise_variable(name: str) -> str:
    """Write a variable that exists once per service as the configuration page does: `UPSTREAM_<SERVICE>`."""
    services = "|".join(service.upper() for service in (*list_services(), *FRONTENDS))
    return re.sub(f"(?:{services})(?!_INTERFACE|_UPSTREAM)", "<SERVICE>", name)


def find_used_variables() -> set[str]:
    """Return the variables that the code or the settings models read, or that the Compose file takes or passes on."""
    product = list_sources("services", "shared", "reglament", "deploy")
    readers = [source for source in product if any(word in source.text for word in ("environ", "getenv", "XDG_"))]
    names = {name for source in readers for name in find_variables_read(source.tree)}
    names |= {field.upper() for field in Settings.model_fields}
    names |= {f"SMTP_{field.upper()}" for field in MailSettings.model_fields}
    names |= {f"SMS_{field.upper()}" for field in SmsSettings.model_fields}
    names |= set(
        re.findall(r"(?:\$\{|\b(?=(?:PORTAL_)?UPSTREAM_))([A-Z_]+)", (ROOT / "docker-compose.yml").read_text())
    )
    return set(map(generalise_variable, names))


def find_documented_variables() -> set[str]:
    """Return the variables in the first column of the configuration page's tables."""
    cells = re.findall(r"^\| (`.*?) \|", (ROOT / "docs" / "configuration.md").read_text(), re.MULTILINE)
    return {name for cell in cells for name in re.findall(r"`(.+?)`", cell)}


def find_outdated_snippet_lines(step: str) -> list[str]:
    """Return the lines of a walk-through step's Python code that are not in the first file that the step names."""
    snippets = [body for language, body in CODE_BLOCK_PATTERN.findall(step) if language == "python"]
    source_lines = {line.strip() for line in (ROOT / PATH_PATTERN.findall(step)[0]).read_text().splitlines()}
    lines = [line.strip() for snippet in snippets for line in snippet.splitlines()]
    return [line for line in lines if line and line not in source_lines]


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
class TestEveryPage:
    def test_links_and_anchors_resolve(self, page: Path) -> None:
        assert list(find_broken_links(page.read_text(), page)) == []

    def test_repository_paths_exist(self, page: Path) -> None:
        assert find_missing_paths(page.read_text()) == []

    def test_reglament_commands_and_options_exist(self, page: Path) -> None:
        assert find_unknown_commands(page.read_text()) == []

    def test_make_targets_exist(self, page: Path) -> None:
        assert find_unknown_make_targets(page.read_text()) == []

    def test_prose_lines_fit_the_limit(self, page: Path) -> None:
        lines = [] if page in GENERATED_PAGES else strip_code_blocks(page.read_text()).splitlines()
        assert [line for line in lines if len(line) > MAX_LINE_LENGTH and not line.startswith("|")] == []


class TestChecksDetectMistakes:
    def test_broken_link_and_broken_anchor_are_reported(self) -> None:
        text = (
            "[a](docs/glossary.md#cases) [b](docs/nowhere.md) [c](docs/glossary.md#nowhere) [d](#limits) [e](#nowhere)"
        )
        broken = list(find_broken_links(text, ROOT / "README.md"))
        assert broken == ["docs/nowhere.md", "docs/glossary.md#nowhere", "#nowhere"]

    def test_missing_path_and_missing_module_are_reported(self) -> None:
        text = "See `docs/glossary.md` and `shared/nowhere.py`, then run `python -m tests.nowhere`."
        assert find_missing_paths(text) == ["shared/nowhere.py", "tests.nowhere"]

    def test_unknown_command_and_unknown_option_are_reported(self) -> None:
        text = "`reglament run --demo`, `reglament parked forget`\n```sh\nPORT=1 reglament run --fast  # comment\n```\n"
        assert find_unknown_commands(text) == ["run --fast", "parked forget"]

    def test_unknown_make_target_is_reported(self) -> None:
        assert find_unknown_make_targets('`make stack ARGS="--apis 2"`, `DEMO=0 make nothing`') == ["nothing"]

    def test_snippet_line_that_is_not_in_the_named_file_is_reported(self) -> None:
        step = "In `shared/refusal.py`:\n```python\nstatus: ClassVar[int] = 409\n\nnowhere = 1\n```\n"
        assert find_outdated_snippet_lines(step) == ["nowhere = 1"]

    def test_each_way_of_reading_a_variable_is_found(self) -> None:
        code = 'os.environ["ONE"], os.environ.get("TWO"), os.getenv("THREE"), headers.get("OTHER")'
        assert set(find_variables_read(ast.parse(code))) == {"ONE", "TWO", "THREE"}


def test_walk_through_snippets_match_the_source() -> None:
    sections = re.split(r"^##+ ", (ROOT / "docs/development/adding-a-command.md").read_text(), flags=re.MULTILINE)
    steps = [section for section in sections if "```python" in section]
    assert steps
    assert [line for step in steps for line in find_outdated_snippet_lines(step)] == []


def test_regulation_in_the_readme_matches_its_source() -> None:
    [section] = [part for part in (ROOT / "README.md").read_text().split("\n## ") if "```yaml" in part]
    [(_, snippet)] = CODE_BLOCK_PATTERN.findall(section)
    [shown] = yaml.safe_load(snippet)
    procedure = yaml.safe_load((ROOT / PATH_PATTERN.findall(section)[0]).read_text())
    assert any(shown.items() <= action.items() for action in procedure["actions"])


def test_every_release_in_the_changelog_is_short() -> None:
    releases = (ROOT / "CHANGELOG.md").read_text().split("\n## ")[1:]
    assert releases
    assert [text.splitlines()[0] for text in releases if len(text.split()) > MAX_WORDS_OF_RELEASE] == []


def test_page_of_limits_is_short() -> None:
    assert len((ROOT / "docs" / "limits.md").read_text().split()) <= MAX_WORDS_OF_LIMITS


def test_python_names_in_the_docs_exist() -> None:
    """Check the names that can be recognised as Python: `CamelCase`, `snake_case` and their dotted forms."""
    files = find_files(".py", ".yaml", ".yml", ".sql", ".typ", ".properties", ".toml")
    tokens = {token for path in files for token in path.read_text().split()}
    known = set(re.findall(r"\w+", " ".join(tokens)))
    quoted = {name for page in PAGES for name in re.findall(r"`([\w.]+)`", strip_code_blocks(page.read_text()))}
    names = {word for name in quoted for word in name.split(".") if re.search(r"[a-z][A-Z_]", word)}
    assert names
    assert names - known - {path.stem for path in files} - POSTGRES_NAMES - REMOVED_NAMES == set()


def test_configuration_page_lists_exactly_the_variables_in_use() -> None:
    assert find_documented_variables() == find_used_variables()


def test_command_line_page_lists_every_command() -> None:
    text = render_reference("cli")
    assert [name for name in list_commands(CLI, "reglament") if f"# {name}\n" not in text] == []


def test_every_page_in_docs_is_linked_from_another_page() -> None:
    linked = {
        (page.parent / link.partition("#")[0]).resolve() for page in PAGES for link in find_links(page.read_text())
    }
    assert [page for page in PAGES if page.is_relative_to(ROOT / "docs") and page.resolve() not in linked] == []


@pytest.mark.parametrize("decision", DECISIONS, ids=lambda decision: decision.name[:4])
def test_decision_is_in_the_index_under_its_title(decision: Path) -> None:
    number, title = decision.read_text().splitlines()[0].removeprefix("# ").split(". ", 1)
    assert int(number) == int(decision.name[:4])
    assert f"| {number} | [{title}]({decision.name}) |" in (decision.parent / "README.md").read_text()


def test_every_decision_is_cited_outside_the_index() -> None:
    """Decision 1 is exempt, because it is about the decisions themselves."""
    texts = [path.read_text() for path in find_files(".py", ".md", ".yaml") if path.parent != DECISIONS[0].parent]
    assert [decision.name for decision in DECISIONS[1:] if not any(decision.name in text for text in texts)] == []


def test_pages_cited_in_the_code_exist() -> None:
    files = [path for path in find_files(".py", ".yaml", ".yml") if path != Path(__file__)]
    lines = [line for path in files for line in path.read_text().splitlines() if ".md" in line]
    cited = {name for line in lines for name in PATH_PATTERN.findall(line) if name.endswith(".md")}
    assert cited
    assert [name for name in cited if not (ROOT / name).exists()] == []
