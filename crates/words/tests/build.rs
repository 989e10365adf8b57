//! Errors in the Fluent files stop the build, and are reported with file and line.

use crate::tables::{Source, tables};

/// The errors that the build reports for an English and a Chinese file.
fn problems(english: &str, chinese: &str) -> Vec<String> {
    let source = |name, text: &str| Source { name, text: text.to_owned() };
    tables(&[source("en", english), source("zh", chinese)]).err().unwrap_or_default()
}

#[test]
fn a_text_becomes_a_template() {
    let english = "\
# $replica reached $end
why-at =
    { $end ->
        [one] { $replica } has { $end } record
       *[other] { $replica } has { $end } records
    }
why-list = ,{ \" \" }
";
    let source = Source { name: "en", text: english.to_owned() };
    let tables = tables(&[source]).expect("it is right");
    assert_eq!(tables["why"]["at"].templates, ["{1|{0} has {1} record|{0} has {1} records}"]);
    assert_eq!(tables["why"]["at"].variables, ["replica", "end"]);
    assert_eq!(tables["why"]["list"].templates, [", "]);
}

#[test]
fn languages_have_the_same_texts() {
    let said = problems("a-one = One\na-two = Two\n", "a-one = 一\n\na-three = 三\n");
    assert_eq!(said, ["zh:3: a-three is not in en", "zh: a-two is missing"]);
    assert_eq!(problems("a-one = One\n", "a-one = 一\na-one = 二\n").len(), 1);
}

#[test]
fn languages_show_the_same_variables() {
    let said = problems("a-one = At { $time }\n", "a-one = 在\n");
    assert_eq!(said, ["zh:1: a-one: the English text shows other variables"]);
    let said = problems("a-one = At { $time }\n", "a-one = 在 { $tiem }\n");
    assert_eq!(said, ["zh:1: a-one: there is no $tiem in the English text"]);
}

#[test]
fn several_variables_have_an_order() {
    let said = problems("a-one = { $b } of { $a }\n", "a-one = { $a } { $b }\n");
    let wanted = "a comment must name its variables in the program's order: # $a, $b";
    assert_eq!(said, [format!("en:1: a-one: {wanted}")]);
}

#[test]
fn syntax_has_a_place() {
    let said = problems("a-one = One\na-two = { $x\n", "a-one = 一\n");
    assert!(said[0].starts_with("en:"), "{said:?}");
}
