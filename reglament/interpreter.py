"""How a process's Python works under load."""

import gc
import sys

GC_THRESHOLD_OBJECTS = 10_000
"""Objects that come to be and stay, between two collections. Python's 700 let a process under load spend a third of its time
on them, most of it looking again and again through the code and the regulations."""
THREAD_SWITCH_SECONDS = 0.001
"""Seconds after which a thread that computes gives way. With Python's 5 ms a paper's drawing kept the requests beside it waiting
three times as long."""


def tune_after_startup() -> None:
    """What there is by now stays for as long as the process: nobody need look through it for garbage."""
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD_OBJECTS)
    sys.setswitchinterval(THREAD_SWITCH_SECONDS)
