//! Directed links between hosts: latency, jitter, bandwidth, cuts.

use crate::schedule::{Environment, LinkSettings};
use crate::world::connections::Direction;
use crate::world::rng::{Purpose, Rng};
use highwater_protocol::hint::{likely, unlikely};
use highwater_protocol::{Micros, Time};
use std::ops::Range;
use std::rc::Rc;

/// Bytes of a message besides its records: headers of Kafka, TCP and IP, roughly.
const OVERHEAD_BYTES: u64 = 100;

/// Nothing arrives at the very instant at which it was sent.
const DELAY_MIN: Micros = Micros(1);

/// Latencies and jitters, in microseconds, for which an arrival needs no special case.
const USUAL: Range<u64> = 1..1 << 30;

pub(crate) type LinkIndex = u32;

/// One direction between two hosts.
#[derive(Clone, Debug)]
struct Link {
    latency: Micros,
    /// The latency without faults.
    usual_latency: Micros,
    jitter_max: Micros,
    /// Bytes a second.
    bandwidth: Option<u64>,
    /// Whether messages are held back, for each direction of their connection.
    cut: [bool; 2],
}

#[derive(Clone, Debug)]
struct Line {
    jitter: Rng,
    /// When the last byte of what was sent so far has left, where the bandwidth is limited.
    free_at: Time,
}

