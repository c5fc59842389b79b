import { reactive } from '../lib/vue.js';
import { call, request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input, numberInput, textarea } from '../common/form.js';
import { count, number } from '../common/format.js';
import { filterBox, matchesFilter, noMatch, usePagedTable } from '../common/list.js';
import { settings, whole } from '../common/parse.js';
import { href } from '../common/route.js';
import { usePoll } from '../common/state.js';
import { badge, button, card, empty, heading, link, loaded, muted } from '../common/ui.js';

/** @import {Overview, Placement} from '../common/model.js' */

/** Without a controller, a node knows only who used to lead. @param {Overview} cluster */
export const isConfirmed = (cluster) => cluster.brokers.every((broker) => broker.state !== 'unknown');

/** Whether the cluster or the SQL server keeps its own state in it. @param {string} name */
export const isInternal = (name) => /^(__consumer_offsets$|__transaction_state$|_lograft-)/.test(name);

/** @param {Placement[]} partitions @param {boolean} confirmed */
export function replicationBadge(partitions, confirmed) {
  if (partitions.some((each) => each.leader < 0)) return badge('offline', 'bad');
  if (!confirmed) return badge('unknown', 'warn');
  return partitions.some((each) => each.isr.length < each.replicas.length) ? badge('under-replicated', 'warn') : badge('in sync', 'good');
}

function createTopic() {
  const values = reactive({ name: '', partitions: '', replicas: '', configs: '' });
  const optionalCount = { placeholder: "The cluster's default" };
  openDialog({
    title: 'Create a topic',
    content: () => [
      input('Name', values, 'name', { required: true, maxlength: 249 }),
      numberInput('Partitions', values, 'partitions', optionalCount),
      numberInput('Replication factor', values, 'replicas', optionalCount),
      textarea('Settings, one per line', values, 'configs', { placeholder: 'retention.ms=604800000\ncleanup.policy=compact' }),
    ],
    action: () => 'Create',
    async submit() {
      const name = values.name.trim();
      await call('AdminService/CreateTopic', {
        name,
        partitions: whole('Partitions', values.partitions, 1),
        replicationFactor: whole('Replication factor', values.replicas, 1),
        configs: settings(values.configs),
      });
      location.hash = href('topic', { name });
      return `Created the topic ${name}`;
    },
  });
}

export function topicsScreen() {
  const overview = usePoll((signal) => /** @type {Promise<Overview>} */ (request('overview', { signal })), 5_000);
  const pagedTable = usePagedTable();
  /** @param {Overview} cluster */
  const list = (cluster) => {
    const topics = cluster.topics.filter((topic) => matchesFilter(topic.name)).sort((a, b) => Number(isInternal(a.name)) - Number(isInternal(b.name)));
    if (!topics.length) {
      return noMatch('topic') || empty('No topics yet', 'Create one here, or with `lograft topic create NAME`.');
    }
    return pagedTable('Topics', topics, [
      { title: 'Name', class: 'wrap', cell: (topic) => [link(topic.name, 'topic', { name: topic.name }), isInternal(topic.name) && muted(' · internal')] },
      { title: 'Partitions', class: 'number', cell: (topic) => number(topic.partitions.length) },
      { title: 'Replication factor', class: 'number', cell: (topic) => number(topic.partitions[0]?.replicas.length ?? null) },
      { title: 'State', cell: (topic) => replicationBadge(topic.partitions, overview.current !== null && isConfirmed(cluster)) },
    ]);
  };
  return () => [
    heading('Topics', overview.current ? count(overview.current.topics.length, 'topic') : 'Topics', [button('Create topic', createTopic, { class: 'primary' })]),
    card('All topics', loaded(overview, list), [filterBox('Filter topics')]),
  ];
}
