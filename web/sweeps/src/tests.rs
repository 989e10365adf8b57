use crate::Session;
use crate::view::{Ask, Part};
use highwater_sim::pause::at_once;
use highwater_web_messages::sweep::Opening;
use highwater_words::Lang;

const SCRIPT: &str = "topic orders replicas=[1,2,3]\nproducer web acks=all rate=2/s\n";
const TWO: &str = "failure=none,leader-crash";

impl Session {
    fn ask(&mut self, ask: Ask) -> &mut Session {
        self.hear(ask, Lang::En);
        self
    }

    fn begin(&mut self, script: &str, asked: &[&str], link: &str) -> &mut Session {
        let asked = asked.iter().map(|it| (*it).to_owned()).collect();
        let (number, script, link) = (self.opening.number + 1, script.into(), link.into());
        self.ask(Ask::Open(Opening { number, script, asked, link, deciding: None }))
    }

    fn add(&mut self, name: &str) -> &mut Session {
        let index = self.sheet().offers.iter().position(|offer| offer.starts_with(name));
        self.ask(Ask::AddDesign(index.unwrap()))
    }

    /// Returns how many jobs there were.
    fn run(&mut self) -> usize {
        let mut jobs = 0;
        while let Some((number, job)) = self.next_job() {
            self.finish(number, Some(at_once(job.run(self.lang))));
            jobs += 1;
        }
        jobs
    }

    fn names(&self) -> Vec<String> {
        self.sheet().grid.unwrap().columns.into_iter().map(|column| column.name).collect()
    }
}

fn opened() -> Session {
    let mut session = Session::default();
    assert_eq!(session.begin(SCRIPT, &[TWO], "").run(), 2);
    session
}

#[test]
fn an_edit_runs_only_its_column_and_undo_runs_nothing() {
    let mut session = opened();
    assert_eq!(session.add("Two replicas").run(), 2);
    assert_eq!(session.add("Copy of A").run(), 0);
    assert_eq!(session.ask(Ask::Set("acks".into(), "1".into())).run(), 2);
    let text = session.sheet().editor.unwrap().text;
    for title in ["Q", "Quick"] {
        assert_eq!(session.ask(Ask::Write(Part::Design(2), format!("# {title}\n{text}"))).run(), 0);
    }
    assert_eq!(session.names(), ["A", "B · Two replicas", "C · Quick"]);
    assert_eq!(session.ask(Ask::Undo).names()[2], "C");
    assert_eq!(session.ask(Ask::Remove(Part::Design(0))).names(), ["A · Two replicas", "B"]);
    assert_eq!(session.ask(Ask::Undo).run(), 0);
    assert_eq!(session.names().len(), 3);
}

#[test]
fn stopping_ends_the_jobs_under_way_and_the_rest_can_follow() {
    let mut session = Session::default();
    let (number, _) = session.begin(SCRIPT, &[TWO], "").next_job().unwrap();
    assert!(session.keeps(number) && !session.ask(Ask::Run(false)).keeps(number));
    assert_eq!((session.run(), session.sheet().is_running), (0, false));
    assert_eq!(session.sheet().grid.unwrap().headline, ["", ""]);
    assert_eq!(session.ask(Ask::Run(true)).run(), 2);
}

#[test]
fn a_link_has_the_whole_table_and_a_damaged_one_says_so() {
    let mut session = opened();
    session.add("Two sites").ask(Ask::AddFailure).run();
    let sheet = session.sheet();
    let mut other = Session::default();
    other.begin(SCRIPT, &[], &sheet.link).run();
    assert_eq!(other.sheet().grid, sheet.grid);
    let cut = other.begin(SCRIPT, &[], &sheet.link[..sheet.link.len() - 9]).sheet();
    assert!(cut.grid.is_none() && cut.problem.is_some());
}

#[test]
fn the_other_designs_stay_when_the_script_is_tested_again() {
    let mut session = opened();
    session.add("Two sites").run();
    session.begin(SCRIPT, &["acks"], "").run();
    let changed = format!("# Mine\n{SCRIPT}");
    assert_eq!(session.begin(&changed, &["failure"], "").names(), ["A · Mine", "B · Two sites"]);
    assert_eq!(session.ask(Ask::Undo).names(), ["A", "B · Two sites"]);
}

#[test]
fn an_edited_first_design_stays_when_the_script_is_tested_again() {
    let mut session = opened();
    session.ask(Ask::Write(Part::Design(0), format!("# Edited\n{SCRIPT}")));
    assert_eq!(session.begin(SCRIPT, &["failure"], "").names(), ["A · Edited"]);
    let changed = format!("# Mine\n{SCRIPT}");
    assert_eq!(session.begin(&changed, &["failure"], "").names(), ["A · Mine", "B · Edited"]);
}

#[test]
fn a_refused_change_keeps_the_table() {
    let mut session = opened();
    let before = session.sheet().grid;
    let sheet = session.ask(Ask::Vary(vec!["failure".into(), "linger.ms=1..99".into()])).sheet();
    assert!(sheet.problem.unwrap().contains("the limit is 1,000") && sheet.grid == before);
    session.ask(Ask::Edit(Some(Part::Design(0))));
    let sheet = session.ask(Ask::Set("replication.factor".into(), "5".into())).sheet();
    assert!(sheet.problem.is_some() && sheet.editor.unwrap().text == SCRIPT);
    let sheet = session.ask(Ask::Write(Part::Design(0), format!("{SCRIPT}crush"))).sheet();
    assert!(sheet.editor.unwrap().problem.unwrap().starts_with("Line 3: "));
}

#[test]
fn a_design_that_stays_empty_goes_and_a_pasted_link_is_its_script() {
    let mut session = opened();
    assert_eq!(session.add("Paste").ask(Ask::Edit(None)).names(), ["A"]);
    session
        .add("Paste")
        .ask(Ask::Write(Part::Design(1), "https://example.org/#p:topic%20x".into()));
    assert_eq!(session.sheet().editor.unwrap().text, "topic x");
    session.add("Paste").ask(Ask::Edit(None)).ask(Ask::Take(Part::Design(2), "#p:topic y".into()));
    assert_eq!(session.names(), ["A", "B", "C"]);
}

#[test]
fn a_job_that_crashes_is_no_clean_cell() {
    let mut session = Session::default();
    let (number, _) = session.begin(SCRIPT, &["failure=leader-crash"], "").next_job().unwrap();
    session.finish(number, None);
    assert!(session.sheet().grid.unwrap().headline[0].starts_with("Can't tell"));
}

#[test]
fn the_form_begins_with_the_setting_that_decides() {
    let mut session = Session::default();
    let deciding = Some("retries".to_owned());
    session.ask(Ask::Open(Opening {
        number: 1,
        script: SCRIPT.into(),
        deciding,
        ..Opening::default()
    }));
    let sheet = session.sheet();
    assert_eq!([&sheet.offered[0].name, &sheet.offered[1].name], ["retries", "acks"]);
    let sheet = session.ask(Ask::Vary(vec!["seed=1..10001".into()])).sheet();
    assert!(sheet.problem.unwrap().contains("the limit is 10,000"));
}
