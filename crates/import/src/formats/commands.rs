//! Calls of `kcat` and of `kafka-topics --create`.

use super::client::{self, Library};
use super::deciding;
use crate::deployment::Tool;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Client, ClientKind, Origin, Place};
use crate::syntax::placeholders::only_name;
use crate::syntax::shell::{self, Word};
use crate::syntax::{Entry, find};

/// kcat's options that take a value, from its call of `getopt`.
const WITH_VALUE: &str = "GMtpbzoDKkHdFXcfsrm";

/// False if the text has no such call.
pub(crate) fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    let mut found = create_topics(text, start, &[], reader);
    for call in shell::calls(text, start, &["kcat", "kafkacat"]) {
        found |= kcat(&call, reader);
    }
    if found {
        reader.account_for(&deciding::find(text, start));
    }
    found
}

/// The same for a container's command, which has the container's variables.
pub(crate) fn read_in_container(text: &str, start: Place, given: &[Entry], reader: &mut Reader) {
    create_topics(text, start, given, reader);
    let mentions = deciding::find(text, start).into_iter();
    reader.account_for(&Vec::from_iter(mentions.map(|it| shell::assigned(it, given))));
}

/// False if the text creates none.
fn create_topics(text: &str, start: Place, given: &[Entry], reader: &mut Reader) -> bool {
    let own = shell::assignments(text, start).into_iter();
    let mut variables: Vec<Entry> = own.map(|it| shell::assigned(it, given)).collect();
    let others = given.iter().filter(|it| find(&variables, &it.key).is_none());
    variables.extend(others.cloned().collect::<Vec<_>>());
    // An edit can make a job run again.
    let tool = if text.contains("--delete") { Tool::Unknown } else { Tool::Creator };
    let mut found = false;
    for call in shell::calls(text, start, &["kafka-topics"]) {
        let option = |name| Some(shell::assigned(shell::options(&call, name).pop()?, &variables));
        let creates = call.iter().any(|word| word.text == "--create");
        let Some(name) = option("--topic").filter(|_| creates) else { continue };
        let (partitions, factor) = match option("--replica-assignment") {
            Some(all) if all.is_unresolved() => (None, Some(all.renamed("--replication-factor"))),
            Some(all) => {
                let first = all.value.split(',').next().unwrap_or_default();
                let count = |count: usize| Some(all.with_value(&count.to_string()));
                (count(all.value.split(',').count()), count(first.split(':').count()))
            }
            None => (option("--partitions"), option("--replication-factor")),
        };
        let factor = factor.or_else(|| open_options(&call, &variables));
        let config = shell::pairs(&call, "--config").into_iter();
        let config: Vec<Entry> = config.map(|it| shell::assigned(it, &variables)).collect();
        for value in shell::loop_values(text, &name.value).unwrap_or(vec![&name.value]) {
            let counts = [partitions.as_ref(), factor.as_ref()];
            reader.create_topic(&name.with_value(value), counts, &config, tool);
        }
        found = true;
    }
    found
}

/// An unknown variable in the place of an option. It can hold the replicas.
fn open_options(call: &[Word], variables: &[Entry]) -> Option<Entry> {
    let takes_value = |word: &str| {
        let is_flag = word.contains('=') || ["--create", "--if-not-exists"].contains(&word);
        word.starts_with('-') && !is_flag || word.ends_with('>')
    };
    let free = call.windows(2).filter(|it| !takes_value(&it[0].text)).map(|it| &it[1]);
    let named = free.filter(|word| word.text.starts_with('$'));
    let mut all = named.map(|word| Entry::new("--replication-factor", &word.text, word.place));
    all.find(|it| {
        let own = only_name(&it.value).and_then(|name| find(variables, name));
        own.is_none_or(|own| own.value.starts_with('$'))
    })
}

fn kcat(call: &[Word], reader: &mut Reader) -> bool {
    let options = short_options(call);
    let option = |name| find(&options, name);
    let kind = match (option("-P"), option("-C").or(option("-G"))) {
        (Some(_), _) => ClientKind::Producer,
        (None, Some(_)) => ClientKind::Consumer,
        // Without a mode, kcat reads if its input is a terminal.
        _ if option("-t").is_some() && option("-L").is_none() && option("-Q").is_none() => {
            ClientKind::Consumer
        }
        _ => return false,
    };
    let as_setting = |option: &Entry| match &*option.key {
        "-X" => Entry::split(&option.value, option.place),
        "-G" => Some(option.renamed("group.id")),
        "-b" => Some(option.renamed("bootstrap.servers")),
        _ => None,
    };
    let entries: Vec<Entry> = options.iter().filter_map(as_setting).collect();
    if let Some(file) = option("-F") {
        reader.note(file.place, Problem::NeedsFile { name: file.value.clone() });
    }
    // With `-G`, the topics are the arguments.
    let topic = option("-t").or(option("-G").and(options.iter().find(|it| it.key.is_empty())));
    let topic = topic.and_then(|topic| reader.topic_name(topic));
    let client =
        client::read(kind, Library::Librdkafka, &entries, Origin::File(call[0].place), reader);
    reader.clients.push(Client { topic, ..client });
    true
}

/// `-Pt name` is `-P` and `-t name`. An argument has an empty key.
fn short_options(call: &[Word]) -> Vec<Entry> {
    let (mut options, mut words) = (Vec::new(), call[1..].iter());
    while let Some(word) = words.next() {
        let Some(letters) = word.text.strip_prefix('-') else {
            options.push(Entry::new("", &word.text, word.place));
            continue;
        };
        for (at, letter) in letters.char_indices() {
            let (name, rest) = (format!("-{letter}"), &letters[at + letter.len_utf8()..]);
            if !WITH_VALUE.contains(letter) {
                options.push(Entry::new(&name, "", word.place));
                continue;
            }
            options.extend(match rest {
                "" => words.next().map(|next| Entry::new(&name, &next.text, next.place)),
                _ => Some(Entry::new(&name, rest, word.place)),
            });
            break;
        }
    }
    options
}
