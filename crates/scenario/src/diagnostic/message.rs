//! Problems in words: what is wrong, and what to write instead.

use super::meant::{is_rack_word, usual_words};
use super::{Problem, Thing, Wanted};
use crate::ast::Measure;
use crate::keys::{Kind, Levels};
use crate::literal::is_whole;
use crate::parse::{TIMING_WORDS, has_large_id};
use highwater_words::Texts;

/// A value in a message.
pub(super) trait Say {
    fn say(&self, texts: &Texts) -> String;
}

macro_rules! say_as_written {
    ($($Type:ty)*) => {$(
        impl Say for $Type {
            fn say(&self, _: &Texts) -> String {
                self.to_string()
            }
        }
    )*};
}

say_as_written! { String &str u16 u32 u64 usize }

impl Say for Thing {
    fn say(&self, texts: &Texts) -> String {
        texts.thing.get(*self).to_owned()
    }
}

impl Say for Wanted {
    fn say(&self, texts: &Texts) -> String {
        texts.wanted.get(*self).to_owned()
    }
}

/// The statements that stand for levels: "`topic`, `brokers` or `controller`".
impl Say for Levels {
    fn say(&self, texts: &Texts) -> String {
        either(&self.words(), texts)
    }
}

/// What values a setting takes.
impl Say for Kind {
    fn say(&self, texts: &Texts) -> String {
        let t = &texts.value;
        let text = match *self {
            Kind::Bool => t.bool,
            Kind::Switch => t.switch,
            Kind::Count { min, max } if max < i32::MAX as u64 => {
                return t.count_to(&min.to_string(), &max.to_string());
            }
            Kind::Count { min, .. } => return t.count(&min.to_string()),
            Kind::Bytes { min, .. } => return t.bytes(&min.to_string()),
            Kind::Millis { min: 0 } => t.millis,
            Kind::Millis { .. } => t.millis_above_0,
            Kind::Seconds => t.seconds,
            Kind::Duration => t.duration,
            Kind::Wait => t.wait,
            Kind::Rate => t.rate,
            Kind::Bandwidth | Kind::Throttle => t.bandwidth,
            Kind::Throttled => t.throttled,
            Kind::Acks => t.acks,
            Kind::Choice(words) => return either(words, texts),
            Kind::Text => t.text,
            Kind::Names { max } => return t.names(&max.to_string()),
            Kind::Replicas => t.replicas,
            Kind::OrNone(limit) => return t.or_none(&limit.say(texts)),
        };
        text.to_owned()
    }
}

pub(super) fn help(problem: &Problem, texts: &Texts) -> Option<String> {
    use Problem::*;
    let t = &texts.fix;
    if let Some(name) = problem.suggestion() {
        return Some(t.did_you_mean(name));
    }
    let meant = problem.replacement();
    Some(match problem {
        UnknownStatement { word, .. } if crate::parse::ACTION_WORDS.contains(&word.as_str()) => {
            t.say_when(word)
        }
        UnknownStatement { word, .. } if is_rack_word(word) => t.rack_line("a"),
        NoRacks { name } => t.rack_line(name),
        UnknownRack { known, .. } => t.racks(known),
        Wrong { wanted: Wanted::Node, found } if is_rack_word(found) => t.zone.to_owned(),
        UnknownStatement { .. } => t.statements(&crate::parse::STATEMENT_WORDS.join(", ")),
        UnknownMeasure { .. } => {
            let phrases = Measure::ALL.iter().map(|(_, phrase)| *phrase);
            t.measures(&phrases.collect::<Vec<_>>().join(", "))
        }
        UnknownAction { .. } => t.actions(&crate::parse::ACTION_WORDS.join(", ")),
        TooLong { .. } => t.longest.to_owned(),
        Invisible { .. } | InvisibleInValue { .. } => t.invisible.to_owned(),
        SecondBlock => t.second_block.to_owned(),
        CrowdedFence => t.crowded_fence.to_owned(),
        IdTooLarge { .. } => t.smaller_ids.to_owned(),
        BrokerIsRunning { broker } => t.take_down_first(&broker.to_string()),
        CheckedAfterEnd { time, .. } => t.run_longer(time),
        BadValue { kind: Kind::Replicas, value, .. } if is_whole(value) => {
            t.replication_factor(value)
        }
        BadValue { kind: Kind::Replicas, value, .. } if has_large_id(value) => {
            t.smaller_ids.to_owned()
        }
        BadDuration { found } if is_whole(found) => t.say_unit(found),
        BadValue { kind: Kind::Rate, value, .. } | Wrong { wanted: Wanted::Rate, found: value }
            if is_whole(value) =>
        {
            t.say_rate(value)
        }
        _ if meant.is_some() && !matches!(problem, TooManyRounds { .. }) => t.did_you_mean(&meant?),
        BadDuration { .. }
        | Missing { wanted: Wanted::Duration }
        | Wrong { wanted: Wanted::Duration, .. } => t.units.to_owned(),
        Unexpected { found } if crate::keys::find(found).is_some() => t.key_value.to_owned(),
        Unexpected { found } if TIMING_WORDS.contains(&found.as_str()) => t.timing.to_owned(),
        Unexpected { .. } => t.left_over.to_owned(),
        RoleMayHaveMoved { .. } | RoleIsVacant { .. } => t.name_the_node.to_owned(),
        Missing { wanted: Wanted::Node } | Wrong { wanted: Wanted::Node, .. } => t.nodes.to_owned(),
        KeyNotHere { belongs, .. } => t.belongs(&belongs.say(texts)),
        IdempotenceNeedsFewInFlight => t.idempotence_off.to_owned(),
        IdempotenceNeedsAcksAll | IdempotenceNeedsRetries => t.idempotence_left_out.to_owned(),
        IllegalName { .. } => t.names.to_owned(),
        KeySince { instead: Some(instead), .. } | KeyUntil { instead: Some(instead), .. } => {
            t.instead(instead)
        }
        IgnoredKey { key } => crate::keys::consequence(key, texts)?.to_owned(),
        OfOtherClient { .. } | OtherName { .. } => t.of_other_client.to_owned(),

        TwoControllers => t.three_controllers.to_owned(),
        NeedsTopic => t.topic_name.to_owned(),
        NoTopic | NoTopicYet => t.topic_line.to_owned(),
        SendsNothing => t.add_rate.to_owned(),
        SameRack { partitions, factor, .. } => {
            t.spread(&partitions.to_string(), &factor.to_string())
        }
        MinIsrOfBrokers { min } => t.min_isr_of_controller(min),
        _ => return help_with_action(problem, texts).or_else(|| help_with_cluster(problem, texts)),
    })
}

