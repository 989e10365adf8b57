//! What single failures do to the setup in some files, and the patch for it.

use crate::{fragment, is_own, is_pasted, lookup};
use highwater_import::drill::{DrillChange, DrillFinding, DrillReport, DrillResult, Options};
use highwater_import::survey::{self, Source, Survey};
use highwater_import::{Failure, Format, Input, Problem};
use highwater_scenario::link;
use highwater_web_messages::brought::{Action, Answer, Does, Item, Patch, Place, Section, Subject};
use highwater_words::{Lang, texts};

/// A larger file isn't shown.
const EDITED_BYTES_MAX: usize = 300_000;

pub(crate) fn answer(all: &[Input], lang: Lang) -> Answer {
    let sources = survey::sources(all);
    let is_named = sources.first() == Some(&Source::Named);
    let inputs: Vec<Input> =
        all.iter().copied().filter(|it| is_named || survey::may_matter(it)).collect();
    let sources = &sources[..inputs.len()];
    let survey = Survey::new(&inputs, sources, None);
    let (errors, read) = (survey.errors(lang), survey.files_read());
    let shown = inputs.iter().filter(|it| is_named || read.contains(it.name));
    let shown = shown.filter(|it| it.text.len() <= EDITED_BYTES_MAX && !it.text.contains('\0'));
    let files = shown.map(|it| (it.name.to_owned(), it.text.to_owned())).collect();
    let options = Options { lang, ..Options::default() };
    let Some(Ok(mut report)) = survey.has_something().then(|| survey.drill(&options, None)) else {
        return unread(&inputs, Answer { errors, files, ..Answer::default() }, lang);
    };
    report.warnings.retain(|warning| !report.cannot_tell.contains(warning));
    report.cannot_tell.retain(|missing| !errors.contains(missing));
    let whole = whole_script(&survey, lang);
    let (t, page, script) =
        (texts(lang).drill, texts(lang).page, whole.as_deref().and_then(fragment));
    let made = survey.patch(&options);
    // Without an edit there is nothing to apply, and the steps say why.
    let steps = Section::of(t.only_steps, false, steps(&made)).filter(|_| made.files.is_empty());
    let patch = patch(made, (&inputs, sources), whole.as_deref(), lang);
    let open = script.clone().map(|it| Action::new("open-setup", t.open_script, Does::Play(it)));
    let apply = patch.as_ref().map(|_| Action::new("apply-fix", page.apply_fix, Does::ApplyPatch));
    let mut answer = Answer { errors, files, patch, script, ..of_report(&report, &inputs, lang) };
    let later = open
        .clone()
        .filter(|_| apply.is_some())
        .map(|it| Item { action: Some(it), ..Item::default() });
    answer.further.splice(..0, steps);
    answer.further.extend(Section::of("", true, later.into_iter().collect()));
    Answer { next: apply.or(open), ..answer }
}

/// The usual ending of a file with this text.
pub(crate) fn ending(input: &Input) -> &'static str {
    let read = highwater_import::read(&[*input], None);
    let mut lines = input.text.lines().map(str::trim);
    let first = lines.find(|it| !it.is_empty() && !it.starts_with('#')).unwrap_or_default();
    match read.files.first().and_then(|it| it.format) {
        _ if first.starts_with('{') && !first.starts_with("{{") => "json",
        Some(Format::Properties | Format::SpringProperties) => "properties",
        Some(Format::Quarkus | Format::Msk) if first.contains('=') => "properties",
        Some(Format::Compose | Format::Kubernetes | Format::Strimzi | Format::HelmValues) => "yml",
        Some(Format::SpringYaml | Format::Quarkus | Format::Msk) => "yml",
        Some(Format::Terraform) => "tf",
        Some(Format::Commands) => "sh",
        Some(Format::Variables) => "env",
        Some(Format::Script) => "hw",
        _ => "txt",
    }
}

/// The only setup as a script, with an example of a failure.
fn whole_script(survey: &Survey, lang: Lang) -> Option<String> {
    let only = survey.setups().next().filter(|_| survey.names().count() == 1)?;
    Some(highwater_import::script(&only, Failure::Example, lang).text)
}

fn steps(patch: &survey::Patch) -> Vec<Item> {
    let step =
        |(text, code): &(String, Option<String>)| Item { code: code.clone(), ..Item::new(text) };
    patch.steps.iter().map(step).collect()
}

fn patch(
    patch: survey::Patch,
    (inputs, sources): (&[Input], &[Source]),
    before: Option<&str>,
    lang: Lang,
) -> Option<Patch> {
    let patch = Some(patch).filter(|patch| !patch.files.is_empty())?;
    let patched = |input: &Input<'_>| patch.files.iter().find(|(name, ..)| name == input.name);
    let after: Vec<Input> = inputs
        .iter()
        .map(|it| Input { name: it.name, text: patched(it).map_or(it.text, |(.., new)| new) })
        .collect();
    let after = whole_script(&Survey::new(&after, sources, None), lang);
    let both = before
        .zip(after)
        .and_then(|(before, after)| Some(fragment(&after)? + &link::encode_before(before)));
    let steps = Section::of(texts(lang).drill.steps, true, steps(&patch));
    Some(Patch {
        diff: patch.brief(),
        steps: steps.unwrap_or_default(),
        script: both,
        files: patch.files.into_iter().map(|(name, _, new)| (name, new)).collect(),
    })
}

