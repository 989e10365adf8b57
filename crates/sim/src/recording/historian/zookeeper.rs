//! Sessions of ZooKeeper mode.

use super::Historian;
use crate::recording::history::{SessionEnd, SessionHistory, ZooKeeperHistory};
use crate::schedule::Schedule;
use highwater_protocol::{Event, Time};

/// A session for each broker.
pub(super) fn at_start(schedule: &Schedule) -> ZooKeeperHistory {
    let open = |spec: &crate::schedule::BrokerSpec| SessionHistory {
        broker: spec.id,
        opened: Time::ZERO,
        ended: None,
    };
    ZooKeeperHistory { sessions: schedule.brokers.iter().map(open).collect() }
}

impl Historian {
    /// Records the start or end of a session.
    pub(super) fn note_session(&mut self, time: Time, event: &Event) {
        let Some(history) = &mut self.history.zookeeper else { return };
        let mut end = |broker, how| {
            let mut open = history.sessions.iter_mut();
            let open = open.find(|session| session.broker == broker && session.ended.is_none());
            open.into_iter().for_each(|session| session.ended = Some((time, how)));
        };
        match *event {
            Event::SessionCreated { broker } => {
                let session = SessionHistory { broker, opened: time, ended: None };
                history.sessions.push(session);
            }
            Event::SessionClosed { broker } => end(broker, SessionEnd::Closed),
            Event::SessionExpired { broker, .. } => end(broker, SessionEnd::Expired),
            _ => {}
        }
    }
}
