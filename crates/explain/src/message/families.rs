//! The wording of each rule that decides what becomes of records, with one file for each family.
//! Rules that make clients wait have theirs in `story/blocks.rs`.

mod groups;
mod records;
mod transactions;
mod writes;

use crate::diagnosis::{RootCause, Rule};
use crate::message::story::StoryWriter;

/// The sentences of a reason; `None` if the evidence lacks what they need.
type Words = Option<Vec<String>>;

pub(super) fn words(writer: &StoryWriter, cause: &RootCause) -> Words {
    let one = |sentence: Option<String>| Some(vec![sentence?]);
    match cause.rule {
        _ if cause.kind == Some(crate::causes::Kind::AtRisk) => records::at_risk(writer, cause),
        Rule::UncleanElection => records::unclean(writer, cause),
        Rule::KnownBug => one(records::bug(writer, cause)),
        Rule::LostCopies | Rule::NoSpare | Rule::WeakAcks => records::loss(writer, cause),
        Rule::Deposed => one(records::deposed(writer, cause)),
        Rule::SmallIsr => one(records::small_isr(writer, cause)),
        Rule::NoIdempotence => one(records::no_idempotence(writer, cause)),
        Rule::Handover => one(records::handover(writer, cause)),
        Rule::Unlisted | Rule::ReadUncommitted => one(records::unlisted(writer, cause)),
        Rule::WrittenAnyway => one(writes::written_anyway(writer, cause)),
        Rule::TooLarge => one(writes::too_large(writer, cause)),

        Rule::Reset => groups::reset(writer, cause),
        Rule::MemberRemoved => groups::member_removed(writer, cause),
        Rule::Commits => groups::commits(writer, cause),
        Rule::Pace => groups::pace(writer, cause),
        Rule::NoRewind => one(Some(writer.reasons().no_rewind.to_owned())),
        Rule::TakenOver => one(transactions::taken_over(writer, cause)),
        Rule::TransactionTimeout => transactions::timeout(writer, cause),
        Rule::LostMarker => one(Some(writer.reasons().lost_marker.to_owned())),
        Rule::Disk | Rule::Deleted | Rule::Hurried | Rule::Recovery | Rule::Throttle => None,
        Rule::TooFew | Rule::Quorum | Rule::Slow | Rule::OldLeader | Rule::NewSession => None,
        Rule::BrokerSession | Rule::Follower | Rule::Rebalance => None,
        Rule::OpenTransaction | Rule::Unreachable | Rule::GaveUp => None,
    }
}
