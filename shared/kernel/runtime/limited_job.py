"""The program that `limited_subprocess.py` starts. It imports little, because it starts anew for every uploaded file."""

import json
import os
import pickle
import resource
import sys
from functools import partial
from threading import Thread

from shared.kernel.runtime.niceness import lower_process_priority


def main(memory: str, seconds: str) -> None:
    lower_process_priority()
    job: partial[None] = pickle.load(sys.stdin.buffer)  # noqa: S301 - only the parent process writes to this pipe
    Thread(target=_exit_with_parent, daemon=True).start()
    resource.setrlimit(resource.RLIMIT_AS, (int(memory), int(memory)))
    # only the soft limit's signal can be distinguished from a kill
    _, hard_limit = resource.getrlimit(resource.RLIMIT_CPU)
    resource.setrlimit(resource.RLIMIT_CPU, (int(seconds), hard_limit))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # no core dumps: the input must not end up on disk
    try:
        job(partial(_write_message_to_parent, "told"))
    except MemoryError:
        _write_message_to_parent("gave-up")
    except Exception as error:
        from shared.telemetry.log import describe_failure

        _write_message_to_parent("failed", describe_failure(error))
    else:
        _write_message_to_parent("done")


def _write_message_to_parent(*message: object) -> None:
    sys.stdout.write(json.dumps(message, default=str) + "\n")
    sys.stdout.flush()


def _exit_with_parent() -> None:
    """Exit when the parent process is gone.

    The parent writes nothing more to stdin, so the read returns only at EOF.
    """
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
