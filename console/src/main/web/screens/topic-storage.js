// What a topic takes on the brokers' disks and in tiered storage.
import { call } from '../common/api.js';
import { size } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { usePoll } from '../common/state.js';
import { card, loaded } from '../common/ui.js';

/** @typedef {{topic: string, partition: number, remoteBytes: string, lagMs: string, problem: string}} Remote */
/** @typedef {{topics: {topic: string, partitions: number[], bytes: string[]}[], remote?: {partitions: Remote[]}}} Storage */
/** @typedef {{partition: number, localBytes: number, remote?: Remote}} Row */

const REFRESH_MS = 5_000;

/** @param {string} name @param {AbortSignal} signal */
async function describe(name, signal) {
  /** @type {{brokers: {id: number, fenced: boolean}[]}} */
  const { brokers } = await call('ClusterService/DescribeCluster', {}, signal);
  /** @type {Storage[]} */
  const stored = await Promise.all(brokers.filter((each) => !each.fenced).map((each) => call('AdminService/DescribeStorage', { broker: each.id }, signal)));
  /** @type {Row[]} */
  const rows = [];
  const row = (/** @type {number} */ partition) => (rows[partition] ??= { partition, localBytes: 0 });
  for (const topic of stored.flatMap((each) => each.topics).filter((each) => each.topic === name)) {
    topic.partitions.forEach((partition, index) => (row(partition).localBytes += Number(topic.bytes[index])));
  }
  for (const remote of stored.flatMap((each) => each.remote?.partitions ?? []).filter((each) => each.topic === name)) {
    row(remote.partition).remote = remote;
  }
  return rows.filter(Boolean);
}

/** @param {string} name */
export function topicStorage(name) {
  const storage = usePoll((signal) => describe(name, signal), REFRESH_MS);
  const pagedTable = usePagedTable();
  /** @param {Row[]} rows */
  const table = (rows) => pagedTable('Storage', rows, [
    { title: 'Partition', cell: (each) => String(each.partition) },
    { title: 'Local, all replicas', class: 'number', cell: (each) => size(each.localBytes) },
    { title: 'Remote', class: 'number', cell: (each) => (each.remote ? size(Number(each.remote.remoteBytes)) : 'not tiered') },
    { title: 'Upload lag', class: 'number', cell: (each) => (each.remote ? `${Math.round(Number(each.remote.lagMs) / 1_000)} s` : '–') },
    { title: 'Problem', cell: (each) => each.remote?.problem || '–' },
  ]);
  return () => card('Storage', loaded(storage, table));
}