/// What to write where an action, its target or its timing can't be as written.
fn help_with_action(problem: &Problem, texts: &Texts) -> Option<String> {
    use Problem::*;
    let t = &texts.fix;
    Some(match problem {
        NotModelled { hint } | OtherWords { hint, .. } => hint.help(texts).to_owned(),
        Missing { wanted } | Wrong { wanted, .. } => t.such_as(usual_words(*wanted)?),
        RoleOfWhat { found } if found != "coordinator" => {
            t.such_as(&format!("{found} of orders/0"))
        }
        RoleOfWhat { .. } => t.such_as("coordinator of group billing"),
        RoleNeedsTime => t.slow_from_start.to_owned(),
        NeedsPartition { topic } => t.such_as(&format!("{topic}/0")),
        ClauseDoesNotGo { .. } => t.leave_out.to_owned(),
        EndsBeforeStart { .. } => t.until_is_instant.to_owned(),
        RoundsOverlap { .. } => t.longer_every.to_owned(),
        TooManyRounds { every, .. } => t.fewer_rounds(every),
        SlowNeedsGroup { .. } => t.group_id.to_owned(),
        NoTimeToMultiply { .. } => t.such_as("process.time=500ms"),
        EmptyNote => t.such_as(usual_words(Wanted::Note)?),
        AfterNote => t.inner_quotes.to_owned(),
        LongNote { .. } => t.shorter_note.to_owned(),
        SecondNote { .. } => t.join_notes.to_owned(),
        AfterEnd => t.longer_run.to_owned(),
        _ => return None,
    })
}

/// What to write where the cluster or its release lacks something.
fn help_with_cluster(problem: &Problem, texts: &Texts) -> Option<String> {
    use Problem::*;
    let t = &texts.fix;
    Some(match problem {
        NoOffsetsTopic { brokers, .. } => t.offsets_replicas(&brokers.to_string()),
        DeliveryTimeoutTooShort => t.delivery_timeout.to_owned(),
        PartitionsDisagree { .. } => t.lists.to_owned(),
        TooFewBrokers { .. } => t.more_brokers.to_owned(),
        NeedsGroup { .. } => t.group_id.to_owned(),
        ProgramDoesNotRun { .. } => t.run_program.to_owned(),
        NotSeenOfProgram { .. } => t.seen_of_program.to_owned(),
        NoControllerHere { .. } => t.no_controller_here.to_owned(),
        OneLogDirHere { .. } => t.one_log_dir_here.to_owned(),
        NoZooKeeperHere { .. } => t.no_zookeeper_here.to_owned(),
        UnknownGeneration { .. } => t.generations(&crate::generation::known().join(", ")),
        _ => return None,
    })
}

/// "`a`, `b` or `c`"
fn either(words: &[&str], texts: &Texts) -> String {
    let words: Vec<String> = words.iter().map(|word| format!("`{word}`")).collect();
    match words.split_last() {
        Some((last, rest)) if !rest.is_empty() => texts.why.or(&rest.join(", "), last),
        _ => words.join(""),
    }
}
