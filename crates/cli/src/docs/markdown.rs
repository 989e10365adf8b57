//! Scripts in Markdown.
//!
//! A CommonMark parser finds the fences. Documentation tools also show fences where CommonMark sees
//! none: in MkDocs' admonitions and tabs, in MDX's components, in MyST's directives. Those are
//! found by their lines.

use super::blocks::{Block, Markup, Skipped, bare, is_empty_element};
use highwater_scenario::text::is_invisible;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};
use std::collections::HashMap;
use std::ops::Range;

/// How the line above an indented container begins, in one tool or another.
const CONTAINERS: [&str; 7] = ["!!!", "???", "===", ":", "<", "{", "[^"];

/// The scripts of a document, and the lines that look like the start of one but aren't.
pub(crate) fn blocks<'a>(
    text: &str,
    lines: &'a [&'a str],
    markup: Markup,
) -> (Vec<Block<'a>>, Vec<(usize, Skipped)>) {
    let ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line_at = |offset: usize| ends.partition_point(|end| *end < offset);
    let mut finder = Finder { lines, markup, ..Finder::default() };
    let mut images = HashMap::new();
    for (event, bytes) in Parser::new(text).into_offset_iter() {
        let range = || line_at(bytes.start)..line_at(bytes.end.saturating_sub(1)) + 1;
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                finder.fenced(range(), &info);
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => finder.indented(range()),
            Event::Start(Tag::Image { dest_url, .. }) => {
                images.entry(range().start).or_insert_with(|| dest_url.to_string());
            }
            _ => {}
        }
    }
    finder.scan_to(lines.len());
    for block in &mut finder.blocks {
        block.address = block.image_line().and_then(|line| images.remove(&line));
    }
    (finder.blocks, finder.skipped)
}

#[derive(Default)]
struct Finder<'a> {
    lines: &'a [&'a str],
    markup: Markup,
    /// The first line that hasn't been looked at.
    next: usize,
    blocks: Vec<Block<'a>>,
    skipped: Vec<(usize, Skipped)>,
}

impl Finder<'_> {
    fn fenced(&mut self, range: Range<usize>, info: &str) {
        self.scan_to(range.start);
        let block = Block::fenced(self.lines, range.clone(), info);
        if block.is_container() {
            self.next = range.start + 1;
            self.scan_to(block.last);
        } else if block.is_script() {
            self.blocks.push(block);
        }
        self.next = range.end;
    }

    /// CommonMark shows indented lines as they are, unless a tool takes them for a container's.
    fn indented(&mut self, range: Range<usize>) {
        let above = self.lines[self.next.min(range.start)..range.start].iter().rev();
        let mut above = above.skip_while(|line| line.trim().is_empty());
        let opens = |line: &&str| CONTAINERS.iter().any(|start| bare(line).starts_with(start));
        let is_contained = above.clone().take_while(|line| !line.trim().is_empty()).any(opens)
            || above.next().is_some_and(|line| line.starts_with("    "));
        if self.markup == Markup::Mdx || is_contained {
            return;
        }
        self.scan_to(range.start);
        let shown = self.markup.scan(self.lines, range.clone());
        self.skipped.extend(shown.iter().map(|block| (block.opens, Skipped::Indented)));
        self.next = range.end;
    }

    /// Looks at the lines up to `end`, in which CommonMark has no fence.
    fn scan_to(&mut self, end: usize) {
        let range = self.next.min(end)..end;
        let mistyped = range.clone().filter(|line| is_mistyped(self.lines[*line]));
        self.skipped.extend(mistyped.map(|line| (line, Skipped::NoFence)));
        let lonely = range.clone().filter(|line| is_lonely(&self.lines[..=*line]));
        self.skipped.extend(lonely.map(|line| (line, Skipped::NoScript)));
        self.blocks.extend(self.markup.scan(self.lines, range));
        self.next = self.next.max(end);
    }
}

/// Whether the last line is an empty element below something that can't be a block of code.
fn is_lonely(lines: &[&str]) -> bool {
    let Some((_, above)) = lines.split_last().filter(|(last, _)| is_empty_element(last)) else {
        return false;
    };
    let ends_code = |line: &&str| {
        line.starts_with("    ")
            || ["```", "~~~", ">"].iter().any(|end| line.trim_end().ends_with(end))
    };
    !above.iter().rfind(|line| !bare(line).trim().is_empty()).is_some_and(ends_code)
}

/// Whether a line only looks like ```` ```hw ````. Chinese keyboards type `·` for a backtick.
fn is_mistyped(line: &str) -> bool {
    let is_blank = |c: char| c.is_whitespace() || is_invisible(c);
    let visible: String = bare(line).chars().filter(|c| !is_blank(*c)).take(80).collect();
    let language = visible.trim_start_matches(['`', '｀', '·', '～', '~']);
    let marks = visible.chars().count() - language.chars().count();
    let is_fence = bare(line).starts_with("```") || bare(line).starts_with("~~~");
    marks >= 3 && language.starts_with("hw") && !is_fence
}