impl Line {
    /// Puts a message on a link of limited bandwidth, and returns when its last byte leaves.
    #[cold]
    fn put(&mut self, now: Time, bandwidth: u64, payload: u64) -> Time {
        let bytes = u128::from(payload + OVERHEAD_BYTES);
        let length = bytes * 1_000_000 / u128::from(bandwidth.max(1));
        self.free_at = self.free_at.max(now) + Micros(u64::try_from(length).unwrap_or(u64::MAX));
        self.free_at
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Network {
    hosts: usize,
    /// By sender, then receiver. Copies share it, since it seldom changes.
    links: Rc<[Link]>,
    /// In the same order.
    lines: Vec<Line>,
    /// Whether any link is cut. Usually none is.
    has_cuts: bool,
}

impl Network {
    /// Links between all hosts, as the environment defines them. `stream` gives each link its own
    /// random stream, so that adding or removing a node doesn't change the jitter of the others.
    pub(crate) fn new(
        hosts: usize,
        environment: &Environment,
        seed: u64,
        stream: impl Fn(usize, usize) -> u64,
    ) -> Network {
        let link = Link {
            latency: environment.latency,
            usual_latency: environment.latency,
            jitter_max: environment.jitter,
            bandwidth: environment.bandwidth,
            cut: [false; 2],
        };
        let line = |i: usize| Line {
            jitter: Rng::stream(seed, Purpose::Jitter, stream(i / hosts, i % hosts)),
            free_at: Time::ZERO,
        };
        let count = hosts * hosts;
        let (links, lines) = (vec![link; count].into(), (0..count).map(line).collect());
        Network { hosts, links, lines, has_cuts: false }
    }

    /// Overrides a link's settings for the whole run.
    pub(crate) fn set(&mut self, from: usize, to: usize, settings: &LinkSettings) {
        let link = self.link_mut(from, to);
        link.usual_latency = settings.latency.unwrap_or(link.usual_latency);
        link.latency = link.usual_latency;
        link.jitter_max = settings.jitter.unwrap_or(link.jitter_max);
        link.bandwidth = settings.bandwidth.or(link.bandwidth);
    }

    pub(crate) fn link(&self, from: usize, to: usize) -> LinkIndex {
        (from * self.hosts + to) as LinkIndex
    }

    /// When something sent at `now` arrives, if the link is not cut by then. `payload` is only
    /// called if the bandwidth is limited.
    #[inline(always)] // once for messages
    pub(crate) fn arrival(
        &mut self,
        link: LinkIndex,
        now: Time,
        payload: impl FnOnce() -> u64,
    ) -> Time {
        let (link, line) = (&self.links[link as usize], &mut self.lines[link as usize]);
        let (latency, jitter_max) = (link.latency.0, link.jitter_max.0);
        if likely(link.bandwidth.is_none() && USUAL.contains(&latency))
            && likely(USUAL.contains(&jitter_max))
        {
            return Time(now.0 + latency + line.jitter.below(jitter_max + 1));
        }
        let sent = match link.bandwidth {
            None => now,
            Some(bandwidth) => line.put(now, bandwidth, payload()),
        };
        let jitter = match link.jitter_max.0 {
            0 => 0,
            most => line.jitter.below(most.saturating_add(1)),
        };
        // Without any delay nodes could talk for ever at one instant. And something that never
        // arrives would never leave the queue.
        let delay = (link.latency + Micros(jitter)).max(DELAY_MIN);
        (sent + delay).min(Time(Time::NEVER.0 - 1))
    }

    /// How many bytes a narrow link has yet to send, up to the end of a message that arrives at
    /// `arrival`.
    pub(crate) fn bytes_before(&self, link: LinkIndex, now: Time, arrival: Time) -> u64 {
        let link = &self.links[link as usize];
        let left = arrival.since(now + link.latency + link.jitter_max);
        left.0.saturating_mul(link.bandwidth.unwrap_or(0)).div_ceil(1_000_000)
    }

    /// Frees the links of a host that has lost power.
    pub(crate) fn clear_lines(&mut self, host: usize, now: Time) {
        let own = &mut self.lines[host * self.hosts..][..self.hosts];
        own.iter_mut().for_each(|line| line.free_at = line.free_at.min(now));
    }

    /// Whether this link holds back messages that travel in this direction of their connection.
    pub(crate) fn is_cut(&self, link: LinkIndex, direction: Direction) -> bool {
        unlikely(self.has_cuts) && self.links[link as usize].cut[direction as usize]
    }

    /// The latency that a link has now, and its bandwidth.
    pub(crate) fn speed(&self, link: LinkIndex) -> (Micros, Option<u64>) {
        let link = &self.links[link as usize];
        (link.latency, link.bandwidth)
    }

    pub(crate) fn cut(&mut self, from: usize, to: usize) {
        self.set_cuts(from, to, [true; 2]);
    }

    /// Holds back or releases messages on this link that travel in this direction of their
    /// connection.
    pub(crate) fn set_cut(&mut self, from: usize, to: usize, direction: Direction, cut: bool) {
        let mut cuts = self.links[self.link(from, to) as usize].cut;
        cuts[direction as usize] = cut;
        self.set_cuts(from, to, cuts);
    }

    fn set_cuts(&mut self, from: usize, to: usize, cuts: [bool; 2]) {
        self.link_mut(from, to).cut = cuts;
        self.has_cuts = cuts != [false; 2] || self.links.iter().any(|link| link.cut != [false; 2]);
    }

    pub(crate) fn slow(&mut self, from: usize, to: usize, latency: Micros) {
        self.link_mut(from, to).latency = latency;
    }

    pub(crate) fn heal(&mut self, from: usize, to: usize) {
        self.set_cuts(from, to, [false; 2]);
        let link = self.link_mut(from, to);
        link.latency = link.usual_latency;
    }

    /// Whether every link is as it was at the start.
    pub(crate) fn is_usual(&self) -> bool {
        let usual = |link: &Link| link.latency == link.usual_latency && link.cut == [false; 2];
        self.links.iter().all(usual)
    }

    fn link_mut(&mut self, from: usize, to: usize) -> &mut Link {
        &mut Rc::make_mut(&mut self.links)[from * self.hosts + to]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schedule::{Endpoint, LinkSpec};

    fn network(environment: Environment) -> Network {
        Network::new(3, &environment, 1, |from, to| (from * 3 + to) as u64)
    }

    fn link(from: LinkIndex, to: LinkIndex) -> LinkIndex {
        from * 3 + to
    }

    fn plain() -> Environment {
        Environment { latency: Micros(500), jitter: Micros(0), ..Environment::default() }
    }

    #[test]
    fn latency_and_jitter_add_up() {
        let mut jittery = network(Environment { jitter: Micros(200), ..plain() });
        let times: Vec<u64> =
            (0..2_000).map(|_| jittery.arrival(link(0, 1), Time(7), || 0).0).collect();
        assert_eq!((times.iter().min(), times.iter().max()), (Some(&507), Some(&707)));
        assert_eq!(network(plain()).arrival(link(0, 1), Time(7), || 0), Time(507));
    }

    #[test]
    fn a_narrow_link_sends_one_thing_after_the_other() {
        let mut narrow = network(Environment { bandwidth: Some(1_000_000), ..plain() });
        assert_eq!(narrow.arrival(link(0, 1), Time(0), || 900), Time(1_500));
        assert_eq!(narrow.arrival(link(0, 1), Time(0), || 900), Time(2_500));
        assert_eq!(
            narrow.arrival(link(0, 2), Time(0), || 900),
            Time(1_500),
            "other links are free"
        );
        assert_eq!(narrow.arrival(link(0, 1), Time(9_000), || 900), Time(10_500));
    }

    #[test]
    fn links_are_directed_and_heal_to_what_they_were() {
        let mut network = network(plain());
        network.cut(0, 1);
        network.slow(0, 1, Micros(9_000));
        let both = [Direction::Server, Direction::Client];
        assert!(both.iter().all(|direction| network.is_cut(link(0, 1), *direction)));
        assert!(!both.iter().any(|direction| network.is_cut(link(1, 0), *direction)));
        assert_eq!(network.arrival(link(0, 1), Time(0), || 0), Time(9_000));
        network.heal(0, 1);
        assert!(!network.is_cut(link(0, 1), Direction::Server));
        network.set_cut(0, 1, Direction::Server, true);
        assert!(network.is_cut(link(0, 1), Direction::Server));
        assert!(!network.is_cut(link(0, 1), Direction::Client), "answers on connections of 1");
        assert_eq!(network.arrival(link(0, 1), Time(0), || 0), Time(500));
    }

    #[test]
    fn a_link_that_differs_heals_to_its_own_latency() {
        let (mut network, index) = (network(plain()), link);
        let link = LinkSpec { from: Endpoint::Everyone, to: Endpoint::Everyone, both: false };
        let slower =
            LinkSettings { link, latency: Some(Micros(7_000)), jitter: None, bandwidth: None };
        network.set(0, 1, &slower);
        network.slow(0, 1, Micros(9_000));
        network.heal(0, 1);
        assert_eq!(network.arrival(index(0, 1), Time(0), || 0), Time(7_000));
        assert_eq!(network.arrival(index(1, 0), Time(0), || 0), Time(500));
        let narrow = LinkSettings {
            jitter: Some(Micros(100)),
            bandwidth: Some(1_000_000),
            latency: None,
            ..slower
        };
        network.set(0, 1, &narrow);
        let arrival = network.arrival(index(0, 1), Time(0), || 900);
        assert!((Time(8_000)..=Time(8_100)).contains(&arrival), "{arrival}");
    }

    #[test]
    fn nothing_arrives_when_it_is_sent() {
        let at_once = Environment { latency: Micros(0), jitter: Micros(0), ..plain() };
        assert_eq!(network(at_once).arrival(link(0, 1), Time(7), || 0), Time(8));
    }

    #[test]
    fn nothing_is_sent_to_the_end_of_time() {
        let mut network = network(plain());
        network.slow(0, 1, Micros::FOREVER);
        assert!(network.arrival(link(0, 1), Time(5), || 0) < Time::NEVER);
    }
}
