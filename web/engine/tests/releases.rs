//! What the page of each release stored opens today: `storage.txt` in the records of `releases/`.

use highwater_scenario::link;
use highwater_web_engine::state::State;
use highwater_web_messages::i18n::Lang;
use highwater_web_messages::msg::{Effect, Learn, Markdown, Msg, Scenario, Share, Theme};
use highwater_web_messages::storage;
use highwater_web_messages::wire::Opening;

/// Each line has a key or `link`, the stored value, and what the page must make of it, as JSON.
const RECORDS: [&str; 6] = [
    include_str!("../../../releases/1b3b6b4/storage.txt"),
    include_str!("../../../releases/d7591ff9/storage.txt"),
    include_str!("../../../releases/0.2.0/storage.txt"),
    include_str!("../../../releases/0.3.0/storage.txt"),
    include_str!("../../../releases/0.4.0/storage.txt"),
    include_str!("../../../releases/0.5.0/storage.txt"),
];

/// Each was saved from a link to `single.hw` at 6.5 s, with `safe.hw` as the earlier run.
const SINGLE_FILES: [&str; 2] = [
    include_str!("../../../releases/0.4.0/stored/single.html"),
    include_str!("../../../releases/0.5.0/stored/single.html"),
];

/// What the page makes of a stored value.
fn opened(key: &str, value: String) -> String {
    let open = |opening| State::open(opening).0;
    match key {
        storage::SCRIPT => {
            open(Opening { saved: Some(value), ..Opening::default() }).text.to_string()
        }
        storage::SCRIPTS => {
            let state = open(Opening { scripts: value, ..Opening::default() });
            let all = state.library.scripts().iter();
            all.map(|it| format!("{} ({}): {}", it.name, it.example, it.text)).collect()
        }
        "link" => link(value),
        storage::LESSONS => lessons(value),
        storage::LANGUAGE => format!("{:?}", Lang::from_tag(&value).expect("it is a language")),
        storage::THEME => format!("{:?}", Theme::from_word(&value).expect("it is a theme")),
        storage::SCRIPT_WIDTH | storage::CLUSTER_HEIGHT => {
            format!("{}px", value.parse::<i32>().expect("it is a number of pixels"))
        }
        // Only their presence counts.
        storage::SHORTCUTS | storage::SETTINGS => value,
        _ => panic!("the page no longer reads {key}"),
    }
}

/// The tab, the instant and the zoom that a link opens with.
fn link(fragment: String) -> String {
    let (mut state, _) = State::open(Opening { fragment, ..Opening::default() });
    while state.is_busy() {
        state.work(&mut || false);
    }
    let (from, to) = state.window();
    format!("{:?} {} {}-{}", state.tab, state.time.0, from.0, to.0)
}

/// The finished steps, and the script with which the first lesson goes on.
fn lessons(progress: String) -> String {
    let (mut state, _) = State::open(Opening { lessons: progress, ..Opening::default() });
    let steps = (0..17).flat_map(|lesson| (0..4).map(move |step| (lesson, step)));
    let finished: Vec<_> = steps.filter(|step| state.lessons.is_finished(*step)).collect();
    state.update(Msg::Learn(Learn::Open(Some(0))));
    let lesson = include_str!("../../../releases/files/lesson.md");
    state.update(Msg::Learn(Learn::Loaded(vec![Markdown::parse(lesson)])));
    format!("{finished:?} {}", state.text)
}

#[test]
fn what_releases_stored_opens() {
    for line in RECORDS.iter().flat_map(|record| record.lines()) {
        let columns: Vec<&str> = line.split('\t').collect();
        let text =
            |column: usize| serde_json::from_str::<String>(columns[column]).expect("it is JSON");
        assert_eq!(opened(columns[0], text(1)), text(2), "{line}");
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

#[test]
fn single_files_of_releases_open_whole_and_are_saved_again() {
    let script = include_str!("../../../releases/files/single.hw");
    let earlier = include_str!("../../../releases/files/safe.hw");
    for file in SINGLE_FILES {
        let scenario = scenario_in(file);
        let (mut state, _) = State::open(Opening { scenario, ..Opening::default() });
        while state.is_busy() {
            state.work(&mut || false);
        }
        assert_eq!((&*state.text.to_string(), state.time.0), (script, 6_500_000));
        let saved = state.update(Msg::Share(Share::Page)).into_iter().find_map(|it| match it {
            Effect::SavePage(scenario, _) => Some(scenario),
            _ => None,
        });
        let Scenario { text, view } = saved.expect("the page saves a file");
        assert_eq!(text, script);
        let before = link::decode_before(&format!("#{view}")).and_then(Result::ok);
        assert_eq!(before, link::decode_before(&link::encode_before(earlier)).and_then(Result::ok));
        assert!(before.is_some());
    }
}
