"""A case in the terminal: each action done with its deadline and paragraph, what the applicant is told, what is open."""

from collections.abc import Iterator
from datetime import datetime
from itertools import groupby
from typing import Any

from rich.console import Console

ASIDE = " " * 20


class Show:
    """Prints what is new in each state that it is shown."""

    def __init__(self, console: Console) -> None:
        self.console = console
        self.told: set[tuple[str | None, str | None]] = set()

    def __call__(self, state: dict[str, Any]) -> None:
        if not self.told:
            self._print(f"\n[bold]{state['number']}[/]  {state['procedure']['title']}")
            self._print(f"[dim]{state['provider']['title']}; total due {_format_time(state['total_due'])}[/]\n")
        for _, duplicates in groupby(self._find_new_entries(state), _grouping_key):
            entry, *others = duplicates
            times = f" ×{len(others) + 1}" if others else ""
            self._print_action(entry, times) if "fact" in entry else self._print_message(entry)

    def open_steps(self, state: dict[str, Any]) -> None:
        """Who has to do what now, until when."""
        for step in state["open"]:
            self._print(
                f"{ASIDE}→ {step['title']}\n{ASIDE}  [dim]{step['role_name']}, {until(step)} ({step['paragraph']})[/]"
            )

    def end(self, state: dict[str, Any]) -> None:
        self._print(f"\n[bold]{state['number']}[/]  {state['status']['title']}")
        self._print(f"{_format_benefit(state['given']['gives'])}\n" if state["given"] else "")

    def _find_new_entries(self, state: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """What the system does by itself shows in what it tells."""
        for entry in sorted([*state["timeline"], *state["messages"]], key=_parse_entry_time):
            name = entry.get("fact"), entry.get("id")
            if name not in self.told and entry.get("role") != "system":
                yield entry
            self.told.add(name)

    def _print_action(self, entry: dict[str, Any], times: str) -> None:
        outcome = "" if entry["outcome"] == "done" else f": {entry['outcome'].replace('-', ' ')}"
        mark = "[red]✗[/]" if entry["standing"] == "undid" else "[green]✓[/]"
        self._print(f"{_format_time(entry['at'])}  {mark} {entry['title']}{outcome}{times}")
        due = f", due {_format_time(entry['due'])}" if entry["due"] else ""
        self._print(f"{ASIDE}[dim]{entry['role_name']}{due} ({entry['paragraph']})[/]")

    def _print_message(self, message: dict[str, Any]) -> None:
        self._print(f"{_format_time(message['at'])}  [cyan]✉ {message['title']}[/]")

    def _print(self, line: str) -> None:
        self.console.print(line, highlight=False)


def until(step: dict[str, Any]) -> str:
    """When an open step is due, and each outcome that has a term of its own."""
    terms = [f"until {_format_time(step['due'])}"] if step["due"] else []
    return (
        ", ".join([*terms, *(f"{o['title']} until {_format_time(o['due'])}" for o in step["by_outcome"])]) or "untimed"
    )


def _format_benefit(benefit: dict[str, Any]) -> str:
    """What was granted: how much of it and why so much, or how long it holds."""
    if benefit["last"]:
        return f"{benefit['what']}: last day {benefit['last']}" + (
            f", again from {benefit['renew']}" if benefit["renew"] else ""
        )
    return f"{benefit['what']}: {benefit['sum']}" + (
        f"\n[dim]{benefit['reckoning']}[/]" if benefit["reckoning"] else ""
    )


def _parse_entry_time(entry: dict[str, Any]) -> datetime:
    return datetime.fromisoformat(entry["at"])


def _grouping_key(entry: dict[str, Any]) -> tuple[object, ...]:
    """The same for what several do alike, as members who sign."""
    return tuple(entry.get(key) for key in ("at", "title", "outcome", "role_name", "standing"))


def _format_time(at: str | None) -> str:
    return datetime.fromisoformat(at).strftime("%d.%m.%Y %H:%M") if at else "–"
