//! A place within the tokens of a line, and the small things that are read everywhere.

use crate::ast::{Ids, LinkRef, NodeRef, Setting, TopicRef, Value};
use crate::diagnostic::{Problem, Sink, Wanted};
use crate::lex::{Token, TokenKind};
use crate::literal::{Duration, is_whole};
use crate::span::{Span, Spanned};

/// What a node can begin with.
pub(crate) const NODE_WORDS: [&str; 11] = [
    "broker",
    "brokers",
    "rack",
    "racks",
    "controller",
    "controllers",
    "zookeeper",
    "producer",
    "consumer",
    "program",
    "all",
];

/// The line cannot be read; the reason is reported already.
#[derive(Clone, Copy, Debug)]
pub(super) struct Failed;

pub(super) type Parse<T> = Result<T, Failed>;

/// A place within the tokens of a line.
pub(super) struct Cursor<'a> {
    text: &'a str,
    tokens: &'a [Token],
    at: usize,
    pub sink: &'a mut Sink,
}

impl<'a> Cursor<'a> {
    /// At the start of a line's tokens, of which there is at least one.
    pub fn new(text: &'a str, tokens: &'a [Token], sink: &'a mut Sink) -> Cursor<'a> {
        Cursor { text, tokens, at: 0, sink }
    }

    pub fn fail<T>(&mut self, span: Span, problem: Problem) -> Parse<T> {
        self.sink.report(span, problem);
        Err(Failed)
    }

    /// Reports that `wanted` was expected here, and gives up the line.
    pub fn want<T>(&mut self, wanted: Wanted) -> Parse<T> {
        match self.peek() {
            Some(token) if token.kind == TokenKind::UnclosedText => {
                self.fail(token.span, Problem::UnclosedQuote)
            }
            Some(token) => self.wrong(token.span, wanted),
            None => {
                let end = self.tokens.last().map_or(0, |token| token.span.end as usize);
                self.fail(Span::new(end, end), Problem::Missing { wanted })
            }
        }
    }

    /// Reports that `wanted` was expected in place of what stands there.
    pub fn wrong<T>(&mut self, span: Span, wanted: Wanted) -> Parse<T> {
        let found = self.text_of(span);
        // What a broker is in a partition, not which broker.
        let is_role = wanted == Wanted::Node && ["leader", "follower"].contains(&&*found);
        let problem = match wanted {
            _ if is_role => Problem::Role { found },
            Wanted::BrokerId | Wanted::BrokerIds if has_large_id(&found) => {
                Problem::IdTooLarge { found }
            }
            _ => Problem::Wrong { wanted, found },
        };
        self.fail(span, problem)
    }

    pub fn peek(&self) -> Option<Token> {
        self.tokens.get(self.at).copied()
    }

    /// The token `ahead` places on, if it is a word.
    pub fn word_at(&self, ahead: usize) -> Option<&'a str> {
        let token = self.tokens.get(self.at + ahead)?;
        (token.kind == TokenKind::Word).then(|| &self.text[token.span.range()])
    }

