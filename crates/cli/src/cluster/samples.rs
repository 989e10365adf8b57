//! The files that a script's producers give a program as their records' values.

use crate::failure::Failure;
use crate::files;
use bytes::Bytes;
use highwater_live::Ids;
use std::fs::File;
use std::path::Path;

/// A producer's usual `max.request.size`, less a record's overhead.
const SIZE_MAX: usize = 1_000_000;

/// A name in a `script` is looked up beside that file first. The script may be a stranger's, so it
/// can only name files in its own folder or in the current one.
pub fn read(name: &str, script: Option<&str>) -> Result<Bytes, Failure> {
    let beside = script.and_then(|script| Some(Path::new(script).parent()?.join(name)));
    let path = beside.filter(|path| path.exists()).unwrap_or_else(|| name.into());
    if let Some(script) = script.filter(|_| path.exists()) {
        let folders = [Path::new(script).parent().filter(|it| it.exists()), Some(Path::new("."))];
        let (own, mut folders) = (files::resolve(&path)?, folders.into_iter().flatten());
        if !folders.any(|folder| files::resolve(folder).is_ok_and(|it| own.starts_with(it))) {
            let message = format!("{script} names {name}, which is outside its folder");
            return Err(Failure::new(message, "copy the sample beside the script"));
        }
    }
    let read = File::open(&path).and_then(|file| files::read_at_most(file, SIZE_MAX));
    let help = "a sample is a file with one record's value, such as {\"order\": \"{id}\"}";
    let bytes = read.map_err(|error| Failure::new(format!("can't read {name}: {error}"), help))?;
    let bytes = bytes
        .ok_or_else(|| Failure::new(format!("{name} has more than {SIZE_MAX} bytes"), help))?;
    // An editor adds a mark at the start of a text, and ends its last line.
    let is_edited =
        |text: &String| !text.contains("hw0000000000x") && Ids::has_placeholder(text.as_bytes());
    let text = files::read_text(&bytes[..]).ok().map(|text| text.normalized()).filter(is_edited);
    Ok(text.map_or_else(
        || bytes.into(),
        |text| text.strip_suffix('\n').unwrap_or(&text).to_owned().into(),
    ))
}
