//! Scripts about which something false was once said. The main properties hold for each, and its
//! verdict says what it should.

use super::{Case, Claims, main_properties, scripts};

/// The `seed` line of a random script, what it showed, and words of its verdict.
const FOUND: &[(u64, &str, &str)] = &[
    (35263, "a diverged preferred leader brings its records back, for others", "have diverged"),
    (7173, "a paused preferred leader raises its high watermark when it resumes", "are at risk"),
    (3500, "a broker that stops itself is a further failure", "72 acknowledged records were lost"),
    (
        7793,
        "a leader is elected again before it knows that it was not",
        "Brokers 1 and 3 lost power",
    ),
    (32621, "with ZooKeeper, a broker leads before it has registered", "Broker 3 was starting up"),
    (72573, "a broker is fenced and unfenced in one instant", "The controller was paused"),
    (
        12621,
        "the controller hears of an old session's end after the new one began",
        "writes failed",
    ),
    (19513, "a pause ends when the high watermark gets stuck", "accepted 53 records"),
    (52668, "a leader refuses a batch when there is none", "No write has succeeded"),
    (65630, "with acks=0, a record is lost after the cluster has settled", "no leader wrote"),
    (54060, "a crash ends a pause", "Either was enough"),
    (6986, "two failures of one broker, each of them enough", "line 9, or line 11"),
    (1895, "the outage began before its largest obstacle", "broker 1, was down"),
    (2153, "with acks=1, a stuck high watermark delays nothing", "p didn't reach broker 2"),
    (808, "a leader is down behind a cut link", "broker 1, was starting up"),
    (730, "records are on their way to a paused broker", "Broker 1 was paused."),
    (9926, "a failure after the loss is not its cause", "17 acknowledged records were lost"),
    (463, "a leader refuses writes while it starts", "Broker 1 crashed"),
    (227, "a new controller finds that a session has expired", "Broker 3 could not reach broker 4"),
    (95, "records expire while the ISR is too small", "has only 2 replicas"),
    (3122, "the run ends while a deposed leader keeps requests", "had been replaced as leader"),
    (
        9156,
        "a broker fails again before the first failure has been dealt with",
        "broker 1, was without power",
    ),
    (231, "the preferred leader takes over without a failure", "the preferred leader, broker 1"),
];

/// These runs take their course only if brokers hear of each change at once, and if a
/// controller with ZooKeeper treats dead brokers as it does since 2.3.
const TIMING: &str = "feature commits-answer-metadata-fetches=on\n\
    feature takeover-removes-dead-replicas=on isr-is-never-emptied=on\n";

#[test]
fn what_was_false_once_is_true() {
    let mut wrong = Vec::new();
    for (seed, what, words) in FOUND {
        let (case, mut claims) = (Case::new(scripts::script(seed - 1) + TIMING), Claims::default());
        main_properties(&case, &mut claims);
        let verdict = case.verdict();
        let steps = verdict.story().table.steps.iter().map(|step| step.line()).collect();
        let verdict = [verdict.lines(), steps].concat().join(" ");
        claims.check("words", verdict.contains(words), &(&verdict, &case.script));
        wrong.extend(claims.wrong.iter().map(|claim| format!("{seed}, {what}: {claim:?}\n")));
    }
    assert!(wrong.is_empty(), "{}", wrong.concat());
}

/// The same for scripts with an administrator.
const FOUND_WITH_ADMINISTRATOR: &[(u64, &str)] = &[
    (1072, "a reassignment to other brokers is no unclean election"),
    (1747, "a removed replica in the ELR has no records"),
    (685, "a replica that is added again has deleted its log"),
    (2271, "an earlier refusal is among the causes of a later one"),
    (3101, "a new replica raises the effective minimum before a response arrives"),
    (5354, "the ISR shrinks before a response arrives"),
    (7402, "the new leader fails after its election"),
    (4293, "the former leader refuses a write, and the new one is cut off"),
    (6163, "a cut link adds nothing to a minimum above the number of replicas"),
    (15795, "nor does a paused leader"),
    (3515, "a follower is paused after the first write was refused"),
    (10759, "a leader applies a new minimum before it has heard of its newest epoch"),
    (22079, "two changes of a setting wait for a controller, and the first is made"),
    (20130, "a disk that is a little slow doesn't explain a timeout"),
    (21709, "records wait at the end of an outage that an earlier failure began"),
];

#[test]
fn what_was_false_once_of_an_administrator_is_true() {
    for (seed, what) in FOUND_WITH_ADMINISTRATOR {
        let mut claims = Claims::default();
        main_properties(&Case::new(scripts::with_administrator(seed - 1)), &mut claims);
        assert!(claims.wrong.is_empty(), "{seed}, {what}: {:?}", claims.wrong);
    }
}
