//! Leader epochs: those of a log's records, and the question and answer that decide a truncation.

use super::records::first;
use super::{Bracket, Instant, Note, Rank};
use crate::claims::OfReplica;
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::picture::rendered::Party;
use crate::picture::trips::{Kind, Trip};
use highwater_protocol::{LeaderEpoch, NodeId, Offset};

/// Of a log's epochs, only so many of the latest are drawn.
const EPOCHS_MAX: usize = 4;

impl Instant<'_> {
    /// The partition's epoch. `None` while it has had only one, which would be noise.
    pub(super) fn leader_epoch(&self) -> Option<LeaderEpoch> {
        self.facts.second_epoch.filter(|it| *it <= self.now.time && self.shows(Part::Epochs))?;
        Some(self.registration(self.facts.partition)?.leader_epoch)
    }

    /// The epochs of a broker's records, as far as its log is drawn.
    pub(super) fn epochs(&self, id: NodeId, drawn: Offset) -> Vec<Bracket> {
        let mut all = Vec::new();
        let log = self.probe.log(id, self.facts.partition);
        let Some((log, current)) = log.zip(self.leader_epoch()) else { return all };
        let epoch_at = |offset| log.run_at(offset).map(|records| records.leader_epoch);
        let mut end = log.end().min(drawn);
        while let Some(epoch) = epoch_at(end - 1).filter(|_| all.len() < EPOCHS_MAX) {
            let start = first(log.start()..end, &|offset| epoch_at(offset) == Some(epoch));
            let tone = if epoch == current { Tone::Accent } else { Tone::Muted };
            let note = self.figure(tone, OfReplica::Epoch { epoch, start, end }.of(id));
            all.insert(0, Bracket { offsets: start..end, note });
            end = start;
        }
        all
    }

    /// The words of a broker's question or answer that is under way.
    pub(super) fn epoch_note(&self, id: NodeId, trip: &Trip) -> Option<Note> {
        let value = match trip.kind {
            _ if trip.from != Party::Broker(id) => return None,
            Kind::AskEpoch(epoch) => OfReplica::AsksForEnd(epoch),
            Kind::EndEpoch(epoch) => OfReplica::EndsEpoch(epoch, trip.offsets.end),
            _ => return None,
        };
        Some(self.note(Rank::Harm, Tone::Accent, value.of(id)).of(Part::Epochs))
    }
}
