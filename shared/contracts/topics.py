"""The registry of integration events: each event's Kafka topic, publishers and consumers."""

from dataclasses import dataclass
from functools import cache

from pydantic_core import from_json

from shared.contracts import (
    case,
    commission,
    complaints,
    conversation,
    delivery,
    demands,
    disclosures,
    expertise,
    hearing,
    intake,
    kept_sums,
    money,
    notification,
    obligations,
    offices,
    payment_details,
    payment_orders,
    people,
    questions,
    recalculations,
    result,
    result_mail,
    revocations,
    scoring,
    successors,
    takeover,
)
from shared.contracts.common import PublicFact
from shared.contracts.services import SERVICES as SERVICES

OWNED: dict[str, tuple[type[PublicFact], ...]] = {
    "intake": (
        intake.EditionPublished,
        intake.CalendarPublished,
        intake.CalendarAmended,
        intake.ApplicationRegistered,
        intake.AnyRegistered,
        intake.RegistrationCorrected,
        payment_details.ApplicantDetailsGiven,
        intake.CorrectionsAsked,
        intake.PackageCorrected,
        intake.PapersBrought,
        conversation.MessagePosted,
        conversation.DocumentReplaced,
        conversation.DocumentRemoved,
        conversation.FileUploaded,
        complaints.ComplaintRegistered,
        complaints.ComplaintPassedOn,
        complaints.ComplaintExtended,
        complaints.ComplaintDecided,
        complaints.ComplaintDecisionRetracted,
        questions.QuestionAsked,
        questions.QuestionAnswered,
        people.PeopleProposed,
        people.PeopleListed,
        people.PersonStruck,
        intake.ExecutorAssigned,
        intake.AbsencesRecorded,
        intake.ChecklistAnswered,
        intake.ApplicationAdmitted,
        intake.ApplicationRefused,
        intake.MaterialsSent,
        intake.WithdrawalRequested,
        hearing.ApplicantObjected,
        hearing.HearingWaived,
        intake.RepresentativeNamed,
        successors.DecisionCancelled,
        revocations.RevocationIntended,
        revocations.RevocationNoticeDelivered,
        revocations.RevocationDropped,
        revocations.GrantRevoked,
        demands.DemandIntended,
        demands.RepaymentDemanded,
        demands.DemandWithdrawn,
        obligations.ObligationReported,
        obligations.ObligationReviewed,
        obligations.ObligationExtended,
        intake.PasswordCodeGiven,
        intake.ContactGiven,
        intake.AccountChanged,
        intake.CabinetAccessChanged,
        intake.ContactsLimited,
        intake.OfficialNamed,
        kept_sums.GrantedSumsKept,
        intake.ApplicantErased,
        disclosures.ErasurePassedOn,
        intake.ActPapersPublished,
        intake.FigureSet,
        intake.PolicySet,
        takeover.ImportChanged,
        takeover.SpendingTakenOver,
        offices.OfficeDetailsSet,
        scoring.SheetRecipientsNamed,
    ),
    "expertise": (
        expertise.ExpertsNamed,
        expertise.ExpertAnswered,
        expertise.ExpertiseConcluded,
        expertise.ExpertiseCorrected,
        expertise.PapersPassedOn,
        expertise.ReportFiled,
        expertise.ReportCorrected,
    ),
    "commission": (
        commission.SittingScheduled,
        commission.SittingCancelled,
        commission.ApplicationScheduled,
        commission.ApplicationUnscheduled,
        commission.SittingHeld,
        commission.ApplicationDecided,
        commission.VoteReopened,
        commission.ApplicationSentBack,
        commission.ApplicationDetermined,
        takeover.BenefitTakenOver,
        takeover.ContractTakenOver,
        people.PeopleGranted,
        people.ListPaid,
        people.PeopleHeld,
        people.ListRecalculated,
        people.PeopleRecalculated,
        payment_details.PaymentDetailsChanged,
        payment_details.PaymentHeld,
        payment_details.PaymentHoldLifted,
        commission.PaymentMade,
        commission.PaymentSentBack,
        commission.GrantStopped,
        commission.MoneyReturned,
        money.GrantResumed,
        money.StandingChanged,
        recalculations.BenefitRecalculated,
        recalculations.ReductionIntended,
        recalculations.BenefitReviewChanged,
        money.RepaymentCancelled,
        money.PaymentWithheld,
        money.DebtWrittenOff,
        money.DebtClaimed,
        demands.DemandApplied,
        money.PaymentReturnCancelled,
        money.ShareChanged,
        successors.GrantReplaced,
        successors.GrantReinstated,
        successors.DebtDisputeChanged,
        successors.RevocationEffectChanged,
        obligations.ObligationsInherited,
        successors.EarlierPaymentsCounted,
        payment_orders.PayListDrawn,
        payment_orders.PaymentConfirmed,
        payment_orders.ContractPaymentReturned,
        payment_orders.ContractBalanceChanged,
        payment_orders.ShareConfirmed,
        disclosures.PaymentOrderRead,
        commission.ProtocolDrawn,
        commission.ProtocolReopened,
        commission.ProtocolSigned,
        commission.ProtocolApproved,
        commission.ContractDrawn,
        commission.ContractPartySigned,
        commission.ContractSigned,
        commission.ContractDeclined,
        commission.CaseClosed,
        result.ResultPrepared,
        result.ResultSigned,
        result.ResultRegistered,
        result.ResultIssued,
    ),
    "notification": (
        notification.ApplicantNotified,
        notification.ActionEscalated,
        notification.EscalationWithdrawn,
        notification.ActionDueSoon,
        notification.BenefitEndAnnounced,
        obligations.ObligationReminded,
        notification.NoticeDelivered,
        notification.NoticeNotDelivered,
        delivery.NoticeShown,
        delivery.NoticeHandedOver,
        delivery.EarlyDecisionKept,
        delivery.SmsAccepted,
        delivery.SmsDelivered,
        delivery.SmsNotDelivered,
        notification.ConvocationDelivered,
        notification.ConvocationNotDelivered,
        notification.NewWorkDelivered,
        notification.NewWorkNotDelivered,
        scoring.SheetMailed,
        result_mail.ResultByEmailChosen,
        result_mail.ResultCopyOrdered,
    ),
    "scoring": (scoring.SheetSent, scoring.EvaluationApproved),
}
"""The integration events that have exactly one publisher, by publishing service."""
CUSTODIANS = ("intake", "expertise", "commission")
"""The services that can be responsible for a case."""
BY_CUSTODIAN: dict[type[PublicFact], tuple[str, ...]] = {
    case.ApplicationWithdrawn: CUSTODIANS,
    case.WithdrawalDeclined: CUSTODIANS,
    case.CaseSuspended: CUSTODIANS,
    case.CaseResumed: CUSTODIANS,
    case.TermExtended: CUSTODIANS,
    hearing.RefusalIntended: ("intake", "commission"),
    hearing.AnnouncementDelivered: ("intake", "commission"),
    disclosures.NamesDisclosed: ("intake", "commission"),
    result_mail.ResultFileCopied: ("intake", "commission", "notification"),
}
"""Maps each event type that several services can publish to the names of those services.

Such an event is published by the service that is responsible for the case at that time. `NamesDisclosed` is published by
the service that gave the data, and `ResultFileCopied` by the one that issued the document.
"""
READERS: dict[str, tuple[str, ...]] = {
    "intake": ("expertise", "commission", "notification", "scoring"),
    "expertise": ("intake", "commission", "notification"),
    "commission": ("intake", "expertise", "notification"),
    "notification": ("intake", "expertise", "commission", "scoring"),
    "scoring": ("intake",),
}
"""Maps each publishing service to the services that consume its events.

A consumer reads all of a publisher's events about a subject, so it should see every event version number. A number that
stays missing means that an event was lost.
"""
CASE_SERVICES = ("intake", "expertise", "commission", "notification")
"""The services that work on cases. Each stores all events of the others."""
EVENTS_OF_PARTIAL_READERS = {
    ("intake", "scoring"): (intake.CalendarAmended.name(),),
    ("notification", "scoring"): (scoring.SheetMailed.name(),),
}
"""The only events that a reader gets from a publisher, by (publisher, reader). Scoring must store nothing about cases."""


