//! What only the page can open of the folder `stored`: see `stored/README.md`.

use highwater_scenario::link;
use highwater_web_engine::state::State;
use highwater_web_messages::i18n::Lang;
use highwater_web_messages::msg::{Effect, Learn, Markdown, Msg, Scenario, Share, Theme};
use highwater_web_messages::shelf::{self, Shelf};
use highwater_web_messages::storage;
use highwater_web_messages::wire::Opening;

/// Each line has a key or `link`, the stored value, and what the page must make of it, as JSON.
const STORAGE: [&str; 2] = [
    include_str!("../../../stored/browser/storage.txt"),
    include_str!("../../../stored/browser/scripts-2.txt"),
];
const LESSON: &str = include_str!("../../../stored/scripts/lesson.md");

/// A browser's storage with one key.
struct OneKey<'a> {
    key: &'a str,
    value: &'a str,
}

impl Shelf for OneKey<'_> {
    fn keys(&self) -> Vec<String> {
        vec![self.key.to_owned()]
    }

    fn get(&self, key: &str) -> Option<String> {
        (key == self.key).then(|| self.value.to_owned())
    }

    fn set(&self, key: &str, _: &str) -> bool {
        panic!("opening writes {key}")
    }

    fn remove(&self, key: &str) {
        panic!("opening removes {key}")
    }
}

/// The page once it has run its script.
fn open(opening: Opening) -> State {
    let (mut state, _) = State::open(opening);
    while state.is_busy() {
        state.work(&mut || false);
    }
    state
}

/// What the page makes of a stored value.
fn opened(key: &str, value: String) -> String {
    match key {
        storage::SCRIPT => {
            open(Opening { saved: Some(value), ..Opening::default() }).text.to_string()
        }
        storage::SCRIPTS => scripts(key, &value),
        _ if key.starts_with(storage::SCRIPT_PREFIX) => scripts(key, &value),
        "link" => view(value),
        storage::LESSONS => lessons(value),
        storage::LANGUAGE => format!("{:?}", Lang::from_tag(&value).expect("it is a language")),
        storage::THEME => format!("{:?}", Theme::from_word(&value).expect("it is a theme")),
        storage::SCRIPT_WIDTH | storage::CLUSTER_HEIGHT => {
            format!("{}px", value.parse::<i32>().expect("it is a number of pixels"))
        }
        // Only its presence counts.
        storage::SHORTCUTS => value,
        // It said that the settings are folded, as they now always are at first.
        "highwater.settings" => value,
        _ => panic!("the page no longer reads {key}"),
    }
}

/// The name, the example and the text of each script in the reader's list.
fn scripts(key: &str, value: &str) -> String {
    let scripts = shelf::library(&OneKey { key, value }).to_string();
    let (state, _) = State::open(Opening { scripts, ..Opening::default() });
    let all = state.library.scripts().iter();
    all.map(|script| format!("{} ({}): {}", script.name, script.example, script.text)).collect()
}

/// The tab, the instant and the zoom that a link opens with.
fn view(fragment: String) -> String {
    let state = open(Opening { fragment, ..Opening::default() });
    let (from, to) = state.window();
    format!("{:?} {} {}-{}", state.tab, state.time.0, from.0, to.0)
}

/// The finished steps, and the script with which the first lesson goes on.
fn lessons(progress: String) -> String {
    let (mut state, _) = State::open(Opening { lessons: progress, ..Opening::default() });
    let steps = (0..17).flat_map(|lesson| (0..4).map(move |step| (lesson, step)));
    let finished: Vec<_> = steps.filter(|step| state.lessons.is_finished(*step)).collect();
    state.update(Msg::Learn(Learn::Open(Some(0))));
    state.update(Msg::Learn(Learn::Loaded(vec![Markdown::parse(LESSON)])));
    format!("{finished:?} {}", state.text)
}

#[test]
fn stored_keys_open_whole() {
    for line in STORAGE.iter().flat_map(|file| file.lines()) {
        let columns: Vec<&str> = line.split('\t').collect();
        let text =
            |column: usize| serde_json::from_str::<String>(columns[column]).expect("it is JSON");
        assert_eq!(opened(columns[0], text(1)), text(2), "{line}");
    }
}

#[test]
fn stored_links_open_at_their_instants() {
    for (address, micros) in [
        (include_str!("../../../stored/links/d1.txt"), 6_500_000),
        (include_str!("../../../stored/links/p.txt"), 6_500_000),
        (include_str!("../../../stored/links/notes.txt"), 15_000_000),
    ] {
        let fragment = address[address.find('#').expect("it is a link")..].trim().to_owned();
        assert_eq!(open(Opening { fragment, ..Opening::default() }).time.0, micros, "{address}");
    }
}

#[test]
fn a_stored_link_to_a_lesson_has_its_step_and_its_script() {
    let address = include_str!("../../../stored/links/lesson.txt");
    let fragment = address[address.find('#').expect("it is a link")..].trim().to_owned();
    let mut state = open(Opening { fragment, ..Opening::default() });
    state.update(Msg::Learn(Learn::Loaded(vec![Markdown::parse(LESSON); 2])));
    let script = "brokers 1..3\ntopic orders replicas=[1,3,2]\nproducer web acks=all rate=10/s\n\
                  at 5s crash broker 1\nrun 25s\n";
    assert_eq!((state.lessons.place, &*state.text), (Some((1, 1)), script));
}

#[test]
fn a_stored_lesson_keeps_every_line() {
    let lesson = format!("{:?}", Markdown::parse(LESSON).lesson().expect("it has no errors"));
    for line in LESSON.lines().filter(|line| !line.starts_with("```")) {
        let text = line.trim_start_matches(['#', '-', ' ']).replace('"', "\\\"");
        assert!(lesson.contains(&text), "{line} is missing: {lesson}");
    }
}

/// What `web/js/src/single.js` hands to the page.
fn scenario_in(file: &str) -> Scenario {
    let element = file.split_once("<pre id=\"scenario\" data-view=\"").expect("it has a script").1;
    let (view, rest) = element.split_once("\">\n").expect("the tag ends");
    let text = rest.split_once("</pre>").expect("the element ends").0;
    let [text, view] = [text, view].map(|it| it.replace("&lt;", "<").replace("&amp;", "&"));
    Scenario { text, view }
}

/// The file was saved from a link to `single.hw` at 6.5 s, with `safe.hw` as the earlier run.
#[test]
fn a_stored_single_file_opens_whole_and_is_saved_again() {
    let script = include_str!("../../../stored/scripts/single.hw");
    let earlier = include_str!("../../../stored/scripts/safe.hw");
    let scenario = scenario_in(include_str!("../../../stored/site/single.html"));
    let mut state = open(Opening { scenario, ..Opening::default() });
    assert_eq!((&*state.text.to_string(), state.time.0), (script, 6_500_000));
    let saved = state.update(Msg::Share(Share::Page)).into_iter().find_map(|effect| match effect {
        Effect::SavePage(scenario, _) => Some(scenario),
        _ => None,
    });
    let Scenario { text, view } = saved.expect("the page saves a file");
    assert_eq!(text, script);
    let before = link::decode_before(&format!("#{view}")).and_then(Result::ok);
    assert_eq!(before, link::decode_before(&link::encode_before(earlier)).and_then(Result::ok));
    assert!(before.is_some());
}
