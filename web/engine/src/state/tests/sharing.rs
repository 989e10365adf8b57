//! What leaves the page is what was seen, says how it differs, and has no secret path.

use super::telling::{LOSS, fragment, open, opened, send};
use crate::i18n::Lang;
use crate::msg::{Effect, Learn, Markdown, Msg, Share, Tab, Theme, TourMove};
use crate::state::State;
use crate::wire::Opening;
use highwater_explain::Part;
use highwater_explain::headline::Tone;
use highwater_scenario::{link, presets};

const PICTURES: [Share; 7] = [
    Share::Picture,
    Share::Png,
    Share::Svg,
    Share::Markdown,
    Share::Slide,
    Share::SlidePng,
    Share::Animation,
];

fn copied(state: &mut State, form: Share) -> String {
    let copy = |effect| if let Effect::Copy(text) = effect { Some(text) } else { None };
    send(state, [Msg::Share(form)]).into_iter().find_map(copy).unwrap()
}

fn note_after_copying(state: &mut State) -> String {
    send(state, [Msg::Share(Share::Link), Msg::Copied(true)]);
    state.note.clone().unwrap().text
}

/// Every picture, every frame of the GIF, and the Markdown.
fn outputs(state: &mut State) -> Vec<String> {
    let stills = PICTURES.map(|form| state.picture(form, None).unwrap());
    let frames = state.film(Theme::Light).unwrap().into_iter().map(|(svg, _)| svg);
    stills.into_iter().chain(frames).chain([copied(state, Share::Markdown)]).collect()
}

fn stopped(text: &str) -> State {
    let mut state = opened("run 1s", "");
    state.update(Msg::Text(text.to_owned()));
    while state.progress().is_none_or(|(now, _)| now.0 < 20_000_000) {
        state.work(&mut || false);
    }
    send(&mut state, [Msg::StopRun]);
    state
}

#[test]
fn every_output_of_a_stopped_run_says_so_and_is_not_green() {
    let late = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=20/s\n\
                at 50m pause brokers 2..3 for 2s\nat 3001s crash broker 1\nrun 1h\n";
    let early = LOSS.replace("run 30s", "run 1h");
    for (text, tone) in [(late, Tone::Neutral), (&early, Tone::Bad)] {
        let mut state = stopped(text);
        let assessment = state.done.as_ref().unwrap().assessment.clone();
        assert_eq!(assessment.tone(), tone);
        assert!(Part::ALL.iter().all(|part| assessment.tone_of(*part) != Tone::Good));
        let stop = assessment.stop(Lang::En).unwrap();
        assert!(stop.starts_with("Stopped at ") && stop.ends_with(" of 60 min."), "{stop}");
        for output in outputs(&mut state) {
            let shown = output.split_once("</desc>").map_or(&*output, |it| it.1);
            let line = shown.split("<text").find(|it| it.contains(&stop)).expect(shown);
            assert!(!line.contains("f-good") && !output.contains("Nothing has failed"), "{line}");
        }
        assert!(state.caveats().contains("The link runs the script again"));
    }
}

#[test]
fn nothing_that_leaves_has_the_secret_path_of_the_tool() {
    let secret = "0123456789abcdef0123456789abcdef";
    for (host, file) in [("127.0.0.1:9292", ""), ("localhost:80", "index.html"), ("localhost", "")]
    {
        let address = format!("http://{host}/{secret}/{file}");
        let fragment = fragment(LOSS, "&t=7s");
        let mut state = State::open(Opening { address, fragment, ..Opening::default() }).0;
        send(&mut state, []);
        let texts = [Share::Link, Share::Html, Share::Mdx].map(|form| copied(&mut state, form));
        assert!(texts[0].starts_with(link::PLAYGROUND));
        assert_eq!(link::decode(&texts[0]).unwrap().text, *state.text);
        for output in outputs(&mut state).iter().chain(&texts) {
            assert!(!output.contains(&secret[..8]) && !output.contains(">127.0.0.1"), "{output}");
        }
        let is_told = note_after_copying(&mut state).contains("`highwater open LINK`");
        assert_eq!(is_told, link::public().is_none());
    }
    assert!(opened(LOSS, "").picture(Share::Svg, None).unwrap().contains(">example.org/hw<"));
}

