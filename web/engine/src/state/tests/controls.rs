//! The controls as a whole: they reach every action, and never write an invalid script.

use super::reader::{Reader, messages, rows, valid_actions};
use crate::engine::{self, Script, first_preset};
use crate::i18n::Lang;
use crate::msg::{Control, DragHandle, Msg};
use crate::state::Work;
use crate::view::{Input, Picks, Query, RowKind, View};
use highwater_protocol::Time;
use highwater_protocol::random::SplitMix64;
use highwater_scenario::ast::{Action, LinkVerb, LogDirVerb, ProcessVerb, TransactionVerb};
use std::collections::BTreeSet;

/// At 6 s, there is something to undo for every kind of fault.
const TROUBLED: &str = "brokers 1..2 broker.rack=a
brokers 3..5 broker.rack=b
controllers 101..103
topic orders replicas=[1,2,3] min.insync.replicas=1
producer web rate=2/s transactional.id=web transaction.interval=20s
consumer a group.id=app
at 4s crash broker 3
at 4s pause broker 4
at 4s fill disk of broker 3
at 4s slow broker 2 by 10
at 4s slow disk of broker 2 latency=10ms
at 4s cut broker 1 <-> broker 2
at 5s reassign orders/0 [1,2,4]
run 8s
";

const OLD: &str = "kafka 2.0\ntopic t partitions=2 replication.factor=2\nproducer p rate=2/s
consumer c\nat 2s pause zookeeper for 1s\nrun 8s\nexpect lost = 0\n";

/// Lists the forms of an action. The compiler checks that none is missing.
macro_rules! forms {
    ($($form:pat,)*) => {
        const FORMS: &[&str] = &[$(stringify!($form)),*];

        fn form(action: &Action) -> &'static str {
            match action {
                $($form => stringify!($form),)*
                Action::Program { .. } => panic!("the playground runs no program"),
                Action::Restart { .. } | Action::Timed(_) => panic!("a menu has other words"),
            }
        }
    };
}

forms! {
    Action::Process { verb: ProcessVerb::Crash, .. },
    Action::Process { verb: ProcessVerb::PowerLoss, .. },
    Action::Process { verb: ProcessVerb::Stop, .. },
    Action::Process { verb: ProcessVerb::Start, .. },
    Action::Process { verb: ProcessVerb::Pause, .. },
    Action::Process { verb: ProcessVerb::Resume, .. },
    Action::Process { verb: ProcessVerb::Wipe, .. },
    Action::LogDir { verb: LogDirVerb::Fail, .. },
    Action::LogDir { verb: LogDirVerb::Replace, .. },
    Action::Link { verb: LinkVerb::Cut, .. },
    Action::Link { verb: LinkVerb::Slow, .. },
    Action::Link { verb: LinkVerb::Heal, .. },
    Action::Transaction { verb: TransactionVerb::Begin, .. },
    Action::Transaction { verb: TransactionVerb::Commit, .. },
    Action::Transaction { verb: TransactionVerb::Abort, .. },
    Action::HealNode { disk: true, .. },
    Action::HealNode { disk: false, .. },
    Action::Elect { unclean: true, .. },
    Action::Elect { unclean: false, .. },
    Action::Space { fills: true, .. },
    Action::Space { fills: false, .. },
    Action::Reassign { replicas: Some(_), .. },
    Action::Reassign { replicas: None, .. },
    Action::Rate { rate: Some(_), .. },
    Action::Rate { rate: None, .. },
    Action::Roll { .. },
    Action::SlowDisk { .. },
    Action::SlowBroker { .. },
    Action::SlowConsumer { .. },
    Action::Set { .. },
    Action::Unset { .. },
    Action::Produce { .. },
    Action::Commit { .. },
    Action::DeleteShutdownFile { .. },
    Action::Truncate { .. },
    Action::ThrottledMove { .. },
    Action::CreateTopic(_),
    Action::GrowTopic { .. },
    Action::DeleteTopic(_),
    Action::HealAll,
}

/// The actions in all menus.
fn offered(reader: &Reader) -> BTreeSet<String> {
    let (state, mut all) = (&reader.0, BTreeSet::new());
    for of in reader.menus() {
        for kind in ["cut", "slow"] {
            let rows = rows(state, of.clone(), vec![("fault-kind".into(), kind.into())]);
            all.extend(valid_actions(state, &rows));
        }
    }
    all
}

#[test]
fn a_topic_is_grown_and_deleted_from_the_menu() {
    let script = "brokers 1..3\ntopic t replicas=[1,2,3]\nproducer p rate=2/s\nrun 10s\n";
    for (id, line) in [("GrowTopic", "grow topic t to 2"), ("DeleteTopic", "delete topic t")] {
        let mut reader = Reader::at(script, 4);
        reader.click(reader.menus().remove(0), &[], id);
        assert!(reader.0.text.contains(&format!("at 4s {line}")), "{}", reader.0.text);
        assert!(!offered(&Reader::at(&reader.0.text, 6)).contains(line), "{line} again");
    }
    assert!(offered(&Reader::at(OLD, 4)).iter().all(|it| !it.starts_with("delete topic")));
}

#[test]
fn every_action_of_the_language_is_in_a_menu() {
    let mut reader = Reader::at(TROUBLED, 6);
    let mut all = offered(&reader);
    all.extend(offered(&Reader::at(OLD, 4)));
    all.extend(offered(&Reader::at(first_preset().script(), 4)));
    for id in ["CreateTopic", "SendOne"] {
        reader.click(reader.menus().remove(0), &[], id);
    }
    all.extend(reader.0.text.lines().filter_map(|it| Some(it.strip_prefix("at 6s ")?.to_owned())));
    let read = all.iter().filter_map(|it| engine::faults::read_action(it));
    let reached: BTreeSet<&str> = read.map(|(action, _)| form(&action)).collect();
    assert_eq!(Vec::from_iter(FORMS.iter().filter(|it| !reached.contains(*it))), [&""; 0]);
}

