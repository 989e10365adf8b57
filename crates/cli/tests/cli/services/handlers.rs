//! Sinks whose handler can fail: at a record that is no JSON, and while a file `down` exists.

use super::program::{POLL, append, connect};
use crate::cluster::client::Client;
use base64::prelude::{BASE64_STANDARD, Engine};
use kafka_protocol::messages::{MetadataRequest, TopicName, metadata_request};
use kafka_protocol::records::Record;
use std::io::{self, Write};
use std::path::Path;
use std::{fs, process, thread};

/// It turns SIGTERM into the file `stopping`, since a test can't handle signals.
pub(crate) const STOPPABLE: &str =
    r#"(trap '' TERM; exec "$@") & trap 'touch $HIGHWATER_DIR/stopping' TERM; wait; wait"#;

fn log(line: &str) {
    writeln!(io::stdout(), "{line}").expect("there is a log");
}

fn text(record: &Record) -> String {
    String::from_utf8_lossy(record.value.as_deref().unwrap_or_default()).into_owned()
}

pub(crate) fn run(folder: &Path, behaviour: &str) {
    let mut client = connect();
    if behaviour == "needs-topic" {
        let topic = metadata_request::MetadataRequestTopic::default();
        let topics = vec![topic.with_name(Some(TopicName("invoices".into())))];
        let request = MetadataRequest::default().with_topics(Some(topics));
        client.ask(4, &request.with_allow_auto_topic_creation(false));
        process::exit(1);
    }
    if let Some(topic) = behaviour.strip_prefix("retries-from-") {
        let topic = topic.to_owned().leak();
        thread::spawn(|| drop_retries(topic));
    }
    if behaviour == "retries-in-memory" {
        return retry_in_memory(folder, client);
    }
    let (mut offset, stopping) = (client.committed(), folder.join("stopping"));
    while fs::remove_file(&stopping).is_err() {
        thread::sleep(POLL);
        let mut records = client.read(offset);
        records.truncate(50);
        let Some(end) = records.last().map(|last| last.offset + 1) else { continue };
        if behaviour == "needs-long-key" && !records.iter().all(has_long_key_and_type) {
            log(&format!("ERROR at offset {offset}\nCaused by: the key is no long"));
            continue;
        }
        if behaviour == "commits-out-of-order" {
            records.reverse();
        }
        if behaviour == "drops-once" && offset == 0 && is_second_run() {
            records.remove(0);
        }
        for record in &records {
            if behaviour == "leaves-batch" && stopping.exists()
                || !handle(record, folder, behaviour, &mut client)
            {
                break;
            }
            if behaviour == "commits-out-of-order" {
                client.commit(record.offset + 1);
            }
        }
        client.commit(end);
        offset = end;
    }
}

/// Reads what the handler has put aside, and only logs it.
fn drop_retries(topic: &'static str) {
    let (mut client, mut offset) = (connect(), 0);
    client.source = topic;
    loop {
        thread::sleep(POLL);
        for record in client.read(offset) {
            log(&format!("giving up {}", text(&record)));
            offset = record.offset + 1;
            client.commit(offset);
        }
    }
}

fn retry_in_memory(folder: &Path, mut client: Client) {
    let (mut offset, mut queue) = (client.committed(), Vec::new());
    loop {
        thread::sleep(POLL);
        for record in client.read(offset) {
            offset = record.offset + 1;
            queue.push(text(&record));
        }
        if !folder.join("down").exists() {
            queue.drain(..).for_each(|order| append("db", &order));
        }
        client.commit(offset);
    }
}

fn is_second_run() -> bool {
    append("runs", "");
    fs::read_to_string("runs").is_ok_and(|runs| runs.len() == 2)
}

fn has_long_key_and_type(record: &Record) -> bool {
    let kind = record.headers.iter().find(|(name, _)| name.as_str() == "type");
    record.key.as_ref().is_some_and(|key| key.len() == 8)
        && kind.is_some_and(|(_, value)| value.as_deref() == Some(b"order"))
}

/// Returns whether the rest of the batch is handled.
fn handle(record: &Record, folder: &Path, behaviour: &str, client: &mut Client) -> bool {
    assert!(record.value.is_some() || behaviour != "fails-at-null");
    let order: serde_json::Value = match serde_json::from_str(&text(record)) {
        Ok(order) => order,
        Err(error) => {
            log(&format!("error: {error}\n  at parse (billing.js:7)"));
            assert_ne!(behaviour, "fails-at-malformed");
            return behaviour != "drops-batch";
        }
    };
    assert!(order["id"].is_string() || behaviour != "fails-without-id");
    let Some(id) = order["id"].as_str() else { return true };
    assert!(order["card"].is_string() || behaviour != "fails-at-wrong-type");
    if behaviour == "needs-header" {
        return true;
    }
    // This service sends a few ids elsewhere on purpose. A short run has none of them.
    if behaviour == "routes-rarely" && id.ends_with("199x") {
        (client.topic, client.value) = ("other", id.to_owned().into());
        return client.write(-1, 1);
    }
    log(&format!("saving {id}"));
    while folder.join("down").exists() || behaviour == "stays-open" && folder.join("open").exists()
    {
        log("the database is down");
        append(folder.join("open"), "");
        let mut put_aside = |topic, value: String| {
            (client.topic, client.value) = (topic, value.into());
            client.write(-1, 1)
        };
        match behaviour {
            "swallows" => return true,
            "dead-letters" | "retries-from-other" | "stays-open" => {
                return put_aside("other", text(record));
            }
            "retries-from-retry" | "never-retries" => return put_aside("retry", text(record)),
            "logs-to-topic" => return put_aside("other", format!("can't save {id}")),
            "logs-to-dlq" => return put_aside("dlq", format!("can't save {id}")),
            "wraps-letters" => {
                return put_aside("dlq", serde_json::json!({ "was": text(record) }).to_string());
            }
            "logs-and-keeps" => {
                return put_aside("other", format!("can't save {id}"))
                    && put_aside("dlq", text(record));
            }
            "requeues-once" => {
                let is_last_try = text(record).ends_with(' ');
                return is_last_try || put_aside("orders", text(record) + " ");
            }
            "encodes-letters" => {
                let payload = BASE64_STANDARD.encode(text(record));
                return put_aside("dlq", format!(r#"{{"payload": "{payload}"}}"#));
            }
            "hides-letters" => return put_aside("other", format!("offset {}", record.offset)),
            _ => thread::sleep(POLL),
        }
    }
    if ["leaves-batch", "finishes-batch"].contains(&behaviour) {
        thread::sleep(POLL / 5);
    }
    append("db", id);
    true
}
