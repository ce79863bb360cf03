#!/bin/sh
# Create a virtual environment with Python 3.15.
#
#   environment.sh FOLDER [PYTHON]   create the environment in FOLDER
#   environment.sh --find [PYTHON]   only print the interpreter that would be used
#
# Without PYTHON, the first suitable interpreter on PATH is used, but an optimised one is preferred: a Python compiled
# without profile-guided optimisation (pyenv's default) needs up to 50% more time.

# Free-threaded builds are not suitable: several dependencies have no wheels for them.
check_suitable='
import ensurepip, sys, sysconfig, venv
if sys.version_info[:2] != (3, 15) or sysconfig.get_config_var("Py_GIL_DISABLED"): sys.exit(1)
'
# Debian and Ubuntu optimise their Python in /usr, but its recorded options do not say so.
check_optimised='
if sys.base_prefix != "/usr" and "--enable-optimizations" not in sysconfig.get_config_var("CONFIG_ARGS"): sys.exit(1)
'

find_python_that_passes() {
    set -f
    IFS=:
    for folder in $PATH; do
        for name in python3 python3.15; do
            [ -x "$folder/$name" ] && "$folder/$name" -c "$1" 2>/dev/null && echo "$folder/$name" && return
        done
    done
    return 1
}

python=${2:-$(find_python_that_passes "$check_suitable$check_optimised" || find_python_that_passes "$check_suitable")}
if ! "$python" -c "$check_suitable" 2>/dev/null; then
    echo "Reglament needs Python 3.15 with the venv module." >&2
    if [ -n "$2" ]; then
        echo "PYTHON=$2 is missing, has another version, or lacks that module." >&2
    else
        echo "If your system has no package for it, install it with uv (uv python install 3.15), pyenv or conda." >&2
    fi
    echo "To use a specific interpreter, run: make PYTHON=/path/to/python3 ..." >&2
    exit 1
fi
if [ "$1" = --find ]; then
    echo "$python"
else
    "$python" -m venv --clear "$1" || { rm -rf "$1"; exit 1; }
fi
