// The admin calls. Generated from api/services/admin: run its test with MILLRACE_REWRITE=1.
// Times are milliseconds since 1970, and rates are per second. A member with `?` is left out when
// it is unknown or does not apply.

/** The input and the output of each operation. */
export interface Operations {
  AssignBucket: [BucketAssignment, Empty];
  DeleteMessages: [Selection, Receipts];
  DiagnoseQueue: [OnResource, Diagnosis];
  GetCluster: [Empty, Cluster];
  GetClusterUsage: [UsageInput, ClusterUsage];
  GetOverview: [OverviewInput, Overview];
  GetSession: [Empty, Session];
  InspectStream: [OnResource, Stream];
  InspectTopic: [PageOfResource, Topic];
  ListEvents: [EventsInput, Events];
  PeekMessages: [Peek, Page];
  RedriveMessages: [Selection, Receipts];
  ReleaseMessages: [Selection, Receipts];
  SummarizeDeadLetters: [PageOfResource, DeadLetterSummary];
  TestFilters: [FilterTest, FilterResults];
}

/** An account's use of its limits, by names such as `stored-bytes`. */
export interface AccountUsage {
  Id: string;
  Limits: Record<string, LimitUsage>;
}

/** The value of a message attribute. */
export interface Attribute {
  DataType: string;
  StringValue?: string;
  /** In base64. */
  BinaryValue?: string;
}

/** The value of `--auth`. */
export type Auth =
  | "off"
  | "audit"
  | "enforce";

/** The input of `AssignBucket`. */
export interface BucketAssignment {
  Bucket: string;
  Account: string;
}

/** A certificate that a node uses. */
export interface Certificate {
  Name: string;
  ExpiryTime: number;
}

/** The output of `GetCluster`. */
export interface Cluster {
  Level: number;
  Groups: number;
  ParkedGroups: number;
  Nodes: ClusterNode[];
  Problems: Verdict[];
  Moves: Move[];
}

/** A member of the cluster. */
export interface ClusterNode {
  Id: number;
  Address: string;
  Zone?: string;
  /** Such as "ready", "not ready", "draining" or "unreachable". */
  State: string;
  Version?: string;
  Replicas?: number;
  Leaders?: number;
  DiskUsedBytes?: number;
  DiskTotalBytes?: number;
  Certificates: Certificate[];
}

/** The output of `GetClusterUsage`. */
export interface ClusterUsage {
  Time: number;
  Nodes: NodeLoad[];
  /** Up to 100. Those nearest to a limit come first. */
  Accounts: AccountUsage[];
  AccountCount: number;
}

/** How a consumer reads. */
export type ConsumerKind =
  | "kcl"
  | "fan-out"
  | "function"
  | "delivery-stream";

/** Where a dead letter came from, and why. */
export interface DeadLetter {
  SourceArn: string;
  Time?: number;
  ReceiveCount?: number;
  Cause: string;
  FunctionError?: FunctionError;
}

/** Dead letters with the same source, cause and hour. */
export interface DeadLetterGroup {
  SourceArn?: string;
  Cause?: string;
  HourTime?: number;
  Count: number;
}

/** The output of `SummarizeDeadLetters`. */
export interface DeadLetterSummary {
  /** Messages that were sent to the queue directly have only a count. */
  Groups: DeadLetterGroup[];
  NextToken?: string;
}

/** What the demonstration shop has counted since the last start or reset. */
export interface Demo {
  /** An id that changes whenever the counts start again. */
  Run: string;
  Region: string;
  /** An order counts once for each queue that must deliver it to the shop's consumers. */
  Acknowledged: number;
  Delivered: number;
  /** This includes dead letters, and messages in a held group. */
  Pending: number;
  /** These were older than their queue's retention period. */
  Expired: number;
  /** No consumer got these, and no queue has them. It is absent without a recent check. */
  Lost?: number;
  /** Why the check fails. */
  Obstacle?: string;
  Duplicates: number;
  HasFunction: boolean;
  /** The payment that held its group was delivered again. */
  IsReleased: boolean;
  /** An order that had no postcode was shipped. */
  IsRepaired: boolean;
  /** It is absent until a node is stopped. */
  DeliveredSinceStop?: number;
  /** Whether `Lost` would by now include what that stop has lost. */
  IsCheckedSinceStop: boolean;
}

