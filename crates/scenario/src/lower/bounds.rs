//! Bounds on outages, latency and lag: whom they are for, and which values make sense.

use super::{Lowering, Subject};
use crate::ast::{Comparison, Expect, Expected, Measure};
use crate::diagnostic::{Problem, Thing};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::Owner;
use highwater_sim::schedule::{ClientLimit, LimitMeasure};

impl Lowering<'_> {
    /// Without a subject, each client of the right kind has the bound.
    pub(super) fn bounds(
        &mut self,
        expect: &Expect,
        about: Thing,
    ) -> Option<(Subject, Vec<ClientLimit>)> {
        let clients = self.bounded_clients(expect, about)?;
        let subject = match clients[0] {
            _ if expect.subject.is_none() => Subject::Everything,
            (Owner::Producer, index) => Subject::Producer(index),
            (Owner::Consumer, index) => Subject::Consumer(index),
            (_, id) => Subject::Group(id),
        };
        let measure = match expect.measure.value {
            Measure::P99Latency => LimitMeasure::P99Latency,
            Measure::MaxLatency => LimitMeasure::MaxLatency,
            Measure::MaxLag => LimitMeasure::MaxLag,
            _ => LimitMeasure::Outage,
        };
        let bound = self.bound(expect, measure)?;
        let is_inclusive = expect.comparison != Comparison::Less;
        let limit = |(owner, of)| ClientLimit { measure, owner, of, bound, is_inclusive };
        Some((subject, clients.into_iter().map(limit).collect()))
    }

    fn bound(&mut self, expect: &Expect, measure: LimitMeasure) -> Option<u64> {
        let words = expect.measure.value.word().to_owned();
        let is_upper = matches!(expect.comparison, Comparison::Less | Comparison::AtMost);
        let bound = match (&expect.value.value, measure == LimitMeasure::MaxLag) {
            (Expected::Number(records), true) => Ok(*records),
            (Expected::Duration(length), false) => Ok(length.micros),
            (_, true) => Err(Problem::NeedsRecords { words }),
            (_, false) => Err(Problem::NeedsTime { words }),
        };
        let bound = bound.and_then(|bound| match bound {
            0 if expect.comparison == Comparison::Less => Err(Problem::BelowZero),
            1.. if is_upper && measure == LimitMeasure::Outage && bound < DELAY.0 => {
                Err(Problem::OutageTooShort)
            }
            _ => Ok(bound),
        });
        bound.map_err(|problem| self.report(expect.value.span, problem)).ok()
    }

    /// Never empty. A consumer without a group goes before a group of the same name.
    fn bounded_clients(&mut self, expect: &Expect, about: Thing) -> Option<Vec<(Owner, u16)>> {
        let groups = &self.environment.groups.names;
        let producers = (0..).zip(&self.producers).map(|(of, it)| (Owner::Producer, of, &it.name));
        let consumers = (0..).zip(&self.consumers).filter(|(_, it)| it.group().is_none());
        let all = producers
            .chain(consumers.map(|(of, it)| (Owner::Consumer, of, &it.name)))
            .chain((0..).zip(groups).map(|(of, name)| (Owner::Group, of, name)));
        let fitting = all.clone().filter(|(owner, ..)| match owner {
            Owner::Group => about != Thing::Producer,
            _ if expect.names_group => false,
            Owner::Consumer => about == Thing::Consumer,
            _ => about == Thing::Producer,
        });
        let Some(subject) = &expect.subject else {
            let each = Vec::from_iter(fitting.map(|(owner, of, _)| (owner, of)));
            if each.is_empty() && !self.sink.has_errors() {
                self.report(expect.measure.span, Problem::NobodyToLimit { wanted: about });
            }
            return Some(each).filter(|each| !each.is_empty());
        };
        let (name, is_plain) = (&subject.value.topic, subject.value.partition.is_none());
        if let Some((owner, of, _)) = fitting.clone().find(|it| it.2 == name && is_plain) {
            return Some(vec![(owner, of)]);
        }
        let member = self.consumers.iter().find(|it| it.name == *name && is_plain);
        let group = member.and_then(|it| groups.get(usize::from(it.group()?.0)));
        let is_other = all.clone().any(|it| it.2 == name)
            || self.topics.iter().any(|topic| topic.spec.name == *name);
        let says_group = expect.names_group && about != Thing::Producer;
        let wanted = if says_group { Thing::Group } else { about };
        let problem = match group {
            Some(group) if about != Thing::Producer => {
                Problem::LimitOfMember { name: name.clone(), group: group.clone() }
            }
            _ if is_other || group.is_some() || !is_plain => Problem::WrongSubject { wanted },
            _ => {
                let nearest = self.sink.nearest(name, fitting.map(|it| it.2.as_str()));
                self.unknown_name(wanted, name, subject.span, nearest);
                return None;
            }
        };
        self.report(subject.span, problem);
        None
    }
}
