"""Time zones by the release of their data that is installed with us: that of the machine may not know the last changes."""

from importlib.metadata import version
from zoneinfo import reset_tzpath

reset_tzpath(())
TZDATA_RELEASE = f"tzdata.{version('tzdata')}"
