//! What the page does with the files and errors that people paste or drop.
//!
//! This is a program of its own, so that the page loads it only when it is used. It sends the page
//! views, as the engine does.

mod charts;
mod logs;
mod lookup;
mod setup;

pub(crate) use charts::Charted;

use highwater_import::Input;
use highwater_incident::{Incident, looks_like_log};
use highwater_scenario::link::{self, View};
use highwater_scenario::text::Text;
use highwater_web_messages::brought::{Answer, Heard, Subject};
use highwater_words::Lang;

/// One question of the page, with what is known of its answer so far.
pub struct Reading {
    lang: Lang,
    /// What the logs say, if there were any.
    logs: Option<Answer>,
    pub charted: Option<Charted>,
}

impl Reading {
    pub fn new(lang: Lang) -> Reading {
        Reading { lang, logs: None, charted: None }
    }

    /// Returns whether anything failed or changed. Otherwise the settings in a log may say more.
    pub fn take_logs(&mut self, logs: highwater_incident::Logs) -> bool {
        let (flaw, incident) = (logs.flaw(self.lang), Incident::of(logs));
        let (mut answer, times) = logs::answer(incident.as_ref(), self.lang);
        answer.sentence = flaw.filter(|_| incident.is_none()).unwrap_or(answer.sentence);
        let is_eventful = incident.as_ref().is_some_and(|it| it.has_states() || it.has_failures());
        let is_eventful = is_eventful || incident.is_some() && answer.tone != "neutral";
        let charted = incident.zip(answer.partitions.first().cloned());
        self.charted = charted.map(|(it, partition)| Charted::new(it, partition, times, self.lang));
        self.logs = Some(answer);
        is_eventful
    }

    /// The answer of the logs alone.
    pub fn of_logs(&mut self) -> Heard {
        Heard::Answer(Box::new(self.logs.take().unwrap_or_default()))
    }

    /// The answer for whole files. Unless the reader `checks`, a single script is only opened.
    pub fn of_files(&mut self, inputs: &[Input], checks: bool) -> Heard {
        let lang = self.lang;
        let pasted =
            inputs.last().filter(|it| is_pasted(it, lang)).and_then(|it| lookup::pasted(it, lang));
        if let ([only], None, false) = (inputs, &pasted, checks)
            && is_own(only)
            && let Some(link) = fragment(only.text)
        {
            return Heard::Script(link);
        }
        let mut answer = pasted.unwrap_or_else(|| setup::answer(inputs, lang));
        let saved = |it: &Input| (it.name.to_owned(), format!("{}.{}", it.name, setup::ending(it)));
        answer.saved_names = inputs.iter().filter(|it| is_pasted(it, lang)).map(saved).collect();
        // A client's log has no line about an incident, but it can have errors.
        let says_more = |logs: &Answer| match answer.subject {
            Subject::Setup => true,
            Subject::Lookup => logs.subject != Subject::Logs,
            Subject::Unread | Subject::Logs => false,
        };
        Heard::Answer(Box::new(self.logs.take().filter(|it| !says_more(it)).unwrap_or(answer)))
    }

    /// The same from the files' bytes. Every character of a script counts, as in the tool.
    pub fn of_bytes(&mut self, names: &[String], contents: &[Vec<u8>], checks: bool) -> Heard {
        let texts = Vec::from_iter(contents.iter().map(|bytes| Text::decode(bytes).normalized()));
        let inputs =
            Vec::from_iter(names.iter().zip(&texts).map(|(name, text)| Input { name, text }));
        if let ([only], [bytes]) = (&inputs[..], contents)
            && is_own(only)
            && let Err(error) = Text::decode_whole(bytes)
        {
            let texts = highwater_words::page(self.lang);
            let sentence = texts.file_unreadable(&error.message(self.lang), error.help(self.lang));
            let answer = Answer { tone: "neutral".to_owned(), sentence, ..Answer::default() };
            return Heard::Answer(Box::new(answer));
        }
        self.of_files(&inputs, checks)
    }

    /// Looks a text up, whatever else it could be.
    pub fn of_text(&self, text: &str) -> Heard {
        Heard::Answer(Box::new(lookup::answer(&lookup::ask(text, self.lang), self.lang)))
    }
}

/// Of the files in a folder, only those are read that may be logs or a part of a setup.
pub fn is_wanted(path: &str) -> bool {
    path.rsplit_once('/').is_none_or(|(_, name)| {
        highwater_incident::is_wanted(name) || highwater_import::survey::is_wanted(name)
    })
}

/// Whether a file that starts with these bytes is a log. A script can quote one.
pub fn is_log(name: &str, start: &[u8]) -> bool {
    // The reader of logs says why it can't open these.
    let is_packed =
        [".xz", ".zst", ".bz2", ".lz4", ".7z", ".rar"].iter().any(|end| name.ends_with(end));
    (is_packed || looks_like_log(start))
        && !is_own(&Input { name, text: &Text::decode(start).normalized() })
}

/// Whether a file is a script or a lesson.
fn is_own(file: &Input) -> bool {
    file.name.ends_with(".hw")
        || file.text.contains("```hw")
        || highwater_import::is_script(file.text)
}

fn is_pasted(file: &Input, lang: Lang) -> bool {
    file.name.starts_with(highwater_words::bring(lang).pasted)
}

fn fragment(script: &str) -> Option<String> {
    link::encode(script, &View::default()).ok()
}
