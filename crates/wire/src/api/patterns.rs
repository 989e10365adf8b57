//! Regular expressions for topics and transactional ids. Kafka reads them with RE2/J.

use kafka_protocol::ResponseError;
use regex_lite::{Regex, RegexBuilder};

/// Bytes of a compiled regular expression.
const PATTERN_MAX: usize = 1 << 18;

/// An expression has to match a whole name. The empty one, which matches none, ends a subscription.
pub(super) fn compile(text: &str) -> Result<Regex, (ResponseError, String)> {
    let build = |text: &str| RegexBuilder::new(text).size_limit(PATTERN_MAX).build();
    let plain = escape_quotations(text);
    build(&plain).and_then(|_| build(&format!("^(?:{plain})$"))).map_err(|error| {
        let message = format!("`{text}` is not a valid regular expression: {error}.");
        (ResponseError::InvalidRegularExpression, message)
    })
}

/// Whether an expression that doesn't compile here may be valid in Kafka.
pub(super) fn has_unicode_class(text: &str) -> bool {
    text.contains(r"\p") || text.contains(r"\P")
}

/// Java's `Pattern.quote` writes `\Q…\E`, which `regex_lite` lacks.
fn escape_quotations(mut rest: &str) -> String {
    let mut plain = String::new();
    while let Some((before, escaped)) = rest.split_once('\\') {
        plain.push_str(before);
        if let Some(quoted) = escaped.strip_prefix('Q') {
            let (literal, after) = quoted.split_once(r"\E").unwrap_or((quoted, ""));
            plain.push_str(&regex_lite::escape(literal));
            rest = after;
        } else {
            let mut letters = escaped.chars();
            plain.extend(['\\'].into_iter().chain(letters.next()));
            rest = letters.as_str();
        }
    }
    plain + rest
}
