//! Actions that end at an instant (`until`), or repeat (`every`).

use super::Action;
use crate::literal::Duration;
use crate::span::Spanned;

/// An action whose line has `until` or `every`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timed {
    pub action: Action,
    /// When it is undone, if the line says that with `until`. The statement still has its length.
    pub until: Option<Duration>,
    pub every: Option<Spanned<Duration>>,
    /// The `until` of `every`: no round begins from then on.
    pub last: Option<Spanned<Duration>>,
}

impl Action {
    pub fn timed(&self) -> Option<&Timed> {
        if let Action::Timed(timed) = self { Some(timed) } else { None }
    }

    /// The action without `until` and `every`.
    pub fn bare(&self) -> &Action {
        self.timed().map_or(self, |timed| &timed.action)
    }

    pub fn every(&self) -> Option<Spanned<Duration>> {
        self.timed()?.every
    }

    /// Whether the line says `until` in the place of `for`.
    pub fn has_until(&self) -> bool {
        self.timed().is_some_and(|timed| timed.until.is_some())
    }
}
