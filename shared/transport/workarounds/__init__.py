"""Workarounds for defects and gaps in FastStream and aiokafka. No other package touches their private attributes.

Each module names the upstream defect and the version that has it. For each defect, a test in
`tests/kafka/test_workarounds.py` runs the library without the workaround and expects the defect. When such a test fails
after an upgrade, delete the workaround together with the test.
"""
