from tests.rules.fuzz import fuzz


def test_every_input_gets_a_value_or_a_clear_error():
    endings, _ = fuzz(1, lambda count: count < 2000)
    assert endings.keys() == {"value", "unknown", "no result", "refused"}
