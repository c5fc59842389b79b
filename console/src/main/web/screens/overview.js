import { computed, h } from '../lib/vue.js';
import { request } from '../common/api.js';
import { chart, useHistory } from '../common/chart.js';
import { compact, number, size } from '../common/format.js';
import { part, usePoll } from '../common/state.js';
import { badge, card, heading, loaded, muted, notice, table, tiles } from '../common/ui.js';
import { partitionMap } from './partition-map.js';

/** @import {Overview, Traffic} from '../common/model.js' */
/** @import {Tone} from '../common/ui.js' */

/** @type {Record<string, Tone>} */
const TONES = { healthy: 'good', hint: 'plain', degraded: 'warn', critical: 'bad' };
const COUNTERS = /** @type {const} */ (['producedRecords', 'fetchedRecords', 'producedBytes', 'fetchedBytes']);

/** @param {Overview} cluster */
function health({ health: found }) {
  if (!found) return notice('The health verdict, the quorum and the throughput need Describe on the cluster.', 'plain');
  return h('section', { class: ['verdict', TONES[found.verdict]], 'aria-label': 'Health' }, [
    h('h2', { 'aria-live': 'polite' }, `The cluster is ${found.verdict}`),
    found.findings.length
      ? h('ul', found.findings.map((finding) =>
          h('li', [badge(finding.severity, TONES[finding.severity]), h('div', [finding.what, h('br'), muted('Next: '), h('code', finding.next)])])))
      : h('p', 'Every broker is in service, and every replica is in sync.'),
  ]);
}

function throughput() {
  const history = useHistory();
  let last = { atMs: 0, brokers: /** @type {Traffic[]} */ ([]) };
  usePoll(async (signal) => {
    // Before the request, because a busy page sees the response late.
    const atMs = performance.now();
    /** @type {{brokers: Traffic[]}} */
    const { brokers } = await request('traffic', { signal });
    if (last.atMs) {
      // A restarted broker counts from zero again.
      const growth = (/** @type {typeof COUNTERS[number]} */ name) => brokers.reduce(
        (sum, now) => sum + Math.max(0, now[name] - (last.brokers.find((then) => then.broker === now.broker) ?? now)[name]), 0);
      history.add(COUNTERS.map((name) => (1_000 * growth(name)) / (atMs - last.atMs)));
    }
    last = { atMs, brokers };
  }, 2_000);
  const bytes = computed(() => history.points.value.map(([at, , , ...rest]) => [at, ...rest]));
  return () => h('div', { class: 'columns' }, [
    card('Records per second', chart('Records per second', ['Produced', 'Consumed'], () => history.points.value, (value) => compact(Math.round(value)))),
    card('Bytes per second', chart('Bytes per second', ['Produced', 'Consumed'], () => bytes.value, size)),
  ]);
}

/** @param {Overview} cluster */
function brokers(cluster) {
  const partitions = cluster.topics.flatMap((topic) => topic.partitions);
  return card('Brokers', table('Brokers', cluster.brokers, [
    { title: 'ID', cell: (broker) => String(broker.id) },
    { title: 'Address', cell: (broker) => [broker.address, broker.rack && muted(` · ${broker.rack}`)] },
    { title: 'State', cell: (broker) => badge(broker.state, broker.state === 'in service' ? 'good' : broker.state === 'out of service' ? 'bad' : 'warn') },
    { title: 'Leaders', class: 'number', cell: (broker) => number(partitions.filter((each) => each.leader === broker.id).length) },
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
    loaded(overview, (cluster) => [
      health(cluster),
      tiles([
        ['Brokers in service', `${cluster.brokers.filter((broker) => broker.state !== 'out of service').length} of ${cluster.brokers.length}`],
        ['Controller', cluster.controller < 0 || (cluster.health && !cluster.quorum) ? 'None' : `Node ${cluster.controller}`],
        ['Topics', number(cluster.topics.length)],
        ['Partitions', number(cluster.topics.reduce((sum, topic) => sum + topic.partitions.length, 0))],
      ]),
      cluster.health && part('throughput', throughput),
      partitionMap(() => overview.data ?? cluster),
      h('div', { class: 'columns' }, [brokers(cluster), quorum(cluster)]),
    ]),
  ];
}
