//! Requests about settings, written as in `settings-4.3.0.txt`.

use super::ONE_BROKER;
use super::probe::{Probe, text};
use crate::samples::{self, Resource, with};
use kafka_protocol::messages::DescribeConfigsRequest;
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult,
};

impl Probe {
    pub(crate) fn describe(
        &mut self,
        of: Resource,
        keys: &str,
        version: i16,
    ) -> DescribeConfigsResult {
        let resource = with!(DescribeConfigsResource {
            resource_type: of.0,
            resource_name: of.1,
            configuration_keys: (!keys.is_empty()).then(|| keys.split(' ').map(text).collect()),
        });
        let request = with!(DescribeConfigsRequest { resources: vec![resource] });
        self.bench.ask(1, version, &request.with_include_synonyms(true)).results.remove(0)
    }

    /// The lines of the answer.
    pub(crate) fn command(&mut self, line: &str) -> Vec<String> {
        let mut words = line.splitn(3, ' ');
        let [verb, target, rest] = [(); 3].map(|()| words.next().unwrap_or_default());
        let (kind, name) = target.split_once(':').unwrap_or(("topic", target));
        let of = match kind {
            "topic" => (2, text(name)),
            "broker" => (4, text(name)),
            _ => (32, text(name)),
        };
        let error = match verb {
            "create" => self.on(name).create(rest, 1, 1),
            "replace" => self.bench.ask(1, 1, &samples::replace(of, rest)).responses[0].error_code,
            "alter" | "check" => {
                let request = samples::alter(of, rest).with_validate_only(verb == "check");
                self.bench.ask(1, 0, &request).responses[0].error_code
            }
            _ => match self.describe(of, rest, 3) {
                refused if refused.error_code != 0 => refused.error_code,
                described => {
                    let mut lines = Vec::from_iter(described.configs.iter().map(show));
                    lines.sort();
                    return lines;
                }
            },
        };
        self.bench.pass(10);
        vec![format!("error {error}")]
    }

    pub(crate) fn alter(&mut self, change: &str) {
        assert_eq!(self.command(&format!("alter {change}")), ["error 0"], "{change}");
    }
}

fn show(own: &DescribeConfigsResourceResult) -> String {
    let (name, value) = (&own.name, own.value.as_deref().unwrap_or("null"));
    let mut line = format!("{name}={value} source={} type={}", own.config_source, own.config_type);
    line.extend(own.read_only.then_some(" read-only"));
    line.extend(own.is_sensitive.then_some(" sensitive"));
    for other in &own.synonyms {
        let value = other.value.as_deref().unwrap_or("null");
        line += &format!(" | {}:{}={value}", other.source, other.name);
    }
    line
}

/// R8.16, R8.17
#[test]
fn settings_are_checked_changed_and_described_as_by_kafka() {
    let (mut probe, mut differences) = (Probe::new(ONE_BROKER), Vec::new());
    let lines = include_str!("settings-4.3.0.txt").lines().filter(|it| !it.starts_with('#'));
    for exchange in Vec::from_iter(lines).chunk_by(|_, next| next.starts_with(' ')) {
        let answer = probe.command(exchange[0]);
        if !answer.iter().eq(exchange[1..].iter().map(|line| line.trim_start())) {
            differences.push((exchange[0], answer));
        }
    }
    assert!(differences.is_empty(), "{differences:#?}");
    probe.bench.end();
}
