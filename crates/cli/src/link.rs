//! `highwater link`: a link that opens a script in the page.

use crate::arguments::{Codec, Link};
use crate::failure::Failure;
use crate::paint::Paint;
use crate::source::{self, Source};
use crate::{Answer, excerpt, run};
use highwater_protocol::Time;
use highwater_scenario::link::{self, View};
use highwater_scenario::{Lang, compile, format, has_errors};
use std::io::Write;

pub(crate) fn run(options: &Link, lang: Lang, out: &mut impl Write) -> Answer {
    let source = source::read(&options.file, lang)?;
    check(&source, options.at, "link")?;
    let view = View { time: options.at, ..View::default() };
    let made = match options.codec {
        Codec::D1 => link::encode(&source.text, &view),
        Codec::P => link::encode_plain(&source.text, &view),
    };
    let fragment =
        made.map_err(|error| format!("can't make a link to {}: {error}", source.name))?;
    let earlier = source::earlier(&source, options.before.as_deref())?;
    earlier.iter().try_for_each(|earlier| check(earlier, None, "link"))?;
    let before =
        earlier.map(|earlier| link::encode_before(&earlier.to_share())).unwrap_or_default();
    let address = format!("{}{fragment}{before}", options.base);
    prove(&address, &source.to_share(), &view)?;
    writeln!(out, "{address}")?;
    Ok(true)
}

/// Links must work for ever, so the script must have no errors, and the time must be within the
/// run. `made` names what would have been made of it.
pub(crate) fn check(source: &Source, at: Option<Time>, made: &str) -> Result<(), Failure> {
    let compiled = compile(&source.text);
    if has_errors(&compiled.diagnostics) {
        let rendered = excerpt::render_all(&compiled.diagnostics, source, Paint::of_stderr());
        let message = format!("{} has errors, so no {made} was made", source.name);
        return Err(Failure::Script { rendered, message });
    }
    let end = compiled.plan.map(|plan| plan.schedule.end);
    match (at, end) {
        (Some(time), Some(end)) if time > end => Err(run::beyond_end(time, end)),
        _ => Ok(()),
    }
}

/// Reads the whole address as a stranger would: it has to give script and view back.
fn prove(address: &str, text: &str, view: &View) -> Result<(), Failure> {
    let faithful =
        link::decode(address).is_ok_and(|it| format(&it.text) == format(text) && it.view == *view);
    if faithful {
        return Ok(());
    }
    Err(Failure::new(
        "the link would not open this script, so it is not printed",
        "check that --base has no `#`; if it has none, please report this script",
    ))
}
