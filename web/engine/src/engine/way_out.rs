//! A refused change, made after all, without the lines that are in its way.

use super::script::{Script, replaced};
use super::settings::Written;
use crate::view::Refused;
use highwater_protocol::order;

/// With more, it would be another script.
const LINES_MAX: usize = 5;

pub(crate) struct WayOut {
    /// The changed script.
    pub text: String,
    /// The lines that go, with their numbers before the change.
    pub removed: Vec<(u32, String)>,
}

/// Lines are overwritten with spaces at first, so that all places in the text stay as they are.
fn blank(line: &str) -> String {
    " ".repeat(line.encode_utf16().count())
}

impl WayOut {
    /// For a `new` text that has errors in lines of the `old` one.
    pub(crate) fn of_text(old: &str, new: &str) -> Option<WayOut> {
        let mut own = WayOut { text: new.to_owned(), removed: Vec::new() };
        own.clear_errors(old)?;
        Some(own.finished())
    }

    /// For a control that has refused to change a script. `make` asks that control again.
    pub(crate) fn of_control(
        script: &Script,
        refused: &Refused,
        make: &dyn Fn(&Script) -> Result<Option<Written>, Refused>,
    ) -> Option<WayOut> {
        let mut own = WayOut { text: script.text().to_owned(), removed: Vec::new() };
        let mut line = refused.line?;
        loop {
            own.clear(script.text(), line)?;
            own.clear_errors(script.text())?;
            match make(&Script::read(&own.text)) {
                Ok(written) => {
                    own.text = replaced(&own.text, &written?.edit);
                    return Some(own.finished());
                }
                Err(refused) => line = refused.line?,
            }
        }
    }

    fn clear_errors(&mut self, old: &str) -> Option<()> {
        while let Some(line) = Script::read(&self.text).first_error() {
            self.clear(old, line)?;
        }
        Some(())
    }

    /// `None` for a line that the change has written, and for the brokers and topics themselves.
    fn clear(&mut self, old: &str, number: u32) -> Option<()> {
        let mut lines = Vec::from_iter(self.text.split('\n').map(str::to_owned));
        let line = lines.get_mut(number as usize - 1)?;
        let first = line.split_whitespace().next()?;
        if self.removed.len() == LINES_MAX || ["broker", "brokers", "topic"].contains(&first) {
            return None;
        }
        let before = old.split('\n').position(|own| own == line)? as u32 + 1;
        self.removed.push((before, std::mem::replace(line, blank(line))));
        self.text = lines.join("\n");
        Some(())
    }

    fn finished(mut self) -> WayOut {
        let is_cleared = |line: &&str| self.removed.iter().any(|(_, own)| blank(own) == *line);
        self.text = Vec::from_iter(self.text.split('\n').filter(|it| !is_cleared(it))).join("\n");
        order::sort(&mut self.removed);
        self
    }
}
