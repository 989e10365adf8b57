//! `highwater cluster` over real sockets. `crates/wire/tests` has the protocol, and `e2e/clients`
//! has real clients.

pub(crate) mod client;
mod faults;
pub(crate) mod journals;
mod memory;
mod processes;
mod results;
mod setups;

use crate::folder::Folder;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

/// ApiVersions, version 0, with the correlation id 7.
pub(crate) const REQUEST: &[u8] = b"\0\0\0\x0a\0\x12\0\0\0\0\0\x07\xff\xff";

/// Produce, version 3, with the same id: one batch for `orders/0`. It has three records, so the
/// leader refuses it if it claims another number.
pub(crate) fn produce(acks: i16, records: i32) -> Vec<u8> {
    let sized = |bytes: Vec<u8>| [&(bytes.len() as u32).to_be_bytes(), &bytes[..]].concat();
    let (last, count) = ((records - 1).to_be_bytes(), records.to_be_bytes());
    let body = [0, 2, 4].map(|offset| [12, 0, 0, offset, 1, 1, 0]).concat();
    // No codec, the last offset, two timestamps, no producer, and the number of records.
    let checked = [&[0, 0][..], &last, &[0xff; 16], &[0xff; 14], &count, &body].concat();
    let bit = |crc: u32, _| (crc >> 1) ^ (0x82f6_3b78 * (crc & 1));
    let crc32c = !checked.iter().fold(!0, |crc, byte| (0..8).fold(crc ^ u32::from(*byte), bit));
    let batch = sized([&b"\xff\xff\xff\xff\x02"[..], &crc32c.to_be_bytes(), &checked].concat());
    let header = b"\0\0\0\x03\0\0\0\x07\xff\xff\xff\xff";
    let to = b"\0\0\x75\x30\0\0\0\x01\0\x06orders\0\0\0\x01\0\0\0\0";
    sized([&header[..], &acks.to_be_bytes(), to, &sized([vec![0; 8], batch].concat())].concat())
}

pub(crate) struct Cluster {
    pub tool: Child,
    pub servers: Vec<String>,
    pub url: String,
}

impl Cluster {
    fn start(folder: &Folder, arguments: &[&str]) -> Cluster {
        let mut command = folder.command(&[&["cluster"], arguments].concat());
        command.stdin(Stdio::null());
        Cluster::of(command)
    }

    /// The tool, or its program, must print the two addresses.
    pub(crate) fn of(mut command: Command) -> Cluster {
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut tool = command.spawn().expect("the tool starts");
        let mut lines = BufReader::new(tool.stdout.as_mut().expect("it is piped")).lines();
        let mut line = || lines.next().expect("it prints two lines").expect("they are text");
        let (servers, url) = (line().split(',').map(str::to_owned).collect(), line());
        Cluster { tool, servers, url }
    }

    /// Whether a broker responds to these bytes, or closes the connection.
    pub(crate) fn responds(&self, broker: usize, bytes: &[u8]) -> bool {
        let (mut start, stream) = ([0; 8], TcpStream::connect(&self.servers[broker - 1]));
        let asked = stream.and_then(|mut it| it.write_all(bytes).and(it.read_exact(&mut start)));
        asked.is_ok() && start[7] == 7
    }

    /// The status and the body of the local server's response.
    pub(crate) fn ask(
        &self,
        (method, path): (&str, &str),
        header: &str,
        body: &str,
    ) -> (u16, String) {
        let (host, root) = self.url["http://".len()..].split_once('/').expect("it has a path");
        let (mut stream, mut answer) =
            (TcpStream::connect(host).expect("it listens"), String::new());
        let head = format!("{method} /{root}{path} HTTP/1.1\r\nHost: {host}\r\nConnection: close");
        write!(stream, "{head}\r\n{header}Content-Length: {}\r\n\r\n{body}", body.len())
            .and_then(|()| stream.read_to_string(&mut answer))
            .expect("it responds");
        let (_, body) = answer.split_once("\r\n\r\n").expect("it is HTTP");
        (answer[9..12].parse().expect("it has a status"), body.to_owned())
    }

    fn post(&self, lines: &str) -> (u16, String) {
        self.ask(("POST", "script"), "", lines)
    }

    /// How many milliseconds of the script's time have passed, once a request has come.
    fn millis(&self) -> Option<u64> {
        let report = self.ask(("GET", "report"), "", "").1;
        let report: Value = serde_json::from_str(&report).expect("it is JSON");
        let now = report["end_us"].as_u64().expect("it has a time");
        (report["connected"] == true).then_some(now / 1_000)
    }

    /// Sends SIGTERM, and gives the exit status and standard error.
    pub(crate) fn end(self) -> (i32, String) {
        kill_process(Pid::from_child(&self.tool), Signal::TERM).expect("it runs");
        self.wait()
    }

    /// The same for a run that ends by itself.
    pub(crate) fn wait(mut self) -> (i32, String) {
        let (mut told, stderr) = (String::new(), self.tool.stderr.as_mut().expect("it is piped"));
        stderr.read_to_string(&mut told).expect("it writes text");
        (self.tool.wait().expect("it ends").code().expect("by itself"), told)
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let _ = self.tool.kill().and_then(|()| self.tool.wait());
    }
}

