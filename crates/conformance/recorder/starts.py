"""What each restarted broker went through, in order, for aggregate.py."""

from groups import Json, without_repeats


def stages(run: Json, broker: int) -> list[tuple[int, str]]:
    """From the broker's own log and the controller's, each with its time."""
    found = [(it["t_ms"], it["stage"]) for it in run["recovery_events"] if it["broker"] == broker]
    for event in run["metadata_events"]:
        if event.get("broker") != broker:
            continue
        if event["type"] == "broker_registered":
            found.append((event["_t_ms"], "registered"))
        elif not event["fenced"] and not event["in_controlled_shutdown"]:
            found.append((event["_t_ms"], "unfenced"))
    return sorted(found, key=lambda it: it[0])


def section(run: Json, scenario: Json) -> list[Json]:
    """For each restart, the stages until the same broker's next one."""
    restarts = [
        (index, step["node"], ms)
        for step, (index, ms) in zip(scenario["steps"], run["step_times"], strict=True)
        if step["action"] == "restart" and step["node"] in scenario["cluster"]["brokers"]
    ]
    starts = []
    for index, broker, begin in restarts:
        later = (ms for _, node, ms in restarts if node == broker and ms > begin)
        end = next(later, run["step_times"][-1][1])
        own = without_repeats(stage for ms, stage in stages(run, broker) if begin <= ms < end)
        starts.append({"step": index, "broker": broker, "stages": own})
    return starts
