"""Prefills the form with which a clerk rejects an application because documents are missing.

The values come from what the clerk has already typed into the registration form.
"""

from services.portal.api_types import AvailableCommandResponse
from services.portal.form_types import FormValue, SubmittedForm
from services.portal.forms import list_chosen_files


def prefill_missing_documents_form(
    register: AvailableCommandResponse, submitted: SubmittedForm
) -> dict[str, list[FormValue]]:
    """Return the initial values of the form that turns an application away: the applicant and the missing documents.

    A required document counts as missing if the registration form had neither a number of sheets nor a file for it.
    """

    def is_document_provided(code: str) -> bool:
        sheets, kept, scans = (submitted.get(f"documents.{code}.{part}", []) for part in ("sheets", "kept", "scan"))
        return any(count.strip("0 ") for count in sheets) or bool(kept or list_chosen_files(scans))

    options = register["form"]["properties"]["documents"]["items"]["oneOf"]
    return {
        **{name: submitted.get(f"applicant.{name}", []) for name in ("number", "name")},
        "missing": [
            option["const"] for option in options if option["needed"] and not is_document_provided(option["const"])
        ],
    }
