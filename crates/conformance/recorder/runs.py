"""Judges a run: whether the machine disturbed it, and what the cluster did to the records."""

from collections import Counter

import groups
from groups import Json

STALL_MS = 400
FIRST_SEND_MS = 1400


def disturbance(run: Json, scenario: Json) -> str | None:
    """Why the run is left out. No rule depends on what Highwater makes of the scenario."""
    if run["warnings"]:
        return "; ".join(run["warnings"])
    if run["stall_ms"] >= STALL_MS:
        return f"a thread woke {run['stall_ms']} ms late"
    first = [r for r in run["produce_results"] if r["step"] == 0 and r["seq"] < 3]
    if any(r["_done_ms"] - r["_sent_ms"] > FIRST_SEND_MS for r in first):
        return "the first records took long"
    if groups.starved(run):
        return "a member joined late"
    if sum(leader["after_step"] < 0 for leader in run.get("quorum", {}).get("leaders", [])) > 1:
        return "the controller changed before time 0"
    for event in run["metadata_events"]:
        if event["after_step"] < 0:
            if event["type"] == "partition_change" and event.get("cause") != "directory_assignment":
                return f"{event['partition']} changed before time 0"
        elif event.get("fenced") and not is_touched(event["broker"], scenario):
            return f"broker {event['broker']} lost its session, though no step touches it"
    return None


def is_touched(broker: int, scenario: Json) -> bool:
    """Whether a step does something to the broker or to a controller."""
    nodes = {broker, *scenario["cluster"]["controllers"]}
    return any(
        step.get("node") in nodes or any(link[0] in nodes for link in step.get("links", []))
        for step in scenario["steps"]
    )


def damage(run: Json, scenario: Json) -> str:
    """What is wrong at the end, by the logs of the leaders."""
    lost: list[str] = []
    twice: list[str] = []
    diverged: list[str] = []
    offline: list[str] = []
    for state in run["snapshots"][-1]["partitions"]:
        name = state["partition"]
        logs = {log["broker"]: log for log in run["final_logs"] if log["partition"] == name}
        if state["leader"] < 0:
            offline.append(name)
        if not (leader := logs.get(state["leader"])):
            continue
        counts = Counter(value for value in leader["values"] if not value.startswith("<"))
        start = leader["leo"] - len(leader["values"])
        for result in run["produce_results"]:
            step, value = scenario["steps"][result["step"]], f"{result['producer']}-{result['seq']}"
            partition = result.get("partition", step.get("partition"))
            is_own = f"{step['topic']}-{partition}" == name and result["result"] == "ok"
            # Below the log's start are what retention has deleted, and the -1 of acks=0.
            if is_own and result["offset"] >= start and value not in counts:
                lost.append(value)
        twice += [value for value, count in counts.items() if count > 1]
        in_sync = [by_offset(logs[broker]) for broker in state["isr"] if broker in logs]
        diverged += [
            f"{name}@{offset}"
            for offset, value in by_offset(leader).items()
            if any(log.get(offset, value) != value for log in in_sync)
        ]
    found = {
        "acknowledged but lost": lost or ["none"],
        "written twice": twice,
        "replicas differ at": diverged,
        "not checked, without a leader": offline,
    }
    return "; ".join(f"{what}: {' '.join(values)}" for what, values in found.items() if values)


def by_offset(log: Json) -> dict[int, str]:
    return dict(enumerate(log["values"], log["leo"] - len(log["values"])))
