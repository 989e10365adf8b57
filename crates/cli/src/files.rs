//! The one way in which the tool reads and writes files.
//!
//! A file is written whole or not at all, and only if it still holds what the caller saw in it. It
//! keeps its mode, owner and links.

mod draft;

use crate::failure::Failure;
use crate::terminal::{self, UntilClosed};
use highwater_scenario::Lang;
use highwater_scenario::text::{FILE_MAX, Text, TextError};
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, ErrorKind, Read, Seek, Write};
use std::path::{Component, Path, PathBuf};

/// A text file as it was when it was read.
#[derive(Debug)]
pub(crate) struct TextFile {
    pub path: PathBuf,
    pub text: Text,
}

#[derive(Debug)]
pub(crate) enum ReadError {
    Io(io::Error),
    Text(TextError),
}

/// Why a file was left as it is.
#[derive(Debug)]
pub(crate) enum WriteError {
    ReadOnly,
    /// Another program has changed, created or removed it.
    Changed,
    /// Highwater didn't make it.
    Foreign,
    Io(io::Error),
}

impl TextFile {
    pub(crate) fn read(path: &Path) -> Result<TextFile, ReadError> {
        let text = read_text(File::open(path).map_err(ReadError::Io)?)?;
        Ok(TextFile { path: path.to_owned(), text })
    }

    /// Replaces the text, in the file's encoding and with its line ends.
    pub(crate) fn replace(&self, text: &str) -> Result<(), WriteError> {
        self.replace_raw(&self.text.with_line_ends(text))
    }

    /// The same for a text that already has its line ends.
    pub(crate) fn replace_raw(&self, raw: &str) -> Result<(), WriteError> {
        write(&self.path, &self.text.encode(raw), Some(&self.text.encode(self.text.raw())))
    }
}

pub(crate) fn read_text(from: impl Read) -> Result<Text, ReadError> {
    let mut bytes = Vec::new();
    from.take(FILE_MAX as u64 + 1).read_to_end(&mut bytes).map_err(ReadError::Io)?;
    Text::decode_whole(&bytes).map_err(ReadError::Text)
}

/// `None` if there are more than `most` bytes.
pub(crate) fn read_at_most(from: impl Read, most: usize) -> io::Result<Option<Vec<u8>>> {
    let mut bytes = Vec::new();
    from.take(most as u64 + 1).read_to_end(&mut bytes)?;
    Ok((bytes.len() <= most).then_some(bytes))
}

/// Writes a file that doesn't exist yet.
pub(crate) fn create(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    write(path, bytes, None)
}

/// Opens a file that doesn't exist yet, and makes its folders. Several processes can write to it.
pub(crate) fn create_to_append(path: &Path) -> io::Result<File> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    File::options().append(true).create_new(true).open(path)
}

/// Replaces a file that still holds `old`.
pub(crate) fn replace(path: &Path, new: &[u8], old: &[u8]) -> Result<(), WriteError> {
    write(path, new, Some(old))
}

/// Writes a result of the tool. It replaces only an empty file or an earlier result, which
/// `is_ours` recognises by its text.
pub(crate) fn output(path: &Path, text: &str, is_ours: fn(&str) -> bool) -> Result<(), WriteError> {
    match fs::metadata(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => create(path, text.as_bytes()),
        Err(error) => Err(error.into()),
        // A pipe or a device such as /dev/stdout has no contents to lose.
        Ok(metadata) if !metadata.is_file() => {
            Ok(UntilClosed(File::create(path)?).write_all(text.as_bytes())?)
        }
        Ok(_) => {
            // A picture can be larger than any file that is read as input.
            let old = fs::read(path)?;
            let start = Text::decode(&old[..old.len().min(4_096)]);
            if !old.is_empty() && !is_ours(start.raw()) {
                return Err(WriteError::Foreign);
            }
            // Only the first line counts: the start can stop within a line end.
            let first = start.raw().split_inclusive('\n').next().unwrap_or_default();
            let form = Text::decode(&start.encode(first));
            write(path, &form.encode(&form.with_line_ends(text)), Some(&old))
        }
    }
}

/// The same for a result that is no text.
pub(crate) fn output_bytes(
    path: &Path,
    new: &[u8],
    is_ours: fn(&[u8]) -> bool,
) -> Result<(), WriteError> {
    match fs::metadata(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => create(path, new),
        Err(error) => Err(error.into()),
        Ok(metadata) if !metadata.is_file() => Ok(UntilClosed(File::create(path)?).write_all(new)?),
        Ok(_) => match fs::read(path)? {
            old if old.is_empty() || is_ours(&old) => replace(path, new, &old),
            _ => Err(WriteError::Foreign),
        },
    }
}

/// The same for a result that may not fit into memory. If the tool is killed meanwhile, a part of
/// it stays, so it needs a checksum.
pub(crate) fn output_in_parts(
    path: &Path,
    parts: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    is_ours: fn(&str) -> bool,
) -> Result<(), WriteError> {
    if path.is_file() || !path.exists() {
        output(path, "", is_ours)?;
    }
    let file = OpenOptions::new().append(true).open(path)?;
    Ok(parts(&mut UntilClosed(&file)).inspect_err(|_| drop(file.set_len(0)))?)
}

