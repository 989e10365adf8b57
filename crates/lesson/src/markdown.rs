//! From Markdown to the few tokens that lessons have. Only this file uses the parser, so the page
//! can load the parser when a reader opens a lesson.

use crate::{Fault, Lesson, Problem, Style, check, reader};
use highwater_scenario::text;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// The most bytes of a lesson. A script counts once for each step that goes on with it.
pub const LESSON_MAX: usize = 4_000_000;

/// What begins and ends a block of code.
pub(crate) const FENCES: [&str; 2] = ["```", "~~~"];

/// A parsed text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Markdown {
    /// Each with its line. `None` if the text is too large.
    tokens: Option<Vec<(u32, Token)>>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(crate) enum Token {
    Text(String),
    InlineCode(String),
    Break,
    StartStyle(Style),
    EndStyle,
    /// With its address.
    StartLink(String),
    EndLink,
    /// With the words after its fence.
    StartCode(String),
    EndCode {
        has_fence: bool,
    },
    StartList,
    EndItem,
    EndList,
    EndParagraph,
    /// With its level, from 1.
    EndHeading(u8),
    /// Markup that lessons can't show.
    Unsupported,
}

impl Markdown {
    pub fn parse(text: &str) -> Markdown {
        if text.len() > LESSON_MAX {
            return Markdown { tokens: None };
        }
        let text = &text::normalize(text.trim_start_matches('\u{feff}'));
        let starts: Vec<usize> = text::lines(text).map(|line| line.start).collect();
        let tokens = Parser::new(text).into_offset_iter().filter_map(|(event, range)| {
            let line = starts.partition_point(|start| *start <= range.start) as u32;
            Some((line, token(event, text.get(range).unwrap_or_default())?))
        });
        Markdown { tokens: Some(tokens.collect()) }
    }

    /// # Errors
    /// If the text isn't written as lessons are: every fault, with its line.
    pub fn lesson(&self) -> Result<Lesson, Vec<Fault>> {
        match &self.tokens {
            Some(tokens) => reader::read(tokens),
            None => Err(vec![Fault { line: 1, problem: Problem::TooLarge }]),
        }
    }

    /// Plays the lesson. Returns the lesson if it can be read, and everything that is wrong.
    pub fn play(&self) -> (Option<Lesson>, Vec<Fault>) {
        match self.lesson() {
            Ok(lesson) => {
                let faults = check(&lesson);
                (Some(lesson), faults)
            }
            Err(faults) => (None, faults),
        }
    }
}

/// `source` is the event's stretch of the text. `None` for an event that changes no lesson.
fn token(event: Event<'_>, source: &str) -> Option<Token> {
    Some(match event {
        Event::Text(text) => Token::Text(text.into_string()),
        Event::Code(text) => Token::InlineCode(text.into_string()),
        Event::SoftBreak | Event::HardBreak => Token::Break,
        // Comments, which mark what is generated.
        Event::Html(text) | Event::InlineHtml(text) if text.starts_with("<!--") => return None,
        Event::Start(tag) => match tag {
            Tag::Heading { .. } | Tag::Paragraph | Tag::Item | Tag::HtmlBlock => return None,
            Tag::List(_) => Token::StartList,
            Tag::Emphasis => Token::StartStyle(Style::Emphasis),
            Tag::Strong => Token::StartStyle(Style::Strong),
            Tag::Link { dest_url, .. } => Token::StartLink(dest_url.into_string()),
            Tag::CodeBlock(CodeBlockKind::Fenced(info)) => Token::StartCode(info.into_string()),
            _ => Token::Unsupported,
        },
        Event::End(tag) => match tag {
            TagEnd::Heading(level) => Token::EndHeading(level as u8),
            TagEnd::Emphasis | TagEnd::Strong => Token::EndStyle,
            TagEnd::Link => Token::EndLink,
            TagEnd::CodeBlock => Token::EndCode { has_fence: ends_with_fence(source) },
            TagEnd::Paragraph => Token::EndParagraph,
            TagEnd::Item => Token::EndItem,
            TagEnd::List(_) => Token::EndList,
            _ => return None,
        },
        _ => Token::Unsupported,
    })
}

/// Whether a block of code has a line that ends it.
fn ends_with_fence(block: &str) -> bool {
    let mut lines = block.trim_end().lines().map(str::trim_start);
    let (first, last) = (lines.next().unwrap_or_default(), lines.next_back().unwrap_or_default());
    FENCES.iter().any(|fence| first.starts_with(fence) && last.starts_with(fence))
}
