//! Reads the files of `catalogue/`, once. An error in them panics, which every test shows.

use crate::entry::{Client, Demonstration, Error, Retry, Weight, Written};
use crate::sections::{Section, Sentence, sections};
use highwater_scenario::presets;
use std::sync::LazyLock;

const ENTRIES: [&str; 9] = [
    include_str!("../catalogue/writes.txt"),
    include_str!("../catalogue/reads.txt"),
    include_str!("../catalogue/groups.txt"),
    include_str!("../catalogue/transactions.txt"),
    include_str!("../catalogue/brokers.txt"),
    include_str!("../catalogue/alerts.txt"),
    include_str!("../catalogue/others.txt"),
    include_str!("../catalogue/handlers.txt"),
    include_str!("../catalogue/machine.txt"),
];

/// The sections that entries refer to.
type Parts = LazyLock<Vec<Section>>;
static CAUSES: Parts =
    LazyLock::new(|| sections(include_str!("../catalogue/causes.txt")).collect());
static CHECKS: Parts =
    LazyLock::new(|| sections(include_str!("../catalogue/checks.txt")).collect());
static SCRIPTS: Parts =
    LazyLock::new(|| sections(include_str!("../catalogue/scripts.txt")).collect());
static SHARED: Parts =
    LazyLock::new(|| sections(include_str!("../catalogue/shared.txt")).collect());

/// Keys of spellings that give no client away.
const SOURCES: [&str; 3] = ["any", "broker", "metric"];
const FIELDS: &str = "question asks en hans hant weight write causes checks example no-example";

pub(crate) struct Catalogue {
    pub errors: Vec<Error>,
    /// Words that give a client away, whichever error is in their line.
    pub marks: Vec<(Option<Client>, &'static str)>,
}

pub(crate) fn get() -> &'static Catalogue {
    static CATALOGUE: LazyLock<Catalogue> = LazyLock::new(read);
    &CATALOGUE
}

/// A heading, or a sentence that entries share.
pub(crate) fn shared(id: &str) -> Sentence {
    find(&SHARED, id).sentence()
}

fn find(sections: &[Section], id: &str) -> Section {
    let found = sections.iter().find(|section| section.id == id);
    *found.unwrap_or_else(|| panic!("the catalogue lacks [{id}]"))
}

fn read() -> Catalogue {
    let errors = ENTRIES.into_iter().flat_map(sections).map(error).collect();
    Catalogue { errors, marks: spellings(find(&SHARED, "marks")) }
}

fn spellings(section: Section) -> Vec<(Option<Client>, &'static str)> {
    let mut spellings = Vec::new();
    for (key, value) in section.lines().filter(|(key, _)| FIELDS.split(' ').all(|it| it != *key)) {
        let client = Client::from_word(key);
        assert!(client.is_some() || SOURCES.contains(&key), "[{}] has `{key}`", section.id);
        spellings.extend(value.split(" | ").map(|spelling| (client, spelling)));
    }
    spellings
}

fn error(section: Section) -> Error {
    let write = section.value("write").unwrap_or("not_a_write not_a_write");
    let (written, retry) = write.split_once(' ').expect("`write` has two words");
    let ids = |key| section.needed(key).split(' ');
    let checks = ids("checks").map(|id| find(&CHECKS, id));
    Error {
        id: section.id,
        name: section.title,
        written: Written::from_word(written).expect("it is a word of `Written`"),
        retry: Retry::from_word(retry).expect("it is a word of `Retry`"),
        section,
        spellings: spellings(section),
        weight: match section.value("weight") {
            None => Weight::Usual,
            Some("wrapper") => Weight::Wrapper,
            Some("cause") => Weight::Cause,
            Some("vague") => Weight::Vague,
            Some("effect") => Weight::Effect,
            Some("loss") => Weight::Loss,
            Some(other) => panic!("[{}] has the weight `{other}`", section.id),
        },
        causes: ids("causes").map(|id| find(&CAUSES, id).sentence()).collect(),
        checks: checks.map(|check| (check.sentence(), check.title)).collect(),
        example: example(section),
    }
}

fn example(section: Section) -> Result<Demonstration, Sentence> {
    if let Some(why) = section.value("no-example") {
        return Err(shared(&format!("no-example.{why}")));
    }
    let (id, shows) = section.needed("example").split_once(": ").expect("it shows something");
    let preset = presets::find(id);
    let script = preset.map_or_else(|| find(&SCRIPTS, id).body, |it| it.script());
    Ok(Demonstration { preset, script, shows })
}
