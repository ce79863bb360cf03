"""Let a caller ask for only some of a case's commands, which saves the dry runs of the others."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated, Literal

from fastapi import Depends, Query

from shared.case.case import Case
from shared.texts.commands import load_command_texts
from shared.web.available_commands.offer import CandidateCommand


@dataclass(frozen=True, slots=True)
class CommandSelection:
    name: str | None
    is_due_only: bool
    is_awaited_conversation_only: bool

    def apply(self, offers: Iterable[CandidateCommand], case: Case) -> list[CandidateCommand]:
        named = [offer for offer in offers if self.name in (None, offer.name)]
        if not self.is_due_only:
            return named
        open_kinds = {None, *(opened.step.kind for opened in case.progress.open_steps)}
        texts = load_command_texts().commands
        return [
            offer for offer in named if (offer.step or offer.step_kind in open_kinds) and not texts[offer.name].routine
        ]


async def read_command_selection(
    command: Annotated[str | None, Query(description="List only the commands of this name")] = None,
    part: Annotated[
        Literal["all", "due"],
        Query(
            description="`due` leaves out routine commands, such as corrections, and those of steps that are not open"
        ),
    ] = "all",
    conversation: Annotated[
        Literal["all", "awaited"],
        Query(description="`awaited` leaves out messages and notes, unless somebody waits for an answer or a document"),
    ] = "all",
) -> CommandSelection:
    return CommandSelection(command or None, part == "due", conversation == "awaited")


SelectedCommands = Annotated[CommandSelection, Depends(read_command_selection)]
