export type Process = "running" | "starting" | "paused" | "stopping" | "down";
export type Recovery = "recovered" | "recovering";
export type Values = [first: number, count: number];
export interface Diagnostic {
    severity: "error" | "warning";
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
export interface Preset {
    id: string;
    title: string;
    summary: string;
    group: "articles" | "history";
    scenario: string | null;
    statements: string[];
    releases: string[];
    sources: { name: string; url: string | null }[];
    script: string;
}
export interface Replica {
    broker: number;
    log_end_offset: number;
    high_watermark: number;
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
    leader_recovery_state: Recovery;
    high_watermark: number;
    replicas: Replica[];
}
export interface Broker {
    broker: number;
    process: Process;
    fenced: boolean;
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
    leader_recovery_state: Recovery;
    replicas: number[];
    adding: number[];
    removing: number[];
    cause: string;
}
export interface Action {
    time_us: number;
    action: string;
    line: number;
    done: boolean;
}
export interface Latency {
    p50_us: number;
    p95_us: number;
    p99_us: number;
    max_us: number;
}
export interface KafkaPromise {
    id: string;
    name: string;
    state: "kept" | "broken" | "not_promised";
    count: number;
    first_us: number | null;
}
export type Span = [first_us: number, last_us: number];
export interface Records {
    producer: string;
    first: number;
    count: number;
    fates: (
    | "lost"
    | "late"
    | "refused"
    | "in_doubt"
    | "duplicated"
    | "reordered"
    | "read_and_gone"
    | "failed_but_present"
    )[];
    topic: string | null;
    partition: number | null;
    produced_us: Span;
    answer: "acknowledged" | "refused" | "timed_out" | "pending";
    error: string | null;
    answered_us: Span | null;
    offset: number | null;
    leader_epoch: number | null;
    appended_by: number | null;
    appended_us: Span | null;
    committed_us: Span | null;
    read: { consumer: string; read_us: Span }[];
    presence: "in_log" | "possible" | "gone" | "never_appended";
    lost_at: {
        time_us: number;
        leader: number;
        leader_epoch: number;
        unclean: boolean;
        fact: number;
    } | null;
    cuts: {
        time_us: number;
        broker: number;
        kind: "truncated" | "power_lost" | "wiped" | "replica_deleted" | "log_dir_failed";
        fact: number;
    }[];
    stranded: number[];
    copies: {
        offset: number;
        leader_epoch: number;
        appended_us: Span | null;
        retry_fact: number | null;
    }[];
}
export interface Availability {
    topic: string;
    partition: number;
    since_us: number;
    leaderless_us: number;
    stalled_us: number;
    led_ppm: number;
    progress_ppm: number;
    leaderless: [from_us: number, to_us: number][];
    stalled: [from_us: number, to_us: number][];
}
export interface Metric {
    name: string;
    node: string;
    kind: "gauge" | "count";
    points: [time_us: number, value: number][];
}
export interface Counts {
    produced: number;
    acknowledged: number;
    refused: number;
    timed_out: number;
    pending: number;
    lost: number;
}
export interface Producer extends Counts {
    name: string;
    topic: string;
    acks: "0" | "1" | "all";
    lost_values: Values[];
    duplicated: number;
    duplicated_values: Values[];
    failed_but_present: number;
    late: number;
    reordered: number;
    read_and_gone: number;
    latency: Latency;
    errors: Record<string, number>;
}
export interface Consumer {
    name: string;
    positions: { topic: string; partition: number; position: number; behind: number }[];
}
export interface Expect {
    line: number;
    text: string;
    held: boolean;
    found: string;
    fact: number | null;
}
export interface State {
    time_us: number;
    partitions: Partition[];
    brokers: Broker[];
    controller: Process;
    zookeeper?: ZooKeeperState;
}
export interface Controller {
    time_us: number;
    broker: number;
    controller_epoch: number;
}
export interface Session {
    broker: number;
    opened_us: number;
    ended_us: number | null;
    end: "expired" | "closed" | null;
}
export interface ZooKeeper {
    controllers: Controller[];
    sessions: Session[];
}
export interface SessionState {
    broker: number;
    session: number;
    connected: boolean;
    last_contact_us: number;
    timeout_us: number;
    owns_broker: boolean;
}
export interface ZooKeeperState {
    controller: number;
    controller_epoch: number;
    controlling: number[];
    sessions: SessionState[];
}
export interface Fact {
    id: number;
    time_us: number;
    node: string;
    cause: number | null;
    kind: string;
    text: string;
}
export interface Report {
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
    zookeeper?: ZooKeeper;
    state?: State;
    facts?: Fact[];
}
export interface HighwaterError extends Error {
    name: "HighwaterError";
    code: "script" | "option" | "link" | "not_reached";
    diagnostics?: Diagnostic[];
}
export interface Reason {
    kind: string;
    time_us: number | null;
    fact: number | null;
    text: string;
}
export interface Setting {
    name: string;
    value: string;
    source: string;
}
export interface Explanation {
    time_us: number;
    until_us: number | null;
    partition: string | null;
    fact: number | null;
    kind:
    | "elected"
    | "leader_lost"
    | "isr_shrunk"
    | "isr_expanded"
    | "elr_shrunk"
    | "reassigned"
    | "proposal_refused"
    | "fenced"
    | "unfenced"
    | "node_deleted"
    | "node_created"
    | "shutting_down"
    | "registration_refused"
    | "high_watermark_held"
    | "truncated"
    | "power_lost"
    | "refused"
    | "retried"
    | "position_reset"
    | "consumer_failed"
    | "lost"
    | "duplicated"
    | "late";
    text: string;
    reasons: Reason[];
    settings: Setting[];
    rules: string[];
    links: { title: string; url: string }[];
}
export interface WhyReport {
    format: 1;
    version: string;
    seed: string;
    language: "en" | "zh-Hans" | "zh-Hant";
    explanations: Explanation[];
}
export interface Price {
    failed: number;
    lost: number;
    duplicated: number;
    leaderless_us: number;
    stalled_us: number;
    latency_p99_us: [before_us: number, after_us: number] | null;
}
export interface Trial {
    changes: { key: string; value: string; of: string | null }[];
    helps: "fully" | "partly" | "not";
    left: number | null;
    price: Price | null;
    text: string;
    script: string;
    link: string | null;
}
export interface Advice {
    harm: "lost" | "duplicated" | "failed" | "leaderless";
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
    language: "en" | "zh-Hans" | "zh-Hant";
    advice: Advice[];
}
export interface AdvisingProgress {
    harms_done: number;
    harms: number;
    trials: number;
}
export interface Scheme extends Counts {
    id: string;
    name: string;
    stalled_us: number;
    stalls_us: Span[];
    latency_p50_us: number | null;
    latency_p99_us: number | null;
    messages: number;
    copies_needed: "f+1" | "2f+1" | "-";
    copies_at_least: number | null;
}
export interface ComparisonReport {
    format: 1;
    version: string;
    seed: string;
    language: "en" | "zh-Hans" | "zh-Hant";
    partition: string;
    copies: number[];
    end_us: number;
    schemes: Scheme[];
    notes: string[];
}
export interface WhyOptions {
    fact?: number;
    at_us?: number;
    partition?: string;
    lang?: string;
}
export interface AdviseOptions {
    lang?: string;
}
export interface CompareOptions {
    partition?: string;
    lang?: string;
}
export interface FactsOptions {
    from_us?: number;
    to_us?: number;
}
export interface Progress {
    now_us: number;
    end_us: number;
    events: number;
}
export interface LinkOptions {
    codec?: "d1" | "p";
    time_us?: number;
}
export interface DecodedLink {
    text: string;
    time_us: number | null;
}
export interface SvgOptions {
    width?: number;
    theme?: "auto" | "light" | "dark";
    partition?: string;
    lang?: string;
    from_us?: number;
    to_us?: number;
    id?: string;
}
export class Advising {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    advance(maxEvents: number): boolean;
    report(): AdviceReport;
    readonly progress: AdvisingProgress;
}
export class Simulation {
    free(): void;
    [Symbol.dispose](): void;
    advance(maxEvents: number): boolean;
    advise(options?: AdviseOptions): Advising;
    compare(options?: CompareOptions): ComparisonReport;
    fact(id: number): Fact;
    factsUntil(timeUs: number): number;
    facts(options?: FactsOptions): Fact[];
    constructor(text: string);
    report(): Report;
    stateAt(timeUs: number): State;
    svg(options?: SvgOptions): string;
    traceHash(): string;
    why(options?: WhyOptions): WhyReport;
    readonly progress: Progress;
}
export function advise(text: string, options?: AdviseOptions): AdviceReport;
export function check(text: string, lang?: string | null): Diagnostic[];
export function compare(text: string, options?: CompareOptions): ComparisonReport;
export function decodeLink(text: string): DecodedLink;
export function encodeLink(text: string, options?: LinkOptions): string;
export function format(text: string): string;
export function presets(lang?: string | null): Preset[];
export function run(text: string): Report;
export function traceHash(text: string): string;
export function version(): string;
export function why(text: string, options?: WhyOptions): WhyReport;
export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;
export type SyncInitInput = BufferSource | WebAssembly.Module;
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;
export default function __wbg_init (module_or_path?: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
