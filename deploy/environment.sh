#!/bin/sh
# Create a virtual environment with Python 3.11 to 3.14.
#
#   environment.sh FOLDER [PYTHON]   create the environment in FOLDER
#   environment.sh --find [PYTHON]   only print the interpreter that would be used
#
# Without PYTHON, the fastest suitable interpreter on PATH is used. Speed matters: a Python compiled without
# profile-guided optimisation (pyenv's default) needs about 50% more time for everything.

# Free-threaded builds are not suitable: several dependencies have no wheels for them.
check_suitable='
import ensurepip, sys, sysconfig, venv
if not (3, 11) <= sys.version_info[:2] <= (3, 14) or sysconfig.get_config_var("Py_GIL_DISABLED"): sys.exit(1)
'
print_speed="$check_suitable"'
import time
def fibonacci(n): return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)
def seconds(): start = time.process_time(); fibonacci(18); return time.process_time() - start
print(min(seconds() for _ in range(30)), sys._base_executable)
'

find_fastest_python() {
    set -f
    IFS=:
    for round in 1 2; do # measure twice, because other programs may disturb one measurement
        for folder in $PATH; do
            for name in python3 python3.11 python3.12 python3.13 python3.14; do
                [ -x "$folder/$name" ] && "$folder/$name" -c "$print_speed" 2>/dev/null
            done
        done
    done | LC_ALL=C sort -g | head -n 1 | cut -d " " -f 2-
}

python=${2:-$(find_fastest_python)}
if ! "$python" -c "$check_suitable" 2>/dev/null; then
    echo "Reglament needs Python 3.11 to 3.14 with the venv module." >&2
    if [ -n "$2" ]; then
        echo "PYTHON=$2 is missing, has another version, or lacks that module." >&2
    else
        echo "On Debian 12 or Ubuntu 24.04 and later, run: sudo apt-get update && sudo apt-get install python3-venv" >&2
    fi
    echo "To use a specific interpreter, run: make PYTHON=/path/to/python3 ..." >&2
    exit 1
fi
if [ "$1" = --find ]; then
    echo "$python"
else
    "$python" -m venv --clear "$1" || { rm -rf "$1"; exit 1; }
fi