#[test]
fn the_menu_says_when_a_picture_shows_another_view() {
    let mut state = opened(LOSS, "&t=7s");
    assert_eq!(state.caveats(), "Both show what you see now.");
    for tab in [Tab::Compare, Tab::Logs, Tab::Why] {
        send(&mut state, [Msg::Tab(tab)]);
        assert_eq!(state.caveats(), "Pictures show the cluster and the charts, not this view.");
    }
}

#[test]
fn a_lessons_link_opens_its_step() {
    let loaded = || Msg::Learn(Learn::Loaded(super::LESSONS.map(Markdown::parse).into()));
    let follow = |link: &str| {
        let fragment = link[link.find('#').unwrap()..].to_owned();
        let mut state = open(Opening { fragment, ..Opening::default() });
        let parsed = |text: String| Learn::Parsed(text.clone(), Some(Markdown::parse(&text)));
        let unparsed = state.lessons.unparsed.clone();
        send(&mut state, [unparsed.map_or_else(loaded, |(text, _)| Msg::Learn(parsed(text)))]);
        state
    };
    for first in ["#lesson=2".to_owned(), link::encode_exact(super::LESSONS[1]).unwrap()] {
        let mut state = follow(&first);
        send(&mut state, [Msg::Learn(Learn::Next)]);
        assert!(state.caveats().contains("this step with the script as it is now"));
        let other = follow(&copied(&mut state, Share::Link));
        assert_eq!((other.lessons.place.unwrap().1, &other.name), (1, &state.name));
    }
}

#[test]
fn a_frame_has_the_senders_language_and_theme_and_a_link_leaves_them_to_its_reader() {
    let mut state = opened(LOSS, "&t=7s");
    assert!(copied(&mut state, Share::Html).contains("?embed&amp;lang=en#"));
    send(&mut state, [Msg::Lang(Lang::ZhHant), Msg::Theme(Some(Theme::Dark))]);
    for form in [Share::Html, Share::Mdx] {
        assert!(copied(&mut state, form).contains("?embed&amp;lang=zh-Hant&amp;theme=dark#"));
    }
    assert!(!copied(&mut state, Share::Link).contains("lang="));

    let example = presets::find("zombie-leader").unwrap();
    let state = opened(&example.script_in(Lang::ZhHans), "&t=1s&charts=shared");
    assert_eq!((state.lang, &*state.text), (Lang::En, &*example.script_in(Lang::En)));
}

#[test]
fn a_title_names_its_files_and_stays_text() {
    let titled = |title: &str| opened(&format!("# {title}\n{LOSS}"), "&t=7s");
    assert_eq!(titled("周二的发布：丢了订单").picture_name(Share::Png), "周二的发布-丢了订单.png");
    assert_eq!(titled("../Größe: a\\b").picture_name(Share::Gif), "größe-a-b.gif");
    let mut state = titled("a|b ~~c~~ &copy; $x$ {{ y }} <i>](z)");
    let escaped = r"[![a\|b \~\~c\~\~ \&copy; \$x\$ \{\{ y \}\} \<i\>\](z). 19 ack";
    assert!(copied(&mut state, Share::Markdown).starts_with(escaped));
    let escaped = "&amp;copy; $x$ &#123;&#123; y }} &lt;i&gt;](z)\"";
    assert!([Share::Html, Share::Mdx].iter().all(|it| copied(&mut state, *it).contains(escaped)));
}

#[test]
fn the_sender_of_a_script_with_errors_is_warned_and_its_receiver_sees_the_script() {
    let broken = format!("# Mine\n{}", LOSS.replace("rate", "rat"));
    let mut state = opened(LOSS, "&t=7s");
    send(&mut state, [Msg::Text(broken)]);
    assert!(state.caveats().starts_with("The script has errors"));
    assert!(note_after_copying(&mut state).contains("The script has errors"));
    let fragment = copied(&mut state, Share::Link);
    let other = open(Opening { fragment, is_small: true, ..Opening::default() });
    assert!(!other.is_receiving() && other.editing && other.text.contains("rat="));
}

#[test]
fn change_it_opens_the_editor_on_a_phone() {
    let fragment = fragment(LOSS, "&t=7s&charts=shared");
    let mut state = open(Opening { fragment, is_small: true, ..Opening::default() });
    assert!(state.is_receiving());
    send(&mut state, [Msg::Tour(TourMove::Change)]);
    assert!(!state.is_receiving() && state.editing);
}
