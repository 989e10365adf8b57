//! Scripts in documents: blocks of the language `hw` in Markdown, reStructuredText and AsciiDoc.

use highwater_scenario::text::is_invisible;
use std::ops::Range;
use std::path::Path;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Markup {
    #[default]
    Markdown,
    /// Markdown in which indentation means nothing.
    Mdx,
    ReStructuredText,
    AsciiDoc,
}

/// Why a line that looks like the start of a script is none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Skipped {
    /// It is part of an indented block, which Markdown shows as it is.
    Indented,
    /// It has characters that only look like those of a fence.
    NoFence,
    /// It has words after the language, in a project of MkDocs.
    NoFenceInMkDocs,
    /// It is an empty element, and no code stands before it.
    NoScript,
}

/// A script in a document. Lines are counted from 0.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Block<'a> {
    /// The lines that open the block, in one: its language, a name and the like.
    head: String,
    /// The line that names its language, or one above it.
    pub opens: usize,
    /// The script's first line.
    first: usize,
    /// Line after the script.
    pub last: usize,
    /// Line after the block.
    pub end: usize,
    /// The address of the image below it, if a parser has found it.
    pub address: Option<String>,
    lines: &'a [&'a str],
}

/// Before the language, these name the kind of block.
const KINDS: [&str; 5] = ["", "source", "linenums", "code", "code-block"];
/// How an image begins in one of the markups.
const IMAGES: [&str; 8] =
    ["![", "[![", "<img", "<picture", "<high-water", ".. image::", ".. figure::", "image::"];
/// In markups without HTML, this class of an image stands for `loading="click"`.
const WAITS: &str = "hw-click";
/// The head of a script in the element's own `<pre>`.
const ELEMENT: &str = "hw <pre>";

impl Markup {
    /// The markup of a document, by its name.
    pub(crate) fn of(path: &Path) -> Option<Markup> {
        match path.extension()?.to_ascii_lowercase().to_str()? {
            "md" | "markdown" => Some(Markup::Markdown),
            "mdx" => Some(Markup::Mdx),
            "rst" => Some(Markup::ReStructuredText),
            "adoc" | "asciidoc" => Some(Markup::AsciiDoc),
            _ => None,
        }
    }

