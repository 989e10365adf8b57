//! `highwater render`: draws a run as an SVG.

pub mod covered;

use crate::arguments::{Colours, Render, View};
use crate::diff::Earlier;
use crate::failure::Failure;
use crate::source::Source;
use crate::{Answer, files, incident, pictures, run, source};
use highwater_chart::{
    Account, Cache, Chart, ClusterPicture, Extras, Options, Selection, SpaceTime, first_partition,
    svg,
};
use highwater_explain::message::figures::count;
use highwater_protocol::{PartitionId, Time};
use highwater_scenario::wall::WallClock;
use highwater_scenario::{Lang, Names};
use highwater_sim::{PartitionHistory, Recording, Run};
use std::io::Write;
use std::path::Path;

pub fn run(options: &Render, lang: Lang, out: &mut impl Write) -> Answer {
    check_options(options)?;
    if options.view == View::Charts
        && let Some(incident) = incident::read_if_logs(&options.file, lang)?
    {
        return incident::render(&incident, options, lang, out);
    }
    let source = source::read(&options.file, lang)?;
    let ran = run::ran(&source, options.seed, Recording::History, run::Checks::Rest)?;
    let run = &ran.run;
    let earlier = earlier(options, &source, run)?;
    let clock = WallClock::of(&source.text);
    let wall = clock.as_ref().map(|clock| |time| clock.at(time));
    let wall = wall.as_ref().map(|wall| wall as &dyn Fn(Time) -> Time);
    let extras = Extras { ghost: earlier.as_ref().map(Earlier::ghost), wall, ..Extras::default() };
    let picture_options = Options {
        width: width(options.width)?,
        partition: partition(options.partition.first().map(String::as_str), run)?,
        window: window(options, run)?,
        language: lang,
        ..Options::default()
    };
    let written = |picture: Chart| {
        let drawing = svg::render(&picture, options.theme.into());
        let is_usual = picture_options.partition == first_partition(run.history())
            && (options.partition.is_empty() || !ClusterPicture::has_several(run))
            && picture_options.window.is_none()
            && options.seed.is_none()
            && earlier.is_none()
            && options.theme == Colours::Auto;
        if is_usual { drawing } else { pictures::marked_as_custom(&drawing) }
    };
    let drawing = match options.view {
        View::Messages => {
            let partitions = partitions(&options.partition, run)?;
            written(messages(run, &picture_options, &partitions, !options.no_routine)?)
        }
        _ if options.partition.len() > 1 => {
            let help = "name one partition, or use --view messages";
            return Err(Failure::new("charts show a single partition", help));
        }
        View::Charts => {
            let (account, cache) = (Account::of(run), &mut Cache::default());
            let extras = Extras { is_whole: options.partition.is_empty(), ..extras };
            written(Chart::with_extras((run, &account), &picture_options, cache, extras))
        }
        View::Cluster => cluster(options, run, &picture_options)?,
        View::Slide | View::Animation => {
            let compared = earlier.as_ref().map(|it| it.contrast.in_one_line(lang));
            covered::draw(options, &source.text, &ran, &picture_options, (extras, compared))?
        }
    };
    save(&drawing, &options.output, &options.file, out)?;
    Ok(true)
}

/// Refuses options that the view would ignore.
fn check_options(options: &Render) -> Result<(), Failure> {
    if options.title.is_some() && !matches!(options.view, View::Slide | View::Animation) {
        let help = "add --view slide or --view animation";
        return Err(Failure::new("only a slide or an animation takes a title", help));
    }
    if options.at.is_some() && options.view != View::Cluster {
        return Err(Failure::new("only the cluster is drawn at an instant", "add --view cluster"));
    }
    if options.all_partitions && matches!(options.view, View::Charts | View::Messages) {
        let help = "add --view cluster, --view slide or --view animation";
        return Err(Failure::new("this view has no picture of the cluster", help));
    }
    Ok(())
}

fn cluster(asked: &Render, run: &Run, options: &Options) -> Result<String, Failure> {
    let is_whole =
        asked.all_partitions || asked.partition.is_empty() && ClusterPicture::has_overview(run);
    let flow = ClusterPicture::showing(
        run,
        &run.ledger(),
        (options.partition, is_whole),
        options.language,
    )
    .ok_or_else(|| Failure::new("the run has no partition to draw", "add a topic to the script"))?;
    let time = asked.at.unwrap_or(flow.telling(options.window.unwrap_or((Time::ZERO, run.now()))));
    if time > run.now() {
        return Err(run::beyond_end(time, run.now()));
    }
    Ok(svg::cluster((&flow, run), time, options, asked.theme.into()))
}

