"""Unpack Debian's packages without installing them, which would start public services."""

import re
import subprocess
from pathlib import Path


def unpack_packages(folder: Path, *names: str) -> None:
    """Also unpack the libraries that this machine lacks."""
    plan = subprocess.check_output(["apt-get", "install", "--simulate", "--no-install-recommends", *names], text=True)
    subprocess.run(["apt-get", "download", *{*names, *re.findall(r"(?m)^Inst (lib\S+)", plan)}], cwd=folder, check=True)
    for package in folder.glob("*.deb"):
        subprocess.run(["dpkg", "-x", package, folder], check=True)
