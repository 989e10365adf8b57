//! Every label of the picture and of the charts is true of its run: for all examples, some reported
//! cases and random scripts. Each kind of claim has its check, or this doesn't compile.

mod clients;
mod cluster;
mod harms;
mod logs;
mod reports;
#[allow(dead_code)]
#[path = "../../../search/tests/truth/scripts.rs"]
mod scripts;

use crate::Ran;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::claims::{Claim, Statement};
use highwater_chart::{ClusterPicture, Extras, Lang, Motion, Options, first_partition};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::ledger::harms::Harms;
use highwater_sim::probe::Probe;
use highwater_sim::{Ledger, PartitionHistory, Process, Series};
use std::collections::BTreeSet;

struct Evidence<'a> {
    run: &'a Ran,
    ledger: &'a Ledger,
    harms: &'a Harms,
}

/// The run, as one claim sees it.
#[derive(Clone, Copy)]
struct Case<'a> {
    run: &'a Ran,
    ledger: &'a Ledger,
    harms: &'a Harms,
    own: &'a PartitionHistory,
    span: Interval,
    /// An instant of the span.
    time: Time,
}

impl<'a> Case<'a> {
    fn id(self) -> PartitionId {
        self.own.partition
    }

    fn at(self, time: Time) -> Case<'a> {
        Case { time, ..self }
    }

    fn of(self, id: PartitionId) -> Case<'a> {
        Case { own: self.run.history().partition(id).unwrap(), ..self }
    }

    /// Instants all over the span, with its first and its last.
    fn instants(self) -> impl Iterator<Item = Case<'a>> {
        let (from, to) = (self.span.0.0, self.span.1.0.min(self.run.now().0 + 1));
        let last = to.saturating_sub(1).max(from);
        let parts = if from < last { 24 } else { 0 };
        (0..=parts).map(move |part| self.at(Time(from + (last - from) * part / parts.max(1))))
    }

    fn always(self, holds: impl Fn(Case<'a>) -> bool) -> bool {
        self.instants().all(holds)
    }

    fn value(self, series: &Series) -> i64 {
        series.at(self.time).unwrap_or(0)
    }

    fn state(self) -> Option<&'a PartitionRegistration> {
        Some(&self.own.change_at(self.time)?.2.registration)
    }

    fn leader(self) -> Option<NodeId> {
        self.state()?.leader
    }

    fn isr(self) -> BTreeSet<NodeId> {
        self.state().iter().flat_map(|state| state.isr.clone()).collect()
    }

    fn is_short(self) -> bool {
        (self.isr().len() as i64) < self.value(&self.own.min_insync_replicas)
    }

    /// The high watermark that a leader set last.
    fn last_mark(self) -> Offset {
        self.value(&self.own.high_watermark)
    }

    /// The same, or an earlier one as far as every leader since has had its records, in the
    /// releases that keep a lower one from clients.
    fn told_mark(self) -> Offset {
        let (own, mut told) = (self.own, self.last_mark());
        if !self.run.schedule().features.latest_offset_waits_for_epoch_start {
            return told;
        }
        let cuts = own.replicas.iter().flat_map(|it| &it.truncations).map(|it| it.0);
        let turns = own.changes.iter().map(|it| it.0).chain(cuts).chain(own.high_watermark.falls());
        let mut limit = Offset::MAX;
        for turn in
            BTreeSet::from_iter(turns.filter(|it| it.0 > 0 && *it <= self.time)).iter().rev()
        {
            let states =
                Vec::from_iter(own.changes_until(*turn).iter().map(|it| &it.2.registration));
            let Some(last) = states.iter().rposition(|it| it.leader.is_some()) else { break };
            let leader = states[last].leader.unwrap();
            let before = states[..last].iter().rposition(|it| it.leader != Some(leader));
            let is_unclean =
                before.is_some_and(|it| states[it + 1].is_elected_uncleanly(states[it]));
            let count = own.high_watermark.count_until(Time(turn.0 - 1));
            let Some((set, mark)) = count.checked_sub(1).map(|it| own.high_watermark.get(it))
            else {
                break;
            };
            if is_unclean && !self.at(set).isr().contains(&leader) {
                break;
            }
            limit = limit.min(self.at(*turn).end(leader));
            told = told.max(mark.min(limit));
        }
        told
    }

    /// The last stable offset. While all of a fall of the high watermark is hidden, so is its own.
    fn stable(self) -> Option<Offset> {
        let own = self.run.history().last_stable(self.id())?;
        let falls = self.own.high_watermark.falls().filter(|it| *it <= self.time);
        let before = falls.map(|it| self.at(Time(it.0 - 1)));
        let hidden =
            before.filter(|it| (self.last_mark() + 1..=self.told_mark()).contains(&it.told_mark()));
        Some(hidden.map(|it| it.value(own)).fold(self.value(own), Offset::max))
    }

    /// No more is committed than a leader holds that hasn't set a high watermark of its own yet.
    fn mark(self) -> Offset {
        let set = self.own.high_watermark.iter().take_while(|it| it.0 <= self.time).last();
        let (Some((set, _)), Some(leader)) = (set, self.leader()) else { return self.told_mark() };
        let changes = self.own.changes_until(self.time).iter().rev();
        let elected = changes.take_while(|it| it.2.registration.leader == Some(leader)).last();
        let elected = elected.unwrap().0;
        let states = self.run.history().broker(leader).unwrap().states.iter().map(|it| it.0);
        let mut times = states.filter(|it| (elected..=self.time).contains(it)).chain([elected]);
        let is_new = elected > set && times.all(|it| self.at(it).process(leader) != Process::Down);
        self.told_mark().min(if is_new { self.end(leader) } else { Offset::MAX })
    }

    fn end(self, id: NodeId) -> Offset {
        self.own.replica(id).map_or(0, |own| self.value(&own.log_end_offset))
    }

    /// A broker's by the history. That has no other processes.
    fn process(self, id: NodeId) -> Process {
        let states = self.run.history().broker(id).map(|own| &own.states);
        let recorded = states.and_then(|all| all.iter().rfind(|it| it.0 <= self.time));
        recorded.map_or_else(|| self.probe(|probe| probe.process(id)), |it| it.1)
    }

    fn serves(self, id: NodeId) -> bool {
        matches!(self.process(id), Process::Running | Process::Stopping)
    }

    fn has_working_leader(self) -> bool {
        let is_online = |id| {
            let states = &self.own.replica(id).unwrap().states;
            states.iter().rfind(|it| it.0 <= self.time).is_some_and(|it| !it.1.offline)
        };
        self.leader().is_some_and(|id| self.serves(id) && is_online(id))
    }

    fn is_cut(self, one: NodeId, other: NodeId) -> bool {
        self.probe(|probe| probe.link(one, other).is_cut)
    }

    fn probe<T>(self, look: impl FnOnce(&Probe) -> T) -> T {
        self.run.probe(self.time, look)
    }
}

