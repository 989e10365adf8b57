//! The cause of a harm, where the program's requests show one. What is only usual isn't said.

use super::Teller;
use crate::service::summary::seconds;
use crate::service::survey::partition_name;
use highwater_explain::message::figures::{count, rough_duration};
use highwater_protocol::{Micros, Time};
use highwater_report::program::ProgramRecordsReport;
use highwater_sim::schedule::{ProgramAction, RequestKind, Traffic};
use highwater_wire::Sighting;

/// A program that gets SIGTERM is killed after this time.
const GRACE: Micros = Micros::from_secs(10);
/// The last commit of a killed program is recorded so much later, at most.
const IN_FLIGHT: Micros = Micros::from_millis(100);
const WRITES: Traffic = Traffic { request: RequestKind::Produce, is_response: false };

impl Teller<'_> {
    pub(super) fn cause_of_loss(&self) -> Option<String> {
        if let Some(cause) = self.reused_sequence() {
            return Some(cause);
        }
        if let Some(records) = self.lost_write() {
            return self.weak_write(records);
        }
        if let Some((_, topic)) = self.retries().last() {
            return Some(self.x.cause_last_retry(topic));
        }
        let (_, trace) = self.id?;
        match self.place() {
            _ if trace.was_aborted && self.commit().is_some() => Some(self.x.cause_aborted.into()),
            None => self.early_response(),
            Some(_) if self.jump().is_some() => self.jump(),
            Some(_) if self.fetches().is_empty() => None,
            Some(_) if self.predates_faults() => Some(self.x.cause_before_faults.to_owned()),
            Some(_) => self.early_commit(),
        }
    }

    fn reused_sequence(&self) -> Option<String> {
        let (cluster, batches) = (self.trial.ended.driver.cluster(), self.batches());
        cluster.sightings().iter().find_map(|(_, it)| match it {
            Sighting::Dropped { partition, batch, sequence }
                if batches.as_ref().is_none_or(|all| all.contains(batch)) =>
            {
                let partition = partition_name(cluster.run(), *partition);
                Some(self.t.cluster.reused_sequence(&sequence.to_string(), &partition))
            }
            _ => None,
        })
    }

    fn weak_write(&self, records: &ProgramRecordsReport) -> Option<String> {
        let is_unclean = records.lost_at.is_some_and(|election| election.unclean);
        match &*records.acks {
            "all" => is_unclean.then(|| self.x.cause_unclean.to_owned()),
            acks => Some(self.x.cause_acks(acks)),
        }
    }

    /// For an id of `--send` that was meant for Kafka.
    fn early_response(&self) -> Option<String> {
        let is_unwritten = self.writes().iter().all(|(_, error)| !error.is_none());
        let is_meant = !self.healthy.topics_with_ids.is_empty() && self.healthy.awaits_responses;
        (is_unwritten && is_meant).then(|| self.x.cause_responds_first.to_owned())
    }

    /// The program has jumped past the id, while that partition had no committed offset.
    fn jump(&self) -> Option<String> {
        let ((id, own), driver) = (self.place()?, &self.trial.ended.driver);
        let (run, from, mut next) = (driver.run(), self.receipt(), 0);
        let (time, resumed) =
            driver.cluster().sightings().iter().find_map(|(time, it)| match it {
                Sighting::Fetched { partition, offsets } if *partition == id => {
                    let has_jumped = std::mem::replace(&mut next, offsets.end) < offsets.start;
                    (has_jumped && *time >= from && offsets.start > own)
                        .then_some((*time, offsets.start))
                }
                _ => None,
            })?;
        let mut commits = run.history().program.commits.iter().filter(|((it, _), _)| *it == id);
        let had_offset = commits.any(|(_, series)| series.at(time).is_some_and(|it| it >= 0));
        let (partition, offset) = (partition_name(run, id), resumed.to_string());
        match run.schedule().program_groups().next() {
            _ if had_offset => None,
            None => Some(self.x.cause_no_group(&partition, &offset)),
            Some(_) => Some(self.x.cause_latest(&partition, &offset)),
        }
    }

    /// The program has fetched the id and committed past it. The most telling circumstance wins.
    fn early_commit(&self) -> Option<String> {
        let (x, driver, (id, _)) = (self.x, &self.trial.ended.driver, self.place()?);
        let (fetched, committed) = (self.receipt(), self.commit()?);
        let ending = self.ending(fetched).map(|(time, _)| time);
        let mut stops = driver.times_of(ProgramAction::Stop);
        let stop =
            stops.find(|time| *time >= fetched && (*time..*time + GRACE).contains(&committed));
        let is_cut_off = ending.is_some_and(|end| {
            committed <= end + IN_FLIGHT
                && (end <= committed + self.usual_delay() || !self.is_overtaken(end))
        });
        let writes = self.writes();
        let refusal = writes.last().filter(|(_, error)| !error.is_none());
        let is_unwritten = writes.is_empty() && !self.healthy.topics_with_ids.is_empty();
        let backward = ending.and_then(|_| self.backward_commit(committed));
        if let Some((_, offset)) = self.malformed_neighbour() {
            Some(x.cause_malformed(&partition_name(driver.run(), id), &offset.to_string()))
        } else if self.was_dependency_down(committed) {
            Some(x.cause_dependency.to_owned())
        } else if let Some((_, error)) = refusal {
            Some(x.cause_refused(error.name()))
        } else if backward.is_some() {
            backward
        } else if let Some(stop) = stop {
            Some(x.cause_sigterm(&rough_duration(committed.since(stop))))
        } else if is_unwritten && (is_cut_off || self.were_writes_held(committed)) {
            Some(x.cause_commits_unacknowledged.to_owned())
        } else {
            is_cut_off.then(|| x.cause_commits_unsaved.to_owned())
        }
    }

    /// Whether a later id of the same partition has a result, and was committed by this time. The
    /// program then dropped the id, and didn't only run out of time.
    fn is_overtaken(&self, time: Time) -> bool {
        let (Some((id, own)), run) = (self.place(), self.trial.ended.driver.run()) else {
            return false;
        };
        let commits = run.history().program.commits.iter().filter(|((it, _), _)| *it == id);
        let end = commits.filter_map(|(_, series)| series.at(time)).max().unwrap_or(0);
        let done = self.trial.survey.due().filter(|(_, trace)| !trace.results.is_empty());
        let mut places = done.flat_map(|(_, trace)| &trace.places);
        places.any(|(partition, offset)| *partition == id && (own + 1..end).contains(offset))
    }

    /// The one that is nearest to this time. It shows that the program commits out of order.
    fn backward_commit(&self, near: Time) -> Option<String> {
        let (run, (id, _)) = (self.trial.ended.driver.run(), self.place()?);
        let own = run.history().program.commits.iter().filter(|((it, _), _)| *it == id);
        let steps = own.flat_map(|(_, series)| series.iter().zip(series.iter().skip(1)));
        let back = steps.filter(|((_, high), (_, low))| (0..*high).contains(low));
        let ((_, high), (time, low)) = back.min_by_key(|(_, (time, _))| time.0.abs_diff(near.0))?;
        let [high, low] = [high, low].map(|offset| offset.to_string());
        Some(self.x.cause_backwards(&partition_name(run, id), &high, &low, &seconds(time.0)))
    }

    /// From the start of `--break` to the end of `--mend`.
    fn was_dependency_down(&self, time: Time) -> bool {
        let driver = &self.trial.ended.driver;
        let began = driver.times_of(ProgramAction::Break).filter(|it| *it <= time).last();
        let is_mended = |began| {
            driver.switches.iter().any(|(own, is_down)| !is_down && (began..time).contains(own))
        };
        began.is_some_and(|began| !is_mended(began))
    }

    fn were_writes_held(&self, time: Time) -> bool {
        let last = |action| self.trial.ended.driver.times_of(action).filter(|it| *it < time).last();
        last(ProgramAction::Hold(WRITES)) > last(ProgramAction::Release(WRITES))
    }

    pub(super) fn cause_of_repeat(&self) -> Option<String> {
        let stored = self.writes().iter().filter(|(_, error)| error.is_none()).count();
        let is_sent_again = match self.id {
            Some(_) => stored > 1 && self.fetches().len() <= 1,
            None => self.trial.ended.report.written_again > 0,
        };
        match is_sent_again {
            true => Some(self.x.cause_no_idempotence.to_owned()),
            false => (self.fetches().len() > 1).then(|| self.x.cause_offsets_apart.to_owned()),
        }
    }

    pub(super) fn cause_of_stall(&self) -> Option<String> {
        let (x, driver) = (self.x, &self.trial.ended.driver);
        if let Some(blockage) = &self.blockage {
            let blocked = blockage.describe(driver.run(), self.t);
            return Some(self.t.cluster.and_why(&blocked, x.malformed_advice));
        }
        if !driver.run().is_connected() {
            return Some(x.cause_one_address.to_owned());
        }
        let since = self.last_commit().max(self.trial.record.healed);
        let has_exited = driver.program.iter().any(|program| !program.exits.is_empty());
        let sightings = driver.cluster().sightings().iter();
        let left = sightings.filter(|(time, it)| *it == Sighting::Left && Some(*time) > since);
        // The last one may be the end of the run.
        let left = left.count().saturating_sub(1) as u64;
        let is_looping = left > 1 && !has_exited && self.trial.record.uncommitted.is_some();
        is_looping.then(|| x.cause_left_group(&count(left)))
    }
}
