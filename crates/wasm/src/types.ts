// Made from the structs by `UPDATE_EXPECT=1 cargo test -p highwater-cli`.

/** An action of the script. */
export interface Action {
  /** When it happened. */
  time_us: number;
  /** The action in the words of the script. */
  action: string;
  /** Line of the script. */
  line: number;
  /** False if it was not possible, such as starting a broker that already runs, or if a rolling restart did not get that far. */
  done: boolean;
  /** True if a broker was started while it was still stopping. */
  waits?: boolean;
}

/** A problem of the run, and what would have helped. */
export interface Advice {
  /** `lost`, `at_risk`, `duplicated`, `reordered`, `misdecided`, `failed`, `waited`, `unread` or `leaderless`; of a consumer group `skipped`, `repeated`, `idle`, `commits_stuck`, `behind`, `unwritten` or `written_again`; of transactions `aborted`; `throttled` for the records that throttled replicas lack. Any other harm has the name that it has in `causes`. */
  harm: HarmKind;
  /** The producer, the consumer, the group, or the partition without a working leader. */
  subject: string;
  /** Number of records, or microseconds of outages, of slow writes or without a working leader. For `behind` and `lagging`, the records that waited too long. For a limit, the value that exceeds it. */
  amount: number;
  /** The problem in words. */
  text: string;
  /** Trials with one changed setting. */
  singles: Trial[];
  /** Trials with two changed settings, if no single one was enough. */
  pairs: Trial[];
  /** True if not everything was tried. */
  incomplete: boolean;
}

/** What `highwater advise --json` prints. */
export interface AdviceReport {
  /** Number of the format, 1: within it, fields are never removed or redefined. */
  format: 1;
  /** Version of Highwater. */
  version: string;
  /** Seed of the run. */
  seed: string;
  /** Language of the texts: `en`, `zh-Hans` or `zh-Hant`. */
  language: Lang;
  /** One entry per problem; empty if there are none. */
  advice: Advice[];
}

/** The progress of the search for advice. */
export interface AdvisingProgress {
  /** Harms that everything was tried against. */
  harms_done: number;
  /** Harms of the run. */
  harms: number;
  /** Changes tried so far that are in the advice. */
  trials: number;
}

/** The response to a producer's records. */
export type Answer = "acknowledged" | "refused" | "timed_out" | "pending";

/** When a partition could be written to. */
export interface Availability {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** When it was created. */
  since_us: number;
  /** How long the controller had no leader for it. */
  leaderless_us: number;
  /** How long it had no running leader. */
  no_working_leader_us: number;
  /** How long writes with `acks=all` made no progress, whether or not a producer tried. */
  stalled_us: number;
  /** Share of its time with a leader, in millionths. */
  led_ppm: number;
  /** Share of its time in which writes with `acks=all` made progress, in millionths. */
  progress_ppm: number;
  /** Each time without a leader: from, to. */
  leaderless: [number, number][];
  /** Each time without progress: from, to. */
  stalled: [number, number][];
  /** How long at least one producer had an outage there. */
  writes_stopped_us: number;
  /** Each such time: from, to. */
  writes_stopped: [number, number][];
}

/** A paragraph or a list. */
export interface Block {
  /** True for a list. */
  list: boolean;
  /** The items of a list, or a paragraph as the only one. */
  items: Span[][];
}

/** A broker at one instant. */
export interface Broker {
  /** Id of the broker. */
  broker: number;
  /** `running`, `starting`, `paused`, `stopping` or `down`. */
  process: Process;
  /** True if the controller has fenced it. */
  fenced: boolean;
}

/** The causes of one harm. Each was confirmed by running the script with a change. */
export interface Cause {
  /** `lost`, `at_risk`, `duplicated`, `reordered`, `diverged`, `failed`, `writes`, `slow`, `leaderless`, `reads`, `lagging`, `missed`, `read_and_gone` or `unfinished`; of groups `skipped`, `repeated`, `idle`, `never_read`, `member_failed`, `commits_stuck`, `behind`, `offset_went_back`, `offset_beyond_end`, `processed_and_gone`, `processed_out_of_order`, `unwritten` or `written_again`; of transactions `hanging`, `exposed`, `aborted`, `read_aborted` or `producer_failed`; of limits `write_limit`, `read_limit`, `idle_limit`, `p99_limit`, `latency_limit` or `lag_limit`. More can be added. */
  harm: string;
  /** The script's lines of all faults that are named for it, ascending. Empty if it needs none. */
  lines: number[];
  /** The parts of it that have different causes, in order of time. */
  pieces: Piece[];
  /** Settings with which there is less of it: `key`, `value`, and the value that was `tried`. */
  settings: CauseSetting[];
  /** Only for the worst harm, if it depends on the seed: how many seeds were `tried`, and how many of them were `harmed`. */
  seeds: Seeds | null;
  /** True if a run with only these faults had the harm. False if the budget ran out first. */
  proved: boolean;
  /** The lines of the faults that the budget left no trial for. */
  untried: number[];
}

/** A setting that a harm depends on. */
export interface CauseSetting {
  /** Its name in a script. */
  key: string;
  /** The value that it has. */
  value: string;
  /** The value with which there was less of the harm. */
  tried: string;
}

/** A partition after a change. */
export interface Change {
  /** When it happened. */
  time_us: number;
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Broker that is leader according to the controller; -1 for none. */
  leader: number;
  /** Number of the leadership. */
  leader_epoch: number;
  /** Number of the last change of the partition. */
  partition_epoch: number;
  /** In-sync replicas. */
  isr: number[];
  /** Eligible leader replicas (KIP-966). */
  elr: number[];
  /** Last leader of a partition without leader, ISR and ELR. */
  last_known_elr: number[];
  /** `recovering` after an unclean election until the leader reports recovery, else `recovered`. */
  leader_recovery_state: LeaderRecoveryState;
  /** Assigned replicas; during a reassignment the new ones, then those to remove. */
  replicas: number[];
  /** Replicas that a reassignment adds. */
  adding: number[];
  /** Replicas that a reassignment removes. */
  removing: number[];
  /** Why, such as `topic_created`, `broker_fenced:1`, `broker_unfenced:1`, `broker_registered:1`, `controlled_shutdown:1`, `log_dir_failed:1`, `isr_shrink`, `isr_expand`, `leader_recovered`, `leader_election`, `reassignment`, `config_change` or `directory_assignment`. */
  cause: string;
}

/** A new line for a script. */
export interface ChangedLine {
  /** The number of the line that it replaces, from 1. */
  line: number;
  /** The new line. */
  text: string;
}

/** A setting that was changed. */
export interface ChangedSetting {
  /** Kafka's name of it, or the script's word for another change, such as `controllers`. */
  key: string;
  /** The value that was tried. */
  value: string;
  /** The topic, client or group that it is a setting of; `null` for the cluster. */
  of: string | null;
}

/** What `highwater compare --json` prints. */
export interface ComparisonReport {
  /** Number of the format, 1: within it, fields are never removed or redefined. */
  format: 1;
  /** Version of Highwater. */
  version: string;
  /** Seed of the run, as a string. */
  seed: string;
  /** Language of the texts: `en`, `zh-Hans` or `zh-Hant`. */
  language: Lang;
  /** The partition that was compared, such as `orders/0`. */
  partition: string;
  /** Brokers with a copy, in the order of the assignment. */
  copies: number[];
  /** When the runs ended. */
  end_us: number;
  /** Replication schemes; Kafka with the script's settings is the first. */
  schemes: Scheme[];
  /** What the other schemes leave out. */
  notes: string[];
}

/** Something that may stand at the cursor. */
export interface Completion {
  /** Its name in a list. */
  label: string;
  /** What it does, in a line; may be empty. */
  detail: string;
  /** The text to put in place of what stands between `from` and `to`. */
  insert: string;
  /** Offset of the word before the cursor. */
  from: number;
  /** Offset of the cursor. */
  to: number;
}

/** A consumer group at the end, and what it did with the records. */
export interface ConsumerGroup {
  /** Its `group.id`. */
  name: string;
  /** Names of its consumers. */
  members: string[];
  /** Its partition of `__consumer_offsets`; `null` if the cluster can't create that topic. */
  offsets_partition: number | null;
  /** The broker that leads that partition; `null` for none. */
  coordinator: number | null;
  /** How often a record was processed, counting repeats. */
  processed: number;
  /** Committed records that it went past without processing them. */
  skipped: number;
  /** How often a record was processed that had been processed before. */
  repeated: number;
  /** Records that it processed, and that no longer exist. */
  gone: number;
  /** The sum of the partitions' `lag`; `null` without a committed offset. */
  lag: number | null;
  /** How many rebalances began. */
  rebalances: number;
  /** Each partition that it reads: `topic`, `partition`, `committed_offset`, `position`, `lag` and `member`. */
  partitions: GroupPartition[];
  /** Each skip: `topic`, `partition`, `offsets`, `time_us`, `member` and `cause`. */
  skips: Skip[];
  /** Each repeat: `topic`, `partition`, `offsets`, `time_us`, `member` and `earlier_member`. */
  repeats: Repeat[];
  /** The records that no longer exist: `topic`, `partition` and `offsets`. */
  gone_offsets: Offsets[];
  /** When it processed nothing although acknowledged records were waiting, as for a producer. */
  outages: Outages;
  /** How long a committed offset stood still after commits had failed. */
  commits_stuck_us: number;
  /** Each time that a new coordinator had a lower committed offset: `topic`, `partition`, `time_us`, `from` and `to`. */
  rewinds: Rewind[];
  /** Each time that a member stopped reading: `topic`, `partition`, `time_us`, `member` and `error`. */
  failures: MemberFailure[];
  /** Records that it first processed after a later one. */
  reordered: number;
  /** If a member writes what it has processed to a topic: how often each input is there. */
  output?: Output;
}

