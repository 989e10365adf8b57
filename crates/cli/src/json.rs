//! JSON that people can read too: indented; what is short stands on one line.

use highwater_scenario::text::is_invisible;
use serde::Serialize;
use std::borrow::Cow;
use std::io::{self, Write};

/// Longest line that an object is put on.
const WIDTH: usize = 98;

pub(crate) fn write(value: &impl Serialize, out: &mut impl Write) -> io::Result<()> {
    let text = serde_json::to_string_pretty(value)?;
    let mut lines: Vec<String> = Vec::new();
    // Where objects and lists begin whose end is still to come.
    let mut open = Vec::new();
    for line in text.lines() {
        if line.ends_with(['{', '[']) {
            open.push(lines.len());
        }
        lines.push(line.to_owned());
        let ends = line.trim_start().starts_with(['}', ']']);
        if let Some(start) = open.pop_if(|_| ends)
            && let Some(line) = one_line(&lines[start..])
        {
            lines.truncate(start);
            lines.push(line);
        }
    }
    lines.iter().try_for_each(|line| writeln!(out, "{}", escaped(line)))
}

/// JSON allows some characters in its strings that a terminal would act on.
fn escaped(line: &str) -> Cow<'_, str> {
    let is_unsafe = |c: char| c.is_control() || is_invisible(c);
    if !line.contains(is_unsafe) {
        return line.into();
    }
    let one = |c: char| if is_unsafe(c) { format!("\\u{:04x}", u32::from(c)) } else { c.into() };
    line.chars().map(one).collect::<String>().into()
}

/// An object or a list on one line: a list unless objects are in it, an object if there is room and
/// none within.
fn one_line(lines: &[String]) -> Option<String> {
    let [first, members @ .., last] = lines else { return None };
    let is_list = first.ends_with('[');
    let is_object = |line: &String| {
        let line = line.trim_end_matches(',');
        line.ends_with('}') && (is_list || !line.ends_with("{}"))
    };
    if members.iter().any(is_object) {
        return None;
    }
    let members: Vec<&str> = members.iter().map(|line| line.trim_start()).collect();
    let members = members.join(if is_list { "" } else { " " });
    let line = format!("{first}{members}{}", last.trim_start());
    (is_list || line.len() <= WIDTH).then_some(line)
}
