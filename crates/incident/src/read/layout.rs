//! What stands before a message: a collector's prefix, the time, the level, and Kafka's context.

use crate::time::{self, Millis};
use memchr::{memchr, memmem};
use std::borrow::Cow;

/// A prefix, a time and a level lie within this many bytes.
const HEAD_MAX: usize = 300;
const LEVELS: [(&[u8], Level); 8] = [
    (b"INFO", Level::Info),
    (b"WARNING", Level::Warning),
    (b"WARN", Level::Warning),
    (b"TRACE", Level::Info),
    (b"DEBUG", Level::Info),
    (b"ERROR", Level::Error),
    (b"FATAL", Level::Error),
    (b"SEVERE", Level::Error),
];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum Level {
    #[default]
    Info,
    Warning,
    Error,
}

impl Level {
    /// The level that is the first word of a text, and the text after it.
    pub(crate) fn at_start(text: &[u8]) -> Option<(Level, &[u8])> {
        let (rest, level) =
            LEVELS.iter().find_map(|(word, level)| Some((text.strip_prefix(*word)?, *level)))?;
        let is_word = !rest.first().is_some_and(|it| it.is_ascii_alphanumeric() || *it == b'_');
        is_word.then_some((level, rest))
    }
}

/// What a line has before its message, and the text that has the message.
pub(crate) struct Entry<'a> {
    pub time: Option<Millis>,
    pub level: Option<Level>,
    pub text: &'a [u8],
}

/// A line in the layout that Kafka ships: `[2024-05-01 03:10:00,123] INFO ...`.
pub(crate) fn plain(line: &[u8]) -> Option<Entry<'_>> {
    let (time, rest) = time::parse(line.strip_prefix(b"[")?)?;
    let (level, rest) = Level::at_start(rest.strip_prefix(b"]")?.trim_ascii_start())?;
    Some(Entry { time: Some(time), level: Some(level), text: rest.trim_ascii_start() })
}

/// The program that wrote a message, if its logger is not a broker's. Kafka's scripts give all of
/// them one folder, and ZooKeeper the broker's own `server.log`.
pub(crate) fn other_program(message: &[u8]) -> Option<&'static str> {
    let logger = &message[memchr::memrchr(b'(', message)? + 1..];
    match logger.strip_prefix(b"org.apache.zookeeper.") {
        Some(class) => {
            let own = ["server.", "jmx.", "util.", "audit.", "metrics."];
            own.iter().any(|it| class.starts_with(it.as_bytes())).then_some("ZooKeeper")
        }
        // ZooKeeper registers Kafka's loggers with JMX, and each of them logs that.
        None if message.starts_with(b"preRegister called") => Some("ZooKeeper"),
        None if logger.starts_with(b"org.eclipse.jetty.") => Some("Jetty"),
        None => logger.starts_with(b"org.apache.kafka.connect.").then_some("Kafka Connect"),
    }
}

/// Where the words of a line's head begin.
pub(crate) fn words(line: &[u8]) -> impl Iterator<Item = usize> {
    let is_gap = |byte: u8| b" \t\"|,=[(".contains(&byte);
    let is_start = move |at: &usize| {
        (line[*at] == b'[' || !is_gap(line[*at])) && (*at == 0 || is_gap(line[at - 1]))
    };
    (0..line.len().min(HEAD_MAX)).filter(is_start)
}

/// A line in any layout. Of several times before the level, the first is a collector's.
pub(crate) fn any(line: &[u8]) -> Entry<'_> {
    if let Some(entry) = words(line).find_map(|at| plain(&line[at..])) {
        return entry;
    }
    let mut entry = Entry { time: None, level: None, text: line };
    for at in words(line) {
        let rest = &line[at..];
        if rest.len() > entry.text.len() {
            continue;
        }
        let is_value = line[..at].ends_with(b" = ");
        if let Some((level, after)) = Level::at_start(rest).filter(|_| !is_value) {
            (entry.level, entry.text) = (entry.level.or(Some(level)), after);
        } else if let Some((time, after)) = time::parse_any(rest) {
            // A time in a message is no time of the line.
            if line[line.len() - entry.text.len()..at].iter().filter(|it| **it == b' ').count() > 3
            {
                break;
            }
            let adds_date = entry.time.is_some_and(time::has_date) && !time::has_date(time);
            (entry.time, entry.text) = (entry.time.filter(|_| adds_date).or(Some(time)), after);
        }
        if entry.level.is_some() && entry.time.is_some() {
            break;
        }
    }
    entry
}