fn of_report(report: &DrillReport, inputs: &[Input], lang: Lang) -> Answer {
    let (t, page, is_many) = (texts(lang).drill, texts(lang).page, report.setups.len() > 1);
    let losing = report.findings.iter().filter(|it| it.loses).count();
    // The worst finding is the news, unless the whole can't be judged or is one broker.
    let is_news = report.result == DrillResult::Findings && !report.development && !is_many;
    let worst = report.findings.first().filter(|_| is_news).map(|it| it.title.clone());
    let details = [
        worst.as_ref().map(|_| report.headline.clone()),
        report.setups.first().filter(|_| !is_many).map(|it| it.setup.clone()),
        report.development.then(|| t.development.to_owned()),
    ];
    let more = report.covers.iter().chain(&report.broken);
    let setups = report.setups.iter().filter(|_| is_many).map(|it| Item {
        more: vec![Item::new(&it.setup)],
        ..Item::new([&format!("`{}`", it.name), page.colon, &it.summary].concat())
    });
    let remarks = report
        .remarks
        .iter()
        .map(|it| Item { more: it.changes.iter().map(change).collect(), ..Item::new(&it.message) });
    let sections = [
        Section::of("", true, setups.collect()),
        Section::of_texts(t.missing, true, &report.cannot_tell),
        Section::of_texts(t.warnings, report.findings.is_empty(), &report.warnings),
    ];
    let further = [
        Section::of(t.remarks, true, remarks.collect()),
        Section::of_texts(t.not_judged, true, &report.not_judged),
        Section::of_texts(t.not_read, false, &report.not_read),
        Section::of_texts(t.tried, false, &report.outcomes),
        Section::of_texts(t.restarts, false, &report.restart.sentences),
    ];
    let tone = match report.result {
        DrillResult::Passed => "good",
        _ if losing > 0 => "bad",
        _ => "fair",
    };
    let counts = [
        (page.findings, report.findings.len()),
        (page.findings_losing, losing),
        (page.findings_weak, report.remarks.len()),
    ];
    Answer {
        subject: Subject::Setup,
        tone: tone.to_owned(),
        sentence: worst.unwrap_or_else(|| report.headline.clone()),
        details: details.into_iter().flatten().chain(more.cloned()).collect(),
        findings: report.findings.iter().map(|it| finding(it, is_many, inputs, lang)).collect(),
        sections: sections.into_iter().flatten().collect(),
        further: further.into_iter().flatten().collect(),
        counts: counts.map(|(name, count)| (name.to_owned(), count)).into(),
        ..Answer::default()
    }
}

fn finding(finding: &DrillFinding, is_one_of_many: bool, inputs: &[Input], lang: Lang) -> Item {
    let changes: Vec<Item> = finding.changes.iter().map(change).collect();
    let cited = || finding.details.iter().find_map(|text| cited(text, inputs));
    let place = changes.iter().find_map(|it| it.place.clone()).or_else(cited);
    let setup = is_one_of_many.then(|| Item::new(format!("`{}`", finding.setup)));
    let play =
        |link| Action::new("play-finding", texts(lang).page.open_as_script, Does::Play(link));
    Item {
        is_grave: finding.loses,
        place,
        action: finding.script.as_deref().and_then(fragment).map(play),
        more: setup
            .into_iter()
            .chain([Item::new(with_bare_lines(&finding.details.join(" "), inputs, lang))])
            .chain(changes)
            .collect(),
        ..Item::new(&finding.title)
    }
}

/// A pasted text that is alone needs no name: `pasted text:11` becomes `line 11`.
fn with_bare_lines(text: &str, inputs: &[Input], lang: Lang) -> String {
    let name = match inputs {
        [only] if is_pasted(only, lang) => format!("{}:", only.name),
        _ => return text.to_owned(),
    };
    let mut parts = text.split(&name);
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |all, part| {
        match part.split_at(part.bytes().take_while(u8::is_ascii_digit).count()) {
            ("", rest) => all + &name + rest,
            (line, rest) => all + &texts(lang).page.log_line(line) + rest,
        }
    })
}

fn change(change: &DrillChange) -> Item {
    let place = change.file.clone().zip(change.lines.first().copied());
    Item {
        code: change.text.clone(),
        place: place.map(|(file, line)| Place { file, line }),
        ..Item::new(&change.message)
    }
}

/// A line that a sentence names, as in `compose.yml:11`.
fn cited(text: &str, inputs: &[Input]) -> Option<Place> {
    inputs.iter().find_map(|Input { name, .. }| {
        let (_, rest) = text.split_once(&format!("{name}:"))?;
        let line = rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
        Some(Place { file: (*name).to_owned(), line })
    })
}

/// A single file that is no setup can be a client's log, or a stack trace.
fn unread(inputs: &[Input], mut answer: Answer, lang: Lang) -> Answer {
    answer.errors.extend(answer.errors.is_empty().then(|| Problem::Unrecognised.message(lang)));
    if let [only] = inputs
        && !is_own(only)
    {
        let found = lookup::ask(only.text, lang);
        if !found.answer.entries.is_empty() || found.unknown.is_some() {
            return lookup::answer(&found, lang);
        }
        answer.errors.extend(is_pasted(only, lang).then_some(found.answer.headings.nothing));
    }
    Answer { tone: "neutral".to_owned(), sentence: answer.errors.remove(0), ..answer }
}