/** A consumer at the end. */
export interface Consumer {
  /** Name in the script. */
  name: string;
  /** Its position in each partition: `topic`, `partition`, `position` and `behind`. */
  positions: Position[];
  /** When it got nothing although acknowledged records were waiting, as for a producer. */
  outages: Outages;
  /** Committed records that it went past without reading them. */
  missed: number;
  /** Its `group.id`, if it has one. Its outages and skips are then counted for the group only. */
  group?: string;
}

/** A controller. */
export interface Controller {
  /** When it became the controller. */
  time_us: number;
  /** Broker that is the controller; -1 for none. */
  broker: number;
  /** Number of the controller. */
  controller_epoch: number;
}

/** An extra copy of records. */
export interface Copy {
  /** Offset of the first record. */
  offset: number;
  /** Epoch in which it was appended. */
  leader_epoch: number;
  /** When it was appended. */
  appended_us: [number, number] | null;
  /** Number of the fact for the retry that wrote it. */
  retry_fact: number | null;
}

/** Why records were removed from a log. */
export type CutKind = "truncated" | "power_lost" | "wiped" | "replica_deleted" | "log_dir_failed";

/** A log that records were removed from. */
export interface Cut {
  /** When it happened. */
  time_us: number;
  /** Broker with the log. */
  broker: number;
  /** Why they were removed. */
  kind: CutKind;
  /** Number of the fact. */
  fact: number;
}

/** The progress of `Simulation.odds`. */
export interface DecidingProgress {
  /** Moments whose odds are known. */
  known: number;
  /** The most that there will be; 0 until the first is known. */
  moments: number;
}

/** The contents of a link. */
export interface DecodedLink {
  /** The script. */
  text: string;
  /** The instant at which the page opens. */
  time_us: number | null;
}

/** What decides whether records at risk are kept. */
export type DependsOn = "election" | "operator" | "delivery";

/** An error or a warning about a script. */
export interface Diagnostic {
  /** `error` or `warning`. */
  severity: Severity;
  /** A stable code, such as `E0205`. */
  code: string;
  /** What is wrong. */
  message: string;
  /** How to fix it. */
  help: string | null;
  /** Line where it begins, from 1. */
  line: number;
  /** Column where it begins, in characters from 1. */
  column: number;
  /** Line where it ends. */
  end_line: number;
  /** Column after its end. */
  end_column: number;
  /** Offset in the text where it begins, as JavaScript counts. */
  from: number;
  /** Offset after its end. */
  to: number;
}

/** What `highwater diff --json` prints. */
export interface Diff {
  /** Number of the format. */
  format: number;
  /** The statements that differ, without comments and expectations. */
  changes: DiffRow[];
  /** The results as a table for people. */
  results: DiffRow[];
  /** What became of the worst harm, as a sentence; `null` if neither run has any that is counted. */
  fate: string | null;
  /** When a fault, a leader, an ISR or a harm first differs; `null` if none does. */
  parting_us: number | null;
  /** The earlier run's result. */
  before: RunResult;
  /** The later run's result. */
  after: RunResult;
}

export interface DiffRow {
  /** What it is about, such as `producer web`; empty for a whole line. */
  name: string;
  /** Its words in the earlier run; empty if it has none. */
  before: string;
  /** The same in the later run. */
  after: string;
}

/** Two replicas that hold different committed records. */
export interface Divergence {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Ids of the two brokers. */
  brokers: [number, number];
  /** The first and the last offset of each range in which they differ. */
  offsets: [number, number][];
}

export type DrillActivity = "writes" | "reads" | "groups" | "transactions" | "elections";

export type DrillCause = "weak_acks" | "unclean_election" | "only_broker" | "no_majority" | "too_few_brokers" | "one_replica" | "high_minimum" | "out_of_sync" | "same_rack" | "too_many_down" | "stuck_plan" | "unknown_voters" | "outside_volume";

/** A change to the user's files, or a step to take. */
export interface DrillChange {
  /** What to do, and where. */
  message: string;
  /** What to write or to run, in the format of the file; `null` if the message says all. */
  text: string | null;
  /** The file to change; `null` if it is none of those that were read. */
  file: string | null;
  /** The lines to change, from 1; empty if the text is to be added. */
  lines: number[];
}

/** Something that keeps a drill from passing, without its line. */
export interface DrillDoubt {
  /** The name of its setup; empty for a file that is in none. */
  setup: string;
  /** Its file; empty if it is about the whole setup. */
  file: string;
  /** Its kind, and the name that it is about. It is the same in every language. */
  reason: string;
}

/** Something that stops beyond the failover, or can lose acknowledged records. */
export interface DrillFinding {
  /** The name of its setup. */
  setup: string;
  /** Why it happens. Later versions can have more causes. */
  cause: DrillCause;
  /** In which kind of trial it happens. */
  when: DrillWhen;
  /** False if the baseline has it too. */
  new: boolean;
  /** Whether acknowledged records can be lost. */
  loses: boolean;
  /** What stops. */
  stops: DrillActivity[];
  /** The failure and its effect, in one sentence. */
  title: string;
  /** The cause, the affected topics and the settings behind it, as sentences. */
  details: string[];
  /** The affected topics. */
  topics: DrillTopic[];
  /** What prevents it. */
  changes: DrillChange[];
  /** A small script that shows it; `null` if the simulator can't. */
  script: string | null;
}

export interface DrillRemark {
  /** The setting, and what it can lead to. */
  message: string;
  /** What prevents that. */
  changes: DrillChange[];
}

/** What single failures do to a setup. */
export interface DrillReport {
  /** The version of this format: 1. */
  format: number;
  /** The release whose rules were used. */
  kafka: string;
  /** True only if `result` is `passed`. */
  passed: boolean;
  /** The answer for all setups: the exit status is 0, 1 or 2 by it. */
  result: DrillResult;
  /** Each setup that the files have. With several, `kafka` is the first one's release. */
  setups: DrillSetup[];
  /** What is missing for an answer, and how to get it. */
  cannot_tell: string[];
  /** What was left open. As a baseline, this report accepts it. */
  doubts: DrillDoubt[];
  /** Further files that mention Kafka and weren't read. No unsafe setting was seen in them. */
  not_read: string[];
  /** Whether it is a development setup: it has only one broker. */
  development: boolean;
  /** What can't work even without a failure, although nothing in the files uses it. */
  broken: string[];
  /** The result in one sentence. */
  headline: string;
  /** What was read, in a few words. */
  setup: string;
  /** For a pass, the topics that it covers and what code can change, as sentences. */
  covers: string[];
  /** One for each cause, the worst first. */
  findings: DrillFinding[];
  /** The trials as sentences; those with the same result share one. */
  outcomes: string[];
  /** The state now, and each failure that was tried. */
  trials: DrillTrial[];
  /** Which brokers may restart together. */
  restart: DrillRestart;
  /** Weak settings that none of these failures turned into a finding. */
  remarks: DrillRemark[];
  /** What the result says nothing about. */
  not_judged: string[];
  /** What is wrong with the files, or missing from them. */
  warnings: string[];
}

export interface DrillRestart {
  /** The ids of brokers that may restart together, group by group. */
  together: number[][];
  /** The ids of brokers whose restart stops something. */
  never: number[];
  /** The same as sentences. */
  sentences: string[];
}

export type DrillResult = "passed" | "findings" | "cannot_tell";

/** A cluster with its clients, or clients without a cluster. */
export interface DrillSetup {
  /** The files that tell it from the others, with its profile or cluster. */
  name: string;
  /** All files that it was read from. */
  files: string[];
  /** What was read, in a few words. */
  setup: string;
  /** The answer for it alone. */
  result: DrillResult;
  /** The same in a few words. */
  summary: string;
}

export interface DrillTopic {
  /** Its name; empty for the topics that will be created with the cluster's defaults. */
  name: string;
  /** How many of its partitions are affected; all if the files don't say where they are. */
  partitions: number;
}

