//! `highwater render`: draws a run as an SVG, a PNG or a GIF.

mod card;
pub(crate) mod carried;
pub(crate) mod graphs;
pub(crate) mod output;

use crate::arguments::{Colours, Render, View};
use crate::diff::Earlier;
use crate::failure::Failure;
use crate::run::Checks;
use crate::source::Source;
use crate::{Answer, incident, pictures, run, source};
use highwater_chart::{
    Cache, Chart, Charts, ClusterPicture, Extras, Focus, Options, SLIDE_WIDTH, Selection,
    SpaceTime, Theme, first_partition, linked, svg,
};
use highwater_chart::{Card, CardTexts};
use highwater_explain::Analysis;
use highwater_explain::message::figures::count;
use highwater_protocol::{PartitionId, Time};
use highwater_scenario::link::{self, Window};
use highwater_scenario::wall::WallClock;
use highwater_scenario::{Lang, Names};
use highwater_series::Monitor;
use highwater_sim::{PartitionHistory, Recording, Run};
use output::{Format, Still};
use std::io::Write;
use std::rc::Rc;

pub(crate) fn run(options: &Render, lang: Lang, out: &mut impl Write) -> Answer {
    output::refuse_input(&options.output, &options.file)?;
    let format = Format::of(&options.output)?;
    let view = view(options, format)?;
    if options.view.map_or(format != Format::Gif, |view| view == View::Charts)
        && let Some(incident) = incident::read_if_logs(&options.file, lang)?
    {
        check_options(options, View::Charts, format)?;
        graphs::refuse_for_logs(options)?;
        return incident::render(&incident, options, lang, out);
    }
    let source = source::read(&options.file, lang)?;
    let analysed = |source| run::analysed(source, options.seed, Recording::History, Checks::Rest);
    let analysis = analysed(&source)?;
    let run = &*analysis.run;
    let before = before(options, view, &source)?;
    let earlier = before.as_ref().map(analysed).transpose()?;
    let earlier = earlier.map(|earlier| Earlier::new(&earlier, &analysis, lang));
    let clock = WallClock::of(&source.text);
    let wall = clock.as_ref().map(|clock| |time| clock.at(time));
    let wall = wall.as_ref().map(|wall| wall as &dyn Fn(Time) -> Time);
    let (graphs, in_link) = &graphs::chosen(options, &source, &analysis)?;
    let ghost = earlier.as_ref().map(Earlier::ghost);
    let extras = Extras { ghost, wall, graphs, ..Extras::default() };
    let picture = Options {
        width: width(options.width.unwrap_or(SLIDE_WIDTH))?,
        partition: partition(options.partition.first().map(String::as_str), run)?,
        window: window(options, run)?,
        language: lang,
        ..Options::default()
    };
    let mut time = options.at;
    let mut named = (options.partition.len() == 1).then_some(picture.partition);
    let svg = if matches!(view, View::Card | View::Slide | View::Animation) {
        let diagnosed = run::diagnosed(&analysis, lang);
        let charts = Charts::diagnosed(&diagnosed);
        let viewpoint = card::viewpoint(options, &charts, &picture);
        let mut texts = CardTexts::new(&diagnosed, viewpoint.focus.partition, lang);
        texts.title = options.title.clone().unwrap_or(texts.title);
        texts.address = link::public().unwrap_or_default().to_owned();
        texts.compared = earlier.as_ref().map(|earlier| earlier.contrast.in_one_line(lang));
        let card = Card { charts: &charts, texts, viewpoint, extras };
        match view {
            View::Slide => card.slide(picture.width),
            View::Animation => card.animation(picture.width).ok_or_else(|| {
                Failure::new("the run has no partition to animate", "add a topic to the script")
            })?,
            _ => {
                let poster = card.poster();
                let instant = card::instant(options, &source, &card, &poster)?;
                if format == Format::Gif {
                    return card::save_film(options, &diagnosed, &poster, instant, lang);
                }
                time = Some(instant);
                named = Some(viewpoint.focus.partition);
                poster.still(instant)
            }
        }
    } else {
        svg::with_origin(&plain(options, view, &analysis, &picture, extras)?, theme(options), lang)
    };
    let mut shown = linked(run, time, named, options.partition.is_empty());
    shown.charts.extend_from_slice(in_link);
    let window = picture.window.map(|(from, to)| Window { from, to }.to_string());
    let fragment = carried::fragment((&source, before.as_ref()), options.seed, &shown)?;
    let (svg, fragment) = (&svg, &(fragment + &window.unwrap_or_default()));
    let pixels = options.width.map(|width| 2 * width);
    Still { svg, fragment, pixels }.save(&options.output, &options.file, out)?;
    Ok(true)
}

/// Pixels can't follow their reader's system.
pub(crate) fn theme(options: &Render) -> Theme {
    match (options.theme, Format::of(&options.output)) {
        (Colours::Auto, Ok(Format::Png | Format::Gif)) => Theme::Light,
        (colours, _) => colours.into(),
    }
}

