//! What every mark means.

use crate::account::health::Health;
use crate::shapes::{Class, Glyph};
use highwater_words::LegendTexts;

pub(super) type Text = fn(&LegendTexts) -> &'static str;

/// How a mark is drawn as a sample.
pub(super) enum Mark {
    Line(Class),
    Upright(Class),
    Field(Class),
    Below(Class, Class),
    Cut(Class),
    Health(Health),
    Arrow(Class, Option<Class>),
    Sign(Class, Glyph),
}

type Section = (Text, &'static [(Mark, Text)]);

/// Signs, lines, areas and bars, panel by panel.
pub(super) const SECTIONS: [Section; 9] = [
    (
        |t| t.actions_heading,
        &[
            (Mark::Upright(Class::FaultLine), |t| t.fault_line),
            (Mark::Upright(Class::ActionLine), |t| t.action_line),
        ],
    ),
    (
        |t| t.controllers_heading,
        &[
            (Mark::Field(Class::ActiveController), |t| t.active_controller),
            (Mark::Field(Class::NoController), |t| t.no_controller),
        ],
    ),
    (
        |t| t.isr_heading,
        &[
            (Mark::Below(Class::IsrLine, Class::IsrArea), |t| t.isr_line),
            (Mark::Line(Class::MinIsrLine), |t| t.min_isr),
            (Mark::Field(Class::BelowMin), |t| t.below_min),
        ],
    ),
    (
        |t| t.offsets_heading,
        &[
            (Mark::Line(Class::HighWatermark), |t| t.high_watermark),
            (Mark::Line(Class::LeaderLogEnd), |t| t.leader_log_end),
            (Mark::Line(Class::LogEnd), |t| t.log_end),
            (Mark::Cut(Class::Lost), |t| t.lost),
            (Mark::Field(Class::LostWash), |t| t.lost),
            (Mark::Field(Class::AtRisk), |t| t.at_risk),
            (Mark::Sign(Class::Failed, Glyph::Up), |t| t.failed),
            (Mark::Cut(Class::Cut), |t| t.removed),
            (Mark::Field(Class::Outage), |t| t.outage),
            (Mark::Sign(Class::PhaseBadge, Glyph::LargeDisk), |t| t.phase),
            (Mark::Line(Class::Position), |t| t.position),
            (Mark::Line(Class::PositionOther), |t| t.position_other),
            (Mark::Line(Class::LogStart), |t| t.log_start),
            (Mark::Line(Class::LastStable), |t| t.last_stable),
            (Mark::Field(Class::Undecided), |t| t.open_transaction),
            (Mark::Field(Class::Aborted), |t| t.aborted),
            (Mark::Field(Class::Misdecided), |t| t.misdecided),
            (Mark::Cut(Class::Reordered), |t| t.reordered),
            (Mark::Cut(Class::Harmed), |t| t.harmed),
            (Mark::Cut(Class::Misread), |t| t.harmed),
        ],
    ),
    (
        |t| t.groups_heading,
        &[
            (Mark::Line(Class::GroupOffset), |t| t.group_offset),
            (Mark::Line(Class::GroupPosition), |t| t.group_position),
            (Mark::Cut(Class::Lag), |t| t.lag),
            (Mark::Line(Class::OtherGroupOffset), |t| t.other_group_offset),
            (Mark::Line(Class::OtherGroupPosition), |t| t.other_group_position),
            (Mark::Cut(Class::Skipped), |t| t.skipped),
            (Mark::Field(Class::Repeated), |t| t.repeated),
            (Mark::Field(Class::Coordinator), |t| t.coordinator),
            (Mark::Field(Class::CoordinatorStalled), |t| t.coordinator_stalled),
            (Mark::Field(Class::NoCoordinator), |t| t.no_coordinator),
            (Mark::Field(Class::Member), |t| t.member),
            (Mark::Field(Class::MemberAway), |t| t.member_away),
            (Mark::Field(Class::Rebalance), |t| t.rebalance),
        ],
    ),
    (|t| t.further_heading, &[(Mark::Line(Class::Limit), |t| t.limit)]),
    (
        |t| t.overview_heading,
        &[
            (Mark::Cut(Class::LossDisk), |t| t.lost),
            (Mark::Health(Health::NoLeader), |t| t.health_no_leader),
            (Mark::Health(Health::Stalled), |t| t.health_stalled),
            (Mark::Health(Health::ProducerWaits), |t| t.outage),
            (Mark::Health(Health::IsrReduced), |t| t.health_reduced),
            (Mark::Health(Health::Well), |t| t.takes_writes),
            (Mark::Cut(Class::ChosenRow), |t| t.chosen),
        ],
    ),
    (
        |t| t.partitions_heading,
        &[
            (Mark::Field(Class::HeatPreferred), |t| t.preferred),
            (Mark::Field(Class::HeatOther), |t| t.other),
            (Mark::Field(Class::HeatNone), |t| t.no_leader),
            (Mark::Field(Class::LeaderCount), |t| t.leader_count),
        ],
    ),
    (
        |t| t.messages_heading,
        &[
            (Mark::Arrow(Class::Message, Some(Class::MessageHead)), |t| t.message),
            (Mark::Arrow(Class::MessageKey, Some(Class::MessageHead)), |t| t.message_key),
            (Mark::Arrow(Class::MessageFaint, None), |t| t.message_faint),
            (Mark::Arrow(Class::MessageHeld, Some(Class::MessageHeldHead)), |t| t.message_held),
            (Mark::Arrow(Class::MessageLost, None), |t| t.message_lost),
            (Mark::Sign(Class::Dot, Glyph::Dot), |t| t.deed),
            (Mark::Sign(Class::DotGrave, Glyph::Dot), |t| t.grave_deed),
            (Mark::Below(Class::Total, Class::TotalArea), |t| t.total),
            (Mark::Field(Class::Waiting), |t| t.waiting),
            (Mark::Field(Class::Median), |t| t.median),
            (Mark::Field(Class::Tail), |t| t.tail),
        ],
    ),
];
