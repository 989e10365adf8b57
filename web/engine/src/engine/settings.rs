//! Settings as controls: what holds, and the change of the text that gives another value.

mod groups;
mod named;
mod rows;

pub(crate) use groups::Listed;
pub(crate) use groups::settings;
pub(crate) use named::{controls_of, settings_in};

use super::script::{Edit, Script, edit_between};
use super::values::Value;
use crate::i18n::{self, Lang};
use crate::view::Refused;
use highwater_protocol::order;
use highwater_scenario::edit::{self, Change, Control, Refusal, Source};
use highwater_scenario::span::utf16_offset;

/// A change of the script by a control.
pub(crate) struct Written {
    /// The change; its line has the first lines that are new.
    pub edit: Edit,
    /// The new words: from and to in the new text, in UTF-16 code units.
    pub words: Vec<(u32, u32)>,
    pub removed: Vec<String>,
}

pub(super) fn source(script: &Script) -> Option<Source<'_>> {
    let plan = script.plan()?;
    Some(Source { text: script.text(), script: script.lines_read(), plan })
}

/// The cluster that an empty script is taken for.
fn plain_cluster() -> Script {
    let text =
        "brokers 1..3\ntopic orders replicas=[1,2,3]\nproducer web acks=1 rate=2/s\nrun 20s\n";
    Script::read(text)
}

/// The change that gives a setting another value; `None` if it has that value.
pub(crate) fn set(
    script: &Script,
    control: Control,
    of: &str,
    value: &str,
    lang: Lang,
) -> Result<Option<Written>, Refused> {
    let plain = script.is_blank().then(plain_cluster);
    let base = plain.as_ref().unwrap_or(script);
    let Some(source) = source(base) else { return Ok(None) };
    let refused = |refusal| refused(control, refusal, lang);
    Ok(written(script, base, source.set(control, of, value).map_err(refused)?))
}

/// Any other change of a script that can run.
///
/// # Errors
/// Why it can't be made.
pub(crate) fn edited(
    script: &Script,
    lang: Lang,
    make: impl FnOnce(&Source) -> Result<Change, Refusal>,
) -> Result<Option<Written>, Refused> {
    let plain = script.is_blank().then(plain_cluster);
    let base = plain.as_ref().unwrap_or(script);
    let why = i18n::texts(lang).settings_broken.to_owned();
    let broken = Refused { control: Control::Acks, why, line: None, way_out: None };
    let source = source(base).ok_or(broken)?;
    // Only numbers are refused in a control's own words.
    let change = make(&source).map_err(|refusal| refused(Control::Acks, refusal, lang))?;
    Ok(written(script, base, change))
}

/// The same for the value that begins at a place. It may also correct the script's only error.
///
/// # Errors
/// Why it can't be made.
pub(crate) fn chosen(
    script: &Script,
    place: u32,
    new: &str,
    lang: Lang,
) -> Result<Option<Written>, Refused> {
    let Some(value) = Value::at(script, place) else { return Ok(None) };
    let change = value.change(script, new).map_err(|it| refused(Control::Acks, it, lang))?;
    Ok(written(script, script, change))
}

/// What a `change` of `base` makes of the `script`; `None` if it changes nothing.
fn written(script: &Script, base: &Script, mut change: Change) -> Option<Written> {
    if change.replacements.is_empty() {
        return None;
    }
    let new = edit::replace(base.text(), &mut change.replacements);
    let (mut words, mut moved) = (Vec::new(), 0);
    for edit::Replacement { range, text } in &change.replacements {
        let start = (range.start as i64 + moved) as usize;
        moved += text.len() as i64 - range.len() as i64;
        let place = |byte| utf16_offset(&new, byte) as u32;
        if !text.trim().is_empty() {
            words.push((place(start), place(start + text.len())));
        }
    }
    let old = order::distinct(base.text().lines());
    let lines: Vec<&str> = new.lines().filter(|line| old.binary_search(line).is_err()).collect();
    let line = lines[..lines.len().min(3)].join("; ") + if lines.len() > 3 { "; …" } else { "" };
    let edit = edit_between(script.text(), &new, line);
    Some(Written { edit, words, removed: change.removed })
}

fn refused(control: Control, refusal: Refusal, lang: Lang) -> Refused {
    let x = i18n::texts(lang);
    let mut line = None;
    let why = match refusal {
        Refusal::Count(_, max) if control == Control::Replicas => x.set_replicas(&max.to_string()),
        Refusal::Count(min, max) => x.set_count(&min.to_string(), &max.to_string()),
        Refusal::Rate => x.set_rate.to_owned(),
        Refusal::Seconds => x.set_seconds.to_owned(),
        Refusal::Millis => x.set_millis.to_owned(),
        Refusal::Differs => x.set_differs.to_owned(),
        Refusal::Missing(kafka) => x.set_missing(&kafka.to_string()),
        Refusal::Error(number, error) => {
            line = Some(number);
            x.set_error(&number.to_string(), &error.message(lang))
        }
    };
    Refused { control, why, line, way_out: None }
}
