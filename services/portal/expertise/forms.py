"""What the institute's forms need beyond a command's generic form: the colleagues' work beside it, and a draft."""

import asyncio
from collections.abc import Mapping
from uuid import uuid4

from starlette.responses import JSONResponse, Response

from services.portal.cases.conversation import fetch_conversation
from services.portal.cases.examination import EXPERTISE_API_PATH, STAFFING_COMMANDS, fetch_examination, fetch_workloads
from services.portal.form_types import SubmittedForm
from services.portal.visit import PortalRequestContext

DRAFT_KIND_BY_COMMAND = {"opine": "opinion", "conclude": "conclusion"}
DRAFT_DIGEST_INPUT = "replaces"
"""The hidden input that says from which draft or opinion the form's values come. It stays with them after a refusal."""
DRAFTED_FIELDS = ("points", "comments", "recommended", "words", "report")
FINDINGS_COMMANDS = (*DRAFT_KIND_BY_COMMAND, "correct-conclusion")
FORM_TEMPLATE_BY_COMMAND = {
    **dict.fromkeys(FINDINGS_COMMANDS, "expertise/findings_form.html"),
    **dict.fromkeys(STAFFING_COMMANDS, "expertise/staffing_form.html"),
}


async def fetch_institute_form_context(
    visit: PortalRequestContext, command: str, application: str
) -> dict[str, object]:
    if command in STAFFING_COMMANDS:
        return await fetch_workloads(visit)
    if command not in FINDINGS_COMMANDS:
        return {}
    examination, conversation = await asyncio.gather(
        fetch_examination(visit, application), fetch_conversation(visit, application)
    )
    return {"examination": examination, "conversation": conversation, "draft_kind": DRAFT_KIND_BY_COMMAND.get(command)}


async def is_draft_unchanged(visit: PortalRequestContext, command: str, submitted: SubmittedForm) -> bool:
    """Return whether this form saved the expert's latest draft. The command's defaults have then only followed the form."""
    if command not in DRAFT_KIND_BY_COMMAND:
        return False
    examination = await fetch_examination(visit, visit.request.path_params["application"])
    digest = examination["form_digests"].get(DRAFT_KIND_BY_COMMAND[command]) if examination else None
    return submitted.get(DRAFT_DIGEST_INPUT) == [digest]


async def keep_draft(
    visit: PortalRequestContext, command: str, body: Mapping[str, object], replaces: str | None
) -> Response:
    """Keep a form's values as the expert's draft. The page's script, which saves by itself, gets the next `replaces`."""
    kind, application = DRAFT_KIND_BY_COMMAND[command], visit.request.path_params["application"]
    draft = {"of": kind, "replaces": replaces, **{name: body[name] for name in DRAFTED_FIELDS if name in body}}
    await visit.api.send_command("PUT", f"{EXPERTISE_API_PATH}/expertises/{application}/draft", uuid4().hex, json=draft)
    if "autosave" in visit.request.query_params:
        examination = await visit.api.read("/api/expertise/v1/expertises/{application}", application=application)
        return JSONResponse({"replaces": examination["form_digests"][kind]})
    return visit.redirect_with_message(visit.translate("expert-draft-kept"), visit.request.url.path)