/// A line that was copied from a web page or a chat can have no-break and zero-width spaces.
pub(crate) fn with_plain_spaces(line: &[u8]) -> Cow<'_, [u8]> {
    if line.is_ascii() {
        return line.into();
    }
    highwater_import::clean(&String::from_utf8_lossy(line)).into_bytes().into()
}

pub(crate) fn without_colours(line: &[u8]) -> Cow<'_, [u8]> {
    if memchr(0x1b, line).is_none() {
        return line.into();
    }
    let mut parts = line.split(|byte| *byte == 0x1b);
    let mut plain = parts.next().unwrap_or_default().to_vec();
    for part in parts {
        plain.extend(part.iter().skip_while(|byte| !byte.is_ascii_alphabetic()).skip(1));
    }
    plain.into()
}

/// Takes off the prefix of `docker compose logs`, `kubectl logs --prefix` or the journal. Returns
/// what tells its sources apart, and the rest.
pub(crate) fn split_prefix(line: &[u8]) -> (&[u8], &[u8]) {
    let head = &line[..line.len().min(HEAD_MAX)];
    let word = memchr(b' ', head).unwrap_or(0);
    let after = line[word..].trim_ascii_start();
    if line.starts_with(b"{") {
        (b"", line)
    } else if let Some(rest) = after.strip_prefix(b"|").filter(|_| word > 0) {
        (&line[..word], rest.trim_ascii_start())
    } else if line.starts_with(b"[pod/") {
        (&line[..word], after)
    } else {
        journal(head).map_or((b"", line), |(from, to)| (&line[from..to], &line[to + 2..]))
    }
}

/// Where `host java[123]` is, before `: `.
fn journal(head: &[u8]) -> Option<(usize, usize)> {
    let open = memchr(b'[', head).filter(|at| *at > 0 && head[at - 1] != b' ')?;
    let close = open + 1 + head[open + 1..].iter().take_while(|it| it.is_ascii_digit()).count();
    let host = memchr::memrchr_iter(b' ', &head[..open]).nth(1)?;
    head[close..].starts_with(b"]: ").then_some((host + 1, close + 1))
}

/// What Kafka puts before a message: `[Partition orders-0 broker=1]`.
#[derive(Default)]
pub(crate) struct Context<'a> {
    /// The node that wrote the line.
    pub node: Option<u32>,
    pub partition: Option<&'a [u8]>,
    pub group: Option<&'a [u8]>,
    /// The broker that a fetcher fetches from.
    pub leader: Option<u32>,
}

fn id(word: &[u8]) -> Option<u32> {
    str::from_utf8(word.strip_suffix(b",").unwrap_or(word)).ok()?.parse().ok()
}

impl<'a> Context<'a> {
    pub(crate) fn split(message: &'a [u8]) -> (Context<'a>, &'a [u8]) {
        let split = match message {
            [b'[', rest @ ..] => memchr(b']', rest).map(|end| rest.split_at(end)),
            // Until 0.11: `Partition [orders,0] on broker 1: `
            _ if message.starts_with(b"Partition [") => {
                memmem::find(message, b": ").map(|end| message.split_at(end))
            }
            _ => None,
        };
        let Some((words, rest)) = split else { return (Context::default(), message) };
        let marks = rest.iter().take_while(|byte| b"]:, ".contains(byte)).count();
        (Context::of(words), &rest[marks..])
    }

    fn of(words: &'a [u8]) -> Context<'a> {
        let (mut context, mut before) = (Context::default(), &b""[..]);
        for word in words.split(|byte| *byte == b' ') {
            let (key, value) = match word.iter().position(|byte| *byte == b'=') {
                Some(at) => (&word[..at], &word[at + 1..]),
                None => word.strip_prefix(b"KafkaApi-").map_or((before, word), |id| (b"id", id)),
            };
            match key {
                b"id" | b"broker" | b"nodeId" | b"replicaId" | b"controllerId" | b"Controller"
                | b"controller" | b"Server" | b"Broker" | b"GroupCoordinator" | b"brokerId" => {
                    context.node = context.node.or_else(|| id(value));
                }
                b"GroupId" => context.group = Some(value),
                b"leaderId" => context.leader = id(value),
                b"partition" | b"Partition" => context.partition = Some(value),
                _ => {}
            }
            before = word;
        }
        context
    }
}