/** The state now, the state after a reassignment, or one failure. */
export interface DrillTrial {
  /** The name of its setup. */
  setup: string;
  /** Its kind. */
  when: DrillWhen;
  /** The ids of the nodes that fail; for `now` and `plan`, of those that are down already. */
  nodes: number[];
  /** The rack that fails, or `null`. */
  rack: string | null;
  /** What stops in at least one partition, with what has stopped already. */
  stops: DrillActivity[];
  /** What goes on everywhere after the failover. What is in neither list wasn't judged. */
  goes_on: DrillActivity[];
  /** Whether acknowledged records can be lost. */
  loses: boolean;
  /** Partitions that take no writes with `acks=all`; at most, if their place isn't known. */
  without_writes: number;
  /** Those of them that have no leader. */
  without_leader: number;
}

export type DrillWhen = "now" | "plan" | "node" | "rack" | "down";

/** An election that lost records. */
export interface Election {
  /** When it happened. */
  time_us: number;
  /** Broker that was elected. */
  leader: number;
  /** Epoch of the new leader. */
  leader_epoch: number;
  /** True if it was an unclean election. */
  unclean: boolean;
  /** Number of the fact. */
  fact: number;
}

/** One of Kafka's errors. */
export interface ErrorInfo {
  /** Kafka's name, such as `NOT_ENOUGH_REPLICAS`. */
  name: string;
  /** What it means, and what clients do. */
  about: string;
}

/** An expectation of the script. */
export interface Expect {
  /** Line of the script. */
  line: number;
  /** The expectation. */
  text: string;
  /** Whether it held. */
  held: boolean;
  /** The value at that time. */
  found: string;
  /** Fact that decided it, if it failed. */
  fact: number | null;
}

/** The kind of an explained event. */
export type ExplanationKind = "at_risk" | "commits_stuck" | "consumer_failed" | "delivery" | "diverged" | "duplicated" | "elected" | "elr_shrunk" | "fenced" | "group_behind" | "group_never_read" | "group_stopped" | "high_watermark_held" | "idle_limit" | "isr_expanded" | "isr_shrunk" | "lag_limit" | "lagging" | "late" | "latency_limit" | "leader_lost" | "lost" | "missed" | "no_controller" | "node_created" | "node_deleted" | "offset_beyond_end" | "offset_went_back" | "p99_limit" | "pending" | "position_reset" | "power_lost" | "processed_and_gone" | "proposal_refused" | "read_limit" | "reads_stopped" | "reassigned" | "refused" | "registration_refused" | "repeated" | "retried" | "shutting_down" | "skipped" | "stopped_itself" | "truncated" | "unavailable" | "unfenced" | "write_limit";

/** Something that happened, and why. */
export interface Explanation {
  /** When it happened or began. */
  time_us: number;
  /** When it was over; `null` for an instant. */
  until_us: number | null;
  /** `orders/0`, or `null` if it is about a broker. */
  partition: string | null;
  /** Number of the fact, if there is one. */
  fact: number | null;
  /** A stable word, such as `elected` or `lost`. */
  kind: ExplanationKind;
  /** What happened. */
  text: string;
  /** The main reason. For a harm it is the one that the story gives. */
  reason: string;
  /** All reasons, the nearest first: `kind`, `text`, `time_us` and `fact`. */
  reasons: Reason[];
  /** Settings that made a difference: `name`, `value`, and the `source` of the value. */
  settings: Setting[];
  /** Rules of the protocol, by their ids in docs/protocol. */
  rules: string[];
  /** Pages to read: `title` and `url`. */
  links: Link[];
}

/** Something that happened at a node. */
export interface Fact {
  /** Number within the run. */
  id: number;
  /** When it happened. */
  time_us: number;
  /** Where it happened. */
  node: string;
  /** Number of the fact that caused it. */
  cause: number | null;
  /** A stable word, such as `appended` or `became_leader`. */
  kind: string;
  /** A sentence for people; it can change between versions. */
  text: string;
}

/** What is unusual about records. */
export type Fate = "lost" | "late" | "unanswered" | "refused" | "in_doubt" | "duplicated" | "reordered" | "read_and_gone" | "failed_but_present" | "at_risk";

/** A group of examples: those written for the articles, or the others under one heading. */
export type Group = "articles" | "start" | "lost" | "stopped" | "leaders" | "slow" | "groups" | "delivery" | "history";

/** A group in one partition. */
export interface GroupPartition {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Where the group goes on after a rebalance; `null` if it has committed nothing. */
  committed_offset: number | null;
  /** Offset of the next record to process; `null` if no member has had one. */
  position: number | null;
  /** The high watermark less the committed offset; negative if the log has lost records. */
  lag: number | null;
  /** The member that has the partition; `null` for none. */
  member: string | null;
}

/** Whether a guarantee held. */
export type GuaranteeState = "kept" | "broken" | "not_promised";

/** The kind of a problem. */
export type HarmKind = "aborted" | "at_risk" | "behind" | "commits_stuck" | "diverged" | "duplicated" | "failed" | "idle" | "idle_limit" | "lag_limit" | "lagging" | "latency_limit" | "leaderless" | "looping" | "lost" | "member_failed" | "misdecided" | "missed" | "never_read" | "offset_beyond_end" | "offset_went_back" | "p99_limit" | "processed_and_gone" | "processed_out_of_order" | "producer_failed" | "read_aborted" | "read_and_gone" | "read_limit" | "reordered" | "repeated" | "skipped" | "throttled" | "unfinished" | "unread" | "unwritten" | "waited" | "write_limit" | "written_again";

/** A heading in the menu of examples. */
export type Heading = "start" | "lost" | "stopped" | "leaders" | "slow" | "groups" | "delivery" | "history";

/** How much a change helps. */
export type Helps = "fully" | "partly" | "not";

/** Help on a setting, a statement or an action. */
export interface Hover {
  /** Offset where the word begins. */
  from: number;
  /** Offset after its end. */
  to: number;
  /** The word. */
  title: string;
  /** What it does. */
  text: string;
  /** For a setting: its default, and the values that it takes. */
  detail: string | null;
}

/** What `importFiles` returns. */
export interface Imported {
  /** It has no errors, and no password or host name. */
  script: string;
  /** What is wrong with the files, or missing from them. */
  warnings: string[];
}

/** One of Kafka's guarantees. */
export interface KafkaPromise {
  /** `I1` to `I29`. */
  id: string;
  /** A stable name. */
  name: string;
  /** `kept`, `broken`, or `not_promised` if it did not hold but Kafka does not guarantee it here. */
  state: GuaranteeState;
  /** Records affected, or how often it was violated. */
  count: number;
  /** When it was first violated. */
  first_us: number | null;
}

/** A language of the texts. */
export type Lang = "en" | "zh-Hans" | "zh-Hant";

/** Time from `send` to the acknowledgement. */
export interface Latency {
  /** Median. */
  p50_us: number;
  /** 95th percentile. */
  p95_us: number;
  /** 99th percentile. */
  p99_us: number;
  /** Maximum. */
  max_us: number;
}

/** Whether the leader has recovered from an unclean election. */
export type LeaderRecoveryState = "recovered" | "recovering";

/** A lesson that was read and played. */
export interface Lesson {
  /** Its first heading. */
  title: string;
  /** None if the lesson can't be read. */
  steps: LessonStep[];
  /** What is wrong with it, such as a goal that its solution misses. */
  errors: LessonError[];
}

/** An error in a lesson. */
export interface LessonError {
  /** Line of the lesson, from 1. */
  line: number;
  /** What is wrong. */
  message: string;
  /** How to fix it. */
  help: string | null;
}

/** One step of a lesson. */
export interface LessonStep {
  /** Its heading. */
  title: string;
  /** The instant that its heading names. */
  time_us: number | null;
  /** What the reader reads first. */
  text: Block[];
  /** The script to start from. Its last `expect` lines are the goals. */
  script: string;
  /** What the reader guesses before the script runs. */
  questions: Question[];
  /** What the reader must reach, as sentences. */
  goals: string[];
  /** In the order in which to give them. */
  hints: Span[][];
  /** A script that reaches the goals. */
  solution: string | null;
  /** The explanation, for when the reader has guessed or has reached the goals. */
  after: Block[];
}

/** A limit on one client's outages, latency or lag. */
export interface Limit {
  /** Line of the script. A line without a subject has an entry for each client. */
  line: number;
  /** The harm if it is exceeded: `write_limit`, `read_limit`, `idle_limit` for a group's read outage, `p99_limit`, `latency_limit` or `lag_limit`. */
  harm: HarmKind;
  /** Name of the producer, consumer or group. */
  of: string;
  /** Microseconds; records for `lag_limit`. */
  bound: number;
  /** Whether the bound itself is allowed. */
  inclusive: boolean;
  /** What the run had, in the same unit; null if there was nothing to measure. */
  value: number | null;
  /** Records that failed, or had waited too long by the end. They exceed a limit on latency, but aren't in `value`. */
  unacknowledged: number;
  /** `held`, `exceeded`, or `undecided` if there was nothing to measure or the run ended in a wait. */
  result: LimitResult;
  /** Each time that exceeded it: from, to. */
  times: [number, number][];
}

/** What became of a limit. */
export type LimitResult = "held" | "undecided" | "exceeded";

/** A page to read. */
export interface Link {
  /** Its title. */
  title: string;
  /** Its address. */
  url: string;
}

