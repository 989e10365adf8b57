//! Why: from what happened in a run, backwards along its causes, to the faults and settings that
//! explain it; as data first, as sentences in three languages last.

pub mod assessment;
#[doc(hidden)]
pub mod causes;
#[doc(hidden)]
pub mod contrast;
pub mod counterfactual;
mod deprecated;
pub mod groups;
mod harms;
pub mod headline;
pub mod message;
mod notice;
pub mod rolling;
pub mod standing;
#[doc(hidden)]
pub mod sweep;
pub mod synopsis;
mod throttled;
pub mod unfinished;
pub mod verdict;
mod weaker;
pub mod why;

pub use assessment::{Assessment, Part};
pub use headline::Headline;
pub use rolling::Rolling;
pub use synopsis::Synopsis;
pub use unfinished::Unfinished;
pub use verdict::Verdict;
pub use why::{Explanation, Reading, Why};
