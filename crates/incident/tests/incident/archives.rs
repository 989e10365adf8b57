//! Archives are read as their bytes arrive, and a file that stays closed keeps the all-clear back.

use crate::forms::{assert_same, gzip, logs};
use crate::{files, read};
use flate2::{Compression, write::GzEncoder};
use highwater_incident::{Incident, Reader, is_wanted, looks_like_log};
use highwater_words::Lang;
use std::io::{Cursor, Write as _};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

type Packed = Vec<(String, Vec<u8>)>;

fn bytes(files: crate::Files) -> Packed {
    files.into_iter().map(|(name, text)| (name, text.into_bytes())).collect()
}

fn fill<W: std::io::Write + std::io::Seek>(
    mut zip: ZipWriter<W>,
    files: &Packed,
    options: SimpleFileOptions,
) -> W {
    for (name, bytes) in files {
        zip.start_file(name, options).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap()
}

fn zip(files: &Packed, options: SimpleFileOptions) -> Vec<u8> {
    fill(ZipWriter::new(Cursor::new(Vec::new())), files, options).into_inner()
}

fn tar(files: &Packed) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (name, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, name, &bytes[..]).unwrap();
    }
    archive.into_inner().unwrap()
}

#[test]
fn an_archive_is_a_folder() {
    let long = |(name, text)| (format!("{}{name}", "deep/".repeat(30)), text);
    let mut all: Packed = bytes(logs()).into_iter().map(long).collect();
    all.insert(1, ("heap.hprof".to_owned(), b"PK\x07\x08".repeat(9_000)));
    all.insert(2, ("kafka-request.log".to_owned(), Vec::new()));
    let usual = SimpleFileOptions::default();
    let stored = usual.compression_method(CompressionMethod::Stored);
    let piped = |options| fill(ZipWriter::new_stream(Vec::new()), &all, options).into_inner();
    let mut tgz = GzEncoder::new(Vec::new(), Compression::fast());
    tgz.write_all(&tar(&all)).unwrap();
    for (what, archive) in [
        ("zip", zip(&all, usual)),
        ("Zip64", zip(&all, stored.large_file(true))),
        ("zip from a pipe", piped(usual)),
        ("Zip64 from a pipe", piped(stored.large_file(true))),
        ("tgz", tgz.finish().unwrap()),
        ("zip in tar", tar(&vec![("inner.zip".to_owned(), zip(&all, usual))])),
    ] {
        assert!(looks_like_log(&archive), "{what}");
        assert_same(what, &[("night".to_owned(), archive)]);
    }
}

#[test]
fn of_a_jar_only_the_logs_are_read() {
    let sound = bytes(files("stop-and-crash"));
    let with = |name: &str| {
        let line = b"[2026-12-27 20:51:25,000] WARN Found a stray log\n".to_vec();
        let jar = zip(&vec![(name.to_owned(), line)], SimpleFileOptions::default());
        read(&[&sound[..], &[("a.jar".to_owned(), jar)]].concat()).unwrap().account(Lang::En)
    };
    assert!(is_wanted("a.jar"));
    for name in ["logs/server.log", "server.log.1", "kafkaServer.out"] {
        assert_eq!(with(name).loss, "cannot_tell", "{name}");
    }
    for name in ["Catalog.class", "LICENSE", "log4j.properties", "org.apache.logging.Provider"] {
        assert_eq!(with(name), read(&sound).unwrap().account(Lang::En), "{name}");
    }
}

#[test]
fn an_archive_is_read_before_its_end_has_come() {
    let all = bytes(logs());
    for archive in [tar(&all), zip(&all, SimpleFileOptions::default())] {
        let mut reader = Reader::quoting("night/kafka-1/server.log", 1);
        reader.open("night");
        archive[..archive.len() / 2].chunks(7).for_each(|piece| reader.push(piece));
        assert!(reader.has_quote());
    }
}

#[test]
fn a_file_that_stays_closed_is_named_and_prevents_the_all_clear() {
    let (sound, line) = (bytes(files("stop-and-crash")), "[2026-12-27 20:51:25,000] INFO Hello\n");
    let one = vec![("a.log".to_owned(), line.repeat(99).into_bytes())];
    let whole = zip(&one, SimpleFileOptions::default());
    let changed = |at: usize| [&whole[..at], &[whole[at] ^ 1], &whole[at + 1..]].concat();
    let nested = (0..9).fold(tar(&one), |inner, _| tar(&vec![("a.tar".to_owned(), inner)]));
    for (name, content, reason) in [
        ("server.log.1.xz", b"\xfd7zXZ\0\0".to_vec(), "compressed with xz"),
        ("old.zst", b"\x28\xb5\x2f\xfd\0".to_vec(), "compressed with zstd"),
        ("old.tar.bz2", b"BZh91AY".to_vec(), "compressed with bzip2"),
        ("server.log.1.gpg", vec![0x8c, 13, 4, 9], "couldn't be read"),
        ("locked.zip", changed(6), "has a password"),
        ("checksum.zip", changed(14), "breaks off"),
        ("cut.zip", whole[..60].to_vec(), "breaks off"),
        ("cut.tar", tar(&one)[..999].to_vec(), "breaks off"),
        ("deep.tar", nested, "couldn't be read"),
        ("fine.gz", gzip(line), ""),
        ("controller.log", Vec::new(), ""),
        ("notes.txt", b"Ask the team".to_vec(), ""),
    ] {
        assert!(is_wanted(name));
        let all = [&sound[..], &[(name.to_owned(), content)]].concat();
        let account = read(&all).unwrap().account(Lang::En);
        let second = &account.report.verdict[1];
        assert_eq!(account.loss == "none", reason.is_empty(), "{name}");
        assert!(reason.is_empty() || second.contains(name) && second.contains(reason), "{second}");
    }
    let mut reader = Reader::default();
    reader.miss("kafka-1/older");
    for (name, content) in &sound {
        reader.open(name);
        reader.push(content);
    }
    assert_eq!(Incident::of(reader.finish()).unwrap().account(Lang::En).loss, "cannot_tell");
}
