"""The limit of this process's descriptors, lowered for a while: who is started within has it too."""

import os
import resource
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def limit_open_files(limit: int) -> Iterator[None]:
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))


@contextmanager
def exhaust_connection_capacity() -> Iterator[None]:
    """None may stay open any more; there is room for some fifty that come and go."""
    descriptors = [os.open(os.devnull, os.O_RDONLY)]
    try:
        while descriptors[-1] < 200:
            descriptors.append(os.open(os.devnull, os.O_RDONLY))
        with limit_open_files(descriptors[-1] + descriptors[-1] // 4):
            yield
    finally:
        for descriptor in descriptors:
            os.close(descriptor)
