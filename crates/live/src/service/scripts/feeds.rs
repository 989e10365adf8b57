//! The producers that feed a service, and the lines of the user's file that a test can't run.

use super::Input;
use crate::{Error, Script};
use highwater_protocol::Micros;
use highwater_scenario::ast::{Action, ClientLine, Line, NodeRef, Setting, Statement};
use highwater_scenario::literal::Rate;
use highwater_sim::schedule::Values;
use highwater_words::{ServiceTexts, texts};

const USUAL_RATE: &str = "3/s";
/// With slower input, a test would take its own waits for the program's.
const INTERVAL_MAX: Micros = Micros::from_secs(1);
/// Settings with which some ids wouldn't be written, or couldn't be found.
const REFUSED: [&str; 4] = ["count", "keys", "transactional.id", "input"];

/// The producer of one input.
#[derive(Clone)]
pub(crate) struct Feed {
    pub name: String,
    /// A free name, for a producer of malformed records.
    pub spoiler: String,
    /// Those of the file's line, without `topic`, `sample` and `rate`.
    pub settings: Vec<Setting>,
}

pub(crate) struct Feeds {
    pub inputs: Vec<Input>,
    /// One for each input.
    pub feeds: Vec<Feed>,
    pub rate: String,
}

pub(crate) fn refusal(file: &Script, line: &Line, (reason, help): (&str, &str)) -> Error {
    Error::new(format!("{}:{}: {reason}", file.source.name, line.number), help)
}

impl Feeds {
    /// A producer of the `file` with a `sample` is an input, as is each of the `given` ones.
    pub(crate) fn new(
        file: &Script,
        statements: &[(&Line, &Statement)],
        given: Vec<Input>,
    ) -> Result<Feeds, Error> {
        let (schedule, x) = (&file.plan.schedule, texts(file.source.lang).service);
        let values = schedule.program().into_iter().flat_map(|program| &program.values);
        let (mut inputs, mut feeds, mut rate) = (Vec::<Input>::new(), Vec::new(), None);
        for (spec, values) in schedule.producers.iter().zip(values) {
            let (Values::Sample(sample), Some((line, own))) =
                (values, declaration(statements, &spec.name))
            else {
                continue;
            };
            let topic = schedule.topics[usize::from(spec.topic)].name.clone();
            let is_replaced = given.iter().any(|it| it.topic == topic && it.sample != *sample);
            if is_replaced || inputs.iter().any(|it| it.topic == topic) {
                return Err(refusal(file, line, (&x.second_sample(&topic), x.second_sample_help)));
            }
            check(own, &mut rate, x).map_err(|(why, help)| refusal(file, line, (&why, help)))?;
            let is_set_by_test =
                |it: &Setting| ["topic", "sample", "rate"].contains(&&*it.key.value);
            let settings = own.settings.iter().filter(|it| !is_set_by_test(it)).cloned().collect();
            inputs.push(Input { topic, sample: sample.clone() });
            feeds.push((spec.name.clone(), settings));
        }
        let free_names = |stem: &'static str| {
            let names =
                (1..).map(move |n| if n == 1 { stem.into() } else { format!("{stem}-{n}") });
            names.filter(|name| schedule.producers.iter().all(|it| it.name != *name))
        };
        let is_new = |input: &Input| inputs.iter().all(|it| it.topic != input.topic);
        let new = Vec::from_iter(given.into_iter().filter(is_new));
        feeds.extend(free_names("feed").take(new.len()).map(|name| (name, Vec::new())));
        let feeds = feeds.into_iter().zip(free_names("malformed"));
        let feeds =
            feeds.map(|((name, settings), spoiler)| Feed { name, spoiler, settings }).collect();
        inputs.extend(new);
        let rate = rate.map_or_else(|| USUAL_RATE.to_owned(), |rate| rate.to_string());
        Ok(Feeds { inputs, feeds, rate })
    }

    fn has(&self, name: &str) -> bool {
        self.feeds.iter().any(|feed| feed.name == name)
    }

    pub(crate) fn is_declared_by(&self, statement: &Statement) -> bool {
        matches!(statement, Statement::Producer(line) if self.has(&line.name.value))
    }

    /// Whether an action says when a feed writes.
    pub(crate) fn is_paced_by(&self, action: &Action) -> bool {
        matches!(action.bare(), Action::Rate { producer, .. } | Action::Produce { producer, .. }
            if self.has(&producer.value))
    }

    /// Whether an action crashes, pauses, stops or starts a feed.
    pub(crate) fn is_disturbed_by(&self, action: &Action) -> bool {
        matches!(action.bare(), Action::Process { node, .. } | Action::Restart { node, .. }
            if matches!(&node.value, NodeRef::Producer(name) if self.has(name)))
    }
}

fn declaration<'a>(
    statements: &[(&'a Line, &'a Statement)],
    name: &str,
) -> Option<(&'a Line, &'a ClientLine)> {
    statements.iter().find_map(|(line, statement)| match statement {
        Statement::Producer(own) if own.name.value == name => Some((*line, own)),
        _ => None,
    })
}

/// Gives the reason and the help if a test can't feed as this line says. All feeds have one `rate`,
/// since an id counts only once it is in every input.
fn check(
    line: &ClientLine,
    rate: &mut Option<Rate>,
    x: &'static ServiceTexts,
) -> Result<(), (String, &'static str)> {
    let key = REFUSED.into_iter().find(|key| Setting::find(&line.settings, key).is_some());
    if let Some(key) = key.or(line.from.as_ref().map(|_| "from")) {
        return Err((x.feed_setting(key), x.leave_out));
    }
    let own = Setting::find(&line.settings, "rate");
    let Some(own) = own.and_then(|it| Rate::parse(it.value.value.word()?)) else { return Ok(()) };
    if own.interval() > INTERVAL_MAX || rate.get_or_insert(own).interval() != own.interval() {
        return Err((x.feed_rate(&own.to_string()), x.feed_rate_help));
    }
    Ok(())
}
