//! Clients in racks, and clients that a cut between racks leaves connected to both sides.

use super::{ask, in_full, verdict};

const ZONES: &str = "brokers 1..3\ncontrollers 101..103
broker 1 broker.rack=a\nbroker 2 broker.rack=b\nbroker 3 broker.rack=c
controller 101 broker.rack=a\ncontroller 102 broker.rack=b\ncontroller 103 broker.rack=c
topic payments replicas=[1,2,3] min.insync.replicas=2\nrun 130s\n";

const CUT: &str = "at 20s cut rack a <-> racks b,c for 60s";
const BOTH: &str = "both sides";

fn script(pay: &str, ledger: &str, faults: &str) -> String {
    format!("{ZONES}producer pay rate=5/s {pay}\nconsumer ledger group.id=g {ledger}\n{faults}\n")
}

#[test]
fn a_client_in_a_zone_is_cut_off_with_it() {
    let zoned = script("rack=a", "rack=a", CUT);
    let each = "at 20s cut producer pay <-> racks b,c for 60s
        at 20s cut consumer ledger <-> racks b,c for 60s";
    let by_hand = script("", "", &format!("{CUT}\n{each}"));
    let first = |script| verdict(script).lacks(BOTH).0.lines().next().unwrap().to_owned();
    assert_eq!(first(&zoned), first(&by_hand));
    verdict(&zoned).says(&["Writes stopped for 60 s", "pay could reach only broker 1"]);
}

#[test]
fn the_verdict_names_the_clients_that_reach_both_sides() {
    let said = "The cut at 20 s left producer pay and consumer ledger connected to both sides: \
        they have no `rack`.";
    for command in ["run", "why", "run --json"] {
        ask(command, &script("", "client.rack=a", CUT)).says(&[said]);
    }
    let one = "left consumer ledger connected to both sides: it has no `rack`.";
    verdict(&script("rack=b", "", CUT)).says(&[one]);
    verdict(&script("rack=b", "from 30s", CUT)).says(&[one]);
    verdict(&script("rack=c", "rack=a", "at 20s cut rack a <-> rack b"))
        .says(&["left producer pay connected to both sides."]);
}

#[test]
fn it_names_none_that_does_not() {
    for (ledger, faults) in [
        ("", "at 20s cut rack a <-> all for 60s".to_owned()),
        ("", "at 20s slow rack a <-> racks b,c latency=1s".to_owned()),
        ("from 90s", CUT.to_owned()),
        ("", format!("at 10s crash consumer ledger\n{CUT}")),
        ("", format!("at 10s crash broker 1\n{CUT}")),
        ("", format!("at 10s cut consumer ledger <-> broker 1\n{CUT}")),
    ] {
        verdict(&script("rack=b", ledger, &faults)).lacks(BOTH);
    }
}

#[test]
fn a_client_loses_power_with_its_zone() {
    in_full(&script("rack=a", "rack=a", "at 20s power-loss rack a for 40s"))
        .says(&["Consumer ledger lost power with the rest of rack a", "Rack a lost power"])
        .lacks("ledger crashed");
    in_full(&script("rack=a", "", "at 20s crash broker 1\nat 20s crash controller 101"))
        .lacks("rack a");
}

#[test]
fn the_repair_of_a_zone_starts_its_clients_too() {
    verdict(&script("rack=a", "rack=c", "at 20s power-loss racks a,b"))
        .says(&["`at 130s start broker 1`", "`at 130s start producer pay`"]);
}
