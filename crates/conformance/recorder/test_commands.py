"""The commands' arguments, files and exit statuses, with a stand-in for the cluster."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from contextlib import ExitStack, redirect_stdout
from io import StringIO
from pathlib import Path
from unittest.mock import patch

import lab
import record
import stages
from scenarios import ELR, HERE

SCENARIO = {
    **lab.WARM_UP,
    "title": "T",
    "cluster": {**lab.WARM_UP["cluster"], "features": {ELR: 1}},
}
EMPTY = (
    "warnings step_times metadata_events produce_results consume_results admin_results final_logs"
)
RUN = {"t0_ms": 0, "features": {}, "snapshots": [{"partitions": []}]}
RUN.update({key: [] for key in EMPTY.split()})


class Commands(unittest.TestCase):
    def setUp(self):
        stack = ExitStack()
        self.addCleanup(stack.close)
        enter = stack.enter_context
        folder = enter(tempfile.TemporaryDirectory())
        stack.callback(os.chdir, Path.cwd())
        os.chdir(folder)
        enter(patch.dict(os.environ, LAB="", KAFKA_VERSION="", PYTHONDONTWRITEBYTECODE="1"))
        enter(patch("lab.LAB", Path("target")))
        enter(patch("lab.play", self.play))
        self.prepare = enter(patch("lab.prepare"))
        self.printed = enter(redirect_stdout(StringIO()))
        self.failing, self.stalling = set(), set()
        for file, name in ("all/a1", "a1"), ("all/b1", "b1"), ("case/scenario", "c1"):
            Path(file).parent.mkdir(exist_ok=True)
            Path(f"{file}.json").write_text(json.dumps({**SCENARIO, "id": name}))

    def play(self, _release, runs, out):
        self.turns.append(" ".join(f"{r.scenario['id']}#{r.number}@{r.slot}" for r in runs))
        for _, number, scenario in runs:
            if number not in self.failing:
                file = out / scenario["id"] / f"run-{number}.json"
                file.parent.mkdir(parents=True, exist_ok=True)
                stall = 900 if number in self.stalling else 0
                file.write_text(json.dumps({**RUN, "run": number, "stall_ms": stall}))
                file.with_suffix(".trace.jsonl").touch()
                file.with_suffix(".nodes.log").touch()

    def plays(self, command, line, *turns):
        """A turn lists the runs that play side by side, each as SCENARIO#NUMBER@SLOT."""
        self.turns = []
        command(line.split())
        self.assertEqual(self.turns, list(turns))

    def exits(self, status, line):
        name, *words = line.split()
        python = [sys.executable] if name.endswith(".py") else []
        done = subprocess.run(
            [*python, HERE / name, *words], capture_output=True, text=True, check=False
        )
        self.assertEqual(done.returncode, status, f"{line}: {done.stderr}")
        self.assertNotIn("Traceback", done.stderr)
        return done.stdout

    def test_files_play_on_their_slot(self):
        line = "3 2 raw all/a1.json all/b1.json"
        self.plays(stages.play_files, line, "a1#1@3", "a1#2@3", "b1#1@3", "b1#2@3")
        self.prepare.assert_called_with("4.3.0", 3)
        self.assertEqual(lab.LAB, Path("lab").resolve())
        self.assertIn("b1 run 2 ok ", self.printed.getvalue())

    def test_environment_and_first_run(self):
        os.environ.update(LAB="other", KAFKA_VERSION="4.4.0")
        self.plays(stages.play_files, "0 1 raw --first-run 5 all/a1.json", "a1#5@0")
        self.prepare.assert_called_with("4.4.0", 0)
        self.assertEqual(lab.LAB, Path("other").resolve())

    def test_an_earlier_result_does_not_hide_a_failure(self):
        self.plays(stages.play_files, "0 1 raw all/a1.json", "a1#1@0")
        self.failing = {1}
        self.plays(stages.play_files, "0 1 raw all/a1.json", "a1#1@0")
        self.assertIn("a1 run 1 FAILED", self.printed.getvalue())

    def test_a_folder_plays_the_runs_that_are_missing(self):
        self.plays(record.main, "--out raw all a", "a1#1@0 a1#2@1", "a1#3@0")
        self.plays(record.main, "--slots 4,2 --runs 2-3 --out raw all", "b1#2@4 b1#3@2")
        self.plays(record.main, "--redo --runs 3 --out raw all", "a1#3@0 b1#3@1")

    def test_a_folder_plays_on_after_a_broken_file(self):
        Path("all/a1.json").write_text("[]")
        self.plays(record.main, "--runs 1 --out raw all", "b1#1@0")
        self.assertIn("FAILED all/a1.json", self.printed.getvalue())

    def test_numbers_are_names_for_a_folder_and_counts_for_a_case(self):
        self.plays(record.main, "--slots 2 --runs 2 --out raw all", "a1#2@2", "b1#2@2")
        self.plays(record.main, "--slots 2 --runs 2 --out out case", "c1#1@0", "c1#2@0")

    def test_a_case_is_played_again_after_a_disturbed_run(self):
        self.stalling = {1}
        self.plays(record.main, "--runs 2 --out out case", "c1#1@0", "c1#2@0", "c1#3@0")
        self.assertEqual(json.loads(Path("out/c1/expected.json").read_text())["runs"], 2)

    def test_folding_writes_cases_and_their_index(self):
        self.stalling = {2}
        self.plays(stages.play_files, "0 2 raw all/a1.json", "a1#1@0", "a1#2@0")
        printed = self.exits(0, "aggregate.py all raw out")
        self.assertRegex(printed, "a1 +runs 2 usable 1  stable\nb1 +runs 0 usable 0  NOT RECORDED")
        self.assertEqual(Path("out/a1/scenario.json").read_text(), Path("all/a1.json").read_text())
        self.assertEqual(
            json.loads(Path("out/index.json").read_text()),
            [
                {
                    "id": "a1",
                    "title": "T",
                    "brokers": 1,
                    "elr": 1,
                    "runs": 1,
                    "unstable_sections": [],
                }
            ],
        )

    def test_exit_statuses(self):
        self.exits(2, "run.sh")
        self.exits(0, "run.sh 0 1 raw")
        self.exits(1, "run.sh x 1 raw")
        self.exits(1, "run.sh 0 1 raw missing.json")
        self.exits(2, "record.py --runs 1-3 all")
        self.exits(2, "record.py --slots 0 --out out case")
        self.exits(0, "record.py --runs 1-3 --out raw missing")
        self.exits(1, "record.py --runs x --out raw all")
        self.exits(1, "record.py --slots 1,1 --out raw all none")
        self.exits(1, "aggregate.py all raw")
        self.exits(1, "aggregate.py all raw out")