    /// Every script that begins in these lines, found by looking at each line.
    pub(crate) fn scan<'a>(self, lines: &'a [&'a str], range: Range<usize>) -> Vec<Block<'a>> {
        let mut blocks = Vec::new();
        let (within, mut at) = (&lines[..range.end], range.start);
        while at < range.end {
            let block = match self {
                Markup::Markdown | Markup::Mdx => fenced(within, at).or_else(|| element(lines, at)),
                Markup::ReStructuredText => directive(within, at),
                Markup::AsciiDoc => fenced(within, at).or_else(|| delimited(within, at)),
            };
            // What another block shows is not looked at.
            at = block.as_ref().map_or(at + 1, |block| block.end);
            blocks.extend(block.filter(Block::is_script).map(|block| Block { lines, ..block }));
        }
        blocks
    }

    /// An image as this markup has it, which begins with a line of its own.
    pub(crate) fn image(self, file: &str, words: &str) -> String {
        match self {
            Markup::Markdown | Markup::Mdx => format!("![{}]({file})", words.replace('_', "\\_")),
            Markup::ReStructuredText => format!(".. image:: {file}\n   :alt: {words}"),
            Markup::AsciiDoc => format!("image::{file}[\"{words}\"]"),
        }
    }

    /// An image in the form whose figure waits for a click. `None` if it has that form already, or
    /// one that somebody has to change by hand.
    pub(crate) fn waiting(self, image: &str) -> Option<String> {
        if image.contains(WAITS) {
            return None;
        }
        let (first, rest) = image.split_at(image.find('\n').unwrap_or(image.len()));
        match self {
            // Within the element, some tools would take the image for text.
            Markup::Markdown | Markup::Mdx => (!first.starts_with("<high-water"))
                .then(|| format!("<high-water loading=\"click\"></high-water>\n\n{image}")),
            Markup::ReStructuredText => (first.starts_with(".. image::")
                && !rest.contains(":class:"))
            .then(|| format!("{first}\n   :class: {WAITS}{rest}")),
            Markup::AsciiDoc => {
                let open = first
                    .strip_suffix(']')
                    .filter(|it| it.starts_with("image::") && !it.contains("role="))?;
                Some(format!("{open},role={WAITS}]{rest}"))
            }
        }
    }
}

impl<'a> Block<'a> {
    /// The block of a fence that takes these lines. The last one may close it.
    pub(crate) fn fenced(lines: &'a [&'a str], range: Range<usize>, info: &str) -> Block<'a> {
        let (opens, end) = (range.start, range.end.min(lines.len()));
        let is_closed = end > opens + 1 && closes(lines[end - 1], fence_of(lines[opens]));
        let (head, last) = (info.replace(is_invisible, ""), end - usize::from(is_closed));
        Block { head, opens, first: opens + 1, last, end, address: None, lines }
    }

    pub(crate) fn is_script(&self) -> bool {
        // A lesson's goal has only `expect` lines, and its solution only what is added.
        let is_of_lesson = ["hw goal", "hw solution"].contains(&self.head.trim());
        !is_of_lesson && self.language().is_some_and(|language| language.eq_ignore_ascii_case("hw"))
    }

    /// Whether it is HTML in a `<high-water>`, where no image in Markdown can be added.
    pub(crate) fn is_in_element(&self) -> bool {
        self.head == ELEMENT
    }

    /// Whether a fence has more after its language than settings such as `title="…"`. MkDocs takes
    /// further words only in braces.
    pub(crate) fn has_bare_words(&self) -> bool {
        let second = self.head.split_whitespace().nth(1);
        !self.is_in_element()
            && !self.head.contains('{')
            && second.is_some_and(|it| !it.contains('='))
    }

    /// Whether it is a directive of MyST with Markdown in it, such as `{note}`.
    pub(crate) fn is_container(&self) -> bool {
        let name = self.head.strip_prefix('{').and_then(|rest| rest.split_once('}'));
        let is_word = |name: &str| name.chars().all(|c| c.is_ascii_alphabetic() || c == '-');
        name.is_some_and(|(name, _)| is_word(name) && !KINDS.contains(&name)) && !self.is_script()
    }

    /// The fence that would close it, if the document ends without one.
    pub(crate) fn missing_fence(&self) -> Option<&'a str> {
        let fence = fence_of(self.lines[self.opens]);
        (self.last == self.end && fence.len() >= 3).then_some(fence)
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        self.head.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c))
    }

    fn language(&self) -> Option<&str> {
        // `.hw` is a class in some dialects of Markdown.
        let mut words = self.words().map(|word| word.trim_start_matches('.'));
        words.find(|word| !KINDS.contains(word))
    }

    /// The name of the script, as in ```` ```hw orders.hw ````.
    pub(crate) fn name(&self) -> Option<&str> {
        self.words().find_map(|word| word.strip_suffix(".hw").filter(|name| !name.is_empty()))
    }

    /// Whether the document shows a script that doesn't hold.
    pub(crate) fn fails(&self) -> bool {
        let is_mark =
            |line: &str| line.trim().strip_prefix('#').is_some_and(|it| it.trim() == "fails");
        self.words().any(|word| word == "fails") || self.script().lines().any(is_mark)
    }

    /// The line on which the script begins, from 1.
    pub(crate) fn line(&self) -> usize {
        self.first + 1
    }

    /// The script, with its columns as in the document.
    pub(crate) fn script(&self) -> String {
        let lines = self.lines[self.first..self.last].iter().map(|line| {
            let inner = bare(line);
            " ".repeat(line.chars().count() - inner.chars().count()) + inner + "\n"
        });
        let text: String = lines.collect();
        if self.is_in_element() { without_markup(&text) } else { text }
    }

    fn next_line(&self, from: usize) -> Option<usize> {
        (from..self.lines.len()).find(|line| !bare(self.lines[*line]).trim().is_empty())
    }

    /// The line of the empty `<high-water>` that gives its figure options, if there is one.
    pub(crate) fn element_line(&self) -> Option<usize> {
        self.next_line(self.end).filter(|line| is_empty_element(self.lines[*line]))
    }

    /// The line on which its `<high-water` begins, around it or below it, and the text from there.
    pub(crate) fn element(&self) -> Option<(usize, String)> {
        let begins = |line: &usize| {
            bare(self.lines[*line]).trim_start_matches("<div>").starts_with("<high-water")
        };
        let text = |line: usize| {
            let lines = self.lines[line..].iter().map(|it| bare(it));
            (line, Vec::from_iter(lines.take_while(|it| !it.trim().is_empty())).join("\n"))
        };
        if self.is_in_element() {
            return Some(text(self.opens));
        }
        let is_closed = |text: &str| text.contains("</high-water>") || text.contains("/>");
        let above = (0..self.opens).rfind(|line| !bare(self.lines[*line]).trim().is_empty());
        let around = above.filter(|it| begins(it) && !is_closed(self.lines[*it])).map(text);
        let below = self.next_line(self.end).filter(begins).map(text);
        around.or(below.filter(|(_, text)| is_closed(text) && !text.contains("<pre")))
    }

    /// The line after the block and its element.
    pub(crate) fn after(&self) -> usize {
        self.element_line().map_or(self.end, |line| line + 1)
    }

    /// The first line from there that isn't empty: that of its image, if it has one.
    pub(crate) fn image_line(&self) -> Option<usize> {
        self.next_line(self.after())
    }

    /// The lines from there up to an empty one.
    pub(crate) fn image(&self) -> impl Iterator<Item = &'a str> {
        let after = self.lines[self.image_line().unwrap_or(self.lines.len())..].iter();
        after.map(|line| bare(line)).take_while(|line| !line.trim().is_empty())
    }

    /// Whether the image that follows the block is described by this sentence.
    pub(crate) fn is_described_by(&self, sentence: &str) -> bool {
        self.image().any(|line| line.replace("\\_", "_").contains(sentence))
    }

    /// The SVG file in the image that follows the block, as an address relative to the document.
    pub(crate) fn picture(&self) -> Option<String> {
        let image = self.image().next()?;
        if !IMAGES.iter().any(|start| image.starts_with(start)) {
            return None;
        }
        let address = self.address.as_deref().unwrap_or(image);
        let mut path = &address[..address.find(".svg")? + ".svg".len()];
        if self.address.is_none() {
            let starts = ["(", "\"", "'", "=", "::"].iter();
            let start = starts.filter_map(|start| Some(path.rfind(start)? + start.len())).max()?;
            path = path[start..].trim_start_matches([' ', '<']);
        }
        (!path.starts_with('/') && !path.contains("://")).then(|| path.to_owned())
    }

    /// What goes before a line that continues the block's list item or quotation.
    pub(crate) fn indent(&self) -> String {
        let line = self.lines[self.opens];
        let rest = if fence_of(line).len() >= 3 { from_fence(line) } else { bare(line) };
        let keep = |c: char| if c == '>' || c == '\t' { c } else { ' ' };
        line[..line.len() - rest.len()].chars().map(keep).collect()
    }
}

