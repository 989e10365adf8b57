//! Finds the logs in folders, and reads them as streams.

use crate::failure::Failure;
use crate::files::ReadError;
use crate::progress::{self, Stage};
use crate::terminal;
use highwater_incident::{Logs, Reader, START_MAX, is_wanted, looks_like_log};
use highwater_scenario::Lang;
use highwater_words::texts;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

const PIECE: usize = 256 * 1024;

/// Adds a folder's files in the order of their paths, and the folders that can't be listed: reading
/// those then fails too. `seen` has the real paths so far, since links can loop.
fn walk(folder: &Path, seen: &mut BTreeSet<PathBuf>, found: &mut Vec<PathBuf>) {
    let listed = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let (Ok(mut entries), Ok(real)) = (listed, fs::canonicalize(folder)) else {
        return found.push(folder.to_owned());
    };
    entries.sort_by_cached_key(fs::DirEntry::file_name);
    for entry in entries {
        let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
        let target =
            entry.file_type().is_ok_and(|it| it.is_symlink()).then(|| fs::canonicalize(&path).ok());
        let is_read = !name.starts_with('.') && (is_wanted(&name) || path.is_dir());
        if !is_read || !seen.insert(target.flatten().unwrap_or_else(|| real.join(&name))) {
            continue;
        }
        match fs::metadata(&path) {
            Ok(kind) if kind.is_dir() => walk(&path, seen, found),
            Ok(kind) if !kind.is_file() => {}
            // A broken link matters only if it led to a log.
            Err(_) if !name.contains(".log") => {}
            _ => found.push(path),
        }
    }
}

/// Whether a path is a log, or a folder with one.
pub(crate) fn has_logs(path: &Path) -> bool {
    let is_log = |path: &Path| {
        let mut start = Vec::new();
        let read =
            File::open(path).and_then(|file| file.take(START_MAX as u64).read_to_end(&mut start));
        read.is_ok() && looks_like_log(&start)
    };
    if path.is_dir() {
        let mut found = Vec::new();
        walk(path, &mut BTreeSet::new(), &mut found);
        // The names in a Java library can look like those of logs.
        found.retain(|path| path.extension().is_none_or(|it| it != "jar"));
        return found.iter().any(|path| is_log(path));
    }
    // Scripts and lessons can quote a log.
    let is_own = path.extension().is_some_and(|it| it == "hw" || it == "md");
    path.is_file() && !is_own && is_log(path)
}

/// Reads what can be read, and says whether that was all. Fails if it was nothing.
pub(crate) fn read(arguments: &[String], lang: Lang) -> Result<(Logs, bool), Failure> {
    let (mut paths, mut seen, mut failed) = (Vec::new(), BTreeSet::new(), Vec::new());
    let mut report = |path: &Path, result: io::Result<()>| {
        if let Err(error) = result {
            ReadError::Io(error).about(&path.to_string_lossy(), lang).report();
            failed.push(path.to_string_lossy().into_owned());
        }
    };
    for path in arguments.iter().map(Path::new) {
        match path.is_dir() {
            true => walk(path, &mut seen, &mut paths),
            false => paths.push(path.to_owned()),
        }
    }
    if arguments.iter().all(|argument| argument != "-") {
        progress::start(lang);
    }
    let bytes = paths.iter().filter_map(|path| Some(fs::metadata(path).ok()?.len())).sum();
    let stage = Stage::new(texts(lang).incident.reading, bytes);
    let (mut reader, mut done, mut piece) = (Reader::default(), 0, vec![0; PIECE]);
    let mut stream = |name: &str, from: &mut dyn Read| {
        reader.open(&terminal::name(name));
        loop {
            match from.read(&mut piece) {
                Ok(0) => return Ok(()),
                Ok(count) => {
                    reader.push(&piece[..count]);
                    done += count as u64;
                    stage.set(done);
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
    };
    for path in &paths {
        let result = match path.as_os_str() == "-" {
            true => stream("<stdin>", &mut io::stdin().lock()),
            false => File::open(path).and_then(|mut it| stream(&path.to_string_lossy(), &mut it)),
        };
        report(path, result);
    }
    failed.iter().for_each(|name| reader.miss(&terminal::name(name)));
    if !failed.is_empty() && done == 0 {
        Err(Failure::Reported)
    } else {
        Ok((reader.finish(), failed.is_empty()))
    }
}
