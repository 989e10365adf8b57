//! ZooKeeper's own lists of its servers.

use super::server::LOCAL;
use crate::ENOUGH;
use crate::setup::Place;
use std::collections::BTreeMap;

/// The servers that one of them knows, by their ids. A standalone server knows none.
#[derive(Clone)]
pub(crate) struct Ensemble {
    members: BTreeMap<u32, Member>,
    /// Whether groups or weights decide which servers form a majority.
    pub has_weights: bool,
    pub place: Place,
}

#[derive(Clone)]
struct Member {
    /// In lower case.
    host: String,
    /// For followers, and for elections.
    ports: [String; 2],
    votes: bool,
}

impl Ensemble {
    /// From `server.1=a:2888:3888;2181 server.2=...`, or from `a:2888:3888;b:2888:3888`.
    pub(crate) fn of_list(list: &str, place: Place) -> Ensemble {
        let member = |(number, text): (u32, &str)| {
            let (key, address) = text.split_once('=').unwrap_or(("", text));
            // Bitnami's image takes the id after `::`.
            let given = key.strip_prefix("server.").or(address.rsplit_once("::").map(|it| it.1));
            let id = given.and_then(|it| it.parse().ok()).unwrap_or(number);
            let end = address.find(']').unwrap_or(0);
            let (host, ports) = address.split_at(end + address[end..].find(':')?);
            let host = host.trim_matches(['[', ']']).to_ascii_lowercase();
            let votes = !ports.contains(":observer");
            let mut ports = ports.split(':').skip(1).map(str::to_owned);
            Some((id, Member { host, ports: [ports.next()?, ports.next()?], votes }))
        };
        let items = list.split([' ', ',', ';', '\n']).map(|it| it.trim_matches(['"', '\'']));
        let items = items.filter(|it| it.matches(':').count() >= 2 && !it.starts_with('['));
        let members = (1..).zip(items).filter_map(member).collect();
        Ensemble { members, has_weights: false, place }
    }

    /// From a file such as `zoo.cfg`, or the output of `zkCli.sh config`. `None` for other files.
    pub(crate) fn of_file(text: &str, place: Place) -> Option<Ensemble> {
        let pairs = || text.lines().filter_map(|line| line.split_once('='));
        let is_member = |(key, _): &(&str, &str)| {
            key.trim().strip_prefix("server.").is_some_and(|id| id.parse::<u32>().is_ok())
        };
        let members =
            pairs().filter(is_member).map(|it| format!("{}={} ", it.0.trim(), it.1.trim()));
        let mut ensemble = Ensemble::of_list(&members.collect::<String>(), place);
        ensemble.has_weights = pairs().any(|(key, _)| key.trim().starts_with("group."));
        let has = |name| pairs().any(|(key, _)| key.trim() == name);
        // The list can be in a file of its own.
        let is_standalone = has("dataDir") && has("clientPort") && !has("dynamicConfigFile");
        (!ensemble.is_standalone() || is_standalone).then_some(ensemble)
    }

    pub(crate) fn is_standalone(&self) -> bool {
        self.members.is_empty()
    }

    pub(crate) fn hosts(&self) -> impl Iterator<Item = &str> + Clone {
        self.members.values().map(|member| &*member.host)
    }

    pub(crate) fn host_of(&self, id: u32) -> Option<&str> {
        Some(&self.members.get(&id)?.host)
    }

    /// Whether it has servers, and none of its voters may fail. An observer doesn't vote.
    pub(crate) fn has_no_spare(&self) -> bool {
        (1..ENOUGH).contains(&self.members.values().filter(|it| it.votes).count())
    }

    /// Whether each server has an address of its own.
    pub(crate) fn is_distinct(&self) -> bool {
        let all = Vec::from_iter(self.members.values().map(|it| (&it.host, &it.ports[0])));
        (1..all.len()).all(|at| !all[..at].contains(&all[at]))
    }

    /// A server may call itself `0.0.0.0`.
    pub(crate) fn agrees_with(&self, other: &Ensemble) -> bool {
        let is_same = |(one, other): (&Member, &Member)| {
            let is_local = [one, other].iter().any(|it| LOCAL.contains(&&*it.host));
            (one.host == other.host || is_local)
                && (&one.ports, one.votes) == (&other.ports, other.votes)
        };
        self.members.keys().eq(other.members.keys())
            && self.members.values().zip(other.members.values()).all(is_same)
    }
}
