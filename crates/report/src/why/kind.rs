//! Stable names of explained events and of reasons, for programs that read them.

use highwater_explain::why::{Because, What};
use serde::Serialize;

/// Declares the kinds, which are named as what is explained.
macro_rules! kinds {
    ($($name:ident,)*) => {
        /// The kind of an explained event.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
        #[serde(rename_all = "snake_case")]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        pub enum ExplanationKind {
            $($name,)*
        }

        pub(super) fn of(what: &What) -> ExplanationKind {
            match what {
                $(What::$name { .. } => ExplanationKind::$name,)*
            }
        }
    };
}

kinds! {
    Elected,
    LeaderLost,
    IsrShrunk,
    IsrExpanded,
    ElrShrunk,
    Reassigned,
    ProposalRefused,
    Fenced,
    Unfenced,
    NodeDeleted,
    NodeCreated,
    ShuttingDown,
    RegistrationRefused,
    HighWatermarkHeld,
    Truncated,
    PowerLost,
    Refused,
    Retried,
    PositionReset,
    ConsumerFailed,
    Lost,
    Duplicated,
    Late,
    Pending,
    AtRisk,
    NoController,
    StoppedItself,
    Diverged,
    ReadsStopped,
    Missed,
    Unavailable,
    Skipped,
    Repeated,
    ProcessedAndGone,
    GroupStopped,
    GroupNeverRead,
    GroupBehind,
    CommitsStuck,
    OffsetWentBack,
    OffsetBeyondEnd,
    Delivery,
}

/// A stable word for a reason: its name in snake case.
pub(super) fn of_reason(reason: &Because) -> String {
    let mut word = String::new();
    let name = match reason {
        Because::Group(own) => own.name(),
        Because::Transaction(own) => own.name(),
        // Programs know these requests by this name.
        Because::MoveAsked { .. } | Because::ElrCleared => Because::Asked.name(),
        _ => reason.name(),
    };
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !word.is_empty() {
            word.push('_');
        }
        word.push(letter.to_ascii_lowercase());
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_protocol::PartitionId;

    #[test]
    fn all_requests_of_an_administrator_have_one_name() {
        let reason = Because::MoveAsked { partition: PartitionId(0), replicas: Vec::new() };
        assert_eq!(of_reason(&reason), "asked");
        assert_eq!(of_reason(&Because::ElrCleared), "asked");
    }
}