/** The harm that the same faults do on another broker, or at a nearby instant. */
export interface Luck {
  /** What was changed, and what happened then. */
  text: string;
  /** The kind of that harm, named as in `causes`. */
  harm: string;
  /** The lines to replace. With them and the same seed, the script has that harm. */
  lines: ChangedLine[];
}

/** A member whose application got an error. */
export interface MemberFailure {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** When it happened. */
  time_us: number;
  /** Name of the consumer. */
  member: string;
  /** Name of the error, such as `LOG_TRUNCATION`. */
  error: string;
}

/** How a metric moves. */
export type MetricKind = "gauge" | "count";

/** One of Kafka's metrics, at one node. */
export interface Metric {
  /** Kafka's name of the metric. */
  name: string;
  /** Broker or controller that reports it. */
  node: string;
  /** `gauge` for a value, `count` for a count. A broker's count begins at 0 with each start. */
  kind: MetricKind;
  /** Time and new value of each change; -1 while the process is down. */
  points: [number, number][];
}

/** How likely the harm of a run was at an instant. */
export interface Moment {
  /** Everything at this instant has already happened. */
  time_us: number;
  /** The script's failures at this instant. */
  faults: string[];
  /** The share of runs with other later failures that end in the same harm. */
  percent: number;
}

/** Records of one partition. */
export interface Offsets {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** The first and the last offset of each range. */
  offsets: [number, number][];
}

/** When a client had something to write or read, and nothing got through for more than 1 s. */
export interface Outages {
  /** How long nothing got through in any partition. */
  total_us: number;
  /** Each such time: from, to. */
  times: [number, number][];
  /** The same for each partition with an outage: `topic`, `partition`, `total_us` and `times`. */
  partitions: PartitionOutages[];
}

/** How often each input of a group is in its output, for a reader of committed records. */
export interface Output {
  /** Inputs that are there at least once. */
  written: number;
  /** Inputs that are there more than once. */
  written_again: number;
  /** Inputs that aren't there, although the group has gone past them. Skipped ones count too. */
  unwritten: number;
  /** The inputs that are there more than once: `topic`, `partition` and `offsets`. */
  written_again_offsets: Offsets[];
  /** The inputs that were processed and aren't there, in the same form. */
  unwritten_offsets: Offsets[];
}

/** A part of the verdict. */
export interface Part {
  /** `good`, `fair`, `bad`, or `neutral` if the run doesn't test it. */
  tone: Tone;
  /** In words; they can change between versions. */
  text: string;
}

/** A client's outages in one partition. */
export interface PartitionOutages {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** How long nothing got through. */
  total_us: number;
  /** Each such time: from, to. */
  times: [number, number][];
}

/** A partition at one instant. */
export interface Partition {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Broker that is leader according to the controller; -1 for none. */
  leader: number;
  /** Number of the leadership. */
  leader_epoch: number;
  /** Number of the last change of the partition. */
  partition_epoch: number;
  /** In-sync replicas. */
  isr: number[];
  /** Eligible leader replicas (KIP-966). */
  elr: number[];
  /** Last leader of a partition without leader, ISR and ELR. */
  last_known_elr: number[];
  /** `recovering` after an unclean election until the leader reports recovery, else `recovered`. */
  leader_recovery_state: LeaderRecoveryState;
  /** The leader's high watermark, or the last leader's if there is none. */
  high_watermark: number;
  /** Replicas in the order of the assignment: the first is the preferred leader. */
  replicas: Replica[];
}

/** The three parts of the verdict. */
export interface Parts {
  /** What became of acknowledged records. */
  data: Part;
  /** What producers lived through. */
  writes: Part;
  /** What consumers lived through. */
  reads: Part;
}

/** A part of an outage in which the same obstacles were in the way. */
export interface Phase {
  /** The name of the producer, the consumer or the group. */
  client: string;
  /** `producer`, `consumer` or `group`. */
  role: string;
  /** `orders/0`. */
  partition: string;
  /** When it began. */
  from_us: number;
  /** When it ended. */
  to_us: number;
  /** The wait that names it, such as `broker_session`; or `unknown`. More names can be added. */
  wait: string;
  /** The timer that ended it, by its name in Kafka; `null` if none did. */
  setting: string | null;
  /** What ended it: `timeout`, an `action` of the script, a node's `progress`, or the `end` of the run. */
  ended_by: string;
  /** From the client to the fault, and on to what will clear that. */
  chain: Wait[];
  /** All of that in words. */
  text: string;
}

/** As much of a harm as has the same causes. */
export interface Piece {
  /** When its largest stretch began. For a producer's records, when the first was produced. */
  from_us: number;
  /** When that stretch ended. */
  to_us: number;
  /** The lines of the faults that it needs. */
  needed: number[];
  /** Lists of lines. With the needed ones, any one list gives it. Empty, or at least two lists. */
  either: number[][];
}

/** Where a consumer is in one partition. */
export interface Position {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Offset of the next record to read. */
  position: number;
  /** Committed records that it has not read yet. */
  behind: number;
}

/** Whether records are in the leader's log at the end. */
export type Presence = "in_log" | "possible" | "gone" | "never_appended" | "expired";

/** An example. */
export interface Preset {
  /** A stable id. */
  id: string;
  /** Title. */
  title: string;
  /** What it shows. */
  summary: string;
  /** Heading in the menu. */
  heading: Heading;
  /** `articles` for the examples that were written for the articles, otherwise the heading. */
  group: Group;
  /** Number among the scenarios of Kafka's history, such as `S9`. */
  scenario: string | null;
  /** Ids of the articles' statements that it shows. */
  statements: string[];
  /** Kafka versions between which its result changes, oldest first. */
  releases: string[];
  /** Proposals, issues and threads to read on. */
  sources: Source[];
  /** The script. */
  script: string;
}

/** What got worse with a change; 0 if it did not. */
export interface Price {
  /** More records refused, timed out or pending. */
  failed: number;
  /** More acknowledged records lost. */
  lost: number;
  /** More extra copies. */
  duplicated: number;
  /** More time without a working leader. */
  leaderless_us: number;
  /** More time without progress for `acks=all`. */
  stalled_us: number;
  /** Median latency before and after, if it rose. */
  latency_p50_us: [number, number] | null;
  /** 99th percentile of the latency before and after, if it rose. */
  latency_p99_us: [number, number] | null;
  /** More time in which a group processed nothing; only for scripts with groups. */
  idle_us?: number;
  /** More records processed again; only for scripts with groups. */
  repeated?: number;
  /** More records skipped; only for scripts with groups. */
  skipped?: number;
}

/** The state of a process. */
export type Process = "running" | "starting" | "paused" | "stopping" | "down";

/** A producer, and the fate of its records. */
export interface Producer {
  /** Name in the script. */
  name: string;
  /** Topic that it writes to. */
  topic: string;
  /** `"0"`, `"1"` or `"all"`; with Kafka 0.8 also a higher number. */
  acks: "0" | "1" | "all";
  /** Records sent; the sum of the next four. */
  produced: number;
  /** Records with a success response; with `acks=0`, records sent. */
  acknowledged: number;
  /** Records that failed with an error other than a timeout. */
  refused: number;
  /** Records that failed with a timeout; they can be in the log. */
  timed_out: number;
  /** Records without a response at the end. */
  pending: number;
  /** Acknowledged records that no replica has that can become leader without a further failure. */
  lost: number;
  /** Which records were lost. */
  lost_values: [number, number][];
  /** Acknowledged records that are kept or lost depending on what happens after the run. */
  at_risk: number;
  /** Which records are at risk. */
  at_risk_values: [number, number][];
  /** Extra copies in the leader's log. */
  duplicated: number;
  /** Which records have extra copies. */
  duplicated_values: [number, number][];
  /** Refused or timed-out records that are in the log. */
  failed_but_present: number;
  /** Records acknowledged after more than 1 s. */
  late: number;
  /** Records that are in the log after a later one. */
  reordered: number;
  /** Records that a consumer read before they were lost. */
  read_and_gone: number;
  /** Latency of the acknowledged records. */
  latency: Latency;
  /** Number of failed records for each of Kafka's errors. */
  errors: Record<string, number>;
  /** When no write succeeded: `total_us`, `times`, and the same by `partitions`. */
  outages: Outages;
  /** With a `transactional.id`: what became of its transactions. */
  transactions?: Transactions;
}

/** The progress of a run. */
export interface Progress {
  /** The instant that it has reached. */
  now_us: number;
  /** The end of the run. */
  end_us: number;
  /** Simulated events so far. */
  events: number;
}

/** A question with answers to choose from. */
export interface Question {
  /** The question. */
  text: string;
  /** The answers. */
  choices: string[];
  /** The index of the right one. */
  right: number;
  /** When the run shows the answer; by default at its end. */
  time_us: number | null;
}

/** A consumer that read the records. */
export interface Read {
  /** Name of the consumer. */
  consumer: string;
  /** When it read the first and the last record. */
  read_us: [number, number];
}

