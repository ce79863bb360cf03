"""Compile a Typst template to PDF. Run as a program, this module compiles each job that it reads from standard input.

It imports almost nothing, so that the program starts quickly.
"""

import pickle
import resource
import signal
import sys
from datetime import datetime
from functools import cache
from typing import NamedTuple

from typst import Compiler, Fonts, TypstError

BASE_MEMORY_LIMIT_BYTES = 2 << 30
INPUT_CHARACTERS_PER_EXTRA_CPU_SECOND = 2000
EXTRA_MEMORY_BYTES_PER_INPUT_CHARACTER = 20_000
"""The CPU and memory limits grow with the input, because one document may hold a letter to each person on a long list."""


class CompileJob(NamedTuple):
    """A Typst template and the values to fill in, to be compiled into a PDF. It can read only the files under `root`."""

    template: str
    inputs_json: str
    timestamp: datetime
    root: str
    font_folders: tuple[str, ...]


class CompileError(NamedTuple):
    """A Typst compilation error: its message, and an excerpt of the template that shows the error's position."""

    message: str
    diagnostic: str


@cache
def load_fonts_from_folders(folders: tuple[str, ...]) -> Fonts:
    return Fonts(include_system_fonts=False, include_embedded_fonts=False, font_paths=list(folders))


def compile_pdf(job: CompileJob) -> bytes | CompileError:
    """Compile the job to PDF/A in this process, without limits."""
    try:
        pdf = Compiler(
            job.template.encode(),
            root=job.root,
            font_paths=load_fonts_from_folders(job.font_folders),
            ignore_system_fonts=True,
            sys_inputs={"said": job.inputs_json},
        ).compile(format="pdf", pdf_standards=["a-3a", "ua-1"], timestamp=job.timestamp)
    except TypstError as error:
        return CompileError(error.message, error.diagnostic)
    assert isinstance(pdf, bytes)
    return pdf


def serve_compile_jobs() -> None:
    """Read pickled compile jobs from standard input and write back the results, until the parent closes the pipe.

    The operating system ends the process if a job exceeds its CPU time or memory.
    """
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # no core dumps: personal data must not end up on disk
    _, hard_limit = resource.getrlimit(resource.RLIMIT_DATA)
    while sys.stdin.buffer.peek(1):  # type: ignore[union-attr]
        job, base_cpu_seconds = pickle.load(sys.stdin.buffer)  # noqa: S301 - only the parent writes to this pipe
        size = len(job.inputs_json)
        if hard_limit == resource.RLIM_INFINITY:
            memory = BASE_MEMORY_LIMIT_BYTES + size * EXTRA_MEMORY_BYTES_PER_INPUT_CHARACTER
            resource.setrlimit(resource.RLIMIT_DATA, (memory, hard_limit))
        signal.setitimer(signal.ITIMER_PROF, base_cpu_seconds + size / INPUT_CHARACTERS_PER_EXTRA_CPU_SECOND)
        pickle.dump(compile_pdf(job), sys.stdout.buffer)
        sys.stdout.buffer.flush()
