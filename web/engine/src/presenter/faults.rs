//! The faults in the script.

use super::label::fault_label;
use crate::engine::{self, Script};
use crate::i18n::Lang;
use crate::view::{Fault, View};

/// The faults of a script and what undoes them.
pub(crate) fn faults(script: &Script, lang: Lang) -> View {
    let faults = engine::faults(script).into_iter().map(|fault| Fault {
        line: fault.line,
        time: fault.time,
        length: fault.length,
        words: fault_label(&fault, lang),
    });
    View::Faults(faults.collect())
}
