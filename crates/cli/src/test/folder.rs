//! Where a test keeps its scripts, logs and pictures: always in a new folder.

use crate::failure::Failure;
use crate::{files, terminal};
use highwater_live::Error;
use highwater_live::service::Keeper;
use highwater_scenario::secrets;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::{env, io};
use tempfile::TempDir;

pub(crate) struct Folder {
    own: TempDir,
    /// Whether the user has asked for it.
    is_wanted: bool,
}

impl Folder {
    pub(crate) fn new(within: Option<&Path>) -> Result<Folder, Failure> {
        let parent = within.map_or_else(env::temp_dir, Path::to_owned);
        let mut builder = tempfile::Builder::new();
        builder.prefix("highwater-test-");
        // CI may collect the files as another user.
        #[cfg(unix)]
        if within.is_some() {
            builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o777));
        }
        let own = fs::create_dir_all(&parent).and_then(|()| builder.tempdir_in(&parent));
        let own = own.map_err(|error| {
            Failure::new(
                format!("can't make a folder in {}: {error}", terminal::name(parent)),
                "name another one with --out",
            )
        })?;
        Ok(Folder { own, is_wanted: within.is_some() })
    }

    /// Gives its path if it stays.
    pub(crate) fn close(self, is_needed: bool) -> Option<PathBuf> {
        (is_needed || self.is_wanted).then(|| shown(&self.own.keep()))
    }
}

fn shown(path: &Path) -> PathBuf {
    let here = env::current_dir().ok().filter(|here| here.parent().is_some());
    here.and_then(|here| path.strip_prefix(here).ok()).unwrap_or(path).to_owned()
}

impl Keeper for Folder {
    fn create(&self, run: &str, file: &str) -> Result<(File, PathBuf), Error> {
        let path = self.own.path().join(run).join(file);
        let refusal = |error: io::Error| format!("can't write {}: {error}", terminal::name(&path));
        Ok((files::create_to_append(&path).map_err(refusal)?, shown(&path)))
    }

    fn path(&self, run: &str, file: &str) -> PathBuf {
        shown(&self.own.path().join(run).join(file))
    }

    fn again(&self, scenario: Option<&str>) -> String {
        let words = env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned());
        again(words.collect(), scenario)
    }
}

/// The call with these arguments, for one scenario. It leaves the files of this test alone.
fn again(words: Vec<String>, scenario: Option<&str>) -> String {
    let (mut words, mut kept) = (words.into_iter(), vec!["highwater".to_owned()]);
    while let Some(word) = words.next().filter(|word| word != "--") {
        match word.split_once('=').map_or(&*word, |(flag, _)| flag) {
            "--only" | "--skip" | "--jobs" | "--report" | "--out" if word.contains('=') => {}
            "--only" | "--skip" | "--jobs" | "--report" | "--out" => drop(words.next()),
            _ => kept.push(word),
        }
    }
    kept.extend(scenario.into_iter().flat_map(|name| ["--only", name]).map(str::to_owned));
    let mut previous = String::new();
    let quoted = |word: String| {
        let is_secret = previous.starts_with("--")
            && !previous.contains('=')
            && secrets::is_secret(&format!("{previous} value"));
        previous.clone_from(&word);
        let word = if is_secret { secrets::MASK.into() } else { secrets::mask_in_file(&word) };
        // zsh expands a word that begins with `=`, and PowerShell splits one at its commas.
        let is_plain =
            |c: char| c.is_alphanumeric() || "-_./:=".contains(c) || c == ',' && !cfg!(windows);
        match word.chars().all(is_plain) && !word.is_empty() && !word.starts_with('=') {
            true => word.into_owned(),
            false => terminal::word(&word),
        }
    };
    Vec::from_iter(kept.into_iter().chain(["--".to_owned()]).chain(words).map(quoted)).join(" ")
}

#[cfg(unix)]
#[test]
fn the_command_that_repeats_a_finding_keeps_all_but_the_choice_and_the_files() {
    let call = "test|--jobs|4|--only=outage|--results|\
        psql postgres://me:hunter2@db -c 'table t'|\
        --report|r.json|--|./app|--only|x|--db-password|Zq7|y";
    let words = call.split('|').map(str::to_owned).collect();
    let expected = "highwater test --results \"psql postgres://me:***@db -c 'table t'\" \
        --only evicted -- ./app --only x --db-password '***' y";
    assert_eq!(again(words, Some("evicted")), expected);
}

#[cfg(unix)]
#[test]
fn a_shell_gives_each_word_of_that_command_back() {
    let words = [
        "--app.topics[0]=orders",
        "-x y;echo z=1",
        "--$(echo a)=`echo b`",
        "=ls",
        "",
        "it's \"a\" \\ !b\n~ {c,d} *",
    ];
    let call = ["test", "--"].into_iter().chain(words).map(str::to_owned).collect();
    let line = again(call, None);
    assert!(line.contains(" '--app.topics[0]=orders' ") && line.contains(" '=ls' "), "{line}");
    let script = format!("highwater() {{ shift 2; printf '%s|' \"$@\"; }}; {line}");
    let output = std::process::Command::new("sh").args(["-c", &script]).output().expect("it runs");
    assert_eq!(String::from_utf8_lossy(&output.stdout), words.join("|") + "|");
}
