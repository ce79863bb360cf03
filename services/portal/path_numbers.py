"""`number`, the type of a whole number in a page's path. Starlette's `int` fails on thousands of digits."""

from starlette.convertors import IntegerConvertor


class ShortIntegerConvertor(IntegerConvertor):
    regex = "[0-9]{1,9}"
