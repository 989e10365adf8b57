"""Folds the runs of a scenario into a case, and lists what varied between them."""
import copy, json, re, sys
from pathlib import Path

import groups
import starts
from groups import Json


def spans(results):
    """Per-record results, folded where step, producer, outcome and consecutive offsets agree."""
    out = []
    for r in results:
        l = out[-1] if out else None
        # a fenced Java producer calls back twice for a record, with the same error
        if l and (l["producer"], l["last_seq"], l["result"]) == (r["producer"], r["seq"], r["result"]):
            continue
        if (l and l["step"] == r["step"] and l["producer"] == r["producer"] and l["result"] == r["result"]
                and l["last_seq"] + 1 == r["seq"]
                and ((r["offset"] is None and l["last_offset"] is None)
                     or (r["offset"] is not None and l["last_offset"] is not None
                         and (r["offset"] == l["last_offset"] + 1 or r["offset"] == -1 == l["last_offset"])))):
            l["last_seq"] = r["seq"]
            l["last_offset"] = r["offset"]
        else:
            out.append({"step": r["step"], "producer": r["producer"], "first_seq": r["seq"], "last_seq": r["seq"],
                        "result": r["result"], "first_offset": r["offset"], "last_offset": r["offset"]})
    return out


def kept(run):
    """The events to compare: from time 0 on, without what changes nothing."""
    ev, state = [], {}
    for e in run["metadata_events"]:
        # a batch carries the time it was begun, up to 25 ms before its last record
        if e["after_step"] >= 0:
            e["after_step"] = max(i for i, t in run["step_times"] if t <= e["_t_ms"] + 40)
        if e["type"] in ("broker_change", "broker_registered"):
            # a broker that shut down is fenced again, to no effect, when its session would have ended
            now = (e["fenced"], e["in_controlled_shutdown"])
            repeat = e["type"] == "broker_change" and state.get(e["broker"]) == now
            state[e["broker"]] = now
            if repeat:
                continue
        if e["after_step"] >= 0 or e["type"] == "partition_created":
            ev.append(e)
    # changes of different partitions with no broker's record between them have no order among themselves
    out, block = [], []
    for e in ev + [None]:
        if e is not None and e["type"] == "partition_change" and (not block or block[0]["after_step"] == e["after_step"]):
            block.append(e)
            continue
        out += sorted(block, key=lambda x: x["partition"])
        block = []
        if e is not None:
            (block if e["type"] == "partition_change" else out).append(e)
    return out


def normal(run, sc, raw):
    if "members" in sc:
        groups.drop_unused_partitions(run)
    ev = [{k: v for k, v in e.items() if k not in ("group", "_t_ms")} for e in kept(run)]
    many = any(x["action"] == "create_topic" for x in sc["steps"])
    if many:
        # where replicas went is chance (a random start, shuffles): every topic of every run is one sample
        topics = {}
        for e in run["metadata_events"]:
            if e["type"] == "partition_created" and e["after_step"] >= -1:
                t, _, n = e["partition"].rpartition("-")
                topics.setdefault(t, {})[int(n)] = e["replicas"]
                assert e["leader"] == e["replicas"][0] and e["isr"] == e["replicas"] and e["leader_epoch"] == e["partition_epoch"] == 0
        return {"placement_samples": [[p[n] for n in sorted(p)] for _, p in sorted(topics.items())]}
    d = {
        "metadata_events": ev,
        "snapshots": run["snapshots"],
        "produce_results": spans(run["produce_results"]),
        "consume_results": [{"step": c["step"], "consumer": c["consumer"], "records": c["records"], "error": c["error"]} for c in run["consume_results"]],
        "admin_results": [{k: v for k, v in a.items() if not k.startswith("_")} for a in run["admin_results"]],
        "truncations": truncations(raw, run),
        "final_logs": run["final_logs"],
    }
    for name in ("transaction_results", "stable_offsets"):
        if name in run:
            d[name] = sorted(run[name], key=lambda it: it["step"])
    if "recovery_events" in run:
        d["starts"] = starts.section(run, sc)
    # long continuous streams: what holds of them, not where each record fell
    streams = [i for i, s in enumerate(sc["steps"]) if s["action"] == "stream"]
    if streams:
        acked = ["%s-%d" % (r["producer"], r["seq"]) for r in run["produce_results"] if r["result"] == "ok"]
        log = max(run["final_logs"], key=lambda l: l["leo"])
        d["stream_facts"] = {
            "sent": len(run["produce_results"]), "acked": len(acked),
            "errors": sorted({r["result"] for r in run["produce_results"] if r["result"] != "ok"}),
            "acked_missing_from_log": sum(v not in set(log["values"]) for v in acked),
            "duplicates_in_log": len(log["values"]) - len(set(log["values"])),
            "in_order": [int(v.rsplit("-", 1)[1]) for v in log["values"]] == sorted(int(v.rsplit("-", 1)[1]) for v in log["values"]),
            "epochs_in_log": [s[2] for s in log["segments"]],
            "logs_identical": len({json.dumps([l["values"], l["segments"]]) for l in run["final_logs"]}) == 1,
        }
        d["snapshots"], d["produce_results"], d["consume_results"], d["final_logs"] = [], [], [], []
    if "members" in sc:
        # many members start in one instant, and logs are long
        times = [s["at_ms"] for s in sc["steps"]]
        d["snapshots"] = [s for s in d["snapshots"] if times.index(times[s["before_step"]]) == s["before_step"]]
        d["final_logs"] = [{**l, "values": groups.value_ranges(l["values"])} for l in d["final_logs"]]
        d.update(groups.sections(run, sc["members"]))
    return d


