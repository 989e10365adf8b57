//! The room on brokers' disks (R8.14).

use crate::schedule::{Action, RollWait};
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::broker::Space;

impl World {
    /// The room in each directory of a broker, running or not, with the bytes of its logs.
    pub(crate) fn spaces(&self, at: usize) -> impl Iterator<Item = (Space, u64)> {
        (0..).map_while(move |dir| match self.processes[at].broker() {
            Some(broker) => broker.space(dir, self.now),
            None => self.storage(at)?.space(dir),
        })
    }

    pub(crate) fn has_full_disk(&self, at: usize) -> bool {
        self.spaces(at).any(|(space, _)| space.is_full())
    }

    /// Whether a broker runs without logs that it would have again after a restart with room.
    pub(crate) fn has_stranded_logs(&self, at: usize) -> bool {
        self.processes[at].broker().is_some_and(|own| own.stranded().logs().next().is_some())
    }

    /// Whether a broker's disk is full, or may become so by itself.
    pub(crate) fn is_short_of_room(&self, layout: &Layout, at: usize) -> bool {
        layout.broker_spec(at).is_some_and(|spec| spec.config.disk_size > 0)
            || self.has_full_disk(at)
    }

    /// Changes the room in one directory, or in all.
    pub(super) fn change_space(&mut self, at: usize, only: Option<u8>, change: fn(&mut Space)) {
        let all = 0..self.spaces(at).count() as u8;
        for dir in all.filter(|dir| only.is_none_or(|only| only == *dir)) {
            if let Some(broker) = self.processes[at].broker_mut() {
                change(broker.space_mut(dir));
            } else if let Some(disk) = self.storage_mut(at) {
                change(disk.space_mut(dir));
            }
        }
    }

    /// Makes room, and restarts a broker that has gone on without a full directory.
    pub(crate) fn space_repairs(&self, layout: &Layout, at: usize) -> [Option<Action>; 2] {
        let node = layout.node(at);
        let restart = Action::Restart { node, after: Vec::new(), wait: RollWait::InSync };
        [
            self.has_full_disk(at).then_some(Action::FreeDisk { node, dir: None }),
            self.has_stranded_logs(at).then_some(restart),
        ]
    }
}
