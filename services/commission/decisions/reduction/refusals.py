"""Errors of the command that undoes a reduction."""

from shared.refusal import Refused


class NoReductionToUndo(Refused):
    """No satisfied complaint has cancelled this reduction, or it no longer applies."""
