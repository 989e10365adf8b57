"""Tests how a run's reports are folded."""

import unittest

import groups


class Ranges(unittest.TestCase):
    def test_a_marker_ends_a_range(self) -> None:
        values = ["p-0", "p-1", "<abort 1>", "<binary>", "out:p-2", "out:p-3"]
        self.assertEqual(
            groups.value_ranges(values), ["p-0..p-1", "<abort 1>", "<binary>", "out:p-2..out:p-3"]
        )
