import { reactive } from '../lib/vue.js';
import { call, request } from '../common/api.js';
import { openDialog } from '../common/dialog.js';
import { input, pairs, textarea } from '../common/form.js';
import { count, number } from '../common/format.js';
import { filterBox, matchesFilter, usePagedTable } from '../common/list.js';
import { href, parameter } from '../common/route.js';
import { usePoll } from '../common/state.js';
import { badge, button, card, empty, heading, link, loaded, muted } from '../common/ui.js';

/** @import {Overview, Placement, Topic} from '../common/model.js' */

/** @param {Placement[]} partitions */
export function replicationBadge(partitions) {
  if (partitions.some((each) => each.leader < 0)) return badge('offline', 'bad');
  return partitions.some((each) => each.isr.length < each.replicas.length) ? badge('under-replicated', 'warn') : badge('in sync', 'good');
}

function createTopic() {
  const values = reactive({ name: '', partitions: '', replicas: '', configs: '' });
  const optionalCount = { type: 'number', min: 1, placeholder: "The cluster's default" };
  openDialog({
    title: 'Create a topic',
    content: () => [
      input('Name', values, 'name', { required: true, maxlength: 249 }),
      input('Partitions', values, 'partitions', optionalCount),
      input('Replication factor', values, 'replicas', optionalCount),
      textarea('Settings, one per line', values, 'configs', { placeholder: 'retention.ms=604800000\ncleanup.policy=compact' }),
    ],
    action: () => 'Create',
    async submit() {
      const name = values.name.trim();
      await call('AdminService/CreateTopic', {
        name,
        partitions: Number(values.partitions),
        replicationFactor: Number(values.replicas),
        configs: Object.fromEntries(pairs(values.configs)),
      });
      location.hash = href('topic', { name });
      return `Created the topic ${name}`;
    },
  });
}

/** @param {Topic} topic */
const isInternal = (topic) => /^(__|_lograft-)/.test(topic.name);

export function topicsScreen() {
  const overview = usePoll((signal) => /** @type {Promise<Overview>} */ (request('overview', { signal })), 5_000);
  const pagedTable = usePagedTable();
  /** @param {Overview} cluster */
  const list = (cluster) => {
    const topics = cluster.topics.filter((topic) => matchesFilter(topic.name)).sort((a, b) => Number(isInternal(a)) - Number(isInternal(b)));
    if (!topics.length) {
      return parameter('filter') ? empty('No topic matches', 'Change the filter.') : empty('No topics yet', 'Create one here, or with `lograft topic create NAME`.');
    }
    return pagedTable('Topics', topics, [
      { title: 'Name', class: 'wrap', cell: (topic) => [link(topic.name, 'topic', { name: topic.name }), isInternal(topic) && muted(' · internal')] },
      { title: 'Partitions', class: 'number', cell: (topic) => number(topic.partitions.length) },
      { title: 'Replication factor', class: 'number', cell: (topic) => number(topic.partitions[0]?.replicas.length ?? null) },
      { title: 'State', cell: (topic) => replicationBadge(topic.partitions) },
    ]);
  };
  return () => [
    heading('Topics', overview.data ? count(overview.data.topics.length, 'topic') : 'Topics', [button('Create topic', createTopic, { class: 'primary' })]),
    card('All topics', loaded(overview, list), [filterBox('Filter topics')]),
  ];
}
