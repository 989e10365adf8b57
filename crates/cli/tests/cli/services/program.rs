//! The services and jobs that `highwater test` is tried on. Each reads or writes `orders/0`.

use crate::cluster::client::Client;
use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;
use std::{env, panic, process, thread};

pub(crate) const BEHAVIOUR: &str = "HIGHWATER_TEST_BEHAVIOUR";
pub(crate) const POLL: Duration = Duration::from_millis(50);

pub(crate) fn command() -> Vec<String> {
    let own = env::current_exe().expect("it has a path").display().to_string();
    let flags = ["--exact", "services::program::run", "--ignored", "--nocapture"];
    [own].into_iter().chain(flags.map(str::to_owned)).collect()
}

/// For `--send`: writes the id to `orders`.
pub(crate) fn sender() -> String {
    format!("{BEHAVIOUR}=sends ID={{id}} '{}'", command().join("' '"))
}

pub(crate) fn connect() -> Client {
    Client::at(&env::var("KAFKA_BOOTSTRAP_SERVERS").expect("the tool sets it"), "service")
}

pub(crate) fn append(path: impl AsRef<Path>, line: &str) {
    let mut file = File::options().append(true).create(true).open(path).expect("it is ours");
    file.write_all(format!("{line}\n").as_bytes()).expect("there is room");
}

#[test]
#[ignore = "the other tests run it as their program"]
fn run() {
    let (Ok(behaviour), Ok(folder)) = (env::var(BEHAVIOUR), env::var("HIGHWATER_DIR")) else {
        return;
    };
    let folder = Path::new(&folder);
    if behaviour == "sends" {
        let mut client = connect();
        client.value = env::var("ID").expect("the command sets it").into();
        return assert!(client.write(-1, 1));
    }
    fs::write(folder.join("pid"), process::id().to_string()).expect("there is room");
    writeln!(io::stdout(), "<script>alert(1)</script>").expect("there is a log");
    let is_restart = folder.join("started").exists();
    append(folder.join("started"), "");
    match &*behaviour {
        "fails-at-once" => {
            writeln!(io::stderr(), "error: no licence").expect("there is a log");
            process::exit(3);
        }
        "starts-once" if is_restart => idle(),
        "idles" => idle(),
        "then-leaks" if is_restart => {
            let _clients = Vec::from_iter((0..1_001).map(|_| connect()));
            idle();
        }
        "then-sets-aside" if is_restart => forward("dead", &behaviour),
        "forwards" | "then-sets-aside" => forward("other", &behaviour),
        "forwards-blindly" | "saves-and-forwards" | "saves-and-forwards-blindly" => {
            forward("other", &behaviour)
        }
        "then-redoes" | "then-never-commits" if !is_restart => sink("saves-first"),
        "stores-offset" => sink_with_own_offset(),
        "relays-inbox" | "relays-inbox-late" | "routes-inbox" => relay(folder, &behaviour, false),
        "forgets-inbox" => relay(folder, &behaviour, is_restart),
        "ignores-errors" | "fails-loudly" | "varies" => job(&behaviour),
        own if own.starts_with("handler-") => {
            super::handlers::run(folder, &own["handler-".len()..])
        }
        _ => sink(&behaviour),
    }
}

fn idle() {
    loop {
        thread::park();
    }
}

fn forward(topic: &'static str, behaviour: &str) {
    let mut client = connect();
    client.topic = topic;
    let mut offset = client.committed();
    loop {
        thread::sleep(POLL);
        for record in client.read(offset) {
            (client.value, offset) = (record.value.unwrap_or_default(), record.offset + 1);
            if behaviour.starts_with("saves") {
                append("db", &String::from_utf8_lossy(&client.value));
            }
            while !client.write(-1, 1) && !behaviour.ends_with("blindly") {
                thread::sleep(POLL);
            }
            client.commit(offset);
        }
    }
}

fn sink(behaviour: &str) {
    let mut client = connect();
    let mut committed = client.committed();
    let (mut offset, mut leaked) = (committed, Vec::new());
    loop {
        thread::sleep(POLL);
        let records = client.read(offset);
        let Some(last) = records.last() else { continue };
        offset = last.offset + 1;
        if behaviour == "commits-first" {
            client.commit(offset);
        }
        for id in records.iter().filter_map(|it| it.key.as_deref().or(it.value.as_deref())) {
            leaked.extend((behaviour == "leaks").then(connect));
            if behaviour != "filters" || !crc32fast::hash(id).is_multiple_of(3) {
                append("db", &String::from_utf8_lossy(id));
            }
        }
        match behaviour {
            "then-redoes" => offset = committed,
            "then-never-commits" => {}
            "commits-each-tenth" if offset < committed + 10 => {}
            _ => {
                client.commit(offset);
                committed = offset;
            }
        }
    }
}

/// It skips what is below the offset in its database.
fn sink_with_own_offset() {
    let mut client = connect();
    loop {
        thread::sleep(POLL);
        let done = fs::read_to_string("offset").unwrap_or_default().len() as i64;
        for record in client.read(0).iter().filter(|record| record.offset >= done) {
            append("db", &String::from_utf8_lossy(record.key.as_deref().unwrap_or_default()));
            append("offset", "");
        }
    }
}

/// Writes each new line of a file to Kafka. It `skips` those that came while it was down.
fn relay(folder: &Path, behaviour: &str, skips: bool) {
    let read = |name| fs::read_to_string(folder.join(name)).unwrap_or_default();
    let mut client = connect();
    let mut done = read(if skips { "inbox" } else { "done" }).lines().count();
    loop {
        let inbox = read("inbox");
        if behaviour == "relays-inbox-late" {
            thread::sleep(6 * POLL);
        }
        for line in inbox.lines().skip(done) {
            // The topic doesn't depend on the id.
            let is_other =
                behaviour == "routes-inbox" && RandomState::new().hash_one(0).is_multiple_of(2);
            client.topic = if is_other { "other" } else { "orders" };
            client.value = line.to_owned().into();
            while !client.write(-1, 1) {}
            append(folder.join("done"), line);
            done += 1;
        }
        thread::sleep(POLL);
    }
}

fn job(behaviour: &str) {
    append("runs", "");
    let runs = fs::read_to_string("runs").expect("it is there").len();
    for row in 0..if behaviour == "varies" { 6 - runs } else { 5 } {
        let written = panic::catch_unwind(|| {
            let mut client = connect();
            client.value = format!("row {row}").into();
            client.write(-1, 1)
        });
        assert!(written.is_ok() || behaviour != "fails-loudly");
    }
}
