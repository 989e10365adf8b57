//! Calls of `kcat` and of `kafka-topics --create`.

use super::client::{self, Library};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Client, ClientKind, Origin, Place};
use crate::syntax::placeholders::{self, Dialect};
use crate::syntax::shell::{self, Word};
use crate::syntax::{Entry, find};

/// kcat's options that take a value, from its call of `getopt`.
const WITH_VALUE: &str = "GMtpbzoDKkHdFXcfsrm";

/// False if the text has no such call.
pub fn read(text: &str, start: Place, reader: &mut Reader) -> bool {
    let mut found = create_topics(text, start, reader);
    for call in shell::calls(text, start, &["kcat", "kafkacat"]) {
        found |= kcat(&call, reader);
    }
    found
}

/// False if the text creates none.
pub fn create_topics(text: &str, start: Place, reader: &mut Reader) -> bool {
    let (mut found, variables) = (false, shell::assignments(text, start));
    for call in shell::calls(text, start, &["kafka-topics"]) {
        let option = |name| Some(assigned(shell::options(&call, name).pop()?, &variables));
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
        let config = shell::pairs(&call, "--config");
        for value in shell::loop_values(text, &name.value).unwrap_or(vec![&name.value]) {
            let counts = [partitions.as_ref(), factor.as_ref()];
            reader.create_topic(&name.with_value(value), counts, &config);
        }
        found = true;
    }
    found
}

/// The option with the value of the shell's variable that it names, if that is set only once.
fn assigned(option: Entry, variables: &[Entry]) -> Entry {
    let name = placeholders::only_name(&option.value);
    let mut all = variables.iter().filter(|variable| Some(&*variable.key) == name);
    let (only, other) = (all.next(), all.next());
    let entry =
        only.filter(|_| other.is_none()).map_or(option.clone(), |it| option.following(&it.key, it));
    let filled = entry.with_value(&placeholders::fill(&entry.value, Dialect::Compose, &|_| None));
    // `$1` is no value either, and the option says better what is missing.
    if filled.is_unresolved() || other.is_some() { option } else { filled }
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
