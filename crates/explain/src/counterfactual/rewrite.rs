//! An edit of a script's actions, and what it stands for in real life. It names the actions and not
//! their lines, so it has the same effect however a script spells them.

use highwater_protocol::Time;
use highwater_scenario::ast::Statement;
use highwater_scenario::literal::Duration;
use highwater_scenario::{Names, Plan, compile, edit, parse, text};
use highwater_sim::schedule::TimedAction;
use highwater_sim::{Action, ActionKind, Schedule};
use highwater_words::{AdviceTexts, Lang, count, texts};

use super::{Burden, Tier};
use crate::figures::short_instant;
use crate::why::Bug;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rewrite {
    pub(super) conduct: Conduct,
    /// The actions that go. One on a role is here both with the role and with its broker.
    pub(super) without: Vec<TimedAction>,
    /// The actions that come, in the words of a script.
    pub(super) with: Vec<(Time, String)>,
    /// The run lasts at least until then.
    pub(super) end: Time,
}

/// The names of nodes in each language.
pub(super) type Who = [String; 3];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Cure {
    Pauses,
    CrashLoop,
    Disk,
    FullDisk,
    SlowNode,
    CutLink,
    SlowLink,
    ZooKeeper,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Conduct {
    /// With the nodes that have the fault, and their number.
    Cure(Cure, Who, usize),
    /// The script's `link` lines go.
    WiderLinks,
    /// Each broker is restarted when the last one is back in the ISR.
    Roll,
    /// The first is stopped only when the second is back in the ISR.
    Postpone(Who, Who),
    /// Brokers are stopped only when a reassignment has finished.
    AfterMove,
    LetRecover,
    SeparatePower,
    RestartProducer(Who),
    Unthrottle(String, Time),
    Avoid(Bug),
    BringBack(Who, Time),
    /// A broker that holds a client up is shut down.
    StopBlocking(u16, Time),
    FreeDisk(u16, Time),
    ElectByHand(Time),
}

/// The script with a line of its own for each action of the lines that `is_chosen` has an action
/// of. Both functions get an action's index; `new` gives what it becomes.
fn spelled_out<'a>(
    script: &str,
    plan: &Plan,
    is_chosen: impl Fn(usize) -> bool,
    new: impl Fn(usize) -> Option<&'a TimedAction>,
) -> String {
    let all = || plan.action_lines.iter().copied().enumerate();
    // The new text of each line, by its number.
    let mut lines: Vec<Option<String>> = vec![None; text::lines(script).count() + 1];
    for (_, line) in all().filter(|(index, _)| is_chosen(*index)) {
        if let Some(words) = lines.get_mut(line as usize) {
            *words = Some(String::new());
        }
    }
    let names = Names::new(&plan.schedule);
    for (index, line) in all() {
        if let (Some(Some(words)), Some(timed)) = (lines.get_mut(line as usize), new(index)) {
            let at = Duration::from_micros(timed.at.0);
            *words += &format!("at {at} {}\n", names.action(&timed.action));
        }
    }
    let new_line = |(new, line): (Option<String>, text::Line)| {
        new.unwrap_or_else(|| [line.text, line.end].concat())
    };
    lines.into_iter().skip(1).zip(text::lines(script)).map(new_line).collect()
}

/// The script with the brokers that had its roles in a run.
pub(super) fn without_roles(script: &str, plan: &Plan, run: &Schedule) -> String {
    let has_role = |timed: &TimedAction| matches!(timed.action, Action::Aimed(_));
    if !plan.schedule.actions.iter().any(has_role) {
        return script.to_owned();
    }
    let is_chosen = |index: usize| has_role(&plan.schedule.actions[index]);
    let resolved = |index: usize| Some(&run.actions[index]).filter(|timed| !has_role(timed));
    edit::set_end(&spelled_out(script, plan, is_chosen, resolved), plan.schedule.end)
}

/// The script with a later end, and with no more rounds of its faults than before.
pub(super) fn lengthened(script: &str, end: Time) -> String {
    let Some(plan) = compile(script).plan else { return script.to_owned() };
    let actions = &plan.schedule.actions;
    let is_repeated = |index: usize| {
        plan.schedule.repeat_of(index as u32).is_some()
            && actions[index].action.kind() != ActionKind::Restart
    };
    edit::set_end(&spelled_out(script, &plan, is_repeated, |index| actions.get(index)), end)
}

fn without_links(script: &str) -> String {
    let parsed = parse(script).0;
    let links = parsed.statements().filter(|(_, own)| matches!(own, Statement::Link { .. }));
    let starts = Vec::from_iter(links.map(|(line, _)| line.span.start as usize));
    let kept = text::lines(script).filter(|line| !starts.contains(&line.start));
    kept.flat_map(|line| [line.text, line.end]).collect()
}