/** One replica at one instant, as in the charts. */
export interface Reading {
  /** Id of the broker. */
  broker: number;
  /** `broker 1` */
  name: string;
  /** Such as `leader`, `in the ISR` or `down, still in the ISR`; empty if it is not assigned. */
  state: string;
  /** -1 if it has no log. */
  log_end_offset: number;
  /** As this replica knows it; -1 if it has no log. */
  high_watermark: number;
}

/** A reason. */
export interface Reason {
  /** A stable word, such as `fault`. */
  kind: string;
  /** When it happened; `null` if it lasted. */
  time_us: number | null;
  /** Number of the fact, if there is one. */
  fact: number | null;
  /** The reason in words. */
  text: string;
}

/** Successive records of a producer with the same result. */
export interface Records {
  /** Name of the producer. */
  producer: string;
  /** Number of the first record. */
  first: number;
  /** Number of successive records with the same result. */
  count: number;
  /** What is unusual: `lost`, `at_risk`, `late`, `unanswered` (for more than 1 s at the end), `refused`, `in_doubt` (timed out), `duplicated`, `reordered`, `read_and_gone` or `failed_but_present`. */
  fates: Fate[];
  /** Name of the topic. */
  topic: string | null;
  /** Number within the topic. */
  partition: number | null;
  /** When they were sent. */
  produced_us: [number, number];
  /** `acknowledged`, `refused`, `timed_out` or `pending`. */
  answer: Answer;
  /** Kafka's error, if they were refused. */
  error: string | null;
  /** When the producer got the response. */
  answered_us: [number, number] | null;
  /** Offset of the first record. */
  offset: number | null;
  /** Epoch in which they were appended. */
  leader_epoch: number | null;
  /** Leader that appended them. */
  appended_by: number | null;
  /** When it appended them. */
  appended_us: [number, number] | null;
  /** When they were committed. */
  committed_us: [number, number] | null;
  /** Which `consumer` read them, and when (`read_us`). */
  read: Read[];
  /** `in_log`, `gone`, `never_appended`, `expired` if retention has deleted them, or `possible` if they are in transit or only in a replica that can still become leader. */
  presence: Presence;
  /** If they are at risk: what that `depends_on`, the `holders`, and the brokers `lacking` them. */
  risk: Risk | null;
  /** Election that lost them: `time_us`, `leader`, `leader_epoch`, `unclean`, `fact`. */
  lost_at: Election | null;
  /** Logs that they were removed from: `time_us`, `broker`, `fact` and `kind` (`truncated`, `power_lost`, `wiped`, `replica_deleted` or `log_dir_failed`). */
  cuts: Cut[];
  /** Brokers that still have them although the leader does not. */
  stranded: number[];
  /** Extra copies: `offset`, `leader_epoch`, `appended_us`, and the `retry_fact` that wrote them. */
  copies: Copy[];
  /** In a transaction: `committed`, `aborted` by choice, `failed`, `open`, `hanging` without a marker, `hidden` although committed, or `exposed` although not committed. */
  transaction?: TransactionResult;
}

/** A setting that prevents the loss that a search has found. */
export interface Remedy {
  /** The setting, and what it costs. */
  text: string;
  /** What the same search found with this setting. */
  result: string;
  /** True if that search found nothing. */
  enough: boolean;
  /** Your script with this setting. */
  script: string;
}

/** Records that a group processed again. */
export interface Repeat {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** The first and the last offset of each range. */
  offsets: [number, number][];
  /** When the member began on this part of the log. */
  time_us: number;
  /** The member that processed them again. */
  member: string;
  /** The member that had processed the first of them. */
  earlier_member: string;
}

/** A replica at one instant. */
export interface Replica {
  /** Id of the broker. */
  broker: number;
  /** Offset of the next record; -1 if there is no log. */
  log_end_offset: number;
  /** As this replica knows it; a follower learns it one fetch later. */
  high_watermark: number;
}

/** What `highwater run --json` prints. */
export interface Report {
  /** The worst news and what happened to the data; then the causes in order of time, the rest about writes and reads, and what is left open. */
  verdict: string[];
  /** `good` if data, writes and reads were well; `bad` if acknowledged records were lost, a group or a consumer skipped records, replicas diverged, inputs are missing from an output, or records are visible without a commit; `fair` for other harm; `neutral` if there was none, but the run doesn't show that all is well. */
  tone: Tone;
  /** The verdict on `data`, `writes` and `reads`, each with its `tone` and `text`. */
  parts: Parts;
  /** For each harm, the worst first, the faults and settings that cause it. */
  causes: Cause[];
  /** If the run ends in the middle of a failure: `repairs`, `stuck` and `run_until_us`. */
  unfinished: Unfinished | null;
  /** If the same faults do harm on another broker or at a nearby instant: `text`, `harm` and the changed `lines`, each with its `line` and `text`. */
  luck: Luck | null;
  /** Settings of the script that aren't simulated, although they could decide the result. */
  not_simulated: string[];
  /** Replicas that hold different committed records for good: `topic`, `partition`, `brokers` and `offsets`. */
  diverged: Divergence[];
  /** Number of the format, 1: within it, fields are never removed or redefined. */
  format: 1;
  /** Version of Highwater; another version can give another run. */
  version: string;
  /** Seed of the run, as a string. */
  seed: string;
  /** When the run ended. */
  end_us: number;
  /** True if the run was stopped early because it had too many events or took too much memory. */
  cut_short: boolean;
  /** Kafka's guarantees, and whether they held. */
  promises: KafkaPromise[];
  /** Every partition at the end. */
  partitions: Partition[];
  /** Every broker at the end. */
  brokers: Broker[];
  /** Every change of a partition, in order of time. */
  changes: Change[];
  /** What the script did to the cluster. */
  actions: Action[];
  /** Producers, in the order of the script. */
  producers: Producer[];
  /** Consumers, in the order of the script. */
  consumers: Consumer[];
  /** Records that were lost, late, refused or otherwise unusual; with `--all-records`, every record. */
  records: Records[];
  /** When each partition could not be written to. */
  availability: Availability[];
  /** The script's expectations. */
  expects: Expect[];
  /** Kafka metrics that changed. */
  metrics: Metric[];
  /** Hash over everything that happened; equal runs have equal hashes. */
  trace_hash: string;
  /** Number of simulated events. */
  events: number;
  /** With `--all-facts`: everything that happened. */
  facts?: Fact[];
  /** Consumer groups; only for scripts with `group.id`. */
  groups?: ConsumerGroup[];
  /** The script's limits on outages, latency and lag; only for scripts that have any. */
  limits?: Limit[];
  /** Rolling restarts, broker by broker; only for scripts with `roll`. */
  restarts?: Restart[];
  /** With `--every TIME`: the lines of all charts. */
  series?: Series[];
  /** With `--at TIME`: the cluster at that instant. */
  state?: State;
  /** Sessions and controllers, only in versions with ZooKeeper. */
  zookeeper?: ZooKeeper;
}

/** The restart of a broker in a rolling restart, or of several at the same time. */
export interface Restart {
  /** When they were stopped. */
  time_us: number;
  /** Ids of the brokers. */
  brokers: number[];
  /** When they were in sync again in every partition; null if they were not before the run ended. */
  in_sync_us: number | null;
  /** How long writes with `acks=all` made no progress in at least one partition. */
  stalled_us: number;
  /** These partitions. */
  stalled: string[];
}

/** A committed offset that went back. */
export interface Rewind {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** When the new coordinator had loaded its log. */
  time_us: number;
  /** The committed offset before. */
  from: number;
  /** The committed offset after; `null` if there was none any more. */
  to: number | null;
}

/** What the fate of records at risk depends on. */
export interface Risk {
  /** `election`, `operator` (an unclean election), or `delivery` of a message in transit. */
  depends_on: DependsOn;
  /** Brokers that have them and can still become leader. */
  holders: number[];
  /** Brokers without them that the controller may elect. */
  lacking: number[];
}

export interface RunResult {
  /** The verdict's first sentence. */
  verdict: string;
  /** The verdict's tone: `good`, `fair`, `bad` or `neutral`. */
  tone: string;
  /** Acknowledged records that are lost. */
  lost: number;
  /** Records that consumer groups went past. */
  skipped: number;
  /** Acknowledged records whose fate isn't decided. */
  at_risk: number;
  /** Records that are in a log twice. */
  duplicated: number;
  /** Records that consumer groups processed again. */
  repeated: number;
  /** Records that were refused or timed out. */
  failed: number;
  /** Records that are in a log after one that was sent later. */
  reordered: number;
  /** The outages of the producer that fared worst. */
  writes_stopped_us: number;
  /** The outages of the consumer or group that fared worst. */
  reads_stopped_us: number;
  /** The median latency of the slowest producer. */
  latency_us: number;
}

