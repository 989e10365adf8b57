//! Each case as people save and paste it.

use crate::cases::{Case, all};
use crate::{Files, one_file, setup_of};
use highwater_import::{Failure, script};
use highwater_scenario::Lang;
use highwater_scenario::text::Text;

/// The script without its comments, whose line numbers may change.
fn statements(files: &Files) -> Vec<String> {
    let text = script(&setup_of(files), Failure::Example, Lang::En).text;
    let code = text.lines().filter_map(|line| line.split('#').next());
    code.map(|line| line.trim().to_owned()).filter(|line| !line.is_empty()).collect()
}

fn decode(bytes: &[u8]) -> String {
    Text::decode(bytes).normalized()
}

fn with_tabs(line: &str) -> String {
    let content = line.trim_start_matches(' ');
    let indent = line.len() - content.len();
    format!("{}{}{content}\n", "\t".repeat(indent / 8), " ".repeat(indent % 8))
}

#[test]
fn saving_and_pasting_change_nothing() {
    type Change = fn(&str) -> String;
    let changes: [(&str, Change); 11] = [
        ("BOM and CRLF", |text| {
            decode(format!("\u{feff}{}", text.replace('\n', "\r\n")).as_bytes())
        }),
        ("CRLF, not decoded", |text| format!("\u{feff}{}", text.replace('\n', "\r\n"))),
        ("UTF-16", |text| {
            let marked = format!("\u{feff}{text}");
            decode(&marked.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>())
        }),
        ("a comment in GBK", |text| decode(&[b"# \xb8\xb1\xb1\xbe\n", text.as_bytes()].concat())),
        ("spaces for tabs", |text| text.replace('\t', "    ")),
        ("tabs for spaces", |text| text.lines().map(with_tabs).collect()),
        ("no-break spaces", |text| text.replace(' ', "\u{a0}")),
        ("no last line end", |text| text.trim_end().to_owned()),
        ("a title", |text| format!("Our setup, as of Monday\n\n{text}")),
        ("a prompt", |text| format!("ops@box:~$ cat setup\n{text}")),
        ("a fence", |text| format!("```text\n{text}```\n")),
    ];
    for Case { title, files } in all() {
        for (change, changed) in changes {
            let saved = files.iter().map(|(name, text)| (name.clone(), changed(text))).collect();
            assert_eq!(statements(&saved), statements(&files), "{title}: {change}");
        }
    }
}

#[test]
fn a_listing_may_have_any_letter_case() {
    let setup = one_file("TOPIC: t PARTITION: 0 LEADER: NONE REPLICAS: 4, 5 ISR: 5 ELR: n/a\n");
    let partition = &setup.topics[0].partitions[0];
    let state = partition.state.as_ref().expect("it is listed");
    assert_eq!(
        (&partition.replicas[..], state.leader, &state.isr[..]),
        (&[4, 5][..], None, &[5][..])
    );
}

#[test]
fn a_listing_may_have_lost_its_line_ends() {
    let setup = one_file(
        "Topic:t PartitionCount:2 ReplicationFactor:1 Configs: \
         Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1 \
         Topic: t Partition: 1 Leader: 2 Replicas: 2 Isr: 2",
    );
    let replicas: Vec<_> = setup.topics[0].partitions.iter().map(|it| &it.replicas[..]).collect();
    assert_eq!(replicas, [[1], [2]]);
}

#[test]
fn a_setting_in_capitals_is_one_that_kafka_ignores() {
    let setup = one_file("broker.id=1\nMin.Insync.Replicas=2\n");
    assert_eq!(setup.setting(&setup.nodes[0], "min.insync.replicas"), None);
    let message = setup.notes[0].message(&setup.files, Lang::En);
    assert_eq!(
        message,
        "file:2: `Min.Insync.Replicas` has no effect. Did you mean `min.insync.replicas`?"
    );
}
