//! Every way out ends the program and all that it started. Those processes inherit standard error,
//! so it closes only when the last of them has ended.

use super::client::Client;
use super::{Cluster, REQUEST};
use crate::folder::Folder;
use rustix::process::{Pid, Signal, kill_process};
use std::io::{BufRead, BufReader, Read};
use std::net::TcpStream;
use std::process::{Command, Stdio};

const TOOL: &str = env!("CARGO_BIN_EXE_highwater");
pub(crate) const READY: &str = "echo $KAFKA_BOOTSTRAP_SERVERS; echo $HIGHWATER_URL";
const ORDERS: &str = "topic orders replicas=[1]\n";
pub(crate) const LINGER: &str = "sleep 60 && echo survived >&2";

/// A process inherits the signals that its parent ignores, as under `nohup` or in a background job.
/// This one starts with none ignored.
fn with_default_signals(program: &str) -> Command {
    let launcher: &[&str] = if cfg!(target_os = "linux") {
        &["env", "--default-signal"]
    } else {
        &["perl", "-e", "$_ = 'DEFAULT' for values %SIG; exec { $ARGV[0] } @ARGV"]
    };
    let mut command = Command::new(launcher[0]);
    command.args(&launcher[1..]).arg(program);
    command
}

fn start(folder: &Folder, flags: &[&str], program: &str) -> Cluster {
    let mut command = with_default_signals(TOOL);
    command.arg("cluster").args(flags).args(["--", "sh", "-c", program]);
    command.current_dir(folder.path("")).stdin(Stdio::piped());
    Cluster::of(command)
}

/// The tool without a program, after a command of the shell.
fn start_after(first: &str) -> Cluster {
    let mut shell = with_default_signals("sh");
    shell.args(["-c", &format!("{first}; exec \"$0\" cluster --until-stdin-closes"), TOOL]);
    shell.stdin(Stdio::piped());
    Cluster::of(shell)
}

fn close_input(mut cluster: Cluster) -> (i32, String) {
    drop(cluster.tool.stdin.take());
    cluster.wait()
}

#[test]
fn a_signal_ends_the_service_behind_a_wrapper() {
    // SIGABRT is what a panic raises in a release build.
    for signal in [Signal::TERM, Signal::HUP, Signal::INT, Signal::KILL, Signal::ABORT] {
        let folder = Folder::with("empty", "");
        let program = format!("({LINGER}) & {READY}; wait");
        let mut cluster = start(&folder, &["--report", "a.json"], &program);
        assert!(cluster.responds(1, REQUEST));
        kill_process(Pid::from_child(&cluster.tool), signal).expect("it runs");
        let (mut told, stderr) = (String::new(), cluster.tool.stderr.as_mut());
        stderr.expect("it is piped").read_to_string(&mut told).expect("it writes text");
        assert!(!told.contains("survived"), "{signal:?}: {told}");
        let has_result = folder.text("a.json").contains("\"result\": \"failed\"");
        assert_eq!(has_result, ![Signal::KILL, Signal::ABORT].contains(&signal), "{told}");
    }
}

#[test]
fn what_the_program_leaves_behind_is_ended_even_if_it_ignores_sigterm() {
    let program = format!("trap '' TERM; ({LINGER}) & {READY}; cat");
    let folder = Folder::with("a.hw", ORDERS);
    let cluster = start(&folder, &["a.hw"], &program);
    assert!(Client::new(&cluster, "app").write(-1, 3));
    let (status, told) = close_input(cluster);
    assert!(status == 0 && !told.contains("survived"), "{told}");
}

#[test]
fn a_program_that_is_stopped_passes_only_by_its_status_or_a_goal() {
    for (trap, expect, wanted) in [
        ("'exit 0'", "lost = 0", 0),
        ("'exit 3'", "lost = 0", 1),
        ("'exit 143'", "lost = 0", 2),
        ("-", "lost = 0", 2),
        ("-", "acknowledged >= 3", 0),
        ("-", "acknowledged >= 4", 1),
    ] {
        let script = format!("topic orders replicas=[1]\nexpect records {expect}\n");
        let folder = Folder::with("a.hw", script);
        let flags = ["a.hw", "--until-stdin-closes", "--journal", "a.journal"];
        let program = format!("({LINGER}) & trap {trap} TERM; {READY}; wait");
        let cluster = start(&folder, &flags, &program);
        assert!(Client::new(&cluster, "app").write(-1, 3));
        let (status, told) = close_input(cluster);
        assert!(status == wanted && !told.contains("survived"), "{trap}, {expect}: {told}");
        folder.call(&["cluster", "--replay", "a.journal"], wanted);
    }
}

#[test]
fn a_run_that_a_signal_stops_says_so_everywhere_and_does_not_pass() {
    let program = format!("({LINGER}) & trap 'exit 0' TERM; {READY}; wait");
    let script = format!("{ORDERS}expect records acknowledged >= 3\n");
    for ending in [&["--", "sh", "-c", &program][..], &["--time-limit=1h"]] {
        let folder = Folder::with("a.hw", &script);
        let files = ["a.hw", "--report=a.json", "--journal=a.journal"];
        let cluster = Cluster::start(&folder, &[&files, ending].concat());
        assert!(Client::new(&cluster, "app").write(-1, 3));
        let (status, told) = cluster.end();
        assert_eq!(status, 2, "{told}");
        let replayed = folder.call(&["cluster", "--replay=a.journal", "--report=a.xml"], 2).stderr;
        let files = ["a.json", "a.journal", "a.xml"].map(|name| folder.text(name));
        for output in files.iter().chain([&told, &replayed]) {
            assert!(output.contains("t tell. A signal stopped the run at"), "{output}");
        }
    }
}

