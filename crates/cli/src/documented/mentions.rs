//! Finds the tool's commands and flags in Markdown.

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

const TOOL: &str = "highwater";

/// Each has its words, without the tool's name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Mention {
    /// A call in a block, which a reader can copy.
    Call(Vec<String>),
    /// A command in a sentence, such as `highwater site --single` or `drill --diff`.
    Part(Vec<String>),
    /// Flags in a sentence, without their command.
    Flags(Vec<String>),
    /// A call that a shell can't split into words.
    Unreadable(String),
}

/// `commands` are the names of the tool's commands.
pub(crate) fn in_document(markdown: &str, commands: &[&str]) -> Vec<Mention> {
    let mut found = Vec::new();
    let mut block = None;
    for event in Parser::new(markdown) {
        match event {
            Event::Code(code) => found.extend(in_inline_code(&code, commands)),
            // In a script, `highwater 1` is the version of the language.
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info)))
                if info.split(' ').next() == Some("hw") => {}
            Event::Start(Tag::CodeBlock(_)) => block = Some(String::new()),
            Event::Text(text) => block.iter_mut().for_each(|block| block.push_str(&text)),
            Event::End(TagEnd::CodeBlock) => {
                let lines = joined_lines(&block.take().unwrap_or_default());
                found.extend(lines.iter().flat_map(|line| in_line(line, Mention::Call)));
            }
            _ => {}
        }
    }
    found
}

fn in_inline_code(code: &str, commands: &[&str]) -> Vec<Mention> {
    let words = shlex::split(code).unwrap_or_default();
    match &words[..] {
        [tool, version] if tool == TOOL && version.parse::<u32>().is_ok() => Vec::new(),
        [first, ..] if is_flag(first) => vec![Mention::Flags(words)],
        [first, rest @ ..]
            if commands.contains(&first.as_str()) && rest.iter().any(|word| is_flag(word)) =>
        {
            vec![Mention::Part(words)]
        }
        _ => in_line(code, Mention::Part),
    }
}

fn is_flag(word: &str) -> bool {
    word.starts_with('-') && word.trim_start_matches('-').starts_with(char::is_alphabetic)
}

/// A line goes on after a backslash, and in YAML's folded text with a line that begins with a flag.
fn joined_lines(block: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for line in block.replace("\\\n", " ").lines().map(str::trim) {
        match lines.last_mut() {
            Some(last) if is_flag(line) => *last = format!("{last} {line}"),
            _ => lines.push(line.to_owned()),
        }
    }
    lines
}

/// The calls in a line of a shell, of a program or of the tool's own output.
fn in_line(line: &str, mention: fn(Vec<String>) -> Mention) -> Vec<Mention> {
    // A program's list of arguments: `["highwater", "cluster"]`.
    if let Some((_, list)) = line.split_once(&format!("\"{TOOL}\", ")) {
        let arguments = list.split([']', ')']).next().unwrap_or_default().replace("\", ", "\" ");
        return in_shell(&format!("{TOOL} {arguments}"), mention);
    }
    for (start, _) in line.match_indices(&format!("{TOOL} ")) {
        let (before, call) = line.split_at(start);
        match before.chars().last() {
            None | Some(' ' | '\t') => return in_shell(call, mention),
            Some(quote @ ('\'' | '"' | '`')) => {
                let (quoted, rest) = call.split_once(quote).unwrap_or((call, ""));
                let inner = if quote == '`' { Mention::Part } else { mention };
                return [in_shell(quoted, inner), in_line(rest, mention)].concat();
            }
            Some('(') => return in_shell(call.split(')').next().unwrap_or(call), mention),
            // The end of a path or of another name.
            Some(_) => {}
        }
    }
    Vec::new()
}

/// The calls between a line's pipes, redirections and semicolons.
fn in_shell(line: &str, mention: fn(Vec<String>) -> Mention) -> Vec<Mention> {
    let Some(words) = shlex::split(&line.replace("; ", " ; ")) else {
        return vec![Mention::Unreadable(line.to_owned())];
    };
    let is_operator =
        |word: &String| word.starts_with(['|', '&', ';', '<', '>']) || word.starts_with("2>");
    let calls = words.split(is_operator).filter_map(|command| match command {
        [program, arguments @ ..] if program == TOOL && !arguments.is_empty() => Some(arguments),
        _ => None,
    });
    calls.map(|arguments| mention(arguments.to_vec())).collect()
}

#[test]
fn commands_are_found_in_every_form() {
    let markdown = r#"
Use `highwater site --single`, `drill --diff` or `--at TIME`, but not `highwater 1` or `helm --set`.

```sh
seq 9 | parallel highwater search a.hw \
  --out 'my parts' > log && highwater search merge parts; echo $? # highwater is done
cargo build # writes target/highwater quickly
```

```yaml
- >-
  highwater run a.hw
  --json
- sh 'highwater check a.hw'
- ["highwater", "open"]
```

```hw
highwater 1
```
"#;
    let words = |text: &str| shlex::split(text).unwrap();
    let expected = [
        Mention::Part(words("site --single")),
        Mention::Part(words("drill --diff")),
        Mention::Flags(words("--at TIME")),
        Mention::Call(words("search a.hw --out 'my parts'")),
        Mention::Call(words("search merge parts")),
        Mention::Call(words("run a.hw --json")),
        Mention::Call(words("check a.hw")),
        Mention::Call(words("open")),
    ];
    assert_eq!(in_document(markdown, &["drill"]), expected);
}
