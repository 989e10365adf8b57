//! The way to a table of runs, and back. The table itself is another program, `web/sweeps`.

use super::{Arrival, State};
use crate::msg::{Desk, Effect};
use highwater_scenario::link;
use highwater_web_messages::sweep::Opening;

#[derive(Default)]
pub struct Sweep {
    pub opening: Opening,
    /// The fragment of the table's link, or empty.
    link: String,
    /// If the script came from a cell: whether it was opened as a script of its own.
    pub opened: Option<bool>,
}

impl State {
    /// The browser leads back to what is shown now. A table's address is its only copy.
    pub(super) fn begin_entry(&mut self) {
        self.remember();
        self.effects.push(Effect::NextEntry);
    }

    pub(super) fn open_sweep(&mut self, asked: Vec<String>, link: &str) {
        if link.is_empty() {
            self.begin_entry();
        }
        let opening = Opening {
            number: self.sweep.opening.number + 1,
            script: self.text.to_string(),
            asked,
            link: link.to_owned(),
            deciding: self.done.as_ref().and_then(|it| it.deciding_setting()).map(str::to_owned),
        };
        self.sweep = Sweep { opening, link: link.to_owned(), opened: None };
        self.editing = false;
        self.show_desk(Desk::Sweep);
    }

    pub(super) fn open_linked_sweep(&mut self, fragment: &str) {
        if link::Sweep::decode(fragment).is_some() && !self.is_guest {
            self.open_sweep(Vec::new(), fragment);
        }
    }

    pub(super) fn link_sweep(&mut self, fragment: String) {
        self.sweep.link = fragment;
    }

    /// `None` unless a table is shown.
    pub(super) fn sweep_link(&self) -> Option<&str> {
        Some(&*self.sweep.link).filter(|link| self.desk == Desk::Sweep && !link.is_empty())
    }

    /// A run against a failure isn't the reader's script, and must not replace that.
    pub(super) fn open_swept(&mut self, fragment: &str, is_alone: bool) {
        if is_alone {
            self.play_brought(fragment);
            self.desk = Desk::Script;
        } else if let Ok(link::Link { text, .. }) = link::decode(fragment) {
            self.show_desk(Desk::Script);
            if text != *self.text {
                self.keep_as_earlier();
                self.change_to(&text);
            }
        }
        self.sweep.opened = Some(is_alone);
    }

    /// The script that the table was opened with returns too, and waits behind the table.
    pub(super) fn return_to_sweep(&mut self) {
        self.begin_entry();
        if self.sweep.opened == Some(true) {
            self.arrival = Some(Arrival::default());
            self.open_link(self.sweep.opening.script.clone());
        }
        self.show_desk(Desk::Sweep);
    }
}
