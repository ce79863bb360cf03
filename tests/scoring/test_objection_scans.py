"""An evaluated body attaches a file to its objection."""

from functools import partial
from hashlib import sha256
from uuid import uuid4

from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import Role
from tests.scoring.harness import complete_facts, start_scoring
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
SCAN = make_sample_scan_pdf("the withdrawal")


async def test_objections_file_is_read_only_with_the_objection_until_it_is_removed(warm_stores: WarmStores) -> None:
    async with start_scoring(warm_stores) as scoring:
        await scoring.open_evaluation()
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        body, pool, digest = scoring.body_token, scoring.node.store.pool, sha256(SCAN).hexdigest()
        objection = {"ground": "fact-wrong", "words": "The act was withdrawn.", "scans": [digest]}
        upload = partial(scoring.send_ok, body, scoring.path("documents"), files={"file": ("a.pdf", SCAN)})
        download = partial(scoring.send, path=scoring.path("documents", digest), method="GET")
        await scoring.expect_refusal(body, scoring.path("objections"), objection, code="file-not-uploaded")
        await upload()
        await scoring.send_ok(body, scoring.path("objections"), objection)

        assert (await download(scoring.evaluator_token)).content == SCAN
        strangers = (scoring.reporter_token(CLINIC), scoring.token(Role.EVALUATED_BODY, body=uuid4()))
        assert [(await download(token)).status_code for token in strangers] == [403, 404]
        [opening] = (await scoring.get("/openings", scoring.auditor_token, subject=scoring.evaluation))["items"]
        assert opening["account"] == str(scoring.accounts[Role.EVALUATOR])

        await pool.execute("delete from documents")
        assert scoring.evaluation in str(await scoring.get("/checks/papers", scoring.auditor_token))
        await upload()
        await scoring.send_ok(body, scoring.path("documents", digest, "removal"), {"reason": "It names a nurse."})
        assert (await download(body)).status_code == 404
        assert await pool.fetchval("select count(*) from documents") == 0
        assert scoring.evaluation not in str(await scoring.get("/checks/papers", scoring.auditor_token))