/** One of the three nodes in the process. */
export interface DevNode {
  Id: number;
  Endpoint: string;
  Running: boolean;
}

/** The reply to `GET /_millrace/dev`. */
export interface DevState {
  Nodes: DevNode[];
  /** The last 200 calls that failed, newest first. */
  Errors: FailedCall[];
  /** Only with `--demo`. */
  Demo?: Demo;
}

/** The output of `DiagnoseQueue`. */
export interface Diagnosis {
  Time: number;
  /** Worst first, and never empty. */
  Verdicts: Verdict[];
  Visible?: number;
  InFlight?: number;
  Delayed?: number;
  OldestTime?: number;
  HeldGroups: HeldGroup[];
  Consumers: QueueConsumer[];
  Partitions: QueuePartition[];
}

/** The input of `GetSession` and `GetCluster`. */
export type Empty = Record<string, never>;

/** The output of `ListEvents`, newest first. */
export interface Events {
  Events: JournalEvent[];
}

/** The input of `ListEvents`. */
export interface EventsInput {
  Arn?: string;
  Limit?: number;
}

/** A call that got an error. */
export interface FailedCall {
  Time: number;
  Service: string;
  Operation: string;
  Code: string;
  Message: string;
}

/** Whether a subscription would get the message. */
export interface FilterResult {
  SubscriptionArn: string;
  Endpoint: string;
  Matches: boolean;
  Reason: string;
}

/** The output of `TestFilters`. */
export interface FilterResults {
  Results: FilterResult[];
  NextToken?: string;
}

/** The input of `TestFilters`. */
export interface FilterTest {
  Arn: string;
  Body: string;
  Attributes?: Record<string, Attribute>;
  NextToken?: string;
}

/** An SNS envelope, or an aggregated record of the Kinesis Producer Library. */
export type Format =
  | "sns"
  | "kpl";

/** The last error of the function that a dead letter failed in. */
export interface FunctionError {
  FunctionArn: string;
  Message: string;
  /** Only for a mapping's error, which may concern a later message of the same queue. */
  Time?: number;
}

/** A message group that waits for one message. */
export interface HeldGroup {
  Group: string;
  MessageId: string;
  Handle: string;
  ReceiveCount: number;
  VisibleTime: number;
  Waiting: number;
}

/** An entry of a node's journal. */
export interface JournalEvent {
  Time: number;
  Node: number;
  Kind: string;
  /** A sentence for people. Programs should read the members below. */
  Text: string;
  Action: string;
  Subject: string;
  Fields: Record<string, string>;
}

/** The type of a resource. */
export type Kind =
  | "bucket"
  | "topic"
  | "queue"
  | "stream"
  | "function"
  | "application"
  | "delivery-stream"
  | "scaling-group"
  | "video-stream"
  | "consumer"
  | "endpoint"
  | "alarm";

/** The use of one limit. */
export interface LimitUsage {
  Used: number;
  Limit?: number;
}

/** A path from one resource to another. */
export interface Link {
  From: string;
  To: string;
  Kind: LinkKind;
  Filter?: string;
  Rate?: number;
  Trouble?: string;
}

/** What connects two resources. */
export type LinkKind =
  | "subscription"
  | "dead-letter"
  | "notification"
  | "trigger"
  | "delivery"
  | "scaling"
  | "watch";

/** A message or a record. */
export interface Message {
  /** A message id, or a record's sequence number. */
  Id: string;
  /** Selects a queue's message during this stay in the queue. */
  Handle?: string;
  Time: number;
  Body: string;
  /** The body is not text, and is given in base64. */
  IsBase64?: boolean;
  /** Why there is no body, such as a disabled key. */
  Error?: string;
  /** What an SNS envelope or an aggregated record contains. */
  Unwrapped?: Unwrapped;
  Attributes?: Record<string, Attribute>;
  Group?: string;
  ShardId?: string;
  State?: State;
  VisibleTime?: number;
  ReceiveCount?: number;
  DeadLetter?: DeadLetter;
}

