//! The way from a design to settings that lose nothing, by the failures of the table.

use crate::design::{MINIMUM, UNCLEAN, planned, value_of_topic, with_value, written_topics};
use crate::failure::Failure;
use crate::job::{Job, analysed};
use highwater_explain::Analysis;
use highwater_protocol::{Acks, Micros};
use highwater_scenario::{Plan, title};
use highwater_sim::ledger::harms::Owner;
use highwater_words::Lang;

const REPLICAS: &str = "replication.factor";
/// Each setting that decides about losses, with its safe value and a weak one.
const SETTINGS: [[&str; 3]; 3] =
    [["acks", "all", "1"], [MINIMUM, "2", "1"], [UNCLEAN, "false", "true"]];
/// Stands in for a design that has no room for three replicas.
const THREE_BROKERS: &str =
    "brokers 1..3\ntopic orders replication.factor=3\nproducer web rate=10/s\n";

/// The worst run of a design against one failure.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    pub failure: String,
    /// The first line of its verdict.
    pub verdict: String,
    /// With the failure as its title.
    pub script: String,
    harm: Harm,
}

/// Lost records, records that a group skipped, and the time without writes.
type Harm = (u64, u64, Micros);

fn harm(analysis: &Analysis) -> Harm {
    let cards = analysis.assessment.scorecards();
    let producers = cards.of(Owner::Producer);
    let outage = producers.map(|card| card.outages.time).max().unwrap_or_default();
    (cards.sum(|card| card.sent.lost), cards.sum(|card| card.processed.skipped), outage)
}

impl Finding {
    fn new(failure: &str, run: &Analysis, lang: Lang) -> Finding {
        Finding {
            failure: failure.to_owned(),
            verdict: run.assessment.first_line(lang),
            script: run.script.clone(),
            harm: harm(run),
        }
    }

    fn loses(&self) -> bool {
        self.harm.0 > 0
    }
}

/// A failure that loses records, and one setting that prevents that.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    pub loss: Finding,
    /// The weak value that this supposes, if the design is safe only by a default.
    pub supposed: Option<String>,
    /// Such as `acks=all`.
    pub fix: String,
    /// The loss's script with that.
    pub fixed: String,
}

/// Safe settings, why they are needed, and what they don't prevent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Checklist {
    /// The number of replicas, `acks`, the minimum, and unclean elections.
    pub settings: [Needed; 4],
    pub risks: Vec<Finding>,
    /// How many failures apply to the design.
    pub failures: usize,
    /// Whether the design had room for these settings, and no stand-in was tested.
    pub is_own: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Needed {
    pub key: &'static str,
    pub value: String,
    /// A weak value, and a failure that loses records only with that.
    pub without: Option<(String, Finding)>,
}

fn failures() -> impl Iterator<Item = Failure> {
    Failure::usual().into_iter().filter(|failure| !failure.is_own() && !failure.is_none())
}

/// `None` if the failure doesn't apply.
async fn against(design: &str, failure: &Failure, lang: Lang) -> Option<Finding> {
    let job = Job { design: design.to_owned(), values: Vec::new(), failure: Some(failure.clone()) };
    let worst = Finding::new(failure.name(lang), &*job.worst_by(harm, lang).await?, lang);
    Some(Finding { script: title::set(&worst.script, &worst.failure), ..worst })
}

/// The lowest value that a written topic has.
fn least(plan: &Plan, key: &str) -> u64 {
    let values = written_topics(plan).map(|topic| value_of_topic(plan, topic, key));
    values.filter_map(|value| value.parse().ok()).min().unwrap_or(0)
}

fn is_weak(plan: &Plan, key: &str) -> bool {
    match key {
        REPLICAS => least(plan, key) < 3,
        MINIMUM => least(plan, key) < 2,
        UNCLEAN => written_topics(plan).any(|topic| value_of_topic(plan, topic, key) == "true"),
        _ => plan.schedule.producers.iter().any(|producer| producer.config.acks != Acks::All),
    }
}

