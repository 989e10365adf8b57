export interface HighwaterError extends Error {
    name: "HighwaterError";
    code: "script" | "option" | "link" | "not_reached";
    diagnostics?: Diagnostic[];
}
export type Recovery = "recovered" | "recovering";
export type Values = [first: number, count: number];
export interface Counts {
    produced: number;
    acknowledged: number;
    refused: number;
    timed_out: number;
    pending: number;
    lost: number;
}
export interface CompareOptions {
    lang?: string;
    partition?: string;
}
export interface Action {
    time_us: number;
    action: string;
    line: number;
    done: boolean;
    waits?: boolean;
}
export interface Advice {
    harm: HarmKind;
    subject: string;
    amount: number;
    text: string;
    singles: Trial[];
    pairs: Trial[];
    incomplete: boolean;
}
export interface AdviceReport {
    format: 1;
    version: string;
    seed: string;
    language: Lang;
    advice: Advice[];
}
export interface AdvisingProgress {
    harms_done: number;
    harms: number;
    trials: number;
}
export type Answer = "acknowledged" | "refused" | "timed_out" | "pending";
export interface Availability {
    topic: string;
    partition: number;
    since_us: number;
    leaderless_us: number;
    no_working_leader_us: number;
    stalled_us: number;
    led_ppm: number;
    progress_ppm: number;
    leaderless: [number, number][];
    stalled: [number, number][];
    writes_stopped_us: number;
    writes_stopped: [number, number][];
}
export interface Block {
    list: boolean;
    items: Span[][];
}
export interface Broker {
    broker: number;
    process: Process;
    fenced: boolean;
}
export interface Cause {
    harm: string;
    lines: number[];
    pieces: Piece[];
    settings: CauseSetting[];
    seeds: Seeds | null;
    proved: boolean;
    untried: number[];
}
export interface CauseSetting {
    key: string;
    value: string;
    tried: string;
}
export interface Change {
    time_us: number;
    topic: string;
    partition: number;
    leader: number;
    leader_epoch: number;
    partition_epoch: number;
    isr: number[];
    elr: number[];
    last_known_elr: number[];
    leader_recovery_state: LeaderRecoveryState;
    replicas: number[];
    adding: number[];
    removing: number[];
    cause: string;
}
export interface ChangedSetting {
    key: string;
    value: string;
    of: string | null;
}
export interface ComparisonReport {
    format: 1;
    version: string;
    seed: string;
    language: Lang;
    partition: string;
    copies: number[];
    end_us: number;
    schemes: Scheme[];
    notes: string[];
}
export interface Completion {
    label: string;
    detail: string;
    insert: string;
    from: number;
    to: number;
}
export interface ConsumerGroup {
    name: string;
    members: string[];
    offsets_partition: number | null;
    coordinator: number | null;
    processed: number;
    skipped: number;
    repeated: number;
    gone: number;
    lag: number | null;
    rebalances: number;
    partitions: GroupPartition[];
    skips: Skip[];
    repeats: Repeat[];
    gone_offsets: Offsets[];
    outages: Outages;
    commits_stuck_us: number;
    rewinds: Rewind[];
    failures: MemberFailure[];
    reordered: number;
    output?: Output;
}
export interface Consumer {
    name: string;
    positions: Position[];
    outages: Outages;
    missed: number;
    group?: string;
}
export interface Controller {
    time_us: number;
    broker: number;
    controller_epoch: number;
}
export interface Copy {
    offset: number;
    leader_epoch: number;
    appended_us: [number, number] | null;
    retry_fact: number | null;
}
export type CutKind = "truncated" | "power_lost" | "wiped" | "replica_deleted" | "log_dir_failed";
export interface Cut {
    time_us: number;
    broker: number;
    kind: CutKind;
    fact: number;
}
export interface DecidingProgress {
    known: number;
    moments: number;
}
export interface DecodedLink {
    text: string;
    time_us: number | null;
}
export type DependsOn = "election" | "operator" | "delivery";
export interface Diagnostic {
    severity: Severity;
    code: string;
    message: string;
    help: string | null;
    line: number;
    column: number;
    end_line: number;
    end_column: number;
    from: number;
    to: number;
}
export interface Diff {
    format: number;
    changes: DiffRow[];
    results: DiffRow[];
    fate: string | null;
    parting_us: number | null;
    before: RunResult;
    after: RunResult;
}
export interface DiffRow {
    name: string;
    before: string;
    after: string;
}
export interface Divergence {
    topic: string;
    partition: number;
    brokers: [number, number];
    offsets: [number, number][];
}
export type DrillActivity = "writes" | "reads" | "groups" | "transactions" | "elections";
export type DrillCause = "weak_acks" | "unclean_election" | "only_broker" | "no_majority" | "too_few_brokers" | "one_replica" | "high_minimum" | "out_of_sync" | "same_rack" | "too_many_down" | "stuck_plan" | "unknown_voters" | "outside_volume";
export interface DrillChange {
    message: string;
    text: string | null;
    file: string | null;
    lines: number[];
}
export interface DrillDoubt {
    setup: string;
    file: string;
    reason: string;
}
export interface DrillFinding {
    setup: string;
    cause: DrillCause;
    when: DrillWhen;
    new: boolean;
    loses: boolean;
    stops: DrillActivity[];
    title: string;
    details: string[];
    topics: DrillTopic[];
    changes: DrillChange[];
    script: string | null;
}
export interface DrillRemark {
    message: string;
    changes: DrillChange[];
}
export interface DrillReport {
    format: number;
    kafka: string;
    passed: boolean;
    result: DrillResult;
    setups: DrillSetup[];
    cannot_tell: string[];
    doubts: DrillDoubt[];
    not_read: string[];
    development: boolean;
    broken: string[];
    headline: string;
    setup: string;
    covers: string[];
    findings: DrillFinding[];
    outcomes: string[];
    trials: DrillTrial[];
    restart: DrillRestart;
    remarks: DrillRemark[];
    not_judged: string[];
    warnings: string[];
}
export interface DrillRestart {
    together: number[][];
    never: number[];
    sentences: string[];
}
export type DrillResult = "passed" | "findings" | "cannot_tell";
export interface DrillSetup {
    name: string;
    files: string[];
    setup: string;
    result: DrillResult;
    summary: string;
}
export interface DrillTopic {
    name: string;
    partitions: number;
}
export interface DrillTrial {
    setup: string;
    when: DrillWhen;
    nodes: number[];
    rack: string | null;
    stops: DrillActivity[];
    goes_on: DrillActivity[];
    loses: boolean;
    without_writes: number;
    without_leader: number;
}
export type DrillWhen = "now" | "plan" | "node" | "rack" | "down";
export interface Election {
    time_us: number;
    leader: number;
    leader_epoch: number;
    unclean: boolean;
    fact: number;
}
export interface ErrorInfo {
    name: string;
    about: string;
}
export interface Expect {
    line: number;
    text: string;
    held: boolean;
    found: string;
    fact: number | null;
}
export type ExplanationKind = "elected" | "leader_lost" | "isr_shrunk" | "isr_expanded" | "elr_shrunk" | "reassigned" | "proposal_refused" | "fenced" | "unfenced" | "node_deleted" | "node_created" | "shutting_down" | "registration_refused" | "high_watermark_held" | "truncated" | "power_lost" | "refused" | "retried" | "position_reset" | "consumer_failed" | "lost" | "duplicated" | "late" | "pending" | "at_risk" | "no_controller" | "stopped_itself" | "diverged" | "reads_stopped" | "missed" | "unavailable" | "skipped" | "repeated" | "processed_and_gone" | "group_stopped" | "group_never_read" | "group_behind" | "commits_stuck" | "offset_went_back" | "offset_beyond_end" | "delivery";
export interface Explanation {
    time_us: number;
    until_us: number | null;
    partition: string | null;
    fact: number | null;
    kind: ExplanationKind;
    text: string;
    reason: string;
    reasons: Reason[];
    settings: Setting[];
    rules: string[];
    links: Link[];
}
export interface Fact {
    id: number;
    time_us: number;
    node: string;
    cause: number | null;
    kind: string;
    text: string;
}
export type Fate = "lost" | "late" | "unanswered" | "refused" | "in_doubt" | "duplicated" | "reordered" | "read_and_gone" | "failed_but_present" | "at_risk";
export type Group = "articles" | "start" | "lost" | "stopped" | "leaders" | "slow" | "groups" | "delivery" | "history";
export interface GroupPartition {
    topic: string;
    partition: number;
    committed_offset: number | null;
    position: number | null;
    lag: number | null;
    member: string | null;
}
export type GuaranteeState = "kept" | "broken" | "not_promised";
export type HarmKind = "lost" | "duplicated" | "failed" | "waited" | "leaderless" | "at_risk" | "unread" | "skipped" | "repeated" | "idle" | "commits_stuck" | "reordered" | "misdecided" | "unwritten" | "written_again" | "behind" | "aborted" | "throttled" | "diverged" | "missed" | "never_read" | "member_failed" | "producer_failed" | "processed_out_of_order" | "read_aborted" | "offset_went_back" | "offset_beyond_end" | "read_and_gone" | "processed_and_gone" | "unfinished";
export type Heading = "start" | "lost" | "stopped" | "leaders" | "slow" | "groups" | "delivery" | "history";
export type Helps = "fully" | "partly" | "not";
export interface Hover {
    from: number;
    to: number;
    title: string;
    text: string;
    detail: string | null;
}
export interface Imported {
    script: string;
    warnings: string[];
}
export interface KafkaPromise {
    id: string;
    name: string;
    state: GuaranteeState;
    count: number;
    first_us: number | null;
}
export type Lang = "en" | "zh-Hans" | "zh-Hant";
export interface Latency {
    p50_us: number;
    p95_us: number;
    p99_us: number;
    max_us: number;
}
export type LeaderRecoveryState = "recovered" | "recovering";
export interface Lesson {
    title: string;
    steps: LessonStep[];
    errors: LessonError[];
}
export interface LessonError {
    line: number;
    message: string;
    help: string | null;
}
export interface LessonStep {
    title: string;
    time_us: number | null;
    text: Block[];
    script: string;
    questions: Question[];
    goals: string[];
    hints: Span[][];
    solution: string | null;
    after: Block[];
}
export interface Link {
    title: string;
    url: string;
}
export interface MemberFailure {
    topic: string;
    partition: number;
    time_us: number;
    member: string;
    error: string;
}
export type MetricKind = "gauge" | "count";
export interface Metric {
    name: string;
    node: string;
    kind: MetricKind;
    points: [number, number][];
}
export interface Moment {
    time_us: number;
    faults: string[];
    percent: number;
}
export interface Offsets {
    topic: string;
    partition: number;
    offsets: [number, number][];
}
export interface Outages {
    total_us: number;
    times: [number, number][];
    partitions: PartitionOutages[];
}
export interface Output {
    written: number;
    written_again: number;
    unwritten: number;
    written_again_offsets: Offsets[];
    unwritten_offsets: Offsets[];
}
export interface Part {
    tone: Tone;
    text: string;
}
export interface PartitionOutages {
    topic: string;
    partition: number;
    total_us: number;
    times: [number, number][];
}
export interface Partition {
    topic: string;
    partition: number;
    leader: number;
    leader_epoch: number;
    partition_epoch: number;
    isr: number[];
    elr: number[];
    last_known_elr: number[];
    leader_recovery_state: LeaderRecoveryState;
    high_watermark: number;
    replicas: Replica[];
}
export interface Parts {
    data: Part;
    writes: Part;
    reads: Part;
}
export interface Phase {
    client: string;
    role: string;
    partition: string;
    from_us: number;
    to_us: number;
    wait: string;
    setting: string | null;
    ended_by: string;
    chain: Wait[];
    text: string;
}
export interface Piece {
    from_us: number;
    to_us: number;
    needed: number[];
    either: number[][];
}
export interface Position {
    topic: string;
    partition: number;
    position: number;
    behind: number;
}
export type Presence = "in_log" | "possible" | "gone" | "never_appended" | "expired";
export interface Preset {
    id: string;
    title: string;
    summary: string;
    heading: Heading;
    group: Group;
    scenario: string | null;
    statements: string[];
    releases: string[];
    sources: Source[];
    script: string;
}
export interface Price {
    failed: number;
    lost: number;
    duplicated: number;
    leaderless_us: number;
    stalled_us: number;
    latency_p50_us: [number, number] | null;
    latency_p99_us: [number, number] | null;
    idle_us?: number;
    repeated?: number;
    skipped?: number;
}
export type Process = "running" | "starting" | "paused" | "stopping" | "down";
export interface Producer {
    name: string;
    topic: string;
    acks: "0" | "1" | "all";
    produced: number;
    acknowledged: number;
    refused: number;
    timed_out: number;
    pending: number;
    lost: number;
    lost_values: [number, number][];
    at_risk: number;
    at_risk_values: [number, number][];
    duplicated: number;
    duplicated_values: [number, number][];
    failed_but_present: number;
    late: number;
    reordered: number;
    read_and_gone: number;
    latency: Latency;
    errors: Record<string, number>;
    outages: Outages;
    transactions?: Transactions;
}
export interface Progress {
    now_us: number;
    end_us: number;
    events: number;
}
export interface Question {
    text: string;
    choices: string[];
    right: number;
    time_us: number | null;
}
export interface Read {
    consumer: string;
    read_us: [number, number];
}
export interface Reading {
    broker: number;
    name: string;
    state: string;
    log_end_offset: number;
    high_watermark: number;
}
export interface Reason {
    kind: string;
    time_us: number | null;
    fact: number | null;
    text: string;
}
export interface Records {
    producer: string;
    first: number;
    count: number;
    fates: Fate[];
    topic: string | null;
    partition: number | null;
    produced_us: [number, number];
    answer: Answer;
    error: string | null;
    answered_us: [number, number] | null;
    offset: number | null;
    leader_epoch: number | null;
    appended_by: number | null;
    appended_us: [number, number] | null;
    committed_us: [number, number] | null;
    read: Read[];
    presence: Presence;
    risk: Risk | null;
    lost_at: Election | null;
    cuts: Cut[];
    stranded: number[];
    copies: Copy[];
    transaction?: TransactionResult;
}
export interface Remedy {
    text: string;
    result: string;
    enough: boolean;
    script: string;
}
export interface Repeat {
    topic: string;
    partition: number;
    offsets: [number, number][];
    time_us: number;
    member: string;
    earlier_member: string;
}
export interface Replica {
    broker: number;
    log_end_offset: number;
    high_watermark: number;
}
export interface Report {
    verdict: string[];
    tone: Tone;
    parts: Parts;
    causes: Cause[];
    unfinished: Unfinished | null;
    not_simulated: string[];
    diverged: Divergence[];
    format: 1;
    version: string;
    seed: string;
    end_us: number;
    cut_short: boolean;
    promises: KafkaPromise[];
    partitions: Partition[];
    brokers: Broker[];
    changes: Change[];
    actions: Action[];
    producers: Producer[];
    consumers: Consumer[];
    records: Records[];
    availability: Availability[];
    expects: Expect[];
    metrics: Metric[];
    trace_hash: string;
    events: number;
    facts?: Fact[];
    groups?: ConsumerGroup[];
    restarts?: Restart[];
    state?: State;
    zookeeper?: ZooKeeper;
}
export interface Restart {
    time_us: number;
    brokers: number[];
    in_sync_us: number | null;
    stalled_us: number;
    stalled: string[];
}
export interface Rewind {
    topic: string;
    partition: number;
    time_us: number;
    from: number;
    to: number | null;
}
export interface Risk {
    depends_on: DependsOn;
    holders: number[];
    lacking: number[];
}
export interface RunResult {
    verdict: string;
    tone: string;
    lost: number;
    skipped: number;
    at_risk: number;
    duplicated: number;
    repeated: number;
    failed: number;
    reordered: number;
    writes_stopped_us: number;
    reads_stopped_us: number;
    latency_us: number;
}
export interface Scheme {
    id: string;
    name: string;
    produced: number;
    acknowledged: number;
    refused: number;
    timed_out: number;
    pending: number;
    lost: number;
    stalled_us: number;
    stalls_us: [number, number][];
    latency_p50_us: number | null;
    latency_p99_us: number | null;
    messages: number;
    copies_needed: "f+1" | "2f+1" | "-";
    copies_at_least: number | null;
}
export interface SearchProgress {
    tried: number;
    schedules: number;
}
export interface SearchResult {
    text: string[];
    schedules: number;
    script: string | null;
    link: string | null;
}
export interface Seeds {
    tried: number;
    harmed: number;
}
export type SessionEnd = "expired" | "closed";
export interface Session {
    broker: number;
    opened_us: number;
    ended_us: number | null;
    end: SessionEnd | null;
}
export interface SessionState {
    broker: number;
    session: number;
    connected: boolean;
    last_contact_us: number;
    timeout_us: number;
    owns_broker: boolean;
}
export interface SettingInfo {
    name: string;
    statements: string[];
    own: boolean;
    values: string;
    about: string;
    defaults: [string, string][];
}
export interface Setting {
    name: string;
    value: string;
    source: string;
}
export type Severity = "error" | "warning";
export type SkipCause = "replaced" | "retention" | "no_commit" | "committed_early";
export interface Skip {
    topic: string;
    partition: number;
    offsets: [number, number][];
    time_us: number;
    member: string;
    cause: SkipCause;
}
export interface Source {
    name: string;
    url: string | null;
}
export interface Span {
    text: string;
    style: SpanStyle;
    link: string | null;
}
export type SpanStyle = "plain" | "emphasis" | "strong" | "code";
export interface State {
    time_us: number;
    partitions: Partition[];
    brokers: Broker[];
    controller: Process;
    zookeeper?: ZooKeeperState;
}
export interface Story {
    headline: string;
    reason: string;
    setting: string | null;
    steps: StoryStep[];
    further: string[];
    notes: string[];
    left_out: number;
}
export interface StoryStep {
    from_us: number;
    to_us: number;
    text: string;
}
export interface Token {
    from: number;
    to: number;
    kind: TokenKind;
}
export type TokenKind = "keyword" | "action" | "node" | "key" | "number" | "name" | "text" | "operator" | "punctuation" | "comment";
export type Tone = "good" | "fair" | "bad" | "neutral";
export type TransactionResult = "committed" | "aborted" | "failed" | "open" | "hanging" | "hidden" | "exposed";
export interface Transactions {
    id: string;
    version: number;
    begun: number;
    committed: number;
    aborted_records: number;
    open_records: number;
    hanging_records: number;
    hidden_records: number;
    exposed_records: number;
}
export interface Trial {
    changes: ChangedSetting[];
    helps: Helps;
    weakens_durability: boolean;
    left: number | null;
    price: Price | null;
    text: string;
    script: string;
    link: string | null;
}
export interface Unfinished {
    repairs: string[];
    stuck: boolean;
    run_until_us: number;
}
export interface Wait {
    wait: string;
    node: string;
    peers: string[];
    setting: string | null;
    value_us: number | null;
}
export interface WhyReport {
    format: 1;
    version: string;
    seed: string;
    language: Lang;
    explanations: Explanation[];
    phases: Phase[];
    story: Story;
}
export interface Words {
    play: string;
    pause: string;
    time: string;
    open: string;
    before: string;
    after: string;
    empty: string;
    again: string;
}
export interface ZooKeeper {
    controllers: Controller[];
    sessions: Session[];
}
export interface ZooKeeperState {
    controller: number;
    controller_epoch: number;
    controlling: number[];
    sessions: SessionState[];
}
export interface AdviseOptions {
    lang?: string;
}
export interface Baseline {
    findings: BaselineFinding[];
}
export interface BaselineFinding {
    cause: DrillCause;
    when: DrillWhen;
    topics: DrillTopic[];
}
export type Codec = "d1" | "p";
export interface DrillOptions {
    baseline?: Baseline;
    down?: number[];
    kafka?: string;
    lang?: string;
}
export interface FactsOptions {
    from_us?: number;
    to_us?: number;
}
export interface ImportOptions {
    kafka?: string;
    lang?: string;
}
export interface InputFile {
    name: string;
    text: string;
}
export interface LinkOptions {
    before?: string;
    codec?: Codec;
    time_us?: number;
}
export type Panel = "actions" | "overview" | "controllers" | "leaders" | "leader_count" | "replicas" | "isr" | "offsets" | "groups" | "producers";
export interface PartitionOptions {
    lang?: string;
    partition?: string;
}
export interface PreventOptions {
    schedules?: number;
}
export interface SearchOptions {
    faults?: string;
    lang?: string;
    no_own_faults?: boolean;
    schedules?: number;
    seed?: number;
}
export interface SvgOptions {
    all_partitions?: boolean;
    at_us?: number;
    from_us?: number;
    id?: string;
    lang?: string;
    no_routine?: boolean;
    no_values?: boolean;
    panels?: Panel[];
    partition?: string;
    parts?: string;
    theme?: Theme;
    to_us?: number;
    view?: View;
    width?: number;
}
export type Theme = "auto" | "light" | "dark";
export type View = "charts" | "messages" | "cluster";
export interface WhyOptions {
    at_us?: number;
    fact?: number;
    lang?: string;
    partition?: string;
}
export interface IncidentEvent {
    time_us: number;
    time: string;
    kind: string;
    node: number | null;
    about: string | null;
    text: string;
    inferred: boolean;
    file: string;
    line: number;
}
export interface IncidentReport {
    format: number;
    verdict: string[];
    tone: string;
    start: string;
    end: string;
    release: string | null;
    patterns: IncidentPattern[];
    changes: IncidentLoggedChange[];
    events: IncidentEvent[];
    partitions: IncidentLoggedPartition[];
    nodes: IncidentNode[];
    unknown: string[];
    scope: string;
    loss: string;
    has_times: boolean;
    notices: IncidentNotice[];
    evidence: IncidentLine[][];
    lives: IncidentEvent[];
}
export type IncidentLeaderRecoveryState = "recovered" | "recovering";
export interface IncidentLine {
    file: string;
    line: number;
}
export interface IncidentLoggedChange {
    time_us: number;
    topic: string;
    partition: number;
    leader: number;
    leader_epoch: number;
    partition_epoch: number;
    isr: number[];
    elr: number[];
    last_known_elr: number[];
    leader_recovery_state: IncidentLeaderRecoveryState;
    replicas: number[];
    adding: number[];
    removing: number[];
    cause: string;
    time: string;
    inferred: boolean;
    follows_gap: boolean;
    file: string;
    line: number;
}
export interface IncidentLoggedPartition {
    name: string;
    leaderless_us: number;
    no_working_leader_us: number;
    below_minimum_us: number | null;
    unknown_us: number;
    unclean_elections: number;
}
export interface IncidentNode {
    id: number;
    has_logs: boolean;
    clock_skew_ms: number;
}
export interface IncidentNotice {
    level: string;
    count: number;
    first: string | null;
    last: string | null;
    text: string;
    error: string | null;
    meaning: string | null;
    understood: boolean;
    exception: string | null;
    exception_line: number | null;
    file: string;
    line: number;
}
export interface IncidentPattern {
    kind: string;
    text: string;
    example: string;
    file: string;
    line: number;
}
export interface LookupAnswer {
    entries: LookupEntry[];
    examples: LookupExample[];
    headings: LookupHeadings;
    question?: string;
    sentence?: string;
    unknown?: string;
}
export interface LookupCheck {
    text: string;
    command: string;
}
export type LookupClient = "spring" | "librdkafka" | "kafka-python" | "kafkajs" | "sarama" | "franz-go" | "kafka-go" | "java";
export interface LookupEntry {
    id: string;
    name: string;
    client: LookupSaidClient | null;
    meaning: string;
    written: LookupSaidWritten;
    retry: LookupSaidRetry;
    causes: string[];
    checks: LookupCheck[];
    example: LookupExample | null;
    no_example: string | null;
}
export interface LookupExample {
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
    also: string;
    examples: string;
    nothing: string;
    nothing_help: string;
}
export type LookupRetry = "safe" | "may_duplicate" | "after_fix" | "needless" | "after_abort" | "new_producer" | "not_a_write" | "if_idempotent";
export interface LookupSaidClient {
    kind: LookupClient;
    text: string;
}
export interface LookupSaidRetry {
    kind: LookupRetry;
    text: string;
}
export interface LookupSaidWritten {
    kind: LookupWritten;
    text: string;
}
export type LookupWritten = "unknown" | "yes" | "not_a_write" | "unsent" | "no" | "on_leader" | "in_transaction";
export class Advising {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    advance(maxEvents: number): boolean;
    report(): AdviceReport;
    readonly progress: AdvisingProgress;
}
export class Deciding {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    advance(steps: number): boolean;
    report(): Moment[];
    readonly progress: DecidingProgress;
}
export class Preventing {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    advance(steps: number): boolean;
    report(): Remedy[];
    readonly progress: SearchProgress;
}
export class Searching {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    advance(steps: number): boolean;
    prevent(options?: PreventOptions): Preventing | undefined;
    report(): SearchResult;
    readonly progress: SearchProgress;
}
export class Simulation {
    free(): void;
    [Symbol.dispose](): void;
    advance(maxEvents: number): boolean;
    advise(options?: AdviseOptions): Advising;
    compareWith(earlier: Simulation, lang?: string | null): Diff;
    compare(options?: PartitionOptions): ComparisonReport;
    fact(id: number): Fact;
    factsUntil(timeUs: number): number;
    facts(options?: FactsOptions): Fact[];
    constructor(text: string);
    odds(): Deciding;
    readings(timeUs: number, options?: PartitionOptions): Reading[];
    report(lang?: string | null): Report;
    search(options?: SearchOptions): Searching;
    stateAt(timeUs: number): State;
    svg(options?: SvgOptions): string;
    traceHash(): string;
    why(options?: WhyOptions): WhyReport;
    readonly progress: Progress;
}
export function advise(text: string, options?: AdviseOptions): AdviceReport;
export function check(text: string, lang?: string | null): Diagnostic[];
export function compare(text: string, options?: PartitionOptions): ComparisonReport;
export function complete(text: string, offset: number, lang?: string | null): Completion[];
export function decodeLink(link: string): DecodedLink;
export function diff(before: string, after: string, lang?: string | null): Diff;
export function drill(files: string | InputFile[], options?: DrillOptions): DrillReport;
export function encodeLink(text: string, options?: LinkOptions): string;
export function errors(lang?: string | null): ErrorInfo[];
export function format(text: string): string;
export function highlight(text: string): Token[];
export function hover(text: string, offset: number, lang?: string | null): Hover | null;
export function importFiles(files: string | InputFile[], options?: ImportOptions): Imported;
export function incident(files: string | InputFile[], lang?: string | null): IncidentReport;
export function lesson(text: string, lang?: string | null): Lesson;
export function lookup(text: string, lang?: string | null): LookupAnswer;
export function odds(text: string): Moment[];
export function presets(lang?: string | null): Preset[];
export function run(text: string, lang?: string | null): Report;
export function search(text: string, options?: SearchOptions): SearchResult;
export function setSetting(text: string, name: string, key: string, value: string | number | boolean): string;
export function settings(lang?: string | null): SettingInfo[];
export function traceHash(text: string): string;
export function version(): string;
export function why(text: string, options?: WhyOptions): WhyReport;
export function words(lang?: string | null): Words;
export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;
export type SyncInitInput = BufferSource | WebAssembly.Module;
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
