"""The brokers learn of a changed ACL shortly after it is stored."""

from unittest.mock import Mock

import pytest

from deploy.kafka import access


def test_change_waits_until_the_broker_reports_it(monkeypatch):
    list_acls = Mock(side_effect=[{"revoked"}, {"wanted", "revoked"}, {"wanted"}])
    monkeypatch.setattr(access, "_list_acls", list_acls)
    access._wait_for_acls(None, {"wanted"}, {"revoked"})
    assert list_acls.call_count == 3


def test_change_that_the_broker_never_reports_times_out(monkeypatch):
    monkeypatch.setattr(access, "_list_acls", lambda _: set())
    monkeypatch.setattr(access, "PROPAGATION_TIMEOUT_SECONDS", 0)
    with pytest.raises(TimeoutError):
        access._wait_for_acls(None, {"wanted"}, set())
