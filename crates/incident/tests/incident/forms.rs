//! The same logs, as collectors and other programs save them.

use crate::truth::reported;
use crate::{Files, files, read, report};
use flate2::Compression;
use flate2::write::GzEncoder;
use highwater_words::Lang;
use serde_json::json;
use std::io::Write;

const CASE: &str = "unclean-election";

pub(crate) fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(text.as_bytes()).expect("a vector takes everything");
    encoder.finish().expect("a vector takes everything")
}

pub(crate) fn logs() -> Files {
    files(CASE).into_iter().filter(|(name, _)| name.ends_with(".log")).collect()
}

pub(crate) fn assert_same(what: &str, files: &[(String, impl AsRef<[u8]>)]) {
    let [usual, other] = [report(&logs()), report(files)].map(|report| {
        let mut events: Vec<_> =
            report.events.iter().map(|it| (it.time.clone(), it.text.clone())).collect();
        events.sort();
        // A document that is cut off says so too.
        let told = report.verdict.iter().filter(|it| !it.starts_with("export breaks off"));
        (reported(&report), told.cloned().collect::<Vec<_>>(), events)
    });
    assert_eq!(other, usual, "{what}");
}

/// A line's time, level and message, if it has them.
fn parts(line: &str) -> Option<(String, &str, &str)> {
    let (time, rest) = line.strip_prefix("[2")?.split_once("] ")?;
    let (level, message) = rest.split_once(' ')?;
    Some((format!("2{}Z", time.replace(' ', "T").replace(',', ".")), level, message))
}

#[test]
fn all_nodes_in_one_file_with_a_collectors_prefix() {
    const OWN: &str = "2031-01-01T00:00:00.123456789Z";
    type Form = fn(&str, &str) -> String;
    let forms: [(&str, Form); 9] = [
        ("Filebeat", |node, line| json!({"host": {"name": node}, "message": line}).to_string()),
        ("CloudWatch", |node, line| {
            json!({"events": [{"logStreamName": node, "timestamp": 1, "message": line}]})
                .to_string()
        }),
        ("compose", |node, line| format!("\x1b[36m{node}  | \x1b[0m{line}")),
        ("compose -t", |node, line| format!("{node}  | {OWN} {line}")),
        ("kubectl", |node, line| format!("[pod/{node}/kafka] {OWN} {line}")),
        ("journal", |node, line| {
            format!("Jan 01 00:00:00 {node} kafka-server-start.sh[812]: {line}")
        }),
        ("journal as JSON", |node, line| json!({"_HOSTNAME": node, "MESSAGE": line}).to_string()),
        ("Docker's JSON", |node, line| format!("{node} | {}", json!({"log": line, "time": OWN}))),
        ("Logstash", |node, line| match parts(line) {
            Some((time, level, message)) => {
                json!({"@timestamp": time, "level": level, "message": message, "source_host": node})
                    .to_string()
            }
            None => json!({"message": line, "source_host": node}).to_string(),
        }),
    ];
    for (what, form) in forms {
        let logs = logs();
        let lines =
            logs.iter().flat_map(|(name, text)| text.lines().map(|it| form(&name[..7], it) + "\n"));
        assert_same(what, &[("all.txt".to_owned(), lines.collect::<String>())]);
    }
}

#[test]
fn files_in_other_encodings_and_layouts() {
    type Form = fn(&str) -> Vec<u8>;
    let forms: [(&str, Form); 7] = [
        ("CR", |text| text.replace('\n', "\r").into()),
        ("a web page", |text| text.replace(' ', "\u{a0}").replace('=', "=\u{200b}").into()),
        ("gzip", |text| [gzip(&text[..text.len() / 2]), gzip(&text[text.len() / 2..])].concat()),
        ("Windows", |text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into()),
        ("UTF-16", |text| {
            format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
        }),
        ("twice", |text| text.repeat(2).into()),
        ("Strimzi", |text| {
            let line = |line| match parts(line) {
                Some((time, level, message)) => {
                    format!("{time} {level}  [main] Log:12 - {message}\n")
                }
                None => format!("{line}\n"),
            };
            text.lines().map(line).collect::<String>().into()
        }),
    ];
    for (what, form) in forms {
        let files: Vec<_> = logs().into_iter().map(|(name, text)| (name, form(&text))).collect();
        assert_same(what, &files);
    }
}

