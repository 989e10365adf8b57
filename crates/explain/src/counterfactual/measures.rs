//! What people do against a harm, other than change a setting or add a replica.

use super::rewrite::Rewrite;
use super::settings::written;
use super::{Burden, Change, groups};
use highwater_protocol::{Micros, order};
use highwater_scenario::literal::written_size;
use highwater_scenario::{Plan, compile, edit};
use highwater_sim::ActionKind;
use highwater_words::{AdviceTexts, Lang};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Measure {
    /// This controller stands in a rack of its own.
    ThirdSite(u16),
    /// The earliest release that fixes the bug with this issue.
    Upgrade(String, &'static str),
    /// The last release before a bug came in.
    Downgrade(&'static str),
    Rewrite(Rewrite),
    /// Each broker's disk has so many bytes.
    LargerDisks(u64),
    /// The script without this line, a request of the administrator.
    LeaveOut(String),
    /// Each of these members commits its offsets in the transaction of this producer.
    ExactlyOnce(Vec<(String, String)>),
    KeepUp {
        group: String,
        process_time: Micros,
    },
}

impl Measure {
    pub(super) fn apply(&self, text: &str) -> String {
        match self {
            Measure::ThirdSite(controller) => {
                with_statement(text, &format!("controller {controller} broker.rack=third-site"))
            }
            Measure::Downgrade(release) => edit::set_release(text, release),
            Measure::Upgrade(release, _) => super::upgrade::upgraded(text, release),
            Measure::Rewrite(rewrite) => rewrite.apply(text),
            Measure::LargerDisks(size) => {
                edit::set_on_cluster(text, "disk.size", &written_size(*size))
            }
            Measure::LeaveOut(line) => {
                let kept = text.lines().filter(|own| statement(own) != *line);
                kept.flat_map(|own| [own, "\n"]).collect()
            }
            Measure::ExactlyOnce(pairs) => pairs.iter().fold(text.to_owned(), in_transaction),
            Measure::KeepUp { group, process_time } => {
                groups::set_on_members(text, group, "process.time", &written(*process_time))
            }
        }
    }

    /// Its statement or setting in a script, and the value.
    pub(super) fn setting(&self) -> (&'static str, String) {
        match self {
            Measure::ThirdSite(_) => ("broker.rack", "third-site".to_owned()),
            Measure::Downgrade(release) => ("kafka", (*release).to_owned()),
            Measure::Upgrade(release, _) => ("kafka", release.clone()),
            Measure::Rewrite(rewrite) => rewrite.setting(),
            Measure::LargerDisks(size) => ("disk.size", written_size(*size)),
            Measure::LeaveOut(line) => ("at", line.clone()),
            Measure::ExactlyOnce(_) => ("commit", "transaction".to_owned()),
            Measure::KeepUp { process_time, .. } => ("process.time", written(*process_time)),
        }
    }

    pub(super) fn words(&self, lang: Lang) -> String {
        let (texts, t) = (highwater_words::advice(lang), highwater_words::remedy(lang));
        match self {
            Measure::ThirdSite(controller) => texts.third_site(&controller.to_string()),
            Measure::Downgrade(release) => t.downgrade(release),
            Measure::Upgrade(release, issue) => t.upgrade(release, issue),
            Measure::Rewrite(rewrite) => rewrite.words(lang),
            Measure::LargerDisks(size) => t.set(&format!("disk.size={}", written_size(*size))),
            Measure::LeaveOut(line) => texts.leave_out(line),
            Measure::ExactlyOnce(_) => texts.exactly_once.to_owned(),
            Measure::KeepUp { group, process_time } => {
                texts.keep_up(group, &format!("process.time={}", written(*process_time)))
            }
        }
    }

    pub(super) fn burden(&self) -> Burden {
        match self {
            Measure::ThirdSite(_)
            | Measure::Upgrade(..)
            | Measure::Downgrade(_)
            | Measure::LargerDisks(_) => Burden::Machines,
            Measure::Rewrite(rewrite) => rewrite.conduct.burden(),
            _ => Burden::Nothing,
        }
    }

    pub(super) fn cost(&self, texts: &AdviceTexts) -> &'static str {
        match self {
            Measure::ThirdSite(_) => texts.third_site_cost,
            Measure::Downgrade(_) => texts.downgrade_cost,
            Measure::Rewrite(rewrite) => rewrite.conduct.cost(texts),
            Measure::Upgrade(..) => texts.upgrade_cost,
            Measure::LargerDisks(_) => texts.larger_disks_cost,
            Measure::LeaveOut(_) => texts.leave_out_cost,
            Measure::KeepUp { .. } => texts.keep_up_cost,
            Measure::ExactlyOnce(_) => texts.exactly_once_cost,
        }
    }
}

/// The script in which a member commits its offsets in the transaction of its output.
fn in_transaction(text: String, (member, output): &(String, String)) -> String {
    let text = edit::set_on_producer(&text, output, "transactional.id", output);
    groups::set_on_member(text, member, "commit", "transaction")
}

/// A line without its comment and its padding.
pub(super) fn statement(line: &str) -> String {
    line.split_whitespace().take_while(|word| !word.starts_with('#')).collect::<Vec<_>>().join(" ")
}

/// The script with one more statement, before its first action.
pub(super) fn with_statement(text: &str, statement: &str) -> String {
    let first = compile(text).plan.and_then(|plan| plan.action_lines.into_iter().min());
    let mut lines: Vec<&str> = text.lines().collect();
    lines.insert(first.map_or(lines.len(), |line| line as usize - 1), statement);
    lines.join("\n") + "\n"
}

/// An edit together with the requests that its settings take out of the script.
pub(super) fn whole_edit(edit: &[Change], text: &str, plan: &Plan) -> Vec<Change> {
    let is_plain = edit.iter().all(|own| match own {
        // A throttle only changes its requests.
        Change::Setting { key, .. } => *key != "throttle",
        own => !matches!(own, Change::Measure(_) | Change::NoElectUnclean),
    });
    let edited = Change::apply_all(edit, text);
    let actions = plan.schedule.actions.iter().zip(&plan.action_lines);
    let requests = actions.filter(|(own, _)| is_plain && own.action.kind() == ActionKind::Admin);
    let lines =
        requests.filter_map(|(_, line)| text.lines().nth(*line as usize - 1)).map(statement);
    let gone = lines.filter(|line| edited.lines().all(|own| statement(own) != *line));
    let gone =
        order::each_once(gone).into_iter().map(|line| Change::Measure(Measure::LeaveOut(line)));
    edit.iter().cloned().chain(gone).collect()
}