/** A replication scheme under the same failures. */
export interface Scheme {
  /** A stable word, such as `majority-quorum`. */
  id: string;
  /** Name of the scheme. */
  name: string;
  /** Records sent; the sum of the next four. */
  produced: number;
  /** Records with a success response. */
  acknowledged: number;
  /** Records that failed with an error other than a timeout. */
  refused: number;
  /** Records that failed with a timeout. */
  timed_out: number;
  /** Records without a response at the end. */
  pending: number;
  /** Acknowledged records that no possible leader has at the end. */
  lost: number;
  /** How long writes stopped, as the verdict measures it, for the producer that fared worst. */
  stalled_us: number;
  /** Each such time: from, to. */
  stalls_us: [number, number][];
  /** Median latency of the acknowledged records. */
  latency_p50_us: number | null;
  /** 99th percentile of the latency. */
  latency_p99_us: number | null;
  /** Messages between brokers and producers. */
  messages: number;
  /** Copies needed so that acknowledged records survive f crashes: `f+1`, `2f+1`, or `-` if no number is enough. */
  copies_needed: "f+1" | "2f+1" | "-";
  /** Copies that have a record for certain when it is acknowledged. */
  copies_at_least: number | null;
}

/** The progress of a search. */
export interface SearchProgress {
  /** Schedules tried so far. */
  tried: number;
  /** The most that it will try; 0 until that is known. */
  schedules: number;
}

/** The result of a search for failures that do harm. */
export interface SearchResult {
  /** What was found and why, or what was tried without a finding. */
  text: string[];
  /** How many schedules were tried. */
  schedules: number;
  /** The shortest script found that does harm. */
  script: string | null;
  /** The part of a link from `#` on that opens this script. */
  link: string | null;
}

/** How much a harm depends on chance. */
export interface Seeds {
  /** How many seeds were run, the script's own included. */
  tried: number;
  /** How many of them had the harm. */
  harmed: number;
}

/** One line of a chart, with the values of its column in the CSV. */
export interface Series {
  /** Name of the chart, such as `latency` or `UnderReplicatedPartitions`. */
  chart: string;
  /** Such as `orders/0`, if the chart is about one partition. */
  partition: string | null;
  /** Name of the line in English, such as `web` or `broker 1`. */
  name: string;
  /** `ms`, `1/s` or `%`; empty for a count or an offset. */
  unit: string;
  /** Time from one value to the next. The first is at time 0. */
  every_us: number;
  /** Null where the line has a gap. */
  values: (number | null)[];
}

/** How a session ended. */
export type SessionEnd = "expired" | "closed";

/** A broker's session with ZooKeeper. */
export interface Session {
  /** Id of the broker. */
  broker: number;
  /** When it was opened. */
  opened_us: number;
  /** When it ended; `null` if it is open. */
  ended_us: number | null;
  /** How it ended; `null` if it is open. */
  end: SessionEnd | null;
}

/** An open session. */
export interface SessionState {
  /** Id of the broker. */
  broker: number;
  /** Number of the session. */
  session: number;
  /** Whether the connection is open. */
  connected: boolean;
  /** When ZooKeeper last heard from the broker. */
  last_contact_us: number;
  /** Session timeout. */
  timeout_us: number;
  /** Whether the broker's registration belongs to this session. */
  owns_broker: boolean;
}

/** A setting that scripts can use. */
export interface SettingInfo {
  /** Kafka's name. */
  name: string;
  /** Statements that take it, such as `topic` or `producer`. */
  statements: string[];
  /** True if it exists only in Highwater. */
  own: boolean;
  /** The values that it takes, in words. */
  values: string;
  /** What it does. */
  about: string;
  /** Its defaults, newest first: the oldest Kafka version with each, and the value; `-` for none. */
  defaults: [string, string][];
}

/** A setting that made a difference. */
export interface Setting {
  /** Kafka's name of it. */
  name: string;
  /** Its value, with its unit. */
  value: string;
  /** Where the value comes from, in words. */
  source: string;
}

/** How serious a problem in a script is. */
export type Severity = "error" | "warning";

/** Why a group skipped records. */
export type SkipCause = "replaced" | "retention" | "no_commit" | "committed_early";

/** Records that a group went past. */
export interface Skip {
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** The first and the last offset of each range. */
  offsets: [number, number][];
  /** When it went past them. */
  time_us: number;
  /** The member that went on behind them. */
  member: string;
  /** `replaced` after a truncation, deleted by `retention`, `no_commit` to start from, or `committed_early`. */
  cause: SkipCause;
}

/** A proposal or an issue of Kafka, a thread or an article. */
export interface Source {
  /** `KIP-903` or `KAFKA-7128`. */
  name: string;
  /** Its address. */
  url: string | null;
}

/** A stretch of text in one style. */
export interface Span {
  /** Plain text, not HTML. */
  text: string;
  /** How to show it. */
  style: SpanStyle;
  /** The address that it leads to. */
  link: string | null;
}

export type SpanStyle = "plain" | "emphasis" | "strong" | "code";

/** The cluster at one instant. */
export interface State {
  /** The instant; everything that happened at that instant is included. */
  time_us: number;
  /** Every partition. */
  partitions: Partition[];
  /** Every broker. */
  brokers: Broker[];
  /** The controller's process, or ZooKeeper's. */
  controller: Process;
  /** ZooKeeper's view, in versions that use it: the `controller`, the `controller_epoch`, the brokers that act as controller (`controlling`), and the open `sessions`. */
  zookeeper?: ZooKeeperState;
}

/** A client, or several that saw the same. */
export interface StoryClient {
  /** Its name in words. */
  name: string;
  /** Its harms in words, the worst first. */
  saw: string;
}

/** What happened and why, in a few lines for people to read. */
export interface Story {
  /** The worst harm, and who was spared. */
  headline: string;
  /** Why, with the setting that decided. */
  reason: string;
  /** The name of that setting, or `null`. */
  setting: string | null;
  /** Every harm of each client: `name`, and what it `saw`. Empty if the headline says it all. */
  clients: StoryClient[];
  /** The rows of the worst harm, in order of time. The smallest of many are left out. */
  steps: StoryStep[];
  /** Each further harm with its reason, the worst first. */
  further: string[];
  /** The sum of the other rows, how much of the harm is chance, and which other faults would have done it. */
  notes: string[];
  /** How many rows the steps had no room for. */
  left_out: number;
}

/** A row: one phase of a wait, or one stage in the life of some records. */
export interface StoryStep {
  /** When it began. */
  from_us: number;
  /** When it ended. The same for an instant. */
  to_us: number;
  /** What happened. */
  text: string;
}

/** What `highwater sweep --json` prints. */
export interface Sweep {
  /** Number of the format. */
  format: number;
  /** The names that were varied. With several designs, the last one is `design`. */
  varied: string[];
  /** One for each combination of values. The first name's value changes fastest. */
  runs: SweepRun[];
}

export interface SweepRun {
  /** The value of each name. */
  values: string[];
  /** `null` if the script can't run with these values, or the failure doesn't apply. */
  result: RunResult | null;
  /** Why there is no result, or `null`. */
  error: string | null;
  /** Only with `failure`: how the result was found. It is that of the worst run. */
  tried?: Tried;
}

/** A piece of a script that is not space. */
export interface Token {
  /** Offset where it begins. */
  from: number;
  /** Offset after its end. */
  to: number;
  /** What it is, for the choice of a colour. */
  kind: TokenKind;
}

export type TokenKind = "keyword" | "action" | "node" | "key" | "number" | "name" | "text" | "operator" | "punctuation" | "comment";

/** How good a run or a part of it was. */
export type Tone = "good" | "fair" | "bad" | "neutral";

/** What became of the transaction of some records. */
export type TransactionResult = "committed" | "aborted" | "failed" | "open" | "hanging" | "hidden" | "exposed";

/** The transactions of a producer. */
export interface Transactions {
  /** Its `transactional.id`. */
  id: string;
  /** 2 if each transaction has its own producer epoch, otherwise 1. */
  version: number;
  /** Transactions in which it sent records. */
  begun: number;
  /** Those of them whose commit succeeded. */
  committed: number;
  /** Acknowledged records whose transaction was aborted. They are not lost. */
  aborted_records: number;
  /** Records whose marker is still to come. */
  open_records: number;
  /** Records whose marker will never come. */
  hanging_records: number;
  /** Committed records that an abort marker hides. They count as lost. */
  hidden_records: number;
  /** Records that are visible although it didn't commit them. */
  exposed_records: number;
}

/** The same failures with other settings. */
export interface Trial {
  /** What was changed: `key`, `value`, and the topic or client it is `of`. */
  changes: ChangedSetting[];
  /** `fully`, `partly` or `not`. */
  helps: Helps;
  /** True if a later failure can lose more records with this change. */
  weakens_durability: boolean;
  /** How much of the problem remains. */
  left: number | null;
  /** What got worse: `failed`, `lost`, `duplicated`, `leaderless_us`, `stalled_us`, and `latency_p50_us` and `latency_p99_us` before and after. With groups also `skipped`, `repeated` and `idle_us`. */
  price: Price | null;
  /** The result in words. */
  text: string;
  /** The changed script. */
  script: string;
  /** The part of a link after `#` that opens it. */
  link: string | null;
}

export interface Tried {
  /** How many runs were tried. */
  runs: number;
  /** The script of the worst run. */
  script: string;
  /** For how long that run's writes were acknowledged with a single copy. */
  single_copy_us: number;
  /** How many limits the design has. */
  limits: number;
  /** The limits that didn't hold in some run. */
  failed_limits: string[];
  /** What other runs had and the worst one lacks, or had much more of, in words. */
  other_runs: string[];
}

