//! Settings that the reader chooses: each choice changes a few words of the script.

use super::{Arrival, State};
use crate::engine;
use crate::msg::{Control, Effect};

impl State {
    /// Gives a setting another value, or says why not.
    pub(super) fn set_control(&mut self, control: Control, of: &str, value: &str) {
        self.read_now();
        self.refused = None;
        let written = match engine::set(&self.script, control, of, value, self.lang) {
            Ok(Some(written)) => written,
            Ok(None) => return,
            Err(refused) => {
                self.refused = Some(refused);
                return;
            }
        };
        self.playing = None;
        if self.script.is_blank() {
            self.arrival = Some(Arrival::default());
        }
        let note = match &written.removed[..] {
            [] => self.texts().line_changed(&written.edit.line),
            removed => self.texts().line_removed(&removed.join("; ")),
        };
        self.say(note, true);
        self.change(written.edit);
        self.effects.push(Effect::Point(written.words));
    }

    pub fn topic_shown(&self) -> Option<String> {
        let partition = self.done.as_ref()?.roster.partition(self.partition);
        let (topic, _) = partition.rsplit_once('/')?;
        Some(topic.to_owned())
    }
}
