"""A mark for the journeys that also run over Kafka: those about races, ordering and outages, and the example cases."""

import pytest

from tests.support.variations import exhaustive_case

ALSO_OVER_KAFKA_IF_EXHAUSTIVE = pytest.mark.parametrize("mode", ["embedded", exhaustive_case("kafka")], indirect=True)
