//! A script: its text, what it says, what is wrong with it, and how controls change it.

use super::faults::read_action;
use crate::i18n::Lang;
use crate::view::Problem;
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::{Action, Content, NodeRef, Statement};
use highwater_scenario::span::utf16_offset;
use highwater_scenario::{Compiled, Diagnostic, Plan, Severity, compile, edit};
use std::rc::Rc;

/// A text with more problems is hardly a script. It gets no repairs, and the others are counted.
const PROBLEMS_MAX: usize = 100;

pub struct Script {
    text: String,
    compiled: Compiled,
    plan: Option<Rc<Plan>>,
}

impl Default for Script {
    fn default() -> Script {
        Script::read("")
    }
}

impl Script {
    pub(crate) fn read(text: &str) -> Script {
        let mut compiled = compile(text);
        let plan = compiled.plan.take().map(Rc::new);
        Script { text: text.to_owned(), compiled, plan }
    }

    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn lines_read(&self) -> &highwater_scenario::Script {
        &self.compiled.script
    }

    pub(crate) fn plan(&self) -> Option<&Rc<Plan>> {
        self.plan.as_ref().filter(|_| !self.is_blank())
    }

    pub(crate) fn runs(&self) -> bool {
        self.plan().is_some()
    }

    pub(crate) fn is_blank(&self) -> bool {
        self.text.lines().all(|line| line.trim().is_empty())
    }

    pub(crate) fn problem_count(&self, errors: bool) -> usize {
        if self.is_blank() {
            return 0;
        }
        let wanted = if errors { Severity::Error } else { Severity::Warning };
        self.compiled.diagnostics.iter().filter(|d| d.severity() == wanted).count()
    }

    /// The line of the first error.
    pub(crate) fn first_error(&self) -> Option<u32> {
        let mut all = self.compiled.diagnostics.iter();
        all.find(|it| it.severity() == Severity::Error).map(|it| it.start.line)
    }

    fn repair_of(&self, found: &Diagnostic) -> Option<String> {
        // Each repair is a copy of the text.
        let is_few = self.compiled.diagnostics.len() <= PROBLEMS_MAX;
        is_few.then(|| edit::repaired(&self.text, &self.compiled.script, found))?
    }

    /// The text without the problem at a place, in UTF-16 code units.
    pub(crate) fn repaired(&self, place: u32) -> Option<String> {
        let start = highwater_scenario::span::byte_offset(&self.text, place as usize);
        let mut there =
            self.compiled.diagnostics.iter().filter(|it| it.span.range().start == start);
        there.find_map(|found| self.repair_of(found))
    }

    /// How many problems [`Script::problems`] leaves out, if any.
    pub(crate) fn unlisted_problems(&self) -> Option<usize> {
        self.compiled.problem_count().checked_sub(PROBLEMS_MAX).filter(|count| *count > 0)
    }