/// Whether a line is a `<high-water>` with nothing in it.
pub(crate) fn is_empty_element(line: &str) -> bool {
    let line = bare(line).trim_end();
    let tag = line.strip_suffix("></high-water>").or_else(|| line.strip_suffix("/>"));
    // The action of a button can have `<->`.
    tag.is_some_and(|it| it.starts_with("<high-water") && !it[1..].replace("<->", "").contains('<'))
}

/// A line without the indentation of a list and the marks of a quotation.
pub(crate) fn bare(line: &str) -> &str {
    line.trim_start_matches([' ', '\t', '>'])
}

/// A line without the markers of list items either.
fn from_fence(line: &str) -> &str {
    line.trim_start_matches(|c: char| c.is_ascii_digit() || " \t>-+*.)".contains(c))
}

/// The backticks or tildes with which a line begins.
fn fence_of(line: &str) -> &str {
    let line = from_fence(line);
    if line.starts_with(['`', '~']) { run(line) } else { "" }
}

/// Whether a line closes the block that `fence` opened.
fn closes(line: &str, fence: &str) -> bool {
    let line = bare(line).trim_end();
    line.starts_with(fence) && run(line) == line
}

/// The characters that a line begins with, all the same.
fn run(line: &str) -> &str {
    let first = line.chars().next().unwrap_or_default();
    &line[..line.len() - line.trim_start_matches(first).len()]
}

