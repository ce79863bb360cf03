"""Which questions a procedure's check has."""

from shared.procedure.checklist import list_checklist_questions, load_bundled_checklists
from shared.procedure.editions import load_all_editions, to_published_edition


def test_bundled_checklists_belong_to_bundled_procedures() -> None:
    assert all(list_checklist_questions(load_all_editions()[code].edition) for code in load_bundled_checklists())


def test_an_editions_own_checklist_replaces_the_bundled_one_even_if_empty() -> None:
    edition = load_all_editions()["karaganda-2019/infrastructure"].edition
    amended = edition.model_copy(update={"procedure": edition.procedure.model_copy(update={"checklist": ()})})
    assert list_checklist_questions(to_published_edition(amended).edition) == ()
