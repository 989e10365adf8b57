//! Standard output and standard error. Scripts, lessons and file names come from strangers, so
//! nothing that is written here can control a terminal.

use crate::paint::{self, Paint};
use crate::progress;
use anstream::AutoStream;
use std::io::{self, BufWriter, IsTerminal, LineWriter, Write};
use std::path::Path;

/// A stream that replaces control characters, and turns the marks of [`Paint`] into colours.
pub(crate) struct Output {
    stream: Box<dyn Write>,
    paint: Paint,
    is_terminal: bool,
}

pub(crate) fn stdout() -> Output {
    let is_terminal = io::stdout().is_terminal();
    let stream: Box<dyn Write> = match is_terminal {
        true => Box::new(LineWriter::new(AboveProgress(AutoStream::always(io::stdout())))),
        false => Box::new(BufWriter::new(UntilClosed(io::stdout()))),
    };
    Output { stream, paint: Paint::of_stdout(), is_terminal }
}

/// Writes to standard error. A message that can't be written must not stop the work.
pub(crate) fn complain(text: &str) {
    let text = safe(text, Paint::of_stderr());
    let _ = AboveProgress(AutoStream::always(io::stderr())).write_all(text.as_bytes());
}

impl Output {
    /// Writes a whole script. A file or a pipe gets it unchanged.
    pub(crate) fn write_script(&mut self, text: &str) -> io::Result<()> {
        if self.is_terminal { self } else { &mut self.stream as &mut dyn Write }
            .write_all(text.as_bytes())
    }
}

impl Write for Output {
    /// Callers write whole strings, so no character is split between two calls.
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.stream.write_all(safe(&String::from_utf8_lossy(bytes), self.paint).as_bytes())?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}

/// Whether a terminal would act on a character, or reorder the text around it.
fn is_unsafe(character: char) -> bool {
    character.is_control() && !matches!(character, '\n' | '\t')
        || matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
        || paint::is_mark(character)
}

fn safe(text: &str, paint: Paint) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match paint.escape(character) {
            Some(escape) => out.push_str(escape),
            None if is_unsafe(character) => out.push(char::REPLACEMENT_CHARACTER),
            None => out.push(character),
        }
    }
    out
}

/// Discards what is written once the reader has gone, as `head` does. So the command goes on, and
/// ends with its own status.
pub(crate) struct UntilClosed<W>(pub W);

impl<W: Write> Write for UntilClosed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write(bytes).or_else(|error| unless_closed(error).map(|()| bytes.len()))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush().or_else(unless_closed)
    }
}

fn unless_closed(error: io::Error) -> io::Result<()> {
    if error.kind() == io::ErrorKind::BrokenPipe { Ok(()) } else { Err(error) }
}

/// Hides the progress bar while it writes.
struct AboveProgress<W>(W);

impl<W: Write> Write for AboveProgress<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        progress::hidden(|| self.0.write_all(bytes).and_then(|()| self.0.flush()))?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// A file's name for a message. It stays in its line, and doesn't begin as a command to CI does.
pub(crate) fn name(path: impl AsRef<Path>) -> String {
    let name = path.as_ref().to_string_lossy().replace('\n', "\\n");
    if name.trim_start().starts_with("::") { format!("./{name}") } else { name }
}

/// A path as one argument for the reader's shell.
pub(crate) fn quoted(path: &str) -> String {
    let path = if path.starts_with('-') { format!("./{path}") } else { path.to_owned() };
    let is_plain =
        |c: char| c.is_alphanumeric() || "-_./:".contains(c) || cfg!(windows) && c == '\\';
    if path.contains('\n') {
        // A line break would let the name begin a line of its own.
        format!("$'{}'", path.replace('\\', r"\\").replace('\'', r"\'").replace('\n', r"\n"))
    } else if path.chars().all(is_plain) {
        path
    } else {
        word(&path)
    }
}

/// Any text as one argument.
pub(crate) fn word(text: &str) -> String {
    match cfg!(windows) {
        true => windows_word(text),
        false => shlex::try_quote(text).map_or_else(|_| text.to_owned(), Into::into),
    }
}

/// `cmd` and PowerShell both read two quotes as one. Backslashes escape only before a quote.
fn windows_word(text: &str) -> String {
    let parts = text.split('"').map(|part| {
        let backslashes = &part[part.trim_end_matches('\\').len()..];
        format!("\"{part}{backslashes}\"")
    });
    parts.collect()
}

#[test]
fn a_word_for_windows_keeps_its_quotes_and_its_last_backslash() {
    assert_eq!(windows_word(r#"psql -c "table t""#), r#""psql -c ""table t""""#);
    assert_eq!(windows_word(r"C:\my files\"), r#""C:\my files\\""#);
}
