//! From the tokens of Markdown to a lesson.

use crate::markdown::Token;
use crate::{Block, Code, Fault, Inline, LESSON_MAX, Lesson, Line, Problem, Step, Style};
use highwater_protocol::{Time, order};
use highwater_scenario::literal::Duration;

/// Each token has its line.
pub(crate) fn read(tokens: &[(u32, Token)]) -> Result<Lesson, Vec<Fault>> {
    let mut reader = Reader::default();
    for (line, token) in tokens {
        reader.take(token, *line);
    }
    reader.finish()
}

/// Whether a line of a script asks the reader something.
pub(crate) fn is_question(line: &str) -> bool {
    line.trim().starts_with("ask ")
}

/// Divides a heading such as `4.5 s: Broker 2 crashes`.
fn timed(title: String) -> (Option<Time>, String) {
    let parts = title.split_once([':', '：']);
    let time = parts.and_then(|(time, _)| Duration::parse(&time.replace(' ', "")));
    match (time, parts) {
        (Some(time), Some((_, rest))) => (Some(Time(time.micros)), rest.trim().to_owned()),
        _ => (None, title),
    }
}

#[derive(Default)]
struct Reader {
    lesson: Lesson,
    faults: Vec<Fault>,
    /// The line of text that is being read.
    line: Line,
    style: Vec<Style>,
    link: Option<String>,
    /// The items of the list that is being read.
    list: Option<Vec<Line>>,
    /// The block that is being read: its info, and the text so far.
    code: Option<(String, Code)>,
    /// The line of each step.
    places: Vec<u32>,
}

impl Reader {
    fn take(&mut self, token: &Token, line: u32) {
        match token {
            Token::Text(text) => match &mut self.code {
                Some((_, code)) => code.text.push_str(text),
                None => self.add(text, self.style.last().copied().unwrap_or_default()),
            },
            Token::InlineCode(text) => self.add(text, Style::Code),
            Token::Break => self.add(" ", Style::Plain),
            Token::StartStyle(style) => self.style.push(*style),
            Token::EndStyle => {
                self.style.pop();
            }
            Token::StartLink(address) => self.link = Some(address.clone()),
            Token::EndLink => self.link = None,
            Token::StartCode(info) => {
                self.code = Some((info.clone(), Code { text: String::new(), lines_before: line }));
            }
            Token::EndCode { has_fence } => {
                if !has_fence {
                    self.fault(line, Problem::OpenBlock);
                }
                self.code(line);
            }
            Token::StartList if self.list.is_none() => self.list = Some(Vec::new()),
            Token::EndItem => {
                let item = std::mem::take(&mut self.line);
                self.list.get_or_insert_default().push(item);
            }
            Token::EndList => self.end_list(),
            // A loose list has a paragraph in each item.
            Token::EndParagraph if self.list.is_some() => {}
            Token::EndParagraph => self.end_paragraph(line),
            Token::EndHeading(level) => self.heading(*level, line),
            Token::StartList | Token::Unsupported => self.fault(line, Problem::Markup),
        }
    }

    fn end_paragraph(&mut self, line: u32) {
        let is_heading =
            |inline: &Inline| inline.style == Style::Plain && inline.text.starts_with(['#', '＃']);
        if self.line.first().is_some_and(is_heading) {
            self.fault(line, Problem::Heading);
        }
        let text = Block::Paragraph(std::mem::take(&mut self.line));
        self.put(text);
    }

    fn end_list(&mut self) {
        let items = self.list.take().unwrap_or_default();
        let step = self.step();
        // A list between the goal and its solution holds the hints, one directly below a question
        // its answers.
        if !step.goal.is_empty() && step.solution.is_empty() {
            step.hints.extend(items);
        } else if step.asks() && step.goal.is_empty() && step.after.is_empty() {
            let text = |line: Line| line.into_iter().map(|inline| inline.text).collect();
            step.answers.extend(items.into_iter().map(text));
        } else {
            self.put(Block::List(items));
        }
    }

    fn add(&mut self, text: &str, style: Style) {
        match self.line.last_mut() {
            Some(last) if last.style == style && last.link == self.link => last.text += text,
            _ => self.line.push(Inline { text: text.to_owned(), style, link: self.link.clone() }),
        }
    }

    fn heading(&mut self, level: u8, line: u32) {
        let text = std::mem::take(&mut self.line);
        let title: String = text.into_iter().map(|inline| inline.text).collect();
        match level {
            1 if self.lesson.title.is_empty() && self.lesson.steps.is_empty() => {
                self.lesson.title = title;
            }
            1 => self.fault(line, Problem::SecondTitle),
            2 => {
                let (time, title) = timed(title);
                self.lesson.steps.push(Step { title, time, ..Step::default() });
                self.places.push(line);
            }
            _ => self.fault(line, Problem::Markup),
        }
    }

    /// The step that is being read.
    fn step(&mut self) -> &mut Step {
        if self.lesson.steps.is_empty() {
            let title = self.lesson.title.clone();
            self.lesson.steps.push(Step { title, ..Step::default() });
            self.places.push(1);
        }
        self.lesson.steps.last_mut().expect("there is one now")
    }

    fn put(&mut self, block: Block) {
        let step = self.step();
        let is_over = if step.goal.is_empty() { step.asks() } else { !step.solution.is_empty() };
        if is_over { &mut step.after } else { &mut step.text }.push(block);
    }

    /// Puts a block of code into its place in the step.
    fn code(&mut self, line: u32) {
        let Some((info, code)) = self.code.take() else { return };
        let words: Vec<&str> = info.split_whitespace().collect();
        let place: fn(&mut Step) -> &mut Code = match words[..] {
            ["hw"] => |step| &mut step.script,
            ["hw", "goal"] => |step| &mut step.goal,
            ["hw", "solution"] => |step| &mut step.solution,
            _ => return self.fault(line, Problem::UnknownBlock(info)),
        };
        let place = place(self.step());
        if place.is_empty() {
            *place = code;
        } else {
            self.fault(line, Problem::SecondBlock(info));
        }
    }

    fn fault(&mut self, line: u32, problem: Problem) {
        // One fault a line: markup that is not allowed comes with more of its kind inside.
        if self.faults.last().is_none_or(|last| last.line != line) {
            self.faults.push(Fault { line, problem });
        }
    }

    fn finish(mut self) -> Result<Lesson, Vec<Fault>> {
        if self.lesson.title.is_empty() {
            self.fault(1, Problem::NoTitle);
        }
        if self.lesson.steps.is_empty() {
            self.fault(1, Problem::NoScript);
        }
        let (mut before, mut bytes) = (Code::default(), 0);
        for (step, line) in self.lesson.steps.iter_mut().zip(&self.places) {
            if step.script.is_empty() {
                (step.script, step.continues) = (before, true);
            }
            bytes += step.script.text.len();
            if bytes > LESSON_MAX {
                return Err(vec![Fault { line: *line, problem: Problem::TooLarge }]);
            }
            let parts = [&step.script, &step.goal, &step.solution].map(Code::is_empty);
            let problem = match parts {
                [true, ..] => Some(Problem::NoScript),
                [_, true, false] => Some(Problem::NoGoal),
                [_, false, true] => Some(Problem::NoSolution),
                _ => None,
            };
            self.faults.extend(problem.map(|problem| Fault { line: *line, problem }));
            before = if parts[2] { &step.script } else { &step.solution }.clone();
        }
        order::sort_by_key(&mut self.faults, |fault| fault.line);
        if self.faults.is_empty() { Ok(self.lesson) } else { Err(self.faults) }
    }
}
