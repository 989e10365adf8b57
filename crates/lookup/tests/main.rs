//! Which entries a text finds, and that the catalogue is complete in every language.

use highwater_lookup::{Client, Lang, Retry, Written, all, ask, errors, language, lookup};
use std::collections::BTreeSet;

fn ids(text: &str) -> Vec<&'static str> {
    errors(text).iter().map(|error| error.id).collect()
}

/// `pasted.txt` has `=== IDS [from CLIENT]` above each text. The client is the first entry's.
#[test]
fn pasted_texts_find_their_entries() {
    let mut wrong = Vec::new();
    for case in include_str!("pasted.txt").split("\n=== ").skip(1) {
        let (expected, text) = case.split_once('\n').expect("a case has a text");
        let answer = lookup(text, Lang::En);
        let client = answer.entries.first().and_then(|entry| entry.client.as_ref());
        let from = client.map(|client| format!(" from {}", client.kind.word()));
        let found = ids(text).join(" ") + &from.unwrap_or_default();
        if found != expected.replace("nothing", "") {
            wrong.push(format!("`{found}`, not `{expected}`, in\n{text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_spelling_id_and_name_finds_its_entry_first() {
    assert!(all().len() >= 60);
    assert_eq!(all().iter().map(|error| error.id).collect::<BTreeSet<_>>().len(), all().len());
    for error in all() {
        assert_eq!(ids(error.id), [error.id]);
        assert_eq!(ids(error.name), [error.id]);
        for spelling in error.spellings() {
            let line = format!("12:00:01 WARN {} (app)", spelling.replace('*', "orders-0"));
            assert_eq!(ids(&line), [error.id], "{line}");
        }
    }
}

#[test]
fn colours_of_a_terminal_hide_nothing() {
    assert_eq!(ids("\x1b[1;31mLEADER_NOT_AVAILABLE\x1b[0m \x1b["), ["leader-not-available"]);
}

#[test]
fn entries_are_written_in_every_language() {
    let is_chinese = |text: &str| text.chars().any(highwater_words::is_ideograph);
    let code = |text: &str| -> BTreeSet<String> {
        text.split('`').skip(1).step_by(2).map(str::to_owned).collect()
    };
    for error in all() {
        assert_eq!(error.written == Written::NotAWrite, error.retry == Retry::NotAWrite);
        let [english, translations @ ..] = Lang::ALL.map(|(lang, _)| {
            let entry = lookup(error.id, lang).entries.remove(0);
            assert_ne!(entry.example.is_some(), entry.no_example.is_some());
            let mut texts = vec![entry.meaning, entry.written.text, entry.retry.text];
            texts.extend(entry.causes.into_iter().chain(entry.no_example));
            texts.extend(entry.checks.into_iter().map(|check| check.text));
            texts
        });
        for (english, chinese) in translations.iter().flat_map(|texts| english.iter().zip(texts)) {
            assert!(!is_chinese(english) && is_chinese(chinese), "{english}");
            assert_eq!(code(english), code(chinese), "{chinese}");
        }
    }
}

#[test]
fn each_client_has_spellings_and_a_name() {
    let mut clients = Vec::<Client>::new();
    for spelling in all().iter().flat_map(|error| error.spellings()) {
        let entry = lookup(&format!("{spelling}\n."), Lang::ZhHant).entries.remove(0);
        clients.extend(entry.client.map(|it| it.kind).filter(|it| !clients.contains(it)));
    }
    assert_eq!(clients.len(), 8);
}

#[test]
fn examples_fit_a_term_but_not_a_log() {
    let examples = |text| lookup(text, Lang::En).examples;
    assert!(examples("unclean").iter().any(|it| it.id.as_deref() == Some("unclean-election")));
    assert_eq!(examples("unclean\nelection"), []);
    assert!(ask("kafka.log", Lang::En).is_empty());
    assert!(lookup(" ", Lang::En).is_empty());
}

/// Each word here starts a spelling with a gap. Quadratic work would take minutes.
#[test]
fn a_long_line_takes_linear_time() {
    let line = "Partition Truncating Expiring ".repeat(20_000) + "NOT_COORDINATOR";
    assert_eq!(ids(&line), ["not-coordinator"]);
}

#[test]
fn a_retry_is_not_called_safe_after_a_timeout() {
    let retry = |text| lookup(text, Lang::En).entries[0].retry.kind;
    // The producer may not have logged its earlier attempts.
    for error in
        ["NotEnoughReplicasException", "LEADER_NOT_AVAILABLE", "UNKNOWN_TOPIC_OR_PARTITION"]
    {
        assert_eq!(retry(error), Retry::IfIdempotent);
    }
    assert_eq!(retry("BufferExhaustedException"), Retry::Safe);
    let both = "WARN Error: REQUEST_TIMED_OUT\nERROR: BufferExhaustedException";
    assert_eq!(retry(both), Retry::IfIdempotent);
}

#[test]
fn a_long_description_gets_three_questions_and_no_answer() {
    let text = "We have run three brokers in our office since last spring, and all was well.\n\
        Yesterday a colleague pulled the wrong cable, and nobody noticed until the morning.\n\
        Now the consumers stop whenever one broker is down. Thanks for any ideas.";
    let reply = ask(text, Lang::En);
    assert_eq!(reply.choices.len(), 3);
    assert_eq!(reply.choices[0], "Why do consumers stop when one broker is down?");
    assert!(reply.sentence.is_none() && reply.question.is_none() && reply.answer.is_empty());
}

#[test]
fn an_answer_comes_with_the_question_that_it_is_for() {
    for (text, question) in [
        (
            "Does Kafka write to disk before it acknowledges?",
            "Is a record on disk when it is acknowledged?",
        ),
        ("the broker's disk is full", "What if a broker's disk is full?"),
        ("what is read_committed?", "Why does an open transaction hold consumers back?"),
    ] {
        let reply = ask(text, Lang::En);
        assert_eq!(reply.question.as_deref(), Some(question));
        assert_eq!(reply.closest, Some(format!("Closest question: {question}")));
    }
    assert_eq!(ask("No space left on device", Lang::En).question, None);
}

#[test]
fn an_identifier_is_no_prose() {
    for text in [
        "Local_Inconsistent",
        "What does Local_Inconsistent mean?",
        "Local: Inconsistent state",
        "ERR__LEADER_LAGS",
        "MyLostDataHandler",
        "shop.orders.consumer",
        "Producer::flush",
    ] {
        assert!(ask(text, Lang::En).is_empty(), "{text}");
    }
}

#[test]
fn a_read_only_file_system_is_no_matter_of_permissions() {
    assert_eq!(ids("java.io.IOException: Read-only file system"), ["read-only"]);
}

#[test]
fn titles_and_settings_are_answered() {
    for preset in highwater_scenario::presets::all() {
        for (lang, _) in Lang::ALL {
            assert!(!ask(preset.title.get(lang), lang).is_empty(), "{}", preset.title.get(lang));
        }
    }
    assert!(ask("what is Kafka?", Lang::En).sentence.is_some());
    let said = ask("what does fetch.min.bytes do?", Lang::En).sentence.unwrap();
    assert!(said.starts_with("`fetch.min.bytes`: "));
}

#[test]
fn a_question_shows_its_language() {
    assert_eq!(language("ISR 是什么", Lang::ZhHant), Lang::ZhHans);
    assert_eq!(language("副本機制", Lang::En), Lang::ZhHant);
    assert_eq!(language("高水位", Lang::ZhHant), Lang::ZhHant);
    assert_eq!(language("ISR とは何ですか", Lang::En), Lang::En);
}

#[test]
fn an_unknown_innermost_exception_is_quoted_without_secrets() {
    let lead = |text: &str| ask(text, Lang::En).lead().unwrap_or_default().to_owned();
    let outer = "org.apache.kafka.common.KafkaException: ";
    for between in ["", "x\n\tat a.B.c(B.java:1)\nCaused by: ", "x\\nCaused by: "] {
        let said = lead(&format!("{outer}{between}a.OddException: no moon"));
        assert!(said.ends_with("exception: a.OddException: no moon"), "{said}");
    }
    assert!(lead(&format!("{outer}no moon")).ends_with("KafkaException: no moon"));
    assert_eq!(lead("a.OddException\nCaused by: java.io.IOException: Too many open files"), "");
    for message in ["no value for key 'Zq7' in JAAS config", "password=Zq7", "https://a:Zq7@b/"] {
        assert!(!lead(&format!("a.OddException: {message}")).contains("Zq7"), "{message}");
    }
}
