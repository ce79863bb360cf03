"""Tune Python's garbage collector and thread switching, so that a process performs well under heavy load."""

import gc
import sys

GC_THRESHOLD_OBJECTS = 10_000
"""Net number of new objects between two garbage collections.

With Python's default of 700, a loaded process spent a third of its time in the collector, mostly rescanning code and
regulations.
"""
STARTUP_GC_THRESHOLD_OBJECTS = 200_000
"""The garbage collector's threshold while a process imports its code. It is high because imports create almost no garbage."""
THREAD_SWITCH_SECONDS = 0.001
"""How long a CPU-bound thread may hold the GIL.

With Python's default of 5 ms, rendering a document made concurrent requests wait three times as long.
"""


def tune_interpreter_for_startup() -> None:
    """Collect garbage rarely until `tune_interpreter_after_startup`, which makes importing the services faster."""
    gc.set_threshold(STARTUP_GC_THRESHOLD_OBJECTS)


def tune_interpreter_after_startup() -> None:
    """Exclude the objects loaded so far from garbage collection, and apply the GC and thread settings."""
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD_OBJECTS)
    sys.setswitchinterval(THREAD_SWITCH_SECONDS)
