//! The attributes of a `<high-water>`, and the mistakes in them that a browser would ignore.

use highwater_chart::Parts;
use highwater_protocol::Time;
use highwater_scenario::edit::figure::LISTS;
use highwater_scenario::literal::Duration;
use highwater_scenario::{Lang, nearest};
use highwater_words::texts;

const OWN: &str = "at autoplay before button from label lang loading partition parts playground \
                   sandbox show side-by-side slider speed still sweep theme";
/// HTML's global attributes, which every element can have.
const HTML: &str = "accesskey anchor autocapitalize autocorrect autofocus class contenteditable \
                    dir draggable elementtiming enterkeyhint exportparts headingoffset \
                    headingreset hidden id inert inputmode is itemid itemprop itemref itemscope \
                    itemtype nonce part popover role slot spellcheck style tabindex title \
                    translate virtualkeyboardpolicy writingsuggestions";
/// Usual ones of JSX and Markdown.
const COMMON: &str = "alt classname key markdown ref";
/// How further ones begin, also those of Vue.
const PREFIXES: [&str; 8] = ["aria-", "data-", "on", "xml", "v-", ":", "@", "{"];

/// Names and values. A block without an element has none.
#[derive(Default)]
pub(crate) struct Element(Vec<(String, String)>);

pub(crate) struct Mistake {
    pub what: String,
    pub help: String,
    /// An attribute that resembles none of ours can be meant for another tool.
    pub is_certain: bool,
}

impl Element {
    /// Reads the first `<high-water` in a text, up to its `>`.
    pub(crate) fn new(text: &str) -> Element {
        let mut rest = text.split_once("<high-water").unwrap_or_default().1;
        let mut all = Vec::new();
        loop {
            rest = rest.trim_start();
            let ends = |c: char| c.is_whitespace() || "=/>".contains(c);
            let (name, after) = rest.split_at(rest.find(ends).unwrap_or(rest.len()));
            if name.is_empty() {
                return Element(all);
            }
            let given = after.trim_start().strip_prefix('=').map(str::trim_start);
            let (value, after) = given.map_or((Some(""), after), value);
            let value = value.map(|it| it.replace("&gt;", ">").replace("&lt;", "<"));
            all.extend(value.map(|value| (name.to_ascii_lowercase(), value)));
            rest = after;
        }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|own| own.0 == name).map(|own| &*own.1)
    }

    pub(crate) fn has_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.get(name).is_some())
    }

    pub(crate) fn time(&self, name: &str) -> Option<Time> {
        Some(Time(Duration::parse(self.get(name)?)?.micros))
    }

    /// Names and words that the element doesn't know.
    pub(crate) fn mistakes(&self, lang: Lang) -> Vec<Mistake> {
        let x = texts(lang).docs;
        let is_in = |list: &str, word: &str| list.split(' ').any(|known| known == word);
        let mistake = |what, word: &str, list: &str| match nearest(word, list.split(' ')) {
            Some(meant) => Mistake { what, help: x.meant(&meant), is_certain: true },
            None => Mistake { what, help: x.known(&list.replace(' ', ", ")), is_certain: false },
        };
        let mut found = Vec::new();
        for (name, value) in &self.0 {
            let is_common = is_in(COMMON, name) || PREFIXES.iter().any(|it| name.starts_with(it));
            if !is_in(OWN, name) && !is_in(HTML, name) && !is_common {
                found.push(mistake(x.no_attribute(name), name, OWN));
            }
            // HTML has `part`, but with the names of our parts it is probably a slip.
            if name == "part" && !value.is_empty() && Parts::parse(value, lang).is_ok() {
                let (what, help) = (x.no_attribute(name), x.meant("parts"));
                found.push(Mistake { what, help, is_certain: false });
            }
            if name == "lang" && Lang::from_tag(value).is_none() {
                let (what, help) = (x.no_value(name, value), x.known("en, zh-Hans, zh-Hant"));
                found.push(Mistake { what, help, is_certain: false });
            }
            for (_, list) in LISTS.iter().filter(|own| own.0 == name) {
                let words = value.split([' ', ',', '\n']);
                let wrong = words.filter(|word| !word.is_empty() && !is_in(list, word));
                found.extend(wrong.map(|word| mistake(x.no_value(name, word), word, list)));
            }
        }
        found
    }
}

