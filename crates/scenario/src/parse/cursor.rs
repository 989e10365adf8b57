//! A place within the tokens of a line, and the small things that are read everywhere.

use super::next::Next;
use super::other_words;
use crate::ast::{Setting, TopicRef, Value};
use crate::diagnostic::{Problem, Sink, Thing, Wanted};
use crate::lex::{Token, TokenKind};
use crate::literal::{Duration, TimeUnit, is_whole};
use crate::span::{Span, Spanned};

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
    /// What was looked for at the end of the line, if the editor asks.
    pub hopes: Option<Vec<Next>>,
    /// Whether it only tests a suggestion, and so needs none of its own.
    pub is_trial: bool,
}

impl<'a> Cursor<'a> {
    /// At the start of a line's tokens.
    pub(crate) fn new(text: &'a str, tokens: &'a [Token], sink: &'a mut Sink) -> Cursor<'a> {
        Cursor { text, tokens, at: 0, sink, hopes: None, is_trial: false }
    }

    /// Notes what could come next, if the line ends here.
    pub(crate) fn hope(&mut self, next: impl FnOnce() -> Next) {
        if let Some(hopes) = self.hopes.as_mut().filter(|_| self.at == self.tokens.len()) {
            hopes.push(next());
        }
    }

    /// Of the next token; at the end of the line, of nothing.
    pub(crate) fn next_span(&self) -> Span {
        let end = self.tokens.last().map_or(0, |token| token.span.end as usize);
        self.peek().map_or(Span::new(end, end), |token| token.span)
    }

    /// Of all tokens that are left.
    pub(crate) fn rest_span(&self) -> Span {
        self.tokens.last().map_or(Span::default(), |last| self.next_span().to(last.span))
    }

    /// Of the next `count` tokens, which must be there.
    fn span_of_next(&self, count: usize) -> Span {
        self.next_span().to(self.tokens[self.at + count - 1].span)
    }

    /// Reports that the words at `span` are written as `meant`, and gives up the line.
    pub(crate) fn rephrase<T>(&mut self, span: Span, meant: String) -> Parse<T> {
        self.fail(span, Problem::Rephrase { found: self.text_of(span), meant })
    }

    pub(crate) fn fail<T>(&mut self, span: Span, problem: Problem) -> Parse<T> {
        self.sink.report(span, problem);
        Err(Failed)
    }

    /// Reports that `wanted` was expected here, and gives up the line.
    pub(crate) fn want<T>(&mut self, wanted: Wanted) -> Parse<T> {
        match self.peek() {
            Some(token) if token.kind == TokenKind::UnclosedText => {
                self.fail(token.span, Problem::UnclosedQuote)
            }
            Some(token) => self.wrong(token.span, wanted),
            None => {
                self.hope(|| Next::Wanted(wanted));
                self.fail(self.next_span(), Problem::Missing { wanted })
            }
        }
    }

    /// Reports that `wanted` was expected in place of what stands there.
    pub(crate) fn wrong<T>(&mut self, span: Span, wanted: Wanted) -> Parse<T> {
        let found = self.text_of(span);
        let problem = match wanted {
            Wanted::Node if super::node::ROLE_WORDS.contains(&&*found) => {
                Problem::RoleOfWhat { found }
            }
            Wanted::BrokerId | Wanted::BrokerIds if has_large_id(&found) => {
                Problem::IdTooLarge { found }
            }
            _ => Problem::Wrong { wanted, found },
        };
        self.fail(span, problem)
    }

    pub(crate) fn peek(&self) -> Option<Token> {
        self.tokens.get(self.at).copied()
    }

    /// The token `ahead` places on, if it is a word.
    pub(crate) fn word_at(&self, ahead: usize) -> Option<&'a str> {
        let token = self.tokens.get(self.at + ahead)?;
        (token.kind == TokenKind::Word).then(|| &self.text[token.span.range()])
    }