#[test]
fn line_numbers_are_the_same_with_windows_line_ends() {
    let numbers = |end: &str| {
        let files = logs().into_iter().map(|(name, text)| (name, text.replace('\n', end)));
        report(&files.collect::<Files>()).events.iter().map(|it| it.source.line).collect::<Vec<_>>()
    };
    assert_eq!(numbers("\r\n"), numbers("\n"));
    assert_eq!(numbers("\r\r\n"), numbers("\n"));
}

#[test]
fn rotated_files_in_any_order() {
    let rotated = logs().into_iter().flat_map(|(name, text)| {
        let (old, new) = text.split_at(text[..text.len() / 3].rfind("\n[").map_or(0, |at| at + 1));
        [(name.clone(), new.to_owned()), (name + ".2024-05-01-03", old.to_owned())]
    });
    assert_same("rotated", &rotated.collect::<Files>());
}

#[test]
fn a_file_that_breaks_off_is_read_up_to_there() {
    let (name, text) = logs().swap_remove(2);
    let whole = gzip(&text);
    let report = report(&[(name, &whole[..whole.len() * 2 / 3])]);
    assert!(crate::truth::found(CASE, "broken", &report).0 > 0);
    assert!(report.unknown.iter().any(|line| line.contains("breaks off")), "{:?}", report.unknown);
}

#[test]
fn damaged_logs_never_panic() {
    let mut random: u32 = 1;
    for case in ["paused-leaders", "lost-majority"].repeat(4) {
        let mut damage = |byte: u8| {
            random = random.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let is_hit = byte.is_ascii_digit() && random >> 24 == 0;
            if is_hit { b"0123456789-,\n\xff[ "[(random >> 12) as usize % 16] } else { byte }
        };
        let damaged = files(case)
            .into_iter()
            .map(|(name, text)| (name, text.bytes().map(&mut damage).collect()));
        let incident = read(&damaged.collect::<Vec<(String, Vec<u8>)>>()).expect("lines are left");
        assert!(!incident.report(Lang::ZhHant).changes.is_empty());
        assert!(incident.charts().picture(None, &Default::default()).is_some());
    }
}

#[test]
fn any_pattern_of_log4j() {
    type Pattern = fn(&str, &str, &str, &str) -> String;
    let patterns: [Pattern; 7] = [
        |time, level, logger, text| format!("[{time}] {level} [main] {text} ({logger})"),
        |time, level, logger, text| format!("{time} [data-plane-3] {level:5} {logger} - {text}"),
        |time, level, logger, text| format!("{level} {time} {logger}: {text}"),
        |time, level, logger, text| format!("[{level:5}] {time} [main] {logger}:12 - {text}"),
        |time, level, logger, text| format!("{time}|{level}|main|{logger}|{text}"),
        |time, level, logger, text| format!("{} {level} {logger}: {text}", time.replace('-', "/")),
        |time, level, _, text| format!("{time} {level} 7 --- [           main] k.Log : {text}"),
    ];
    for pattern in patterns {
        let line = |line: &str| {
            let whole = parts(line).and_then(|(_, level, rest)| {
                let (text, logger) = rest.rsplit_once(" (").unwrap_or((rest, "k.Log)"));
                Some(pattern(&line[1..24], level, logger.strip_suffix(')')?, text))
            });
            whole.unwrap_or(line.to_owned()) + "\n"
        };
        let files = logs().into_iter().map(|(name, text)| (name, text.lines().map(line).collect()));
        assert_same(&pattern("T", "L", "C", "M"), &files.collect::<Files>());
    }
}

#[test]
fn an_export_in_one_document_or_table() {
    let all = logs();
    let rows = || all.iter().flat_map(|(name, text)| text.lines().map(|line| (&name[..7], line)));
    let hit = |(pod, line)| json!({"_source": {"kubernetes": {"pod": {"name": pod}}, "log": line}});
    let document = json!({"hits": {"hits": rows().map(hit).collect::<Vec<_>>()}});
    let row = |(host, line): (&str, &str)| format!("{host},\"{}\"\n", line.replace('"', "\"\""));
    let table = format!("host.name,message\n{}", rows().map(row).collect::<String>());
    for (what, text) in
        [("one line", format!("{document}")), ("indented", format!("{document:#}")), ("CSV", table)]
    {
        assert_same(what, &[("export".to_owned(), text)]);
    }
}

