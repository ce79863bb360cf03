"""A process imports only its own service. The architecture's tests keep the services from importing each other."""

import subprocess
import sys


def test_code_that_all_processes_share_imports_no_service() -> None:
    script = (
        "import sys, reglament.cli, reglament.distributed.processes, reglament.demo.attachment; print(*sys.modules)"
    )
    modules = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert [name for name in modules if name.startswith("services.")] == []
