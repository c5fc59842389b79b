import { computed, h } from '../lib/vue.js';
import { request } from '../common/api.js';
import { chart, useHistory } from '../common/chart.js';
import { compact, number, size } from '../common/format.js';
import { part, session, usePoll } from '../common/state.js';
import { badge, card, heading, loaded, muted, notice, table, tiles } from '../common/ui.js';
import { partitionMap } from './partition-map.js';
import { isConfirmed } from './topics.js';

/** @import {Overview, Traffic} from '../common/model.js' */
/** @import {Tone} from '../common/ui.js' */

/** @type {Record<string, Tone>} */
const TONES = { healthy: 'good', hint: 'plain', degraded: 'warn', critical: 'bad', unknown: 'warn' };
const COUNTERS = /** @type {const} */ (['producedRecords', 'fetchedRecords', 'producedBytes', 'fetchedBytes']);

/** @param {Overview} cluster */
function health({ health: found }) {
  if (!found) return notice('The health verdict, the quorum and the throughput need Describe on the cluster.', 'plain');
  return h('section', { class: ['verdict', TONES[found.verdict]], 'aria-label': 'Health' }, [
    h('h2', { 'aria-live': 'polite' }, found.verdict === 'unknown' ? "The cluster's health is unknown" : `The cluster is ${found.verdict}`),
    found.findings.length
      ? h('ul', found.findings.map((finding) =>
          h('li', [badge(finding.severity, TONES[finding.severity]), h('div', [finding.what, h('br'), muted('Next: '), h('code', finding.next)])])))
      : found.verdict === 'healthy' && h('p', 'Every broker is in service, and every replica is in sync.'),
    found.verdict !== 'healthy' && h('p', found.safeToRestart ? 'It is safe to restart a node.' : 'It is not safe to restart a node.'),
  ]);
}

/** Where else to look. A node does not know the others' HTTP ports, so the links assume this node's distance from the client port. @param {Overview} cluster */
function withdrawn({ brokers: all }) {
  const split = (/** @type {string} */ address) => ({ host: address.replace(/:\d+$/, ''), port: Number(address.replace(/.*:/, '')) });
  const own = all.find(({ id }) => id === session.value?.node);
  const distance = own && location.port ? Number(location.port) - split(own.address).port : null;
  return h('section', { class: ['verdict', 'warn'], 'aria-label': 'Health' }, [
    h('h2', { 'aria-live': 'polite' }, "The cluster's health is unknown"),
    h('p', all.length > 1 ? 'This node gives no current verdict. Ask another one:' : 'This node gives no current verdict, and it is the only broker.'),
    h('ul', all.filter((broker) => broker !== own).map(({ id, address }) => h('li', [
      `Node ${id} at ${address}`,
      distance !== null && h('a', { href: `${location.protocol}//${split(address).host}:${split(address).port + distance}/` }, `Try port ${split(address).port + distance} (a guess)`),
    ]))),
    all.length > 1 && h('p', ['A console is on the ', h('code', 'http.port'), ' of its node, which the other nodes do not know.']),
  ]);
}

