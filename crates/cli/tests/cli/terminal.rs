//! What the tool shows on a terminal, and what it leaves out in a pipe.

use crate::folder::{FAILING, Folder, SCRIPT, fenced};

const ESCAPE: &str = "\x1b]0;title\x07\u{9b}2J";

fn script() -> String {
    format!(
        "# {ESCAPE}\nbrokers 1..3 log.dirs=\"a{ESCAPE},b\"\ntopic orders replicas=[1,2,3]\n\
         producer web acks=1 rate=20/s\nat 1s fail log dir b of broker 3\n\
         at 2s pause brokers 2..3 for 2s\nat 3s crash broker 1\nrun 20s\n"
    )
}

#[test]
fn no_text_controls_the_terminal() {
    let folder = Folder::with("a.hw", script());
    let question = format!("topic a\nask \"{ESCAPE}\" records lost = 0\n");
    folder.put("a.md", format!("# {ESCAPE} &#27;[2J\n\n{}", fenced(&question)));
    for (call, status) in [
        (&["run", "a.hw", "--all-facts"][..], 0),
        (&["run", "a.hw", "--json"], 0),
        (&["advise", "a.hw", "--scripts"], 0),
        (&["search", "a.hw", "--schedules", "1"], 1),
        (&["lesson", "a.md"], 0),
        (&["run", ESCAPE], 2),
        (&[ESCAPE], 2),
    ] {
        let told = folder.call(call, status);
        let all = told.stdout + &told.stderr;
        assert_eq!(all.find(|c: char| c.is_control() && c != '\n'), None, "{call:?}: {all:?}");
    }
    assert!(folder.call(&["fmt", "a.hw"], 0).stdout.contains(ESCAPE), "a pipe gets the script");
}

#[test]
fn a_closed_output_changes_no_status() {
    let folder = Folder::with("fails.hw", FAILING);
    folder.put("passes.hw", SCRIPT);
    folder.put("wrong.hw", "topik orders\n");
    folder.put("long.hw", format!("{}expect records lost = 1\n", script()));
    folder.put("server.properties", "node.id=1\nprocess.roles=broker,controller\n");
    for (call, status) in [
        ("run fails.hw", 1),
        ("run fails.hw --json", 1),
        ("run long.hw --all-facts", 1),
        ("run passes.hw fails.hw", 1),
        ("run passes.hw", 0),
        ("run passes.hw missing.hw", 2),
        ("check wrong.hw", 1),
        ("search long.hw --schedules 1", 1),
        ("drill server.properties", 1),
        ("completions bash", 0),
        ("--help", 0),
    ] {
        let words = Vec::from_iter(call.split(' '));
        folder.call(&words, status);
        let (reader, writer) = std::io::pipe().expect("there is a pipe");
        drop(reader);
        let mut command = folder.command(&words);
        command.stderr(writer.try_clone().expect("it is a pipe")).stdout(writer);
        assert_eq!(command.status().expect("the tool starts").code(), Some(status), "{call}");
    }
}

#[cfg(unix)]
#[test]
fn a_suggested_command_can_be_pasted() {
    let folder = Folder::with("my $file.hw", script());
    let told = folder.call(&["run", "my $file.hw"], 0).stdout;
    assert!(told.contains("run: highwater advise 'my $file.hw'\n"), "{told}");
}

/// The search would take days, so the test ends as soon as the bar is there.
#[cfg(target_os = "linux")]
#[test]
fn a_long_job_shows_progress_on_a_terminal() {
    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    use std::io::Read;
    let pty = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).expect("there are terminals");
    grantpt(&pty).and_then(|()| unlockpt(&pty)).expect("it can be used");
    let name = ptsname(&pty, Vec::new()).expect("it has a name").into_string().expect("in ASCII");
    let screen = std::fs::OpenOptions::new().write(true).open(name).expect("it can be opened");
    let folder = Folder::with("a.hw", "topic orders\nrun 20s\n");
    let mut call = folder.command(&["search", "a.hw", "--threads=1", "--schedules=4000000000"]);
    let mut tool = call.env("TERM", "xterm").stderr(screen).spawn().expect("the tool starts");
    drop(call);
    let (mut pty, mut shown, mut buffer) = (std::fs::File::from(pty), Vec::new(), [0; 256]);
    let has_bar = |shown: &[u8]| String::from_utf8_lossy(shown).contains("Trying failures");
    while !has_bar(&shown)
        && let Ok(count @ 1..) = pty.read(&mut buffer)
    {
        shown.extend(&buffer[..count]);
    }
    tool.kill().and_then(|()| tool.wait()).expect("it can be stopped");
    assert!(has_bar(&shown), "{}", String::from_utf8_lossy(&shown));
}
