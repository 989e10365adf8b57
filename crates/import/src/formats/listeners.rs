//! Where clients reach a broker.

use super::server::list;
use crate::setup::Listener;
use crate::syntax::{Entry, find};

/// `ports` are those that its container publishes, as in `127.0.0.1:19092-19093:9092-9093/tcp`.
pub(crate) fn read(entries: &[Entry], ports: &[String]) -> Vec<Listener> {
    let given = |key| find(entries, key).map(|it| &*it.value).filter(|it| !it.is_empty());
    let items = |key| list(given(key).unwrap_or_default());
    let host = given("advertised.host.name").unwrap_or_default();
    let port = given("advertised.port").or(given("port")).unwrap_or("9092");
    let default = format!("PLAINTEXT://{host}:{port}");
    let listener = |address: &str| {
        let (name, rest) = address.split_once("://")?;
        let (host, port) = rest.rsplit_once(':')?;
        let of_name = |key| items(key).find_map(|it| it.strip_prefix(name)?.strip_prefix(':'));
        let inner = of_name("listeners").and_then(|it| it.rsplit(':').next()).unwrap_or(port);
        let protocol = of_name("listener.security.protocol.map").unwrap_or(name).to_uppercase();
        let is = |text: &str, port: u16| text.parse() == Ok(port);
        let published = ports.iter().filter_map(|it| pairs(it)).flatten();
        let published = published.filter(|it| is(port, it.0) || is(inner, it.1));
        items("controller.listener.names").all(|it| it != name).then(|| Listener {
            advertised: port.parse().ok(),
            published: published.map(|it| it.0).min_by_key(|it| !is(port, *it)),
            is_local: ["", "localhost", "127.0.0.1", "0.0.0.0"].contains(&host),
            is_secured: protocol.contains("SSL") || protocol.contains("SASL"),
        })
    };
    let all = given("advertised.listeners").or(given("listeners"));
    list(all.unwrap_or(&default)).filter_map(listener).collect()
}

/// Each port of the host with the container's. `None` if Docker chooses the host's.
fn pairs(mapping: &str) -> Option<impl Iterator<Item = (u16, u16)>> {
    let mut ranges = mapping.trim_end_matches("/tcp").rsplit(':').map(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some(first.parse::<u16>().ok()?..=last.parse().ok()?)
    });
    let inner = ranges.next()??;
    Some(ranges.next()??.zip(inner))
}
