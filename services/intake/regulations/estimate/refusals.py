"""Why an estimate cannot be made."""

from shared.refusal import Refused


class EstimateLacksFigure(Refused):
    """The operator has not entered today's value of a figure that the calculation reads."""

    param_names = ("figure",)
