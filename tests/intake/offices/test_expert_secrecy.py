"""Neither a conclusion's digest nor a read model shows the experts to a party."""

from uuid import UUID, uuid4

from pydantic_core import from_json

from services.expertise.conclusion import ExpertFindings
from services.expertise.opening import build_new_expert_examination
from services.intake.offices.examination_register.projections import EXAMINATIONS_PROJECTION
from services.notification.queues.projections import WORK_QUEUE_PROJECTION
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import ApplicationAdmitted, MaterialsSent, Relative
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.sensitive import DataOwner, EncryptionContext
from shared.contracts.successors import DecisionCancelled, Predecessor
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projector
from shared.procedure.editions import load_all_editions
from tests.intake.intake_client import OTHER_IIN
from tests.kernel.samples import append_rows, build_row
from tests.notification.case_of_today import PERSON, CaseOfToday, personal
from tests.support.law_today import local_time

AT, EXPERT = local_time("2026-03-02 12:00"), uuid4()


def build_examined_case(*predecessors: UUID) -> CaseOfToday:
    story = CaseOfToday(load_all_editions()["example-grants-2026/innovation"])
    earlier = tuple(Predecessor(application=one, number="1") for one in predecessors)
    story.registered, story.events = story.registered.model_copy(update={"predecessors": earlier}), []
    story.add(story.registered, "intake")
    checked = story.case.build_step_completion_data("check", at=AT, outcome="admitted")
    story.add(ApplicationAdmitted(happened_at=AT, step=checked), "intake")
    sent = story.case.build_step_completion_data("send", at=AT)
    story.add(MaterialsSent(happened_at=AT, step=sent, digests=()), "intake")
    story.add(ExpertsNamed(happened_at=AT, experts=(EXPERT,), lead=EXPERT, why="named"), "expertise")
    return story


async def store_case(node: ServiceNode, application: UUID, story: CaseOfToday) -> None:
    context = EncryptionContext(await node.vault.create_key(PERSON), DataOwner(PERSON))
    rows = []
    for event in story.events:
        stream, data = f"{event.source}:{application}", event.body.model_dump_json(context=context)
        rows.append(build_row(stream, event.version, str(application), event.body.name(), data, id=event.id))
    await append_rows(node.store, *rows)


def test_digest_cannot_be_rebuilt_from_the_right_expert_and_findings() -> None:
    case = build_examined_case().case
    real, guess = (build_new_expert_examination(case, case.progress.get_open_step("examine"), AT) for _ in range(2))
    findings = ExpertFindings(points={s.criterion: 0 for s in real.scales}, recommended=False, words=personal("No"))
    for examination in (real, guess):
        examination.assign_experts((EXPERT,), EXPERT, AT)
        examination.give_opinion(EXPERT, findings, AT, salt=uuid4())
        examination.file_conclusion(EXPERT, findings, AT)
    assert real.conclusions[0].digest != guess.conclusions[0].digest


async def test_rows_know_a_party_added_to_a_predecessor(node: ServiceNode) -> None:
    first, second, third = chain = [uuid4() for _ in range(3)]
    stories = [build_examined_case(*chain[:count]) for count in range(3)]
    for story, successor in zip(stories, (second, third), strict=False):
        story.add(DecisionCancelled(happened_at=AT, successor=successor, number="2"), "intake")
    added = Relative(number=personal(OTHER_IIN), name=personal("Самат"), mark="m")
    stories[0].add(BenefitRecalculated(happened_at=AT, household=(added,)))
    del stories[1].events[1:-1]  # Its task is the executor's check.
    for application, story in zip(chain, stories, strict=True):
        await store_case(node, application, story)

    [recalculation] = await node.store.read_streams([f"commission:{first}"])
    for projection in (EXAMINATIONS_PROJECTION, WORK_QUEUE_PROJECTION):
        projector = Projector(projection, node.store, node.vault)
        rows, _ = await projector.compute_read_model_rows(await projector.load_projection_input([str(third)]))
        assert [OTHER_IIN in from_json(row)["parties"] for row in rows if str(EXPERT) in row] == [True]
        assert projection.find_subject_to_update(recalculation) == str(first)
        assert await projection.find_dependents(node.store, [recalculation]) == {str(second), str(third)}
    rows, _ = await projector.compute_read_model_rows(await projector.load_projection_input([str(second)]))
    assert [(row["role"], OTHER_IIN in row["parties"]) for row in map(from_json, rows)] == [("executor", True)]
