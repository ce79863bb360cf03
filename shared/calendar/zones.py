"""Makes `zoneinfo` use the installed `tzdata` package, because the machine's time zone data may be out of date."""

from importlib.metadata import version
from zoneinfo import reset_tzpath

reset_tzpath(())
TZDATA_RELEASE = f"tzdata.{version('tzdata')}"
