//! Old names, for programs that were written against an earlier release.

#[deprecated(note = "use `expect::Checked`")]
pub type Verdict = crate::expect::Checked;
