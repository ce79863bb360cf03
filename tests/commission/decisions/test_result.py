"""Unit tests of a result's documents and their signed texts."""

import hashlib
import json
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

import pytest

from services.commission.decisions.result.domain import ResultDocuments
from services.commission.decisions.result.refusals import ResultDocumentsChanged
from services.commission.decisions.result.signed_texts import (
    ResultDocumentData,
    build_result_texts_to_sign,
    hash_document_texts,
    select_result_document_codes_to_prepare,
)
from shared.contracts.personal import Personal

NOW = datetime(2019, 11, 29, 6, tzinfo=UTC)
HEAD = UUID(int=14)
PERSON = UUID(int=2)
REASONS = Personal(person=PERSON, text="feasible plan")


def build_terms(*papers: str, **overrides: Any) -> ResultDocumentData:
    defaults = {
        "application": UUID(int=1),
        "number": "KRG/2019/000001",
        "papers": papers or ("extract", "cover-letter"),
        "outcome": "granted",
        "body": "regional-coordination-council",
        "protocol_number": "3/2019",
        "protocol_digest": "b" * 64,
        "title": "Substation",
        "amount": "3000000.00",
        "edition": "e" * 64,
    }
    return ResultDocumentData.model_validate(defaults | overrides)


def build_prepared_result() -> ResultDocuments:
    terms = build_terms()
    return ResultDocuments(
        terms, REASONS, hash_document_texts(build_result_texts_to_sign(terms, REASONS.text)), NOW, {}
    )


class TestResultDocumentSelection:
    @pytest.mark.parametrize(
        ("given", "outcome", "papers"),
        [
            (("contract",), "granted", ("contract",)),
            (("contract",), "refused", ("refusal",)),
            (("extract", "cover-letter"), "granted", ("extract", "cover-letter")),
            (("extract", "cover-letter"), "refused", ("refusal", "cover-letter")),
            (("contract", "extract"), "refused", ("refusal",)),
        ],
    )
    def test_result_documents_follow_from_procedure_and_outcome(
        self, given: tuple[str, ...], outcome: str, papers: tuple[str, ...]
    ) -> None:
        assert select_result_document_codes_to_prepare(given, outcome) == papers


class TestSignedTexts:
    def test_extract_contains_the_decision_and_its_reasons(self) -> None:
        extract = json.loads(build_result_texts_to_sign(build_terms(), "feasible plan")["extract"])
        assert (extract["outcome"], extract["protocol_number"], extract["reasons"]) == (
            "granted",
            "3/2019",
            "feasible plan",
        )

    def test_cover_letter_refers_to_the_extract_by_digest(self) -> None:
        signed_texts = build_result_texts_to_sign(build_terms(), "feasible plan")
        expected = hashlib.sha256(signed_texts["extract"].encode()).hexdigest()
        assert json.loads(signed_texts["cover-letter"])["encloses"] == {"extract": expected}

    def test_different_reasons_change_both_extract_and_cover_letter(self) -> None:
        one, other = (
            hash_document_texts(build_result_texts_to_sign(build_terms(), "feasible plan")),
            hash_document_texts(build_result_texts_to_sign(build_terms(), None)),
        )
        assert not set(one.values()) & set(other.values())


class TestResultFormat2:
    """Since documents are stored, the signed texts refer to their files and contain no personal text."""

    def test_format_2_refers_to_the_file_instead_of_the_reasons(self) -> None:
        files = {"extract": "e" * 64, "cover-letter": "c" * 64}
        first, second = (
            json.loads(build_result_texts_to_sign(terms, "feasible plan")["extract"])
            for terms in (build_terms(), build_terms(form=2, files=files))
        )
        assert second == {name: value for name, value in first.items() if name != "reasons"} | {"file": "e" * 64}


class TestPreparedResult:
    def test_result_documents_are_signed_by_their_digests(self) -> None:
        result = build_prepared_result()
        result.sign_documents(HEAD, dict(result.digests), NOW)
        assert result.signed_by == HEAD

    def test_signature_of_other_digests_is_refused(self) -> None:
        with pytest.raises(ResultDocumentsChanged):
            build_prepared_result().sign_documents(HEAD, {"extract": "0" * 64}, NOW)

    def test_preparing_again_voids_signature_and_numbers(self) -> None:
        result = build_prepared_result()
        result.sign_documents(HEAD, dict(result.digests), NOW)
        result.register_documents({"extract": "KRG-1/2019"}, NOW)
        again = build_terms(protocol_digest="c" * 64)
        result.prepare_documents_again(
            again, REASONS, hash_document_texts(build_result_texts_to_sign(again, REASONS.text)), NOW, {}
        )
        assert (result.signed_by, result.numbers, result.channel) == (None, {}, None)