    pub(crate) fn peek_word(&self) -> Option<&'a str> {
        self.word_at(0)
    }

    /// Whether an arrow comes after the next token.
    pub(crate) fn arrow_follows(&self) -> bool {
        self.tokens.get(self.at + 1).is_some_and(|token| token.kind == TokenKind::Arrow)
    }

    /// Whether a setting comes next, such as `acks=all`.
    pub(crate) fn setting_follows(&self) -> bool {
        let next = self.tokens.get(self.at + 1);
        self.peek_word().is_some() && next.is_some_and(|token| token.kind == TokenKind::Equals)
    }

    /// Whether the rest of the line compares something.
    pub(crate) fn has_comparison(&self) -> bool {
        let signs = [TokenKind::Equals, TokenKind::Comparison];
        self.tokens[self.at..].iter().any(|token| signs.contains(&token.kind))
    }

    pub(crate) fn text_of(&self, span: Span) -> String {
        self.text[span.range()].to_owned()
    }

    pub(crate) fn eat(&mut self, kind: TokenKind) -> Option<Spanned<&'a str>> {
        let token = self.peek().filter(|token| token.kind == kind)?;
        self.at += 1;
        Some(Spanned::new(&self.text[token.span.range()], token.span))
    }

    /// Takes a text in quotes, and gives it without them.
    pub(crate) fn eat_quoted(&mut self) -> Option<Spanned<String>> {
        Some(self.eat(TokenKind::Text)?.map(|text| text[1..text.len() - 1].to_owned()))
    }

    /// Takes the next token if it is the word `word`.
    pub(crate) fn eat_word(&mut self, word: &'static str) -> bool {
        self.eat_word_offered(word, true)
    }

    /// The same for a word that the editor offers only if `is_offered`.
    pub(crate) fn eat_word_offered(&mut self, word: &'static str, is_offered: bool) -> bool {
        if is_offered {
            self.hope(|| Next::Word(word));
        }
        let found = self.peek_word() == Some(word);
        self.at += usize::from(found);
        found
    }

    /// Takes the word `word`, without which the line can't be read.
    pub(crate) fn need(&mut self, word: &'static str, wanted: Wanted) -> Parse<()> {
        if self.eat_word(word) { Ok(()) } else { self.want(wanted) }
    }

    /// Reads what follows the word `word`, if that comes next.
    pub(crate) fn after<T>(
        &mut self,
        word: &'static str,
        read: fn(&mut Self) -> Parse<T>,
    ) -> Parse<Option<T>> {
        if self.eat_word(word) { read(self).map(Some) } else { Ok(None) }
    }

    pub(crate) fn word(&mut self, wanted: Wanted) -> Parse<Spanned<&'a str>> {
        match self.eat(TokenKind::Word) {
            Some(word) => Ok(word),
            None => self.want(wanted),
        }
    }

    pub(crate) fn read<T>(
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
    pub(crate) fn name(&mut self, wanted: Wanted) -> Parse<Spanned<String>> {
        let legal = |c: char| c.is_alphanumeric() || "._-".contains(c);
        self.read(wanted, |word| word.chars().all(legal).then(|| word.to_owned()))
    }

    /// Takes the name of something that the script has.
    pub(crate) fn name_of(&mut self, thing: Thing) -> Parse<Spanned<String>> {
        self.hope(|| Next::Name(thing));
        self.name(if thing == Thing::Topic { Wanted::Topic } else { Wanted::Name })
    }

    pub(crate) fn number(&mut self) -> Parse<Spanned<u64>> {
        self.read(Wanted::Number, whole)
    }

    pub(crate) fn broker_id(&mut self) -> Parse<Spanned<u16>> {
        self.read(Wanted::BrokerId, whole)
    }

    pub(crate) fn duration(&mut self) -> Parse<Spanned<Duration>> {
        let next = self.peek();
        match (self.peek_word(), next) {
            (Some(word), Some(token)) if word.starts_with(|c: char| c.is_ascii_digit()) => {
                match Duration::parse(word) {
                    Some(_) => self.read(Wanted::Duration, Duration::parse),
                    None if Duration::is_too_long(word) => {
                        self.fail(token.span, Problem::TooLong { found: word.to_owned() })
                    }
                    None => {
                        let has_unit = self.word_at(1).and_then(TimeUnit::meant_by).is_some();
                        let span = if has_unit {
                            self.span_of_next(2)
                        } else {
                            self.with_comma(token.span)
                        };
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
    pub(crate) fn topic_ref(&mut self, wanted: Wanted) -> Parse<Spanned<TopicRef>> {
        self.read(wanted, |word| match word.split_once('/') {
            Some((topic, partition)) => {
                Some(TopicRef { topic: topic.to_owned(), partition: Some(whole(partition)?) })
            }
            None => Some(TopicRef { topic: word.to_owned(), partition: None }),
        })
    }

    pub(crate) fn settings(&mut self) -> Parse<Vec<Setting>> {
        let mut settings = Vec::new();
        while self.setting_follows() {
            let key = self.word(Wanted::Key)?.map(str::to_owned);
            let equals = self.eat(TokenKind::Equals).map_or(key.span, |token| token.span);
            if self.peek().is_none() && self.hopes.is_some() {
                self.hope(|| Next::Value(key.value));
                return Err(Failed);
            }
            settings.push(Setting { key, value: self.setting_value(equals)? });
        }
        self.hope(|| Next::Setting);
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

    pub(crate) fn value(&mut self) -> Parse<Spanned<Value>> {
        if let Some(text) = self.eat_quoted() {
            return Ok(text.map(Value::Word));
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

    pub(crate) fn finish(&mut self) -> Parse<()> {
        let Some(token) = self.peek() else { return Ok(()) };
        if token.kind == TokenKind::UnclosedText {
            return self.fail(token.span, Problem::UnclosedQuote);
        }
        if let Some((meant, count)) = other_words::left_over([self.word_at(0), self.word_at(1)]) {
            return self.rephrase(self.span_of_next(count), meant);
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
