//! ApiVersions, with the features of the simulated release (KIP-584). Those that aren't simulated
//! are at level 0, as in a cluster that has them turned off.

use crate::call::{Answers, Call, Later, State};
use highwater_sim::Schedule;
use kafka_protocol::messages::api_versions_response::{FinalizedFeatureKey, SupportedFeatureKey};
use kafka_protocol::messages::{ApiVersionsRequest, ApiVersionsResponse};

/// The level of `metadata.version` from each release on (class `MetadataVersion`).
const METADATA_VERSIONS: [((u16, u16), i16); 11] = [
    ((3, 3), 7),
    ((3, 4), 8),
    ((3, 5), 11),
    ((3, 6), 14),
    ((3, 7), 19),
    ((3, 8), 20),
    ((3, 9), 21),
    ((4, 0), 25),
    ((4, 1), 27),
    ((4, 2), 29),
    ((4, 3), 30),
];

/// A name, the lowest and the highest level that the release has, and the level in use.
type Feature = (&'static str, (i16, i16), i16);

fn features(schedule: &Schedule) -> impl Iterator<Item = Feature> {
    let (release, rules) =
        (schedule.program().expect("the run is live").release, schedule.features);
    let metadata = METADATA_VERSIONS.iter().rfind(|it| it.0 <= release).map_or(0, |it| it.1);
    let oldest = if release < (4, 0) { 1 } else { METADATA_VERSIONS[0].1 };
    let elr = rules.eligible_leader_replicas.into();
    let since: [(_, Feature); 7] = [
        ((3, 3), ("metadata.version", (oldest, metadata), metadata)),
        ((3, 9), ("kraft.version", (0, 1), 0)),
        ((4, 0), ("transaction.version", (0, 2), 1 + i16::from(rules.transactions_bump_epochs))),
        ((4, 0), ("group.version", (0, 1), rules.new_group_coordinator.into())),
        ((4, 0), ("eligible.leader.replicas.version", (0, 1), elr)),
        ((4, 1), ("share.version", (0, 1), 0)),
        ((4, 2), ("streams.version", (0, 1), 0)),
    ];
    since.into_iter().filter(move |it| rules.kraft && it.0 <= release).map(|it| it.1)
}

pub(super) fn versions(
    call: &mut Call,
    _: ApiVersionsRequest,
) -> impl Later<ApiVersionsResponse> + use<> {
    let version = call.version;
    move |state: &mut State, _: &mut Answers| {
        let mut response = super::served().with_finalized_features_epoch(1);
        for (name, (min, max), level) in features(state.run.schedule()) {
            // Older clients fail on a range that begins at 0.
            if min > 0 || version >= 4 {
                let own = SupportedFeatureKey::default().with_name(name.into());
                response.supported_features.push(own.with_min_version(min).with_max_version(max));
            }
            if level > 0 {
                let own = FinalizedFeatureKey::default().with_name(name.into());
                let own = own.with_min_version_level(level).with_max_version_level(level);
                response.finalized_features.push(own);
            }
        }
        response
    }
}
