import pytest

from shared.case.money.bank_documents import identify_bank_document


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("ПП №17", "пп № 17"),
        ("ПП №17", "п/п N 017"),
        ("ПП №17", "Платёжное поручение No.17"),
        ("ПП №17", "Төлем тапсырмасы №\u00a017"),
        ("ПП №17", "17"),
        ("«ПП Nº17»", "№17 төлем тапсырмасы"),
        ("ПП №17", "пл. пор. № 17 от 11.01.2027 г."),
        ("ПП №17", "платежка 17"),
        ("TP-1 204", "тр–1204"),
    ],
)
def test_spellings_name_one_document(one, other):
    assert identify_bank_document(one) == identify_bank_document(other)


@pytest.mark.parametrize(
    ("one", "other"), [("ПП №17", "ПП №170"), ("A-17", "B-17"), ("1/17", "11/7"), ("TRN17", "TR17"), ("17", "17а")]
)
def test_other_numbers_and_series_name_other_documents(one, other):
    assert identify_bank_document(one) != identify_bank_document(other)
