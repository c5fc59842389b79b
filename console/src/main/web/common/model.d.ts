// The JSON of the API, as far as the pages read it. docs/operations/console.md describes the routes.
export interface Session { user: string; secure: boolean; node: number; version: string }
export interface Placement { leader: number; replicas: number[]; isr: number[] }
export interface Topic { name: string; partitions: Placement[] }
export interface Broker { id: number; address: string; rack: string; state: string }
export interface Finding { severity: string; what: string; next: string }
export interface Overview {
  clusterId: string;
  controller: number;
  health: { verdict: string; findings: Finding[] } | null;
  quorum: { leader: number; term: number; voters: { id: number; lag: number; silentMs: number }[] } | null;
  brokers: Broker[];
  topics: Topic[];
}
export interface Traffic { broker: number; producedBytes: number; producedRecords: number; fetchedBytes: number; fetchedRecords: number }
export interface Partition extends Placement { partition: number; startOffset: number | null; endOffset: number | null }
export interface TopicDetail { name: string; partitions: Partition[] }
export interface Setting { name: string; value: string; defaultValue: string; description: string; source: string; readOnly: boolean }

export interface Message {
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
export interface Progress { scanned: number; skipped: number; more: boolean }
export type SearchLine = Message | { progress: Progress } | { done: Progress } | { warning: string };

export interface GroupRow { name: string; state: string; type: string; members: number; lag: number | null }
export interface GroupPage { total: number; pageSize: number; groups: GroupRow[] }
export interface Position { topic: string; partition: number; committed: number | null; endOffset: number | null; lag: number | null; member: string | null }
export interface Member { id: string; clientId: string; host: string; partitions: number }
export interface Group { name: string; state: string; type: string; lag: number; members: Member[]; partitions: Position[]; queue: QueueRow[] | null }
export interface QueueRow { topic: string; partition: number; startOffset: number; waiting: number | null; inFlight: number; delayed: number; dead: number }
export interface Diagnosis { behind: boolean; summary: string; causes: { cause: string; evidence: string }[]; unchecked: string[] }
export interface Move { topic: string; partition: number; committed: number | null; offset: number; lag: number }

export type Row = Record<string, unknown>;
export interface SqlLine {
  columns?: { name: string }[];
  push?: boolean;
  row?: Row;
  deleted?: Row;
  message?: string;
  warning?: string;
  session?: unknown;
  done?: boolean;
}

export interface Instance { id?: number; state: string; worker_id: string; trace?: string }
export interface Connector { name: string; type: string; connector: Instance; tasks: Instance[] }
export interface Validation { configs: { value: { name: string; errors: string[] } | null }[] }

export interface User { name: string; credentials: { mechanism: string }[] }
export interface Acl { principal: string; host: string; resourceType: string; resourceName: string; patternType: string; operation: string; permission: string }
