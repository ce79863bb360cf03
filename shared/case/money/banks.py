"""Loads the directory of banks' identification codes (BIC) and the payment codes that the spreadsheet for the bank needs."""

import os
from functools import cache
from pathlib import Path
from typing import Annotated

from pydantic import BeforeValidator, Field

from shared.operator_files import load_operator_yaml_file
from shared.procedure.basics import BIC_PATTERN, NonEmptyText, RegulationModel
from shared.procedure.validation_messages import describe_regulation_error

IBAN_BANK_CODE_SLICE = slice(4, 7)


def _pad_code_to_three_digits(value: object) -> object:
    """Convert a number back to a three-digit code with leading zeros, because YAML reads an unquoted code as a number."""
    return f"{value:03d}" if isinstance(value, int) and not isinstance(value, bool) else value


ThreeDigitCode = Annotated[str, Field(pattern="^[0-9]{3}$"), BeforeValidator(_pad_code_to_three_digits)]


class Bank(RegulationModel):
    bic: str = Field(pattern=BIC_PATTERN)
    name: NonEmptyText


class BeneficiaryCode(RegulationModel):
    """The beneficiary code (КБе) that marks the payee of a bank transfer as a private person.

    `assumed` means that no legal text or accountant has confirmed the code.
    """

    code: str = Field(pattern="^[12][0-9]$", coerce_numbers_to_str=True)
    assumed: bool = False


class PaymentPurposeCode(RegulationModel):
    """The payment purpose code (КНП) that is stated for all bank transfers of benefits.

    `assumed` means that no legal text or accountant has confirmed the code.
    """

    code: ThreeDigitCode
    assumed: bool = False


class BankDirectory(RegulationModel):
    """The payment codes, and the known banks keyed by the three-digit bank code in an IBAN. It is read from banks.yaml."""

    kbe: BeneficiaryCode
    knp: PaymentPurposeCode
    banks: dict[ThreeDigitCode, Bank]

    def find_bank(self, iban: str) -> Bank | None:
        return self.banks.get(iban[IBAN_BANK_CODE_SLICE])


class BankDirectoryOverrides(RegulationModel):
    """The banks and payment codes from the operator's file (REGLAMENT_BANKS), which extend or replace the built-in ones."""

    kbe: BeneficiaryCode | None = None
    knp: PaymentPurposeCode | None = None
    banks: dict[ThreeDigitCode, Bank] = Field(default_factory=dict)


def load_bank_directory() -> BankDirectory:
    """Return the built-in banks and payment codes, merged with the operator's file named by REGLAMENT_BANKS.

    Raises InvalidRegulation if that file is invalid.
    """
    return _load_merged_bank_directory(os.environ.get("REGLAMENT_BANKS", ""))


@cache
def _load_merged_bank_directory(operator_file: str) -> BankDirectory:
    built_in = load_operator_yaml_file(Path(__file__).with_suffix(".yaml"), BankDirectory)
    if not operator_file:
        return built_in
    own = load_operator_yaml_file(Path(operator_file), BankDirectoryOverrides, describe_regulation_error)
    return BankDirectory(kbe=own.kbe or built_in.kbe, knp=own.knp or built_in.knp, banks=built_in.banks | own.banks)
