//! Which further charts a picture has.

use crate::arguments::Render;
use crate::failure::Failure;
use crate::source::Source;
use highwater_explain::Analysis;
use highwater_series::{GraphKind, MAIN, Monitor};
use std::rc::Rc;

/// Reads a value of `--charts`.
pub(crate) fn name(name: &str) -> Result<String, String> {
    let known = || GraphKind::further().map(GraphKind::word).chain([MAIN]);
    if known().any(|known| known == name) {
        return Ok(name.to_owned());
    }
    Err(format!("the charts are {}", Vec::from_iter(known()).join(", ")))
}

/// Those of `--charts` or of the script's link, or else those that show the harm. With them come
/// their names for the picture's own link.
pub(super) fn chosen(
    asked: &Render,
    source: &Source,
    analysis: &Rc<Analysis>,
) -> Result<(Vec<GraphKind>, Vec<String>), Failure> {
    let (monitor, named) = (Monitor::new(analysis), GraphKind::linked(&asked.charts));
    if let Some(kind) = named.iter().flatten().find(|kind| !monitor.has(**kind)) {
        return Err(Failure::new(
            format!("this run has no chart `{}`", kind.word()),
            "it lacks the clients or followers for that, or its release lacks the metric",
        ));
    }
    let chosen = named.or_else(|| GraphKind::linked(&source.view.charts));
    let in_link = chosen.as_deref().map(GraphKind::in_link).unwrap_or_default();
    Ok((chosen.unwrap_or_else(|| monitor.telling()), in_link))
}

pub(super) fn refuse_for_logs(asked: &Render) -> Result<(), Failure> {
    match asked.charts.is_empty() {
        true => Ok(()),
        false => Err(Failure::new("logs have no further charts", "leave --charts out")),
    }
}
