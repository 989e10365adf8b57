//! A finding as one HTML file. It runs no script, loads nothing, and has no record's contents.

use super::story::Story;
use super::summary::seconds;
use super::trial::Trial;
use crate::driver::Driver;
use crate::{drawing, journal};
use highwater_chart::Options;
use highwater_protocol::{PartitionId, Time};
use highwater_report::service::FindingReport;
use highwater_scenario::secrets;
use highwater_sim::Run;
use highwater_words::{Lang, texts};
use maud::{DOCTYPE, Markup, PreEscaped, html};

const STYLE: &str = concat!(include_str!("../page.css"), include_str!("page.css"));
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; img-src data:";
/// The pictures are drawn for a wide screen and for a phone, each with its class.
const WIDTHS: [(u32, &str); 2] = [(900, "wide"), (350, "narrow")];

pub fn html(
    lang: Lang,
    trial: &Trial,
    (finding, story): (&FindingReport, &Story),
    script: &str,
) -> String {
    let (t, x) = (texts(lang), texts(lang).service);
    let output = trial.output();
    let output = Vec::from_iter(output.lines().map(secrets::mask_in_file)).join("\n");
    let pictures = pictures(trial, story, lang);
    let markup = html! {
        (DOCTYPE)
        html lang=(lang.tag()) {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (finding.scenario) " · Highwater" }
                link rel="icon" href="data:,";
                style { (PreEscaped(STYLE)) }
            }
            body {
                header {
                    h1 { (with_code(&finding.summary)) }
                    p { (with_code(&x.usual_cause(&finding.usual_cause))) }
                }
                article {
                    table { @for step in &finding.steps {
                        tr {
                            th scope="row" { (seconds(step.time_us)) }
                            td { (with_code(&step.text)) }
                        }
                    } }
                    @for Drawn { class, cluster, charts } in pictures.iter().flatten() {
                        div class=(class) {
                            h2 { (x.page_cluster(&seconds(story.instant.0))) }
                            (PreEscaped(cluster))
                            h2 { (x.page_charts) }
                            (PreEscaped(charts))
                        }
                    }
                    h2 { (x.page_again) }
                    pre { (finding.again) }
                    h2 { (t.page.tab_script) }
                    pre { (secrets::mask(script)) }
                    @if !finding.ids.is_empty() {
                        details { summary { (x.page_ids) } pre { (finding.ids.join(" ")) } }
                    }
                    @if !output.is_empty() {
                        details { summary { (x.page_output) } pre { (output) } }
                    }
                }
            }
        }
    };
    markup.into_string()
}

/// What a sentence has between backticks becomes code.
fn with_code(sentence: &str) -> Markup {
    html! {
        @for (index, part) in sentence.split('`').enumerate() {
            @if index % 2 == 1 { code { (part) } } @else { (part) }
        }
    }
}

/// For one width of the screen: the cluster at the story's instant, and the charts of the run.
struct Drawn {
    class: &'static str,
    cluster: String,
    charts: String,
}

/// A live run can't go back in time, so they come from a replay. `None` if that differs.
fn pictures(trial: &Trial, story: &Story, language: Lang) -> Option<[Drawn; 2]> {
    let (driver, first) = (&trial.ended.driver, *story.partitions.first()?);
    let (mut run, end) = (with_journal(driver)?, driver.run().now());
    let options = |(width, class): (u32, &str), partition: PartitionId| {
        let (window, id) = (Some((Time::ZERO, end)), format!("hw-{class}-{}", partition.0));
        Options { width, partition, window, language, id, ..Options::default() }
    };
    run.advance_to(story.instant, u32::MAX);
    let ledger = run.ledger();
    let mut all = WIDTHS.map(|own| {
        let cluster = drawing::cluster((&run, &ledger), &options(own, first), story.is_whole);
        Drawn { class: own.1, cluster: cluster.unwrap_or_default(), charts: String::new() }
    });
    journal::reaches(&mut run, end, &trial.ended.outcome.report.trace_hash).then(|| run.stop())?;
    let ledger = run.ledger();
    for (drawn, own) in all.iter_mut().zip(WIDTHS) {
        let charts = |id: &PartitionId| drawing::charts((&run, &ledger), &options(own, *id), false);
        drawn.charts = story.partitions.iter().map(charts).collect();
    }
    Some(all)
}

fn with_journal(driver: &Driver) -> Option<Run> {
    let (mut run, mut known) = (driver.script().run(), 0);
    loop {
        let chunk = driver.spool().after(known).ok()?;
        let is_last = chunk.is_last;
        known = chunk.end;
        chunk.entries().ok()?.into_iter().for_each(|entry| run.append(entry));
        if is_last {
            return Some(run);
        }
    }
}
