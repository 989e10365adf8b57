//! Transactional producers, and producers that write the output of a group's member.

use super::Lowering;
use super::actions::Doing;
use super::settings::{Read, given};
use crate::ast::{Action as Written, ClientLine, Setting, Statement, TransactionVerb};
use crate::diagnostic::{Problem, Thing};
use crate::libraries::Library;
use crate::span::{Span, Spanned};
use highwater_protocol::config::{CommitMode, ProducerConfig};
use highwater_protocol::{Acks, Micros};
use highwater_sim::schedule::{Action, Client, ClientVerb};

/// librdkafka derives two defaults from the transaction's timeout (`rdkafka_conf.c`).
fn fit_timeouts(config: &mut ProducerConfig, reads: &[Read]) {
    let timeout = config.transaction_timeout_ms;
    if given(reads, "delivery.timeout.ms").is_none() {
        config.delivery_timeout_ms = timeout;
    }
    if given(reads, "request.timeout.ms").is_none() {
        config.request_timeout_ms = timeout.max(Micros::from_secs(1)) - Micros::from_millis(100);
    }
}

impl Lowering<'_> {
    /// Gives a producer its transactional id, and the settings that the id implies.
    pub(super) fn make_transactional(
        &mut self,
        config: &mut ProducerConfig,
        line: &ClientLine,
        reads: &[Read],
    ) {
        let names = &self.environment.transactions.names;
        let name = given(reads, "transactional.id").map(|read| read.value.text());
        let Some(id) = names.iter().position(|known| Some(&known[..]) == name) else {
            for read in
                reads.iter().filter(|it| ["transaction.interval", "rewind"].contains(&it.key.name))
            {
                self.report(
                    read.span,
                    Problem::NeedsTransactions { what: read.key.name.to_owned() },
                );
            }
            return;
        };
        let conflicts = [
            ("acks", config.acks != Acks::All),
            ("enable.idempotence", !config.enable_idempotence),
            ("retries", config.retries == 0),
            (
                "max.in.flight.requests.per.connection",
                config.max_in_flight_requests_per_connection > 5,
            ),
        ];
        if let Some(read) = conflicts.iter().filter(|it| it.1).find_map(|it| given(reads, it.0)) {
            return self.report(read.span, Problem::TransactionsNeedIdempotence);
        }
        (config.transactional_id, config.acks, config.enable_idempotence) =
            (Some(id as u16), Acks::All, true);
        if config.retries == 0 {
            config.retries = ProducerConfig::default().retries;
        }
        if config.client == "librdkafka" {
            fit_timeouts(config, reads);
        }
        config.waits_for_begin = self.has_line(TransactionVerb::Begin, line);
        let is_scripted = config.waits_for_begin || self.has_line(TransactionVerb::Commit, line);
        if is_scripted && given(reads, "transaction.interval").is_none() {
            config.transaction_interval = None;
        }
    }

    fn has_line(&self, wanted: TransactionVerb, client: &ClientLine) -> bool {
        self.statements.iter().any(|(_, statement)| {
            let Statement::At { action, .. } = statement else { return false };
            let Written::Transaction { verb, producer } = action.bare() else { return false };
            *verb == wanted && producer.value == client.name.value
        })
    }

    /// Notes the `input` of the next producer, which is joined once all clients are known.
    pub(super) fn note_input(&mut self, line: &ClientLine, reads: &[Read]) {
        let Some(input) = given(reads, "input") else { return };
        let own = ["rate", "count", "transaction.interval", "rack"].into_iter();
        let own = own.filter_map(|key| Some((key, given(reads, key)?.span)));
        for (what, span) in own.chain(line.from.as_ref().map(|from| ("from", from.span))) {
            self.report(span, Problem::FollowsInput { what: what.to_owned() });
        }
        self.inputs.push((self.producers.len(), input.clone()));
    }

    /// Puts each producer that has an `input` into the process of that member.
    pub(super) fn join_outputs(&mut self) {
        for (producer, Read { value, span, .. }) in std::mem::take(&mut self.inputs) {
            let Some(member) = self.index_of(Thing::Consumer, value.text(), span) else { continue };
            let (input, output) =
                (&self.consumers[usize::from(member)], self.producers[producer].topic);
            if input.group().is_none()
                || self.producers.iter().any(|it| it.config.input == Some(member))
            {
                self.report(span, Problem::BadInput);
            } else if self.leads_to(output, input.topic) {
                self.report(span, Problem::OutputLoop);
            } else {
                self.join(producer, member);
            }
        }
        for (index, member) in (0..).zip(self.consumers.clone()) {
            let writes = |config: &ProducerConfig| {
                config.input == Some(index) && config.transactional_id.is_some()
            };
            if member.config.commit == CommitMode::Transaction
                && !self.producers.iter().any(|it| writes(&it.config))
            {
                let span = self.written_by(&member.name, "commit").unwrap_or_default();
                self.report(span, Problem::NoTransactionalOutput);
            }
        }
    }

    fn join(&mut self, producer: usize, member: u16) {
        let name = &self.consumers[usize::from(member)].name;
        let is_said = ["commit", "enable.auto.commit"].iter().any(|key| {
            self.written_by(name, key).is_some_and(|span| {
                *key == "commit" || self.text[span.range()].to_ascii_lowercase().ends_with("true")
            })
        });
        let (output, input) =
            (&mut self.producers[producer], &mut self.consumers[usize::from(member)]);
        (output.config.input, output.config.transaction_interval, output.start) =
            (Some(member), None, input.start);
        if output.config.transactional_id.is_some() && !is_said {
            input.config.commit = CommitMode::Transaction;
        }
        let is_unable =
            Library::find(output.config.client).is_some_and(|it| it.lacks("transactional.id"));
        if is_unable && input.config.commit == CommitMode::Transaction {
            input.config.commit = CommitMode::After;
        }
    }

    /// Where a consumer's line has a setting.
    fn written_by(&self, consumer: &str, key: &str) -> Option<Span> {
        self.statements.iter().find_map(|(_, statement)| match statement {
            Statement::Consumer(line) if line.name.value == consumer => {
                let library = Library::of(&line.settings);
                line.settings
                    .iter()
                    .find(|it| library.translate(it).key.value == key)
                    .map(Setting::span)
            }
            _ => None,
        })
    }

    /// Whether records of one topic end up in another, by the outputs so far.
    fn leads_to(&self, from: u16, to: u16) -> bool {
        let mut reached = vec![from];
        for _ in &self.producers {
            for output in &self.producers {
                let input = output.config.input.map(|it| self.consumers[usize::from(it)].topic);
                if input.is_some_and(|it| reached.contains(&it)) && !reached.contains(&output.topic)
                {
                    reached.push(output.topic);
                }
            }
        }
        reached.contains(&to)
    }

    /// The index of a producer that isn't a member's output; reports if there is none such.
    pub(super) fn own_producer(&mut self, what: &str, name: &str, span: Span) -> Option<u16> {
        let index = self.index_of(Thing::Producer, name, span)?;
        let is_output = self.producers[usize::from(index)].config.input.is_some();
        if is_output {
            self.report(span, Problem::FollowsInput { what: what.to_owned() });
        }
        (!is_output).then_some(index)
    }

    /// `begin … for 2s` commits after that time.
    pub(super) fn transaction(
        &mut self,
        verb: TransactionVerb,
        name: &Spanned<String>,
    ) -> Option<Doing> {
        let what = format!("{} transaction", verb.word());
        let index = match verb {
            TransactionVerb::Abort => self.index_of(Thing::Producer, &name.value, name.span)?,
            _ => self.own_producer(&what, &name.value, name.span)?,
        };
        if self.producers[usize::from(index)].config.transactional_id.is_none() {
            self.report(name.span, Problem::NeedsTransactions { what });
            return None;
        }
        let call = |verb| Action::Client(Client::Producer(index), verb);
        Some(match verb {
            TransactionVerb::Begin => {
                (call(ClientVerb::BeginTransaction), Some(call(ClientVerb::CommitTransaction)))
            }
            TransactionVerb::Commit => (call(ClientVerb::CommitTransaction), None),
            TransactionVerb::Abort => (call(ClientVerb::AbortTransaction), None),
        })
    }
}
