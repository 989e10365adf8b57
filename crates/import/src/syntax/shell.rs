//! Calls of a program in a shell's text. Nothing is expanded or run.

use super::placeholders::{self, Dialect};
use super::{Entry, lines};
use crate::setup::Place;

#[derive(Clone, Debug)]
pub(crate) struct Word {
    pub text: String,
    pub place: Place,
}

/// Each call of one of `programs`: its name, then its arguments. A line that starts with an option
/// continues the call even without a backslash, which YAML makes needless.
pub(crate) fn calls(text: &str, start: Place, programs: &[&str]) -> Vec<Vec<Word>> {
    let mut calls: Vec<Vec<Word>> = Vec::new();
    let (mut is_open, mut continues) = (false, false);
    for (place, line) in lines(text, start) {
        let line = line.trim();
        is_open &= continues || line.starts_with('-');
        continues = line.ends_with('\\');
        if !is_open && !programs.iter().any(|program| line.contains(program)) {
            continue;
        }
        for word in words(line.trim_end_matches('\\'), programs) {
            let (text, ends) = without_operators(&word);
            let word = Word { text: text.to_owned(), place };
            if is_program(text, programs) && !(is_open && is_value(calls.last())) {
                calls.push(vec![word]);
                is_open = true;
            } else if ["&&", "||", "|", "&", "<", ">"].contains(&text) {
                is_open = false;
            } else if let Some(call) = calls.last_mut().filter(|_| is_open) {
                call.push(word);
            }
            is_open &= !ends;
        }
    }
    calls
}

/// A word without the `;` or the brackets of a subshell, and whether it ends its call.
fn without_operators(word: &str) -> (&str, bool) {
    let word = word.trim_start_matches('(');
    let text = match word.contains('(') || word.starts_with('&') {
        true => word.trim_end_matches(';'),
        false => word.trim_end_matches([';', ')', '&']),
    };
    (text, text.len() < word.len())
}

/// Whether the next word of a call is the value of a short option, as in `-t kcat`.
fn is_value(call: Option<&Vec<Word>>) -> bool {
    let last = call.and_then(|call| call.last());
    last.is_some_and(|word| word.text.starts_with('-') && word.text.len() == 2)
}

/// Also with a folder, an extension or an image's tag.
fn is_program(word: &str, programs: &[&str]) -> bool {
    let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
    programs.contains(&name.split(['.', ':']).next().unwrap_or(name))
}

fn words(line: &str, programs: &[&str]) -> Vec<String> {
    let plain = |text: &str| -> Vec<String> {
        text.split_whitespace().map(|word| word.replace(['"', '\''], "")).collect()
    };
    // A `#` before a call is root's prompt only if something stands before it.
    let line = line.split_once("]# ").map_or(line, |(_, command)| command);
    if line.starts_with('#') {
        return Vec::new();
    }
    // A quote may be closed on another line, or hold a whole call: `sh -c "..."`.
    let holds_call = |word: &str| word.split(' ').any(|word| is_program(word, programs));
    let words = shlex::split(line).unwrap_or_else(|| plain(line)).into_iter();
    words.flat_map(|word| if holds_call(&word) { plain(&word) } else { vec![word] }).collect()
}

/// The values of a long option, written as `--name value` or `--name=value`.
pub(crate) fn options(call: &[Word], name: &str) -> Vec<Entry> {
    let value = |(index, word): (usize, &Word)| match word.text.strip_prefix(name)? {
        "" => call.get(index + 1).map(|next| Entry::new(name, &next.text, next.place)),
        rest => Some(Entry::new(name, rest.strip_prefix('=')?, word.place)),
    };
    call.iter().enumerate().filter_map(value).collect()
}

/// The words that `$name` stands for, if a `for` loop of the text lists them.
pub(crate) fn loop_values<'a>(text: &'a str, variable: &str) -> Option<Vec<&'a str>> {
    let name = placeholders::only_name(variable)?;
    let list = text.split_once(&format!("for {name} in "))?.1.split([';', '\n']).next()?;
    let words = list.split_whitespace().map(|word| word.trim_matches(['"', '\'']));
    (!list.contains(['$', '`', '*', '{'])).then(|| words.collect())
}

/// The variables that a text sets at the start of a line, with `export` or without.
pub(crate) fn assignments(text: &str, start: Place) -> Vec<Entry> {
    let is_name = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let variable = |(place, line): (Place, &str)| {
        let entry = Entry::split(line.trim().trim_start_matches("export "), place)?;
        let value = entry.value.split(" #").next()?.trim().trim_matches(['"', '\'']);
        is_name(&entry.key).then(|| entry.with_value(value))
    };
    lines(text, start).filter_map(variable).collect()
}

