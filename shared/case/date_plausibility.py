"""A slip in the year: a day that nobody means who states it today."""

from datetime import datetime, timedelta
from functools import cache
from pathlib import Path

import yaml

from shared.case.refusals import FarFromNow


def require_plausible_date(stated: datetime, now: datetime, field: str) -> None:
    """What this field of a command states. Raises FarFromNow, in whichever direction."""
    if abs(stated - now) > _load_max_distance():
        raise FarFromNow(stated=stated, now=now.astimezone(stated.tzinfo)).for_field(field)


@cache
def _load_max_distance() -> timedelta:
    return timedelta(days=yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text())["farthest_days"]["value"])
