"""A subject's events go to the same partition that any other Kafka client would choose."""

import pytest

from shared.transport.partitioner import CachingPartitioner


@pytest.mark.parametrize(
    ("key", "of_three", "of_ten"),
    [
        # Kafka's own murmur2 examples, with the sign bit cleared. A number and its digit sum have the same remainder
        # modulo 3.
        (b"foobar", 0, 6),  # -790332482 -> 1357151166, digit sum 36
        (b"21", 0, 0),  # -973932308 -> 1173551340, digit sum 30
        (b"a-little-bit-long-string", 2, 2),  # -985981536 -> 1161502112, digit sum 20
    ],
)
def test_partition_is_murmur2_hash_modulo_partition_count(key: bytes, of_three: int, of_ten: int) -> None:
    for _ in range(2):
        assert CachingPartitioner()(key, [10, 11, 12], []) == 10 + of_three
        assert CachingPartitioner()(key, [*range(10)], []) == of_ten
