//! The scripts behind the control of a figure.
//!
//! A script's `expect` lines are about the script as it is written, so a changed one has none.

mod lead_in;
mod range;

use super::control::{Place, places};
use super::replacement::{replace, without_line};
use super::{insert_action, set_end, set_on, set_on_cluster, set_on_consumer};
use crate::ast::Statement;
use crate::parse::parse;
use crate::{Lang, Severity, compile};
use highwater_protocol::Time;
use highwater_words::texts;

const SHOWN: &str = "verdict stage cluster controls timeline actions overview controllers leaders \
                     leader_count replicas isr offsets groups latency delay lag followers \
                     producers outages UnderReplicatedPartitions UnderMinIsrPartitionCount \
                     AtMinIsrPartitionCount LeaderCount PartitionCount IsrShrinksPerSec \
                     IsrExpandsPerSec FailedIsrUpdatesPerSec MaxLag ZooKeeperExpiresPerSec \
                     RequestHandlerAvgIdlePercent RequestQueueSize RequestQueueTimeMs-Produce \
                     LocalTimeMs-Produce RequestQueueTimeMs-FetchFollower OfflineReplicaCount \
                     OfflineLogDirectoryCount OfflinePartitionsCount \
                     PreferredReplicaImbalanceCount ActiveControllerCount FencedBrokerCount \
                     ActiveBrokerCount UncleanLeaderElectionsPerSec \
                     ElectionFromEligibleLeaderReplicasPerSec";
/// A figure's attributes whose values are words from a list.
pub const LISTS: [(&str, &str); 3] =
    [("show", SHOWN), ("theme", "light dark"), ("loading", "click lazy eager")];

/// Several values of a setting, as in `orders min.insync.replicas=1,2,3`, or for the last word of
/// an action, as in `pause broker 3 for 2s,4s`. `2s..4s` stands for the lengths from 2 s to 4 s.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// The setting; `None` for an action.
    pub key: Option<String>,
    pub values: Vec<String>,
    /// The setting or the action with each value.
    pub headings: Vec<String>,
    /// One for each value.
    pub scripts: Vec<String>,
    /// The index of the value that the script has; 0 if it has none of them.
    pub written: usize,
}

/// The script with each value of a choice.
///
/// # Errors
/// A sentence about the choice, or about the first error that one of its values causes.
pub fn choose(text: &str, choice: &str, lang: Lang) -> Result<Choice, String> {
    let x = texts(lang).page;
    let list = Vec::from_iter(choice.split(',').map(str::trim)).join(",");
    let is_word = |it: &str| !it.is_empty() && !it.contains(char::is_whitespace);
    let (subject, values) = list.split_once('=').or(list.rsplit_once(' ')).unwrap_or_default();
    let listed = || Vec::from_iter(values.trim().split(',').map(str::to_owned));
    let values = range::lengths(values.trim()).unwrap_or_else(listed);
    let setting = subject.split_once(' ').map(|(name, key)| (name, key.trim()));
    let is_setting = list.contains('=');
    let is_named = setting.is_some_and(|(_, key)| !is_setting || is_word(key));
    if !is_named || values.len() < 2 || !values.iter().all(|it| is_word(it)) {
        return Err(x.figure_no_choice(choice));
    }
    let (mut headings, mut scripts, mut written) = (Vec::new(), Vec::new(), 0);
    for (index, value) in values.iter().enumerate() {
        let (heading, changed) = match setting.filter(|_| is_setting) {
            Some((name, key)) => (
                format!("{key}={value}"),
                set(text, name, key, value).ok_or_else(|| x.figure_no_owner(name))?,
            ),
            None => (
                format!("{subject} {value}"),
                reword(text, subject, value).ok_or_else(|| x.figure_no_action(subject))?,
            ),
        };
        if changed == text {
            written = index;
        }
        scripts.push(checked(&changed, &heading, lang)?);
        headings.push(heading);
    }
    let key = setting.filter(|_| is_setting).map(|(_, key)| key.to_owned());
    Ok(Choice { key, values, headings, scripts, written })
}

/// Puts a value after these words, in the first action that has them. One `for 0s` is left out.
fn reword(text: &str, words: &str, value: &str) -> Option<String> {
    let mut lines = Vec::from_iter(text.split_inclusive('\n').map(str::to_owned));
    let words = format!(" {words} ");
    let line = lines.iter_mut().find(|line| {
        let code = line.split(['#', '"']).next().unwrap_or_default();
        code.trim_start().starts_with("at ") && code.contains(&words)
    })?;
    let start = line.find(&words)? + words.len();
    let length = line[start..].find(char::is_whitespace).unwrap_or(line.len() - start);
    match words.ends_with(" for ") && value == "0s" {
        true => line.clear(),
        false => line.replace_range(start..start + length, value),
    }
    Some(lines.concat())
}

fn set(text: &str, name: &str, key: &str, value: &str) -> Option<String> {
    let (script, _) = parse(text);
    let is_consumer = places(script.statements(), Place::of_consumer, name).next().is_some();
    set_on(text, name, key, value).or_else(|| match name {
        _ if is_consumer => Some(set_on_consumer(text, name, key, value)),
        "cluster" => Some(set_on_cluster(text, key, value)),
        _ => None,
    })
}

