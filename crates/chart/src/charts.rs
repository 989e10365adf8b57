//! The charts of a run, stacked on one time axis.
//!
//! [`content`] decides what to show, as the rows of [`model`]. [`layout`] decides what gives way
//! and where each row goes, and [`draw`] makes shapes of it.

pub(crate) mod content;
mod description;
pub(crate) mod draw;
mod layout;
mod model;
pub(crate) mod overlay;
pub(crate) mod timeline;
pub(crate) mod zoom;

use crate::account::Account;
use crate::frame::Frame;
use crate::options::Options;
use crate::pyramid::Cache;
use crate::shapes::Chart;
use highwater_protocol::Time;
use highwater_sim::{History, Run, Schedule};
use overlay::Overlay;

/// What only some pictures have.
#[derive(Clone, Copy, Default)]
pub struct Extras<'a> {
    /// Whether a page moves a clock over the picture, and writes [`Overlay::values`] into it.
    pub has_clock: bool,
    /// Whether even panels that were asked for give way to [`Options::height_wanted`].
    pub fits: bool,
    /// Whether it is about all partitions: two are stacked, and more get lanes.
    pub is_whole: bool,
    pub ghost: Option<Ghost<'a>>,
    /// The time of day at an instant, in the replay of an incident.
    pub wall: Option<&'a dyn Fn(Time) -> Time>,
}

/// An earlier run, whose charts stand above those of the later one.
#[derive(Clone, Copy)]
pub struct Ghost<'a> {
    pub run: &'a Run,
    pub account: &'a Account,
    /// Of the earlier and the later run; "Before" and "After" if empty.
    pub headings: [&'a str; 2],
}

impl Chart {
    /// Lays out what `options` ask for, with marks for what `account` has. `schedule` is the one
    /// that `history` was run from: it knows the names. `cache` belongs to the run: keep it for the
    /// next picture of the same run.
    pub fn with_account(
        history: &History,
        schedule: &Schedule,
        account: &Account,
        options: &Options,
        cache: &mut Cache,
    ) -> Chart {
        let mut frame = Frame::new(history, schedule, options, cache);
        frame.account = Some(account);
        frame.lay_out().0
    }

    /// The same with what only some pictures have.
    pub fn with_extras(
        of: (&Run, &Account),
        options: &Options,
        cache: &mut Cache,
        extras: Extras,
    ) -> Chart {
        Chart::with_overlay(of, options, cache, extras).0
    }

    /// The same, and what a page lays over it.
    pub fn with_overlay(
        (run, account): (&Run, &Account),
        options: &Options,
        cache: &mut Cache,
        extras: Extras,
    ) -> (Chart, Overlay) {
        let mut frame = Frame::new(run.history(), run.schedule(), options, cache);
        (frame.account, frame.extras) = (Some(account), extras);
        frame.has_overview = extras.is_whole || !options.panels.is_empty();
        frame.lay_out()
    }
}
