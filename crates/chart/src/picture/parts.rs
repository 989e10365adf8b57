//! A choice of the parts of the cluster's picture, for a text that explains one word after the
//! other.

use highwater_words::{Lang, texts};

/// The brokers with their logs, and what happens to them, are in every picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Part {
    Brokers,
    Producers,
    Consumers,
    /// Leader and follower.
    Roles,
    /// The requests of the followers.
    Fetches,
    /// The responses to a producer, and its counts.
    Acks,
    /// How long a producer's last record took. The whole picture doesn't have that.
    Latency,
    HighWatermark,
    Isr,
    /// With the brokers' sessions.
    Controller,
    /// The controller beside the brokers, with every heartbeat and session. The whole picture
    /// doesn't have that.
    Heartbeats,
    /// Lost and truncated records.
    Lost,
    /// Leader epochs, and the question and answer that decide a truncation.
    Epochs,
    /// The small chart compares the run with a majority quorum. The whole picture doesn't.
    Majority,
    /// All that has no name. Only the whole picture has it.
    Details,
    /// What only the rest of the script or of the run can tell. It has no name either.
    Future,
}

const NAMES: [(&str, Part); 14] = [
    ("brokers", Part::Brokers),
    ("producers", Part::Producers),
    ("consumers", Part::Consumers),
    ("roles", Part::Roles),
    ("fetches", Part::Fetches),
    ("acks", Part::Acks),
    ("latency", Part::Latency),
    ("high-watermark", Part::HighWatermark),
    ("isr", Part::Isr),
    ("controller", Part::Controller),
    ("heartbeats", Part::Heartbeats),
    ("lost", Part::Lost),
    ("epochs", Part::Epochs),
    ("majority", Part::Majority),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Parts(u32);

impl Parts {
    pub const ALL: Parts = Parts(
        !(1 << Part::Latency as u32 | 1 << Part::Heartbeats as u32 | 1 << Part::Majority as u32),
    );

    /// Reads names with spaces or commas between them.
    ///
    /// # Errors
    /// A sentence about the first name that is none.
    pub fn parse(names: &str, lang: Lang) -> Result<Parts, String> {
        let mut chosen = 1 << Part::Brokers as u32;
        for name in names.split([' ', ',', '\n']).filter(|name| !name.is_empty()) {
            let Some((_, part)) = NAMES.iter().find(|(known, _)| *known == name) else {
                let all = NAMES.map(|(name, _)| name).join(", ");
                return Err(texts(lang).page.figure_no_part(name, &all));
            };
            chosen |= 1 << *part as u32;
            if *part == Part::Heartbeats {
                chosen |= 1 << Part::Controller as u32;
            }
        }
        Ok(Parts(chosen))
    }

    pub(crate) fn without(self, part: Part) -> Parts {
        Parts(self.0 & !(1 << part as u32))
    }

    pub(crate) fn has(self, part: Part) -> bool {
        self.0 & (1 << part as u32) != 0
    }
}