/** A group whose replicas move to other nodes. */
export interface Move {
  Group: string;
  Description: string;
}

/** A node's recent load. */
export interface NodeLoad {
  Id: number;
  /** The oldest is first. Absent if the node did not answer. */
  Samples?: NodeSample[];
}

/** A node's load in the 10 seconds before `Time`. */
export interface NodeSample {
  Time: number;
  /** Calls that succeeded. */
  CallRate?: number;
  FailureRate?: number;
  /** The 99th percentile of sends, publishes and puts of records. */
  SendMillis?: number;
  /** 100 is one core. */
  CpuPercent?: number;
  MemoryBytes?: number;
  DiskBytes: number;
}

/** The input of `DiagnoseQueue` and `InspectStream`. */
export interface OnResource {
  Arn: string;
}

/** The result for one selected message. */
export type Outcome =
  | "gone"
  | "moved"
  | "deleted"
  | "released"
  | "rejected";

/** What the caller may list in their account and region. */
export interface Overview {
  Time: number;
  Resources: Resource[];
  /** Both ends of each link are in `Resources`, unless `Kinds` left one out. */
  Links: Link[];
  /** The regions in which the account has resources. */
  Regions: string[];
  Truncated: boolean;
}

/** The input of `GetOverview`. */
export interface OverviewInput {
  Kinds?: Kind[];
}

/** The output of `PeekMessages`. */
export interface Page {
  Messages: Message[];
  Scanned: number;
  /** Whether the scan reached its last message. If not, even an empty page has a next one. */
  AtEnd: boolean;
  /** At the end, it leads to messages that arrive later, except with `NewestFirst`. */
  NextToken: string;
}

/** The input of `SummarizeDeadLetters` and `InspectTopic`. */
export interface PageOfResource {
  Arn: string;
  NextToken?: string;
}

/** The input of `PeekMessages`. */
export interface Peek {
  /** A queue, a topic with an archive, or a stream. */
  Arn: string;
  ShardId?: string;
  /** These two bound `Message.Time`. The end is excluded. */
  StartTime?: number;
  EndTime?: number;
  /** A message group, or a partition key. */
  Group?: string;
  State?: State;
  MessageIds?: string[];
  Contains?: string;
  /** Filter policies of SNS, as JSON text. */
  BodyFilter?: string;
  AttributeFilter?: string;
  /** These four select dead letters. */
  SourceArn?: string;
  Cause?: string;
  DeadStartTime?: number;
  DeadEndTime?: number;
  /** Starts at the last arrival, and ends at the first. */
  NewestFirst?: boolean;
  /** From 1 to 1,000. The default is 50. */
  Limit?: number;
  NextToken?: string;
}

/** A caller that has recently received from the queue. */
export interface QueueConsumer {
  Principal: string;
  Address?: string;
  LastTime: number;
}

/** One of the queue's Raft groups. */
export interface QueuePartition {
  Group: string;
  Replicas: number[];
  Leader?: number;
  Parked: boolean;
}

/** What happened to a message. A dry run says what would happen. */
export interface Receipt {
  Handle: string;
  Outcome: Outcome;
  Reason?: string;
  DestinationArn?: string;
  /** The message's id at its destination. */
  MessageId?: string;
}

/** One receipt for each selected message, in their order. */
export interface Receipts {
  Receipts: Receipt[];
}

