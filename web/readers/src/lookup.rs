//! What an error, an alert's name or a question leads to.

use crate::{fragment, is_own};
use highwater_import::Input;
use highwater_import::survey::{Source, Survey};
use highwater_lookup::{Entry, Example, Headings, Reply, Written};
use highwater_scenario::presets;
use highwater_scenario::secrets::is_question;
use highwater_web_messages::brought::{Action, Answer, Does, Item, Section, Subject};
use highwater_words::{Lang, page};

/// The answer to a pasted text, unless that is a script or a setup, or nothing that is known.
pub(crate) fn pasted(input: &Input, lang: Lang) -> Option<Answer> {
    let asks = is_question(input.text);
    let found = (asks || !is_own(input)).then(|| ask(input.text, lang))?;
    let is_setup = || Survey::new(&[*input], &[Source::Named], None).has_something();
    ((asks || !found.is_empty() || found.unknown.is_some()) && !is_setup())
        .then(|| answer(&found, lang))
}

/// A Chinese question is answered in Chinese, whatever the page's language.
pub(crate) fn ask(text: &str, lang: Lang) -> Reply {
    highwater_lookup::ask(text, highwater_lookup::language(text, lang))
}

pub(crate) fn answer(reply: &Reply, lang: Lang) -> Answer {
    let mut answer = listed(reply.answer.clone(), lang);
    if let Some(lead) = reply.lead() {
        let heading = std::mem::replace(&mut answer.sentence, lead.to_owned());
        if !reply.answer.entries.is_empty() {
            answer.details.insert(0, heading);
        }
    }
    if let Some(question) = reply.closest.clone() {
        answer.details.insert(0, std::mem::replace(&mut answer.sentence, question));
    }
    answer.details.extend(reply.remark().map(str::to_owned));
    let choice = |question: &String| {
        let ask = Action::new("choose-question", &reply.choose, Does::Ask(question.clone()));
        Item { action: Some(ask), ..Item::new(question) }
    };
    answer.sections.extend(Section::of("", true, reply.choices.iter().map(choice).collect()));
    answer
}

/// The first entry in full, further ones folded, and the examples.
fn listed(found: highwater_lookup::Answer, lang: Lang) -> Answer {
    let highwater_lookup::Answer { entries, examples, headings } = found;
    let play = |example: &Example| {
        Some(Action::new(
            "play-example",
            page(lang).open_as_script,
            Does::Play(fragment(&example.script)?),
        ))
    };
    let example = |example: &Example| {
        let preset = example.id.as_deref().and_then(presets::find);
        let own = highwater_lookup::language(&headings.nothing, lang);
        let more = preset.iter().map(|preset| Item::new(preset.summary.get(own))).collect();
        Item { action: play(example), more, ..Item::new(&example.title) }
    };
    let findings: Vec<Item> = examples.iter().map(example).collect();
    let answer =
        Answer { subject: Subject::Lookup, tone: "neutral".to_owned(), ..Answer::default() };
    let Some((first, others)) = entries.split_first() else {
        let sentence = if findings.is_empty() { headings.nothing } else { headings.examples };
        return Answer { sentence, findings, ..answer };
    };
    let other = |entry: &Entry| {
        let parts = sections(entry, &headings)
            .into_iter()
            .map(|it| Item { more: it.items, ..Item::new(it.heading) });
        let items = details(entry, &headings).into_iter().map(Item::new).chain(parts);
        Section::of(
            &[&headings.also, page(lang).colon, &entry.name].concat(),
            false,
            items.collect(),
        )
    };
    let fitting = Section::of(&headings.examples, true, findings);
    Answer {
        sentence: first.name.clone(),
        details: details(first, &headings),
        next: first
            .example
            .as_ref()
            .and_then(play)
            .map(|it| Action { id: "play-error".to_owned(), ..it }),
        script: first.example.as_ref().and_then(|example| fragment(&example.script)),
        sections: sections(first, &headings),
        further: others.iter().filter_map(other).chain(fitting).collect(),
        ..answer
    }
}

fn details(entry: &Entry, headings: &Headings) -> Vec<String> {
    let of_write = [(&headings.written, &entry.written.text), (&headings.retry, &entry.retry.text)];
    let of_write = of_write.iter().filter(|_| entry.written.kind != Written::NotAWrite);
    let facts = of_write.map(|(question, answer)| format!("{question} {answer}"));
    let client = entry.client.iter().map(|it| format!("{}: {}", headings.client, it.text));
    [entry.meaning.clone()]
        .into_iter()
        .chain(facts)
        .chain(client)
        .chain(entry.no_example.clone())
        .collect()
}

fn sections(entry: &Entry, headings: &Headings) -> Vec<Section> {
    let checks = entry
        .checks
        .iter()
        .map(|it| Item { code: Some(it.command.clone()), ..Item::new(&it.text) });
    let causes = Section::of_texts(&headings.causes, true, &entry.causes);
    causes.into_iter().chain(Section::of(&headings.checks, true, checks.collect())).collect()
}
