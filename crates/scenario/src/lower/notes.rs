//! What can be wrong with the instants of notes. The plan has no notes.

use super::Lowering;
use crate::ast::Statement;
use crate::diagnostic::Problem;
use highwater_protocol::Time;
use highwater_protocol::sorted::SortedMap;

impl Lowering<'_> {
    pub(super) fn check_notes(&mut self, end: Time) {
        let mut seen = SortedMap::new();
        for (line, statement) in self.statements.clone() {
            let Statement::Note { time, .. } = statement else { continue };
            let micros = time.value.micros;
            match seen.get(&micros) {
                Some(&line) => self.report(time.span, Problem::SecondNote { line }),
                None if micros > end.0 => self.report(time.span, Problem::AfterEnd),
                None => _ = seen.insert(micros, line),
            }
        }
    }
}
