"""Errors in an uploaded spreadsheet of staff. No error quotes a cell's content, because it may name a person."""

from shared.refusal import Refused
from shared.tables.refusals import TableImportError


class WrongStaffTable(Refused):
    """The staff spreadsheet was not imported, because it has invalid cells. Each is listed, and no account was changed."""

    status = 422
    field = "/file"
    param_names = ("problems",)


class FirstDayTooFar(Refused):
    """The first working day is more than `days` days ahead, and one-time codes must not stay valid for that long."""

    status = 422
    field = "/first_day"
    param_names = ("days",)


class UnknownStaffRole(TableImportError):
    """A role cell in the staff spreadsheet holds neither the code nor the title of a role."""


class RoleNotImportable(TableImportError):
    """A spreadsheet cannot grant this role, because it is for an operator, an applicant or an evaluated state body."""

    param_names = ("role",)


class UnknownStaffOffice(TableImportError):
    """An office cell in the staff spreadsheet holds neither the code nor the title of a provider, an office or a settlement."""


class AmbiguousStaffOffice(TableImportError):
    """Several offices have the title in this cell. `codes` lists the codes of those offices."""

    param_names = ("codes",)


class StaffOfficeMissing(TableImportError):
    """The row's role must be granted at a specific office, but the row names no office."""

    param_names = ("role",)


class RoleHasNoOffice(TableImportError):
    """The row names an office, but its role applies to the whole installation and cannot be limited to one office."""

    param_names = ("role",)


class RoleUnusedAtOffice(TableImportError):
    """No procedure uses the row's role at the row's office. `roles` lists the roles that are used there."""

    param_names = ("role", "roles")


class PostNeedsItsSettlement(TableImportError):
    """The row names a post such as akim, but no settlement that has this post, or two different settlements."""


class IinRepeatedWithOtherName(TableImportError):
    """An earlier row has the same IIN with a different name. `other` is the address of that row's IIN cell."""

    param_names = ("other",)