    pub fn peek_word(&self) -> Option<&'a str> {
        self.word_at(0)
    }

    /// Whether an arrow comes after the next token.
    pub fn arrow_follows(&self) -> bool {
        self.tokens.get(self.at + 1).is_some_and(|token| token.kind == TokenKind::Arrow)
    }

    /// Whether a setting comes next, such as `acks=all`.
    fn setting_follows(&self) -> bool {
        let next = self.tokens.get(self.at + 1);
        self.peek_word().is_some() && next.is_some_and(|token| token.kind == TokenKind::Equals)
    }

    /// Whether the rest of the line compares something.
    pub fn has_comparison(&self) -> bool {
        let signs = [TokenKind::Equals, TokenKind::Comparison];
        self.tokens[self.at..].iter().any(|token| signs.contains(&token.kind))
    }

    pub fn text_of(&self, span: Span) -> String {
        self.text[span.range()].to_owned()
    }

    pub fn eat(&mut self, kind: TokenKind) -> Option<Spanned<&'a str>> {
        let token = self.peek().filter(|token| token.kind == kind)?;
        self.at += 1;
        Some(Spanned::new(&self.text[token.span.range()], token.span))
    }

    /// Takes the next token if it is the word `word`.
    pub fn eat_word(&mut self, word: &str) -> bool {
        let found = self.peek_word() == Some(word);
        self.at += usize::from(found);
        found
    }

    /// Takes the word `word`, without which the line can't be read.
    pub fn need(&mut self, word: &str, wanted: Wanted) -> Parse<()> {
        if self.eat_word(word) { Ok(()) } else { self.want(wanted) }
    }

    /// Reads what follows the word `word`, if that comes next.
    pub fn after<T>(&mut self, word: &str, read: fn(&mut Self) -> Parse<T>) -> Parse<Option<T>> {
        if self.eat_word(word) { read(self).map(Some) } else { Ok(None) }
    }

    pub fn word(&mut self, wanted: Wanted) -> Parse<Spanned<&'a str>> {
        match self.eat(TokenKind::Word) {
            Some(word) => Ok(word),
            None => self.want(wanted),
        }
    }

    pub fn read<T>(
        &mut self,
        wanted: Wanted,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Parse<Spanned<T>> {
        match self.peek_word().and_then(read) {
            Some(value) => Ok(self.word(wanted)?.map(|_| value)),
            None => self.want(wanted),
        }
    }

    /// Takes a name: letters, digits, `.`, `_` and `-`.
    pub fn name(&mut self, wanted: Wanted) -> Parse<Spanned<String>> {
        let legal = |c: char| c.is_alphanumeric() || "._-".contains(c);
        self.read(wanted, |word| word.chars().all(legal).then(|| word.to_owned()))
    }

    pub fn number(&mut self) -> Parse<Spanned<u64>> {
        self.read(Wanted::Number, whole)
    }

    pub fn broker_id(&mut self) -> Parse<Spanned<u16>> {
        self.read(Wanted::BrokerId, whole)
    }

    pub fn duration(&mut self) -> Parse<Spanned<Duration>> {
        let next = self.peek();
        match (self.peek_word(), next) {
            (Some(word), Some(token)) if word.starts_with(|c: char| c.is_ascii_digit()) => {
                match Duration::parse(word) {
                    Some(_) => self.read(Wanted::Duration, Duration::parse),
                    None if Duration::is_too_long(word) => {
                        self.fail(token.span, Problem::TooLong { found: word.to_owned() })
                    }
                    None => {
                        let span = self.with_comma(token.span);
                        self.fail(span, Problem::BadDuration { found: self.text_of(span) })
                    }
                }
            }
            _ => self.want(Wanted::Duration),
        }
    }

    /// The next word, which is at `span`, with what a comma joins to it: `1,5s`.
    fn with_comma(&self, span: Span) -> Span {
        match self.tokens[self.at..] {
            [_, comma, rest, ..] if comma.kind == TokenKind::Comma => {
                if rest.span.start == span.end + 1 { span.to(rest.span) } else { span }
            }
            _ => span,
        }
    }

    /// Takes `orders` or `orders/0`.
    pub fn topic_ref(&mut self, wanted: Wanted) -> Parse<Spanned<TopicRef>> {
        self.read(wanted, |word| match word.split_once('/') {
            Some((topic, partition)) => {
                Some(TopicRef { topic: topic.to_owned(), partition: Some(whole(partition)?) })
            }
            None => Some(TopicRef { topic: word.to_owned(), partition: None }),
        })
    }

    /// Takes `2`, `1..3` or several such with commas.
    pub fn ids(&mut self) -> Parse<Spanned<Ids>> {
        let first = self.read(Wanted::BrokerIds, run)?;
        let (mut runs, mut span) = (vec![first.value], first.span);
        while self.eat(TokenKind::Comma).is_some() {
            let next = self.read(Wanted::BrokerIds, run)?;
            runs.push(next.value);
            span = span.to(next.span);
        }
        Ok(Spanned::new(Ids { runs }, span))
    }

    /// The same if a number comes next.
    pub fn ids_if_any(&mut self) -> Parse<Option<Spanned<Ids>>> {
        let numbered =
            self.peek_word().is_some_and(|w| w.starts_with(|c: char| c.is_ascii_digit()));
        if numbered { self.ids().map(Some) } else { Ok(None) }
    }

    /// Takes `a` or `a,b`. A rack's name can be any text, so it may stand in quotes.
    fn racks(&mut self) -> Parse<Spanned<NodeRef>> {
        let first = self.rack()?;
        let (mut span, mut names) = (first.span, vec![first]);
        while self.eat(TokenKind::Comma).is_some() {
            let next = self.rack()?;
            span = span.to(next.span);
            names.push(next);
        }
        Ok(Spanned::new(NodeRef::Racks(names), span))
    }

    fn rack(&mut self) -> Parse<Spanned<String>> {
        match self.eat(TokenKind::Text) {
            Some(text) => Ok(text.map(|text| text[1..text.len() - 1].to_owned())),
            None => self.read(Wanted::Rack, |word| (word != "for").then(|| word.to_owned())),
        }
    }

    /// Takes a node: `broker 2`, `rack a`, `controller`, `controller 102`, `producer web`,
    /// `consumer audit`, `zookeeper`, `all`.
    pub fn node(&mut self) -> Parse<Spanned<NodeRef>> {
        let Some(word) = self.peek_word() else { return self.want(Wanted::Node) };
        if !NODE_WORDS.contains(&word) {
            return self.want(Wanted::Node);
        }
        let first = self.word(Wanted::Node)?.span;
        let node = match word {
            "broker" | "brokers" => self.ids()?.map(NodeRef::Brokers),
            "rack" | "racks" => self.racks()?,
            "producer" => self.name(Wanted::Name)?.map(NodeRef::Producer),
            "consumer" => self.name(Wanted::Name)?.map(NodeRef::Consumer),
            "program" => self.name(Wanted::Name)?.map(NodeRef::Program),
            "controller" | "controllers" => match self.ids_if_any()? {
                Some(ids) => ids.map(NodeRef::Controllers),
                None => Spanned::new(NodeRef::Controller, first),
            },
            "zookeeper" => Spanned::new(NodeRef::ZooKeeper, first),
            _ => Spanned::new(NodeRef::All, first),
        };
        Ok(Spanned::new(node.value, first.to(node.span)))
    }

    pub fn link(&mut self) -> Parse<LinkRef> {
        let from = self.node()?;
        self.link_from(from)
    }

    pub fn link_from(&mut self, from: Spanned<NodeRef>) -> Parse<LinkRef> {
        let Some(arrow) = self.eat(TokenKind::Arrow) else { return self.want(Wanted::Arrow) };
        let to = self.node()?;
        Ok(LinkRef { from, to, both: arrow.value == "<->" })
    }

    pub fn settings(&mut self) -> Parse<Vec<Setting>> {
        let mut settings = Vec::new();
        while self.setting_follows() {
            let key = self.word(Wanted::Key)?.map(str::to_owned);
            let equals = self.eat(TokenKind::Equals).map_or(key.span, |token| token.span);
            settings.push(Setting { key, value: self.setting_value(equals)? });
        }
        Ok(settings)
    }

    /// The value after `=`: a list, a text, a word, or everything up to the next space.
    fn setting_value(&mut self, equals: Span) -> Parse<Spanned<Value>> {
        match self.peek().map(|token| token.kind) {
            Some(TokenKind::Open | TokenKind::Text | TokenKind::UnclosedText) => self.value(),
            _ => {
                let (mut end, start) = (equals.end, self.at);
                while let Some(token) = self.tokens.get(self.at) {
                    let bracket = matches!(token.kind, TokenKind::Open | TokenKind::Close);
                    let text = matches!(token.kind, TokenKind::Text | TokenKind::UnclosedText);
                    if token.span.start != end || bracket || text {
                        break;
                    }
                    (end, self.at) = (token.span.end, self.at + 1);
                }
                if self.at == start && self.peek_word().is_some() {
                    return self.value();
                }
                let span = Span { start: equals.end, end };
                Ok(Spanned::new(Value::Word(self.text[span.range()].to_owned()), span))
            }
        }
    }

    pub fn value(&mut self) -> Parse<Spanned<Value>> {
        if let Some(text) = self.eat(TokenKind::Text) {
            return Ok(text.map(|text| Value::Word(text[1..text.len() - 1].to_owned())));
        }
        match self.eat(TokenKind::Open) {
            Some(open) => self.list(open.span),
            None => self.plain_value(),
        }
    }

    fn plain_value(&mut self) -> Parse<Spanned<Value>> {
        Ok(self.word(Wanted::Value)?.map(|word| Value::Word(word.to_owned())))
    }

    /// The rest of a list after its `[`.
    fn list(&mut self, open: Span) -> Parse<Spanned<Value>> {
        // Lists can contain lists, but nothing deeper is valid.
        let mut stack: Vec<(Span, Vec<Spanned<Value>>)> = vec![(open, Vec::new())];
        while let Some(token) = self.peek().filter(|_| !self.setting_follows()) {
            if let Some(close) = self.eat(TokenKind::Close) {
                let Some((start, items)) = stack.pop() else { break };
                let list = Spanned::new(Value::List(items), start.to(close.span));
                match stack.last_mut() {
                    Some((_, outer)) => outer.push(list),
                    None => return Ok(list),
                }
            } else if let Some(open) = self.eat(TokenKind::Open) {
                if stack.len() > 1 {
                    let found = "[".to_owned();
                    return self.fail(open.span, Problem::Unexpected { found });
                }
                stack.push((open.span, Vec::new()));
            } else if token.kind == TokenKind::Comma {
                self.at += 1;
            } else {
                let value = self.plain_value()?;
                if let Some((_, items)) = stack.last_mut() {
                    items.push(value);
                }
            }
        }
        self.fail(open, Problem::UnclosedBracket)
    }

    pub fn finish(&mut self) -> Parse<()> {
        let Some(token) = self.peek() else { return Ok(()) };
        if token.kind == TokenKind::UnclosedText {
            return self.fail(token.span, Problem::UnclosedQuote);
        }
        let found = self.text_of(token.span);
        self.fail(token.span, Problem::Unexpected { found })
    }
}

/// A whole number without sign.
pub(super) fn whole<T: std::str::FromStr>(word: &str) -> Option<T> {
    is_whole(word).then(|| word.parse().ok())?
}

/// Whether a text has a number that is too large for the id of a node.
pub(crate) fn has_large_id(text: &str) -> bool {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty());
    numbers.any(|number| number.parse::<u16>().is_err())
}

/// `3` or `1..3`, ascending.
pub(super) fn run<T: std::str::FromStr + PartialOrd>(word: &str) -> Option<(T, T)> {
    let (first, last) = word.split_once("..").unwrap_or((word, word));
    let (first, last) = (whole(first)?, whole(last)?);
    (first <= last).then_some((first, last))
}