/** A failure that is not over when the run ends. */
export interface Unfinished {
  /** Actions that would end the failures that still last, in the words of the script. */
  repairs: string[];
  /** True if the cluster is expected to stay as it is without them. */
  stuck: boolean;
  /** An end of the run that leaves time to recover. */
  run_until_us: number;
}

/** What one node waited for, or the state of a node or a link. */
export interface Wait {
  /** Its name, such as `followers` or `paused`. */
  wait: string;
  /** The node, as a script names it: `broker 1`. */
  node: string;
  /** The nodes that it is about besides. */
  peers: string[];
  /** The timer that was running, or `null`. */
  setting: string | null;
  /** The value of that setting. */
  value_us: number | null;
}

/** What `highwater why --json` prints. */
export interface WhyReport {
  /** Number of the format, 1: within it, fields are never removed or redefined. */
  format: 1;
  /** Version of Highwater. */
  version: string;
  /** Seed of the run. */
  seed: string;
  /** Language of the texts: `en`, `zh-Hans` or `zh-Hant`. */
  language: Lang;
  /** Explanations, in order of time. */
  explanations: Explanation[];
  /** The phases of every outage of every client, by client, partition and time. They have no gaps. */
  phases: Phase[];
  /** The short answer, as `highwater why` prints it. */
  story: Story;
  /** If the same faults do harm on another broker or at a nearby instant: `text`, `harm` and the changed `lines`, each with its `line` and `text`. */
  luck: Luck | null;
}

/** The labels of a figure's controls. */
export interface Words {
  play: string;
  pause: string;
  time: string;
  open: string;
  /** The headings of the table that compares two runs. */
  before: string;
  /** Likewise. */
  after: string;
  /** What a figure says if it finds no script. */
  empty: string;
  /** The button that undoes all that the reader has done. */
  again: string;
}

/** ZooKeeper over the whole run. */
export interface ZooKeeper {
  /** Each controller: from `time_us` on, `broker` (-1 for none) in `controller_epoch`. */
  controllers: Controller[];
  /** Each session: `broker`, `opened_us`, `ended_us`, and its `end` (`expired` or `closed`). */
  sessions: Session[];
}

/** ZooKeeper at one instant. */
export interface ZooKeeperState {
  /** Broker that is the controller; -1 for none. */
  controller: number;
  /** Number of the controller. */
  controller_epoch: number;
  /** Brokers that act as controller. */
  controlling: number[];
  /** Open sessions, in the order of the brokers. */
  sessions: SessionState[];
}

/** Options of `advise`. */
export interface AdviseOptions {
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
}

/** An earlier report, as far as it is compared. */
export interface Baseline {
  findings: BaselineFinding[];
}

export interface BaselineFinding {
  cause: DrillCause;
  when: DrillWhen;
  topics: DrillTopic[];
}

/** How a link holds the script: compressed, or as readable text. */
export type Codec = "d1" | "p";

/** Options of `drill`. A reassignment's JSON is one of the files, after the listing. */
export interface DrillOptions {
  /** An earlier report, whose findings aren't new. */
  baseline?: Baseline;
  /** Try only that the nodes with these ids are down together. */
  down?: number[];
  /** A release to use instead of the one that the files name, such as `3.6`. */
  kafka?: string;
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
}

/** Options of `Simulation.facts`. */
export interface FactsOptions {
  /** By default the start of the run. */
  from_us?: number;
  /** By default the current end of the run. */
  to_us?: number;
}

/** Options of `importFiles`. */
export interface ImportOptions {
  /** A release to use instead of the one that the files name, such as `3.6`. */
  kafka?: string;
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
}

/** A file for `importFiles` or `drill`. */
export interface InputFile {
  /** Its path, or any other name for messages. */
  name: string;
  text: string;
}

/** Options of `encodeLink`. */
export interface LinkOptions {
  /** The script of an earlier run, to compare with. */
  before?: string;
  /** By default `d1`, the shortest. */
  codec?: Codec;
  /** Open the page at this instant. */
  time_us?: number;
}

/** One of the charts. */
export type Panel = "actions" | "overview" | "controllers" | "leaders" | "leader_count" | "replicas" | "isr" | "offsets" | "groups" | "latency" | "delay" | "lag" | "followers" | "producers" | "outages" | "UnderReplicatedPartitions" | "UnderMinIsrPartitionCount" | "AtMinIsrPartitionCount" | "LeaderCount" | "PartitionCount" | "IsrShrinksPerSec" | "IsrExpandsPerSec" | "FailedIsrUpdatesPerSec" | "MaxLag" | "ZooKeeperExpiresPerSec" | "RequestHandlerAvgIdlePercent" | "RequestQueueSize" | "RequestQueueTimeMs-Produce" | "LocalTimeMs-Produce" | "RequestQueueTimeMs-FetchFollower" | "OfflineReplicaCount" | "OfflineLogDirectoryCount" | "OfflinePartitionsCount" | "PreferredReplicaImbalanceCount" | "ActiveControllerCount" | "FencedBrokerCount" | "ActiveBrokerCount" | "UncleanLeaderElectionsPerSec" | "ElectionFromEligibleLeaderReplicasPerSec";

/** Options of `compare` and of `Simulation.readings`. */
export interface PartitionOptions {
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** Such as `orders/0`; by default the first partition. */
  partition?: string;
}

/** Options of `Searching.prevent`. */
export interface PreventOptions {
  /** How many schedules to try with each setting; by default ten times as many as it took to find the loss, from 500 to 10,000. */
  schedules?: number;
}

/** Options of `search`. */
export interface SearchOptions {
  /** Failures that a schedule may add, as for `highwater search`; by default `crash=1,pause=1`. */
  faults?: string;
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** Leave out the script's own failures. */
  no_own_faults?: boolean;
  /** How many schedules to try; by default 10,000. */
  schedules?: number;
  /** Another number tries other schedules. */
  seed?: number;
}

/** Options of `Simulation.series` and `Simulation.csv`. */
export interface SeriesOptions {
  /** Time from one value to the next; by default a second. */
  every_us?: number;
  /** Of the CSV's headings. BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** Whose ISR, offsets and followers, such as `orders/0`; by default the one that fared worst. */
  partition?: string;
}

/** Options of `Simulation.svg`. */
export interface SvgOptions {
  /** In the cluster, show brokers by partitions instead of the logs of one partition. */
  all_partitions?: boolean;
  /** The instant at which to draw the cluster; by default the current end of the run. */
  at_us?: number;
  /** By default the start of the run. */
  from_us?: number;
  /** Prefix of the ids in the picture. Each picture of a page needs its own. */
  id?: string;
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** Among messages, leave out heartbeats and fetches without news. */
  no_routine?: boolean;
  /** In the charts, leave out the values at the ends of the lines: the page shows an instant of its own. */
  no_values?: boolean;
  /** Which charts; by default those that suit the run. */
  panels?: Panel[];
  /** Such as `orders/0`; by default the first partition. */
  partition?: string;
  /** In the cluster, show only these parts, named as in the attribute `parts` of `<high-water>`. */
  parts?: string;
  /** By default `auto`. */
  theme?: Theme;
  /** By default the current end of the run. */
  to_us?: number;
  /** By default `charts`. */
  view?: View;
  /** In CSS pixels; by default 960. */
  width?: number;
}

/** Options of `sweep`. */
export interface SweepOptions {
  /** The actions of further failures. */
  failures?: string[];
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** One or two things to vary, as for `highwater sweep`: `["failure", "acks=1,all"]`. */
  vary?: string[];
  /** The scripts of further designs. */
  with?: string[];
}

/** The colours of a picture: `auto` follows the reader's system. */
export type Theme = "auto" | "light" | "dark";

/** What a picture shows: the charts, or the messages between nodes. */
export type View = "charts" | "messages" | "cluster";

/** Options of `why`. Without any, it explains everything. */
export interface WhyOptions {
  /** Explain the events nearest to this instant. */
  at_us?: number;
  /** Explain the events that this fact belongs to, caused, or resulted from. */
  fact?: number;
  /** BCP 47: `en`, `zh-Hans`, `zh-Hant`. */
  lang?: string;
  /** Explain only this partition and the brokers, such as `orders/0`. */
  partition?: string;
}

