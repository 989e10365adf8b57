//! What must be so at the end, and questions to the reader.

use super::Next;
use super::cursor::{Cursor, Parse, run, whole};
use crate::ast::{Answer, Ask, Comparison, Expect, Expected, Measure, Value};
use crate::diagnostic::{Problem, Wanted};
use crate::lex::TokenKind;
use crate::literal::Duration;
use crate::span::{Span, Spanned};

pub(super) fn expect(cursor: &mut Cursor) -> Parse<Expect> {
    let start = cursor.peek().map_or(Span::default(), |token| token.span);
    let (mut subject, mut names_group) = (None, false);
    if cursor.peek_word() == Some("acknowledged") && cursor.word_at(1) == Some("records") {
        cursor.eat_word("acknowledged");
    }
    let records = cursor.eat_word("records");
    if records && cursor.eat_word("of") {
        // A producer can be called `group`.
        if cursor
            .word_at(2)
            .and_then(Measure::from_word)
            .is_some_and(Measure::counts_records_of_groups)
        {
            names_group = cursor.eat_word("group");
        }
        subject = Some(cursor.topic_ref(Wanted::Name)?);
    }
    let measure = measure(cursor, start, records)?;
    if subject.is_none() {
        let reserved = ["of", "in", "on", "at", "include", "exclude"];
        let direct = cursor.peek_word().is_some_and(|word| !reserved.contains(&word));
        if cursor.eat_word("of") || direct {
            let may_be_group = measure.value.is_about_groups() || measure.value.takes_limit();
            if may_be_group && cursor.word_at(1).is_some() {
                names_group = cursor.eat_word("group");
            }
            subject = Some(cursor.topic_ref(Wanted::Name)?);
        }
    }
    let within = cursor.after("in", |cursor| cursor.topic_ref(Wanted::Partition))?;
    let broker = cursor.after("on", |cursor| {
        cursor.eat_word("broker");
        cursor.broker_id()
    })?;
    let comparison = comparison(cursor)?;
    let value = expected(cursor)?;
    let at = cursor.after("at", Cursor::duration)?;
    Ok(Expect { measure, subject, names_group, within, broker, comparison, value, at })
}

fn measure(cursor: &mut Cursor, start: Span, records: bool) -> Parse<Spanned<Measure>> {
    let fits = |phrase: &str| {
        phrase.split(' ').enumerate().all(|(ahead, word)| cursor.word_at(ahead) == Some(word))
    };
    let found = Measure::ALL
        .iter()
        .filter(|(measure, phrase)| {
            fits(phrase)
                && (!records || measure.counts_records() || measure.counts_records_of_groups())
        })
        .max_by_key(|(_, phrase)| phrase.len());
    let Some((measure, phrase)) = found else {
        let Some(word) = cursor.peek_word() else { return cursor.want(Wanted::Measure) };
        let begun = cursor.text_of(cursor.rest_span()) + " ";
        if let Some(hopes) = &mut cursor.hopes
            && Measure::ALL.iter().any(|(_, phrase)| phrase.starts_with(&begun))
        {
            hopes.push(Next::Wanted(Wanted::Measure));
        }
        let span = cursor.peek().map_or(start, |token| token.span);
        let phrases = Measure::ALL.iter().map(|(_, phrase)| *phrase);
        // `latency` lacks its first word, and `p95 latency` has the wrong one.
        let limit = Measure::ALL.iter().filter(|it| it.0.takes_limit()).find_map(|(_, phrase)| {
            let (first, second) = phrase.split_once(' ')?;
            let is_second = word != first && cursor.word_at(1) == Some(second);
            (word == second).then_some(*phrase).or(is_second.then_some(first))
        });
        let suggestion = limit.map(str::to_owned).or_else(|| cursor.sink.nearest(word, phrases));
        let words = word.to_owned();
        return cursor.fail(span, Problem::UnknownMeasure { words, suggestion });
    };
    let mut span = start;
    for _ in phrase.split(' ') {
        span = span.to(cursor.word(Wanted::Measure)?.span);
    }
    Ok(Spanned::new(*measure, span))
}

fn comparison(cursor: &mut Cursor) -> Parse<Comparison> {
    let found = cursor.peek().and_then(|token| {
        let comparison = Comparison::from_word(&cursor.text_of(token.span))?;
        cursor.eat(token.kind).map(|_| comparison)
    });
    found.map_or_else(|| cursor.want(Wanted::Comparison), Ok)
}

fn expected(cursor: &mut Cursor) -> Parse<Spanned<Expected>> {
    if cursor.peek().is_some_and(|token| token.kind == TokenKind::Open) {
        let list = cursor.value()?;
        let run = |item: &Spanned<Value>| run(item.value.word()?);
        return match list.value.items().iter().map(run).collect::<Option<Vec<_>>>() {
            Some(runs) => Ok(Spanned::new(Expected::Set(runs), list.span)),
            None => cursor.wrong(list.span, Wanted::ExpectedValue),
        };
    }
    cursor.read(Wanted::ExpectedValue, |word| {
        let error = |word: &str| word.chars().all(|c| c.is_ascii_uppercase() || c == '_');
        None.or_else(|| (word == "none").then_some(Expected::None))
            .or_else(|| (word == "all").then_some(Expected::All))
            .or_else(|| whole(word).map(Expected::Number))
            .or_else(|| run(word).map(|run| Expected::Set(vec![run])))
            .or_else(|| Duration::parse(word).map(Expected::Duration))
            .or_else(|| error(word).then(|| Expected::Error(word.to_owned())))
    })
}

/// Reads what follows `ask`: `"question?" answer at 4s`, or a measure instead of the answer.
pub(super) fn ask(cursor: &mut Cursor) -> Parse<Ask> {
    let Some(question) = cursor.eat_quoted() else {
        return cursor.want(Wanted::Question);
    };
    // The editor has nothing to offer for an answer in words.
    if cursor.has_comparison() || cursor.hopes.is_some() {
        return Ok(Ask { question, answer: Answer::Measured(expect(cursor)?) });
    }
    let text = match cursor.eat_quoted() {
        Some(text) => text,
        None => plain_answer(cursor)?,
    };
    let at = cursor.after("at", Cursor::duration)?;
    Ok(Ask { question, answer: Answer::Text { text, at } })
}

/// Words, numbers and lists up to `at` or the end of the line.
fn plain_answer(cursor: &mut Cursor) -> Parse<Spanned<String>> {
    let mut answer = String::new();
    let mut span: Option<Span> = None;
    while let Some(token) = cursor.peek() {
        let word = token.kind == TokenKind::Word;
        let part = matches!(token.kind, TokenKind::Open | TokenKind::Close | TokenKind::Comma);
        if !(word || part) || cursor.peek_word() == Some("at") {
            break;
        }
        let Some(taken) = cursor.eat(token.kind) else { break };
        if !answer.is_empty() && token.kind == TokenKind::Word && !answer.ends_with(['[', ',']) {
            answer.push(' ');
        }
        if token.kind == TokenKind::Open && answer.ends_with(|c: char| !"[,".contains(c)) {
            answer.push(' ');
        }
        answer.push_str(taken.value);
        span = Some(span.map_or(token.span, |span| span.to(token.span)));
    }
    match span {
        Some(span) => Ok(Spanned::new(answer, span)),
        None => cursor.want(Wanted::Value),
    }
}
