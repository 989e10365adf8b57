//! The files that a script's producers give a program as their records.

use crate::failure::Failure;
use crate::files;
use bytes::Bytes;
use highwater_live::{Ids, Key, Sample};
use std::fs::File;
use std::path::Path;

/// A producer's usual `max.request.size`, less a record's overhead.
const SIZE_MAX: usize = 1_000_000;

/// A file with this extension has a key and headers, then an empty line, and then the value.
const WHOLE_RECORD: &str = "record";
const FORMAT: &str = "write lines such as `key: {long}` or `header: type=order`, then an empty \
    line, and then the value";

/// A name in a `script` is looked up beside that file first. The script may be a stranger's, so it
/// can only name files in its own folder or in the current one.
pub(crate) fn read(name: &str, script: Option<&str>) -> Result<Sample, Failure> {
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
    let bytes: Bytes = text.map_or_else(
        || bytes.into(),
        |text| text.strip_suffix('\n').unwrap_or(&text).to_owned().into(),
    );
    match path.extension().is_some_and(|it| it.eq_ignore_ascii_case(WHOLE_RECORD)) {
        true => whole_record(name, &bytes),
        false => Ok(Sample::of_value(bytes)),
    }
}

fn whole_record(name: &str, bytes: &Bytes) -> Result<Sample, Failure> {
    let (mut key, mut headers, mut end) = (None, Vec::<(String, Bytes)>::new(), 0);
    for (number, line) in (1..).zip(bytes.split_inclusive(|byte| *byte == b'\n')) {
        end += line.len();
        let wrong = |message: &str| Failure::new(format!("{name}:{number}: {message}"), FORMAT);
        let line = String::from_utf8_lossy(line);
        let line = line.trim_start_matches('\u{feff}').trim();
        let (field, text) = line.split_once([':', '：']).unwrap_or((line, ""));
        match (&*field.trim().to_ascii_lowercase(), text.trim()) {
            _ if line.is_empty() => {
                let usual = Sample::of_value(bytes.slice(end..));
                return Ok(Sample { key: key.unwrap_or(usual.key), headers, value: usual.value });
            }
            ("key", _) if key.is_some() => return Err(wrong("a record has only one key")),
            ("key", "") => key = Some(Key::Null),
            ("key", "{long}") => key = Some(Key::Long),
            ("key", "{int}") => key = Some(Key::Int),
            ("key", text) => key = Some(Key::Text(text.to_owned().into())),
            ("header", text) => {
                let parts = text.split_once('=').filter(|(name, _)| !name.is_empty());
                let (header, value) = parts.ok_or_else(|| wrong("a header is NAME=VALUE"))?;
                if headers.iter().any(|(known, _)| known == header.trim()) {
                    return Err(wrong("an earlier header has this name"));
                }
                headers.push((header.trim().to_owned(), value.trim().to_owned().into()));
            }
            _ => return Err(wrong("this line is neither a key nor a header")),
        }
    }
    Err(Failure::new(format!("{name} has no value"), FORMAT))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &'static str) -> Option<Sample> {
        whole_record("a.record", &text.into()).ok()
    }

    #[test]
    fn a_record_has_a_key_and_headers_before_its_value() {
        let headers = vec![("type".into(), "a=b:c".into()), ("id".into(), "{id}".into())];
        assert_eq!(
            parsed("Key: {long}\r\nheader: type=a=b:c\r\nheader:id = {id}\r\n\r\nkey: 1\n\n\0"),
            Some(Sample { key: Key::Long, headers, value: "key: 1\n\n\0".into() })
        );
        assert_eq!(parsed("\n{id}"), Some(Sample::of_value("{id}".into())));
        let key = |text| parsed(text).map(|sample| sample.key);
        assert_eq!(key("key:\n\n{id}"), Some(Key::Null));
        assert_eq!(key("key: {\"a\": 1}\n\n{id}"), Some(Key::Text("{\"a\": 1}".into())));
    }

    #[test]
    fn other_lines_are_refused() {
        let twice = ["key: a\nkey: b\n\nc", "header: a=1\nheader: a=2\n\nc"];
        for text in
            [&twice[..], &["{\"id\": 1}", "key: a\nvalue", "key: a", "header: a\n\nc"]].concat()
        {
            assert_eq!(parsed(text), None, "{text}");
        }
    }
}
