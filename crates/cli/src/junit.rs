//! Results as JUnit XML, the form that GitLab, Jenkins, GitHub's actions and others read: a test
//! suite a script, a test case an `expect`, and one more for the run itself.
//!
//! Elements and attributes are those of Jenkins' `junit-10.xsd`, no others. There is no `time`:
//! equal scripts give equal bytes.

use highwater_report::ExpectReport;
use std::fmt::Write as _;
use std::io::{self, Write};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Suite {
    /// What the script is called: its path, or `preset:ID`.
    pub name: String,
    /// The run first, then the expectations in the order of the script.
    pub cases: Vec<Case>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Case {
    pub name: String,
    pub output: String,
    /// What is wrong, if anything is.
    pub trouble: Option<Trouble>,
}

impl Case {
    /// The case of an expectation. `why` gives the lines that explain its failure.
    pub(crate) fn of(expect: &ExpectReport, why: impl FnOnce() -> Vec<String>) -> Case {
        let ExpectReport { line, text, found, held, .. } = expect;
        let message = format!("it was {found}");
        let trouble = (!held).then(|| Trouble { kind: "failure", message, text: why().join("\n") });
        Case { name: format!("line {line}: {text}"), output: String::new(), trouble }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Trouble {
    /// `failure` where something did not hold, `error` where it could not be tried.
    pub kind: &'static str,
    pub message: String,
    pub text: String,
}

pub(crate) fn write(suites: &[Suite], out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>")?;
    let counts = counts(suites.iter().flat_map(|suite| &suite.cases));
    writeln!(out, "<testsuites name=\"highwater\" {counts}>")?;
    suites.iter().try_for_each(|suite| write_suite(suite, out))?;
    writeln!(out, "</testsuites>")
}

/// `tests="3" failures="1" errors="0"`
fn counts<'a>(cases: impl Iterator<Item = &'a Case> + Clone) -> String {
    let troubles = cases.clone().filter_map(|case| case.trouble.as_ref());
    let of = |kind| troubles.clone().filter(|trouble| trouble.kind == kind).count();
    let (failures, errors) = (of("failure"), of("error"));
    format!("tests=\"{}\" failures=\"{failures}\" errors=\"{errors}\"", cases.count())
}

fn write_suite(suite: &Suite, out: &mut impl Write) -> io::Result<()> {
    let (name, counts) = (escaped(&suite.name), counts(suite.cases.iter()));
    writeln!(out, "  <testsuite name=\"{name}\" {counts} skipped=\"0\" file=\"{name}\">")?;
    for case in &suite.cases {
        let start = format!("<testcase classname=\"{name}\" name=\"{}\"", escaped(&case.name));
        if case.trouble.is_none() && case.output.is_empty() {
            writeln!(out, "    {start}/>")?;
            continue;
        }
        writeln!(out, "    {start}>")?;
        if let Some(Trouble { kind, message, text }) = &case.trouble {
            let (message, text) = (escaped(message), escaped(text));
            writeln!(out, "      <{kind} type=\"{kind}\" message=\"{message}\">{text}</{kind}>")?;
        }
        if !case.output.is_empty() {
            writeln!(out, "      <system-out>{}</system-out>", escaped(&case.output))?;
        }
        writeln!(out, "    </testcase>")?;
    }
    writeln!(out, "  </testsuite>")
}

/// A text as it stands in XML, between tags or within quotes. Characters that XML cannot hold
/// become `U+FFFD`.
fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\n' | '\t' | '\r' => {
                // A reader makes a plain one within quotes a space.
                let _ = write!(escaped, "&#{};", u32::from(c));
            }
            c if c < ' ' || matches!(c, '\u{fffe}' | '\u{ffff}') => {
                escaped.push(char::REPLACEMENT_CHARACTER);
            }
            c => escaped.push(c),
        }
    }
    escaped
}
