//! Why an action of the script changed no leader and no ISR. Each reason is checked in the run.

use super::Done;
use crate::i18n::{self, Lang, Texts};
use crate::text::{Names, duration};
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Endpoint, LinkSpec};
use highwater_sim::{Action, ActionKind, PartitionHistory, Process, Run};

/// An action, and the time in which it could have had an effect.
struct Case<'a> {
    run: &'a Run,
    action: &'a Action,
    from: Time,
    until: Time,
    /// The partitions as the action found them.
    partitions: Vec<(&'a PartitionHistory, &'a PartitionRegistration)>,
    names: Names,
    x: &'static Texts,
}

impl Done {
    /// `None` if the action on that line may have changed a partition, or no reason is certain.
    pub(crate) fn no_effect(&self, line: u32, lang: Lang) -> Option<String> {
        let all = self.run.schedule().actions.iter().zip(&self.plan.action_lines);
        let mut own = all.filter(|(_, own)| **own == line).map(|(it, _)| it);
        let (first, undo) = (own.next()?, own.next());
        let (from, action) = (first.at, &first.action);
        // A line about several nodes or rounds has no single reason.
        let is_several =
            undo.is_some_and(|it| it.at == from || it.action == *action) || own.next().is_some();
        if self.cut_short.is_some() || is_several {
            return None;
        }
        let until = match action.kind() {
            ActionKind::Admin => from,
            _ => undo.map_or(self.end(), |it| it.at).min(self.end()),
        };
        let partitions = self.run.history().partitions.iter().filter_map(|own| {
            let before = own.changes.iter().rfind(|it| it.0 <= from)?;
            Some((own, &*before.2.registration))
        });
        let (names, x) = (self.names(lang), i18n::texts(lang));
        let case = Case {
            run: &self.run,
            action,
            from,
            until,
            partitions: partitions.collect(),
            names,
            x,
        };
        case.is_quiet().then(|| case.reason())?.map(|reason| x.no_effect(&reason))
    }
}

