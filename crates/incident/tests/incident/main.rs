//! Real logs against their clusters' own metadata, and the same logs in other forms.

mod answers;
mod archives;
mod cases;
mod claims;
mod evidence;
mod forms;
mod latest;
mod lines;
mod omissions;
mod truth;

use flate2::read::GzDecoder;
use highwater_incident::{Incident, IncidentReport, Logs, Reader};
use highwater_words::Lang;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

/// Each with its name and its text.
type Files = Vec<(String, String)>;

fn folder(case: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(case)
}

fn entries(folder: &Path) -> Vec<String> {
    let all = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut names: Vec<String> = all.map(|it| it.file_name().to_string_lossy().into()).collect();
    names.sort();
    names
}

/// The recorded incidents.
fn cases() -> Vec<String> {
    let mut all = entries(&folder(""));
    all.retain(|case| folder(case).join("truth.json").exists());
    all
}

fn text(path: &Path) -> String {
    let (bytes, mut text) = (fs::read(path).expect("it is there"), String::new());
    match GzDecoder::new(&bytes[..]).read_to_string(&mut text) {
        Ok(_) => text,
        Err(_) => String::from_utf8(bytes).expect("it is text"),
    }
}

/// The files of a case's nodes.
fn files(case: &str) -> Files {
    let nodes = entries(&folder(case)).into_iter().filter(|name| name.starts_with("kafka-"));
    let names = nodes.flat_map(|node| {
        entries(&folder(case).join(&node)).into_iter().map(move |name| format!("{node}/{name}"))
    });
    names.map(|name| (name.replace(".gz", ""), text(&folder(case).join(name)))).collect()
}

fn read(files: &[(String, impl AsRef<[u8]>)]) -> Option<Incident> {
    Incident::of(logs(files))
}

fn logs(files: &[(String, impl AsRef<[u8]>)]) -> Logs {
    let mut reader = Reader::default();
    for (name, bytes) in files {
        reader.open(name);
        bytes.as_ref().chunks(4_093).for_each(|piece| reader.push(piece));
    }
    reader.finish()
}

fn report(files: &[(String, impl AsRef<[u8]>)]) -> IncidentReport {
    read(files).expect("a line is known").report(Lang::En)
}