def is_read_by(reader: str, owner: str, event_name: str) -> bool:
    """Return whether a reader of this publisher gets this event."""
    only = EVENTS_OF_PARTIAL_READERS.get((owner, reader))
    return only is None or event_name in only


def list_readers(owner: str, event_name: str) -> list[str]:
    return [reader for reader in READERS[owner] if is_read_by(reader, owner, event_name)]


@dataclass(frozen=True, slots=True)
class Topic:
    """A Kafka topic. It carries one event type from one publisher.

    The message key is the event's `subject`: the id of the application, sitting or account that the event is about.
    """

    name: str
    fact: type[PublicFact]
    owner: str

    @property
    def ce_type(self) -> str:
        return f"reglament.{self.owner}.{self.fact.name()}.v{self.fact.version}"


def _build_kafka_topic(event: type[PublicFact], owner: str) -> Topic:
    base = event.name() if event.version == 1 else f"{event.name()}.v{event.version}"
    return Topic(f"{base}.{owner}" if event in BY_CUSTODIAN else base, event, owner)


TOPICS: tuple[Topic, ...] = tuple(
    [_build_kafka_topic(event, owner) for owner, events in OWNED.items() for event in events]
    + [_build_kafka_topic(event, owner) for event, owners in BY_CUSTODIAN.items() for owner in owners]
)
BY_NAME = {topic.name: topic for topic in TOPICS}
"""All event topics, by Kafka topic name."""
BY_TYPE = {(topic.owner, topic.fact.name()): topic for topic in reversed(TOPICS)}
"""Topics by publisher and event name. If an event has several versions, this holds the topic of the first one."""
LATER = {(t.owner, t.fact.name(), t.fact.version): t for t in TOPICS if t.fact.version > 1}
"""The topics of event versions above 1, by publisher, event name and version."""
OF_SEVERAL_FORMS = {(owner, name) for owner, name, _ in LATER}
"""The (publisher, event name) pairs that have more than one version."""


def topic_of(owner: str, name: str, meta: str) -> Topic:
    """Return the topic of a stored event, given its publisher, type name and metadata.

    Raise KeyError if it has none.
    """
    first = BY_TYPE[owner, name]
    if (owner, name) not in OF_SEVERAL_FORMS:
        return first
    return LATER.get((owner, name, from_json(meta).get("class_version", 1)), first)


@cache
def collect_event_names(*events: type[PublicFact]) -> frozenset[str]:
    """Return the stored names of the events for which `isinstance(event, events)` holds, so also of their subclasses."""
    return frozenset(topic.fact.name() for topic in TOPICS if issubclass(topic.fact, events))


def topics_of(owner: str) -> tuple[Topic, ...]:
    """Return all event topics that this service publishes."""
    return tuple(t for t in TOPICS if t.owner == owner)


def topics_read_by(service: str) -> tuple[Topic, ...]:
    """Return all event topics that this service consumes."""
    return tuple(t for t in TOPICS if service in list_readers(t.owner, t.fact.name()))
