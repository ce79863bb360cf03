"""Run a command in a pseudo-terminal and answer each prompt when it appears, as a person would."""

import os
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path


def run_in_terminal(command: Sequence[str | Path], answers: Mapping[str, str], home: Path) -> str:
    """Run the command and return all of its output.

    `answers` maps a word of each prompt to the reply, in prompt order.
    """
    terminal, childs_end = os.openpty()
    streams = dict.fromkeys(("stdin", "stdout", "stderr"), childs_end)
    child = subprocess.Popen(["setsid", "--ctty", *command], env={**os.environ, "REGLAMENT_HOME": str(home)}, **streams)
    os.close(childs_end)
    output, pending_answers = "", list(answers.items())
    try:
        while chunk := os.read(terminal, 4096).decode():
            output += chunk
            if pending_answers and pending_answers[0][0] in output.rpartition("\n")[2] and output.endswith(": "):
                os.write(terminal, f"{pending_answers.pop(0)[1]}\n".encode(errors="surrogateescape"))
    except OSError:  # the terminal closes when the command exits
        pass
    finally:
        os.close(terminal)
        child.wait()
    return output