/// Writes `new` if the file still holds `old`, which is `None` for a file that doesn't exist.
fn write(path: &Path, new: &[u8], old: Option<&[u8]>) -> Result<(), WriteError> {
    // A symbolic link stays, and its target is written.
    let path = resolve(path)?;
    let Some(old) = old else {
        let created = draft::hidden(&path, new)?.persist_noclobber(&path).map(drop);
        return created.map_err(|failed| match failed.error.kind() {
            ErrorKind::AlreadyExists => WriteError::Changed,
            _ => failed.error.into(),
        });
    };
    if is_read_only(&path) {
        return Err(WriteError::ReadOnly);
    }
    let metadata = fs::metadata(&path).map_err(changed_if_gone)?;
    let draft = match draft::hidden(&path, new) {
        Err(error) if error.kind() == ErrorKind::PermissionDenied => None,
        draft => Some(draft?),
    };
    let can_rename = draft.as_ref().is_some_and(|draft| adopt(draft.as_file(), &metadata).is_ok());
    let draft = match draft {
        Some(_) if !can_rename => Some(draft::visible(&path, new)?),
        draft => draft,
    };
    // The comparison comes last, to leave another program as little time as possible.
    if fs::read(&path).map_err(changed_if_gone)? != old {
        return Err(WriteError::Changed);
    }
    match draft {
        Some(draft) if can_rename => draft.persist(&path).map(drop).map_err(|it| it.error.into()),
        // The draft stays until this is done: if the tool is killed meanwhile, it has the text.
        _draft => Ok(overwrite(&path, new, old)?),
    }
}

/// Gives a draft the owner and mode of the file that it replaces. Fails if renaming it would lose
/// something: the owner, or the file's other names.
#[cfg(unix)]
fn adopt(draft: &File, old: &Metadata) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt, fchown};
    if old.nlink() > 1 {
        return Err(ErrorKind::TooManyLinks.into());
    }
    fchown(draft, Some(old.uid()), Some(old.gid()))?;
    draft.set_permissions(old.permissions())
}

#[cfg(not(unix))]
fn adopt(draft: &File, old: &Metadata) -> io::Result<()> {
    draft.set_permissions(old.permissions())
}

/// Writes into the file itself. If that fails, it gets its old contents back.
fn overwrite(path: &Path, new: &[u8], old: &[u8]) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).open(path)?;
    let mut put = |bytes: &[u8]| {
        file.rewind()?;
        file.write_all(bytes)?;
        file.set_len(bytes.len() as u64)?;
        file.sync_all()
    };
    put(new).or_else(|error| put(old).and(Err(error)))
}

/// Whether a file exists and must not be written. Its mode counts for root too.
pub(crate) fn is_read_only(path: &Path) -> bool {
    let is_denied = |error: io::Error| {
        matches!(error.kind(), ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem)
    };
    fs::metadata(path).is_ok_and(|metadata| metadata.permissions().readonly())
        || OpenOptions::new().write(true).open(path).is_err_and(is_denied)
}

fn changed_if_gone(error: io::Error) -> WriteError {
    if error.kind() == ErrorKind::NotFound { WriteError::Changed } else { error.into() }
}

/// The absolute path that writing to `path` reaches, without symbolic links and `..`. The file
/// and its folders need not exist.
pub(crate) fn resolve(path: &Path) -> io::Result<PathBuf> {
    let path = std::path::absolute(path)?;
    match fs::canonicalize(&path) {
        Err(error) if error.kind() == ErrorKind::NotFound && path.parent().is_some() => {}
        found => return found,
    }
    let mut folder = resolve(path.parent().unwrap_or(&path))?;
    if let Ok(target) = fs::read_link(&path) {
        return resolve(&folder.join(target));
    }
    match path.components().next_back() {
        Some(Component::ParentDir) => drop(folder.pop()),
        name => folder.extend(name),
    }
    Ok(folder)
}

impl From<io::Error> for WriteError {
    fn from(error: io::Error) -> WriteError {
        WriteError::Io(error)
    }
}

impl ReadError {
    pub(crate) fn about(self, name: &str, lang: Lang) -> Failure {
        let name = terminal::name(name);
        match self {
            ReadError::Io(error) => format!("can't read {name}: {error}").into(),
            ReadError::Text(error) => {
                let message = format!("can't read {name}: {}", error.message(lang));
                Failure::new(message, error.help(lang))
            }
        }
    }
}

impl WriteError {
    pub(crate) fn about(self, path: &Path) -> Failure {
        let (reason, help) = match self {
            WriteError::ReadOnly => ("it is read-only".into(), "make it writable, or use a copy"),
            WriteError::Changed => {
                ("another program has changed it meanwhile".into(), "run the command again")
            }
            WriteError::Foreign => {
                ("Highwater didn't make this file".into(), "choose another name, or delete it")
            }
            WriteError::Io(error) => {
                (error.to_string(), "check the folder, its permissions and its free space")
            }
        };
        Failure::new(format!("can't write {}: {reason}", terminal::name(path)), help)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_since_the_read_stays() {
        let folder = tempfile::tempdir().expect("there is room for temporary files");
        let path = folder.path().join("a.md");
        fs::write(&path, "old\n").expect("it can be written");
        let file = TextFile::read(&path).expect("it is text");
        fs::write(&path, "old\ntheirs\n").expect("it can be written");
        assert!(matches!(file.replace("mine\n"), Err(WriteError::Changed)));
        assert!(matches!(create(&path, b"mine\n"), Err(WriteError::Changed)));
        assert_eq!(fs::read(&path).expect("it is there"), b"old\ntheirs\n");
        assert_eq!(fs::read_dir(&folder).expect("it is there").count(), 1, "no draft is left");
    }

    #[test]
    fn an_output_keeps_crlf_wherever_its_start_is_cut() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("report.txt");
        fs::write(&path, format!("a\r\n{}\r\nc\r\n", "b".repeat(4_092))).unwrap();
        output(&path, "1\n2\n3\n4\n", |_| true).unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "1\r\n2\r\n3\r\n4\r\n");
    }
}