def log_end_before(raw, run, broker, partition, t):
    trace = map(json.loads, (raw / f"run-{run['run']}.trace.jsonl").read_text().splitlines())
    ends = [e["leo"] for e in trace if e["kind"] == "leo" and (e["broker"], e["partition"]) == (broker, partition) and e["t_ms"] < t]
    return ends[-1] if ends else 0


def truncations(raw, run):
    """Truncations that removed something, from the brokers' own logs."""
    t0 = run["t0_ms"]
    out = []
    head = r"node (\d+): (\d\d):(\d\d):(\d\d)\.(\d{3}) .*"
    for line in (raw / f"run-{run['run']}.nodes.log").read_text(errors="replace").splitlines():
        # releases with this wording also log a truncation that removes nothing
        old = re.match(head + r"Truncating log (\S+) to offset (\d+)", line)
        m = old or re.match(head + r"Log partition=(\S+), .*Truncating to offset (\d+)", line)
        if not m or m[6].startswith("__"):
            continue
        n, h, mi, s, ms, tp, off = m.groups()
        day = 86400000
        t = ((int(h) * 60 + int(mi)) * 60 + int(s)) * 1000 + int(ms) - t0 % day
        t = (t + day // 2) % day - day // 2
        if old and log_end_before(raw, run, int(n), tp, t) <= int(off):
            continue
        step = max((i for i, x in run["step_times"] if x <= t), default=-1)
        out.append((t, {"after_step": step, "partition": tp, "broker": int(n), "to_offset": int(off)}))
    return [x for _, x in sorted(out, key=lambda p: p[0])]


def fold_trace(src, dst, brief, more):
    """The trace with runs of records on one line each."""
    out = []
    for line in open(src):
        e = json.loads(line)
        l = out[-1] if out else {}
        k = e["kind"]
        if k == "client_request" or brief and k in ("leo", "hw_checkpoint", "visible_end_offset", "produce_result"):
            continue
        if k == "metrics":
            e = {x: y for x, y in e.items() if y != [0, 0, 0]}
        if k == "consumed":
            if l.get("kind") == k and l["step"] == e["step"] and l["consumer"] == e["consumer"] and l["leader_epoch"] == e["leader_epoch"]:
                l["last_offset"], l["last_value"], l["t_ms"] = e["offset"], e["value"], e["t_ms"]
                continue
            e = {"t_ms": e["t_ms"], "kind": k, "step": e["step"], "consumer": e["consumer"], "leader_epoch": e["leader_epoch"],
                 "first_offset": e["offset"], "last_offset": e["offset"], "first_value": e["value"], "last_value": e["value"]}
        elif k == "produce_result":
            if l.get("kind") == k and l["step"] == e["step"] and l["result"] == e["result"] and abs(l["t_ms"] - e["t_ms"]) <= 5:
                l["last_value"], l["last_offset"] = e["value"], e["offset"]
                continue
            e = {"t_ms": e["t_ms"], "kind": k, "step": e["step"], "result": e["result"], "first_value": e["value"], "last_value": e["value"],
                 "first_offset": e["offset"], "last_offset": e["offset"], "sent_ms": e["sent_ms"], "message": e["message"]}
        out.append(e)
    with open(dst, "w") as f:
        for e in sorted(out + more, key=lambda e: e["t_ms"]):
            f.write(json.dumps(e) + "\n")


def latencies(run):
    """From one step to the next: records sent and acknowledged, and how long that took (ms)."""
    out = []
    steps = [t for _, t in run["step_times"]]
    for i, (start, end) in enumerate(zip(steps, steps[1:])):
        took = sorted(r["_done_ms"] - r["_sent_ms"] for r in run["produce_results"] if r["result"] == "ok" and start <= r["_sent_ms"] < end)
        if took:
            out.append({"after_step": i, "acked": len(took), "median_ms": took[len(took) // 2], "max_ms": took[-1]})
    return out


def diff(vals, path, out):
    if all(v == vals[0] for v in vals):
        return
    if all(isinstance(v, dict) for v in vals) and len({tuple(sorted(v)) for v in vals}) == 1:
        for k in vals[0]:
            diff([v[k] for v in vals], path + "/" + k, out)
    elif (all(isinstance(v, list) for v in vals) and len({len(v) for v in vals}) == 1
          and any(isinstance(x, (dict, list)) for v in vals for x in v)):
        for i in range(len(vals[0])):
            diff([v[i] for v in vals], path + "/" + str(i), out)
    else:
        out.append({"path": path, "values": vals})


def compact(o, ind=0):
    """JSON, one line for anything short."""
    one = json.dumps(o)
    if len(one) + ind <= (420 if isinstance(o, dict) else 150) or not isinstance(o, (dict, list)) or not o:
        return one
    pad = " " * (ind + 1)
    if isinstance(o, dict):
        return "{\n" + ",\n".join(pad + json.dumps(k) + ": " + compact(v, ind + 1) for k, v in o.items()) + "\n" + " " * ind + "}"
    return "[\n" + ",\n".join(pad + compact(v, ind + 1) for v in o) + "\n" + " " * ind + "]"


def timing(r, sc):
    t = {"run": r["run"], "step_ms": [t for _, t in r["step_times"]], "event_ms": [e["_t_ms"] for e in kept(r)]}
    if "quorum" in r:
        # the committed log's word on who leads the controllers, with the moment of each election
        t["controllers"] = [{"after_step": l["after_step"], "epoch": l["epoch"], "leader": l["leader"], "elected_ms": l["t_ms"],
                             "active_ms": next((x["t_ms"] for x in r["quorum"]["told"] if x["what"] == "active %d" % l["epoch"]), None)}
                            for l in r["quorum"]["leaders"]]
    if any(s["action"] in ("slow_disk", "slow_broker") for s in sc["steps"]):
        t["latencies"] = latencies(r)
    if any("client" in p for p in sc["producers"].values()):
        # from the send to the result, of each step's last record
        t["produce_ms"] = {x["step"]: x["_done_ms"] - x["_sent_ms"] for x in r["produce_results"]}
    if "client_connections" in r:
        t["client_connections"] = r["client_connections"]
    return t


def write_case(sc: Json, release: str, good: list[Json], raw: Path, folder: Path) -> Json:
    """`good` are the undisturbed runs, and `raw` is the folder with their files. Returns what expected.json holds."""
    good = copy.deepcopy(good)
    ns = [normal(r, sc, raw) for r in good]
    head = {"scenario": sc["id"], "kafka_version": release, "features": good[0]["features"], "runs": len(good)}
    if "placement_samples" in ns[0]:
        best, unstable = 0, []
        exp = {**head, "stable": {"placement_samples": False}, "placement_samples": [x for n in ns for x in n["placement_samples"]]}
    else:
        # the variant most runs agree on is the expected one
        keys = [json.dumps(n, sort_keys=True) for n in ns]
        core = [json.dumps([{k: v for k, v in e.items() if k != "after_step"} for e in n["metadata_events"]], sort_keys=True) for n in ns]
        best = max(range(len(ns)), key=lambda k: (core.count(core[k]), keys.count(keys[k]), -k))
        unstable = []
        diff(ns, "", unstable)
        sections = {k: not any(u["path"] == "/" + k or u["path"].startswith("/" + k + "/") for u in unstable) for k in ns[0]}
        exp = {**head, "recorded_run": good[best]["run"], "stable": sections, **ns[best], "unstable": unstable, "timing": [timing(r, sc) for r in good]}
    streams = any(s["action"] == "stream" for s in sc["steps"])
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "scenario.json").write_text(compact(sc) + "\n")
    (folder / "expected.json").write_text(compact(exp) + "\n")
    fold_trace(raw / f"run-{good[best]['run']}.trace.jsonl", folder / "trace.jsonl",
               "placement_samples" in exp or (streams and (sc["recorder"].get("metrics") or "members" in sc)),
               groups.trace(good[best]) + good[best].get("recovery_events", []))
    return exp


if __name__ == "__main__":
    import stages
    stages.fold(sys.argv[1:])
