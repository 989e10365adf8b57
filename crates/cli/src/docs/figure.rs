//! The still picture of a figure that has chosen parts or a control: the cluster after one press of
//! its button, with the setting that its slider begins at.

use highwater_chart::{Flow, Options, Parts, first_partition, svg};
use highwater_explain::Verdict;
use highwater_explain::message::join;
use highwater_protocol::Time;
use highwater_scenario::edit::figure::{choose, press};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Lang, Names, compile};
use highwater_sim::{Recording, Run};
use highwater_words::texts;

/// The attributes with which a figure's picture is the cluster.
const OWN: [&str; 4] = ["parts", "button", "slider", "side-by-side"];

/// An empty `<high-water>` on one line.
#[derive(Clone, Copy)]
pub struct Element<'a>(&'a str);

impl<'a> Element<'a> {
    /// `None` for a figure whose picture has the charts.
    pub fn new(line: &'a str) -> Option<Element<'a>> {
        Some(Element(line)).filter(|it| OWN.iter().any(|name| it.get(name).is_some()))
    }

    /// The value of an attribute in quotes.
    fn get(self, name: &str) -> Option<String> {
        let mut rest = self.0;
        loop {
            let (before, after) = rest.split_once('=')?;
            let quote = after.chars().next().filter(|it| "\"'".contains(*it));
            let (value, after) =
                after[quote.map_or(0, |_| 1)..].split_once(quote.unwrap_or(' '))?;
            if before.rsplit(' ').next() == Some(name) {
                return Some(value.replace("&gt;", ">").replace("&lt;", "<"));
            }
            rest = after;
        }
    }

    fn time(self, name: &str) -> Option<Time> {
        Some(Time(Duration::parse(&self.get(name)?)?.micros))
    }

    /// Refuses the values that the element would ignore.
    fn check(self, end: Time, lang: Lang) -> Result<(), String> {
        let x = texts(lang).page;
        let is_wrong = |name| self.get(name).is_some() && self.time(name).is_none_or(|it| it > end);
        if let Some(name) = ["at", "still"].into_iter().find(|name| is_wrong(name)) {
            return Err(x.figure_bad_time(name));
        }
        match self.get("speed").is_none_or(|it| it.parse().is_ok_and(|speed: f64| speed > 0.0)) {
            true => Ok(()),
            false => Err(x.figure_bad_speed.to_owned()),
        }
    }

    /// The scripts that stand side by side, each with its heading; or the only one.
    fn scripts(self, text: &str, end: Time, lang: Lang) -> Result<Vec<(String, String)>, String> {
        let mut text = text.to_owned();
        if let Some(choice) = self.get("slider") {
            let mut chosen = choose(&text, &choice, lang)?;
            text = chosen.scripts.swap_remove(chosen.written);
        }
        if let Some(actions) = self.get("button") {
            text = press(&text, &actions, (self.time("at").unwrap_or(Time::ZERO), end), lang)?;
        }
        let Some(choice) = self.get("side-by-side") else { return Ok(vec![(String::new(), text)]) };
        let chosen = choose(&text, &choice, lang)?;
        let headings = chosen.values.iter().map(|value| format!("{}={value}", chosen.key));
        Ok(headings.zip(chosen.scripts).collect())
    }

    /// Draws a script that runs until `end`, and gives the first sentence of each run's verdict.
    /// Both are in `language`, and an error is in `lang`.
    pub fn draw(
        self,
        (text, end): (&str, Time),
        width: u32,
        [language, lang]: [Lang; 2],
    ) -> Result<(String, String), String> {
        self.check(end, lang)?;
        let parts = self.get("parts").map_or(Ok(Parts::ALL), |names| Parts::parse(&names, lang))?;
        let is_whole = self.get("show").is_some_and(|shown| shown.contains("cluster"));
        let (mut panes, mut sentences) = (Vec::new(), Vec::new());
        for (heading, script) in self.scripts(text, end, lang)? {
            let plan = compile(&script).plan.expect("each script has been checked");
            let mut run = Run::recording(plan.schedule.clone(), Recording::default());
            run.finish();
            let sentence = Verdict::of(&plan, &run, language).in_short();
            let sentence = join(&sentence[0], &sentence[1]);
            sentences.push(if heading.is_empty() {
                sentence
            } else {
                format!("{heading}: {sentence}")
            });
            let named = |name| Names::new(run.schedule()).find_partition(run.history(), name);
            let partition = self.get("partition").as_deref().and_then(named);
            let partition = partition.unwrap_or_else(|| first_partition(run.history()));
            let flow = Flow::showing(&run, &run.ledger(), (partition, is_whole), language);
            let flow = flow.ok_or(texts(lang).chart.nothing)?.with_parts(parts);
            panes.push((heading, flow, run));
        }
        let has_control = self.get("button").or_else(|| self.get("slider")).is_some();
        let time = self.time("still").or(self.time("at").filter(|_| !has_control));
        let options = Options { width, language, ..Options::default() };
        Ok((svg::figure(&panes, time.unwrap_or(end), &options), sentences.join(" ")))
    }
}

#[cfg(test)]
mod tests {
    use super::Element;

    #[test]
    fn an_attribute_is_not_found_in_the_value_of_another() {
        let line = r#"<high-water label='Set at="9s"' speed=2 button="cut a -&gt; b" at="1s"/>"#;
        let element = Element::new(line).unwrap();
        assert_eq!(element.get("at").as_deref(), Some("1s"));
        assert_eq!(element.get("button").as_deref(), Some("cut a -> b"));
        assert!(Element::new(r#"<high-water at="1s" show="stage"></high-water>"#).is_none());
    }
}
