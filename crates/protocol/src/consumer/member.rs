//! A consumer in a group (classes `ConsumerCoordinator`, `ConsumerMembershipManager`; R10.10 to
//! R10.22).
//!
//! Three parts take turns. `application` is the thread that polls, processes and commits.
//! `membership` joins and sends heartbeats, whatever the application does. `link` finds the
//! coordinator and talks to it.

mod application;
mod commits;
mod link;
mod membership;
mod output;
mod waits;

pub(super) use link::is_coordinators;

use super::Consumer;
use crate::group::{GroupKey, MemberId, NO_GENERATION, Subscription};
use crate::io::{Command, Outbox};
use crate::time::Time;
use crate::types::PartitionId;
use application::Application;
use commits::Commits;
use link::Link;
use membership::Phase;

#[derive(Clone, Debug)]
pub(super) struct Member {
    group: GroupKey,
    id: MemberId,
    /// `group.instance.id`, if it subscribes.
    instance: Option<String>,
    subscription: Subscription,
    phase: Phase,
    /// With KIP-848, its member epoch.
    generation: i32,
    /// Whether the next poll gives up every partition and joins again.
    needs_rejoin: bool,
    /// Whether a commit was waiting when it learned of its removal. That one has the old epoch.
    has_stale_commit: bool,
    /// An assignment that the next poll takes up; ascending.
    target: Option<Vec<PartitionId>>,
    next_heartbeat: Time,
    /// When the coordinator last accepted a heartbeat, or was found.
    heard: Time,
    link: Link,
    application: Application,
    commits: Commits,
}

impl Member {
    pub(super) fn new(consumer: &Consumer, group: GroupKey, subscribes: bool) -> Member {
        let id = MemberId { consumer: consumer.id(), incarnation: consumer.network.incarnation };
        let partitions: Vec<PartitionId> = consumer.partitions.iter().map(|own| own.id).collect();
        Member {
            group,
            id,
            instance: consumer.config.group_instance_id.clone().filter(|_| subscribes),
            subscription: Subscription { first: partitions[0], count: partitions.len() as u16 },
            phase: if subscribes { Phase::Joining } else { Phase::Standalone },
            generation: NO_GENERATION,
            needs_rejoin: false,
            has_stale_commit: false,
            target: (!subscribes).then_some(partitions),
            next_heartbeat: Time::ZERO,
            heard: Time::ZERO,
            link: Link::new(id),
            application: Application::default(),
            commits: Commits::default(),
        }
    }

    /// The application takes it up before its next poll.
    pub(super) fn command(&mut self, command: &Command) {
        match command {
            Command::Commit => self.application.wants_commit = true,
            _ => self.application.wants_to_close = true,
        }
    }

    /// Does what is due. Returns when there is something to do next.
    pub(super) fn run(&mut self, consumer: &mut Consumer, out: &mut Outbox) -> Time {
        let (now, cause) = (out.now(), out.cause());
        self.check_deadlines(consumer, out);
        if consumer.config.commits_in_background {
            self.commit_automatically(consumer, now);
        }
        self.work(consumer, out);
        self.talk(consumer, out);
        out.resume(cause);
        let times = [
            self.link.next_timeout(now),
            self.application.next_timeout(),
            self.poll_deadline(consumer),
            self.session_deadline(consumer),
            self.next_heartbeat,
            self.commits.next_automatic(),
        ];
        // Whatever is due and wasn't done waits for an answer or a poll, which wake it.
        times.into_iter().filter(|time| *time > now).min().unwrap_or(Time::NEVER)
    }
}