/// The view to draw, if the options go with it.
fn view(options: &Render, format: Format) -> Result<View, Failure> {
    let view = match (options.view, format) {
        (None, Format::Svg) => View::Charts,
        (None, _) | (Some(View::Animation), Format::Gif) => View::Card,
        (Some(view), _) => view,
    };
    check_options(options, view, format).map(|()| view)
}

/// Refuses options that the view would ignore.
fn check_options(options: &Render, view: View, format: Format) -> Result<(), Failure> {
    let has_title = matches!(view, View::Card | View::Slide | View::Animation);
    let (message, help) = match (view, format) {
        (View::Animation, Format::Png) => ("a PNG can't play", "end the name with .gif or .svg"),
        (_, Format::Gif) if view != View::Card => {
            ("only the card plays as a GIF", "leave --view out, or end the name with .png or .svg")
        }
        (View::Card, Format::Svg) if options.width.is_some() => {
            ("the card has one width as an SVG", "leave --width out, or write a PNG")
        }
        _ if options.title.is_some() && !has_title => (
            "only a card, a slide or an animation takes a title",
            "add --view card, --view slide or --view animation",
        ),
        _ if !options.charts.is_empty() && !matches!(view, View::Charts | View::Card) => (
            "only the charts and the card have room for further charts",
            "use --view charts or --view card",
        ),
        _ if options.at.is_some() && !matches!(view, View::Cluster | View::Card) => (
            "only the cluster and the card are drawn at an instant",
            "add --view cluster or --view card",
        ),
        (View::Charts | View::Messages, _) if options.all_partitions => (
            "this view has no picture of the cluster",
            "add --view cluster, --view slide or --view animation",
        ),
        _ if options.partition.len() > 1 && view != View::Messages => {
            ("charts show a single partition", "name one partition, or use --view messages")
        }
        _ => return Ok(()),
    };
    Err(Failure::new(message, help))
}

/// The charts, the messages or the cluster, without a title.
fn plain(
    asked: &Render,
    view: View,
    analysis: &Rc<Analysis>,
    options: &Options,
    extras: Extras,
) -> Result<String, Failure> {
    let run = &analysis.run;
    let chart = match view {
        View::Cluster => return cluster(asked, analysis, options),
        View::Messages => {
            messages(run, options, &partitions(&asked.partition, run)?, !asked.no_routine)?
        }
        _ => {
            let extras = Extras { is_whole: asked.partition.is_empty(), ..extras };
            let charts = Charts::diagnosed(&run::diagnosed(analysis, options.language));
            charts.draw(options, &mut Cache::default(), extras)
        }
    };
    let drawing = svg::render(&chart, theme(asked));
    let is_usual = options.partition == first_partition(run.history())
        && (asked.partition.is_empty() || !ClusterPicture::has_several(run))
        && options.window.is_none()
        && asked.seed.is_none()
        && extras.ghost.is_none()
        && extras.graphs == Monitor::new(analysis).telling()
        && asked.theme == Colours::Auto;
    Ok(if is_usual { drawing } else { pictures::marked_as_custom(&drawing) })
}

fn cluster(asked: &Render, analysis: &Analysis, options: &Options) -> Result<String, Failure> {
    let run = &analysis.run;
    let is_whole =
        asked.all_partitions || asked.partition.is_empty() && ClusterPicture::has_overview(run);
    let focus = Focus { partition: options.partition, is_whole };
    let flow = ClusterPicture::new(analysis, focus, options.language).ok_or_else(|| {
        Failure::new("the run has no partition to draw", "add a topic to the script")
    })?;
    let time = asked.at.unwrap_or(flow.telling(options.window.unwrap_or((Time::ZERO, run.now()))));
    if time > run.now() {
        return Err(run::beyond_end(time, run.now()));
    }
    Ok(svg::cluster((&flow, run), time, options, theme(asked)))
}

/// The script of the run to draw as a ghost. Only the charts, the card and the slide have one.
fn before(options: &Render, view: View, source: &Source) -> Result<Option<Source>, Failure> {
    if !matches!(view, View::Charts | View::Card | View::Slide) {
        let refusal = || {
            Failure::new("this view can't show an earlier run", "use --view charts or --view slide")
        };
        return options.before.as_ref().map_or(Ok(None), |_| Err(refusal()));
    }
    options.before.iter().try_for_each(|before| output::refuse_input(&options.output, before))?;
    source::earlier(source, options.before.as_deref())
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

pub(crate) fn width(width: u32) -> Result<u32, Failure> {
    let (min, max) = (Options::WIDTH_MIN, Options::WIDTH_MAX);
    if (min..=max).contains(&width) {
        return Ok(width);
    }
    let help = format!("choose a width from {min} to {max} pixels");
    Err(Failure::new(format!("a picture can't be {width} pixels wide"), help))
}

/// The partition that `orders/0` or `orders` names; the first if nothing is named.
pub(crate) fn partition(wanted: Option<&str>, run: &Run) -> Result<PartitionId, Failure> {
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
