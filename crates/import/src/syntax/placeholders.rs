//! `${NAME:-default}` in Compose files, and `${NAME:default}` in Spring's.

/// Defaults inside defaults, at most.
const DEPTH_MAX: usize = 8;
/// No setting or command that is read is longer, in bytes.
const LENGTH_MAX: usize = 100_000;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Dialect {
    Compose,
    Spring,
}

pub(crate) type Lookup<'a> = &'a dyn Fn(&str) -> Option<&'a str>;

/// Fills in what is known. A placeholder without a value stays as it is.
pub(crate) fn fill(text: &str, dialect: Dialect, lookup: Lookup) -> String {
    fill_within(text, dialect, lookup, DEPTH_MAX)
}

fn fill_within(text: &str, dialect: Dialect, lookup: Lookup, depth: usize) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some(start) = rest.find('$').filter(|_| depth > 0 && out.len() < LENGTH_MAX) {
        out.push_str(&rest[..start]);
        let after = &rest[start + 1..];
        let (length, value) = if after.starts_with('{') {
            let Some(end) = closing(after) else { return out + &rest[start..] };
            let value = choose(&after[1..end], dialect, lookup, depth - 1);
            (end + 1, value)
        } else if after.starts_with('$') {
            (1, Some("$".to_owned()))
        } else {
            let end = name_length(after);
            (end, lookup(&after[..end]).filter(|_| dialect == Dialect::Compose).map(str::to_owned))
        };
        out.push_str(value.as_deref().unwrap_or(&rest[start..=start + length]));
        rest = &after[length..];
    }
    out + rest
}

/// The name in a text that is one placeholder and nothing else.
pub(crate) fn only_name(text: &str) -> Option<&str> {
    let after = text.strip_prefix('$')?;
    match after.strip_prefix('{') {
        Some(inner) => (closing(after)? + 1 == after.len()).then(|| &inner[..name_length(inner)]),
        None => (name_length(after) == after.len()).then_some(after),
    }
}

fn name_length(text: &str) -> usize {
    text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len())
}

/// Where the brace that begins `text` is closed.
fn closing(text: &str) -> Option<usize> {
    let mut open = 0;
    text.bytes().position(|byte| {
        open += i32::from(byte == b'{') - i32::from(byte == b'}');
        open == 0
    })
}

/// The value of what stands between the braces.
fn choose(inner: &str, dialect: Dialect, lookup: Lookup, depth: usize) -> Option<String> {
    let filled = |text| fill_within(text, dialect, lookup, depth);
    if dialect == Dialect::Spring {
        let (name, default) = inner.split_once(':').map_or((inner, None), |(a, b)| (a, Some(b)));
        // Another property's placeholders are filled in once, so that a chain can't multiply.
        let other = lookup(name).map(|value| fill_within(value, dialect, &|_| None, depth));
        return other.or(default.map(filled));
    }
    let (name, rest) = inner.split_at(name_length(inner));
    let value = lookup(name).filter(|value| !(value.is_empty() && rest.starts_with(':')));
    match rest.strip_prefix(':').unwrap_or(rest).split_at_checked(1) {
        Some(("-", default)) => Some(value.map_or_else(|| filled(default), str::to_owned)),
        Some(("+", other)) => Some(value.map_or_else(String::new, |_| filled(other))),
        _ => value.map(str::to_owned),
    }
}
