//! The menu "Add": what can happen at an instant, and the parts that the cluster can get.

use super::rows::{act, build, button, disabled, heading, row, rule, submenu};
use super::{Menus, Rows};
use crate::engine;
use crate::msg::{Build, Control, Msg, Overlay, Owner};
use crate::text::figures::short_instant;
use crate::view::{MenuRow, RowKind};
use highwater_protocol::Time;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};

impl Menus<'_> {
    pub(super) fn add(&self) -> Rows {
        let x = self.x;
        let mut rows = vec![heading(&x.menu_at(&short_instant(self.time)))];
        let controller =
            if self.schedule.features.kraft { x.menu_of_controller } else { x.menu_of_zookeeper };
        for (id, words, own) in [
            ("OfBroker", x.menu_of_broker, self.any_broker()),
            ("OfLink", x.menu_of_link, Some(self.any_link())),
            ("OfController", controller, Some(self.controller(None))),
            ("OfClient", x.menu_of_client, self.any_client()),
            ("OfRack", x.menu_of_zone, self.any_rack()),
            ("Admin", x.menu_admin, self.admin()),
        ] {
            rows.extend(own.map(|own| submenu(id, words, own)));
        }
        rows.extend([
            act("Roll", x.menu_roll, "", engine::roll(self.schedule)),
            button("AddNote", x.menu_note, "", Msg::Open(Some(Overlay::Share))),
            heading(x.menu_at_end),
            button("KeepGoing", x.menu_more_time, x.menu_more_time_hint, Msg::KeepGoing),
            row("", "", "", RowKind::Column),
            heading(x.menu_whole_run),
        ]);
        rows.extend(self.parts());
        rows
    }

    /// Adds the choice of one of the script's topics. Returns it, and whether there are others.
    fn pick_topic(&self, rows: &mut Rows) -> Option<(String, bool)> {
        let names = self.schedule.topic_specs().map(|own| own.name.clone());
        let all: Vec<String> = names.filter(|it| TopicRole::of_name(it).is_none()).collect();
        let shown = self.state.topic_shown();
        let usual = all.iter().position(|it| Some(it) == shown.as_ref()).unwrap_or(0);
        let chosen = self.pick(rows, ["add-topic", self.x.menu_of_topic], all.clone(), usual);
        Some((all.get(chosen)?.clone(), all.len() > 1))
    }

    fn parts(&self) -> Rows {
        let (x, schedule, mut rows) = (self.x, self.schedule, Rows::new());
        let (topic, has_others) = self.pick_topic(&mut rows).unwrap_or_default();
        let more = |id, words, hint, it| build(id, words, hint, Build::More(it, topic.clone()));
        let per_broker = |count: usize, own: MenuRow| match count < schedule.brokers.len() {
            true => own,
            false => disabled(&own.id, &own.words, x.menu_needs_broker),
        };
        if let Some(spec) = schedule.topic_specs().find(|it| it.name == topic) {
            let mut consumers = vec![
                more("AddConsumer", x.menu_alone, "", Control::Consumers),
                build("AddGroup", x.menu_new_group, "", Build::Group(topic.clone())),
            ];
            for (group, name) in schedule.groups() {
                let like = schedule.members(group).next().map(|(_, own)| own.name.clone());
                consumers.push(button(
                    "AddMember",
                    &x.menu_in_group(name),
                    "",
                    Msg::AddMember(like),
                ));
            }
            let replica = more("MoreReplicas", x.menu_replica, "", Control::Replicas);
            rows.extend([
                build("AddProducer", x.menu_producer, "", Build::Producer(topic.clone())),
                row("Consumer", x.menu_consumer, x.menu_consumer_hint, RowKind::Submenu(consumers)),
                more("AddPartition", x.menu_partition, "", Control::Partitions),
                per_broker(spec.replication_factor().into(), replica),
            ]);
        }
        if has_others {
            let removal = Build::Remove(vec![Owner::Topic(topic.clone())]);
            rows.extend([build("RemoveTopic", &x.remove_topic(&topic), "", removal), rule()]);
        }
        rows.push(build("AddTopic", x.menu_topic, "", Build::Topic));
        rows.push(more("AddBroker", x.fault_broker, "", Control::Brokers));
        if schedule.features.kraft {
            let hint = if schedule.controller_ids().len() % 2 == 1 { x.menu_two_more } else { "" };
            rows.push(more("AddController", x.fault_controller, hint, Control::Controllers));
        }
        let zone = more("AddRack", x.menu_zone, x.menu_zone_hint, Control::Racks);
        rows.push(per_broker(schedule.racks().count().max(1), zone));
        rows
    }

    /// What an administrator can do to the partition shown and to its topic.
    fn admin(&self) -> Option<Rows> {
        let (x, shown, topic) = (self.x, self.shown()?, self.state.topic_shown()?);
        let setting = |key: ConfigKey, values: Vec<String>| {
            let name = key.name();
            let set = |it: &String| act("Set", it, "", format!("set topic {topic} {name}={it}"));
            let mut rows: Rows = values.iter().map(set).collect();
            if self.view.metadata.config(ConfigResource::Topic(shown.topic), key).is_some() {
                rows.push(act("Unset", x.menu_unset, "", format!("unset topic {topic} {name}")));
            }
            submenu(&format!("{key:?}"), &x.menu_set(name), rows)
        };
        let create = Build::LaterTopic(Time(self.time.0 / 1_000 * 1_000));
        let counts = (1..=shown.replicas.len()).map(|count| count.to_string());
        let mut rows = self.elections();
        rows.extend([
            setting(ConfigKey::MinInsyncReplicas, counts.collect()),
            setting(ConfigKey::UncleanLeaderElectionEnable, vec!["true".into(), "false".into()]),
            build("CreateTopic", x.menu_create_topic, "", create),
        ]);
        let own = self.view.metadata.topic(shown.topic).filter(|_| self.schedule.features.kraft);
        if let Some(own) = own.filter(|_| TopicRole::of_name(&topic).is_none()) {
            let grow = format!("grow topic {topic} to {}", own.partitions.len() + 1);
            rows.extend([
                act("GrowTopic", &x.menu_grow_topic(&topic), "", grow),
                act(
                    "DeleteTopic",
                    &x.menu_delete_topic(&topic),
                    "",
                    format!("delete topic {topic}"),
                ),
            ]);
        }
        Some(rows)
    }

    pub(super) fn elections(&self) -> Rows {
        let x = self.x;
        vec![
            act("ElectPreferred", x.menu_preferred, "", "elect preferred".to_owned()),
            act("ElectUnclean", x.menu_unclean, x.menu_unclean_hint, "elect unclean".to_owned()),
        ]
    }
}