#[test]
fn a_run_that_its_time_limit_stops_says_so_and_needs_a_goal() {
    let program = format!("({LINGER}) & trap 'exit 0' TERM; {READY}; wait");
    for (goal, wanted) in [("", 2), ("expect records acknowledged >= 3\n", 0)] {
        let folder = Folder::with("a.hw", format!("{ORDERS}{goal}"));
        let cluster = start(&folder, &["a.hw", "--time-limit=5s", "--journal=a.journal"], &program);
        assert!(Client::new(&cluster, "app").write(-1, 3));
        let (status, told) = cluster.wait();
        let replayed = folder.call(&["cluster", "--replay=a.journal"], wanted).stderr;
        let says_so = |it: &str| it.contains("`--time-limit` stopped the run at");
        assert!(status == wanted && says_so(&told) && says_so(&replayed), "{told}");
    }
}

#[test]
fn the_time_limit_holds_although_nothing_connects() {
    let folder = Folder::with("empty", "");
    let call = ["cluster", "--time-limit", "50ms", "--", "sh", "-c", LINGER];
    let told = folder.call(&call, 2).stderr;
    assert!(told.contains("stopped the run") && !told.contains("survived"), "{told}");
    assert!(folder.call(&call[..3], 2).stderr.contains("Nothing connected"));
}

#[test]
fn a_hang_up_stays_ignored_under_nohup() {
    let cluster = start_after("trap '' HUP");
    kill_process(Pid::from_child(&cluster.tool), Signal::HUP).expect("it runs");
    assert_eq!(cluster.post("pause broker 1 for 500ms").0, 200);
    assert!(cluster.responds(1, REQUEST));
    assert!(!close_input(cluster).1.contains("A signal"));
}

#[test]
fn running_out_of_file_descriptors_gets_a_notice() {
    let mut cluster = start_after("ulimit -n 40");
    let streams = [(); 40].map(|()| TcpStream::connect(&cluster.servers[0]).expect("it listens"));
    let (mut told, stderr) = (String::new(), cluster.tool.stderr.as_mut().expect("it is piped"));
    BufReader::new(stderr).read_line(&mut told).expect("it writes text");
    assert!(told.contains("ulimit -n"), "{told}");
    drop(streams);
    assert!(cluster.responds(1, REQUEST));
}

/// Runs a program in a terminal, types each answer after its prompt, and returns the screen.
#[cfg(target_os = "linux")]
fn converse(program: &str, dialogue: &[(&str, &str)]) -> String {
    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    use std::io::Write;
    let flags = OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC;
    let pty = openpt(flags).expect("there are terminals");
    grantpt(&pty).and_then(|()| unlockpt(&pty)).expect("it can be used");
    let name = ptsname(&pty, Vec::new()).expect("it has a name").into_string().expect("in ASCII");
    // The first terminal that a new session opens becomes its own.
    let session = r#"exec <>"$1" >&0 2>&0; trap : INT
        "$0" cluster --time-limit 90s -- sh -c "$2"; echo next?; read word; echo "shell: $word""#;
    let mut shell = with_default_signals("setsid");
    let mut shell =
        shell.args(["sh", "-c", session, TOOL, &name, program]).spawn().expect("it runs");
    let (mut pty, mut shown, mut buffer) = (std::fs::File::from(pty), String::new(), [0; 256]);
    for (prompt, answer) in dialogue.iter().chain(&[("next?", "back\n"), ("shell: back", "")]) {
        while !shown.contains(prompt) {
            let count = pty.read(&mut buffer).unwrap_or_else(|_| panic!("no {prompt}: {shown}"));
            shown += &String::from_utf8_lossy(&buffer[..count]);
        }
        pty.write_all(answer.as_bytes()).expect("it takes keys");
    }
    shell.wait().expect("it ends");
    shown
}

#[cfg(target_os = "linux")]
#[test]
fn a_program_reads_its_terminal_and_gets_ctrl_c() {
    let asks = "echo name?; read name; echo hello $name; read more";
    let shown = converse(asks, &[("name?", "Ada\n"), ("hello Ada", "\x03")]);
    assert!(shown.contains("SIGINT"), "{shown}");
    // `timeout` ignores the signal that suspends its child.
    let wrapped = "exec timeout --foreground 60 sh -c 'echo name?; read name; echo hello $name'";
    assert!(converse(wrapped, &[("name?", "Ada\n")]).contains("hello Ada"));
    let stubborn = "trap '' INT; echo ready; sleep 60";
    let shown = converse(stubborn, &[("ready", "\x03"), ("Ctrl+C again", "\x03")]);
    assert!(shown.contains("SIGKILL"), "{shown}");
    let shown = converse("kill -s INT $PPID; exec sleep 60", &[]);
    assert!(shown.contains("SIGINT"), "{shown}");
}
