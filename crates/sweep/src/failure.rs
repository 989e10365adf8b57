//! The rows of a table: short scripts with roles.

use highwater_scenario::ast::{Content, NodeRef, Statement};
use highwater_scenario::lex::{TokenKind, lex};
use highwater_scenario::{Severity, parse, text, title};
use highwater_words::Lang;
use serde::{Deserialize, Serialize};

/// The id of the row with each design's own actions.
pub(crate) const OWN: &str = "own";
/// Begins the one line of a failure that is no action. A rack follows.
const CLIENTS_IN: &str = "clients in ";

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Failure {
    /// For a user's failure, its name.
    pub id: String,
    pub lines: String,
    pub is_usual: bool,
}

/// A failure for one partition. Its roles are those of the language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Actions {
    /// `at` lines.
    pub text: String,
    /// The rack to which all clients move.
    pub clients_in: Option<NodeRef>,
}

impl Failure {
    /// Those of `failures.txt`, and the designs' own faults.
    pub fn usual() -> Vec<Failure> {
        let sections = include_str!("../failures.txt").split("\n[").skip(1);
        let sections = sections.filter_map(|section| section.split_once("]\n"));
        let failure = |(id, lines): (&str, &str)| Failure {
            id: id.to_owned(),
            lines: lines.trim().to_owned(),
            is_usual: true,
        };
        sections.chain([(OWN, "")]).map(failure).collect()
    }

    /// Its first comment names it, or else its lines do.
    pub fn of_user(lines: &str) -> Failure {
        let lines = text::normalize(lines);
        let all = || Vec::from_iter(lines.lines().map(str::trim).filter(|it| !it.is_empty()));
        let id = title::heading(&lines).unwrap_or_else(|| all().join("; "));
        Failure { id: title::shortened(&id), lines, is_usual: false }
    }

    pub fn name(&self, lang: Lang) -> &str {
        let usual = highwater_words::failure(lang).get(&self.id.replace('-', "_"));
        usual.filter(|_| self.is_usual).unwrap_or(&self.id)
    }

    pub(crate) fn is_own(&self) -> bool {
        self.is_usual && self.id == OWN
    }

    /// Whether it is the row without a failure.
    pub(crate) fn is_none(&self) -> bool {
        self.lines.is_empty() && !self.is_own()
    }

    /// What is wrong with its lines, whatever the design.
    pub fn problem(&self, lang: Lang) -> Option<String> {
        self.actions("orders/0", lang).err()
    }

    /// # Errors
    /// The first mistake, in words.
    pub(crate) fn actions(&self, partition: &str, lang: Lang) -> Result<Actions, String> {
        let t = highwater_words::sweep(lang);
        let mut actions = Actions { text: String::new(), clients_in: None };
        for written in self.lines.lines().map(str::trim) {
            let rack = written.strip_prefix(CLIENTS_IN);
            let line = rack.map_or_else(|| written.to_owned(), |rack| format!("crash {rack}"));
            let line = completed(&line, partition);
            let (script, problems) = parse(&line);
            if let Some(error) = problems.iter().find(|it| it.severity() == Severity::Error) {
                return Err(format!("`{written}`: {}", error.message(lang)));
            }
            match script.lines.first().map(|line| &line.content) {
                None | Some(Content::Blank) => {}
                Some(Content::Statement(Statement::At { action, .. })) if rack.is_some() => {
                    actions.clients_in = Some(action.nodes()[0].value.clone());
                }
                Some(Content::Statement(Statement::At { .. })) => actions.text += &(line + "\n"),
                Some(_) => return Err(t.only_actions(written)),
            }
        }
        match actions.text.is_empty() && !self.is_usual {
            true => Err(t.no_actions.to_owned()),
            false => Ok(actions),
        }
    }
}

/// The line with a time if it is a bare action, and with the partition after each bare role.
fn completed(line: &str, partition: &str) -> String {
    let tokens = lex(line, 0);
    let word = |index: usize| tokens.get(index).map_or("", |it| &line[it.span.range()]);
    let mut whole = line.to_owned();
    for (index, token) in tokens.iter().enumerate().rev() {
        let is_role = ["leader", "follower", "followers", "replicas"].contains(&word(index));
        if is_role && !["of", "="].contains(&word(index + 1)) {
            whole.insert_str(token.span.range().end, &format!(" of {partition}"));
        }
    }
    let is_comment = tokens.first().is_none_or(|it| it.kind == TokenKind::Comment);
    let is_statement = is_comment || word(0) == "at" || parse(&whole).1.is_empty();
    if is_statement { whole } else { format!("at 0s {whole}") }
}