/** A resource on the map. */
export interface Resource {
  Arn: string;
  Kind: Kind;
  Name: string;
  /** A link leads here, but nothing has this name. */
  Missing?: boolean;
  /** Some resource sends its dead letters to this queue. */
  IsDeadLetterQueue?: boolean;
  Visible?: number;
  InFlight?: number;
  Delayed?: number;
  OldestTime?: number;
  WaitingReceives?: number;
  /** The size of a video stream's largest replica. */
  StoredBytes?: number;
  /** When a video stream's newest fragment arrived. */
  LastFragmentTime?: number;
  /** How far a function's mappings, a delivery stream or an application are behind. */
  LagMillis?: number;
  RateIn?: number;
  /** For a queue, deletes. */
  RateOut?: number;
  /** A few words, such as "4 shards" or "2 of 3 workers". */
  Detail?: string;
  /** The URL of a running application's Flink. */
  Dashboard?: string;
  /** Its severity is `ok` only for an alarm without data. */
  Trouble?: Verdict;
}

/** A message that a peek returned. */
export interface Selected {
  Handle: string;
  Body?: string;
}

/** The input of `RedriveMessages`, `DeleteMessages` and `ReleaseMessages`. */
export interface Selection {
  Arn: string;
  /** Up to 100. A redrive can replace the body. */
  Messages: Selected[];
  DryRun?: boolean;
  /** Only for a redrive. */
  DestinationArn?: string;
}

/** The output of `GetSession`. */
export interface Session {
  Arn: string;
  Account: string;
  Auth: Auth;
  Version: string;
  /** Whether this is `millrace dev`. */
  Dev: boolean;
}

/** How bad a finding is. The worst is the greatest. */
export type Severity =
  | "ok"
  | "warning"
  | "critical";

/** An open or closed shard. */
export interface Shard {
  Id: string;
  Parents: string[];
  /** Decimal numbers of 128 bits. */
  StartingHashKey: string;
  EndingHashKey: string;
  Open: boolean;
  StoredBytes?: number;
  RecordRate?: number;
  ByteRate?: number;
  Traffic: ShardTraffic;
}

/** What the nodes have counted for a shard since they started. */
export interface ShardTraffic {
  RecordsIn: number;
  BytesIn: number;
  RecordsOut: number;
  BytesOut: number;
  /** Records and reads that the shard's limits rejected. */
  Throttled: number;
  /** The greatest lag of a read in the last one to two minutes. */
  BehindMillis?: number;
}

/** Whether a queue's message can be received. */
export type State =
  | "visible"
  | "in-flight"
  | "delayed";

/** The output of `InspectStream`. */
export interface Stream {
  Mode: string;
  RetentionHours: number;
  Shards: Shard[];
  Consumers: StreamConsumer[];
  /** The nodes that answered. */
  Nodes: number[];
}

/** A reader of the stream. */
export interface StreamConsumer {
  Name: string;
  Kind: ConsumerKind;
  LagMillis?: number;
  Detail?: string;
}

/** A subscription. Its counts are kept in memory, so they restart with the nodes. */
export interface Subscription {
  Arn: string;
  Protocol: string;
  Endpoint: string;
  Filter?: string;
  /** `MessageAttributes` or `MessageBody`. */
  FilterScope?: string;
  /** Its dead-letter queue. */
  DeadLetterArn?: string;
  /** Recent deliveries per second. */
  Rate?: number;
  Delivered: number;
  Filtered: number;
  Failed: number;
  Pending?: number;
  LastError?: string;
  Trouble?: string;
}

/** The output of `InspectTopic`. */
export interface Topic {
  HasArchive: boolean;
  Attributes: Record<string, string>;
  Subscriptions: Subscription[];
  NextToken?: string;
}

/** The bodies inside a message. */
export interface Unwrapped {
  Format: Format;
  Bodies: string[];
}

/** The input of `GetClusterUsage`. */
export interface UsageInput {
  /** The age of the oldest sample to return. */
  Seconds?: number;
}

/** A finding about a resource or the cluster. */
export interface Verdict {
  /** For a queue: Healthy, Empty, NoConsumer, ReceivesWithoutDeletes, GroupHeld, AllDelayed,
   * InFlightLimit, NoMajority, NodeFull, DeadLetters, DeadLetterQueueMissing or Unknown. */
  Code: string;
  Severity: Severity;
  /** One sentence. */
  Summary: string;
  /** What to do about it. */
  Advice?: string;
  Command?: string;
}
