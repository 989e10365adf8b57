//! Terraform's HCL, in the same tree as YAML. Nothing is evaluated: any expression but a literal
//! becomes the text `${expression}`.

use super::yaml::Yaml;
use crate::note::Problem;
use crate::setup::Place;
use hcl_edit::Span;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Body, Structure};

/// The parser recurses into brackets and operators.
const DEPTH_MAX: i32 = 40;
const OPERATORS_MAX: usize = 300;

/// The attributes and blocks of a file. A block's key is its type and labels with dots between
/// them, such as `resource.kafka_topic.orders`.
pub(crate) fn parse(text: &str, start: Place) -> Result<Yaml, Problem> {
    if is_deep(text) {
        return Err(Problem::DeepHcl);
    }
    let body = hcl_edit::parser::parse_body(text).map_err(|error| Problem::BadHcl {
        line: start.line + error.location().line() as u32 - 1,
    })?;
    let ends = text.match_indices('\n').map(|(at, _)| at).collect();
    Ok(Source { text, ends, start }.body(&body, start))
}

/// Whether one block has too many brackets or conditions, outside its comments.
fn is_deep(text: &str) -> bool {
    let (mut depth, mut operators, mut is_quoted, mut skipped_to) = (0, 0, false, 0);
    let mut checked_to = 0;
    text.char_indices().any(|(at, c)| {
        let rest = &text[at..];
        let is_comment = c == '#' || rest.starts_with("//") || rest.starts_with("/*");
        match c {
            _ if at < skipped_to => {}
            _ if is_comment && !is_quoted && at >= checked_to => {
                let end = rest.find(if rest.starts_with("/*") { "*/" } else { "\n" });
                checked_to = at + end.unwrap_or(rest.len());
                // In a here-document it is no comment, and its expressions are parsed.
                let is_plain =
                    |end: &usize| ["${", "%{"].iter().all(|it| !rest[..*end].contains(it));
                skipped_to = at + end.filter(is_plain).unwrap_or(0);
            }
            '"' => is_quoted = !is_quoted,
            '{' | '[' | '(' => depth += 1,
            '}' | ']' | ')' => depth = 0.max(depth - 1),
            '?' => operators += 1,
            '\n' => (is_quoted, operators) = (false, if depth == 0 { 0 } else { operators }),
            _ => {}
        }
        depth > DEPTH_MAX || operators > OPERATORS_MAX
    })
}

struct Source<'a> {
    text: &'a str,
    /// Where the lines end.
    ends: Vec<usize>,
    start: Place,
}

impl Source<'_> {
    fn place(&self, of: &impl Span) -> Place {
        let at = of.span().map_or(0, |span| span.start);
        let line = self.start.line + self.ends.partition_point(|end| *end < at) as u32;
        Place { line, ..self.start }
    }

    fn written(&self, of: &impl Span) -> &str {
        of.span().and_then(|span| self.text.get(span)).unwrap_or_default()
    }

    fn body(&self, body: &Body, place: Place) -> Yaml {
        let pair = |structure: &Structure| match structure {
            Structure::Attribute(it) => (it.key.as_str().to_owned(), self.value(&it.value)),
            Structure::Block(block) => {
                let labels = block.labels.iter().map(|label| label.as_str());
                let key: Vec<&str> = [block.ident.as_str()].into_iter().chain(labels).collect();
                (key.join("."), self.body(&block.body, self.place(&block.ident)))
            }
        };
        Yaml::of_map(body.iter().map(pair).collect(), place)
    }

    fn value(&self, value: &Expression) -> Yaml {
        let (place, written) = (self.place(value), self.written(value));
        match value {
            Expression::Null(_) => Yaml::of_text("", place),
            Expression::String(text) => Yaml::of_text(text, place),
            Expression::Bool(_) | Expression::Number(_) | Expression::StringTemplate(_) => {
                Yaml::of_text(written.trim_matches('"'), place)
            }
            Expression::HeredocTemplate(_) => {
                let lines =
                    written.trim_end().split_once('\n').and_then(|it| it.1.rsplit_once('\n'));
                Yaml::of_text(lines.unwrap_or_default().0, Place { line: place.line + 1, ..place })
            }
            Expression::FuncCall(call)
                if ["jsonencode", "toset", "tomap"].contains(&call.name.name.as_str()) =>
            {
                call.args.iter().next().map_or(Yaml::of_text("${}", place), |it| self.value(it))
            }
            Expression::Array(items) => {
                Yaml::of_list(items.iter().map(|item| self.value(item)).collect(), place)
            }
            Expression::Object(object) => {
                let pairs =
                    object.iter().map(|(key, value)| (self.key(key), self.value(value.expr())));
                Yaml::of_map(pairs.collect(), place)
            }
            _ => Yaml::of_text(&format!("${{{}}}", written.trim()), place),
        }
    }

    fn key(&self, key: &ObjectKey) -> String {
        match key {
            ObjectKey::Ident(name) => name.as_str().to_owned(),
            ObjectKey::Expression(name) => self.written(name).trim_matches('"').to_owned(),
        }
    }
}
