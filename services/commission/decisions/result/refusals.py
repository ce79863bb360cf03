"""Errors for preparing, signing, registering or reading result documents."""

from shared.refusal import NotFound, Refused


class ResultDocumentsNotReady(NotFound, code="no-result-yet"):
    """The application's result documents have not been prepared yet or, for the applicant, not been issued yet."""


class ResultDocumentsChanged(Refused, code="papers-changed"):
    """The result documents cannot be signed, because the digests in the request do not match the current documents."""


class AccountNeedsSecondOfficial(Refused):
    """The official who typed the applicant's account into the result cannot also release it."""

    is_temporary = True
