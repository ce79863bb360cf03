"""Reads the product's Python files as syntax trees, for the architecture tests."""

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

ROOT = Path(__file__).parents[2]
PRODUCT_FOLDERS = ("services", "shared", "reglament", "deploy")


@dataclass(frozen=True)
class Source:
    """One Python module of the product, with its text and syntax tree."""

    path: Path

    def __str__(self) -> str:
        return str(self.path.relative_to(ROOT))

    @cached_property
    def text(self) -> str:
        return self.path.read_text()

    @property
    def tree(self) -> ast.Module:
        """Not cached: with all trees in memory, the garbage collector takes longer than the parser."""
        return ast.parse(self.text)

    @property
    def module(self) -> str:
        return ".".join(self.path.relative_to(ROOT).with_suffix("").parts)

    def imports(self) -> set[str]:
        """Return the dotted names of everything that the module imports, such as `pathlib.Path`."""
        return set(_find_imports(self.text))

    def functions(self) -> Iterator[ast.FunctionDef | ast.AsyncFunctionDef]:
        for node in ast.walk(self.tree):
            if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
                yield node

    def compared_strings(self) -> set[str]:
        """Return every string literal that is used in a comparison, a lookup, a dictionary or a match."""
        places = (ast.Compare, ast.MatchValue, ast.Subscript, ast.Dict)
        inner = [ast.walk(node) for node in ast.walk(self.tree) if isinstance(node, places)]
        constants = (n for nodes in inner for n in nodes if isinstance(n, ast.Constant))
        return {n.value for n in constants if isinstance(n.value, str)}

    def declared_events(self) -> set[str]:
        """Return a name such as `Contract.Signed` for each event class that an aggregate declares."""
        outer = (node for node in self.tree.body if isinstance(node, ast.ClassDef))
        return {
            f"{cls.name}.{n.name}"
            for cls in outer
            for n in cls.body
            if isinstance(n, ast.ClassDef) and _is_event_class(n)
        }


@cache
def _find_imports(text: str) -> frozenset[str]:
    """Return the imports of a module's text. Many tests ask for them, and the syntax trees are too large to keep."""
    names = set()
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            names |= {f"{node.module}.{alias.name}" for alias in node.names}
    return frozenset(names)


def _is_event_class(cls: ast.ClassDef) -> bool:
    return any(ast.unparse(base).split(".")[-1] in ("Event", "Created", "DomainEvent") for base in cls.bases)


def list_sources(*folders: str, containing: str = "") -> list[Source]:
    """Return the modules in these folders. `containing` skips those without this text, because parsing is slow."""
    candidates = [p for folder in folders for p in sorted((ROOT / folder).rglob("*.py"))]
    sources = [Source(p) for p in candidates if "__pycache__" not in p.parts]
    return [source for source in sources if containing in source.text] if containing else sources


FRONTENDS = ("portal",)
"""Services that use only the public API. They have no event store, topics or events of their own."""


def list_services() -> list[str]:
    """Return the names of the services that publish events."""
    candidates = (p.name for p in (ROOT / "services").iterdir() if p.is_dir() and p.name != "__pycache__")
    return sorted(name for name in candidates if name not in FRONTENDS)


def is_within_packages(name: str, *packages: str) -> bool:
    return any(name == package or name.startswith(f"{package}.") for package in packages)