/** Something that happened. */
export interface IncidentEvent {
  /** When it happened. */
  time_us: number;
  /** The same by the wall clock. */
  time: string;
  /** Read: `started`, `recovering`, `ready`, `stopping`, `stopped`, `empty_directory`, `deleted`, `halted`, `disk_failed`, `session_expired`, `registered`, `fenced`, `unfenced`, `left`, `joined`, `elected`, `state`, `truncated`, `gave_up`, `no_zookeeper`, `has_zookeeper`, `unanswered`, `resigned` or `stalled`. Inferred: `crashed`, `silent`, `cut_off`, `lagging`, `dropped_followers`, `not_answering`, `failed` or `state`. */
  kind: string;
  /** The node that it is about, if that is known. */
  node: number | null;
  /** The partition that it is about, such as `orders/0`. */
  about: string | null;
  /** The event in words. */
  text: string;
  /** Whether it follows from other lines. Otherwise a line states it. */
  inferred: boolean;
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

/** What `highwater incident --json` prints: the report, and the fields that came after it. */
export interface IncidentReport {
  /** Number of the format. */
  format: number;
  /** A proven loss or the latest failure; then harms, lives of processes and errors. */
  verdict: string[];
  /** `bad` if committed records were lost; `fair` for other harm or risk; otherwise `neutral`. */
  tone: string;
  /** Time of the first known line, such as `2024-05-01 03:10:00.123`; in 1970 if it has no day. */
  start: string;
  /** Time of the last line. */
  end: string;
  /** Kafka's release, if a node has logged it. */
  release: string | null;
  /** Known patterns that the logs show. */
  patterns: IncidentPattern[];
  /** Each state of a partition whose leader and ISR are both known, in order. */
  changes: IncidentLoggedChange[];
  /** Everything that happened, in order of time, as sentences. */
  events: IncidentEvent[];
  /** The partitions of which a state is known, the one that fared worst first. */
  partitions: IncidentLoggedPartition[];
  /** Every node that a line or a file names. */
  nodes: IncidentNode[];
  /** What the logs lack, and clocks that are off, as sentences. */
  unknown: string[];
  /** The times and the number of lines, as a sentence. */
  scope: string;
  /** Of committed records: `lost`, `possible`, `none` or `cannot_tell`. */
  loss: string;
  /** Whether the lines have times. Otherwise a line's number stands for its millisecond. */
  has_times: boolean;
  /** All errors, and the warnings that tell no history, in groups: errors first, then the frequent ones. */
  notices: IncidentNotice[];
  /** For each sentence of `verdict`, the lines that support it. */
  evidence: IncidentLine[][];
  /** Each life of a process, and what befell one that ran on, the latest first. Further kinds: `running`, `ended` if other lines follow its last one, and `unknown`. */
  lives: IncidentEvent[];
}

/** Whether the leader has recovered from an unclean election. */
export type IncidentLeaderRecoveryState = "recovered" | "recovering";

/** Where something was read. */
export interface IncidentLine {
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

/** A change as in a run's report. An unknown epoch is -1, an unknown list is empty, and an unknown cause is `unknown`. */
export interface IncidentLoggedChange {
  /** When it happened. */
  time_us: number;
  /** Name of the topic. */
  topic: string;
  /** Number within the topic. */
  partition: number;
  /** Broker that is leader according to the controller; -1 for none. */
  leader: number;
  /** Number of the leadership. */
  leader_epoch: number;
  /** Number of the last change of the partition. */
  partition_epoch: number;
  /** In-sync replicas. */
  isr: number[];
  /** Eligible leader replicas (KIP-966). */
  elr: number[];
  /** Last leader of a partition without leader, ISR and ELR. */
  last_known_elr: number[];
  /** `recovering` after an unclean election until the leader reports recovery, else `recovered`. */
  leader_recovery_state: IncidentLeaderRecoveryState;
  /** Assigned replicas; during a reassignment the new ones, then those to remove. */
  replicas: number[];
  /** Replicas that a reassignment adds. */
  adding: number[];
  /** Replicas that a reassignment removes. */
  removing: number[];
  /** Why, such as `topic_created`, `broker_fenced:1`, `broker_unfenced:1`, `broker_registered:1`, `controlled_shutdown:1`, `log_dir_failed:1`, `isr_shrink`, `isr_expand`, `leader_recovered`, `leader_election`, `reassignment`, `config_change` or `directory_assignment`. */
  cause: string;
  /** When it was first logged. */
  time: string;
  /** Whether it follows from other lines. Otherwise a line states it. */
  inferred: boolean;
  /** Whether the epochs show that changes are missing before it. */
  follows_gap: boolean;
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

/** How a partition fared. */
export interface IncidentLoggedPartition {
  /** Such as `orders/0`. */
  name: string;
  /** Time without a leader. */
  leaderless_us: number;
  /** The same, and the time for which its leader is inferred to have been down or silent. */
  no_working_leader_us: number;
  /** Time below `min.insync.replicas`; `null` if that setting is unknown. */
  below_minimum_us: number | null;
  /** Time after its first known state for which its leader or ISR is unknown. */
  unknown_us: number;
  /** Number of unclean elections. */
  unclean_elections: number;
}

/** A broker or a controller. */
export interface IncidentNode {
  /** Its id. */
  id: number;
  /** Whether any of the logs is its own. */
  has_logs: boolean;
  /** How far its clock is ahead of the others; 0 if no difference was found. */
  clock_skew_ms: number;
}

/** Warnings or errors that differ only in their values. */
export interface IncidentNotice {
  /** `error`, `warning`, or `info` for an error that was logged below those levels. */
  level: string;
  /** How many there are. */
  count: number;
  /** When the first was logged; `null` if it has no time. */
  first: string | null;
  /** The same for the last. */
  last: string | null;
  /** The first one's message. A long one lacks its middle. */
  text: string;
  /** Its name for `highwater lookup`; `null` if the catalogue lacks it. */
  error: string | null;
  /** What it means; `null` if the catalogue lacks it. */
  meaning: string | null;
  /** Whether the catalogue has it, or it is a part of the history. */
  understood: boolean;
  /** The first one's innermost exception. */
  exception: string | null;
  /** The line of that exception, in the same file. */
  exception_line: number | null;
  /** The latest one, if they aren't all the same. Otherwise `null`. */
  latest: IncidentQuote | null;
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

/** A known pattern. */
export interface IncidentPattern {
  /** `unclean_election`, `diverged_replicas`, `leader_behind`, `failed_election`, `not_enough_replicas`, `lost_majority`, `stale_zk_version`, `flapping_isr`, `changing_controller` or `missed_heartbeats`. */
  kind: string;
  /** What it means here. */
  text: string;
  /** Name of the example that shows it. */
  example: string;
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

/** One warning or error of a group. */
export interface IncidentQuote {
  /** Its message. A long one lacks its middle. */
  text: string;
  /** Its name for `highwater lookup`; `null` if the catalogue lacks it. */
  error: string | null;
  /** What it means; `null` if the catalogue lacks it. */
  meaning: string | null;
  /** Its innermost exception. */
  exception: string | null;
  /** The line of that exception, in the same file. */
  exception_line: number | null;
  /** Name of the file, as it was given. */
  file: string;
  /** Line of the file, from 1. */
  line: number;
}

export interface LookupAnswer {
  /** The most telling first. */
  entries: LookupEntry[];
  /** Examples that fit a question or a term, the best first, without those of the entries. */
  examples: LookupExample[];
  headings: LookupHeadings;
  /** Stored questions to choose from, if none fits closely or the text has several sentences. Nothing is answered then. */
  choices?: string[];
  /** The stored question that is answered. It can differ from what was asked. */
  question?: string;
  /** The answer to a question in words. */
  sentence?: string;
  /** A sentence that quotes an innermost exception which no entry explains. */
  unknown?: string;
}

export interface LookupCheck {
  /** What to look for. */
  text: string;
  /** Words in capitals are for the reader to fill in. */
  command: string;
}

/** The library that a spelling belongs to. */
export type LookupClient = "spring" | "librdkafka" | "kafka-python" | "kafkajs" | "sarama" | "franz-go" | "kafka-go" | "java";

export interface LookupEntry {
  id: string;
  name: string;
  /** The library that the text gives away. */
  client: LookupSaidClient | null;
  meaning: string;
  written: LookupSaidWritten;
  retry: LookupSaidRetry;
  /** The most usual first. */
  causes: string[];
  checks: LookupCheck[];
  example: LookupExample | null;
  /** Why there is no example. */
  no_example: string | null;
}

export interface LookupExample {
  /** The id of a worked example; `None` for a script of the catalogue's own. */
  id: string | null;
  title: string;
  script: string;
}

export interface LookupHeadings {
  client: string;
  written: string;
  retry: string;
  causes: string;
  checks: string;
  example: string;
  /** Above the entries after the first. */
  also: string;
  examples: string;
  /** For an empty answer, without a full stop. */
  nothing: string;
  /** What to do then, on the command line. */
  nothing_help: string;
}

/** Whether that producer may send the record again. */
export type LookupRetry = "safe" | "may_duplicate" | "after_fix" | "needless" | "after_abort" | "new_producer" | "not_a_write" | "if_idempotent";

/** A value for programs, and its words for people. */
export interface LookupSaidClient {
  kind: LookupClient;
  text: string;
}

/** A value for programs, and its words for people. */
export interface LookupSaidRetry {
  kind: LookupRetry;
  text: string;
}

/** A value for programs, and its words for people. */
export interface LookupSaidWritten {
  kind: LookupWritten;
  text: string;
}

/** Whether the record of a producer that got the error is in the log. */
export type LookupWritten = "unknown" | "yes" | "not_a_write" | "unsent" | "no" | "on_leader" | "in_transaction";
