"""Temporarily lower this process's file descriptor limit. Child processes started meanwhile inherit it."""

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
    """Use up descriptors until no long-lived connection is allowed. About fifty remain for short requests."""
    descriptors = [os.open(os.devnull, os.O_RDONLY)]
    try:
        while descriptors[-1] < 200:
            descriptors.append(os.open(os.devnull, os.O_RDONLY))
        with limit_open_files(descriptors[-1] + descriptors[-1] // 4):
            yield
    finally:
        for descriptor in descriptors:
            os.close(descriptor)