/// The first loss that one of the settings prevents: in the script as it is, then against each
/// failure, and then with a weak value in place of a default. `None` once there is no such loss.
pub async fn next_step(design: &str, lang: Lang) -> Option<Step> {
    let plan = planned(design, lang).ok()?;
    // With two replicas, a minimum of 2 would stop writes at every failure.
    let settings = SETTINGS.into_iter().filter(|it| it[0] != MINIMUM || !is_weak(&plan, REPLICAS));
    let (weak, safe): (Vec<_>, Vec<_>) = settings.partition(|it| is_weak(&plan, it[0]));
    let own = Finding::new("", &*analysed(design.to_owned(), None, lang).await.ok()?, lang);
    for setting in weak.iter().filter(|_| own.loses()) {
        if let Some(step) = prevented(&own, setting, lang).await {
            return Some(step);
        }
    }
    if let Some(step) = first_loss(design, &weak, lang).await {
        return Some(step);
    }
    for setting @ [key, _, value] in safe {
        if !design.contains(&format!("{key}="))
            && let Ok(weakened) = with_value(design, key, value, lang)
            && let Some(step) = first_loss(&weakened, &[setting], lang).await
        {
            return Some(Step { supposed: Some(format!("{key}={value}")), ..step });
        }
    }
    None
}

async fn first_loss(design: &str, settings: &[[&str; 3]], lang: Lang) -> Option<Step> {
    for failure in failures().filter(|_| !settings.is_empty()) {
        let Some(loss) = against(design, &failure, lang).await.filter(Finding::loses) else {
            continue;
        };
        for setting @ [key, value, _] in settings {
            // One run could be lucky.
            if let Ok(safer) = with_value(design, key, value, lang)
                && against(&safer, &failure, lang).await.is_some_and(|it| !it.loses())
                && let Some(step) = prevented(&loss, setting, lang).await
            {
                return Some(step);
            }
        }
    }
    None
}

async fn prevented(loss: &Finding, [key, value, _]: &[&str; 3], lang: Lang) -> Option<Step> {
    let fixed = with_value(&loss.script, key, value, lang).ok()?;
    let run = analysed(fixed.clone(), None, lang).await.ok()?;
    // A cluster that refuses every write loses nothing either.
    let writes = run.assessment.scorecards().sum(|card| card.sent.acknowledged) > 0;
    let step = Step { loss: loss.clone(), supposed: None, fix: format!("{key}={value}"), fixed };
    (writes && harm(&run).0 == 0).then_some(step)
}

/// The design with a safe value for each weak setting.
fn made_safe(design: &str, lang: Lang) -> Option<(String, Plan)> {
    let mut text = design.to_owned();
    for [key, value, _] in [[REPLICAS, "3", "1"]].into_iter().chain(SETTINGS) {
        if is_weak(&planned(&text, lang).ok()?, key) {
            text = with_value(&text, key, value, lang).ok()?;
        }
    }
    let plan = planned(&text, lang).ok()?;
    Some((text, plan))
}

/// `None` if no failure applies.
pub async fn checklist(design: &str, lang: Lang) -> Option<Checklist> {
    let own = made_safe(design, lang);
    let is_own = own.is_some();
    let (safe, plan) = own.or_else(|| made_safe(THREE_BROKERS, lang))?;
    let mut all = Vec::new();
    for failure in failures() {
        all.extend(against(&safe, &failure, lang).await.map(|finding| (failure, finding)));
    }
    let number = |key| least(&plan, key).to_string();
    let mut settings = vec![Needed { key: REPLICAS, value: number(REPLICAS), without: None }];
    for [key, value, weak] in SETTINGS {
        let (weakened, mut without) =
            (with_value(&safe, key, weak, lang).unwrap_or_default(), None);
        for (failure, _) in all.iter().filter(|(_, finding)| !finding.loses()) {
            if let Some(loss) = against(&weakened, failure, lang).await.filter(Finding::loses) {
                without = Some((format!("{key}={weak}"), loss));
                break;
            }
        }
        let value = if key == MINIMUM { number(key) } else { value.to_owned() };
        settings.push(Needed { key, value, without });
    }
    // Of the runs that only stop writes, the first is the most common, and one is the longest.
    let (damaging, stopping): (Vec<_>, Vec<_>) =
        all.iter().map(|(_, it)| it).partition(|it| it.loses() || it.harm.1 > 0);
    let longest = stopping.iter().max_by_key(|it| it.harm);
    let outages = [stopping.first().filter(|it| Some(*it) != longest), longest].into_iter();
    let outages = outages.flatten().filter(|it| it.harm.2 > Micros::ZERO);
    let risks = damaging.iter().chain(outages).map(|finding| (*finding).clone()).collect();
    let settings = settings.try_into().ok()?;
    (!all.is_empty()).then_some(Checklist { settings, risks, failures: all.len(), is_own })
}
