"""Terminal view of a case: completed actions with deadlines and legal paragraphs, messages to the applicant, and open
steps.
"""

from collections.abc import Iterator
from datetime import datetime
from itertools import groupby
from typing import Any

from rich.console import Console

ASIDE = " " * 20
"""Indent of the detail lines under a timeline entry."""


class Show:
    """Timeline printer. Call it with each new state of a case, and it prints the entries not printed before."""

    def __init__(self, console: Console) -> None:
        self.console = console
        self.told: set[tuple[str | None, str | None]] = set()

    def __call__(self, state: dict[str, Any]) -> None:
        if not self.told:
            self._print_line(f"\n[bold]{state['number']}[/]  {state['procedure']['title']}")
            self._print_line(
                f"[dim]{state['provider']['title']}; final deadline {_format_time(state['total_due'])}[/]\n"
            )
        for _, duplicates in groupby(self._find_unprinted_timeline_entries(state), _get_timeline_action_grouping_key):
            entry, *others = duplicates
            times = f" ×{len(others) + 1}" if others else ""
            self._print_action(entry, times) if "fact" in entry else self._print_message(entry)

    def open_steps(self, state: dict[str, Any]) -> None:
        """Print each open step with its responsible role and deadline."""
        for step in state["open"]:
            self._print_line(
                f"{ASIDE}→ {step['title']}\n{ASIDE}  [dim]{step['role_name']}, {until(step)}{format_paragraph_note(step)}[/]"
            )

    def end(self, state: dict[str, Any]) -> None:
        """Print the final status of the case and the benefit granted, if any."""
        self._print_line(f"\n[bold]{state['number']}[/]  {state['status']['title']}")
        self._print_line(f"{_format_benefit(state['given']['gives'])}\n" if state["given"] else "")

    def _find_unprinted_timeline_entries(self, state: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """Yield the timeline entries that have not been printed yet, in time order.

        Automatic actions are skipped, because the messages that they send to the applicant are printed instead.
        """
        for entry in sorted([*state["timeline"], *state["messages"]], key=_parse_entry_time):
            name = entry.get("fact"), entry.get("id")
            if name not in self.told and entry.get("role") != "system":
                yield entry
            self.told.add(name)

    def _print_action(self, entry: dict[str, Any], times: str) -> None:
        outcome = "" if entry["outcome"] == "done" else f": {entry['outcome'].replace('-', ' ')}"
        mark = "[red]✗[/]" if entry["standing"] == "undid" else "[green]✓[/]"
        self._print_line(f"{_format_time(entry['at'])}  {mark} {entry['title']}{outcome}{times}")
        due = f", due {_format_time(entry['due'])}" if entry["due"] else ""
        self._print_line(f"{ASIDE}[dim]{entry['role_name']}{due}{format_paragraph_note(entry)}[/]")

    def _print_message(self, message: dict[str, Any]) -> None:
        self._print_line(f"{_format_time(message['at'])}  [cyan]✉ {message['title']}[/]")

    def _print_line(self, line: str) -> None:
        self.console.print(line, highlight=False)


def until(step: dict[str, Any]) -> str:
    """Format the deadline of a step that is not done yet, as "until <time>".

    A step can have a separate deadline for one of its outcomes, such as a refusal. Those deadlines are listed too.
    """
    terms = [f"until {_format_time(step['due'])}"] if step["due"] else []
    return (
        ", ".join([*terms, *(f"{o['title']} until {_format_time(o['due'])}" for o in step["by_outcome"])]) or "untimed"
    )


def format_paragraph_note(step: dict[str, Any]) -> str:
    """Return the legal paragraph behind a step, in brackets, or an empty string if no legal text prescribes the step."""
    return f" ({step['paragraph']})" if step["paragraph"] else ""


def _format_benefit(benefit: dict[str, Any]) -> str:
    """Format a granted benefit: its amount and calculation, or its period of validity."""
    if benefit["last"]:
        return f"{benefit['what']}: last day {benefit['last']}" + (
            f", again from {benefit['renew']}" if benefit["renew"] else ""
        )
    return f"{benefit['what']}: {benefit['sum']}" + (
        f"\n[dim]{benefit['reckoning']}[/]" if benefit["reckoning"] else ""
    )


def _parse_entry_time(entry: dict[str, Any]) -> datetime:
    return datetime.fromisoformat(entry["at"])


def _get_timeline_action_grouping_key(entry: dict[str, Any]) -> tuple[object, ...]:
    """Return the key by which timeline entries are grouped when several people perform the same action.

    For example, the entries of all members who sign one protocol get the same key.
    """
    return tuple(entry.get(key) for key in ("at", "title", "outcome", "role_name", "standing"))


def _format_time(at: str | None) -> str:
    return datetime.fromisoformat(at).strftime("%d.%m.%Y %H:%M") if at else "–"
