//! `highwater search`: tries thousands of schedules, and reports the harm they do.

use crate::arguments::{self, SearchCommand, Weather};
use crate::failure::Failure;
use crate::progress::{self, Stage};
use crate::run::{Checks, ran};
use crate::source::{self, Source};
use crate::{Answer, shards, terminal};
use highwater_scenario::secrets::mask;
use highwater_scenario::{Lang, link};
use highwater_search::{Budget, Finding, Report, Search, Space, numbers, without_faults};
use highwater_sim::Recording;
use highwater_trials::pool;
use highwater_words::texts;
use std::io::Write;
use std::panic;

/// Searches on every core; the answer is whether nothing was found.
pub(crate) fn run(options: &arguments::Search, lang: Lang, out: &mut impl Write) -> Answer {
    if let Some(SearchCommand::Merge { folder }) = &options.other {
        progress::start(lang);
        let (search, report) = shards::merged(folder)?;
        return answer(&search, &report, lang, out);
    }
    let search = search(options, lang)?;
    let threads = options.threads.unwrap_or_else(pool::cores);
    if let (Some(shard), Some(folder)) = (options.shard, &options.out) {
        let report = with_progress(&search.part(shard.0, shard.1), threads, lang);
        shards::write(&search, shard, &report, folder)?;
        // Those who run the parts take anything else for a failure, and run the part again.
        return Ok(true);
    }
    answer(&search, &with_progress(&search, threads, lang), lang, out)
}

fn answer(search: &Search, report: &Report, lang: Lang, out: &mut impl Write) -> Answer {
    let t = texts(lang).search;
    for finding in &report.findings {
        tell(&search.shrunk(finding), lang, out)?;
        if matches!(search.space, Space::Script { .. }) && finding.adds_nothing() {
            writeln!(out, "{}", t.own)?;
        }
    }
    writeln!(out, "{}", search.summary(report, lang).join("\n"))?;
    if search.is_inconclusive(report) {
        return Err(Failure::Reported);
    }
    Ok(report.findings.is_empty())
}

fn search(options: &arguments::Search, lang: Lang) -> Result<Search, Failure> {
    let arguments::Search { faults, schedules, seed, .. } = options;
    let scope = Scope { faults, schedules: *schedules, seed: *seed };
    let search = match &options.file {
        Some(file) => {
            let mut source = source::read_for_search(file, lang)?;
            if options.no_own_faults {
                source.text = without_faults(&source.text);
            }
            scope.search(&source)?
        }
        None => {
            let weather = match options.weather {
                Weather::Windy => highwater_search::Weather::Windy,
                Weather::Stormy => highwater_search::Weather::Stormy,
            };
            scope.of(Space::Random { weather, features: None })
        }
    };
    let count = search.numbers.end - search.numbers.start;
    let numbers = options.from.map_or(search.numbers, |from| from..from + count);
    Ok(Search { numbers, findings_max: options.findings, ..search })
}

/// What a search tries.
pub(crate) struct Scope<'a> {
    pub faults: &'a Budget,
    pub schedules: u64,
    pub seed: u32,
}

impl Scope<'_> {
    /// The search for the first finding around a script.
    pub(crate) fn search(&self, source: &Source) -> Result<Search, Failure> {
        // If the script can't run to its end, fail here and not in every schedule.
        ran(source, None, Recording::Outcome, Checks::Rest)?;
        let space = Space::around(&source.text, self.faults.clone());
        Ok(self.of(space.expect("the script has already run")))
    }

    fn of(&self, space: Space) -> Search {
        tell_of_panics();
        Search { space, numbers: numbers(self.seed, self.schedules), findings_max: 1 }
    }
}

/// Prints a finding with its reason, its script and a link.
pub(crate) fn tell(finding: &Finding, lang: Lang, out: &mut impl Write) -> std::io::Result<()> {
    for sentence in finding.sentences(lang) {
        writeln!(out, "{sentence}")?;
    }
    let script = mask(&finding.script);
    writeln!(out, "\n{script}")?;
    match link::encode(&script, &Default::default()) {
        Ok(link) => writeln!(out, "{}{link}\n", link::PLAYGROUND),
        Err(error) => writeln!(out, "{}\n", error.message(lang)),
    }
}

/// A panic is a finding as well: the script that led to it is printed after the usual message.
fn tell_of_panics() {
    let usual = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        usual(info);
        if let Some(script) = highwater_search::trying() {
            terminal::complain(&format!("with this script:\n{}\n", mask(&script)));
        }
    }));
}

/// Runs a search, with a progress bar.
pub(crate) fn with_progress(search: &Search, threads: usize, lang: Lang) -> Report {
    progress::start(lang);
    let schedules = search.numbers.end - search.numbers.start;
    let stage = Stage::new(texts(lang).progress.searching, schedules);
    search.run(threads, |done| stage.set(done))
}