#[test]
fn a_table_as_spreadsheets_save_it() {
    let all = logs();
    let table = |head: &str, gap: &str| {
        let rows = all.iter().flat_map(|(name, text)| text.lines().map(|line| (&name[..7], line)));
        let row =
            |(host, line): (&str, &str)| format!("\"{}\"{gap}{host}\n", line.replace('"', "\"\""));
        format!("{head}\n{}", rows.map(row).collect::<String>())
    };
    for (head, gap) in [
        ("message;host", ";"),
        ("message\thost", "\t"),
        ("Line , HOSTNAME ", ","),
        ("sep=;\nmessage;host", ";"),
        ("Export of 1 May\nQuery,service:kafka\n\nmessage,host", ","),
    ] {
        assert_same(head, &[("export".to_owned(), table(head, gap))]);
    }
}

#[test]
fn a_comma_without_quotes_does_not_cut_a_message() {
    let line = "[2024-05-01 03:10:12,004] INFO [Partition orders-0 broker=1] Shrinking ISR from \
                1,2,3 to 1. Leader: (highWatermark: 40, endOffset: 44).";
    let events = |text: String| {
        let report = report(&[("export".to_owned(), text)]);
        report.events.into_iter().map(|it| it.text).collect::<Vec<_>>()
    };
    assert!(!events(line.to_owned()).is_empty());
    assert_eq!(events(format!("host,message\nkafka-1,{line}\n")), events(line.to_owned()));
}

#[test]
fn spaces_around_a_cell_hide_no_warning() {
    let notices = |gap: &str| {
        let rows = [
            ["time", "level", "message"],
            ["2024-05-01T03:10:12.004Z", "INFO", "[KafkaServer id=3] shutting down"],
            ["2024-05-01T03:10:13.004Z", "WARN", "Something odd has happened"],
        ];
        let text = rows.map(|row| row.join(gap) + "\n").concat();
        read(&[("export".to_owned(), text)]).unwrap().account(Lang::En).notices.len()
    };
    assert_eq!([notices(","), notices(" , ")], [1, 1]);
}

#[test]
fn a_document_that_is_cut_off_has_its_whole_records() {
    let all = logs();
    let rows = all.iter().flat_map(|(name, text)| text.lines().map(|line| (&name[..7], line)));
    let hits: Vec<_> = rows.map(|(pod, line)| json!({"pod": pod, "log": line})).collect();
    let excerpt: String = hits.iter().map(|hit| format!("{hit},\n")).collect();
    assert_same("a record and a comma in each line", &[("export".to_owned(), excerpt)]);
    let document = json!({"hits": {"hits": hits}});
    for whole in [format!("{document}"), format!("{document:#}")] {
        let records = whole[..whole.rfind(']').unwrap()].trim_end();
        for end in ["", ",", ",]}\n}", ",{\"log\": \"[20"] {
            assert_same(end, &[("export".to_owned(), format!("{records}{end}"))]);
        }
    }
}

#[test]
fn a_document_that_is_cut_off_gives_no_all_clear() {
    let all = files("all-replicas-crash");
    let all = all.iter().filter(|(name, _)| name.ends_with(".log"));
    let lines = all.flat_map(|(name, text)| text.lines().map(move |line| (line, name)));
    let mut rows: Vec<_> = lines.filter(|(line, _)| parts(line).is_some()).collect();
    rows.sort_by_key(|(line, _)| &line[..24]);
    let row = |(line, name): &(&str, &String)| json!({"pod": name.split('/').next(), "log": line});
    let document = json!(rows.iter().map(row).collect::<Vec<_>>());
    for whole in [format!("{document}"), format!("{document:#}")] {
        let start = format!("{}\n", &whole[..whole.len() / 2]);
        let account = read(&[("export".to_owned(), start)]).unwrap().account(Lang::En);
        assert_eq!(account.loss, "cannot_tell");
        assert!(account.report.unknown.iter().any(|line| line.contains("export breaks off")));
    }
}