impl<'a> Evidence<'a> {
    fn new(run: &'a Ran) -> Evidence<'a> {
        Evidence { harms: run.analysis.assessment.harms(), ledger: &run.analysis.ledger, run }
    }

    fn holds(&self, Claim { partition, span, statement }: &Claim) -> bool {
        let Evidence { run, ledger, harms } = self;
        let own = run.history().partition(*partition).unwrap();
        let case = Case { run, ledger, harms, own, span: *span, time: span.0 };
        match statement {
            Statement::Node(id, value) => cluster::of_node(case, *id, value),
            Statement::Controller(value) => cluster::of_controller(case, value),
            Statement::Partitions(ids, value) => cluster::of_partitions(case, ids, value),
            Statement::Replica(id, value) => logs::of_replica(case, *id, value),
            Statement::Log(value) => logs::of_log(case, value),
            Statement::Producer(index, value) => clients::of_producer(case, *index, value),
            Statement::Program(value) => clients::of_program(case, *value),
            Statement::Reader(client, value) => clients::of_reader(case, *client, value),
            Statement::Group(index, value) => clients::of_group(case, *index, value),
            Statement::Harm(value) => harms::of_harm(case, value),
        }
    }

    /// Those of the charts as the page has them, with every panel, and zoomed; and those of the
    /// picture all over the run and just after its changes.
    fn claims(&self) -> Vec<Claim> {
        let run = self.run;
        let partition = run.charts().worst().unwrap_or(first_partition(run.history()));
        let Some(own) = run.history().partition(partition) else { return Vec::new() };
        let changes =
            own.changes.iter().map(|it| it.0).chain(run.history().actions.iter().map(|it| it.0));
        let soon =
            changes.take(12).flat_map(|time| [1_500, 400_000].map(|later| Time(time.0 + later)));
        let times = (1..=7).map(|part| Time(run.now().0 * part / 7)).chain(soon);
        let times = BTreeSet::from_iter(times.filter(|time| *time <= run.now()));
        let mut claims = Vec::new();
        let half = Some((Time(run.now().0 / 4), Time(run.now().0 * 3 / 4)));
        for (panels, window) in
            [(vec![], None), (vec![], half), (crate::PLAIN_PANELS.to_vec(), None)]
        {
            let options = Options { partition, panels, window, ..Options::default() };
            let extras = Extras { has_clock: true, is_whole: true, ..Extras::default() };
            let (_, overlay) = run.charts().with_overlay(&options, &mut <_>::default(), extras);
            claims.extend(times.iter().flat_map(|time| overlay.claims_at(run, *time)));
            claims.extend(overlay.claims);
        }
        let views = [false, true].into_iter().filter(|it| !it || ClusterPicture::has_overview(run));
        let show =
            |is_whole| ClusterPicture::new(&run.analysis, Focus { partition, is_whole }, Lang::En);
        let pictures = Vec::from_iter(views.filter_map(show));
        for time in times {
            for picture in &pictures {
                claims.extend(picture.render(run, time, (902, 400), &Motion::Paused, false).claims);
            }
        }
        // A replay is quick only forwards.
        claims.sort_by_key(|claim| claim.span);
        claims.dedup();
        claims
    }
}

/// `Replica::Behind`
fn kind(statement: &Statement) -> String {
    let text = format!("{statement:?}");
    let words = text.split(|c: char| !c.is_ascii_alphabetic());
    let subjects = ["NodeId", "PartitionId", "Consumer", "Group"];
    let mut words = words.filter(|it| it.starts_with(char::is_uppercase));
    let subject = words.next().unwrap();
    format!("{subject}::{}", words.find(|it| !subjects.contains(it)).unwrap())
}

/// Lists the first false claim of each kind in each script.
fn check(scripts: impl Iterator<Item = (String, String)>) {
    let (mut kinds, mut count, mut found) = (BTreeSet::new(), 0, String::new());
    for (name, script) in scripts {
        let run = run(&script);
        let (evidence, mut failed) = (Evidence::new(&run), BTreeSet::new());
        for claim in evidence.claims() {
            count += 1;
            kinds.insert(kind(&claim.statement));
            if !evidence.holds(&claim) && failed.insert(kind(&claim.statement)) {
                found += if failed.len() == 1 { &script } else { "" };
                let (from, to) = claim.span;
                found +=
                    &format!("{name} {:?} {from}..{to}: {:?}\n", claim.partition, claim.statement);
            }
        }
    }
    assert!(
        found.is_empty(),
        "of {count} claims of {} kinds, these are false:\n{found}",
        kinds.len()
    );
    assert!(kinds.len() > 40, "{kinds:?}");
}

#[test]
fn the_labels_of_the_examples_are_true() {
    let examples = highwater_scenario::presets::all().iter().map(|own| (own.id, own.script()));
    check(examples.chain(reports::ALL).map(|(name, script)| (name.into(), script.into())));
}

/// Seeds that once had a false label.
const FOUND: [u64; 19] = [
    770_031, 770_039, 770_101, 770_128, 770_134, 770_183, 770_197, 770_205, 770_216, 770_291,
    880_198, 880_329, 990_067, 990_455, 990_700, 990_953, 550_447, 550_673, 660_802,
];

/// What a label claims is true for the whole time that the label refers to.
///
/// `HIGHWATER_SEEDS=1000..2000` tries others.
#[test]
fn the_labels_of_random_scripts_are_true() {
    let asked = std::env::var("HIGHWATER_SEEDS").ok().and_then(|text| {
        let (from, to) = text.split_once("..")?;
        Some(from.parse().ok()?..to.parse().ok()?)
    });
    let seeds = asked.unwrap_or(0..u64::from(highwater_testing::cases(140))).chain(FOUND);
    let makers = [
        scripts::script,
        scripts::with_group,
        scripts::with_administrator,
        scripts::with_racks,
        scripts::with_transactions,
        scripts::with_limits,
        scripts::with_keys,
    ];
    check(seeds.map(|seed| (format!("seed {seed}"), makers[seed as usize % makers.len()](seed))));
}

#[test]
fn the_labels_of_clients_in_racks_are_true() {
    let seeds = 0..u64::from(highwater_testing::cases(20));
    check(seeds.map(|seed| (format!("seed {seed}"), scripts::with_zones(seed))));
}

#[test]
fn a_claim_about_another_time_is_noticed() {
    let run = run(reports::TWO_DOWN);
    let evidence = Evidence::new(&run);
    let claims = evidence.claims();
    let moved = |claim: &Claim| {
        let later = |time: Time| Time((time.0 + 17_000_000).min(run.now().0));
        Claim { span: (later(claim.span.0), later(claim.span.1)), ..claim.clone() }
    };
    for wanted in
        ["Harm::Phase", "Log::Isr", "Node::Session", "Producer::Acknowledged", "Replica::Lane"]
    {
        let mut own = claims.iter().filter(|claim| kind(&claim.statement) == wanted);
        assert!(own.any(|claim| !evidence.holds(&moved(claim))), "{wanted}");
    }
}

#[test]
fn the_labels_of_random_scripts_are_true_with_roles() {
    let seeds = 0..u64::from(highwater_testing::cases(30));
    check(seeds.map(|seed| (format!("seed {seed}"), scripts::with_roles(seed))));
}
