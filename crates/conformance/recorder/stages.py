"""The commands that play and fold separately: run.sh, record.py with a folder, and aggregate.py.

Their arguments, files and exit statuses are those of a release, so they must stay.
"""

import argparse
import json
import os
import shutil
import sys
import time
from pathlib import Path

import aggregate
import lab
import runs
import scenarios
from groups import Json

# The last one whose ports all exist.
LAST_SLOT = 44


def release() -> str:
    return os.environ.get("KAFKA_VERSION") or lab.READER


def whole(text: str) -> int:
    if not text.isdecimal():
        raise ValueError(f"slots and runs are whole numbers, not `{text}`")
    return int(text)


def files_in(folder: Path) -> list[Path]:
    files = sorted(folder.glob("[!.]*.json"))
    if not files:
        print(f"warning: no scenario files in {folder}", file=sys.stderr)
    return files


def result(out: Path, scenario: Json, number: int) -> Path:
    return Path(out, scenario["id"], f"run-{number}.json")


def play(wanted: list[tuple[int, Json]], slots: list[int], out: Path, clock: str = "") -> None:
    """Plays numbered runs and prints a line for each, after the time in the format `clock`."""
    if len(set(slots)) < len(slots) or max(slots) > LAST_SLOT:
        raise ValueError(f"slots go from 0 to {LAST_SLOT}, and each can be named once")
    lab.LAB = Path(os.environ.get("LAB") or "lab").resolve()
    if wanted:
        lab.prepare(release(), slots[0])
    for first in range(0, len(wanted), len(slots)):
        turn = [lab.Run(slot, *run) for slot, run in zip(slots, wanted[first:])]
        # A run that fails replaces the nodes' logs, which an earlier result would no longer match.
        for _, number, scenario in turn:
            result(out, scenario, number).unlink(missing_ok=True)
        start = time.monotonic()
        lab.play(release(), turn, out)
        took = int(time.monotonic() - start)
        for _, number, scenario in turn:
            verdict = "ok" if result(out, scenario, number).exists() else "FAILED"
            line = f"{scenario['id']} run {number} {verdict} {took}s"
            print(time.strftime(clock) + line, flush=True)


@lab.errors_as_messages()
def play_files(words: list[str]) -> None:
    """Plays scenarios on one slot, one after the other."""
    parser = argparse.ArgumentParser(prog="run.sh", description=play_files.__doc__)
    add = parser.add_argument
    add("slot", metavar="SLOT", help="takes the ports from 20000 + 1000 x SLOT")
    add("runs", metavar="RUNS", help="how many runs of each scenario")
    add("out", metavar="OUT", type=Path, help="where the runs go")
    add("files", metavar="SCENARIO.json", type=Path, nargs="*", default=[])
    add("--first-run", metavar="N", default="1", help="the first run's number (%(default)s)")
    given = parser.parse_intermixed_args(words)
    slot, first, count = whole(given.slot), whole(given.first_run), whole(given.runs)
    for scenario in map(scenarios.read, given.files):
        play([(first + n, scenario) for n in range(count)], [slot], given.out)


def folder_arguments(words: list[str]) -> argparse.Namespace | None:
    """The arguments of record.py if they are for a folder of scenario files, and not for cases."""
    parser = argparse.ArgumentParser(add_help=False, exit_on_error=False)
    add = parser.add_argument
    add("--slots")
    add("--runs")
    add("--out", type=Path)
    add("--redo", action="store_true")
    add("names", nargs="*")
    try:
        given, others = parser.parse_known_args(words)
    except argparse.ArgumentError:
        return None
    if others or not given.out or not given.names:
        return None
    folder = Path(given.names[0])
    by_folder = folder.is_dir() and not (folder / "scenario.json").exists()
    by_flags = given.redo or "," in (given.slots or "") or "-" in (given.runs or "")[1:]
    return given if by_folder or by_flags else None


def play_folder(given: argparse.Namespace) -> None:
    folder, *prefixes = given.names
    slots = [whole(slot) for slot in (given.slots or "0,1").split(",")]
    first, _, last = (given.runs or "1-3").partition("-")
    found = []
    for file in files_in(Path(folder)):
        if not prefixes or file.stem.startswith(tuple(prefixes)):
            try:
                found.append(scenarios.read(file))
            except (OSError, ValueError) as error:
                print(f"FAILED {error}", flush=True)
    wanted = [
        (number, scenario)
        for number in range(whole(first), whole(last or first) + 1)
        for scenario in found
        if given.redo or not result(given.out, scenario, number).exists()
    ]
    play(wanted, slots, given.out, clock="%H:%M:%S ")


def index_entry(scenario: Json, expected: Json) -> Json:
    return {
        "id": scenario["id"],
        "title": scenario.get("title"),
        "brokers": len(scenario["cluster"]["brokers"]),
        "elr": scenario["cluster"].get("features", {}).get(scenarios.ELR),
        "runs": expected["runs"],
        "unstable_sections": [name for name, stable in expected["stable"].items() if not stable],
    }


@lab.errors_as_messages()
def fold(words: list[str]) -> None:
    if len(words) < 3:
        sys.exit("usage: aggregate.py SCENARIO_DIR RUNS_DIR OUT_DIR")
    folder, raw, out = map(Path, words[:3])
    index = []
    for file in files_in(folder):
        scenario = scenarios.read(file)
        name = scenario["id"]
        played = [json.loads(run.read_text()) for run in sorted((raw / name).glob("run-*.json"))]
        reasons = [runs.disturbance(run, scenario) for run in played]
        if good := [run for run, reason in zip(played, reasons) if not reason]:
            expected = aggregate.write_case(scenario, release(), good, raw / name, out / name)
            shutil.copyfile(file, out / name / "scenario.json")
            index.append(index_entry(scenario, expected))
            varying = ", ".join(sorted({it["path"] for it in expected.get("unstable", [])}))
            verdict = f"varies: {varying[:300]}" if varying else "stable"
        else:
            verdict = "NOT RECORDED " + "; ".join(filter(None, reasons))[:200]
        print(f"{name:42} runs {len(played)} usable {len(good)}  {verdict}")
    if not out.exists():
        raise ValueError(f"no usable runs in {raw}")
    lines = ",\n".join(f" {json.dumps(entry)}" for entry in index)
    (out / "index.json").write_text(f"[\n{lines}\n]\n")


if __name__ == "__main__":
    play_files(sys.argv[1:])
