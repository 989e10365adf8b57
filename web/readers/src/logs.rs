//! What a cluster's logs say.

use crate::fragment;
use highwater_incident::{Account, EventReport, Incident, LineReport, NoticeReport, PatternReport};
use highwater_protocol::Time;
use highwater_scenario::presets;
use highwater_web_messages::brought::{
    Action, Answer, Does, Item, Moment, Place, Section, Subject,
};
use highwater_words::{Lang, count, texts};

/// Of the events that were read, and of those that were inferred.
const EVENTS_MAX: usize = 500;
/// The list of partitions has those that fared worst.
const PARTITIONS_MAX: usize = 1_000;

/// The answer, and the times of all events.
pub(crate) fn answer(incident: Option<&Incident>, lang: Lang) -> (Answer, Vec<Time>) {
    let t = texts(lang).incident;
    let Some(incident) = incident else {
        let (tone, sentence) = ("neutral".to_owned(), t.nothing_in_page.to_owned());
        return (Answer { tone, sentence, ..Answer::default() }, Vec::new());
    };
    let (account, charts) = (incident.account(lang), incident.charts());
    let (report, time) = (&account.report, |it: &EventReport| charts.after_start(Time(it.time_us)));
    let events = |heading, inferred| {
        let (shown, all) = report.highlights(inferred, EVENTS_MAX);
        let more =
            (shown.len() < all).then(|| Item::new(t.more_in_page(&count(all - shown.len()))));
        Section::of(
            heading,
            true,
            shown.iter().map(|it| event(it, time(it), &account)).chain(more).collect(),
        )
    };
    let notices = |heading, is_known| {
        let own = account.notices.iter().filter(|it| it.understood == is_known);
        Section::of(
            heading,
            report.partitions.is_empty(),
            own.map(|it| notice(it, &account, lang)).collect(),
        )
    };
    let lives = account.other_lives().take(EVENTS_MAX).map(|it| at(&it.source, &it.text));
    let patterns = report.patterns.iter().map(|it| pattern(it, lang)).collect();
    let sections = [
        Section::of(t.heading_lives, false, lives.collect()),
        Section::of(t.heading_patterns, report.partitions.is_empty(), patterns),
        notices(t.heading_errors, true),
        notices(t.heading_not_understood, false),
    ];
    let further = [
        Section::of_texts(t.heading_unknown, true, &report.unknown),
        events(t.heading_inferred, true),
        events(t.heading_read, false),
        Section::of("", true, vec![Item::new(&report.scope)]),
    ];
    let partitions: Vec<String> =
        report.partitions.iter().take(PARTITIONS_MAX).map(|it| it.name.clone()).collect();
    let answer = Answer {
        subject: Subject::Logs,
        tone: report.tone.clone(),
        sentence: report.verdict.first().cloned().unwrap_or_default(),
        details: report.verdict.iter().skip(1).cloned().collect(),
        evidence: account.evidence.iter().map(|lines| lines.iter().map(place).collect()).collect(),
        next: (!partitions.is_empty())
            .then(|| Action::new("play-again", t.play_again, Does::Replay)),
        sections: sections.into_iter().flatten().collect(),
        further: further.into_iter().flatten().collect(),
        partitions,
        ..Answer::default()
    };
    (answer, report.events.iter().map(time).collect())
}

fn place(source: &LineReport) -> Place {
    Place { file: source.file.clone(), line: source.line }
}

fn at(source: &LineReport, text: &str) -> Item {
    Item { place: Some(place(source)), ..Item::new(text) }
}

fn event(event: &EventReport, time: Time, Account { report, has_times, .. }: &Account) -> Item {
    let start = if report.start[..10] == report.end[..10] { 11 } else { 0 };
    // An inferred failure isn't known to the millisecond.
    let end = if event.inferred && event.about.is_none() { 19 } else { 23 };
    let (words, partition) = (event.time[start..end].to_owned(), event.about.clone());
    Item {
        moment: has_times.then_some(Moment { words, time, partition }),
        ..at(&event.source, &event.text)
    }
}

fn notice(group: &NoticeReport, account: &Account, lang: Lang) -> Item {
    let notice = group.quote();
    let text = format!("{} {}", account.how_often(group, lang), notice.text.replace('`', "'"));
    let cause =
        notice.cause().map(|(text, line)| at(&line, &format!("`{}`", text.replace('`', "'"))));
    Item {
        more: cause.into_iter().chain(notice.meaning.iter().map(Item::new)).collect(),
        ..at(&notice.source, &text)
    }
}

fn pattern(pattern: &PatternReport, lang: Lang) -> Item {
    let link = presets::find(&pattern.example).and_then(|it| fragment(&it.script_in(lang)));
    let show =
        |link| Action::new("show-example", texts(lang).incident.show_example, Does::Play(link));
    Item { action: link.map(show), ..at(&pattern.source, &pattern.text) }
}