#[test]
fn bad_frames_close_their_connections_with_one_sentence() {
    let cluster = Cluster::start(&Folder::with("empty", ""), &[]);
    assert!(cluster.servers.iter().all(|server| server.starts_with("127.0.0.1:")));
    let sasl = b"\0\0\0\x0a\0\x24\0\x01\0\0\0\x07\xff\xff";
    for bytes in [b"\x16\x03\x01\x02\0", &sasl[..], b"\x40\0\0\0", b"\0\0\0\x01x"].repeat(2) {
        assert!(!cluster.responds(1, bytes));
        assert!(cluster.responds(1, REQUEST));
    }
    let (status, told) = cluster.end();
    let closed = "highwater: Closed a connection to broker 1: ";
    let reasons = Vec::from_iter(told.lines().filter_map(|line| line.strip_prefix(closed)));
    assert_eq!((status, reasons.len()), (2, 4), "{told}");
    for (reason, word) in reasons.iter().zip(["TLS", "SASL", "1,073,741,824 bytes", "valid"]) {
        assert!(reason.contains(word), "{told}");
    }
}

#[test]
fn lines_of_script_happen_now_and_replay_to_the_same_hash() {
    let folder =
        Folder::with("a.hw", "topic orders replicas=[1,2,3]\nstartup 10ms\nat 5h crash broker 2");
    let cluster =
        Cluster::start(&folder, &["a.hw", "--report", "a.json", "--journal", "a.journal"]);
    assert!(cluster.responds(3, REQUEST));
    assert_eq!(cluster.post("crash broker 3\n"), (200, String::new()));
    assert!(!cluster.responds(3, REQUEST));
    for (lines, status, words) in [
        ("crash broker 3", 409, "had no effect"),
        ("crash broker 9", 400, "broker 9"),
        ("at 0s crash broker 1", 400, "Write a later time"),
        ("topic late", 400, "topic"),
        ("delete topic late", 409, "no effect"),
        ("", 400, "Only actions"),
        ("at 6h crash broker 1\ncut program app <-> broker 2 for 1s", 200, ""),
    ] {
        let answer = cluster.post(lines);
        assert!(answer.0 == status && answer.1.contains(words), "{lines}: {answer:?}");
    }
    let foreign =
        cluster.ask(("POST", "script"), "Origin: http://example.org\r\n", "crash broker 1");
    assert_eq!((foreign.0, cluster.ask(("GET", "../report"), "", "").0), (403, 404));
    assert!(cluster.responds(1, REQUEST));
    assert!(cluster.ask(("GET", "report"), "", "").1.contains("\"action\": \"crash broker 3\""));
    let (status, told) = cluster.end();
    assert!(status == 2 && told.contains("Line 3 never happened"), "{told}");

    let report: Value = serde_json::from_str(&folder.text("a.json")).expect("it is JSON");
    assert_eq!(report["unreached_lines"], serde_json::json!([3, 7]));
    let replayed = folder.call(&["cluster", "--replay", "a.journal"], 2).stderr;
    assert!(replayed.contains(report["trace_hash"].as_str().expect("it has a hash")), "{replayed}");
    folder.put("a.journal", folder.text("a.journal").replace("broker 3", "broker 1"));
    assert!(
        folder.call(&["cluster", "--replay", "a.journal"], 2).stderr.contains("only unchanged")
    );
}

#[test]
fn the_program_gets_the_addresses_and_signals_and_its_failure_counts() {
    let folder =
        Folder::with("a.hw", "topic orders replicas=[1,2,3]\nexpect leader of orders/0 = 2\n");
    let program = "echo $SPRING_KAFKA_BOOTSTRAP_SERVERS; echo $HIGHWATER_URL; exec sleep 600";
    let cluster = Cluster::start(
        &folder,
        &["a.hw", "--report", "a.xml", "--journal", "a.journal", "--", "sh", "-c", program],
    );
    assert!(cluster.responds(2, REQUEST));
    let (status, told) = cluster.end();
    assert!(status == 1 && told.contains("The program failed (signal: 15"), "{told}");
    assert!(told.contains("line 2: leader of orders/0 = 2, but it was 1"), "{told}");
    assert!(folder.text("a.xml").contains("tests=\"2\" failures=\"2\""));
    let replayed = folder.call(&["cluster", "--replay", "a.journal"], 1).stderr;
    assert!(replayed.contains("The program failed (signal: 15"), "{replayed}");
    // The next run may replace that report.
    folder.call(&["cluster", "--report", "a.xml", "--", "true"], 2);
}

#[test]
fn a_topic_that_the_script_lacks_is_named() {
    let folder = Folder::with("a.hw", "topic orders\n");
    let cluster = Cluster::start(&folder, &["a.hw"]);
    let (status, answer) = cluster.post("elect preferred order/0");
    assert!(status == 409 && answer.contains("had no effect"), "{status}: {answer}");
    // Metadata, version 0, for the topic `order`.
    assert!(cluster.responds(1, b"\0\0\0\x15\0\x03\0\0\0\0\0\x07\xff\xff\0\0\0\x01\0\x05order"));
    // The topic is created after that response. Each line lets a millisecond pass.
    assert!((0..1_000).any(|_| cluster.post("elect preferred order/0").0 == 200));
    let (_, told) = cluster.end();
    assert!(told.contains("aren't in the script: order.\n"), "{told}");
}

#[test]
fn a_port_that_is_taken_is_an_error() {
    let folder = Folder::with("empty", "");
    let cluster = Cluster::start(&folder, &[]);
    let port = &cluster.servers[0]["127.0.0.1:".len()..];
    let told = folder.call(&["cluster", "--port", port], 2).stderr;
    assert!(told.contains(&format!("can't use port {port}")), "{told}");
}