/// The variables that `export` sets anywhere in a text.
pub(crate) fn exports(text: &str, start: Place) -> Vec<Entry> {
    let of_line = |(place, line): (Place, &str)| {
        let variable = |rest: &str| {
            let entry = Entry::split(rest.split([' ', ';', '&']).next()?, place)?;
            Some(entry.with_value(entry.value.trim_matches(['"', '\''])))
        };
        line.split("export ").skip(1).filter_map(variable).collect::<Vec<_>>()
    };
    let code = lines(text, start).filter(|(_, line)| !line.trim_start().starts_with('#'));
    code.flat_map(of_line).collect()
}

/// The values of an option that takes `key=value`.
pub(crate) fn pairs(call: &[Word], name: &str) -> Vec<Entry> {
    options(call, name).iter().filter_map(|pair| Entry::split(&pair.value, pair.place)).collect()
}

/// If a shell script has here-documents, as for `kubectl apply -f - <<EOF`: those with YAML, as
/// the documents of one text. Every line stays where it is.
pub(crate) fn here_documents(text: &str) -> Option<String> {
    let end_word = |line: &'_ str| {
        let word = line.split_once("<<")?.1.trim_start_matches(['-', ' ', '"', '\'']);
        let word = word.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next()?;
        (!word.is_empty() && !line.trim_start().starts_with('#')).then(|| word.to_owned())
    };
    if !text.contains("<<") {
        return None;
    }
    let (mut kept, mut end, mut found) = (String::new(), None, false);
    let mut is_yaml = None;
    for line in text.lines() {
        match &end {
            // In a YAML block, such as a Compose file's command, the end would be indented.
            Some(word) if line.trim_end() == word => (end, found) = (None, true),
            Some(_) if line.trim().is_empty() || line.trim_start().starts_with('#') => {}
            Some(_) if *is_yaml.get_or_insert_with(|| begins_yaml(line.trim())) => {
                kept.push_str(line)
            }
            Some(_) => {}
            None => {
                (end, is_yaml) = (end_word(line), None);
                kept.push_str(if end.is_some() { "---" } else { "" });
            }
        }
        kept.push('\n');
    }
    found.then_some(kept)
}

/// The option with the value of the shell's variable that it names, if that is set only once.
pub(crate) fn assigned(option: Entry, variables: &[Entry]) -> Entry {
    let name = placeholders::only_name(&option.value);
    let mut all = variables.iter().filter(|variable| Some(&*variable.key) == name);
    let only = all.next();
    let other = all.find(|it| only.is_some_and(|only| only.value != it.value));
    let entry =
        only.filter(|_| other.is_none()).map_or(option.clone(), |it| option.following(&it.key, it));
    let filled = entry.with_value(&placeholders::fill(&entry.value, Dialect::Compose, &|_| None));
    // `$1` is no value either, and the option says better what is missing.
    if filled.is_unresolved() || other.is_some() { option } else { filled }
}

/// The same with the variables of a script or a Makefile.
pub(crate) fn assigned_in(option: Entry, text: &str, start: Place) -> Entry {
    let variables = assignments(&text.replace("?=", "=").replace(":=", "="), start);
    assigned(option.with_value(&option.value.replace("$(", "${").replace(')', "}")), &variables)
}

/// The scripts and the properties that a text names.
pub(crate) fn paths(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| c.is_whitespace() || "\"';&|<>=()".contains(c));
    let is_file = |word: &&str| word.ends_with(".sh") || word.contains(".properties");
    words.filter(is_file).map(|word| word.trim_start_matches("./"))
}

/// Unlike a script, or a text that begins with `Usage:`.
fn begins_yaml(line: &str) -> bool {
    let key =
        line.split_once(':').map(|(key, _)| key).filter(|it| !it.eq_ignore_ascii_case("usage"));
    line.starts_with(['{', '-']) || key.is_some_and(|key| !key.contains([' ', '=', '$']))
}

/// The files that a text loads by one of `words`, such as `source`, if it also runs Compose.
/// A path loses the folder that a variable stands for.
pub(crate) fn loaded<'a>(text: &'a str, words: &[&str]) -> Vec<&'a str> {
    let text = if text.contains("compose ") { text } else { "" };
    let mut paths = Vec::new();
    for line in text.lines().filter(|it| !it.trim_start().starts_with('#')) {
        let all = line.split([' ', '\t', '=', ';', '"', '\'']).filter(|it| !it.is_empty());
        let named = all.clone().zip(all.skip(1)).filter(|(word, _)| words.contains(word));
        paths.extend(named.filter_map(|(_, path)| match path.rsplit_once('$') {
            Some((_, rest)) => Some(rest.split_once('/')?.1),
            None => Some(path),
        }));
    }
    paths
}

/// A word as a shell takes it. An empty one is the working folder.
pub(crate) fn quoted(word: &str) -> String {
    shlex::try_quote(if word.is_empty() { "." } else { word }).unwrap_or_default().into_owned()
}

/// A command whose output is drilled, as code in a message.
pub(crate) fn drilled(command: &str) -> String {
    format!("`{command} | highwater drill -`")
}
