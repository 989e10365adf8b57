//! Old names, kept for programs written against earlier releases.

#[deprecated(note = "renamed to `CaseVerdict`")]
pub type Verdict = crate::CaseVerdict;
