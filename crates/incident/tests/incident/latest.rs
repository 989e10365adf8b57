//! The verdict begins with the latest failure. The logs are made up, in the forms of Kafka's.

use crate::{Files, entries, folder, read, text};
use expect_test::expect_file;
use highwater_incident::Account;
use highwater_words::Lang;

/// Each case, what its first sentence has, and what its verdict has or, after `!`, lacks.
#[rustfmt::skip]
const ANSWERS: [(&str, &[&str], &[&str]); 25] = [
    ("heap.log", &["broker 1", "OutOfMemoryError: Java heap space"], &["!no loss"]),
    ("exit-137.log", &["exited with code 137", "was killed"], &["!no loss"]),
    ("offsets-topic.log", &["`__consumer_offsets` couldn't", "no consumer group"], &[]),
    ("preflight.log", &["last line at 08:15:01", "9 h after"], &["!working leader"]),
    ("two-crash", &["no working leader of orders/0 for 10 min", "lack a change"], &[]),
    ("container-off.log", &["down for 20 h"], &[]),
    ("last-night-missing.log", &["failed to start", "Map failed", "6 times"], &["open files"]),
    ("same-cause-again.log", &["02-20 03:08", "No space left", "4 times"], &["02-03 08:10:00"]),
    ("zookeeper-gone.log", &["ZooKeeper", "02-04 09:10:03", "25 times"], &["!went on"]),
    ("wrong-wipe.log", &["were lost"], &["committed. At 11:12:03, broker 1 started with"]),
    ("at-7-again.log", &["empty log directory"], &["afterwards. At 2026-02-03 08:15:01", "!at 7"]),
    ("journal.log", &["broker 4", "02:30:00", "status=9/KILL", "04:30:01"], &[]),
    ("three-containers.log", &["broker 2", "code 137"], &["!shop", "!giving up"]),
    ("segfault.log", &["03:00:00", "A fatal error has been detected"], &[]),
    ("slow-stop.log", &["began to shut down", "code 137", "29.8 min after its last"], &[]),
    ("heap-loop.log", &["02:05:00", "Java heap space", "5 times"], &[]),
    ("preflight-loop.log", &["Zookeeper"], &["last line at 08:15:00", "back at 12:00:06"]),
    ("old-halt.log", &["SSL handshake failed", "12 times"], &["Too many open files"]),
    ("rotated", &[], &["!followed by", "!crashed"]),
    ("nightly-stops.log", &["Read-only file system"], &["03-08 18:00:00"]),
    ("halts-again.log", &["05:00:30", "stopped itself"], &["!Its last line"]),
    ("pod.log", &["broker 0", "Killed"], &[]),
    ("wrong-password.log", &["broker 1"], &["Failed authentication", "3 times", "!MemberId"]),
    ("two-nodes.log", &[], &["node 3", "like this one were logged 5 times", "!node 2", "!went on"]),
    ("slow-shutdown.log", &["began to shut down"], &["!working leader"]),
];

fn files(name: &str) -> Files {
    let path = folder("latest").join(name);
    if path.is_file() {
        return vec![(name.to_owned(), text(&path))];
    }
    entries(&path).iter().flat_map(|inner| files(&format!("{name}/{inner}"))).collect()
}

fn account(name: &str) -> Account {
    read(&files(name)).expect(name).account(Lang::En)
}

#[test]
fn each_case_has_its_right_answer() {
    let mut wrong = Vec::new();
    for (name, first, all) in ANSWERS {
        let verdict = account(name).report.verdict;
        let whole = verdict.join("\n");
        let fits = |part: &&str| match part.strip_prefix('!') {
            Some(part) => !whole.contains(part),
            None => whole.contains(part),
        };
        let is_right = first.iter().all(|it| verdict[0].contains(it)) && all.iter().all(fits);
        wrong.extend((!is_right).then(|| format!("{name}:\n{whole}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn verdicts_are_as_they_were() {
    let told = ANSWERS.map(|(name, ..)| {
        let Account { report, loss, .. } = account(name);
        format!("{name}: {loss}, {}\n  {}\n", report.tone, report.verdict.join("\n  "))
    });
    expect_file!["../golden/latest.txt"].assert_eq(&told.concat());
}

#[test]
fn errors_of_any_level_have_their_count_and_times() {
    let notices = account("offsets-topic.log").notices;
    assert_eq!(
        (notices[0].error.as_deref(), notices[0].count),
        (Some("INVALID_REPLICATION_FACTOR"), 20)
    );
    let notice = &account("old-halt.log").notices.into_iter().find(|it| it.level == "info");
    let notice = notice.as_ref().expect("it is listed");
    assert_eq!(
        (notice.count, notice.first.as_deref(), notice.last.as_deref()),
        (12, Some("2026-04-10 23:10:00.090"), Some("2026-04-10 23:21:00.090"))
    );
}

#[test]
fn every_life_has_a_row() {
    let lives = account("last-night-missing.log").lives;
    let kinds: Vec<&str> = lives.iter().map(|it| &*it.kind).collect();
    assert_eq!(kinds, ["halted", "stopping", "halted", "halted", "halted"]);
}

#[test]
fn an_ending_is_quoted_without_secrets() {
    let (name, log) = files("heap.log").remove(0);
    let log = log + "exit: ssl.key.password=hunter2x was refused\n";
    let told = format!("{:?}", read(&[(name, log)]).unwrap().account(Lang::En));
    assert!(told.contains("exit: ssl.key") && !told.contains("hunter"), "{told}");
}
