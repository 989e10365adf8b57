//! Ids of the protocol reference in a text: rules, scenarios, guarantees, and steps of rules.

/// An id: `R3.7`, `R6.9b`, `S4` or `I12`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Id {
    kind: char,
    /// The chapter of a rule; 0 for the others.
    chapter: u32,
    number: u32,
    /// Whether it is the second of two (R6.9b).
    second: bool,
}

impl std::fmt::Display for Id {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Id { kind, chapter, number, second } = *self;
        match kind {
            'R' => write!(f, "R{chapter}.{number}{}", if second { "b" } else { "" }),
            _ => write!(f, "{kind}{number}"),
        }
    }
}

impl Id {
    pub(crate) fn is_rule(self) -> bool {
        self.kind == 'R'
    }

    /// The id at the start of a text, and what follows. It must be a word of its own.
    pub(crate) fn at_start(text: &str) -> Option<(Id, &str)> {
        let kind = text.chars().next().filter(|kind| "RSI".contains(*kind))?;
        let (chapter, rest) = match kind {
            'R' => {
                let (chapter, rest) = number(&text[1..])?;
                (chapter, rest.strip_prefix('.')?)
            }
            _ => (0, &text[1..]),
        };
        let (number, rest) = number(rest)?;
        let second = (kind == 'R').then(|| rest.strip_prefix('b')).flatten();
        let id = Id { kind, chapter, number, second: second.is_some() };
        let rest = second.unwrap_or(rest);
        let goes_on = rest.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_');
        (!goes_on).then_some((id, rest))
    }
}

/// An id that a text names.
pub(crate) struct Found {
    /// Which one.
    pub id: Id,
    /// Not written out: between the ends of a range, where numbers may be left out.
    pub within: bool,
}

/// The words of a text, without the marks of comments and without addresses.
pub(crate) fn plain(text: &str) -> String {
    let is_mark = |word: &&str| !word.is_empty() && word.chars().all(|c| "/!#*".contains(c));
    let words = text.split_whitespace().filter(|word| !is_mark(word) && !word.contains("://"));
    words.collect::<Vec<_>>().join(" ")
}

/// The ids in a plain text; `R4.1-R4.7` names seven.
pub(crate) fn ids(text: &str) -> Vec<Found> {
    let mut ids = Vec::new();
    let mut read = 0;
    while let Some(at) = text[read..].find(['R', 'S', 'I']).map(|at| read + at) {
        read = at + 1;
        let goes_on = text[..at].ends_with(|c: char| c.is_ascii_alphanumeric() || c == '_');
        let Some((first, rest)) = Id::at_start(&text[at..]).filter(|_| !goes_on) else { continue };
        ids.push(Found { id: first, within: false });
        let through = rest.strip_prefix('-').or(rest.strip_prefix(" to "));
        let last = through.and_then(Id::at_start).map(|(last, _)| last);
        if let Some(last) = last.filter(|l| (l.kind, l.chapter) == (first.kind, first.chapter)) {
            let end = last.number + u32::from(last.second);
            let between = (first.number + 1..end).map(|number| Id { number, ..first });
            ids.extend(between.map(|id| Found { id, within: true }));
        }
    }
    ids
}

/// The steps that a plain text cites: `step 8 of R3.6`, `R3.6 steps 2 to 4`.
pub(crate) fn steps(text: &str) -> Vec<(Id, u32)> {
    let mut found = Vec::new();
    for (at, _) in text.match_indices("tep") {
        let after = text[at + 3..].trim_start_matches('s').trim_start();
        let (numbers, rest) = numbers(after);
        let before = text[..at].trim_end_matches(['s', 'S']).trim_end();
        let word = before.rfind(['R', 'S', 'I']).map_or("", |start| &before[start..]);
        let named_before = Id::at_start(word).filter(|(_, rest)| rest.is_empty());
        let named_after = || rest.strip_prefix(" of ").and_then(Id::at_start);
        if let Some((id, _)) = named_before.or_else(named_after) {
            found.extend(numbers.into_iter().map(|number| (id, number)));
        }
    }
    found
}

/// `2`, `2 and 3`, `2, 3`, `2 to 4` or `2-4` at the start of a text, and what follows.
fn numbers(text: &str) -> (Vec<u32>, &str) {
    let mut numbers = Vec::new();
    let (mut next, mut rest) = (number(text), text);
    while let Some((found, after)) = next {
        numbers.push(found);
        rest = after;
        let mut marks = [" and ", ", ", " to ", "-"].into_iter();
        next = marks.find_map(|mark| number(after.strip_prefix(mark)?));
    }
    (numbers, rest)
}

/// A number at the start of a text, and what follows.
pub(crate) fn number(text: &str) -> Option<(u32, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    Some((text[..end].parse().ok()?, &text[end..]))
}
