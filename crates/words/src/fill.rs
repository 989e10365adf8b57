//! Fills in the templates that the build generates. `{0}` is the first argument, and
//! `{0|{0} record|{0} records}` selects the singular or the plural.

/// Replaces the placeholders of `template` with `args`. One without an argument prints nothing.
pub(crate) fn fill(template: &str, args: &[&str]) -> String {
    let mut out = String::with_capacity(template.len() + 16);
    add(template, args, &mut out);
    out
}

fn add(template: &str, args: &[&str], out: &mut String) {
    let mut rest = template;
    while let Some(open) = rest.find('{') {
        let Some(length) = placeholder_length(&rest[open..]) else { break };
        let (text, place) = (&rest[..open], &rest[open + 1..open + length - 1]);
        join(text, out);
        let mut parts = place.splitn(3, '|');
        let number = parts.next().and_then(|number| number.parse::<usize>().ok());
        let arg = number.and_then(|number| args.get(number)).copied().unwrap_or_default();
        match (parts.next(), parts.next()) {
            (Some(one), Some(many)) => add(if arg == "1" { one } else { many }, args, out),
            _ => join(arg, out),
        }
        rest = &rest[open + length..];
    }
    join(rest, out);
}

/// The length of the placeholder at the start of `text`, including its closing brace.
fn placeholder_length(text: &str) -> Option<usize> {
    let mut depth = 0;
    let end = text.bytes().position(|byte| {
        match byte {
            b'{' => depth += 1,
            b'}' => depth -= 1,
            _ => {}
        }
        depth == 0
    });
    end.map(|last| last + 1)
}

/// Appends `text` to `out`. Chinese texts have spaces around names and numbers, but not between two
/// Chinese characters or next to full-width punctuation, so those spaces are dropped.
fn join(text: &str, out: &mut String) {
    let (before, after) = (out.trim_end_matches(' '), text.trim_start_matches(' '));
    let is_tight = match (before.chars().next_back(), after.chars().next()) {
        (Some(before), Some(after)) => {
            is_ideograph(before) && is_ideograph(after)
                || is_full_width(before)
                || is_full_width(after)
        }
        _ => false,
    };
    if is_tight {
        out.truncate(before.len());
    }
    out.push_str(if is_tight { after } else { text });
}

pub fn is_ideograph(char: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&char)
}

fn is_full_width(char: char) -> bool {
    matches!(char, '\u{3001}'..='\u{303f}' | '\u{ff01}'..='\u{ff5e}')
}

/// Formats a number with thousands separators: `1,046`.
pub fn count(number: impl TryInto<i128>) -> String {
    let number: i128 = number.try_into().unwrap_or(i128::MAX);
    let digits = number.unsigned_abs().to_string();
    let mut out = String::with_capacity(digits.len() + 4);
    if number < 0 {
        out.push('−');
    }
    for (i, digit) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// A size with at most one decimal, such as `1.5 MB`.
pub fn bytes(bytes: u64) -> String {
    let power = (bytes.max(1).ilog10() / 3).min(3);
    let tenths = (bytes.saturating_mul(20) / 1_000_u64.pow(power)).div_ceil(2);
    let unit = ["B", "kB", "MB", "GB"][power as usize];
    match tenths % 10 {
        0 => format!("{} {unit}", count(tenths / 10)),
        rest => format!("{}.{rest} {unit}", count(tenths / 10)),
    }
}

#[cfg(test)]
mod tests {
    use super::{count, fill};

    #[test]
    fn thousands_are_separated() {
        assert_eq!(count(0), "0");
        assert_eq!(count(999), "999");
        assert_eq!(count(1_046), "1,046");
        assert_eq!(count(-1_234_567), "−1,234,567");
        assert_eq!(count(u64::MAX), "18,446,744,073,709,551,615");
    }

    #[test]
    fn placeholders_are_filled_in_any_order() {
        assert_eq!(fill("{1} after {0}", &["a", "b"]), "b after a");
        assert_eq!(fill("nothing to fill", &[]), "nothing to fill");
        assert_eq!(fill("{7}", &["a"]), "");
        assert_eq!(fill("a { b", &[]), "a { b");
    }

    #[test]
    fn no_space_separates_chinese_characters() {
        assert_eq!(fill("{0} 在 {1} 崩溃", &["它", "4 s"]), "它在 4 s 崩溃");
        assert_eq!(fill("{0} 崩溃，{1}", &["broker 1", "{0}"]), "broker 1 崩溃，{0}");
        assert_eq!(fill("因此 {0}，而 {1}", &["broker 2", "3"]), "因此 broker 2，而 3");
    }

    #[test]
    fn one_and_many() {
        let template = "{0|{0} record of {1} is|{0} records of {1} are} lost";
        assert_eq!(fill(template, &["1", "web"]), "1 record of web is lost");
        assert_eq!(fill(template, &["1,046", "web"]), "1,046 records of web are lost");
    }
}
