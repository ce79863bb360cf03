"""Finds references to unknown steps and outcomes in a procedure."""

from collections.abc import Iterator, Mapping
from typing import Any

from pydantic import BaseModel

from shared.procedure.basics import StepPrecondition
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import YamlKeyPath


def find_broken_references(model: BaseModel, steps: Mapping[str, tuple[str, ...]]) -> Iterator[tuple[YamlKeyPath, str]]:
    """Yield the key path and an error message for each reference to an unknown step or outcome.

    `steps` maps each existing step code to its possible outcomes.
    """
    for loc, value in _iter_nested_values(model, ()):
        if isinstance(value, StepPrecondition) and value.step in steps:
            outcomes = steps[value.step]
            if value.outcome and value.outcome not in outcomes:
                message = "{written}: a step of this kind never ends {outcome}; write one of: {known}"
                yield loc, translate_message(message, written=str(value), outcome=value.outcome, known=outcomes)
        elif isinstance(value, StepPrecondition):
            message = "{written}: there is no step {step}; available: {known}"
            yield loc, translate_message(message, written=str(value), step=value.step, known=steps)
        elif value and loc[-1:] in (("first",), ("latest",), ("parts_from",)) and value not in steps:
            yield loc, translate_message("there is no step {step}; available: {known}", step=value, known=steps)


def _iter_nested_values(value: Any, loc: tuple[str | int, ...]) -> Iterator[tuple[tuple[str | int, ...], Any]]:
    """Yield the value and all values nested in it, each with its key path as written in the YAML file."""
    yield loc, value
    if isinstance(value, BaseModel) and not isinstance(value, StepPrecondition):
        for name, field in type(value).model_fields.items():
            yield from _iter_nested_values(getattr(value, name), (*loc, field.alias or name))
    elif isinstance(value, tuple):
        for i, item in enumerate(value):
            yield from _iter_nested_values(item, (*loc, i))
