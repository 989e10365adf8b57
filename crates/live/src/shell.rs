//! Runs one of the user's shell commands.

use crate::child::{self, Group};
use highwater_scenario::secrets;
use highwater_words::{Lang, texts};
use std::ffi::OsString;
use std::io::{self, Read, Seek};
use std::process::Stdio;
use std::time::Duration;
use tokio::time::timeout;

const OUTPUT_MAX: u64 = 256 << 20;
/// Characters of a program's line that are quoted.
const QUOTE_MAX: usize = 200;

#[derive(Clone)]
pub(crate) struct Shell {
    variables: Vec<(&'static str, OsString)>,
    lang: Lang,
    /// Whether processes may outlive their command, as a database does that it starts.
    allows_daemons: bool,
}

impl Shell {
    pub(crate) fn new(lang: Lang) -> Shell {
        Shell { variables: Vec::new(), lang, allows_daemons: false }
    }

    pub(crate) fn with(&self, variable: &'static str, value: impl Into<OsString>) -> Shell {
        let mut new = self.clone();
        new.variables.push((variable, value.into()));
        new
    }

    pub(crate) fn allowing_daemons(&self) -> Shell {
        Shell { allows_daemons: true, ..self.clone() }
    }

    /// Gives the command's output, or says how it failed.
    pub(crate) async fn run(&self, line: &str, limit: Duration) -> Result<Vec<u8>, String> {
        let run = async {
            let (mut output, mut errors) = (tempfile::tempfile()?, tempfile::tempfile()?);
            let mut shell = child::shell(line);
            shell.envs(self.variables.iter().cloned());
            shell.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(errors.try_clone()?);
            let status = match self.allows_daemons {
                true => child::detached(&mut shell).kill_on_drop(true).status().await?,
                false => Group::apart(&mut shell, None)?.wait().await?,
            };
            let (file, mut bytes) =
                (if status.success() { &mut output } else { &mut errors }, Vec::new());
            file.rewind()?;
            if file.take(OUTPUT_MAX).read_to_end(&mut bytes)? as u64 == OUTPUT_MAX {
                return Err(io::ErrorKind::FileTooLarge.into());
            }
            io::Result::Ok((status, bytes))
        };
        match timeout(limit, run).await {
            Ok(Ok((status, output))) if status.success() => Ok(output),
            Ok(Ok((status, errors))) => Err(format!("{status}{}", ends_of(&errors))),
            Ok(Err(error)) => Err(error.to_string()),
            Err(_) => Err(texts(self.lang).service.took_too_long(&limit.as_secs().to_string())),
        }
    }
}

/// The first and the last line. Python begins with its stack, and Java ends with it.
fn ends_of(errors: &[u8]) -> String {
    let errors = String::from_utf8_lossy(errors);
    let mut lines = errors.lines().map(str::trim).filter(|line| !line.is_empty()).map(quoted);
    match (lines.next(), lines.next_back()) {
        (Some(first), Some(last)) => format!("; {first} … {last}"),
        (Some(only), None) => format!("; {only}"),
        (None, _) => String::new(),
    }
}

/// A line of somebody's output, fit to stand in a report.
pub(crate) fn quoted(line: &str) -> String {
    let masked = secrets::mask_in_file(line);
    let mut characters = masked.chars();
    let start: String = characters.by_ref().take(QUOTE_MAX).collect();
    if characters.next().is_some() { start + "…" } else { start }
}