    /// The first problems, in the order of the text.
    pub(crate) fn problems(&self, lang: Lang) -> Vec<Problem> {
        if self.is_blank() {
            return Vec::new();
        }
        let place = |byte: u32| utf16_offset(&self.text, byte as usize) as u32;
        let problem = |found: &Diagnostic| Problem {
            line: found.start.line,
            column: found.start.column,
            from: place(found.span.start),
            to: place(found.span.end),
            error: found.severity() == Severity::Error,
            code: found.code().into(),
            message: found.message(lang),
            help: found.help(lang),
            has_repair: self.repair_of(found).is_some(),
        };
        self.compiled.first_problems(PROBLEMS_MAX).into_iter().map(problem).collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Edit {
    /// Where the replaced stretch begins, in UTF-16 code units.
    pub from: u32,
    pub to: u32,
    pub insert: String,
    pub line: String,
}

/// How much longer a run gets by an action at its end, so that one sees what comes of it.
const AFTERMATH: Micros = Micros::from_secs(10);
/// The same for a single record, which may cross slow links.
const DELIVERY: Micros = Micros::from_secs(3);

/// The text with `at <time> <action>` where it belongs, and the number of that line. A run that
/// would end right after the action is made longer.
pub(crate) fn insert_action(script: &Script, time: Time, action: &str) -> (String, u32) {
    let is_record = matches!(read_action(action), Some((Action::Produce { .. }, _)));
    let aftermath = if is_record { DELIVERY } else { session_of(script, action) + AFTERMATH };
    let longer = prolonged(script, time + aftermath);
    let text = longer.as_ref().unwrap_or(&script.text);
    let (new, range) = edit::insert_action(text, time, action);
    let line = new[..range.start].lines().count() as u32 + 1;
    (new, line)
}

/// How long a group waits for the member that an action is about; zero for any other action.
fn session_of(script: &Script, action: &str) -> Micros {
    let Some((Action::Process { node, .. }, _)) = read_action(action) else { return Micros::ZERO };
    let mut consumers = script.plan().into_iter().flat_map(|plan| &plan.schedule.consumers);
    let member = consumers
        .find(|it| it.group().is_some() && node.value == NodeRef::Consumer(it.name.clone()));
    member.map_or(Micros::ZERO, |member| member.config.session_timeout_ms)
}

/// The number of the line that a place is in. The place is in UTF-16 code units.
pub(crate) fn line_at(text: &str, place: u32) -> u32 {
    let before = &text[..highwater_scenario::span::byte_offset(text, place as usize)];
    before.matches('\n').count() as u32 + 1
}

/// The change from one text to another; `line` is what it comes down to, for people.
pub(crate) fn edit_between(old: &str, new: &str, line: String) -> Edit {
    let (from, to, insert) = difference(old, new);
    let place = |byte| utf16_offset(old, byte) as u32;
    Edit { from: place(from), to: place(to), insert: insert.to_owned(), line }
}

/// From where to where the words that an edit has touched stand in the `new` text.
pub(crate) fn whole_words(new: &str, edit: &Edit) -> (u32, u32) {
    let start = highwater_scenario::span::byte_offset(new, edit.from as usize);
    let is_part = |c: char| !c.is_whitespace();
    let from = new[..start].trim_end_matches(is_part).len();
    let to =
        new.len() - new[start + edit.insert.trim_end().len()..].trim_start_matches(is_part).len();
    (utf16_offset(new, from) as u32, utf16_offset(new, to) as u32)
}

/// The text with a later end in its `run` line, if the run would end before `end`.
fn prolonged(script: &Script, end: Time) -> Option<String> {
    let length = script.compiled.script.lines.iter().find_map(|line| match &line.content {
        Content::Statement(Statement::Run(length)) => Some(length),
        _ => None,
    })?;

    (length.value.micros < end.0).then(|| {
        // Whole seconds are easier to read.
        edit::set_end(&script.text, Time(end.0.next_multiple_of(1_000_000)))
    })
}

/// The least stretch (bytes) of `old` to replace, and by what, to get `new`.
fn difference<'n>(old: &str, new: &'n str) -> (usize, usize, &'n str) {
    let same = |(a, b): &(char, char)| a == b;
    let size = |pairs: &mut dyn Iterator<Item = (char, char)>| -> usize {
        pairs.map(|(c, _)| c.len_utf8()).sum()
    };
    let from = size(&mut old.chars().zip(new.chars()).take_while(same));
    let (old_rest, new_rest) = (&old[from..], &new[from..]);
    let tail = size(&mut old_rest.chars().rev().zip(new_rest.chars().rev()).take_while(same));
    (from, old.len() - tail, &new_rest[..new_rest.len() - tail])
}

/// How many bytes of `old` are still there at the start and at the end of `new`.
pub(crate) fn in_common(old: &str, new: &str) -> usize {
    let (from, to, _) = difference(old, new);
    old.len() - (to - from)
}

pub(crate) fn replaced(text: &str, edit: &Edit) -> String {
    let byte = |utf16: u32| highwater_scenario::span::byte_offset(text, utf16 as usize);
    let (from, to) = (byte(edit.from), byte(edit.to));
    format!("{}{}{}", &text[..from], edit.insert, &text[to..])
}

/// Whether two texts say the same, spaces aside.
pub(crate) fn says_the_same(one: &str, other: &str) -> bool {
    highwater_scenario::format(one) == highwater_scenario::format(other)
}

/// The place of a line and column (both from 1; columns in characters) in UTF-16 code units.
pub(crate) fn utf16_place(text: &str, line: u32, column: u32) -> u32 {
    let before: usize =
        text.split_inclusive('\n').take(line as usize - 1).map(|l| l.encode_utf16().count()).sum();
    let own = text.split('\n').nth(line as usize - 1).unwrap_or_default();
    let within: usize = own.chars().take(column as usize - 1).map(char::len_utf16).sum();
    (before + within) as u32
}
