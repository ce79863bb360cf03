"""Reasons that Reglament wrote are printed in each language, and typed ones are left alone."""

from shared.texts.standard_reasons import translate_standard_reasons


def test_reasons_of_a_competition_are_translated_with_their_numbers() -> None:
    reasons = translate_standard_reasons("Өтінім 9,67 балл жинап, 4-орын алды. Бұл өту балынан (10) төмен.")
    assert reasons is not None
    assert reasons["ru"] == "Заявка набрала 9,67 балла и заняла 4-е место. Это ниже проходного балла (10)."
    assert "9.67" in reasons["en"]


def test_typed_reasons_are_not_translated() -> None:
    assert translate_standard_reasons("Поддержано единогласно на основании материалов дела. Но смета завышена.") is None
    assert translate_standard_reasons(None) is None
