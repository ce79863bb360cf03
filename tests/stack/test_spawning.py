"""A test that the code which the supervisor preloads before forking holds nothing that processes cannot share."""

import subprocess
import sys

IMPORT_SCRIPT = """
import os, sys, threading
before = set(os.listdir("/proc/self/fd"))
import reglament.cli, reglament.distributed.processes, reglament.demo.attachment
print(threading.active_count(), len(set(os.listdir("/proc/self/fd")) - before))
"""


class TestWhenTheCodeIsLoaded:
    def test_preloading_starts_no_thread_and_opens_no_file_or_connection(self) -> None:
        result = subprocess.run([sys.executable, "-c", IMPORT_SCRIPT], capture_output=True, text=True)
        assert result.stdout.split() == ["1", "0"], result.stderr
