#!/usr/bin/env python3
"""Records cases on a real Kafka: fetches the release, plays the cases, and folds their runs."""

import argparse
import json
import re
import shutil
import sys
from pathlib import Path

import aggregate
import lab
import runs
import scenarios
import stages
from groups import Json


def arguments(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__,
        epilog="With a folder of scenario files it only plays them: see README.md.",
    )
    add = parser.add_argument
    add("cases", nargs="+", metavar="CASE", help="an id such as w1, a folder, or a scenario's file")
    add("--kafka", default=lab.READER, help="the release, as Maven names it (%(default)s)")
    add("--zookeeper", action="store_true", help="with ZooKeeper, as always before 3.3")
    add("--runs", type=int, default=1, help="undisturbed runs of each case (%(default)s)")
    add("--retries", type=int, default=2, help="more runs, for disturbed ones (%(default)s)")
    add("--slots", type=int, default=2, help="clusters side by side, up to 12 (%(default)s)")
    add("--out", type=Path, help="where the cases go (target/lab/cases/RELEASE)")
    given = parser.parse_args(words)
    if not re.fullmatch(r"\d+(\.\d+){2,3}", given.kafka) or scenarios.numbers(given.kafka) < (
        0,
        10,
        2,
    ):
        parser.error("--kafka takes a full version from 0.10.2.0 on, such as 3.9.2")
    if given.runs < 1 or given.retries < 0 or not 1 <= given.slots <= 12:
        parser.error("--runs must be at least 1, --retries at least 0, and --slots from 1 to 12")
    return given


def judged(scenario: Json, folder: Path, number: int) -> Json | None:
    """Says what became of a run, and returns it if it is undisturbed."""
    file, name = folder / f"run-{number}.json", f"{scenario['id']}, run {number}"
    if not file.exists():
        print(f"{name}: failed; the nodes' logs are in {folder}", flush=True)
        return None
    run: Json = json.loads(file.read_text())
    if reason := runs.disturbance(run, scenario):
        print(f"{name}: left out: {reason}", flush=True)
        return None
    print(f"{name}: {runs.damage(run, scenario)}", flush=True)
    return run


def record(given: argparse.Namespace) -> None:
    release = given.kafka
    found = [scenarios.find(name, release) for name in given.cases]
    cases = {it["id"]: scenarios.adapted(it, release, given.zookeeper) for it in found}
    raw, out = lab.runs_of(release), given.out or lab.LAB / "cases" / release
    lab.prepare(release)
    good: dict[str, list[Json]] = {name: [] for name in cases}
    for name in cases:
        shutil.rmtree(raw / name, ignore_errors=True)
    # Cases that play side by side wait for the longest.
    wanted = sorted(cases, key=lambda name: -cases[name]["steps"][-1]["at_ms"])
    for number in range(1, given.runs + given.retries + 1):
        for first in range(0, len(wanted), given.slots):
            together = wanted[first : first + given.slots]
            turn = [lab.Run(slot, number, cases[name]) for slot, name in enumerate(together)]
            lab.play(release, turn, raw)
            for name in together:
                if run := judged(cases[name], raw / name, number):
                    good[name].append(run)
                    aggregate.write_case(cases[name], release, good[name], raw / name, out / name)
        wanted = [name for name in wanted if len(good[name]) < given.runs]
    if wanted:
        sys.exit(f"too few undisturbed runs of {', '.join(wanted)}")
    print(f"recorded in {out}")


@lab.errors_as_messages()
def main(words: list[str]) -> None:
    if given := stages.folder_arguments(words):
        stages.play_folder(given)
    else:
        record(arguments(words))


if __name__ == "__main__":
    main(sys.argv[1:])
