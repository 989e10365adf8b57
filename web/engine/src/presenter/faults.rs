//! The faults in the script.

use super::label::label;
use crate::engine::{self, Script};
use crate::i18n::Lang;
use crate::view::{Fault, View};

/// The faults of a script and what undoes them.
pub fn faults(script: &Script, lang: Lang) -> View {
    let faults = engine::faults(script).into_iter().map(|fault| Fault {
        line: fault.line,
        time: fault.time,
        length: fault.length,
        words: label(&fault.action, fault.length, lang),
    });
    View::Faults(faults.collect())
}
