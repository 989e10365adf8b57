//! Scripts that spell the same faults differently get the same answer.

use super::ask;

const CLUSTERS: [&str; 4] = [
    "topic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=5/s",
    "topic t replicas=[1,2,3]\nproducer p acks=1 rate=10/s\nconsumer c",
    "topic t replicas=[1,2] min.insync.replicas=2\nproducer p rate=5/s retries=0",
    "startup 8s\ntopic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=5/s",
];

/// How a fault on `{}` begins, and how it ends.
const VERBS: [(&str, &str); 7] = [
    ("crash {}", "start {}"),
    ("power-loss {}", "start {}"),
    ("stop {}", "start {}"),
    ("pause {}", "resume {}"),
    ("cut {} <-> all", "heal {} <-> all"),
    ("slow disk of {} latency=1500ms", "heal disk of {}"),
    ("restart {}", ""),
];

/// Times are tenths of a second.
struct Fault {
    verbs: (&'static str, &'static str),
    brokers: Vec<u64>,
    at: u64,
    length: u64,
    /// If it comes twice.
    every: Option<u64>,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Spelling {
    /// With ranges, `for` and `every`.
    Short,
    /// A line for each broker and round, with `until`, and `roll` for `restart`.
    Until,
    /// A line for each start and each end.
    Apart,
    /// As `Short`, but the first leader is named by its role.
    Role,
}

/// The same for the same seed. Only the brokers of one fault share an instant.
fn faults(seed: u64) -> Vec<Fault> {
    let mut state = seed;
    let mut below = |limit: u64| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % limit
    };
    let mut all = Vec::new();
    let first = below(3);
    for place in 0..=below(3) {
        let verbs = VERBS[below(7) as usize];
        let broker = (first + place) % 3 + 1;
        let is_range = broker < 3 && below(3) == 0 && !verbs.1.is_empty();
        let brokers = if is_range { vec![broker, broker + 1] } else { vec![broker] };
        let (at, length) = (50 + 41 * place + 10 * below(3), [30, 120, 200][below(3) as usize]);
        let every = (below(3) == 0).then_some(300);
        // A broker has one fault at a time.
        if all.iter().all(|it: &Fault| it.brokers.iter().all(|own| !brokers.contains(own))) {
            all.push(Fault { verbs, brokers, at, length, every });
        }
    }
    all
}

fn lines(fault: &Fault, spelling: Spelling, is_first: bool) -> Vec<String> {
    let Fault { verbs: (begin, end), brokers, at, length, every } = fault;
    let line = |at: u64, verb: &str, who: &str| format!("at {at}00ms {}", verb.replace("{}", who));
    if matches!(spelling, Spelling::Short | Spelling::Role) {
        let leads = spelling == Spelling::Role && is_first && every.is_none();
        let who = match brokers[..] {
            [1] if leads => "leader of t/0".to_owned(),
            [one] => format!("broker {one}"),
            _ => format!("brokers {}..{}", brokers[0], brokers[1]),
        };
        let length = if end.is_empty() { String::new() } else { format!(" for {length}00ms") };
        let every = every.map(|every| format!(" every {every}00ms")).unwrap_or_default();
        return vec![line(*at, begin, &who) + &length + &every];
    }
    let mut all = Vec::new();
    for at in [Some(*at), every.map(|every| at + every)].into_iter().flatten() {
        for who in brokers.iter().map(|broker| format!("broker {broker}")) {
            all.extend(match (spelling, end.is_empty()) {
                (Spelling::Until, true) => vec![line(at, "roll {}", &who)],
                (Spelling::Until, _) => {
                    vec![format!("{} until {}00ms", line(at, begin, &who), at + length)]
                }
                (_, true) => vec![line(at, "stop {}", &who), line(at, "start {}", &who)],
                _ => vec![line(at, begin, &who), line(at + length, end, &who)],
            });
        }
    }
    all
}

fn script(seed: u64, spelling: Spelling) -> String {
    let all = faults(seed).into_iter().enumerate();
    let all = Vec::from_iter(all.flat_map(|(place, it)| lines(&it, spelling, place == 0)));
    let cluster = CLUSTERS[seed as usize % CLUSTERS.len()];
    format!("brokers 1..3\n{cluster}\n{}\nrun 64s\n", all.join("\n"))
}

/// Without the numbers of lines, and without quoted lines.
fn without_lines(answer: &str) -> String {
    let unquoted = String::from_iter(answer.split('`').step_by(2));
    let is_of_number = |c: char| c.is_ascii_digit() || "s ,".contains(c);
    unquoted.split(" line").map(|part| part.trim_start_matches(is_of_number)).collect()
}

fn assert_same(answer: impl Fn(&str) -> String) {
    let difference = |seed: u64| {
        let short = script(seed, Spelling::Short);
        let expected = without_lines(&answer(&short));
        let others = [Spelling::Until, Spelling::Apart, Spelling::Role].map(|it| script(seed, it));
        others.into_iter().filter(|other| *other != short).find_map(|other| {
            let found = without_lines(&answer(&other));
            (found != expected).then(|| format!("seed {seed}\n{short}{expected}\n{other}{found}"))
        })
    };
    let seeds = 0..u64::from(highwater_testing::cases(24));
    let differences = Vec::from_iter(seeds.filter_map(difference));
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}

#[test]
fn the_same_faults_get_the_same_advice() {
    assert_same(|script| {
        let short = ask("advise", script).0;
        let pieces = short.split_inclusive('\n').filter(|line| line.starts_with("  "));
        let all = ask("advise --all", script).0;
        let trials = all.split_inclusive('\n').filter(|line| line.starts_with("  "));
        pieces.chain(trials).collect()
    });
}

#[test]
fn the_same_faults_get_the_same_answer() {
    // This note is about the lines themselves.
    let is_of_run = |line: &&str| *line != "\n" && !line.starts_with("Either was enough");
    assert_same(|script| {
        let answer = ask("why", script).0 + &ask("advise", script).0;
        answer.split_inclusive('\n').filter(is_of_run).collect()
    });
}