/// The value at the start of a text, and what follows. That of an expression in JSX is unknown.
fn value(text: &str) -> (Option<&str>, &str) {
    match text.chars().next() {
        Some(quote @ ('"' | '\'')) => {
            let (value, rest) = text[1..].split_once(quote).unwrap_or((&text[1..], ""));
            (Some(value), rest)
        }
        Some('{') => (None, text.split_once('}').unwrap_or_default().1.trim_start_matches('}')),
        _ => {
            let end = text.find(|c: char| c.is_whitespace() || c == '>').unwrap_or(text.len());
            (Some(text[..end].trim_end_matches('/')), &text[end..])
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attribute_is_not_found_in_the_value_of_another() {
        let line = r#"<high-water label='Set at="9s"' speed=2 button="cut a -&gt; b" at="1s"/>"#;
        let element = Element::new(line);
        assert_eq!(element.get("at"), Some("1s"));
        assert_eq!(element.get("button"), Some("cut a -> b"));
    }

    #[test]
    fn attributes_of_html_and_of_frameworks_are_no_mistakes() {
        let line = r#"<high-water id="a" className='b' data-x=1 autoplay AT = "1s" :theme="own"
            style={{ margin: 0 }} v-if="shown" @ready="go" show="stage, isr"><img src="a.svg">"#;
        let element = Element::new(line);
        assert_eq!((element.get("at"), element.get("show")), (Some("1s"), Some("stage, isr")));
        assert!(element.mistakes(Lang::En).is_empty());
    }

    #[test]
    fn a_global_attribute_of_html_is_never_an_error() {
        let mistakes =
            |text: &str| Element::new(&format!("<high-water {text}>")).mistakes(Lang::En);
        for text in ["part=figure", "exportparts=a", "is=a", "popover", "autofocus", "xml:lang=de"]
        {
            assert!(mistakes(text).is_empty(), "{text}");
        }
        for (text, is_certain) in [("part='isr lost'", false), ("prats=isr", true)] {
            let found = Vec::from_iter(mistakes(text).iter().map(|it| it.is_certain));
            assert_eq!(found, [is_certain], "{text}");
        }
    }

    #[test]
    fn the_manual_names_every_attribute_and_all_that_can_be_shown() {
        let manual = include_str!("../../../../docs/reference/element.md");
        for word in OWN.split(' ').chain(LISTS[0].1.split(' ')) {
            assert!(manual.contains(&format!("`{word}`")), "{word}");
        }
    }

    /// The words in the first column of the manual's table that has this header.
    fn documented(header: &str) -> Vec<&'static str> {
        let manual = include_str!("../../../../docs/reference/element.md");
        let table = manual.split_once(header).expect("the manual has the table").1;
        let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
        let cells = rows.filter_map(|row| row.split('|').nth(1));
        cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect()
    }

    #[test]
    fn every_attribute_value_and_part_of_the_manual_is_known() {
        let attributes = documented("| attribute | meaning |");
        let unknown = attributes.iter().find(|name| !OWN.split(' ').any(|own| own == **name));
        assert_eq!(unknown, None);
        let shown = documented("| value | what the figure shows |").join(" ");
        for kind in highwater_series::GraphKind::further() {
            assert!(shown.split(' ').any(|word| word == kind.word()), "{kind:?}");
        }
        let element = Element::new(&format!("<high-water show=\"{shown}\">"));
        assert!(element.mistakes(Lang::En).is_empty(), "{shown}");
        let parts = documented("| part | what it adds |").join(" ");
        assert_eq!(Parts::parse(&parts, Lang::En).err(), None);
    }
}
