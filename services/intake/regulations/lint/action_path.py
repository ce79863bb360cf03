"""Calculate how long a case takes on its path through a procedure's actions, from their time limits."""

from dataclasses import dataclass, field

from shared.procedure.format import PrescribedAction, Procedure, TimeLimitStartPoint


@dataclass(frozen=True)
class ProcedureDurationCalculator:
    """Calculates how long a procedure's actions take in total, by combining their time limits.

    - `since`: the point from which the total is counted, such as receipt of the application.
    - `durations`: each action's time limit, in one common unit and counted from that action's own start.

    An action that is missing from `durations` counts as zero. So does the period of a call for applications.
    """

    procedure: Procedure
    since: TimeLimitStartPoint
    durations: dict[str, int]
    _ends: dict[str, int | None] = field(default_factory=dict)

    def compute_sequential_duration(self) -> int:
        """Return how long the procedure takes from the starting point if all its actions run one after another."""
        return sum(
            count
            for code, count in self.durations.items()
            if self.compute_action_end_offset(self._find_action(code)) is not None
        )

    def compute_critical_path_duration(self) -> int:
        """Return the duration until the last action ends, if parallel actions run at the same time."""
        return max((self.compute_action_end_offset(self._find_action(code)) or 0 for code in self.durations), default=0)

    def copy_with_action_duration(self, code: str, count: int) -> ProcedureDurationCalculator:
        """Return a copy of this calculator in which one action has a different duration."""
        return ProcedureDurationCalculator(self.procedure, self.since, self.durations | {code: count})

    def _find_action(self, code: str) -> PrescribedAction:
        return next(a for a in self.procedure.actions if a.code == code)

    def compute_action_end_offset(self, action: PrescribedAction) -> int | None:
        """Return the time from the starting point to the end of the action, or None if the action does not follow that
        point.
        """
        if action.code not in self._ends:
            self._ends[action.code] = 0  # a moment within the action itself adds nothing
            start = self._compute_action_start_offset(action)
            self._ends[action.code] = None if start is None else start + self.durations.get(action.code, 0)
        return self._ends[action.code]

    def _compute_action_start_offset(self, action: PrescribedAction) -> int | None:
        if action.runs_from and self._is_start_of_total_time_limit(action.runs_from):
            return 0
        predecessors = [self.procedure.steps[code][0] for code in _list_steps_preceding_action(action)]
        if not predecessors:
            return 0 if self.since.moment == "receipt" else None
        return max((end for end in map(self.compute_action_end_offset, predecessors) if end is not None), default=None)

    def _is_start_of_total_time_limit(self, moment: TimeLimitStartPoint) -> bool:
        return (
            moment == self.since
            or _get_time_limit_start_step(moment) == _get_time_limit_start_step(self.since) is not None
        )


def _get_time_limit_start_step(moment: TimeLimitStartPoint | None) -> str | None:
    return (moment.first or moment.latest) if moment else None


def _list_steps_preceding_action(action: PrescribedAction) -> list[str]:
    """Return the codes of the steps that must finish before an action begins.

    If the action's time limit starts from a named step, return that step. Otherwise return the steps of other actions
    that this action waits for.
    """
    if action.runs_from and action.runs_from.moment != "ready":
        step = _get_time_limit_start_step(action.runs_from)
        return [step] if step else []
    own_steps = {s.code for s in action.steps}
    return [a.step for s in action.steps for a in s.after if a.step not in own_steps]
