// The admin calls, as `api/services/admin` defines them. Times are milliseconds since 1970, and
// rates are per second. A member with `?` is left out when it is unknown or does not apply.

type Empty = Record<string, never>;
type Strings = Record<string, string>;

/** The input and the output of each operation. */
export interface Operations {
  GetSession: [Empty, Session];
  GetOverview: [{ Kinds?: Kind[] }, Overview];
  GetCluster: [Empty, Cluster];
  ListEvents: [{ Arn?: string; Limit?: number }, { Events: JournalEvent[] }];
  AssignBucket: [{ Bucket: string; Account: string }, Empty];
  PeekMessages: [Peek, Page];
  DiagnoseQueue: [{ Arn: string }, Diagnosis];
  SummarizeDeadLetters: [{ Arn: string; NextToken?: string }, DeadLetterSummary];
  RedriveMessages: [Selection & { DestinationArn?: string }, { Receipts: Receipt[] }];
  DeleteMessages: [Selection, { Receipts: Receipt[] }];
  ReleaseMessages: [Selection, { Receipts: Receipt[] }];
  InspectTopic: [{ Arn: string; NextToken?: string }, Topic];
  TestFilters: [FilterTest, { Results: FilterResult[]; NextToken?: string }];
  InspectStream: [{ Arn: string }, Stream];
}

export interface Session {
  Arn: string;
  Account: string;
  Auth: "off" | "audit" | "enforce";
  Version: string;
  /** Whether this is `millrace dev`. */
  Dev: boolean;
}

export interface Verdict {
  /** For a queue: Healthy, Empty, NoConsumer, ReceivesWithoutDeletes, GroupHeld, AllDelayed,
   * InFlightLimit, NoMajority, NodeFull, DeadLetters or Unknown. */
  Code: string;
  Severity: "ok" | "warning" | "critical";
  /** One sentence. */
  Summary: string;
  /** What to do about it. */
  Advice?: string;
  Command?: string;
}

export type Kind =
  | "bucket"
  | "topic"
  | "queue"
  | "stream"
  | "video-stream"
  | "function"
  | "application"
  | "delivery-stream"
  | "scaling-group"
  | "consumer"
  | "endpoint";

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
  RateIn?: number;
  /** For a queue, deletes. */
  StoredBytes?: number;
  RateOut?: number;
  /** A few words, such as "4 shards" or "2 of 3 workers". */
  Detail?: string;
  /** The HTTP URL of a running application's Flink. */
  Dashboard?: string;
  Trouble?: Verdict;
}

export interface Link {
  From: string;
  To: string;
  Kind: "subscription" | "dead-letter" | "notification" | "trigger" | "delivery" | "scaling";
  Filter?: string;
  Rate?: number;
  Trouble?: string;
}

export interface Cluster {
  Level: number;
  Groups: number;
  ParkedGroups: number;
  Nodes: ClusterNode[];
  Problems: Verdict[];
  Moves: { Group: string; Description: string }[];
}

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
  Certificates: { Name: string; ExpiryTime: number }[];
}

/** Listed newest first. */
export interface JournalEvent {
  Time: number;
  Node: number;
  Kind: string;
  Text: string;
}

export type State = "visible" | "in-flight" | "delayed";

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
  /** From 1 to 1,000. The default is 50. */
  Limit?: number;
  NextToken?: string;
}

export interface Page {
  Messages: Message[];
  Scanned: number;
  /** Whether the scan reached the newest message. If not, even an empty page has a next one. */
  AtEnd: boolean;
  /** At the end, it leads to messages that arrive later. */
  NextToken: string;
}

export type Attributes = Record<
  string,
  { DataType: string; StringValue?: string; BinaryValue?: string }
>;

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
  Unwrapped?: { Format: "sns" | "kpl"; Bodies: string[] };
  Attributes?: Attributes;
  Group?: string;
  ShardId?: string;
  State?: State;
  VisibleTime?: number;
  ReceiveCount?: number;
  DeadLetter?: {
    SourceArn: string;
    Time?: number;
    ReceiveCount?: number;
    Cause: string;
    FunctionError?: { FunctionArn: string; Message: string; Time?: number };
  };
}

export interface Diagnosis {
  Time: number;
  /** Worst first, and never empty. */
  Verdicts: Verdict[];
  Visible?: number;
  InFlight?: number;
  Delayed?: number;
  OldestTime?: number;
  HeldGroups: HeldGroup[];
  Consumers: { Principal: string; Address?: string; LastTime: number }[];
  Partitions: { Group: string; Replicas: number[]; Leader?: number; Parked: boolean }[];
}

export interface HeldGroup {
  Group: string;
  MessageId: string;
  Handle: string;
  ReceiveCount: number;
  VisibleTime: number;
  Waiting: number;
}

export interface DeadLetterSummary {
  /** Messages that were sent to the queue directly have only a count. */
  Groups: { SourceArn?: string; Cause?: string; HourTime?: number; Count: number }[];
  NextToken?: string;
}

export interface Selection {
  Arn: string;
  /** Up to 100. A redrive can replace the body. */
  Messages: { Handle: string; Body?: string }[];
  DryRun?: boolean;
}

/** One for each selected message, in their order. A dry run says what would happen. */
export interface Receipt {
  Handle: string;
  Outcome: "moved" | "deleted" | "released" | "gone" | "rejected";
  Reason?: string;
  DestinationArn?: string;
  /** The message's id at its destination. */
  MessageId?: string;
}

export interface Topic {
  HasArchive: boolean;
  Attributes: Strings;
  Subscriptions: Subscription[];
  NextToken?: string;
}

/** The counts are kept in memory, so they restart with the nodes. */
export interface Subscription {
  Arn: string;
  Protocol: string;
  Endpoint: string;
  Filter?: string;
  FilterScope?: "MessageAttributes" | "MessageBody";
  DeadLetterArn?: string;
  Rate?: number;
  Delivered: number;
  Filtered: number;
  Failed: number;
  Pending?: number;
  LastError?: string;
  Trouble?: string;
}

export interface FilterTest {
  Arn: string;
  Body: string;
  Attributes?: Attributes;
  NextToken?: string;
}

export interface FilterResult {
  SubscriptionArn: string;
  Endpoint: string;
  Matches: boolean;
  Reason: string;
}

export interface Stream {
  Mode: string;
  RetentionHours: number;
  Shards: Shard[];
  Consumers: StreamConsumer[];
}

export interface StreamConsumer {
  Name: string;
  Kind: "kcl" | "fan-out" | "function" | "delivery-stream";
  LagMillis?: number;
  Detail?: string;
}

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
}

/** `GET /_millrace/dev` */
export interface Dev {
  Nodes: { Id: number; Endpoint: string; Running: boolean }[];
  /** The last 200 calls that failed, newest first. */
  Errors: { Time: number; Service: string; Operation: string; Code: string; Message: string }[];
}
