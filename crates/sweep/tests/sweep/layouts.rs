//! Random layouts: each cell is its run, and the table shows what a drill finds.

use crate::finished;
use highwater_explain::Analysis;
use highwater_import::drill::{DrillActivity, DrillFinding, DrillWhen, Options, drill};
use highwater_import::{Input, read};
use highwater_report::diff::RunResultReport;
use highwater_scenario::link;
use highwater_sim::ledger::harms::Kind;
use highwater_sweep::{Cell, Table};
use highwater_words::Lang;
use std::fmt::Write;

/// Of a failure of 60 s, so much must show as an outage if a drill says that something stops.
const STOPPED_US: u64 = 45_000_000;

fn layout(seed: u32) -> String {
    let mut state = u64::from(seed);
    let mut below = |bound: u64| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    below(1);
    let (brokers, racks) = (1 + below(6), below(4));
    let mut text = format!("seed {seed}\nbrokers 1..{brokers}\n");
    let offsets = 1 + below(brokers.min(3));
    writeln!(text, "cluster offsets.topic.replication.factor={offsets}").unwrap();
    let mut nodes = Vec::from_iter((1..=brokers).map(|id| format!("broker {id}")));
    match below(3) {
        0 => {
            writeln!(text, "brokers 1..{} process.roles=broker,controller", brokers.min(3)).unwrap()
        }
        _ => {
            text += "controllers 101..103\n";
            nodes.extend((101..=103).map(|id| format!("controller {id}")));
        }
    }
    for node in nodes.iter().filter(|_| racks > 0) {
        writeln!(text, "{node} broker.rack=r{}", below(racks)).unwrap();
    }
    let partitions = 1 + below(3);
    let factor = 1 + below(brokers.min(4));
    let lists = (0..partitions).map(|_| {
        let first = below(brokers);
        format!("{:?}", Vec::from_iter((0..factor).map(|it| 1 + (first + it) % brokers)))
    });
    let replicas = Vec::from_iter(lists).join(",").replace(' ', "");
    let (minimum, is_unclean) = (1 + below(factor), below(4) == 0);
    let acks = ["all", "all", "1", "0"][below(4) as usize];
    text + &format!(
        "topic orders replicas=[{replicas}] min.insync.replicas={minimum} \
         unclean.leader.election.enable={is_unclean}\n\
         producer web acks={acks} rate={}/s\n\
         consumer app group.id=billing auto.offset.reset=earliest\n",
        3 + below(8)
    )
}

/// The run of a cell, opened by its link as the page does.
fn opened(table: &Table, number: usize) -> Option<std::rc::Rc<Analysis>> {
    let fragment = link::encode(&table.script(number)?, &link::View::default()).unwrap();
    Some(Analysis::of_script(&link::decode(&fragment).unwrap().text).unwrap())
}

/// Whether some cell of the finding's rows has each of its harms.
fn is_shown(table: &Table, finding: &DrillFinding) -> bool {
    let ids: &[&str] = match finding.when {
        DrillWhen::Node => &["leader-crash", "leader-power", "leader-hang", "other-crash"],
        DrillWhen::Rack => &["zone-power", "other-zone-power"],
        _ => &["none"],
    };
    let (report, grid) = (table.report(), table.grid());
    let rows = report.runs.iter().zip(grid.cells).filter(|(run, _)| ids.contains(&&*run.values[0]));
    let rows = Vec::from_iter(
        rows.filter_map(|(run, cell)| Some((run.result.as_ref()?, cell?.lines.join("; ")))),
    );
    let has_long = |words: &str, what: &str| {
        let mut each = words.split(what).skip(1).map(|rest| rest.trim_start_matches(['≥', ' ']));
        each.any(|rest| {
            rest.split(['.', ' ']).next().unwrap().parse::<u64>().unwrap() * 1_000_000 >= STOPPED_US
        })
    };
    let stops = |activity: &DrillActivity| {
        rows.iter().any(|(result, words)| {
            let has_no_writes =
                has_long(words, "no writes for ") || result.failed + result.lost > 0;
            match activity {
                DrillActivity::Writes | DrillActivity::Reads => {
                    has_no_writes || has_long(words, "no reads for ")
                }
                DrillActivity::Groups => {
                    has_no_writes
                        || has_long(words, "no commits for ")
                        || has_long(words, "no reads for ")
                }
                // No client notices that alone.
                DrillActivity::Elections | DrillActivity::Transactions => true,
            }
        })
    };
    let can_lose = |(result, words): &(&RunResultReport, String)| {
        result.lost > 0 || words.contains("no loss this time")
    };
    finding.stops.iter().all(stops) && (!finding.loses || rows.iter().any(can_lose))
}

#[test]
fn cells_are_their_runs_and_show_what_a_drill_finds() {
    let first = std::env::var("HIGHWATER_FIRST_SEED").map_or(1, |it| it.parse().unwrap());
    let (mut findings, mut missed) = (0, Vec::new());
    for seed in first..first + highwater_testing::cases(24) {
        let design = layout(seed);
        let table = finished("failure", &[&design], &[]);
        for (number, cell) in table.cells.iter().flatten().enumerate() {
            assert!(!matches!(cell, Cell::CannotRun(_)), "{design}{cell:?}");
            let Some((ran, alone)) = cell.ran().zip(opened(&table, number)) else { continue };
            assert_eq!(ran.result, RunResultReport::new(&alone.assessment, Lang::En), "{design}");
            assert_eq!(alone.assessment.scorecards().amount(Kind::AtRisk), 0, "{}", alone.script);
        }
        let inputs = [Input { name: "design.hw", text: &design }];
        for finding in drill(&read(&inputs, None), &inputs, &Options::default()).unwrap().findings {
            findings += 1;
            if !is_shown(&table, &finding) {
                missed.push(format!("{design}{}\n{}", finding.title, table.markdown(None)));
            }
        }
    }
    assert!(
        findings > 0 && missed.is_empty(),
        "{} of {findings}:\n{}",
        missed.len(),
        missed.join("\n")
    );
}
