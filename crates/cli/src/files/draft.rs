//! The file that holds new contents until they replace the old ones.
//!
//! A draft is locked while its process lives. So the next call that writes into a folder knows the
//! drafts that a killed call has left there, and removes them.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use tempfile::NamedTempFile;

const PREFIX: &str = ".highwater-draft-";

/// The folders that this process has cleared.
static CLEARED: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());

/// A hidden file beside `path` with its new contents, safely on disk.
pub(crate) fn hidden(path: &Path, bytes: &[u8]) -> io::Result<NamedTempFile> {
    let folder = path.parent().unwrap_or(path);
    if CLEARED.lock().is_ok_and(|mut all| all.insert(folder.to_owned())) {
        // If the folder is missing, this says so. tempfile's own error would name the draft.
        fs::metadata(folder)?;
        clear(folder);
    }
    loop {
        let draft = beside(path, PREFIX, bytes)?;
        // Another process can have removed it in the instant before it was locked.
        if draft.path().exists() {
            return Ok(draft);
        }
    }
}

/// The same in plain sight, for a file that is overwritten in place. If the tool is killed
/// meanwhile, this can be the only whole copy, so no later call removes it.
pub(crate) fn visible(path: &Path, bytes: &[u8]) -> io::Result<NamedTempFile> {
    beside(path, "highwater-unsaved-", bytes)
}

fn beside(path: &Path, prefix: &str, bytes: &[u8]) -> io::Result<NamedTempFile> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    if !path.exists() {
        // The mode of any new file, before the umask. Otherwise only the owner can read a draft.
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    }
    let mut draft = builder.prefix(prefix).tempfile_in(path.parent().unwrap_or(path))?;
    // Where a file system has no locks, `clear` gets none either, and removes nothing.
    let _ = draft.as_file().lock();
    draft.write_all(bytes)?;
    draft.as_file().sync_all()?;
    Ok(draft)
}

fn clear(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with(PREFIX)
            && entry.file_type().is_ok_and(|kind| kind.is_file())
            && let Ok(file) = File::open(entry.path())
            && file.try_lock().is_ok()
        {
            // A draft that can't be removed must not stop the work.
            let _ = fs::remove_file(entry.path());
        }
    }
}
