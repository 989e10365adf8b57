//! What must hold for any text at all.

use highwater_protocol::Time;
use highwater_scenario::editor::{complete, highlight, hover};
use highwater_scenario::link::{View, decode, encode, encode_exact, encode_plain};
use highwater_scenario::{
    Diagnostic, Lang, compile, edit, format, parse, presets, print, print_compact,
};
use proptest::prelude::*;

/// Words of the language, and what is found between and around them.
const WORDS: &str = "
    highwater kafka seed brokers broker controller cluster feature topic producer consumer
    network link startup at run expect ask crash power-loss stop start pause resume wipe roll
    cut heal slow elect reassign set unset produce rate consume create all for from of in on
    records acknowledged lost values leader epoch isr include none off cancel preferred unclean
    web orders orders/0 1..3 1 2 2s 4900ms 0.5m 100/s 4.3 acks=all replicas=[1,2,3]
    [[1,2],[2,1]] = -> <-> >= != [ ] , latency=5ms min.insync.replicas=2 k= é 領導者
    18446744073709551616 restart until every and the coordinator group orders-0 1m30s 2min 7d
    process.time=1s add kill 0s
";

const WITH_SPACE: [&str; 7] = ["\"Who?\"", "\"", "# why", "k=\"a b\"", "\u{3000}", "\t", "\r"];

fn soup() -> impl Strategy<Value = String> {
    let words: Vec<&str> = WORDS.split_ascii_whitespace().chain(WITH_SPACE).collect();
    let word = prop::sample::select(words).prop_map(str::to_owned);
    let gap = prop::sample::select(&[" ", " ", " ", "", "\n", "\n\n", "  "][..]);
    let part = (prop_oneof![9 => word, 1 => "\\PC{0,6}"], gap);
    let join = |parts: Vec<(String, &str)>| {
        parts.into_iter().map(|(word, gap)| word + gap).collect::<String>()
    };
    prop::collection::vec(part, 0..40).prop_map(join)
}

fn nearly_a_preset() -> impl Strategy<Value = String> {
    let preset = prop::sample::select(presets::all()).prop_map(|preset| preset.script());
    (preset, any::<prop::sample::Index>(), soup()).prop_map(|(script, index, soup)| {
        let mut lines: Vec<&str> = script.lines().collect();
        let at = index.index(lines.len());
        lines[at] = &soup;
        lines.join("\n")
    })
}

/// A cluster, and actions with any targets and clauses. Most can be read, and many can run.
fn actions() -> impl Strategy<Value = String> {
    let one_of = |all: &'static str| prop::sample::select(Vec::from_iter(all.split('|')));
    let time = || one_of("0s|1ms|5s|20s|1m30s|2min|1.2345s|7d");
    let target = || {
        one_of(
            "broker 2|brokers 1 and 3|all brokers|leader of orders/0|the leader of orders-1|\
             leader of orders|coordinator of group g|consumer c|producer web|controller|leader",
        )
    };
    let action = one_of(
        "crash @|restart @|start @|pause @|wipe @|heal @|cut @ <-> %|heal @ <-> %|slow @ by 10|\
         slow @ process.time=1s|fill disk of @|kill @|isolate @|@ crashes|elect preferred orders-0",
    );
    let clauses = prop::collection::vec((one_of("for|until|every"), time()), 0..3);
    let line = (time(), action, target(), target(), clauses).prop_map(
        |(at, action, one, other, clauses)| {
            let clauses =
                String::from_iter(clauses.iter().flat_map(|(word, time)| [" ", word, " ", time]));
            format!("at {at} {}{clauses}\n", action.replace('@', one).replace('%', other))
        },
    );
    let cluster = "topic orders replicas=[[1,2,3],[2,3,1]]\nproducer web rate=1/s\n\
                   consumer c group.id=g process.time=5ms\nrun 1m\n";
    prop::collection::vec(line, 1..3).prop_map(move |lines| format!("{cluster}{}", lines.concat()))
}

