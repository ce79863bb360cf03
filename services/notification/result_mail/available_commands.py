"""Offers the applicant the command to request the case's result by e-mail, or to cancel that request."""

from services.notification.mail.contact import load_applicant_contact
from services.notification.mail.result_rules import get_result_mail_state
from services.notification.result_mail.api import choose_result_by_email
from services.notification.result_mail.refusals import ApplicantHasNoEmail
from shared.case.case import Case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands.offer import CandidateCommand


async def build_choose_result_by_email_command(work: UnitOfWork, case: Case) -> CandidateCommand:
    """Return the command that requests the case's result by e-mail, or that cancels a pending request.

    The command is offered even if the applicant has no e-mail address. Its error then explains how to add one.
    """
    path_params = {"application": case.application}
    if get_result_mail_state(case, work.now) == "asked":
        return CandidateCommand(
            "stop-mailing-result", choose_result_by_email, path_params, {"wanted": False}, example={"wanted": False}
        )
    address = (await load_applicant_contact(work, case)).email
    return CandidateCommand(
        "mail-result",
        choose_result_by_email,
        path_params,
        {"wanted": True},
        summary_values={"recipient": _mask_email_address_from_account(case, address)} if address else {},
        example_refusals=(ApplicantHasNoEmail,),
    )


def _mask_email_address_from_account(case: Case, address: str) -> str:
    """Mask an e-mail address that comes from the applicant's account, because clerks must not learn it.

    An address from the application itself is returned in full, so that a typo can be noticed.
    """
    if address == (case.corrected_fields.get("applicant.email") or case.registered.applicant.email.text):
        return address
    return f"{address[0]}•••@{address.rpartition('@')[2]}"
