//! Where the page meets the language, the simulator and the charts. What they offer changes here
//! into what the parts of the page ask for. Other modules read the data that they make, and have
//! the language change texts.

mod advice;
mod aftermath;
mod causes;
mod compare;
mod contrast;
mod drawing;
pub(crate) mod faults;
mod flow;
mod folds;
mod guarantees;
mod language;
mod legend;
mod lessons;
mod losses;
mod messages;
mod no_effect;
mod ordinary;
mod presets;
mod records;
mod run;
mod script;
mod settings;
mod story;
mod title;
mod tokens;
mod values;
mod way_out;
mod why;

pub(crate) use advice::{Advised, tried};
pub(crate) use aftermath::{TRIAL_EVENTS_MAX, later_end, leaves_isr};
pub(crate) use causes::Inquiring;
pub(crate) use compare::Compared;
pub(crate) use compare::scheme_name;
pub(crate) use contrast::Contrasted;
pub(crate) use drawing::Overlaid;
pub(crate) use faults::{Fault, faults, moved, roll, words};
pub(crate) use flow::{Audience, Flowing};
pub(crate) use folds::{folds_of_example, folds_of_lesson};
pub(crate) use language::{complete, explain, hover, reference};
pub(crate) use lessons::{Bet, Block, Lesson, Step, Style, bets, is_lesson};
pub(crate) use lessons::{authors_lesson, lessons};
pub(crate) use losses::{added, find_losses, has_failures, is_new, with_remedy};
pub(crate) use messages::{WINDOWS, Wanted, window};
pub(crate) use presets::{Preset, find_presets, is_origin_of, matches, preset, preset_of, presets};
pub(crate) use presets::{find_lessons, first_preset, pages};
pub(crate) use run::{CutShort, Done, Job};
pub(crate) use run::{Past, begin_run};
pub(crate) use script::Script;
pub(crate) use script::{
    Edit, edit_between, in_common, insert_action, line_at, replaced, utf16_place, whole_words,
};
pub(crate) use settings::Listed;
pub(crate) use settings::{Written, chosen, controls_of, edited, set, settings, settings_in};
pub(crate) use title::example_changed;
pub(crate) use title::{gist, name, named, plot};
pub(crate) use tokens::{highlight, plain_html};
pub(crate) use values::{dragged, value_menu};
pub(crate) use way_out::WayOut;

pub(crate) use highwater_chart::Theme as PictureTheme;
pub(crate) use highwater_compare::{Comparing, CopiesNeeded, Scheme};
pub(crate) use highwater_explain::counterfactual::Advisor;
pub(crate) use highwater_explain::message::join;
pub(crate) use highwater_search::{
    Deciding, Odds, Preventing, Remedies, SCHEDULES, Searched, Searching, decide,
};
pub(crate) use highwater_sim::Limit;
pub(crate) use highwater_sim::pause::carry_on;
