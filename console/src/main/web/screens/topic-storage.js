// What a topic takes on the brokers' disks and in tiered storage.
import { call, request } from '../common/api.js';
import { atLeast, number, size } from '../common/format.js';
import { usePagedTable } from '../common/list.js';
import { usePoll } from '../common/state.js';
import { badge, card, loaded, notice, tiles } from '../common/ui.js';

/** @import {Setting, TopicDetail} from '../common/model.js' */
/** @typedef {{topic: string, partition: number, remoteBytes: string, lagMs: string, problem: string}} Remote */
/** @typedef {{topics: {topic: string, partitions: number[], bytes: string[]}[], remote?: {problem: string, partitions: Remote[]}}} Storage */
/** @typedef {{partition: number, offline: boolean, localBytes: number, silent: Set<number>, remote?: Remote}} Row `silent` has the replicas of unknown size */

const REFRESH_MS = 5_000;
const BROKER_LIMIT_MS = 8_000;

/** Null if the broker does not answer. @param {number} broker @param {AbortSignal} signal @returns {Promise<Storage | null>} */
const ask = (broker, signal) => call('AdminService/DescribeStorage', { broker }, AbortSignal.any([signal, AbortSignal.timeout(BROKER_LIMIT_MS)]))
  .catch((failure) => (failure.code === 'NOT_ALLOWED' ? Promise.reject(failure) : null));

/** @param {string} name @param {Promise<boolean>} tieringIsOff @param {AbortSignal} signal */
async function describe(name, tieringIsOff, signal) {
  /** @type {[{brokers: {id: number, fenced: boolean}[]}, TopicDetail]} */
  const [{ brokers }, { partitions }] = await Promise.all([
    call('ClusterService/DescribeCluster', {}, signal),
    request('topic', { query: { name }, signal }),
  ]);
  /** @type {Row[]} */
  const rows = partitions.map(({ partition, leader, replicas }) => ({ partition, offline: leader < 0, localBytes: 0, silent: new Set(replicas) }));
  const problems = new Set();
  await Promise.all(brokers.filter(({ fenced }) => !fenced).map(async ({ id }) => {
    const stored = await ask(id, signal);
    const local = stored?.topics.find((each) => each.topic === name);
    local?.partitions.forEach((partition, index) => {
      if (rows[partition]?.silent.delete(id)) rows[partition].localBytes += Number(local.bytes[index]);
    });
    for (const remote of stored?.remote?.partitions.filter((each) => each.topic === name && rows[each.partition]) ?? []) {
      rows[remote.partition].remote = remote;
      if (stored?.remote?.problem) problems.add(`Broker ${id}: ${stored.remote.problem}`);
    }
  }));
  const untiered = (await tieringIsOff) && !rows.some((row) => row.remote);
  return { rows, untiered, problems: [...problems] };
}

/** @param {Row[]} rows */
const localSize = (rows) => atLeast(rows.reduce((sum, row) => sum + row.localBytes, 0), rows.every((row) => !row.silent.size), size);

/** @param {Row[]} rows */
const remoteSize = (rows) => atLeast(rows.reduce((sum, row) => sum + Number(row.remote?.remoteBytes ?? 0), 0), rows.every((row) => row.remote), size);

/** @param {Row} row */
const trouble = ({ offline, silent, remote }) => [
  offline && [badge('offline', 'bad'), ' '],
  silent.size > 0 && `No size from broker ${[...silent].join(', ')}. `,
  remote?.problem,
];

/** @param {string} name */
export function topicStorage(name) {
  // Only once, because repeating a denied request would fill the audit log.
  const tieringIsOff = call('AdminService/DescribeConfig', { resource: { topic: name } })
    .then((/** @type {{entries: Setting[]}} */ { entries }) => entries.some((each) => each.name === 'remote.storage.enable' && each.value === 'false'), () => false);
  const storage = usePoll((signal) => describe(name, tieringIsOff, signal), REFRESH_MS);
  const pagedTable = usePagedTable();
  return () => loaded(storage, ({ rows, untiered, problems }) => [
    tiles([['Local in total, all replicas', localSize(rows)], ['Remote in total', untiered ? 'not tiered' : remoteSize(rows)]]),
    problems.map((text) => notice(text, 'bad')),
    card('Storage', pagedTable('Storage', rows, [
      { title: 'Partition', cell: (row) => String(row.partition) },
      { title: 'Local, all replicas', class: 'number', cell: (row) => localSize([row]) },
      { title: 'Remote', class: 'number', cell: (row) => (untiered ? 'not tiered' : remoteSize([row])) },
      { title: 'Upload lag', class: 'number', cell: (row) => (untiered ? '–' : row.remote ? `${number(Number(row.remote.lagMs) / 1_000)} s` : 'unknown') },
      { title: 'Problem', class: 'wrap', cell: trouble },
    ])),
  ]);
}
