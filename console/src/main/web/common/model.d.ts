// The JSON of the API, as far as the pages read it. docs/operations/console.md describes the routes.
export interface Session { user: string; secure: boolean; node: number; version: string }
export interface Placement { leader: number; replicas: number[]; isr: number[] }
export interface Topic { name: string; partitions: Placement[] }
export interface Broker { id: number; address: string; rack: string; state: string }
export interface Finding { severity: string; what: string; next: string }
export interface Overview {
  clusterId: string;
  controller: number;
  health: { verdict: string; safeToRestart: boolean; findings: Finding[] } | null;
  quorum: { leader: number; term: number; voters: { id: number; lag: number; silentMs: number }[] } | null;
  brokers: Broker[];
  topics: Topic[];
}
export interface Traffic { broker: number; producedBytes: number; producedRecords: number; fetchedBytes: number; fetchedRecords: number }
export interface Partition extends Placement { partition: number; startOffset: number | null; endOffset: number | null }
export interface TopicDetail { name: string; partitions: Partition[] }
export interface Setting { name: string; value: string; defaultValue: string; description: string; source: string; readOnly: boolean }

export interface Message {
  /** Only in a search of several topics. */
  topic?: string;
  partition: number;
  bytes: number;
  truncated: boolean;
  record: { offset: string; timestampMs: string; key?: string; value?: string; headers: { name: string; value?: string }[] };
}
export interface Decoded { json: string | null; schema: string | null; problem: string | null }
export interface SchemaVersion {
  subject: string;
  version: number;
  registered: { id: number; schema?: { type: string; text: string; references: { name: string; subject: string; version: number }[] } };
}
export interface Progress { scanned: number }
export interface SearchEnd extends Progress {
  more: boolean;
  remaining: number;
  stoppedAfter: string | null;
  unread: number;
  offsets: number;
  heldBack: number;
  encoded: number;
  topicId: string;
  next: string;
}
export type SearchLine = Message | { progress: Progress } | { done: SearchEnd } | { warning: string };

export interface Lag { lag: number | null; lagAtLeast: number }
export interface GroupRow extends Lag { name: string; state: string; type: string; members: number }
export interface GroupPage { total: number; pageSize: number; groups: GroupRow[] }
export interface Position { topic: string; partition: number; committed: number | null; endOffset: number | null; lag: number | null; member: string | null }
export interface Member { id: string; clientId: string; host: string; partitions: number }
export interface Group extends Lag { name: string; state: string; type: string; members: Member[]; partitions: Position[]; queue: QueueRow[] | null }
export interface QueueRow {
  topic: string;
  partition: number;
  startOffset: number;
  waiting: number | null;
  inFlight: number | null;
  delayed: number | null;
  deadPending: number;
  deadLettered: number;
  discarded: number;
}
export interface Redriven { topic: string; returned: number; skipped: number; more: boolean; warnings: string[] }
export interface Diagnosis { lag: number | null; behind: boolean | null; summary: string; causes: { cause: string; evidence: string }[]; unchecked: string[] }
export interface Move { topic: string; partition: number; committed: number | null; offset: number; lag: number }

export interface Mirror { name: string; state: string; lagRecords: string; lagMs: string; problem: string; partitions: { sourceEndOffset: string; lagUnknown?: boolean }[] }
export interface Link { name: string; bootstrapServers: string; topics: string; paused: boolean; truncate: boolean; rateBytes: string }
export interface LinkStatus { link: Link; topics: Mirror[]; problems: string[] }

export interface SqlSession { properties?: Record<string, string>; setup?: string[]; variables?: Record<string, string> }
export type Row = Record<string, unknown>;
export interface SqlLine {
  columns?: { name: string }[];
  push?: boolean;
  row?: Row;
  deleted?: Row;
  message?: string;
  warning?: string;
  session?: SqlSession;
  done?: boolean;
}

export interface Instance { id?: number; state: string; worker_id: string; trace?: string }
export interface Connector { name: string; type: string; connector: Instance; tasks: Instance[]; hasCopied?: boolean }
export interface Definition { name: string; required: boolean; default_value: string | null; documentation: string }
export interface Validation { configs: { value: { name: string; errors: string[] } | null }[] }

export interface User { name: string; credentials: { mechanism: string }[] }
export interface Acl { principal: string; host: string; resourceType: string; resourceName: string; patternType: string; operation: string; permission: string }
