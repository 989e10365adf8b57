//! The lines about producers and consumers.

use super::lines::Lines;
use super::selection::Selection;
use crate::setup::{ClientKind, Origin, Setting};

pub(crate) fn write(selection: &Selection, lines: &mut Lines) {
    lines.blank();
    let (shown, all) = (selection.clients.len(), lines.setup.clients.len());
    if shown < all {
        lines.comment(&lines.texts.some_clients(&shown.to_string(), &all.to_string()));
    }
    for same in selection.clients.chunk_by(|a, b| a.kind == b.kind) {
        for (client, number) in same.iter().zip(1..) {
            let part = selection.part_of(client);
            let named = client.topic.as_ref().filter(|topic| topic.value == part.topic.name);
            let mut settings: Vec<Setting> = client.settings.iter().cloned().collect();
            if selection.parts.len() > 1 {
                let origin = named.map_or(Origin::Assumed, |topic| topic.origin);
                settings.push(Setting::new("topic", &part.name, origin));
            }
            let start = match client.kind {
                ClientKind::Producer => {
                    settings.push(Setting::new("rate", "100/s", Origin::Assumed));
                    "producer app"
                }
                ClientKind::Consumer => "consumer reader",
            };
            let suffix = if same.len() > 1 { format!("-{number}") } else { String::new() };
            lines.statement(&format!("{start}{suffix}"), client.origin, settings);
        }
    }
}
