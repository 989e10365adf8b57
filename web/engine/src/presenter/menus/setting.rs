//! The values of a setting that stands in the verdict or the story.

use super::rows::{button, disabled, heading, rule, submenu};
use super::{Menus, Rows};
use crate::engine::controls_of;
use crate::msg::{Msg, Owner};
use crate::view::{Input, Setting};

impl Menus<'_> {
    /// With several topics or clients, the reader first chooses one.
    pub(super) fn setting(&self, key: &str) -> Option<Rows> {
        let all = controls_of(&self.state.script, key, self.lang);
        let name = |owner: &Owner| match owner {
            Owner::Topic(name) | Owner::Producer(name) | Owner::Consumer(name) => {
                Some(name.clone())
            }
            Owner::Cluster | Owner::Link(..) => None,
        };
        Some(match &all[..] {
            [] => return None,
            [(owner, setting)] => {
                let title =
                    name(owner).map_or(key.to_owned(), |name| self.x.setting_of(key, &name));
                [vec![heading(&title)], self.values(owner, setting)].concat()
            }
            _ => {
                let each = all.iter().enumerate().map(|(place, (owner, setting))| {
                    submenu(
                        &format!("Owner{place}"),
                        &name(owner).unwrap_or_default(),
                        self.values(owner, setting),
                    )
                });
                [heading(key)].into_iter().chain(each).collect()
            }
        })
    }

    fn values(&self, owner: &Owner, setting: &Setting) -> Rows {
        let row = |value: &str, words: &str| {
            let id = format!("Value{}", value.replace(|c: char| !c.is_ascii_alphanumeric(), ""));
            match value == setting.value {
                true => disabled(&id, words, self.x.value_now),
                false => button(
                    &id,
                    words,
                    "",
                    Msg::Put(owner.clone(), setting.label.clone(), value.to_owned()),
                ),
            }
        };
        let (default, values) = match &setting.input {
            Input::List { default, values, .. } => (Some(row("", default)), &values[..]),
            Input::Segments(values) => (None, &values[..]),
            Input::Number(..) => (None, &[][..]),
        };
        let values = default.into_iter().chain(values.iter().map(|value| row(value, value)));
        values.chain([rule(), self.settings(owner.clone())]).collect()
    }
}