/** @param {() => number} registered how many brokers there are */
function throughput(registered) {
  const history = useHistory();
  let last = { atMs: 0, brokers: /** @type {Traffic[]} */ ([]) };
  const reporting = usePoll(async (signal) => {
    // Before the request, because a busy page sees the response late.
    const atMs = performance.now();
    /** @type {{brokers: Traffic[]}} */
    const { brokers } = await request('traffic', { signal }).catch((failure) => {
      history.add(COUNTERS.map(() => null));
      throw failure;
    });
    if (last.atMs) {
      // A restarted broker counts from zero again.
      const growth = (/** @type {typeof COUNTERS[number]} */ name) => brokers.reduce(
        (sum, now) => sum + Math.max(0, now[name] - (last.brokers.find((then) => then.broker === now.broker) ?? now)[name]), 0);
      history.add(COUNTERS.map((name) => (brokers.length && last.brokers.length ? (1_000 * growth(name)) / (atMs - last.atMs) : null)));
    }
    last = { atMs, brokers };
    return brokers.length;
  }, 2_000);
  const bytes = computed(() => history.points.value.map(([at, , , ...rest]) => [at, ...rest]));
  const partial = () => [reporting.current !== null && reporting.current < registered() && muted(`Only ${reporting.current} of ${registered()} brokers report`)];
  return () => h('div', { class: 'columns' }, [
    card('Records per second', chart('Records per second', ['Produced', 'Consumed'], () => history.points.value, (value) => compact(Math.round(value))), partial()),
    card('Bytes per second', chart('Bytes per second', ['Produced', 'Consumed'], () => bytes.value, size), partial()),
  ]);
}

/** @param {Overview} cluster @param {boolean} stale */
function brokers(cluster, stale) {
  const partitions = cluster.topics.flatMap((topic) => topic.partitions);
  return card('Brokers', table('Brokers', cluster.brokers.map((broker) => (stale ? { ...broker, state: 'unknown' } : broker)), [
    { title: 'ID', cell: (broker) => String(broker.id) },
    { title: 'Address', class: 'wrap', cell: (broker) => [broker.address, broker.rack && muted(` · ${broker.rack}`)] },
    { title: 'State', cell: (broker) => badge(broker.state, broker.state === 'in service' ? 'good' : broker.state === 'out of service' ? 'bad' : 'warn') },
    { title: 'Leaders', class: 'number', cell: (broker) => number(broker.state === 'unknown' ? null : partitions.filter((each) => each.leader === broker.id).length) },
    { title: 'Replicas', class: 'number', cell: (broker) => number(partitions.filter((each) => each.replicas.includes(broker.id)).length) },
  ]));
}

/** @param {Overview} cluster */
function quorum({ quorum: found }) {
  return found && card('Metadata quorum', table('Voters', found.voters, [
    { title: 'Node', cell: (voter) => String(voter.id) },
    { title: 'Role', cell: (voter) => (voter.id === found.leader ? badge('controller', 'good') : 'follower') },
    { title: 'Entries behind', class: 'number', cell: (voter) => number(voter.lag) },
    { title: 'Last heard', class: 'number', cell: (voter) => (voter.silentMs < 1_000 ? 'now' : `${number(voter.silentMs / 1_000)} s ago`) },
  ]), [muted(`Term ${found.term}`)]);
}

export function overviewScreen() {
  const overview = usePoll((signal) => /** @type {Promise<Overview>} */ (request('overview', { signal })), 1_500);
  return () => [
    heading('Overview', overview.data ? `Cluster ${overview.data.clusterId}` : 'Cluster'),
    loaded(overview, (cluster) => {
      const stale = !overview.current;
      const confirmed = () => overview.current !== null && isConfirmed(overview.current);
      const serving = `${cluster.brokers.filter((broker) => broker.state !== 'out of service').length} of ${cluster.brokers.length}`;
      const controller = cluster.controller < 0 || (cluster.health && !cluster.quorum) ? 'None' : `Node ${cluster.controller}`;
      return [
        stale ? withdrawn(cluster) : health(cluster),
        tiles([
          ['Brokers in service', confirmed() ? serving : 'unknown'],
          ['Controller', confirmed() ? controller : 'unknown'],
          ['Topics', number(cluster.topics.length)],
          ['Partitions', number(cluster.topics.reduce((sum, topic) => sum + topic.partitions.length, 0))],
        ]),
        cluster.health && part('throughput', () => throughput(() => (overview.data ?? cluster).brokers.length)),
        partitionMap(() => overview.data ?? cluster, confirmed),
        h('div', { class: 'columns' }, [brokers(cluster, stale), quorum(cluster)]),
      ];
    }),
  ];
}
