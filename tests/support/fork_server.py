"""A program that imports the product once, and then forks a `reglament` process for each request of `tests.support.cli`.

Its standard input is a socket, on which it first reports its threads and descriptors after the supervisor's imports.

A request has the main function's name, the arguments, variables and working directory as JSON, and four descriptors: the
standard streams, and a socket for the replies. The replies are the process id and, later, the exit code.
"""

import atexit
import gc
import json
import os
import signal
import socket
import sys
import threading
from functools import cache, partial
from importlib import import_module
from pkgutil import resolve_name
from typing import NoReturn
from unittest.mock import patch

import typer.main
from argon2 import PasswordHasher
from fastapi.routing import iter_route_contexts

from deploy.child import exit_with_parent
from reglament.interpreter import tune_interpreter_for_startup
from reglament.stack.spawning import import_service_code
from shared.identity import passwords
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, find_legal_act_folders, load_editions_from_act_folder
from shared.texts.texts import load_problem_texts
from tests.support.root_certificates import PLACES_THAT_CREATE_CONTEXTS, SharedTlsContexts

COMMAND_MODULES = ("reglament.embedded.demo_commands", "reglament.embedded.backup_check", "reglament.stack.start")
LATE_MODULES = (
    "shared.telemetry.recorder",
    "anyio._backends._asyncio",
    "uvicorn.protocols.websockets.websockets_sansio_impl",
)
"""Every server imports these only while it starts."""
MAX_REQUEST_BYTES = 2**20


def serve(requests: socket.socket) -> None:
    """Serve until the test process ends. The processes that are still running are then killed."""
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    while (received := socket.recv_fds(requests, MAX_REQUEST_BYTES, 4))[0]:
        request, descriptors = received[:2]
        if fork_dependent_child() == 0:
            run_and_report(request, descriptors[:3], descriptors[3])
        for descriptor in descriptors:
            os.close(descriptor)


def fork_dependent_child() -> int:
    die_with_parent = exit_with_parent(signal.SIGKILL)
    if (pid := os.fork()) == 0:
        die_with_parent()
    return pid


def run_and_report(request: bytes, streams: list[int], replies: int) -> NoReturn:
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    if (pid := fork_dependent_child()) == 0:
        os.close(replies)
        for number, stream in enumerate(streams):
            os.dup2(stream, number)
            os.close(stream)
        run_command(*json.loads(request))
    try:
        os.write(replies, b"%d" % pid)
        os.write(replies, b"%d" % os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
    finally:
        os._exit(0)


def run_command(main_function: str, arguments: list[str], variables: dict[str, str], working_dir: str) -> NoReturn:
    os.setsid()
    os.chdir(working_dir)
    os.environ.clear()
    os.environ.update(variables)
    sys.argv = ["reglament", *arguments]
    try:
        resolve_name(main_function)()
    except SystemExit as exit_:
        if isinstance(exit_.code, int):
            exit_without_unloading(exit_.code)
        raise
    exit_without_unloading(0)


def exit_without_unloading(code: int) -> NoReturn:
    """End as Python does, but do not free the modules, which takes longer than most commands."""
    threading._shutdown()
    atexit._run_exitfuncs()
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code)


def analyse_routes_once() -> None:
    """Make the APIs of all forked processes borrow routes that are already analysed."""
    from reglament.service_apps import import_service
    from tests.support.apis import build_with_borrowed_routes
    from tests.support.service_apps import APPS

    for name, api in APPS:
        list(iter_route_contexts(api.routes))
        service, _, builder = name.partition(".")
        module = import_service(service)
        setattr(module, builder, partial(build_with_borrowed_routes, getattr(module, builder)))


def fill_caches() -> None:
    """Do once what each forked process would repeat."""
    for folder in find_legal_act_folders(BUILT_IN_LEGAL_ACTS_DIR):
        load_editions_from_act_folder(folder)  # Its cache is keyed by the files' content.
    load_problem_texts()
    typer.main.get_command = cache(typer.main.get_command)
    typer.main.get_command(resolve_name("reglament.cli:app"))
    contexts = SharedTlsContexts()
    for place in PLACES_THAT_CREATE_CONTEXTS:
        patch(place, contexts.create).start()


def main() -> None:
    tune_interpreter_for_startup()
    import_module("reglament.cli")
    import_service_code(demonstration=True)
    opened_count = len(os.listdir("/proc/self/fd")) - 4  # noqa: PTH208 - without the standard streams and the listing
    os.write(0, json.dumps({"threads": threading.active_count(), "opened": opened_count}).encode())
    for module in (*COMMAND_MODULES, *LATE_MODULES):
        import_module(module)
    analyse_routes_once()
    passwords._HASHER = PasswordHasher(time_cost=1, memory_cost=8, parallelism=1)
    fill_caches()
    gc.freeze()
    serve(socket.socket(fileno=os.dup(0)))
