"""Compile documents in subprocesses with limits on CPU time and memory.

A template that passed its test with sample values may loop almost for ever on real ones, and a thread cannot be
stopped. The subprocesses are reused, because starting one costs more than compiling a typical document.
"""

import atexit
import pickle
import signal
import sys
from collections import deque
from contextlib import suppress
from functools import cache
from subprocess import DEVNULL, PIPE, Popen
from threading import Event, Thread

from shared.documents import typst_compiler
from shared.documents.typst_compiler import CompileError, CompileJob
from shared.kernel.runtime.cores import count_usable_cores
from shared.kernel.runtime.limited_subprocess import PROJECT_ROOT, SubprocessFailed
from shared.refusal import Refused

BASE_CPU_LIMIT_SECONDS = 5.0
"""The CPU time limit for compiling a short document. A normal one needs about a hundredth of this."""
MAX_IDLE_PROCESSES = min(max(count_usable_cores(), 2), 8)
"""How many compiler subprocesses are kept for reuse: one per core, so that many documents can be rendered in parallel."""
SURPLUS_PROCESS_IDLE_TIMEOUT_SECONDS = 30.0
"""How long the idle subprocesses are kept after the last document. Then all but one are stopped to free their memory."""
MAX_INPUT_CHARACTERS_TO_REUSE_PROCESS = 100_000
"""A subprocess that has compiled a document with more input than this is stopped, to free its memory."""
LIMIT_EXCEEDED_EXIT_CODES = -signal.SIGPROF, -signal.SIGABRT
"""Exit codes of a subprocess that ran out of CPU time or memory."""
COMPILER_COMMAND = (
    sys.executable,
    "-c",
    f"from {typst_compiler.__name__} import serve_compile_jobs; serve_compile_jobs()",
)

_idle_processes: deque[Popen[bytes]] = deque()
_process_became_idle_event = Event()


class DocumentExceededLimits(Refused, code="paper-takes-too-much"):
    """Rendering the document exceeded its time or memory limit, probably because of a loop in its template."""


def compile_in_subprocess(job: CompileJob) -> bytes | CompileError:
    """Compile a Typst document in a subprocess. This blocks until the result is ready, so call it in a thread.

    Raises DocumentExceededLimits.
    """
    process = _take_idle_process_or_start_one()
    assert process.stdin
    assert process.stdout
    try:
        pickle.dump((job, BASE_CPU_LIMIT_SECONDS), process.stdin)
        process.stdin.flush()
        result: bytes | CompileError = pickle.load(process.stdout)  # noqa: S301 - it comes from our own subprocess
    except EOFError, OSError, pickle.UnpicklingError:
        raise (
            DocumentExceededLimits if _stop_process(process) in LIMIT_EXCEEDED_EXIT_CODES else SubprocessFailed
        ) from None
    if len(_idle_processes) < MAX_IDLE_PROCESSES and len(job.inputs_json) <= MAX_INPUT_CHARACTERS_TO_REUSE_PROCESS:
        _idle_processes.append(process)
        _process_became_idle_event.set()
        _start_thread_that_stops_idle_processes()
    else:
        _stop_process(process)
    return result


def _take_idle_process_or_start_one() -> Popen[bytes]:
    """Return an idle subprocess that is still alive, or else start one."""
    with suppress(IndexError):
        while (process := _idle_processes.pop()).poll() is not None:
            _stop_process(process)
        return process
    # A new session keeps Ctrl-C in the terminal from reaching the subprocess.
    return Popen(  # noqa: S603
        COMPILER_COMMAND, cwd=PROJECT_ROOT, stdin=PIPE, stdout=PIPE, stderr=DEVNULL, start_new_session=True
    )


def _stop_process(process: Popen[bytes]) -> int:
    """Close the subprocess's input, which ends it, and return its exit code."""
    process.communicate()
    return process.returncode


@cache
def _start_thread_that_stops_idle_processes() -> None:
    def stop_surplus_processes_forever() -> None:
        while True:
            if _process_became_idle_event.wait(SURPLUS_PROCESS_IDLE_TIMEOUT_SECONDS):
                _process_became_idle_event.clear()
            else:
                _stop_idle_processes(keep=1)

    Thread(target=stop_surplus_processes_forever, name="surplus-compilers", daemon=True).start()


@atexit.register
def _stop_idle_processes(keep: int = 0) -> None:
    with suppress(IndexError):  # another thread took the last one
        while len(_idle_processes) > keep:
            _stop_process(_idle_processes.popleft())