/// The run to draw as a ghost. Only the charts and the slide have one.
fn earlier(options: &Render, source: &Source, run: &Run) -> Result<Option<Earlier>, Failure> {
    if !matches!(options.view, View::Charts | View::Slide) {
        let refusal = || {
            Failure::new("this view can't show an earlier run", "use --view charts or --view slide")
        };
        return options.before.as_ref().map_or(Ok(None), |_| Err(refusal()));
    }
    options.before.iter().try_for_each(|before| refuse_input(&options.output, before))?;
    let before = source::earlier(source, options.before.as_deref())?;
    before.map(|before| Earlier::new(&before, (source, run), options.seed)).transpose()
}

fn messages(
    run: &Run,
    options: &Options,
    partitions: &[PartitionId],
    routine: bool,
) -> Result<Chart, Failure> {
    let most = SpaceTime::MESSAGES_MAX;
    let (messages, drawn) = SpaceTime::new(run, Selection { partitions, routine, most }, options);
    drawn.map(|drawn| drawn.picture).ok_or_else(|| {
        let help = format!("use --from and --to to choose a time with at most {most}");
        Failure::new(format!("{} messages are too many to draw", count(messages)), help)
    })
}

/// Writes a drawing of the script that the argument `input` names.
pub fn save(drawing: &str, file: &Path, input: &str, out: &mut impl Write) -> Result<(), Failure> {
    if file.as_os_str() == "-" {
        return Ok(out.write_all(drawing.as_bytes())?);
    }
    refuse_input(file, input)?;
    files::output(file, drawing, pictures::is_rendered).map_err(|error| error.about(file))
}

pub fn refuse_input(file: &Path, input: &str) -> Result<(), Failure> {
    if file.is_file() && same_file::is_same_file(file, input).unwrap_or(false) {
        let message = format!("can't write {}: it is the script", file.display());
        return Err(Failure::new(message, "name another file, such as chart.svg"));
    }
    Ok(())
}

pub fn width(width: u32) -> Result<u32, Failure> {
    let (min, max) = (Options::WIDTH_MIN, Options::WIDTH_MAX);
    if (min..=max).contains(&width) {
        return Ok(width);
    }
    let help = format!("choose a width from {min} to {max} pixels");
    Err(Failure::new(format!("a picture can't be {width} pixels wide"), help))
}

/// The partition that `orders/0` or `orders` names; the first if nothing is named.
pub fn partition(wanted: Option<&str>, run: &Run) -> Result<PartitionId, Failure> {
    let Some(wanted) = wanted else { return Ok(first_partition(run.history())) };
    let names = Names::new(run.schedule());
    names.find_partition(run.history(), wanted).ok_or_else(|| {
        let partitions = run.history().partitions.iter();
        let known: Vec<String> = partitions.take(20).map(|p| names.partition(p)).collect();
        let help = format!("the partitions are {}", known.join(", "));
        Failure::new(format!("there is no partition `{wanted}`"), help)
    })
}

/// The partitions that these name, a topic's name all of its own.
fn partitions(wanted: &[String], run: &Run) -> Result<Vec<PartitionId>, Failure> {
    let names = Names::new(run.schedule());
    let mut found = Vec::new();
    for name in wanted {
        let all = run.history().partitions.iter();
        let of_topic = |p: &&PartitionHistory| {
            names.partition(p).rsplit_once('/').is_some_and(|(topic, _)| topic == name)
        };
        let before = found.len();
        found.extend(all.filter(of_topic).map(|p| p.partition));
        if found.len() == before {
            found.push(partition(Some(name), run)?);
        }
    }
    Ok(found)
}

/// The part of the run to draw; all of it if neither end is given.
fn window(options: &Render, run: &Run) -> Result<Option<(Time, Time)>, Failure> {
    if options.from.is_none() && options.to.is_none() {
        return Ok(None);
    }
    let from = options.from.unwrap_or(Time::ZERO);
    let to = options.to.unwrap_or(run.now());
    if to > run.now() {
        return Err(run::beyond_end(to, run.now()));
    }
    if from >= to {
        let message = format!("--from {from} is not before --to {to}");
        return Err(Failure::new(
            message,
            "choose two times within the run, the earlier one first",
        ));
    }
    Ok(Some((from, to)))
}