fn texts() -> impl Strategy<Value = String> {
    prop_oneof![
        2 => soup(),
        3 => actions(),
        1 => "\\PC{0,80}",
        1 => ".{0,80}",
        1 => nearly_a_preset(),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: highwater_testing::cases(250),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn nothing_panics(text in texts()) {
        let compiled = compile(&text);
        for diagnostic in &compiled.diagnostics {
            prop_assert!(text.get(diagnostic.span.range()).is_some());
            for (lang, _) in Lang::ALL {
                prop_assert!(!diagnostic.message(lang).is_empty());
                let _ = diagnostic.help(lang);
            }
        }
    }

    #[test]
    fn printing_says_the_same(text in texts()) {
        let (script, _) = parse(&text);
        let printed = print(&script);
        prop_assert_eq!(&parse(&printed).0, &script);
        prop_assert_eq!(&format(&printed), &printed);
        let compact = print_compact(&script);
        prop_assert_eq!(&parse(&compact).0, &script);
        prop_assert_eq!(&print_compact(&parse(&compact).0), &compact);
    }

    #[test]
    fn formatting_keeps_the_meaning(text in texts()) {
        let (before, after) = (compile(&text), compile(&format(&text)));
        let codes = |compiled: &highwater_scenario::Compiled| {
            compiled.diagnostics.iter().map(|d| d.problem.clone()).collect::<Vec<_>>()
        };
        prop_assert_eq!(&before.plan, &after.plan);
        prop_assert_eq!(codes(&before), codes(&after));
    }

    #[test]
    fn a_repair_has_help_and_ends_its_problem(text in texts()) {
        let compiled = compile(&text);
        for found in &compiled.diagnostics {
            let Some(new) = edit::repaired(&text, &compiled.script, found) else { continue };
            prop_assert!(found.help(Lang::En).is_some(), "{}", found);
            let is_same = |it: &&Diagnostic| it.problem == found.problem;
            let count = |all: &[Diagnostic]| all.iter().filter(is_same).count();
            // With one error less on a line, the parser can get to another of the same kind.
            let (before, after) = (count(&compiled.diagnostics), compile(&new).diagnostics);
            let is_over = count(&after) < before || !after.contains(found);
            prop_assert!(new != text && is_over, "{}\n{}", found, new);
        }
    }

    #[test]
    fn actions_run_the_same_from_their_own_run(text in actions()) {
        let Some(plan) = compile(&text).plan else { return Ok(()) };
        let finished = |schedule| {
            let mut run = highwater_sim::Run::new(schedule);
            run.finish();
            run
        };
        let run = finished(plan.schedule.clone());
        prop_assert_eq!(&*run.schedule().as_written(), &plan.schedule);
        prop_assert_eq!(finished(run.schedule().clone()).trace().hash, run.trace().hash);
    }

    #[test]
    fn links_give_the_script_back(text in texts()) {
        let link = encode(&text, &View::default());
        prop_assert!(link.is_ok(), "{:?}", link);
        if let Ok(link) = link {
            prop_assert!(link.starts_with("#d1:"));
            prop_assert_eq!(decode(&link).map(|link| link.text), Ok(format(&text)));
        }
        // An empty text would look like a link whose end is missing.
        if !text.is_empty() {
            let plain = encode_plain(&text, &View::default()).expect("it fits");
            prop_assert_eq!(decode(&plain).map(|link| link.text), Ok(text));
        }
    }

    #[test]
    fn any_fragment_is_a_link_or_an_error(text in "(#?(d1|p):)?[A-Za-z0-9%_=&#-]{0,60}") {
        match decode(&text) {
            Ok(link) => {
                let again = decode(&encode_exact(&link.text).expect("it fits"));
                prop_assert_eq!(again.map(|it| it.text), Ok(link.text));
            }
            Err(error) => prop_assert_ne!(error.message(Lang::En), error.message(Lang::ZhHans)),
        }
    }

    #[test]
    fn editors_may_ask_anywhere(text in texts(), offset in any::<prop::sample::Index>()) {
        let offset = offset.index(text.len() + 1);
        let _ = hover(&text, offset, Lang::En);
        for completion in complete(&text, offset, Lang::ZhHant) {
            prop_assert!(text.get(completion.range).is_some());
        }
        let classes = highlight(&text);
        prop_assert!(classes.windows(2).all(|pair| pair[0].0.end <= pair[1].0.start));
        prop_assert!(classes.iter().all(|(range, _)| text.get(range.clone()).is_some()));
    }

    #[test]
    fn a_click_adds_one_line(text in texts(), time in 0_u64..100_000_000) {
        let at = Time(time);
        let (new, range) = edit::insert_action(&text, at, "crash broker 2");
        prop_assert!(new[range.clone()].ends_with("crash broker 2"));
        let number = highwater_scenario::text::lines(&new[..range.start]).count() as u32 + 1;
        let back = edit::remove_line(&new, number);
        prop_assert_eq!(back.trim_end_matches('\n'), text.trim_end_matches('\n'));
    }
}

// Goal: no text is so bad that the page stands still. Method: long texts of the kinds where one
// thing could be compared with every other; if that were so, this would not end.
#[test]
fn long_texts_are_no_burden() {
    let many = |part: &str| part.repeat(100_000 / part.len());
    let cluster = "brokers 1..200\ntopic t replicas=[1,2,3]\n";
    let texts = [
        many("nothing of this is known\n"),
        "topic t ".to_owned() + &many("a.key=1 "),
        "topic t ".to_owned() + &many("acks=1 "),
        "topic t ".to_owned()
            + &(0..10_000).map(|i| format_args!("k{i}=1 ").to_string()).collect::<String>(),
        "topic t replicas=[".to_owned() + &many("1,2,") + "1]",
        "x".repeat(100_000),
        "\"".repeat(100_000),
        "[".repeat(100_000),
        many("brokers 1..65535\n"),
        cluster.to_owned() + &many("at 1s crash brokers 1..65535\n"),
        cluster.to_owned() + &many("at 1s cut brokers 1..100 <-> brokers 101..200\n"),
        cluster.to_owned() + &many("at 1s produce web 1000000\n"),
        cluster.to_owned() + &many("expect leader of t = 1\n"),
        "at 1s crash brokers ".to_owned() + &many("1,"),
        cluster.to_owned() + &many("at 1s crash leader of t/0 every 1s until 999s\n"),
        many("producer web\n"),
        many("topic t partitions=1000\n"),
    ];
    for text in texts {
        let compiled = compile(&text);
        assert!(compiled.diagnostics.len() <= 1_000);
        let _ = format(&text);
        let _ = highlight(&text);
        let _ = complete(&text, text.len(), Lang::En);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(24)))]

    /// Goal: what a click adds to a script at an instant leaves what happened before as it was.
    /// Method: every worked example with an action more, from an instant on.
    #[test]
    fn an_action_added_leaves_the_past(
        preset in prop::sample::select(presets::all()),
        time in 1..20_000_000_u64,
        what in prop::sample::select(vec!["crash broker 1", "pause broker 2 for 2s", "heal all"]),
    ) {
        let finished = |text: &str| {
            let plan = compile(text).plan.expect("it can be run");
            let mut run = highwater_sim::Run::new(plan.schedule);
            run.finish();
            run
        };
        let time = Time(time);
        let (edited, _) = edit::insert_action(preset.script(), time, what);
        let (run, fork) = (finished(preset.script()), finished(&edited));
        let until = |run: &highwater_sim::Run| {
            let facts = run.trace().facts.iter().take_while(|(_, fact)| fact.time < time);
            facts.copied().collect::<Vec<_>>()
        };
        prop_assert_eq!(until(&run), until(&fork), "{}", edited);
        let before = Time(time.0 - 1);
        if before <= run.now() && before <= fork.now() {
            prop_assert_eq!(run.view_at(before), fork.view_at(before));
        }
    }
}
