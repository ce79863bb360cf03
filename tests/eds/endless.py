"""A check that never ends. It has a module of its own, because each new worker process must import it."""


def loop_forever(*_: object) -> None:
    while True:
        pass
