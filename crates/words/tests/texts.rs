//! Checks every text against the glossary (docs/reference/glossary.md) and the rules for Chinese.

use crate::tables::{SHORTER, Source};
use std::fs;
use std::path::Path;

/// A text as a template: its id, then English, Simplified and Traditional Chinese.
struct Text {
    id: String,
    in_each: [String; 3],
}

fn texts() -> Vec<Text> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |name| Source { name, text: fs::read_to_string(folder.join(name)).expect(name) };
    let languages = ["texts/en.ftl", "texts/zh-Hans.ftl", "texts/zh-Hant.ftl"].map(read);
    let tables = crate::tables::tables(&languages).expect("the crate is built");
    let named = tables.into_iter().flat_map(|(table, texts)| {
        // A label is one text with all of its wordings.
        let whole = |(name, text): (&String, &crate::tables::Text)| {
            let mut templates = text.templates.clone();
            let shorter =
                texts.get(&format!("{name}{SHORTER}")).map_or(&[][..], |it| &it.templates);
            templates.iter_mut().zip(shorter).for_each(|(own, more)| *own += &format!(" {more}"));
            (format!("{table}-{name}"), templates)
        };
        Vec::from_iter(texts.iter().filter(|(name, _)| !name.ends_with(SHORTER)).map(whole))
    });
    named.map(|(id, texts)| Text { id, in_each: texts.try_into().expect("three") }).collect()
}

/// A glossary entry. If a Chinese cell lists several words, any of them is allowed.
struct Term {
    en: String,
    chinese: [Vec<String>; 2],
}

fn glossary() -> Vec<Term> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/glossary.md");
    let text = fs::read_to_string(path).expect("the glossary");
    let rows = text.lines().filter(|line| line.starts_with("| ")).skip(1);
    let words = |cell: &str| cell.split(" / ").map(|word| word.trim().to_owned()).collect();
    let term = |row: &str| {
        let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
        assert_eq!(cells.len(), 4, "{row}");
        Term { en: cells[0].to_owned(), chinese: [words(cells[1]), words(cells[2])] }
    };
    rows.map(term).collect()
}

/// A text without the names of settings and errors, in lower case.
fn plain(text: &str) -> String {
    let is_name = |word: &&str| {
        let inner = word.trim_matches(|c: char| !c.is_alphanumeric());
        inner.contains(['.', '=', '_']) && !inner.contains('{')
    };
    let words = text.split_whitespace().filter(|word| !is_name(word));
    words.collect::<Vec<_>>().join(" ").to_lowercase()
}

/// An English text without code, and without examples that the other language has too.
fn translated(english: &str, other: &str) -> String {
    let prose = english.split('`').step_by(2).flat_map(|text| text.split(": "));
    let is_example = |part: &&str| part.contains(' ') && other.contains(part.trim());
    prose.filter(|part| !is_example(part)).collect::<Vec<_>>().join(" ")
}

/// Whether an English text has a term, as a word or in the plural.
fn has(text: &str, term: &str) -> bool {
    let term = term.to_lowercase();
    let is_letter = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric());
    text.match_indices(&term).any(|(at, _)| {
        let after = text[at + term.len()..].strip_prefix('s').unwrap_or(&text[at + term.len()..]);
        !is_letter(text[..at].chars().next_back()) && !is_letter(after.chars().next())
    })
}

#[test]
fn texts_use_the_terms_of_the_glossary() {
    let (mut complaints, mut checked) = (Vec::new(), 0);
    let glossary = glossary();
    for Text { id, in_each: [english, chinese @ ..] } in &texts() {
        for (script, text) in chinese.iter().enumerate() {
            let original = plain(&translated(english, text));
            for term in &glossary {
                let words = &term.chinese[script];
                if !has(&original, &term.en) {
                    continue;
                }
                checked += 1;
                let lower = text.to_lowercase();
                if !words.iter().any(|word| lower.contains(&word.to_lowercase())) {
                    complaints.push(format!("{id}: {} is {words:?}, not in {text}", term.en));
                }
            }
        }
    }
    assert_eq!(complaints, [""; 0]);
    assert!(checked > 1_000, "{checked}");
}

/// No text is empty, and each Chinese script keeps to its own characters.
#[test]
fn scripts_do_not_mix() {
    let simplified = "产费领导时间录数据启动脚关闭离线发请应确认丢贴进会员该仅与";
    let traditional = "產費領導時間錄數據啟動腳關閉離線發請應確認丟貼進會員該僅與";
    let only = |a: &str, b: &str| a.chars().filter(|c| !b.contains(*c)).collect::<String>();
    let foreign = [
        only(&format!("{simplified}{traditional}"), ""),
        only(traditional, simplified),
        only(simplified, traditional),
    ];
    for Text { id, in_each } in texts() {
        for (text, foreign) in in_each.iter().zip(&foreign) {
            assert!(!text.trim().is_empty(), "{id}");
            assert!(!text.contains(|c| foreign.contains(c)), "{id}: {text}");
        }
    }
}

/// Traditional Chinese texts avoid the vocabulary of other regions.
#[test]
fn traditional_texts_are_those_of_taiwan() {
    let elsewhere = [
        "分區",
        "集群",
        "默認",
        "信息",
        "網絡",
        "內存",
        "進程",
        "字節",
        "發送",
        "消息",
        "服務器",
        "會話",
        "數據",
        "程序",
        "保存",
    ];
    for Text { id, in_each: [_, _, text] } in texts() {
        for word in elsewhere {
            assert!(!text.contains(word), "{id} has {word}: {text}");
        }
    }
}
