"""The registration, dates and voters of the sample case that several benchmarks run."""

from datetime import datetime, timedelta
from itertools import count

from services.intake.cases.application.commands import RegisterApplication
from shared.identity.number import compute_check_digit
from tests.benchmarks.town import PROCEDURE

VOTER_HANDLES = ("chair", "deputy", "member-1")
SHEETS_BY_DOCUMENT = {"application-form": 2, "identity": 1, "business-plan": 20, "no-tax-arrears": 1}
BODIES = 32
"""Number of commissions that share the cases."""
RECEIVED_AT = datetime.fromisoformat("2019-11-25T10:00:00+06:00")
_NUMBERS = map("{:011d}".format, count(70010130000))


def build_registration(number: str) -> RegisterApplication:
    """Return the registration that a clerk would enter for the applicant with this IIN."""
    applicant = {"kind": "entrepreneur", "number": number, "name": "Алия Серікқызы", "phone": "+77015550123"}
    return RegisterApplication.model_validate(
        {
            "procedure": PROCEDURE,
            "receipt": RECEIVED_AT,
            "at": RECEIVED_AT + timedelta(minutes=10),
            "applicant": {**applicant, "email": "aliya@example.kz", "language": "kk"},
            "project": {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"},
            "consent": True,
            "documents": [{"code": code, "sheets": sheets} for code, sheets in SHEETS_BY_DOCUMENT.items()],
        }
    )


def next_unused_iin() -> str:
    """Return a valid IIN that has not been used in this run."""
    return next(f"{digits}{last}" for digits in _NUMBERS if (last := compute_check_digit(digits)) is not None)
