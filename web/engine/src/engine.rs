//! Where the page meets the language, the simulator and the charts. What they offer changes here
//! into what the parts of the page ask for. Other modules read the data that they make, and have
//! the language change texts.

mod advice;
mod aftermath;
mod causes;
mod compare;
mod contrast;
mod drawing;
mod faults;
mod flow;
mod folds;
mod guarantees;
mod language;
mod legend;
mod lessons;
mod losses;
mod messages;
mod metrics;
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

pub use advice::{Advised, tried};
pub use aftermath::{TRIAL_EVENTS_MAX, later_end, leaves_isr};
pub use causes::Inquiring;
pub use compare::{Compared, scheme_name};
pub use contrast::Contrasted;
pub use drawing::{Overlaid, Subject};
pub use faults::{Fault, faults, moved, read_action, roll, words};
pub use flow::Flowing;
pub use folds::{folds_of_example, folds_of_lesson};
pub use language::{complete, explain, hover, reference};
pub use lessons::{
    Bet, Block, Goal, Lesson, Step, Style, authors_lesson, bets, is_lesson, lessons,
};
pub use losses::{added, find_losses, has_failures, is_new, with_remedy};
pub use messages::{WINDOWS, Wanted, window};
pub use presets::{
    Preset, find_lessons, find_presets, first_preset, is_origin_of, matches, pages, preset,
    preset_of, presets,
};
pub use run::{CutShort, Done, Job, Past, begin_run};
pub use script::{
    Edit, Script, edit_between, in_common, insert_action, line_at, replaced, utf16_place,
    whole_words,
};
pub use settings::{Listed, Written, chosen, controls_of, edited, set, settings, settings_in};
pub use title::{example_changed, gist, name, named, plot};
pub use tokens::{highlight, plain_html};
pub use values::{dragged, value_menu};
pub use way_out::WayOut;

pub use highwater_chart::Theme as PictureTheme;
pub use highwater_compare::{Comparing, CopiesNeeded, Scheme};
pub use highwater_explain::counterfactual::Advisor;
pub use highwater_explain::message::join;
pub use highwater_search::{
    Deciding, Odds, Preventing, Remedies, SCHEDULES, Searched, Searching, decide,
};
pub use highwater_sim::Limit;
pub use highwater_sim::pause::carry_on;