#[test]
fn a_release_that_lacks_a_setting_is_refused_with_the_line_to_change() {
    let mut reader = Reader::at(first_preset().script(), 4);
    reader.send(Msg::Set(Control::SessionTimeout, String::new(), "3".into()));
    let before = reader.0.text.clone();
    reader.send(Msg::Release("2.8".into()));
    assert_eq!(reader.0.text, before);
    let said = reader.0.note.expect("a note").text;
    assert!(said.contains("remove line") && said.contains("broker.session.timeout.ms="), "{said}");
}

struct Dice(SplitMix64);

impl Dice {
    fn below(&mut self, limit: u64) -> u64 {
        self.0.next_u64() % limit.max(1)
    }

    fn one<T>(&mut self, all: impl IntoIterator<Item = T>) -> Option<T> {
        let all = Vec::from_iter(all);
        let index = self.below(all.len() as u64) as usize;
        all.into_iter().nth(index)
    }

    fn of_menu(&mut self, reader: &Reader) -> Option<Msg> {
        let (of, mut picks) = (self.one(reader.menus())?, Picks::new());
        for (_, row) in rows(&reader.0, of.clone(), Picks::new()) {
            if let RowKind::Choice(all, _) = row.kind {
                picks.push((row.id, self.one(all)?.0));
            }
        }
        // Parts of the cluster come and go as often as faults, though they have fewer rows.
        let (rows, builds) = (rows(&reader.0, of, picks), self.below(2) == 0);
        let all = rows.iter().flat_map(|(_, row)| messages(row));
        self.one(all.filter(|msg| matches!(msg, Msg::Build(_)) == builds))
    }

    fn of_settings(&mut self, reader: &mut Reader) -> Option<Msg> {
        let groups = |reader: &Reader| match reader.view(Query::Settings(String::new())) {
            View::Settings(settings) => settings.groups,
            _ => Vec::new(),
        };
        let owner = self.one(groups(reader))?.owner;
        reader.send(Msg::MoreSettings(owner.clone()));
        let setting =
            self.one(groups(reader).into_iter().find(|it| it.owner == owner)?.settings)?;
        Some(match setting.input {
            Input::Segments(values) => Msg::Put(owner, setting.label, self.one(values)?),
            Input::List { values, .. } => {
                Msg::Put(owner, setting.label, self.one(values.into_iter().chain([String::new()]))?)
            }
            Input::Number(control, of, _) => Msg::Set(control, of, self.below(7).to_string()),
        })
    }

    fn of_value(&mut self, reader: &Reader) -> Option<Msg> {
        let places = engine::highlight(&reader.0.text).into_iter().step_by(3);
        let (place, menu) =
            self.one(places.filter_map(|at| match reader.view(Query::Value(at)) {
                View::Value(menu) => Some((at, menu)),
                _ => None,
            }))?;
        let drags = [-9, -1, 1, 3].map(|steps| Msg::Drag(place, steps));
        self.one(menu.choices.into_iter().chain(menu.further).map(|it| it.msg).chain(drags))
    }

    fn control(&mut self, reader: &mut Reader) -> Option<Msg> {
        let time = Time(self.below(100) * 100_000);
        match self.below(16) {
            0 => self.one([Msg::Undo, Msg::Redo, Msg::RunOn, Msg::TryUnlucky]),
            1 => Some(Msg::Seek(time)),
            2 => self.one(reader.0.suggestions()).map(|it| it.msg),
            3 => match reader.view(Query::Release) {
                View::Release(release) => self.one(release.offered).map(Msg::Release),
                _ => None,
            },
            4 => self
                .one(engine::faults(&reader.0.script))
                .map(|it| Msg::Move(DragHandle { line: it.line, end: it.length.is_some() }, time)),
            5 | 6 => self.of_settings(reader),
            7 | 8 => self.of_value(reader),
            _ => self.of_menu(reader),
        }
    }
}

/// `SEQUENCES=2000` tries more.
#[test]
fn no_sequence_of_controls_writes_an_invalid_script() {
    let count = std::env::var("SEQUENCES").map_or(12, |it| it.parse().expect("a number"));
    let (mut changes, mut refusals) = (0, 0);
    for seed in 0..count {
        let text = [first_preset().script(), TROUBLED, OLD][seed as usize % 3];
        let (mut reader, mut dice) = (Reader::at(text, 6), Dice(SplitMix64::new(seed)));
        for step in 0..16 {
            let Some(msg) = dice.control(&mut reader) else { continue };
            let before = reader.0.text.clone();
            reader.0.note = None;
            // Only the last steps may make the run long.
            let skipped = [Work::Examine, Work::LookAhead];
            for msg in [msg.clone(), Msg::LetGo(true)] {
                reader.send_without(msg, &skipped[..if step < 15 { 2 } else { 1 }]);
            }
            let after = Script::read(&reader.0.text);
            assert!(after.runs(), "seed {seed}: {msg:?}\n{before}\n{:?}", after.problems(Lang::En));
            changes += u64::from(reader.0.text != before);
            refusals += u64::from(reader.0.text == before && reader.0.note.is_some());
        }
    }
    assert!(changes > 6 * count && refusals > 0, "{changes} changes, {refusals} refusals");
}
