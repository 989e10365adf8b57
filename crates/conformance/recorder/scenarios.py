"""Finds scenarios, and adapts them to the release that is to play them."""

import copy
import json
import re
from pathlib import Path

from groups import Json

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
ELR = "eligible.leader.replicas.version"
# What a link calls ZooKeeper.
ZOOKEEPER = 100
KRAFT_ONLY = (
    "broker.session.",
    "broker.heartbeat.",
    "controller.quorum.",
    "unclean.leader.election.interval.",
)


def numbers(release: str) -> tuple[int, ...]:
    return tuple(int(part) for part in release.split("."))


def read(path: Path) -> Json:
    try:
        scenario: Json = json.loads(path.read_text())
    except ValueError as error:
        raise ValueError(f"{path}: {error}") from error
    name = scenario.get("id") if isinstance(scenario, dict) else None
    # It names folders that are replaced.
    if not isinstance(name, str) or not re.fullmatch(r"\w[\w.-]*", name):
        raise ValueError(f"{path}: `id` must be a name of letters, digits and hyphens")
    return scenario


def find(name: str, release: str) -> Json:
    """The scenario in a file or a case's folder, or of the case with this id, such as `w1`."""
    paths = [Path(name), Path(name, "scenario.json")]
    if re.fullmatch(r"[\w-]+", name):
        for place in (f"releases/{release}", "cases", "differing", "releases/*"):
            for folder in (name, f"{name}-*"):
                paths += sorted(HERE.parent.glob(f"{place}/{folder}/scenario.json"), reverse=True)
    for path in filter(Path.is_file, paths):
        return read(path)
    raise ValueError(f"{name} is neither a scenario's file nor a recorded case")


def unknown_settings(release: str) -> set[str]:
    """The settings that the language's table has only for other releases."""
    version = numbers(release)
    known, unknown = set[str](), set[str]()
    for line in (ROOT / "crates/scenario/settings.txt").read_text().splitlines():
        limits = {key: numbers(n) for key, n in re.findall(r"\b(since|until)=([\d.]*\d)", line)}
        until = limits.get("until", version)
        has_it = limits.get("since", ()) <= version and version[: len(until)] <= until
        (known if has_it else unknown).add(line.partition(" ")[0])
    return unknown - known


def move_to_zookeeper(scenario: Json) -> None:
    """ZooKeeper takes the place of the one controller, with sessions of the same length."""
    cluster = scenario["cluster"]
    apart = set(cluster["controllers"]) - set(cluster["brokers"])
    if apart - {ZOOKEEPER} or any(step.get("node") in apart for step in scenario["steps"]):
        raise ValueError(
            f"{scenario['id']} is about KRaft's controllers, so ZooKeeper can't play it"
        )
    session = int(cluster["node_config"].get("broker.session.timeout.ms", 9000))
    kept = {k: v for k, v in cluster["node_config"].items() if not k.startswith(KRAFT_ONLY)}
    cluster["node_config"] = {"zookeeper.session.timeout.ms": session, **kept}
    # ZooKeeper grants a session of at most 20 ticks.
    cluster.update(controllers=[], features={}, zookeeper={"tickTime": max(500, session // 20)})
    cluster.pop("metadata_log_dir", None)


def adapted(original: Json, release: str, zookeeper: bool) -> Json:
    """The scenario without what the release lacks, so that it says what is really played."""
    scenario = copy.deepcopy(original)
    cluster, version = scenario["cluster"], numbers(release)
    if "zookeeper" not in cluster and (zookeeper or version < (3, 3)):
        move_to_zookeeper(scenario)
    if "zookeeper" in cluster and version >= (4, 0):
        raise ValueError(f"{scenario['id']}: Kafka {release} doesn't run with ZooKeeper")
    if "zookeeper" not in cluster and version < (4, 0):
        cluster["features"] = {ELR: 0}
    clients = [*scenario["producers"].values(), *scenario["consumers"].values()]
    unknown = unknown_settings(release)
    for settings in [cluster["node_config"], *(c for c in clients if "client" not in c)]:
        for key in unknown & settings.keys():
            del settings[key]
    return scenario
