"""The command prefix that runs a program in a network namespace of its own."""

import os

IN_EMPTY_NETWORK = ["unshare", "--net", *(["--map-current-user", "--keep-caps"] if os.geteuid() else [])]