impl Case<'_> {
    /// Whether no partition changed while it lasted, nor before the next action after that.
    fn is_quiet(&self) -> bool {
        let over = self.until + Micros::from_secs(1);
        // An election only changes leaders, and does so at once.
        if self.action.kind() == ActionKind::Admin {
            return self.partitions.iter().all(|(own, before)| {
                let mut soon = own.changes.iter().filter(|it| (self.from..over).contains(&it.0));
                soon.all(|it| it.2.registration.leader == before.leader)
            });
        }
        let mut actions = self.run.history().actions.iter().map(|it| it.0);
        let next = actions.find(|time| *time > over).unwrap_or(Time::NEVER);
        let mut changes = self.partitions.iter().flat_map(|(own, _)| &own.changes[1..]);
        !changes.any(|it| (self.from..next).contains(&it.0))
    }

    fn reason(&self) -> Option<String> {
        use ActionKind::{Crash, DiskFull, Pause, Slowdown, Stop};
        match self.action {
            Action::ElectLeaders { election_type, .. } => self.of_election(*election_type),
            Action::Cut(link) | Action::Slow(link, _) => self.of_link(link),
            action if matches!(action.kind(), Crash | Stop | Pause | Slowdown | DiskFull) => {
                self.of_node(action.node()?)
            }
            _ => None,
        }
    }

    fn any(&self, holds: &dyn Fn(&PartitionRegistration) -> bool) -> bool {
        self.partitions.iter().any(|(_, it)| holds(it))
    }

    fn is_broker(&self, id: NodeId) -> bool {
        id != ACTIVE_CONTROLLER && self.run.schedule().broker(id).is_some()
    }

    fn lacks_controller(&self) -> Option<String> {
        let lacks = |time| self.run.probe(time, |probe| probe.session_keeper().is_none());
        (lacks(self.from) && lacks(self.until)).then(|| self.x.no_effect_no_controller.to_owned())
    }

    fn of_election(&self, kind: ElectionType) -> Option<String> {
        let is_due = |it: &PartitionRegistration| it.leader != it.replicas.first().copied();
        let reason = match kind {
            ElectionType::Unclean if !self.any(&|it| it.leader.is_none()) => self.x.no_effect_led,
            ElectionType::Preferred if !self.any(&is_due) => self.x.no_effect_preferred,
            ElectionType::Preferred
                if !self.any(&|it| is_due(it) && it.isr.contains(&it.replicas[0])) =>
            {
                self.x.no_effect_preferred_out
            }
            _ => return self.lacks_controller(),
        };
        Some(reason.to_owned())
    }

    /// Why no fault of this broker could change a partition.
    fn is_aside(&self, id: NodeId) -> Option<String> {
        let (x, name) = (self.x, self.names.label(id));
        let before = self.run.history().broker(id)?.states.iter().rfind(|it| it.0 < self.from);
        if before.is_some_and(|it| it.1 == Process::Down) {
            Some(x.no_effect_down(&name))
        } else if !self.any(&|it| it.replicas.contains(&id)) {
            Some(x.no_effect_no_replica(&name))
        } else if !self.any(&|it| it.isr.contains(&id)) {
            Some(x.no_effect_out(&name))
        } else {
            self.lacks_controller()
        }
    }

    fn of_node(&self, id: NodeId) -> Option<String> {
        if !self.is_broker(id) {
            return self.of_controller();
        }
        self.is_aside(id).or_else(|| match self.action.kind() {
            ActionKind::Pause => self.within_session(id),
            ActionKind::DiskFull => self.is_idle(),
            ActionKind::Slowdown if self.any(&|it| it.leader == Some(id)) => {
                Some(self.x.no_effect_heartbeats(&self.names.label(id)))
            }
            ActionKind::Slowdown => self.within_lag(id),
            _ => None,
        })
    }

    /// Another fault could have needed the controller, so there must be none.
    fn of_controller(&self) -> Option<String> {
        let mut others = self.run.schedule().actions.iter().filter(|it| it.action != *self.action);
        let is_alone =
            others.all(|it| it.at >= self.until || it.action.kind() == ActionKind::Workload);
        is_alone.then(|| self.x.no_effect_controller.to_owned())
    }

    fn of_link(&self, link: &LinkSpec) -> Option<String> {
        let (id, other) = match (link.from, link.to) {
            (Endpoint::Node(id), other) if self.is_broker(id) => (id, other),
            (other, Endpoint::Node(id)) if self.is_broker(id) => (id, other),
            (Endpoint::Node(_), _) => return self.of_controller(),
            _ => return None,
        };
        let follows =
            |one, other| self.any(&|it| it.leader == Some(other) && it.isr.contains(&one));
        match other {
            Endpoint::Node(other) if self.is_broker(other) => {
                self.is_aside(id).or_else(|| self.is_aside(other)).or_else(|| match () {
                    () if follows(id, other) => self.within_lag(id),
                    () if follows(other, id) => self.within_lag(other),
                    () => Some(self.x.no_effect_followers.to_owned()),
                })
            }
            Endpoint::Node(_) | Endpoint::Everyone => {
                self.is_aside(id).or_else(|| self.within_session(id))
            }
            Endpoint::Producer(_) | Endpoint::Consumer(_) => (!self
                .any(&|it| it.leader == Some(id)))
            .then(|| self.x.no_effect_no_leader(&self.names.label(id))),
            Endpoint::Rack(_) | Endpoint::Program => None,
        }
    }

    fn within_session(&self, id: NodeId) -> Option<String> {
        let schedule = self.run.schedule();
        let (key, session) = match schedule.features.kraft {
            true => ("broker", schedule.controller_config.broker_session_timeout_ms),
            false => ("zookeeper", schedule.broker(id)?.config.zookeeper_session_timeout_ms),
        };
        let (key, name) = (format!("{key}.session.timeout.ms"), self.names.label(id));
        let is_heard = self.until < self.run.now() || self.action.kind() == ActionKind::Slowdown;
        is_heard.then(|| self.x.no_effect_session(&name, &duration(session), &key))
    }

    fn is_idle(&self) -> Option<String> {
        let mut logs = self.partitions.iter().flat_map(|(own, _)| &own.replicas);
        logs.all(|it| it.log_end_offset.at(self.from) == it.log_end_offset.at(self.until))
            .then(|| self.x.no_effect_idle.to_owned())
    }

    fn within_lag(&self, id: NodeId) -> Option<String> {
        let followed = self.partitions.iter().filter(|(_, it)| it.isr.contains(&id));
        let leader = followed.filter_map(|(_, it)| it.leader).find(|leader| *leader != id)?;
        let lag = self.run.schedule().broker(leader)?.config.replica_lag_time_max_ms;
        let (x, length) = (self.x, self.until.since(self.from));
        self.is_idle().or_else(|| {
            if self.until < self.run.now() && length < lag {
                return Some(x.no_effect_short(&duration(length), &duration(lag)));
            }
            (self.until < self.run.now() || self.action.kind() == ActionKind::Slowdown)
                .then(|| x.no_effect_mild(&self.names.label(id), &duration(lag)))
        })
    }
}
