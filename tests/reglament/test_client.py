"""Tests for the REST client: error messages, and retries while a read model catches up."""

import httpx
import pytest

from reglament.client.client import Answered, Client

NOT_FOUND_YET_RESPONSE = httpx.Response(404, headers={"Retry-After": "1"}, json={"code": "not-found"})
STALE_RESPONSE = httpx.Response(200, headers={"Reglament-Behind": "true"}, json={"version": 1})
FRESH_RESPONSE = httpx.Response(200, json={"version": 2})
NOT_FOUND_RESPONSE = httpx.Response(404, json={"code": "not-found"})


def make_client(*responses: httpx.Response) -> Client:
    """Return a client whose mock server gives these responses in order."""
    remaining = iter(responses)
    return Client(httpx.AsyncClient(base_url="http://x", transport=httpx.MockTransport(lambda _: next(remaining))))


class TestErrorMessage:
    def test_error_message_lists_each_invalid_field(self) -> None:
        errors = [
            {"in": "body", "pointer": "/number", "what": "The check digit is wrong", "how": "Compare it."},
            {"in": "body", "pointer": "/grants/0/role", "what": "There is no such role", "how": "Choose another."},
        ]
        problem = {"code": "invalid-input", "title": "It can't be read", "fix": "Correct it.", "errors": errors}
        assert str(Answered(httpx.Response(422, json=problem))).splitlines() == [
            "422 invalid-input: It can't be read.",
            "  number: The check digit is wrong. Compare it.",
            "  role: There is no such role. Choose another.",
        ]

    def test_error_message_omits_a_field_error_that_repeats_the_title(self) -> None:
        error = {"in": "body", "pointer": "/seat", "what": "The seat is taken", "how": "Choose another."}
        problem = {"code": "seat-taken", "title": error["what"], "fix": error["how"], "errors": [error]}
        assert str(Answered(httpx.Response(409, json=problem))) == "409 seat-taken: The seat is taken. Choose another."

    def test_error_message_prints_identical_problem_and_fix_once(self) -> None:
        message = "Write the whole address"
        error = {"in": "body", "pointer": "/email", "what": message, "how": message}
        problem = {"code": "invalid-input", "title": "It can't be read", "errors": [error]}
        assert str(Answered(httpx.Response(422, json=problem))).splitlines()[1:] == [
            "  email: Write the whole address."
        ]

    async def test_login_request_sends_the_clients_language(self) -> None:
        languages = []

        def refuse_login(request: httpx.Request) -> httpx.Response:
            languages.append(request.headers["Accept-Language"])
            return httpx.Response(401, json={"code": "login-failed", "title": "No"})

        http = httpx.AsyncClient(base_url="http://x", transport=httpx.MockTransport(refuse_login))
        with pytest.raises(Answered):
            await Client(http, language="ru").log_in("1", "2")
        assert languages == ["ru"]


class TestReadRetries:
    async def test_get_retries_while_the_read_model_is_behind(self) -> None:
        assert await make_client(NOT_FOUND_YET_RESPONSE, STALE_RESPONSE, FRESH_RESPONSE).get(
            "/applications/1", after="intake:1@2"
        ) == {"version": 2}

    async def test_get_fails_at_once_on_404_without_retry_after(self) -> None:
        with pytest.raises(Answered, match="404 not-found"):
            await make_client(NOT_FOUND_RESPONSE, FRESH_RESPONSE).get("/applications/1")
