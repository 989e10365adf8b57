//! Files that aren't scripts. `tests/calls/import.md` shows what is printed.

use crate::folder::Folder;

const SERVER: &[u8] = b"broker.id=1\nssl.key.password=hunter2\nmin.insync.replicas=1\n";

#[test]
fn every_command_takes_the_file_and_leaves_it_as_it_is() {
    // A comment in GBK, which a script may not have.
    for bytes in [SERVER.to_vec(), [b"# \xb8\xb1\xb1\xbe\n", SERVER].concat()] {
        let folder = Folder::with("server.properties", &bytes);
        let script = folder.call(&["import", "server.properties"], 0).stdout;
        folder.put("same.hw", &script);
        for command in ["link", "why"] {
            let answer = |file| folder.call(&[command, file], 0).stdout.replace(file, "FILE");
            assert_eq!(answer("server.properties"), answer("same.hw"), "{command}");
        }
        folder.call(&["check", "server.properties"], 2);
        folder.call(&["fmt", "--check", "same.hw"], 0);
        folder.call(&["fmt", "--write", "server.properties"], 2);
        assert_eq!(folder.bytes("server.properties"), bytes);
        assert!(!script.contains("hunter2"));
    }
}

#[test]
fn the_other_files_are_read_if_one_cannot_be() {
    let folder = Folder::with("server.properties", SERVER);
    let large = std::fs::File::create(folder.path("large.txt")).expect("it can be made");
    large.set_len(100_000_001).expect("a file without contents takes no room");
    let outcome = folder.call(&["import", "large.txt", "server.properties"], 2);
    assert!(outcome.stdout.starts_with("# Imported from server.properties\n"));
    assert!(outcome.stderr.starts_with("error: large.txt: the file is larger than 100 MB"));
}

#[test]
fn a_file_named_as_a_script_is_never_imported() {
    let outcome = Folder::with("a.hw", SERVER).call(&["check", "a.hw"], 1);
    assert!(outcome.stdout.starts_with("a.hw:1:1: error"), "{}", outcome.stdout);
}

const LOG: &str = "[2024-05-01 23:30:15,000] INFO [Partition t-0 broker=1] \
    Shrinking ISR from 1,2 to 1 (kafka.cluster.Partition)\n";

#[test]
fn a_folder_stands_for_the_files_of_its_setup() {
    let service = |more| format!("services:\n  kafka:\n    {more}\n");
    let folder = Folder::with("c/compose.yml", service("image: apache/kafka:3.8.0"));
    folder.put("c/compose.override.yml", service("image: apache/kafka:${TAG}"));
    folder.put("c/.env", "TAG=3.9.0\n");
    folder.put("c/app/producer.properties", "acks=1\n");
    folder.put("c/other.sh", "TAG=4.0.0\n");
    folder.put("c/package.json", "{}");
    for copy in ["c/.git/a.properties", "c/a.properties.bak"] {
        folder.put(copy, SERVER);
    }
    let files = ["c/compose.yml", "c/compose.override.yml", "c/.env", "c/app/producer.properties"];
    let script = folder.call(&[&["import"], &files[..]].concat(), 0).stdout;
    assert!(script.contains("kafka 3.9.0"), "{script}");
    folder.put("c/script.txt", &script);
    folder.put("c/baseline.json", folder.call(&["drill", "c", "--json"], 1).stdout);
    let outcome = folder.call(&["import", "c"], 0);
    assert_eq!(outcome.stdout, script);
    assert!(outcome.stderr.starts_with("Read from c: .env, app"), "{}", outcome.stderr);
    assert_eq!(folder.call(&["import", "c", "c/app", files[1]], 0).stdout, script);
    folder.call(&["drill", "c/", "--baseline", "c/baseline.json"], 0);
}

#[test]
fn a_folder_without_a_setup_is_an_error() {
    let folder = Folder::with("logs/server.log", LOG);
    let error = folder.call(&["drill", "logs"], 2).stderr;
    assert!(error.starts_with("error: no Kafka setup was found in the folder logs\n"), "{error}");
    assert!(error.ends_with("run: highwater incident logs\n"), "{error}");
    folder.put("server.properties", SERVER);
    assert!(!folder.call(&["import", "logs", "server.properties"], 2).stdout.is_empty());
}

#[test]
fn a_time_without_lines_is_an_error_in_the_readers_language() {
    let call = ["incident", "server.log", "--to", "2024-05-01 10:00:00", "--lang", "zh-Hans"];
    let error = Folder::with("server.log", LOG).call(&call, 2).stderr;
    assert!(error.contains("请用 --from 和 --to"), "{error}");
}
