//! The menus of producers, consumers and groups.

use super::rows::{act, build, button, disabled, row, rule, submenu};
use super::{Menus, Rows};
use crate::msg::{Build, Msg, Owner};
use crate::text::duration;
use crate::view::{MenuRow, RowKind};
use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::ast::Value;
use highwater_sim::Process;
use highwater_sim::ledger::DELAY;
use highwater_sim::schedule::{Client, ConsumerSpec};

impl Menus<'_> {
    /// The output of a member is no client of its own.
    pub(super) fn all_clients(&self) -> Vec<Client> {
        let own = (0..).zip(&self.schedule.producers).filter(|(_, it)| it.config.input.is_none());
        let consumers = (0..self.schedule.consumers.len() as u16).map(Client::Consumer);
        own.map(|(index, _)| Client::Producer(index)).chain(consumers).collect()
    }

    pub(super) fn any_client(&self) -> Option<Rows> {
        let (all, mut rows) = (self.all_clients(), Rows::new());
        let names = all.iter().map(|it| self.name((*it).into())).collect();
        let chosen = self.pick(&mut rows, ["fault-client", self.x.fault_client], names, 0);
        rows.extend(self.client(*all.get(chosen)?)?);
        Some(rows)
    }

    pub(super) fn group(&self, group: u16) -> Option<Rows> {
        let (x, mut rows) = (self.x, Rows::new());
        let members = Vec::from_iter(self.schedule.members(GroupId(group)));
        let names: Vec<String> = members.iter().map(|(_, it)| it.name.clone()).collect();
        let chosen = self.pick(&mut rows, ["fault-member", x.menu_member], names.clone(), 0);
        rows.extend(self.client(Client::Consumer(members.get(chosen)?.0))?);
        if names.len() > 1 {
            let all = Build::Remove(names.into_iter().map(Owner::Consumer).collect());
            rows.push(build("RemoveGroup", x.menu_remove_group, "", all));
        }
        Some(rows)
    }

    pub(super) fn client(&self, client: Client) -> Option<Rows> {
        match client {
            Client::Producer(index) => self.producer(index),
            Client::Consumer(index) => self.consumer(index),
        }
    }

    /// The output of a member fails with that member, and has no pace of its own.
    fn producer(&self, index: u16) -> Option<Rows> {
        let (x, spec) = (self.x, self.schedule.producers.get(usize::from(index))?);
        let (name, input, mut rows) = (&spec.name, spec.config.input, Rows::new());
        if input.is_none() {
            let rate = |words: &str, rate| act("Rate", words, "", format!("rate {name} {rate}"));
            let mut rates = vec![rate(x.menu_rate_off, "off")];
            rates.extend(["1/s", "2/s", "10/s", "100/s", "1000/s"].map(|it| rate(it, it)));
            let any = RowKind::Number(format!("rate {name} "), "/s".to_owned());
            rates.push(row("AnyRate", x.menu_per_second, "", any));
            rows.extend([self.send_one(index, ""), submenu("Rates", x.menu_rate, rates)]);
        }
        if spec.config.transactional_id.is_some() {
            let calls = [
                ("BeginTransaction", "begin", x.menu_begin),
                ("CommitTransaction", "commit", x.menu_commit),
                ("AbortTransaction", "abort", x.menu_abort),
            ];
            let is_busy = input.is_none() && self.is_committing(index.into());
            for (id, verb, words) in &calls[if input.is_some() { 2 } else { 0 }..] {
                rows.push(match is_busy {
                    true => disabled(id, words, x.menu_committing),
                    false => act(id, words, "", format!("{verb} transaction {name}")),
                });
            }
        }
        let client = input.map_or(Client::Producer(index), Client::Consumer);
        rows.extend(self.client_faults(client));
        rows.extend(self.client_zone(client));
        rows.extend([self.settings(Owner::Producer(name.clone())), rule(), self.removal(client)]);
        Some(rows)
    }

    /// Whether the application waits for a slow commit, from the flush of its records on. It is one
    /// thread, and makes no other call meanwhile.
    fn is_committing(&self, producer: usize) -> bool {
        let own = &self.done.run.history().producers[producer];
        let interval = self.schedule.producers[producer].config.transaction_interval;
        let due = own.transactions.iter().filter_map(|it| {
            Some((it.began + interval?, it.ended.map_or(self.done.end(), |(time, _)| time)))
        });
        let mut waits = due.chain(own.commit_waits.iter().copied());
        waits.any(|(from, to)| (from..to).contains(&self.time) && to.since(from) > DELAY)
    }

    fn consumer(&self, index: u16) -> Option<Rows> {
        let (x, spec) = (self.x, self.schedule.consumers.get(usize::from(index))?);
        let (name, client) = (&spec.name, Client::Consumer(index));
        let mut rows = self.client_faults(client);
        let runs = self.process_at(self.done.run.consumer_node(index.into())) == Process::Running;
        if spec.group().is_some() && runs {
            rows.extend(self.slow_member(index, spec));
            rows.push(act("Commit", x.menu_commit_offsets, "", format!("commit {name}")));
        }
        rows.extend(spec.group().map(|_| self.static_member(spec)));
        rows.extend(self.client_zone(client));
        rows.extend([self.settings(Owner::Consumer(name.clone())), rule()]);
        if spec.group().is_some() {
            let join = Build::Join(name.clone(), Time(self.time.0 / 1_000 * 1_000));
            rows.push(build("Join", x.menu_join, "", join));
        }
        rows.push(self.removal(client));
        Some(rows)
    }

    /// Gives a member its name as its instance id, or takes the id away.
    fn static_member(&self, spec: &ConsumerSpec) -> MenuRow {
        const KEY: &str = "group.instance.id";
        let (words, id) = match spec.config.group_instance_id {
            None => (self.x.menu_make_static, spec.name.clone()),
            Some(_) => (self.x.menu_make_dynamic, String::new()),
        };
        let msg = Msg::Put(Owner::Consumer(spec.name.clone()), KEY.to_owned(), id);
        button("StaticMember", words, KEY, msg)
    }

    /// Makes a member half as fast as its share of the fastest producer's records, or ends that.
    fn slow_member(&self, index: u16, spec: &ConsumerSpec) -> Option<MenuRow> {
        let (x, name) = (self.x, &spec.name);
        if self.schedule.process_time(index, self.time) != spec.config.process_time {
            return Some(act("HealMember", x.menu_speed_up, "", format!("heal consumer {name}")));
        }
        let producers = self.schedule.producers.iter().filter(|it| it.topic == spec.topic);
        let members = self.schedule.members(spec.group()?).count() as u64;
        let share = producers.filter_map(|it| it.interval).min()? * members;
        let time = Micros((share.max(spec.config.process_time) * 2).0.next_multiple_of(1_000));
        let slow = format!("slow consumer {name} process.time={time}");
        Some(act("SlowMember", x.menu_slow_down, &x.menu_per_record(&duration(time)), slow))
    }

    /// The zones that a client can move to, or none.
    fn client_zone(&self, client: Client) -> Option<MenuRow> {
        let (own, mut chosen) = (self.schedule.rack_of(client), 0);
        let put = |name| Some(Msg::Put(self.owner(client), "rack".to_owned(), name));
        let mut options = vec![("–".to_owned(), put(String::new()))];
        for (number, rack) in self.schedule.racks() {
            if Some(number) == own {
                chosen = options.len();
            }
            options.push((rack.name.clone(), put(Value::Word(rack.name.clone()).to_string())));
        }
        options[chosen].1 = None;
        (options.len() > 1)
            .then(|| row("client-zone", self.x.menu_zone, "", RowKind::Choice(options, chosen)))
    }

    fn owner(&self, client: Client) -> Owner {
        let (producers, consumers) = (&self.schedule.producers, &self.schedule.consumers);
        match client {
            Client::Producer(index) => Owner::Producer(producers[usize::from(index)].name.clone()),
            Client::Consumer(index) => Owner::Consumer(consumers[usize::from(index)].name.clone()),
        }
    }

    fn removal(&self, client: Client) -> MenuRow {
        let removal = Build::Remove(vec![self.owner(client)]);
        build("Remove", &self.x.remove(&self.name(client.into())), "", removal)
    }

    fn client_faults(&self, client: Client) -> Rows {
        let (x, run, who) = (self.x, &self.done.run, self.written(client.into()));
        let (node, member) = match client {
            Client::Producer(index) => (run.producer_node(index.into()), None),
            Client::Consumer(index) => {
                let spec = self.schedule.consumers.get(usize::from(index));
                (run.consumer_node(index.into()), spec.filter(|it| it.group().is_some()))
            }
        };
        let (crash, pause) = (format!("crash {who}"), format!("pause {who}"));
        let again = self.for_length("Restart", &crash, x.menu_restart_hint, Micros::from_secs(1));
        let crashes = vec![again, act("Crash", x.menu_lasting, "", crash)];
        let crashes = submenu("Crashes", x.menu_crash, crashes);
        let mut rows = match self.process_at(node) {
            Process::Down => vec![act("Start", x.menu_start, "", format!("start {who}"))],
            Process::Paused => {
                vec![act("Resume", x.menu_resume, "", format!("resume {who}")), crashes]
            }
            _ => {
                let (mut rows, mut pauses) = (vec![crashes], self.lengths("Pause", &pause, ""));
                if let Some(member) = member {
                    let long = member.config.session_timeout_ms + Micros::from_secs(5);
                    pauses.insert(1, self.for_length("LongPause", &pause, x.menu_outlasts, long));
                    let help = match member.config.group_instance_id {
                        Some(_) => x.menu_stop_static,
                        None => x.do_stop_member_help,
                    };
                    rows.push(act("Stop", x.menu_stop, help, format!("stop {who}")));
                }
                rows.push(submenu("Pauses", x.menu_pause, pauses));
                rows
            }
        };
        rows.push(self.links(client.into()));
        rows
    }

    fn send_one(&self, index: u16, hint: &str) -> MenuRow {
        button("SendOne", highwater_words::flow(self.lang).send_one, hint, Msg::SendOne(index))
    }

    /// A frame can be too low for the producer's card, so the leader's menu sends a record too.
    pub(super) fn sending(&self, broker: NodeId) -> Option<MenuRow> {
        let topic = self.shown().filter(|it| self.state.embed && it.leader == Some(broker))?.topic;
        let mut producers = (0..).zip(&self.schedule.producers);
        let (index, _) =
            producers.find(|(_, it)| it.topic == topic.0 && it.config.input.is_none())?;
        Some(self.send_one(index, &self.name(Client::Producer(index).into())))
    }
}
