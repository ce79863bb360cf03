"""Response bodies that describe the installation's backups."""

from datetime import datetime

from pydantic import BaseModel, Field

from shared.kernel.store.restoration import RestorationState


class BackupResponse(BaseModel):
    """A full backup that `reglament backup` completed. Reglament does not check whether the backup's files still exist."""

    taken_at: datetime = Field(description="System time")
    age_seconds: int
    is_encrypted: bool
    is_overdue: bool = Field(description="Whether it is older than a nightly backup can be")


class BackupStatusResponse(BaseModel):
    """The installation's most recent backup. Backups made with tools other than `reglament backup` are not known."""

    last: BackupResponse | None = Field(description="Null if no backup is recorded")


class RestorationResponse(BaseModel):
    """Whether the installation was restored from a backup, and therefore sends nothing to people or agencies."""

    state: RestorationState | None = Field(
        description="`unconfirmed` until the operator confirms that it replaces the original, and `copy` for a copy that is"
        " only for trials. Null otherwise."
    )
