"""Tests of the key `fee` of the regulation format, on the sample act of the docs."""

import shutil
from datetime import date
from pathlib import Path

import pytest

from shared.procedure.calculator import Calculator
from shared.procedure.editions import InvalidRegulation, load_editions_from_act_folder
from shared.procedure.fee import ServiceFee
from shared.procedure.stated_amounts import find_amount_in_tenge
from tests.support.examples import EXAMPLES_FOLDER

SAMPLE_ACT = EXAMPLES_FOLDER / "fee-act"


def find_fee(fee, day):
    (published,) = load_editions_from_act_folder(SAMPLE_ACT)
    return find_amount_in_tenge(Calculator(published.edition, {}, day), fee)


def test_sample_act_states_its_fee() -> None:
    (published,) = load_editions_from_act_folder(SAMPLE_ACT)
    assert find_fee(published.edition.procedure.fee, date(2019, 11, 25)) == 5000


def test_fee_in_mci_is_unknown_until_the_years_mci_is_entered() -> None:
    fee = ServiceFee.model_validate({"mci": "0.5", "ground": "unpaid", "assumed": True})
    assert str(find_fee(fee, date(2019, 11, 25))) == "1262.50"
    assert find_fee(fee, date(2090, 1, 1)) is None


@pytest.mark.parametrize(
    ("old", "new", "fault"),
    [
        ("ground: fee-not-paid,", "ground: unpaid,", "available: fee-not-paid, unreliable-data"),
        ('tenge: "5000",', 'tenge: "5000", mci: "2",', "either in mci or in tenge"),
        (', paragraph: "§9.6"', "", "name the paragraph"),
    ],
)
def test_faulty_fee_is_refused(old: str, new: str, fault: str, tmp_path: Path) -> None:
    procedure = shutil.copytree(SAMPLE_ACT, tmp_path / "fee-act") / "permit.yaml"
    procedure.write_text(procedure.read_text().replace(old, new))
    with pytest.raises(InvalidRegulation, match=fault):
        load_editions_from_act_folder(procedure.parent)
