"""The state of the conversation in a case: its messages, and who has to answer."""

from shared.case.case import Case
from shared.case.corrections import EVENT_TYPES_WITH_DOCUMENTS, iter_document_versions
from shared.case.events import CaseEvent
from shared.contracts.conversation import DocumentRemoved, MessagePosted


def list_case_messages(case: Case) -> list[tuple[CaseEvent, MessagePosted]]:
    """Return the messages that the applicant and the office exchanged in a case, oldest first."""
    messages = [(e, e.body) for e in case.events.values() if isinstance(e.body, MessagePosted)]
    return sorted(messages, key=lambda pair: pair[0].version)


def is_applicant_message_unanswered(case: Case) -> bool:
    """Return whether the last message in the case is the applicant's, so that the office owes an answer.

    The experts' questions and the answers to them do not count. Return False if the applicant's data was erased,
    because nobody can read the message any more.
    """
    senders = [body.sender for _, body in list_case_messages(case) if not body.with_expert]
    return senders[-1:] == ["applicant"] and not case.is_erased


def is_anybody_waiting_in_conversation(case: Case) -> bool:
    """Return whether the office owes an answer, or the applicant owes a document or an answer to an expert."""
    to_expert = find_last_message_with_expert(case)
    is_expert_waiting = to_expert is not None and to_expert.sender == "office"
    return (
        is_expert_waiting or is_applicant_message_unanswered(case) or bool(list_documents_awaited_from_applicant(case))
    )


def find_last_message_with_expert(case: Case) -> MessagePosted | None:
    return next((body for _, body in reversed(list_case_messages(case)) if body.with_expert), None)


def list_documents_awaited_from_applicant(case: Case) -> list[str]:
    """Return the codes of the documents that the office asked the applicant to send and still awaits, oldest request first.

    A document whose last file was removed counts as requested, so that the right one can be attached at once.
    """
    requested: dict[str, None] = {}
    for event, before, after in iter_document_versions(case):
        if isinstance(event.body, MessagePosted) and event.body.document:
            requested[event.body.document] = None
        elif isinstance(event.body, DocumentRemoved):
            requested |= {code: None for code, d in before.items() if d.digest and not after[code].digest}
        elif isinstance(event.body, EVENT_TYPES_WITH_DOCUMENTS):
            for document in event.body.documents:
                requested.pop(document.code, None)
    return list(requested)