/// ```` ```hw ````, up to a line with as many marks or more.
fn fenced<'a>(lines: &'a [&'a str], at: usize) -> Option<Block<'a>> {
    let fence = fence_of(lines[at]);
    let head = from_fence(lines[at])[fence.len()..].trim();
    if fence.len() < 3 || fence.starts_with('`') && head.contains('`') {
        return None;
    }
    Some(until(lines, at, at + 1, head.to_owned(), |line| closes(line, fence)))
}

/// `<high-water>` with a `<pre>` on the same line or the next, up to `</pre>`.
fn element<'a>(lines: &'a [&'a str], at: usize) -> Option<Block<'a>> {
    if !bare(lines[at]).starts_with("<high-water")
        && !bare(lines[at]).starts_with("<div><high-water")
    {
        return None;
    }
    let mut inside =
        (at..lines.len()).take_while(|it| *it == at || !lines[it - 1].contains("</high-water>"));
    let has_script = |line: &str| line.contains("<pre") && !line.contains("data-failure");
    let first = inside.find(|it| has_script(lines[*it]) || fence_of(lines[*it]).len() >= 3)?;
    let last = (first..lines.len()).find(|line| lines[*line].contains("</pre>"))? + 1;
    let block =
        Block { head: ELEMENT.to_owned(), opens: at, first, last, end: last, address: None, lines };
    lines[first].contains("<pre").then_some(block)
}

/// The text in a `<pre>`, on the lines where it stands.
fn without_markup(html: &str) -> String {
    let start = html.find("<pre").and_then(|at| Some(at + html[at..].find('>')? + 1));
    let text = html[start.unwrap_or(0)..].split("</pre>").next().unwrap_or_default();
    let text = match text.strip_prefix("<code").and_then(|rest| rest.split_once('>')) {
        Some((_, inner)) => inner.trim_end().trim_end_matches("</code>"),
        None => text,
    };
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
    entities.iter().fold(format!("{text}\n"), |text, (name, sign)| text.replace(name, sign))
}

/// The block of a script between two lines, of which the second one `closes` it.
fn until<'a>(
    lines: &'a [&'a str],
    opens: usize,
    first: usize,
    head: String,
    closes: impl Fn(&&str) -> bool,
) -> Block<'a> {
    let length = lines[first..].iter().position(closes);
    let last = length.map_or(lines.len(), |length| first + length);
    Block { head, opens, first, last, end: (last + 1).min(lines.len()), address: None, lines }
}

/// `.. code-block:: hw`, with everything below that is indented further.
fn directive<'a>(lines: &'a [&'a str], at: usize) -> Option<Block<'a>> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let (kind, language) = lines[at].trim_start().strip_prefix(".. ")?.split_once("::")?;
    if !["code-block", "code", "sourcecode"].contains(&kind) {
        return None;
    }
    let below = lines[at + 1..].iter();
    let inside =
        below.take_while(|line| line.trim().is_empty() || indent(line) > indent(lines[at]));
    let mut inside: Vec<&str> = inside.copied().collect();
    while inside.last().is_some_and(|line| line.trim().is_empty()) {
        inside.pop();
    }
    let options = inside.iter().take_while(|line| line.trim_start().starts_with(':'));
    let head = options.fold(language.to_owned(), |head, option| head + " " + option);
    let gap = inside
        .iter()
        .take_while(|line| line.trim().is_empty() || line.trim_start().starts_with(':'));
    let (first, end) = (at + 1 + gap.count(), at + 1 + inside.len());
    Some(Block { head, opens: at, first, last: end, end, address: None, lines })
}

/// `[source,hw]`, with the lines between two of `----`, or up to an empty line.
fn delimited<'a>(lines: &'a [&'a str], at: usize) -> Option<Block<'a>> {
    let attributes =
        |line: &&&str| line.starts_with('[') || line.starts_with('.') && run(line) == ".";
    let above = lines[at..].iter().take_while(attributes).count();
    let head = lines[at..at + above].join(" ");
    let first = at + above;
    let mark = lines.get(first)?.trim_end();
    if mark.len() >= 4 && run(mark) == mark && "-.+/".contains(&mark[..1]) {
        return Some(until(lines, at, first + 1, head, |line| line.trim_end() == mark));
    }
    if above == 0 || mark.starts_with("```") {
        return None;
    }
    let block = until(lines, at, first, head, |line| line.trim().is_empty());
    block.is_script().then_some(Block { end: block.last, ..block })
}