impl Rewrite {
    pub(super) fn apply(&self, script: &str) -> String {
        let Some(plan) = compile(script).plan else { return script.to_owned() };
        let actions = &plan.schedule.actions;
        let goes = |index: usize| self.without.contains(&actions[index]);
        let kept = |index: usize| actions.get(index).filter(|_| !goes(index));
        let mut new = edit::set_end(&spelled_out(script, &plan, goes, kept), plan.schedule.end);
        if self.conduct == Conduct::WiderLinks {
            new = without_links(&new);
        }
        if self.end > plan.schedule.end {
            new = lengthened(&new, self.end);
        }
        self.with.iter().fold(new, |new, (at, action)| edit::insert_action(&new, *at, action).0)
    }

    /// Its word in the JSON, and whom it is about.
    pub(super) fn setting(&self) -> (&'static str, String) {
        use Conduct::*;
        let name = |who: &Who| who[Lang::En as usize].clone();
        match &self.conduct {
            Cure(self::Cure::CrashLoop, who, _) => ("crash", name(who)),
            Cure(_, _, 0) | WiderLinks => ("repair", "link".to_owned()),
            Cure(_, who, _) => ("repair", name(who)),
            Roll => ("roll", String::new()),
            Postpone(who, _) => ("stop", name(who)),
            AfterMove | StopBlocking(..) => ("stop", String::new()),
            LetRecover => ("crash", String::new()),
            SeparatePower => ("power-loss", String::new()),
            BringBack(who, _) | RestartProducer(who) => ("start", name(who)),
            Unthrottle(..) => ("unset", String::new()),
            Avoid(bug) => ("at", bug.issue().to_owned()),
            FreeDisk(..) => ("free", String::new()),
            ElectByHand(_) => ("elect unclean", "true".to_owned()),
        }
    }

    pub(super) fn words(&self, lang: Lang) -> String {
        let (t, advice) = (texts(lang).remedy, texts(lang).advice);
        let own = lang as usize;
        match &self.conduct {
            Conduct::Cure(cure, who, many) => match cure {
                Cure::Pauses => t.cure_pauses(&who[own], &count(*many)),
                Cure::CrashLoop => t.cure_crashes(&who[own], &count(*many)),
                Cure::Disk => t.repair_disk(&who[own], &count(*many)),
                Cure::FullDisk => t.make_room(&who[own], &count(*many)),
                Cure::SlowNode => t.repair_broker(&who[own], &count(*many)),
                Cure::CutLink => t.cure_link.to_owned(),
                Cure::SlowLink => t.faster_link.to_owned(),
                Cure::ZooKeeper => t.restore_zookeeper.to_owned(),
            },
            Conduct::WiderLinks => t.faster_link.to_owned(),
            Conduct::Roll => advice.restart_in_sync.to_owned(),
            Conduct::Postpone(who, other) => t.postpone(&who[own], &other[own]),
            Conduct::AfterMove => t.after_move.to_owned(),
            Conduct::LetRecover => advice.let_recover.to_owned(),
            Conduct::SeparatePower => t.separate_power.to_owned(),
            Conduct::RestartProducer(who) => t.restart_producer(&who[own]),
            Conduct::Unthrottle(topic, Time::ZERO) => t.unthrottle(topic),
            Conduct::Unthrottle(topic, at) => advice.unthrottle(topic, &short_instant(*at)),
            Conduct::Avoid(Bug::OldMinimum) => t.raise_in_sync.to_owned(),
            Conduct::Avoid(Bug::RemovedInElr) => t.keep_the_minimum.to_owned(),
            Conduct::Avoid(_) => t.repair_controller_link.to_owned(),
            Conduct::BringBack(who, at) => t.bring_back(&who[own], &short_instant(*at)),
            Conduct::StopBlocking(broker, at) => {
                advice.stop_blocking(&broker.to_string(), &short_instant(*at))
            }
            Conduct::FreeDisk(broker, at) => {
                advice.make_room(&broker.to_string(), &short_instant(*at))
            }
            Conduct::ElectByHand(at) => advice.elect_by_hand(&short_instant(*at)),
        }
    }
}

impl Conduct {
    pub(super) fn tier(&self) -> Tier {
        use Conduct::*;
        match self {
            // To keep other files off a disk is a matter of layout.
            Cure(self::Cure::FullDisk, ..) => Tier::Beforehand,
            Cure(..) | WiderLinks => Tier::Cure,
            StopBlocking(..) | FreeDisk(..) | ElectByHand(_) => Tier::Reaction,
            BringBack(..) => Tier::Return,
            _ => Tier::Beforehand,
        }
    }

    pub(super) fn burden(&self) -> Burden {
        use Conduct::*;
        match self {
            Roll | Postpone(..) | AfterMove | LetRecover | Unthrottle(..) | Avoid(_) => {
                Burden::Nothing
            }
            SeparatePower => Burden::Machines,
            _ => Burden::Timing,
        }
    }

    pub(super) fn cost(&self, texts: &AdviceTexts) -> &'static str {
        match self {
            Conduct::Roll => texts.orderly_restart_cost,
            Conduct::LetRecover => texts.let_recover_cost,
            Conduct::Unthrottle(..) => texts.throttle_cost,
            _ if self.tier() == Tier::Reaction => texts.operator_cost,
            _ => "",
        }
    }
}