/// The script with actions at an instant, and with another end. `;` stands between two actions.
///
/// # Errors
/// A sentence about the instant, or about the first error that the actions cause.
pub fn press(
    text: &str,
    actions: &str,
    (time, end): (Time, Time),
    lang: Lang,
) -> Result<String, String> {
    if time >= end {
        return Err(texts(lang).page.figure_bad_time("at"));
    }
    let add = |text: String, action: &str| insert_action(&text, time, action.trim()).0;
    checked(&actions.split(';').fold(set_end(text, end), add), actions, lang)
}

/// The script as far as an instant: it ends there, and has no later actions.
pub fn until(text: &str, end: Time) -> String {
    let (script, _) = parse(text);
    let is_later = |it: &Statement| it.time().is_some_and(|time| time.micros > end.0);
    let later = script.statements().filter(|(_, it)| is_later(it));
    let mut cuts: Vec<_> = later.map(|(line, _)| without_line(text, line)).collect();
    set_end(&replace(text, &mut cuts), end)
}

fn checked(changed: &str, change: &str, lang: Lang) -> Result<String, String> {
    let (script, _) = parse(changed);
    let expectations = script.statements().filter(|(_, it)| matches!(it, Statement::Expect(_)));
    let mut cuts: Vec<_> = expectations.map(|(line, _)| without_line(changed, line)).collect();
    let changed = replace(changed, &mut cuts);
    let diagnostics = compile(&changed).diagnostics;
    let Some(error) = diagnostics.iter().find(|it| it.severity() == Severity::Error) else {
        return Ok(changed);
    };
    let said = [Some(error.message(lang)), error.help(lang)].into_iter().flatten();
    Err(texts(lang).page.figure_breaks(change, &said.collect::<Vec<_>>().join(": ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "brokers 1..3\ntopic orders replicas=[1,2,3]\nproducer web acks=all\n\
                          consumer audit\nrun 9s\nexpect records lost = 0\n";

    #[test]
    fn a_choice_has_a_script_for_each_value() {
        for (choice, line, written) in [
            ("web acks=1,all", "producer web acks=1\n", 1),
            ("orders min.insync.replicas=2, 3", "[1,2,3] min.insync.replicas=2\n", 0),
            ("audit fetch.max.wait.ms=1s,2s", "consumer audit fetch.max.wait.ms=1s\n", 0),
            ("cluster replica.lag.time.max.ms=2s,4s", "replica.lag.time.max.ms=2s\n", 0),
        ] {
            let chosen = choose(SCRIPT, choice, Lang::En).unwrap();
            assert_eq!((chosen.scripts.len(), chosen.written), (2, written), "{choice}");
            assert!(chosen.scripts[0].contains(line), "{}", chosen.scripts[0]);
            assert!(!chosen.scripts[0].contains("expect"));
        }
    }

    #[test]
    fn a_choice_can_change_the_last_word_of_an_action() {
        let script = |line| format!("brokers 1..3\n# Now pause broker 3 for ever.\n{line}run 9s\n");
        let lines = ["", "at 1s pause broker 3 for 2s\n", "at 1s pause broker 3 for 4s\n"];
        let chosen = choose(&script(lines[2]), "pause broker 3 for 0s, 2s,4s", Lang::En).unwrap();
        assert_eq!((chosen.scripts, chosen.written), (lines.map(script).to_vec(), 2));
    }

    #[test]
    fn a_wrong_choice_says_what_to_write() {
        for (choice, said) in [
            ("acks=1,all", "write a name, a setting and its values"),
            ("web acks=1", "write a name, a setting and its values"),
            ("cluster replica.lag.time.max.ms=4s..2s", "write a name, a setting and its values"),
            ("web acks=1,,all", "write a name, a setting and its values"),
            ("crash broker 1,2", "no action with `crash broker`"),
            ("shop acks=1,all", "nothing called `shop`"),
            ("web acks=1,most", "with `acks=most`, the script has an error"),
            ("cluster no.such.setting=1,2", "with `no.such.setting=1`"),
        ] {
            let error = choose(SCRIPT, choice, Lang::En).unwrap_err();
            assert!(error.contains(said), "{choice}: {error}");
        }
    }

    #[test]
    fn a_button_adds_its_actions_in_their_order() {
        let times = (Time(2_000_000), Time(11_000_000));
        let pressed = press(SCRIPT, "produce web 1; crash broker 1", times, Lang::En).unwrap();
        assert!(pressed.ends_with("at 2s produce web 1\nat 2s crash broker 1\nrun 11s\n"));
        let late = press(SCRIPT, "crash broker 1", (times.1, times.1), Lang::En).unwrap_err();
        assert!(late.contains("before the end of the run"), "{late}");
        let error = press(SCRIPT, "crash broker 7", times, Lang::En).unwrap_err();
        assert!(error.starts_with("with `crash broker 7`"), "{error}");
    }
}
